//! A lesson after it was played: its texts with their facts, and the moments of its pauses.

use std::rc::Rc;

use glassraft_console::ConsoleEntry;
use glassraft_run::RunPosition;

use super::text::Text;

/// A moment at which a lesson waits for the class.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The index of the step.
    pub step: usize,
    /// Whether the step's question has been answered.
    pub answered: bool,
    /// The number of the run, from 0: a step can restart the run.
    pub run: usize,
    /// The moment in the run.
    pub position: RunPosition,
}

/// A lesson whose texts have the facts of its run.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayedLesson {
    pub title: Text,
    /// The text before the first step.
    pub intro: Vec<Text>,
    /// The moment at which the lesson begins: after its preparation, if it has one.
    pub start: RunPosition,
    /// The steps, in their order.
    pub steps: Vec<PlayedStep>,
    /// The sentence to remember, for the end.
    pub remember: Option<Text>,
}

impl PlayedLesson {
    /// All pauses, in their order: one a step, and another one after the answer to a question.
    #[must_use]
    pub fn pauses(&self) -> Vec<Pause> {
        let mut pauses = Vec::new();
        let mut run = 0;
        for (step, played) in self.steps.iter().enumerate() {
            run += usize::from(played.again.is_some());
            let reveal = played.question.as_ref().map(|question| &question.reveal);
            let parts = [(false, Some(&played.part)), (true, reveal)]
                .into_iter()
                .filter_map(|(answered, part)| Some((answered, part?)));
            pauses.extend(parts.map(|(answered, part)| Pause {
                step,
                answered,
                run,
                position: part.end,
            }));
        }
        pauses
    }

    /// The moment at which a run of the lesson begins, after its preparation.
    #[must_use]
    pub fn start_of(&self, run: usize) -> RunPosition {
        let again = self.steps.iter().filter_map(|step| step.again);
        let mut starts = [self.start].into_iter().chain(again);
        starts.nth(run).unwrap_or(self.start)
    }
}

/// A step that was played.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayedStep {
    pub heading: Text,
    /// Where the step begins in a run of its own, after its preparation; `None` if it continues the run before.
    pub again: Option<RunPosition>,
    /// The part up to the pause.
    pub part: PlayedPart,
    /// The question that is asked at the step's pause.
    pub question: Option<PlayedQuestion>,
}

impl PlayedStep {
    /// The moment at which the step ends.
    #[must_use]
    pub fn end(&self) -> RunPosition {
        let question = self.question.as_ref();
        question.map_or(self.part.end, |question| question.reveal.end)
    }
}

/// A part of a step, up to a pause.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayedPart {
    pub text: Vec<Text>,
    /// The commands of the step so far, with what they had printed at the pause. Commands that
    /// only let time pass or check something are left out.
    pub entries: Vec<Rc<ConsoleEntry>>,
    /// The moment of the pause.
    pub end: RunPosition,
    /// The number of actions so far. A copy of the run with only these does not show what comes next.
    pub actions: usize,
    /// The key that the lesson calls `{key}`. When systems are compared, the app shows its values.
    pub key: Option<String>,
}

/// A question that was played to its answer.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayedQuestion {
    /// The question.
    pub text: Text,
    /// The possible answers.
    pub answers: Vec<Text>,
    /// For each answer, why it is wrong; `None` if the lesson gives no reason.
    pub reasons: Vec<Option<Text>>,
    /// The index of the right answer.
    pub right: usize,
    /// The part after the class has answered.
    pub reveal: PlayedPart,
}
