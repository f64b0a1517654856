//! Where the two keys of a slide remote lead from the ends of a lesson, and from a slide.

use std::rc::Rc;

use glassraft_experiments::Experiment;
use glassraft_lessons::lecture::Content;
use glassraft_lessons::lesson::{BuiltInLesson, LessonSource};

use crate::model::{Item, PageView, Plan};
use crate::session::view::View;

use super::lecture::{Projected, Turn};

impl View {
    /// The lecture, while the projector shows one of its parts.
    pub fn followed_plan(&self) -> Option<&Plan> {
        let plan = self.lecture.plan();
        plan.filter(|it| it.run.is_some() && self.page == PageView::Presenting)
    }

    /// Whether a lecture is open, but something else is shown.
    pub fn is_improvising(&self) -> bool {
        let has_left = self.throttled.lesson.as_ref().is_some_and(|it| it.left);
        let shows_run = !self.shows_slide() && self.side_by_side().is_none();
        self.lecture.plan().is_some() && (self.followed_plan().is_none() || shows_run && has_left)
    }

    /// Whether a slide of a lecture or the takeaway of a lesson covers the run.
    pub fn shows_slide(&self) -> bool {
        self.lecture.talk().shows_takeaway || self.followed_plan().is_some_and(Plan::is_at_slide)
    }

    /// Whether the lecturer asks a question that has nothing to do with the run.
    pub fn asks_without_picture(&self) -> bool {
        let content = self.followed_plan().map(|plan| &plan.part().content);
        matches!(content, Some(Content::Vote(vote)) if vote.table.is_none())
    }

    /// The experiment whose chart the lesson shows in place of its run. Until playback reaches the chart's pause, the run is shown.
    pub fn lesson_chart(&self) -> Option<Rc<Experiment>> {
        let lesson = self.throttled.lesson.as_ref().filter(|it| !it.left)?;
        let is_there = self.throttled.frame.events == lesson.pauses[lesson.current].position.events;
        if !is_there {
            return None;
        }
        lesson.charts[lesson.current].clone()
    }

    /// Where *Next* leads.
    pub fn turn_onwards(&self) -> Option<Turn> {
        if !self.can_turn() {
            return None;
        }
        let lesson = self.throttled.lesson.as_ref();
        if !self.shows_slide() && self.side_by_side().is_none() {
            let ended = lesson.filter(|it| it.has_ended())?;
            if ended.played.remember.is_some() {
                return Some(Turn::Takeaway);
            }
        }
        let onwards = match self.followed_plan() {
            Some(plan) => plan.next_part().map(Turn::Part),
            None if self.lecture.plan().is_some() => Some(Turn::Plan),
            None => lesson
                .and_then(|it| next_lesson(it.lesson?))
                .map(Turn::Lesson),
        };
        Some(onwards.unwrap_or(Turn::Nowhere))
    }

    /// Where *Back* leads.
    pub(crate) fn turn_backwards(&self) -> Option<Turn> {
        if self.lecture.talk().shows_takeaway {
            return Some(Turn::Takeaway);
        }
        let lesson = self.throttled.lesson.as_ref();
        let is_at_start = lesson.is_some_and(|it| it.current == 0 && !it.left);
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
            None => self
                .lecture
                .talk()
                .earlier
                .last()
                .copied()
                .map(Turn::Lesson),
        }
    }

    fn can_turn(&self) -> bool {
        let is_in_course = self.question().is_none() && self.side_by_side().is_none();
        self.followed_plan().is_some() || self.page == PageView::Presenting && is_in_course
    }

    /// Tells the lecture what is shown, and pauses the run while a slide covers it.
    pub(crate) fn follow_talk(&mut self) {
        let systems = self.side_by_side().cloned();
        let projected = Projected {
            run: self.runs,
            lesson: self.throttled.lesson.as_ref(),
            systems: systems.as_deref(),
            is_presented: self.page == PageView::Presenting,
            is_covered: self.is_covered(),
        };
        self.lecture.follow(&projected);
        self.playing &= !self.shows_slide();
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
