//! Where the two keys of a slide remote lead from the ends of a lesson, and from a slide.

use glassraft_core::lecture::Content;
use glassraft_core::scene::{BuiltInScene, SceneSource};

use crate::model::{Item, PageView, Plan};

use super::view::{SceneView, View};

/// Where a key leads, if that is not another pause of the lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    /// From the last pause to the takeaway, or back.
    Takeaway,
    /// To the part of the lecture with this index.
    Part(usize),
    /// To a neighbouring lesson of the course.
    Lesson(&'static BuiltInScene),
    /// From the end of an improvised lesson back to the lecture.
    Plan,
    /// Nothing lies in this direction.
    Nowhere,
}

impl SceneView {
    /// Whether the lesson waits at its last pause.
    pub(super) fn has_ended(&self) -> bool {
        self.arrived && !self.left && self.current + 1 == self.pauses.len()
    }
}

impl View {
    /// The lecture, while the projector shows one of its parts.
    pub(crate) fn followed_plan(&self) -> Option<&Plan> {
        let plan = self.talk.plan.as_ref();
        plan.filter(|it| it.run.is_some() && self.page == PageView::Presenting)
    }

    /// Whether a lecture is open, but something else is shown.
    pub(crate) fn is_improvising(&self) -> bool {
        let has_left = self.throttled.scene.as_ref().is_some_and(|it| it.left);
        let shows_run = !self.shows_slide() && self.side_by_side().is_none();
        self.talk.plan.is_some() && (self.followed_plan().is_none() || shows_run && has_left)
    }

    /// Whether a slide of a lecture or the takeaway of a lesson covers the run.
    pub(crate) fn shows_slide(&self) -> bool {
        self.talk.shows_takeaway || self.followed_plan().is_some_and(Plan::is_at_slide)
    }

    /// Whether the lecturer asks a question that has nothing to do with the run.
    pub(crate) fn asks_without_picture(&self) -> bool {
        let content = self.followed_plan().map(|plan| &plan.part().content);
        matches!(content, Some(Content::Vote(vote)) if vote.table.is_none())
    }

    /// Where *Next* leads.
    pub(crate) fn turn_onwards(&self) -> Option<Turn> {
        if !self.can_turn() {
            return None;
        }
        let scene = self.throttled.scene.as_ref();
        if !self.shows_slide() && self.side_by_side().is_none() {
            let ended = scene.filter(|it| it.has_ended())?;
            if ended.played.remember.is_some() {
                return Some(Turn::Takeaway);
            }
        }
        let onwards = match self.followed_plan() {
            Some(plan) => plan.next_part().map(Turn::Part),
            None if self.talk.plan.is_some() => Some(Turn::Plan),
            None => scene
                .and_then(|it| next_lesson(it.lesson?))
                .map(Turn::Lesson),
        };
        Some(onwards.unwrap_or(Turn::Nowhere))
    }

    /// Where *Back* leads.
    pub(crate) fn turn_backwards(&self) -> Option<Turn> {
        if self.talk.shows_takeaway {
            return Some(Turn::Takeaway);
        }
        let scene = self.throttled.scene.as_ref();
        let is_at_start = scene.is_some_and(|it| it.current == 0 && !it.left);
        if !self.can_turn() || !(is_at_start || self.shows_slide() || self.side_by_side().is_some())
        {
            return None;
        }
        match self.followed_plan() {
            Some(plan) => Some(
                plan.place
                    .part
                    .checked_sub(1)
                    .map_or(Turn::Nowhere, Turn::Part),
            ),
            None => self.talk.earlier.last().copied().map(Turn::Lesson),
        }
    }

    fn can_turn(&self) -> bool {
        let is_in_course = self.question().is_none() && self.side_by_side().is_none();
        self.followed_plan().is_some() || self.page == PageView::Presenting && is_in_course
    }

    /// Notes the pause that the lecture has reached, or that the lecturer has turned to something else.
    pub(super) fn follow_talk(&mut self) {
        let scene = self.throttled.scene.as_ref();
        let is_presented = self.page == PageView::Presenting;
        let is_covered = self.is_covered();
        self.talk.shows_takeaway &= is_presented
            && !is_covered
            && self.side_by_side().is_none()
            && scene.is_some_and(SceneView::has_ended);
        let systems = self.side_by_side().cloned();
        if let Some(plan) = &mut self.talk.plan {
            let pause = match (&plan.part().content, systems.as_deref()) {
                (Content::Lesson(own), Some(shown)) if own == shown => Some(0),
                (_, Some(_)) => None,
                (Content::Slide(_), None) => is_presented.then_some(0),
                (_, None) => scene.map(|it| it.current + usize::from(self.talk.shows_takeaway)),
            };
            match pause.filter(|_| plan.run == Some(self.runs) && !is_covered) {
                Some(reached) => plan.place.pause = reached,
                None => plan.run = None,
            }
        }
        self.playing &= !self.shows_slide();
    }
}

/// The next lesson of the course that has pauses to step through.
fn next_lesson(lesson: &'static BuiltInScene) -> Option<&'static BuiltInScene> {
    Item::Lesson(lesson)
        .following()
        .find_map(|item| match item {
            Item::Lesson(next) if !SceneSource::BuiltIn(next).is_for_several() => Some(next),
            _ => None,
        })
}
