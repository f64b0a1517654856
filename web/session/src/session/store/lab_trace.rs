//! The page for the trace of a student's lab. It covers the run, and keeps its line while the user is elsewhere.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use crate::browser::TraceViewer;
use crate::model::Screen;
use crate::session::command::TraceCommand;
use crate::session::learn::lab_trace::{OpenTrace, TraceSource, TraceState};
use crate::session::view::View;

use super::Store;

impl Store {
    pub(super) fn trace(&self, command: TraceCommand, view: &mut View) {
        match command {
            TraceCommand::Open(source) => {
                spawn_local(self.clone().read_trace(Rc::clone(&source)));
                let state = TraceState::Reading(0.0);
                view.trace = Some(OpenTrace { source, state });
                view.leave_presentation();
                self.show_screen(Screen::Trace, view);
            }
            TraceCommand::GoTo(wanted) => move_line(view, Some(wanted), 0),
            TraceCommand::Step(by) => move_line(view, None, by),
        }
    }

    async fn read_trace(self, source: Rc<TraceSource>) {
        // Returns false if the user has opened another trace in the meantime.
        let show = |state| {
            let mut view = (*self.view()).clone();
            let is_own = |open: &&mut OpenTrace| Rc::ptr_eq(&open.source, &source);
            let Some(open) = view.trace.as_mut().filter(is_own) else {
                return false;
            };
            open.state = state;
            self.conclude(view, false);
            true
        };
        let fragment = source.served_as.as_deref().unwrap_or_default();
        let goes_on = |part| show(TraceState::Reading(part));
        let read = TraceViewer::read(&source.file, fragment, &goes_on).await;
        show(read.map_or_else(TraceState::Failed, |viewer| {
            let line = viewer.step(0, 0);
            TraceState::Shown(Rc::new(viewer), line)
        }));
    }
}

/// Takes some steps from a line, or else from the one that is shown.
fn move_line(view: &mut View, from: Option<u32>, by: i32) {
    if let Some(open) = &mut view.trace
        && let TraceState::Shown(viewer, line) = &mut open.state
    {
        *line = viewer.step(from.unwrap_or(*line), by);
    }
}
