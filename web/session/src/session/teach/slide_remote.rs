//! Where the two keys of a slide remote lead from the ends of a lesson, and from a slide.

use std::rc::Rc;

use glassraft_lessons::lecture::Content;
use glassraft_lessons::lesson::{BuiltInLesson, LessonSource};

use crate::model::{Item, PageView, Plan};
use crate::session::view::{Projection, View};

use super::lecture::{LectureState, Projected, Turn};

impl LectureState {
    /// The lecture, while the projector shows one of its parts.
    pub fn followed_plan(&self, view: &View) -> Option<&Plan> {
        let plan = self.plan()?;
        (plan.run.is_some() && view.page == PageView::Presenting).then_some(plan)
    }

    fn shows_slide(&self, view: &View) -> bool {
        self.talk().shows_takeaway || self.followed_plan(view).is_some_and(Plan::is_at_slide)
    }

    /// What the lecture means for the run that a view shows.
    pub(crate) fn projection(&self, view: &View) -> Projection {
        let followed = self.followed_plan(view);
        let shows_slide = self.shows_slide(view);
        let shows_run = !shows_slide && view.side_by_side().is_none();
        let has_left = view.throttled.lesson.as_ref().is_some_and(|it| it.left);
        let is_at_vote =
            |plan: &Plan| plan.run.is_some() && matches!(plan.part().content, Content::Vote(_));
        Projection {
            shows_slide,
            asks_without_picture: matches!(followed.map(|plan| &plan.part().content), Some(Content::Vote(vote)) if vote.table.is_none()),
            is_improvising: self.plan().is_some() && (followed.is_none() || shows_run && has_left),
            is_own_vote: self.plan().is_some_and(is_at_vote),
        }
    }

    /// Where *Next* leads.
    pub fn turn_onwards(&self, view: &View) -> Option<Turn> {
        if !self.can_turn(view) {
            return None;
        }
        let lesson = view.throttled.lesson.as_ref();
        if !self.shows_slide(view) && view.side_by_side().is_none() {
            let ended = lesson.filter(|it| it.has_ended())?;
            if ended.played.remember.is_some() {
                return Some(Turn::Takeaway);
            }
        }
        let onwards = match self.followed_plan(view) {
            Some(plan) => plan.next_part().map(Turn::Part),
            None if self.plan().is_some() => Some(Turn::Plan),
            None => lesson
                .and_then(|it| next_lesson(it.lesson?))
                .map(Turn::Lesson),
        };
        Some(onwards.unwrap_or(Turn::Nowhere))
    }

    /// Where *Back* leads.
    pub(crate) fn turn_backwards(&self, view: &View) -> Option<Turn> {
        if self.talk().shows_takeaway {
            return Some(Turn::Takeaway);
        }
        let lesson = view.throttled.lesson.as_ref();
        let is_at_start = lesson.is_some_and(|it| it.current == 0 && !it.left);
        if !self.can_turn(view)
            || !(is_at_start || self.shows_slide(view) || view.side_by_side().is_some())
        {
            return None;
        }
        match self.followed_plan(view) {
            Some(plan) => Some(
                plan.place
                    .part
                    .checked_sub(1)
                    .map_or(Turn::Nowhere, Turn::Part),
            ),
            None => self.talk().earlier.last().copied().map(Turn::Lesson),
        }
    }

    fn can_turn(&self, view: &View) -> bool {
        let is_in_course = view.question().is_none() && view.side_by_side().is_none();
        self.followed_plan(view).is_some() || view.page == PageView::Presenting && is_in_course
    }

    /// Notes what a view shows.
    pub(crate) fn follow_view(&mut self, view: &View) {
        self.follow(&Projected {
            run: view.runs,
            lesson: view.throttled.lesson.as_ref(),
            systems: view.side_by_side().map(Rc::as_ref),
            is_presented: view.page == PageView::Presenting,
            is_covered: view.is_covered(),
        });
    }
}

/// The next lesson of the course that has pauses to step through.
fn next_lesson(lesson: &'static BuiltInLesson) -> Option<&'static BuiltInLesson> {
    Item::Lesson(lesson)
        .following()
        .find_map(|item| match item {
            Item::Lesson(next) if !LessonSource::BuiltIn(next).is_for_several() => Some(next),
            _ => None,
        })
}
