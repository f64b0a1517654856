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

/// How a run resembles an earlier one.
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

/// The runs of one task that were judged so far, each with the first student who handed it in.
#[derive(Debug, Default)]
pub struct SeenRuns {
    model: Option<String>,
    whole: BTreeMap<String, Rc<Person>>,
    /// The tree of beginnings, in which each step has a number, from 1.
    beginnings: BTreeMap<Step, (usize, Rc<Person>)>,
}

impl SeenRuns {
    /// Remembers the run of the task's own solution.
    pub fn set_model(&mut self, recording: &Recording, judge: &Judge) {
        self.model = fingerprint(recording, judge);
    }

    /// Remembers a run, and says how it resembles an earlier one.
    pub fn add(
        &mut self,
        person: &Rc<Person>,
        recording: &Recording,
        judge: &Judge,
    ) -> Option<Likeness> {
        let own = fingerprint(recording, judge)?;
        if judge.counted_actions().is_empty() {
            return None;
        }
        if let Some(first) = self.whole.get(&own) {
            return Some(match first.sameness(person) {
                Sameness::Same => Likeness::Repeated(first.line()),
                Sameness::Unsure => Likeness::Namesake(first.line()),
                Sameness::Different => Likeness::Copy(first.line()),
            });
        }
        let model = (self.model.as_ref() == Some(&own)).then_some(Likeness::Model);
        self.whole.insert(own, Rc::clone(person));
        model.or(self.add_beginning(person, recording.seed, judge))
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
