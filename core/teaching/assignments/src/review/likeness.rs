//! Finds runs that are equal or begin alike, to the microsecond.

use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

use glassraft_base::{Behaviour, Micros};
use glassraft_lessons::task::Judge;
use glassraft_run::Recording;
use glassraft_share::link;

use super::person::{Person, Sameness};

/// The number of actions at the beginning of a run that are compared with those of others.
const MAX_COMPARED_ACTIONS: usize = 100;

/// How a run resembles another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Likeness {
    /// Another student has handed in the same run on this line.
    Copy(usize),
    /// The run is one that its student has already handed in, on this line.
    Repeated(usize),
    /// This line has the same run, and may or may not be the same student's.
    Namesake(usize),
    /// The run's first actions are those of another student.
    Beginning {
        /// The line of the other student.
        line: usize,
        /// The number of actions that the two runs share.
        student_actions: usize,
    },
    /// The run is that of the task's own solution.
    Model,
}

impl fmt::Display for Likeness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Repeated(line) => {
                return write!(f, "the same run as line {line}, apparently handed in twice");
            }
            Self::Namesake(line) => {
                return write!(
                    f,
                    "the same run as line {line}; check whether that is the same student"
                );
            }
            Self::Copy(line) => write!(f, "the same run as line {line}"),
            Self::Beginning {
                line,
                student_actions: 1,
            } => {
                write!(f, "the first action is that of line {line}")
            }
            Self::Beginning {
                line,
                student_actions,
            } => {
                write!(
                    f,
                    "the first {student_actions} actions are those of line {line}"
                )
            }
            Self::Model => f.write_str("the same run as the model solution"),
        }?;
        f.write_str(", to the microsecond")
    }
}

/// An action in the tree of beginnings: the run's seed, the number of the action before it, its time and its text.
type Step = (u64, usize, Micros, String);

/// The runs of one task that were judged so far, each with the students who handed it in.
#[derive(Debug, Default)]
pub struct SeenRuns {
    model: Option<String>,
    /// The place in `holders` of each run.
    whole: BTreeMap<String, usize>,
    holders: Vec<Vec<Rc<Person>>>,
    /// For each hand-in, its row, its student and the place of its run.
    hand_ins: Vec<(usize, Rc<Person>, usize)>,
    /// The tree of beginnings, in which each step has a number, from 1.
    beginnings: BTreeMap<Step, (usize, Rc<Person>)>,
}

impl SeenRuns {
    /// Remembers the run of the task's own solution.
    pub fn set_model(&mut self, recording: &Recording, judge: &Judge) {
        self.model = fingerprint(recording, judge);
    }

    /// Remembers the run of a row, and says how it resembles an earlier one. Whether another student has the very same run is only known
    /// at the end, from [`Self::twins`].
    pub fn add(
        &mut self,
        row: usize,
        person: &Rc<Person>,
        recording: &Recording,
        judge: &Judge,
    ) -> Option<Likeness> {
        let own = fingerprint(recording, judge)?;
        if judge.counted_actions().is_empty() {
            return None;
        }
        let model = (self.model.as_ref() == Some(&own)).then_some(Likeness::Model);
        let place = *self.whole.entry(own).or_insert(self.holders.len());
        if place == self.holders.len() {
            self.holders.push(Vec::new());
        }
        let earlier = &self.holders[place];
        let is_new = earlier.is_empty();
        let repeated = earlier
            .iter()
            .find(|other| other.sameness(person) == Sameness::Same);
        let repeated = repeated.map(|other| Likeness::Repeated(other.line()));
        self.holders[place].push(Rc::clone(person));
        self.hand_ins.push((row, Rc::clone(person), place));
        let beginning = is_new.then(|| self.add_beginning(person, recording.seed, judge));
        repeated.or(model).or(beginning.flatten())
    }

    /// The rows whose run another student has, or may have, handed in too. Nothing tells who copied, so their order does not matter.
    pub fn twins(&self) -> impl Iterator<Item = (usize, Likeness)> {
        self.hand_ins.iter().filter_map(|(row, person, place)| {
            let line_of = |wanted: Sameness| {
                let mut holders = self.holders[*place].iter();
                Some(
                    holders
                        .find(|other| other.sameness(person) == wanted)?
                        .line(),
                )
            };
            let copy = line_of(Sameness::Different).map(Likeness::Copy);
            Some((
                *row,
                copy.or_else(|| line_of(Sameness::Unsure).map(Likeness::Namesake))?,
            ))
        })
    }

    fn add_beginning(&mut self, person: &Rc<Person>, seed: u64, judge: &Judge) -> Option<Likeness> {
        let mut before = 0;
        let mut shared = None;
        for (student_actions, student_action) in
            (1..=MAX_COMPARED_ACTIONS).zip(judge.counted_actions())
        {
            let new = (self.beginnings.len() + 1, Rc::clone(person));
            let step = (
                seed,
                before,
                student_action.moment.at,
                student_action.text.clone(),
            );
            let (number, first) = self.beginnings.entry(step).or_insert(new);
            // Everyone who pauses before acting takes the first action at the same moment.
            let is_telling =
                student_actions > 1 || student_action.moment.at > judge.task().start.at;
            if is_telling && first.sameness(person) != Sameness::Same {
                let line = first.line();
                shared = Some(Likeness::Beginning {
                    line,
                    student_actions,
                });
            }
            before = *number;
        }
        shared
    }
}

/// The text by which runs are compared. It ignores the behaviour version and all actions after the task was solved, so that changing these
/// does not disguise a copy.
fn fingerprint(recording: &Recording, judge: &Judge) -> Option<String> {
    let end = judge
        .solved()
        .map_or(Micros::MAX, |solved| solved.moment.at);
    let mut part = recording.clone();
    part.actions.retain(|recorded| recorded.at <= end);
    part.setup.behaviour = Behaviour::PRESENT;
    link::encode(&part).ok()
}
