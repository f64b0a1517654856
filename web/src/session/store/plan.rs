//! Giving a lecture: opening it, turning from part to part, and returning to it.

use std::rc::Rc;

use glassraft_core::lecture::{Content, LecturePlace, LectureSource};
use glassraft_core::scene::SceneSource;

use crate::browser;
use crate::model::{CommandError, Destination, PageView, Plan, Screen};
use crate::session::command::{PlanCommand, SessionCommand};
use crate::session::state::Session;
use crate::session::talk::Turn;
use crate::session::view::View;
use crate::session::work::SceneOpening;
use crate::words::plan::{Staging, part};

use super::Store;
use super::initial::fresh_session;

/// The keys in the tab's storage for the lecture with its place, and for its clock. While the lecturer improvises, the
/// address holds the run, so only these let the lecture survive a reload.
const PLACE_KEY: &str = "glassraft.lecture";
const CLOCK_KEY: &str = "glassraft.lecture-clock";

/// A lesson opens at its takeaway, or else at its last pause, if it is asked for a later one.
const AT_END: SceneOpening = SceneOpening::Pause(usize::MAX, None);

impl Store {
    pub(super) fn plan(&self, command: PlanCommand, view: &mut View) -> Result<(), CommandError> {
        match command {
            PlanCommand::Open(source) => self.open_plan(&source, LecturePlace::default(), view)?,
            PlanCommand::GoTo(index) => self.show_part(index, SceneOpening::Start, view)?,
            PlanCommand::Return => self.return_to_plan(view)?,
            PlanCommand::ResetClock => {
                if let Some(plan) = &mut view.talk.plan {
                    plan.reset_clock(browser::epoch_ms());
                }
            }
            PlanCommand::End => {
                self.go(Destination::Teach, view);
                view.talk.plan = None;
            }
        }
        Ok(())
    }

    /// Takes up the lecture that this tab had before a reload, and opens the one in the address.
    pub(super) fn resume_plan(&self) {
        let stored = || {
            let (source, place) =
                LectureSource::from_fragment(&browser::stored_in_tab(PLACE_KEY)?)?.ok()?;
            let started_ms = browser::stored_in_tab(CLOCK_KEY)?.parse().ok();
            Some(Plan {
                started_ms,
                ..Plan::new(&source, place).ok()?
            })
        };
        if self.view().page != PageView::Embedded {
            self.adjust(|view| view.talk.plan = stored());
        }
        if LectureSource::from_fragment(&browser::fragment()).is_some() {
            self.send(SessionCommand::OpenAddress);
        }
    }

    /// Stores the lecture of the view that is about to be published.
    pub(super) fn remember_plan(&self, view: &View) {
        let plan = view.talk.plan.as_ref();
        if plan != self.view().talk.plan.as_ref() {
            let place = plan.map(|it| it.place.add_to(&it.fragment));
            let clock = plan.and_then(|it| Some(it.started_ms?.to_string()));
            browser::store_in_tab(PLACE_KEY, &place.unwrap_or_default());
            browser::store_in_tab(CLOCK_KEY, &clock.unwrap_or_default());
        }
    }

    /// `None` unless the fragment is a link to a lecture.
    pub(super) fn open_linked_plan(
        &self,
        fragment: &str,
        view: &mut View,
    ) -> Option<Result<(), CommandError>> {
        let linked = LectureSource::from_fragment(fragment)?.map_err(CommandError::Line);
        Some(linked.and_then(|(source, place)| self.open_plan(&source, place, view)))
    }

    fn open_plan(
        &self,
        source: &LectureSource,
        place: LecturePlace,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let mut plan = Plan::new(source, place).map_err(CommandError::Lecture)?;
        let parts = plan.lecture.parts().iter();
        for table in parts.filter(|it| matches!(it.content, Content::Table(_))) {
            Staging::of(table).map_err(CommandError::Lecture)?;
        }
        let continues = |before: &Plan| before.fragment == plan.fragment && place.part > 0;
        plan.started_ms = view
            .talk
            .plan
            .take()
            .filter(continues)
            .and_then(|it| it.started_ms);
        view.talk.plan = Some(plan);
        self.return_to_plan(view)
    }

    fn return_to_plan(&self, view: &mut View) -> Result<(), CommandError> {
        match view.talk.plan.as_ref().map(|plan| plan.place) {
            Some(place) => self.show_part(place.part, SceneOpening::Pause(place.pause, None), view),
            None => Ok(()),
        }
    }

    pub(super) fn turn_onwards(&self, turn: Turn, view: &mut View) -> Result<(), CommandError> {
        match turn {
            Turn::Takeaway => view.talk.shows_takeaway = true,
            Turn::Part(index) => self.show_part(index, SceneOpening::Start, view)?,
            Turn::Lesson(next) => {
                let mut earlier = view.talk.earlier.clone();
                earlier.extend(view.throttled.scene.as_ref().and_then(|it| it.lesson));
                self.show_lesson(SceneSource::BuiltIn(next), SceneOpening::Start, view)?;
                view.talk.earlier = earlier;
            }
            Turn::Plan => self.return_to_plan(view)?,
            Turn::Nowhere => {}
        }
        Ok(())
    }

    pub(super) fn turn_backwards(&self, turn: Turn, view: &mut View) -> Result<(), CommandError> {
        match turn {
            Turn::Takeaway => view.talk.shows_takeaway = false,
            Turn::Plan | Turn::Nowhere => {}
            Turn::Part(index) => self.show_part(index, AT_END, view)?,
            Turn::Lesson(previous) => {
                let mut earlier = view.talk.earlier.clone();
                earlier.pop();
                self.show_lesson(SceneSource::BuiltIn(previous), AT_END, view)?;
                view.talk.earlier = earlier;
            }
        }
        Ok(())
    }

    fn show_part(
        &self,
        index: usize,
        opening: SceneOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let Some(mut plan) = view.talk.plan.clone() else {
            return Ok(());
        };
        match Staging::of(&part(&plan, index)).map_err(CommandError::Lecture)? {
            Some(staging) if !staging.lesson.is_for_several() => {
                self.show_lesson(staging.lesson, opening, view)?;
                view.table = staging.table.or(view.table.take());
                view.screen = staging.screen;
            }
            other => {
                // A new cluster waits behind a slide or a table of systems, ready for improvising.
                self.open_guided(fresh_session(), view);
                view.screen = other.map_or(Screen::Run, |staging| {
                    Screen::SideBySide(Rc::new(staging.lesson))
                });
                view.shows_verdicts = false;
            }
        }
        (plan.place.part, plan.run) = (index, Some(view.runs));
        if plan.started_ms.is_none() || index == 0 {
            plan.reset_clock(browser::epoch_ms());
        }
        (view.talk.plan, view.page) = (Some(plan), PageView::Presenting);
        Ok(())
    }

    /// Opens a lesson at once, so that the projector shows no empty cluster in between, and no key is lost.
    fn show_lesson(
        &self,
        lesson: SceneSource,
        opening: SceneOpening,
        view: &mut View,
    ) -> Result<(), CommandError> {
        let mut session = Session::open_scene(lesson, opening)?;
        session.finish_opening()?;
        let scene = session
            .scene_view()
            .filter(|it| it.played.remember.is_some());
        self.open_guided(session, view);
        view.talk.shows_takeaway = scene.is_some_and(
            |it| matches!(opening, SceneOpening::Pause(pause, _) if pause >= it.pauses.len()),
        );
        view.playing = matches!(opening, SceneOpening::Start);
        Ok(())
    }
}
