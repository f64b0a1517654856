//! Moving between screens. Each move is an entry in the browser's history, whereas acting in a run only rewrites one.

use std::mem::{Discriminant, discriminant};

use crate::browser;
use crate::model::{Destination, Mistake, PageView, Screen};
use crate::session::teach::lecture::LectureState;
use crate::session::view::View;

use super::Store;
use super::shelf::RunKey;

/// What has an entry of its own in the history.
#[derive(PartialEq)]
pub(super) enum Visit {
    Lecture,
    Quiz,
    Lesson(RunKey),
    Screen(Discriminant<Screen>, Option<Mistake>),
}

impl Visit {
    pub(super) fn of(view: &View, lecture: &LectureState) -> Self {
        match view.screen {
            Screen::Trial(_) => Self::Screen(discriminant(&view.screen), None),
            _ if lecture.plan().is_some() && view.page == PageView::Presenting => Self::Lecture,
            Screen::Lesson if view.question().is_some() => Self::Quiz,
            Screen::Lesson | Screen::Task => Self::Lesson(view.run_key),
            _ if view.screen.is_generated() => Self::Lesson(view.run_key),
            _ => Self::Screen(discriminant(&view.screen), view.shown_change()),
        }
    }
}

impl Store {
    pub(super) fn go(&self, destination: Destination, view: &mut View) {
        view.leave_presentation();
        let screen = match destination {
            Destination::Cluster => {
                self.return_to_own_run(view);
                if !self.has_own_run() {
                    reconnect();
                }
                view.prompt = None;
                return self.uncover_run(view);
            }
            Destination::Learn => Screen::Learn,
            Destination::Exam => Screen::Exam,
            Destination::Teach => Screen::Teach,
        };
        self.show_screen(screen, view);
    }

    /// Shows a screen without a run of its own. The open run waits behind it, unless the user is done with that run.
    pub(super) fn show_screen(&self, screen: Screen, view: &mut View) {
        let covered = self.shelf().covered;
        let came_from = view.screen.is_generated().then(|| view.came_from.clone());
        if matches!(screen, Screen::Learn | Screen::Exam | Screen::Teach)
            || view.screen.is_generated() && !self.return_to(covered, view)
        {
            self.return_to_own_run(view);
        }
        self.change_exam(|exam| exam.prepare_for(&screen));
        view.prompt = None;
        self.set_screen(screen, view);
        if let Some(earlier) = came_from {
            view.came_from = earlier;
        }
    }

    pub(super) fn show_page(&self, page: PageView, view: &mut View) {
        // A slide has no run of its own to go on with.
        if view.screen == Screen::Slide {
            self.return_to_own_run(view);
        }
        // A class that has seen the verdict can no longer be asked for it.
        self.change_exam(|exam| exam.cover_verdict(page == PageView::Presenting));
        view.prompt = None;
        view.playing |= view.is_held;
        view.page = page;
    }

    /// Leaves the screen for the one from which the user came.
    pub(super) fn close_screen(&self, view: &mut View) {
        view.leave_presentation();
        let is_from_run = view.came_from.shows_run();
        let screen = match view.screen.clone() {
            Screen::Example(back) => {
                let came_from = view.came_from.clone();
                self.return_to_own_run(view);
                if !back
                    .fragment
                    .as_ref()
                    .is_some_and(|fragment| self.open_cover(fragment, view))
                {
                    return self.go(back.destination, view);
                }
                view.came_from = came_from;
                return;
            }
            Screen::Lesson | Screen::Task | Screen::Slide => {
                return self.go(view.came_from.destination(), view);
            }
            Screen::Assignment(_) | Screen::Experiment(_) if is_from_run => Screen::Learn,
            Screen::Explore(_) | Screen::Practice(_) | Screen::Timing(_) if is_from_run => {
                Screen::Exam
            }
            Screen::Changes if view.came_from == Screen::Changes => Screen::Exam,
            Screen::Trace if view.came_from == Screen::Trace => return self.uncover_run(view),
            _ if is_from_run => return self.uncover_run(view),
            _ => view.came_from.clone(),
        };
        self.show_screen(screen, view);
    }
}

/// Follows the cluster of the process again, once the current command has written the address.
pub(super) fn reconnect() {
    wasm_bindgen_futures::spawn_local(async { browser::reload() });
}
