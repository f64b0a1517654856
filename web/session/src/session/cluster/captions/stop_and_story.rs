//! What explains the shown moment: its stop and its story.

use std::rc::Rc;

use glassraft_explanation::narration::Caption;
use glassraft_explanation::outcome::Outcome;
use glassraft_explanation::roles::Transition;
use glassraft_explanation::stop::{Acknowledgement, Stop, has_own_stops};
use glassraft_explanation::story::{Course, Stage, Stories, Story, Topic};
use glassraft_explanation::survival::NoReturn;
use glassraft_run::{Run, StepKind};
use glassraft_world::EventId;

use crate::session::cluster::time::playback::Playback;

use super::told_phase::ToldPhase;

#[derive(Debug, Default)]
pub struct Insight {
    pub story: Option<Story>,
    /// The recent stories that `story` has interrupted or followed.
    pub others: Vec<Story>,
    /// What the caption, the meter, the message and the rule are about: the stop at the shown moment, or else the one with
    /// the event of the phase or of the narrator's sentence.
    pub subject: Option<Rc<Stop>>,
    /// The subject, if the shown moment is exactly its end.
    pub stop: Option<Rc<Stop>>,
    /// The phase, if it is the caption.
    pub phase: Option<Rc<ToldPhase>>,
    /// The outcome, once the story has come to it. There is no subject then.
    pub outcome: Option<Rc<Outcome>>,
    /// Whether there is an outcome to skip to.
    pub awaits_outcome: bool,
    /// The stages since the latest action and those that are still to come; `None` if playback does not look ahead.
    pub course: Option<Course>,
    /// How each node has come to its role, the latest first.
    pub transitions: Vec<Transition>,
    /// Whether the nodes were started from a table, and none has taken a step since.
    pub shows_table: bool,
    /// Whether the user has taken a step in this run.
    pub has_stepped: bool,
    /// The points of no return around the shown moment, the nearest first. A lesson has its own marks instead.
    pub no_return: Vec<NoReturn>,
    pub(crate) acknowledgements: Vec<Acknowledgement>,
}

impl Insight {
    /// Explains the shown moment. A lesson chooses its own moments and asks about them, so it has no stops. `previous` is the last insight
    /// in this branch.
    pub(crate) fn new(
        run: &Run,
        playback: &Playback,
        stories: &Stories,
        previous: Option<&Self>,
        is_lesson: bool,
    ) -> Self {
        let events = playback.frame().events;
        let around = |id: EventId| {
            let known = previous.and_then(|last| last.subject.clone());
            known
                .filter(|stop| stop.events.contains(&id.0))
                .or_else(|| Stop::around(run, id).map(Rc::new))
        };
        let present = if !is_lesson && has_own_stops(run, StepKind::Change.into()) {
            playback.present_event()
        } else {
            None
        };
        let stop = present
            .and_then(around)
            .filter(|stop| stop.is_step && stop.events.end == events);
        let told = playback.told();
        let narrated = || {
            if let Some(phase) = &told.phase {
                return phase.stop.clone();
            }
            let caption = playback
                .picture()
                .caption
                .as_ref()
                .filter(|shown| !matches!(shown.sentence, Caption::Quiet(_)))?;
            around(EventId(caption.events.checked_sub(1)?))
        };
        let outcome = if stop.is_none() {
            told.outcome.as_ref().cloned()
        } else {
            None
        };
        let (mut story, mut others) =
            stories.around(outcome.as_ref().map_or(events, |end| end.events));
        let captioned = stop.as_ref().or_else(|| told.phase.as_ref()?.stop.as_ref());
        if let (Some(step), Some(newest)) = (captioned, &mut story) {
            turn_to_story_of(step, newest, &mut others);
        }
        Self {
            story,
            others,
            subject: if outcome.is_none() {
                stop.clone().or_else(narrated)
            } else {
                None
            },
            awaits_outcome: (told.awaits_outcome || told.outcome.is_some()) && outcome.is_none(),
            phase: told.phase.clone(),
            course: told.course.clone(),
            outcome,
            stop,
            shows_table: playback.picture().shows_table(),
            has_stepped: playback.has_stepped(),
            transitions: stories.transitions().latest(playback.frame()),
            no_return: if is_lesson {
                Vec::new()
            } else {
                stories.survival().near(events)
            },
            acknowledgements: stories.recent(events),
        }
    }

    /// The course, unless it is empty or another request overlaps the story's, so that its stages may belong to either.
    pub fn course_of_story(&self) -> Option<&Course> {
        let is_request = |story: &&Story| matches!(story.topic, Topic::Write(..) | Topic::Read(_));
        let overlaps = self.story.iter().filter(is_request).any(|shown| {
            self.others
                .iter()
                .filter(is_request)
                .any(|other| are_concurrent(shown, other))
        });
        self.course
            .as_ref()
            .filter(|course| !overlaps && !course.stages.is_empty())
    }
}

/// Whether the later of two stories has begun before the earlier one had its answer, which it has had by now or still awaits.
fn are_concurrent(one: &Story, other: &Story) -> bool {
    let (earlier, later) = if one.start < other.start {
        (one, other)
    } else {
        (other, one)
    };
    let mut answers = earlier
        .outline()
        .into_iter()
        .filter(|item| item.stage == Stage::Answer);
    answers.any(|item| {
        !item.ahead.is_empty()
            || item
                .lines
                .first()
                .is_some_and(|line| line.event > later.start)
    })
}

/// Where requests overlap, a step may belong to an earlier story, which then changes places with the shown one.
fn turn_to_story_of(step: &Stop, shown: &mut Story, others: &mut [Story]) {
    let has_step = |story: &Story| {
        story
            .lines
            .iter()
            .any(|line| step.events.contains(&line.event.0))
    };
    if !has_step(shown)
        && let Some(earlier) = others.iter_mut().find(|story| has_step(story))
    {
        std::mem::swap(shown, earlier);
    }
}
