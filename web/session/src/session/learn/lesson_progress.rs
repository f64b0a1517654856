//! How far a lesson has come.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_experiments::Experiment;
use glassraft_lessons::lesson::{
    BuiltInLesson, Invitation, LessonSource, Named, Pause, PlayedLesson, ViewKind,
};
use glassraft_run::{BranchId, Branches};
use glassraft_share::Position;
use serde::{Deserialize, Serialize};

use crate::model::{Advance, Place, QuizQuestion};
use crate::session::cluster::time::pace::Pace;
use crate::session::cluster::time::playback::Script;

/// What a student has answered in a lesson, by the index of each step.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Answers {
    pub(super) guesses: BTreeMap<usize, usize>,
    /// The steps whose first answer has counted.
    pub(super) counted: BTreeSet<usize>,
}

impl Answers {
    pub(crate) fn is_empty(&self) -> bool {
        self.guesses.is_empty() && self.counted.is_empty()
    }
}

pub(crate) struct LessonProgress {
    pub(crate) source: LessonSource,
    /// The step whose question a quiz asks; `None` for the whole lesson.
    pub(crate) asked: Option<usize>,
    /// The steps whose first answer has counted.
    pub(crate) counted: BTreeSet<usize>,
    pub(crate) played: Rc<PlayedLesson>,
    pub(crate) pauses: Rc<[Pause]>,
    /// What the views keep in sight at each pause, if the lesson declares it.
    pub(crate) focus: Option<Rc<[Named]>>,
    /// What the learner may do instead of pressing *Next*, by the number of the pause.
    pub(crate) invitations: BTreeMap<usize, Invitation>,
    pub(crate) is_for_beginners: bool,
    /// For each pause, the experiment whose chart takes the place of the view.
    pub(crate) charts: Rc<[Option<Rc<Experiment>>]>,
    /// The view that the lesson chooses for each pause.
    pub(crate) pictures: Vec<Option<ViewKind>>,
    /// The number of the run that the session shows, because a step can start a new run.
    pub(crate) run: usize,
    /// The other runs by their numbers, with the branches that the user has started there.
    pub(crate) other_runs: BTreeMap<usize, Branches>,
    /// The branch of the lesson's own run.
    pub(crate) branch: BranchId,
    pub(crate) current: usize,
    pub(crate) arrived: bool,
    /// The latest pause that was shown; `None` before the first.
    pub(crate) furthest: Option<usize>,
    /// The fragment of a URL that opens the lesson, without its pause.
    pub(crate) fragment: Option<String>,
    pub(crate) guesses: Rc<BTreeMap<usize, usize>>,
    pub(crate) pace: Rc<Pace>,
}

impl LessonProgress {
    /// The built-in lesson that plays; `None` for a user's own lesson.
    pub(crate) fn lesson(&self) -> Option<&'static BuiltInLesson> {
        match self.source {
            LessonSource::BuiltIn(lesson) => Some(lesson),
            LessonSource::Text(_) => None,
        }
    }

    pub(crate) fn pause(&self) -> Pause {
        self.pauses[self.current]
    }

    /// How the lesson's own run is played: up to the present pause, unless it has arrived there.
    pub(crate) fn script(&self) -> Script {
        let pause = self.pause().position;
        Script {
            stop: (!self.arrived).then_some(Position {
                events: pause.events,
                at: pause.at,
            }),
            reached: self.furthest_at(),
            pace: Rc::clone(&self.pace),
        }
    }

    /// Records that the present pause is shown. Returns what this means for the student's progress.
    pub(crate) fn arrive(&mut self) -> Vec<Advance> {
        self.arrived = true;
        self.furthest = self.furthest.max(Some(self.current));
        let Some(lesson) = self.lesson() else {
            return Vec::new();
        };
        let Pause { step, answered, .. } = self.pause();
        let mut advances = Vec::new();
        if let (Some(question), Some(guess)) =
            (&self.played.steps[step].question, self.guesses.get(&step))
            && answered
            && self.counted.insert(step)
        {
            advances.push(Advance::Answered {
                question: QuizQuestion { lesson, step },
                is_right: *guess == question.right,
            });
        }
        if self.asked.is_none() {
            let pause = self.current;
            advances.push(if pause + 1 == self.pauses.len() {
                Advance::Finished(lesson)
            } else {
                Advance::Reached(lesson, Place { pause, step })
            });
        }
        advances
    }

    /// The index of the pause at which a quiz asks its question, or shows the answer once it was given.
    pub(crate) fn asked_pause(&self) -> Option<usize> {
        let step = self.asked?;
        let wanted = (step, self.counted.contains(&step));
        let mut pauses = self.pauses.iter();
        pauses.position(|pause| (pause.step, pause.answered) == wanted)
    }

    /// The time of the latest pause of the shown run that was shown; 0 before the first.
    pub(crate) fn furthest_at(&self) -> Micros {
        let seen = self.furthest.map_or(0, |furthest| furthest + 1);
        let mut seen = self.pauses[..seen].iter();
        let last = seen.rfind(|pause| pause.run == self.run);
        last.map_or(0, |pause| pause.position.at)
    }
}
