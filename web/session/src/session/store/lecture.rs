//! The runs that a lecture asks for, and the clean start that can be taken back.

use glassraft_lessons::questions::{Arrangement, WhatIf};
use glassraft_share::Start;
use glassraft_world::SystemKind;

use crate::browser;
use crate::model::{CommandError, Destination, PageView, Screen};
use crate::session::learn::coursework::Coursework;
use crate::session::learn::lesson_preparation::LessonOpening;
use crate::session::state::Session;
use crate::session::teach::lecture::{LectureCommand, LectureEffect, Stage, Stop};
use crate::session::view::View;

use super::Store;
use super::initial_state::fresh_player;
use super::shelf::KeptRun;

impl Store {
    pub(super) fn execute_lecture(
        &self,
        command: LectureCommand,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let lesson = view.throttled.lesson.as_ref();
        let effect =
            self.change_lecture(|lecture| lecture.execute(command, lesson, browser::epoch_ms()));
        match effect.map_err(CommandError::Lecture)? {
            Some(LectureEffect::Show(stop)) => self.show_stop(*stop, view)?,

            Some(LectureEffect::End) => {
                self.go(Destination::Teach, view);
                self.change_lecture(|lecture| lecture.set_plan(None));
            }
            None => {}
        }
        Ok(())
    }

    fn show_stop(&self, stop: Stop, view: &mut View) -> Result<(), CommandError> {
        match &stop.stage {
            Stage::Lesson(staging, opening) => {
                // The lesson opens at once, so that the projector shows no empty cluster in between, and no key is lost.
                let mut session =
                    Session::from(Coursework::open_lesson(staging.lesson.clone(), *opening)?);
                session.finish_opening()?;
                self.show_opened_run(KeptRun::new(session, staging.screen.clone()), view);
                view.playing = matches!(opening, LessonOpening::Start);
                self.change_exam(|exam| exam.adopt_table(staging.table.clone()));
            }
            Stage::Cover(screen) => {
                // A new cluster waits behind a slide or a table of systems, ready for improvising.
                self.show_opened_run(KeptRun::new(fresh_player(), Screen::Slide), view);
                view.screen = screen.clone();
            }
        }
        let lesson = self.query(Session::lesson_view);
        self.change_lecture(|lecture| {
            lecture.arrive(stop, lesson.as_ref(), view.runs, browser::epoch_ms());
        });
        view.page = PageView::Presenting;
        Ok(())
    }

    /// Starts a run of the same system with the default settings and a new seed, and keeps the present one.
    pub(super) fn start_fresh(&self, view: &mut View) -> Result<(), CommandError> {
        // A lesson can begin with a single node.
        let nodes = match view.throttled.lesson {
            Some(_) => Start::default().nodes,
            None => view.cluster_size(),
        };
        self.start_fresh_with(nodes, view)
    }

    pub(super) fn start_fresh_with(&self, nodes: u8, view: &mut View) -> Result<(), CommandError> {
        view.prompt = None;
        let start = Start {
            seed: browser::random_seed(),
            nodes,
            ..view.start
        };
        self.start_default_run(start, view)
    }

    pub(super) fn start_fresh_on(
        &self,
        system: SystemKind,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.start_default_run(Start::of_system(system), view)
    }

    /// Plays a question in a new cluster of the same size.
    pub(super) fn ask_of(
        &self,
        system: SystemKind,
        question: WhatIf,
        view: &mut View,
    ) -> Result<(), CommandError> {
        self.start_default_run(
            Start {
                system,
                nodes: view.cluster_size(),
                ..view.start
            },
            view,
        )?;
        view.playing = true;
        self.0
            .session
            .borrow_mut()
            .arrange(Arrangement::Question(question))
    }
}
