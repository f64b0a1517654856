//! Connects the class to the process that counts its votes, and to the run.

use std::rc::{Rc, Weak};

use glassraft_share::{Position, link};

use crate::browser;
use crate::model::{ClassOrder, ClassReport, CommandError, Notice, PageView};
use crate::session::command::SessionCommand;
use crate::session::teach::class::{ClassCommand, ClassEffect, ClassState};
use crate::session::view::View;

use super::Store;

impl Store {
    /// Connects to the process that serves the app, if it lets phones vote.
    pub(super) fn connect_class(&self) {
        // An app that is embedded in the manual must not connect, or the class would have two presenters.
        if !browser::is_served_for_class() || self.view().page == PageView::Embedded {
            return;
        }
        let on_text = {
            let store = Rc::downgrade(&self.0);
            move |text: String| {
                let store = Weak::upgrade(&store).map(Self);
                if let (Some(store), Some(report)) = (store, browser::from_json(&text)) {
                    store.receive_report(report);
                }
            }
        };
        let on_close = self.weakly(|store| {
            let had_class = store.change_class(ClassState::disconnect);
            store.conclude((*store.view()).clone(), false);
            if had_class {
                store.send(SessionCommand::ShowNotice(Notice::ClassDisconnected));
            }
        });
        *self.0.class_connection.borrow_mut() = browser::connect("class", on_text, on_close);
    }

    /// Tells the process something about the class.
    pub fn order(&self, order: &ClassOrder) {
        if let Some(connection) = &*self.0.class_connection.borrow() {
            connection.send(order);
        }
    }

    fn receive_report(&self, report: ClassReport) {
        let mut view = (*self.view()).clone();
        let news = self.change_class(|class| class.receive(report, view.throttled.lesson.as_ref()));
        if news.is_waiting {
            // The lesson begins when the phones are there.
            view.page = PageView::Presenting;
            view.playing = false;
        }
        if let Some(reason) = news.refusal {
            view.page = PageView::Full;
            view.notice = Some(Rc::new(Notice::Refused(reason)));
        }
        self.conclude(view, news.is_waiting);
        if news.is_decided {
            self.send(SessionCommand::NextPause);
        }
    }

    pub(super) fn execute_class(
        &self,
        command: ClassCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let effects =
            self.change_class(|class| class.execute(command, view.throttled.lesson.as_ref()));
        for effect in effects {
            match effect {
                ClassEffect::Order(order) => self.order(&order),
                ClassEffect::ShowPage(page) => view.page = page,
                ClassEffect::Play => {
                    view.playing = !self.query(|session| session.coursework.waits(&session.player));
                }
                ClassEffect::PreviousPause => {
                    view.playing = false;
                    let session = &mut *self.0.session.borrow_mut();
                    session.coursework.previous_pause(&mut session.player)?;
                }
            }
        }
        Ok(())
    }

    /// The fragment of an address with the run up to the present pause of the lesson, without the rest of it.
    pub fn run_so_far(&self) -> Option<String> {
        if let Some(cover) = self.cover_fragment(&self.view()) {
            return Some(cover);
        }
        let session = self.0.session.borrow();
        let lesson = session.coursework.scripted(&session.player)?;
        let step = &lesson.played.steps[lesson.pause().step];
        let pause = lesson.pause();
        let part = match &step.question {
            Some(question) if pause.answered => &question.reveal,
            _ => &step.part,
        };
        let mut recording = session.recording().clone();
        recording.actions.truncate(part.actions);
        let run = link::encode(&recording).ok()?;
        let shown = Position {
            events: part.end.events,
            at: part.end.at,
        };
        Some(link::with_moment(&run, shown))
    }
}
