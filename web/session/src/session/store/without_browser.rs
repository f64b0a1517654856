//! A store that shows single moments of a run, for tests without a browser.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::Caption;
use glassraft_lessons::lesson::{LessonSource, ViewKind};
use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_lessons::task::TaskSource;
use glassraft_run::Run;
use glassraft_share::Start;
use glassraft_world::{EventId, Setup, SystemKind};

use crate::model::{ClientWrite, CommandError, Speed};
use crate::session::cluster::captions::narration::narrate;
use crate::session::cluster::first_run::fresh;
use crate::session::cluster::player::Player;
use crate::session::cluster::time::playback::Playback;
use crate::session::cluster::what_happens_if::skip_to_outcome;
use crate::session::cluster::why_state::WhyCommand;
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::state::Session;
use crate::texts::Voice;
use crate::words::systems::first_key;

use super::Store;

impl Store {
    /// A store of a finished run.
    pub fn still(run: Run) -> Self {
        Self::detached(Player::of(run).into())
    }

    /// The first screen after a click on *Step through a write*, which writes emma.
    pub fn stepping_through(system: SystemKind, nodes: u8, seed: u64) -> Self {
        let start = Start {
            nodes,
            seed,
            system,
        };
        Self::stepping_through_with(start.setup().expect("the setup is valid"), seed)
    }

    /// The same screen with any setup.
    pub fn stepping_through_with(setup: Setup, seed: u64) -> Self {
        let system = setup.system;
        let store = Self::detached(fresh(setup, seed).expect("the setup is valid").into());
        store.write_in_steps_still(&ClientWrite {
            key: first_key(system).to_owned(),
            value: "emma".to_owned(),
            node: None,
        });
        store
    }

    /// Sends a write at the shown moment.
    pub fn write_still(&self, write: &ClientWrite) {
        self.show(|session| session.write(write).and_then(|()| finish(session)));
    }

    /// Sends a write, and shows its first step.
    pub fn write_in_steps_still(&self, write: &ClientWrite) {
        self.show(|session| session.step_through(write));
    }

    /// Types a line at the shown moment.
    pub fn type_still(&self, node: NodeId, line: &str) {
        self.show(|session| {
            session
                .submit(node, line.to_owned())
                .and_then(|()| finish(session))
        });
    }

    /// Takes a small step, which goes message by message.
    pub fn step_still(&self, is_forward: bool) {
        let step = if is_forward {
            Player::step
        } else {
            Player::step_back
        };
        let by = self.view().step_by();
        self.show(|session| {
            step(&mut session.player, by)?;
            finish(session)?;
            session.player.take_step(Playback::finish_glide)
        });
    }

    /// Skips to the outcome.
    pub fn skip_still(&self) {
        self.show(|session| {
            skip_to_outcome(&mut session.player, &session.undo);
            Ok(())
        });
    }

    /// Takes the usual step, as *Next step* and *Back* do.
    pub fn press_still(&self, is_forward: bool) {
        let step = if is_forward {
            Player::step_to_phase
        } else {
            Player::step_back_to_phase
        };
        let by = self.view().step_by();
        self.show(|session| {
            step(&mut session.player, by)?;
            finish(session)
        });
    }

    /// Finds out what comes next, as the first animation frames of a paused run do.
    pub fn look_ahead_still(&self) {
        self.show(|session| session.advance(0.0, None, f64::INFINITY));
    }

    /// Plays one animation frame of this length.
    pub fn play_still(&self, passed_ms: f64) {
        Rc::make_mut(&mut self.0.view.borrow_mut()).playing = true;
        let speed = Some(self.view().speed);
        self.show(|session| session.advance(passed_ms, speed, f64::INFINITY));
    }

    /// Sets the speed at which the run plays.
    pub fn set_still_speed(&self, speed: Speed) {
        self.adjust(|view| view.speed = speed);
    }

    /// Pauses after playing.
    pub fn pause_still(&self) {
        Rc::make_mut(&mut self.0.view.borrow_mut()).playing = false;
        self.show(|_| Ok(()));
    }

    /// A store of a lesson that was played to its end, at its first pause.
    pub fn still_lesson(source: LessonSource) -> Self {
        let mut session = Session::from(
            Coursework::open_lesson(source, LessonOpening::Start).expect("the lesson is valid"),
        );
        finish(&mut session).expect("the lesson holds");
        let store = Self::detached(session);
        store.show_still_pause(0);
        store
    }

    /// Asks one of `view().throttled.questions`.
    pub fn ask_still(&self, question: WhatIf) {
        self.show(|session| session.arrange(Arrangement::Question(question)));
    }

    /// Asks why, or closes the answer.
    pub fn why_still(&self, command: WhyCommand) {
        self.adjust(|view| {
            let asked = self.query(|session| view.ask_why(command, &session.player));
            asked.expect("the subject is known");
            view.why.continue_forecast(|| false);
        });
        self.show(|_| Ok(()));
    }

    /// A store of a task that was just opened.
    pub fn still_task(source: TaskSource) -> Self {
        let store = Self::detached(
            Coursework::open_task(source.into())
                .expect("the task is valid")
                .into(),
        );
        store.show(|_| Ok(()));
        store
    }

    /// Shows a pause of the lesson, in the view that the lesson has chosen for it.
    pub fn show_still_pause(&self, pause: usize) {
        self.show(|session| {
            session
                .coursework
                .show_pause_at(pause, &mut session.player)
                .and_then(|()| finish(session))
        });
    }

    /// The sentences of the run, each with its event.
    pub fn sentences(&self) -> Vec<(EventId, Caption)> {
        let session = self.0.session.borrow();
        let mut sentences = Vec::new();
        narrate(
            session.run(),
            0,
            session.run().trace().len(),
            |id, sentence| {
                sentences.push((id, sentence));
            },
        );
        sentences
    }

    /// Shows the moment after this many events.
    pub fn show_still(&self, events: u64) {
        self.show(|session| session.player.go_to(events));
    }

    /// Shows the moment at a time, between two events or after the last one.
    pub fn show_time(&self, at: Micros) {
        self.show(|session| session.player.seek(at));
    }

    /// Shows the same moment in a voice.
    pub fn show_in(&self, voice: Voice) {
        Rc::make_mut(&mut self.0.view.borrow_mut()).voice = voice;
    }

    /// Shows the same moment in a view.
    pub fn show_as(&self, picture: ViewKind) {
        Rc::make_mut(&mut self.0.view.borrow_mut())
            .view_choice
            .choose(Some(picture));
        self.show(|_| Ok(()));
    }

    /// Enlarges the catalogs, or shrinks them.
    pub fn enlarge_still(&self, is_enlarged: bool) {
        self.adjust(|view| view.view_choice.enlarge_catalogs(is_enlarged));
    }

    /// Shows only what a node knows.
    pub fn see_still(&self, node: NodeId) {
        self.adjust(|view| view.view_choice.see_as(Some(node)));
        self.show(|_| Ok(()));
    }

    fn show(&self, go: impl FnOnce(&mut Session) -> Result<(), CommandError>) {
        go(&mut self.0.session.borrow_mut()).expect("the moment is still recorded");
        self.show_detached((*self.view()).clone());
    }
}

fn finish(session: &mut Session) -> Result<(), CommandError> {
    while session.is_busy() {
        session.continue_work(|| false)?;
    }
    Ok(())
}
