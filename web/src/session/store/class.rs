//! The class that votes with its phones. The process that serves the page counts the votes.

use std::rc::{Rc, Weak};

use glassraft_core::share::{Position, link};

use crate::browser;
use crate::model::{ClassOrder, ClassReport, CommandError, Notice, PageView, VotePhase};
use crate::session::command::SessionCommand;
use crate::session::view::{SceneView, View};

use super::Store;
use super::saving::cover_fragment;

impl Store {
    /// Connects to the process that serves the page, if it lets phones vote.
    pub(super) fn connect_class(&self) {
        if !browser::is_served_for_class() {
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
            let mut view = (*store.view()).clone();
            let had_class = view
                .class
                .take()
                .is_some_and(|class| class.address.is_some());
            store.publish(view, false);
            if had_class {
                store.send(SessionCommand::ShowNotice(Notice::ClassDisconnected));
            }
        });
        *self.0.class.borrow_mut() = browser::connect("class", on_text, on_close);
    }

    /// Tells the process something about the class.
    pub(crate) fn order(&self, order: &ClassOrder) {
        if let Some(connection) = &*self.0.class.borrow() {
            connection.send(order);
        }
    }

    fn receive_report(&self, report: ClassReport) {
        let mut view = (*self.view()).clone();
        let is_waiting = report.address.is_some() && !report.has_started;
        if is_waiting {
            // The scene begins when the phones are there.
            view.page = PageView::Presenting;
            view.playing = false;
        }
        if let Some(error) = &report.error
            && report.address.is_none()
        {
            view.page = PageView::Full;
            view.notice = Some(Rc::new(Notice::Refused(error.clone())));
        }
        let before = view.class.replace(Rc::new(report));
        let now = view.class.as_deref();
        let is_decided = before.zip(now).is_some_and(|(before, now)| {
            let was_open = before.question == now.question && before.phase != now.phase;
            was_open && phase(&view, now) == Some(VotePhase::Done)
        });
        self.publish(view, is_waiting);
        if is_decided {
            self.send(SessionCommand::NextPause);
        }
    }

    /// Closes the open vote, if the class votes on the question at which the scene waits. Returns whether it does.
    pub(super) fn close_vote(&self, view: &View) -> bool {
        let phase = view.class.as_deref().and_then(|class| phase(view, class));
        let is_open = phase.is_some_and(|phase| phase != VotePhase::Done);
        if is_open && view.page == PageView::Presenting {
            self.order(&ClassOrder::CloseVote);
            return true;
        }
        false
    }

    pub(super) fn open_class(&self, view: &mut View) {
        self.order(&ClassOrder::Open);
        view.page = PageView::Presenting;
        view.shows_code = true;
    }

    /// Lets phones join, if the page is served for a class that is not open yet.
    pub(super) fn open_class_if_possible(&self, view: &mut View) {
        if view.class.as_ref().is_some_and(|it| it.address.is_none()) {
            self.open_class(view);
        }
    }

    pub(super) fn start_class(&self, view: &mut View) {
        self.order(&ClassOrder::Start);
        view.shows_code = false;
        view.playing = !self.0.session.borrow().scene_waits();
    }

    pub(super) fn ask_again(&self, view: &mut View) -> Result<(), CommandError> {
        let scene = view.throttled.scene.as_ref();
        if scene.is_some_and(|scene| scene.pauses[scene.current].answered) {
            view.playing = false;
            self.0.session.borrow_mut().previous_pause()?;
        }
        self.order(&ClassOrder::AskAgain);
        Ok(())
    }

    pub(super) fn close_class(&self, view: &mut View) {
        self.order(&ClassOrder::Close);
        view.shows_code = false;
        view.page = PageView::Full;
    }

    /// The fragment of an address with the run up to the present pause of the scene, without the rest of it.
    pub(crate) fn run_so_far(&self) -> Option<String> {
        if let Some(cover) = cover_fragment(&self.view()) {
            return Some(cover);
        }
        let session = self.0.session.borrow();
        let scene = session.scripted()?;
        let (step, pause) = (&scene.played.steps[scene.pause().step], scene.pause());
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

/// How far the class has come with the question at which the scene waits.
fn phase(view: &View, class: &ClassReport) -> Option<VotePhase> {
    let scene = view.throttled.scene.as_ref()?;
    let waits = scene.arrived && !scene.left && !scene.pauses[scene.current].answered;
    class.phase_of(&scene.question_name()?).filter(|_| waits)
}

impl SceneView {
    /// The name of the present step's question, unique in the scene.
    pub(crate) fn question_name(&self) -> Option<String> {
        let step = self.pauses[self.current].step;
        let has_question = self.played.steps[step].question.is_some();
        has_question.then(|| format!("{}", step + 1))
    }
}
