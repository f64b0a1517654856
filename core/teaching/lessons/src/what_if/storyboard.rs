//! The steps in which an example is shown, and what is said at each.

use glassraft_base::NodeId;
use glassraft_logs::{Example, Passage, Round, Row, Sentence};

use super::answered_table::{Answered, Asked, TableTopic};
use crate::lesson::Beat;

/// How much room a storyboard has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// The election, the appending and the replication of a round always share a panel.
    Brief,
    /// The election, the appending and the replication get a panel each if the example has only one round.
    Roomy,
}

/// What a step of a lesson says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepText {
    /// The terms that the step's heading names.
    pub terms: Vec<u64>,
    pub sentences: Vec<Sentence>,
}

impl Answered {
    /// The panels that tell the example for a question.
    #[must_use]
    pub fn storyboard(&self, asked: Asked, example: &Example, pace: Pace) -> Vec<Passage> {
        let joins =
            example.is_told_by_rounds() && (pace == Pace::Brief || example.rounds().len() > 1);
        let mut panels: Vec<Passage> = Vec::new();
        for passage in example.passages().iter().cloned() {
            match panels.last_mut() {
                Some(last) if joins && last.term == passage.term => last.extend(passage),
                _ => panels.push(passage),
            }
        }
        if let Some(first) = panels.first_mut() {
            first.sentences.splice(..0, restarts(self.restarted(asked)));
        }
        if example.is_told_by_rounds()
            && let Some(last) = panels.last_mut()
        {
            last.sentences.extend(ending(asked));
        }
        panels
    }

    /// What is said while real nodes play a beat of the example for a question.
    #[must_use]
    pub fn caption(&self, asked: Asked, example: &Example, beat: &Beat) -> StepText {
        let passages = &example.passages()[beat.passages()];
        let told = passages
            .iter()
            .flat_map(|passage| passage.sentences.clone());
        if !example.is_told_by_rounds() {
            return StepText {
                terms: Vec::from_iter(passages.last().map(|last| last.term)),
                sentences: told.collect(),
            };
        }
        // The sentences of a round leave out the restarts, which the user sees on real nodes.
        let mut restarted = beat.restarted().to_vec();
        if beat.passages().start == 0 {
            restarted.extend(self.restarted(asked));
        }
        let end = if beat.passages().end == example.passages().len() {
            ending(asked)
        } else {
            None
        };
        StepText {
            terms: Vec::from_iter(example.rounds()[beat.rounds()].iter().map(Round::term)),
            sentences: Vec::from_iter(restarts(restarted).into_iter().chain(told).chain(end)),
        }
    }

    /// The nodes that are down, and that the example for a question restarts before it begins.
    fn restarted(&self, asked: Asked) -> Vec<NodeId> {
        let is_down = |node: &NodeId| self.table.row(*node).is_some_and(Row::is_down);
        let nodes = self.table.nodes().filter(is_down);
        if asked.topic() == TableTopic::Survival {
            nodes.collect()
        } else {
            Default::default()
        }
    }
}

fn restarts(nodes: Vec<NodeId>) -> Option<Sentence> {
    (!nodes.is_empty()).then_some(Sentence::Restarts(nodes))
}

/// What has become of the entry at the end.
fn ending(asked: Asked) -> Option<Sentence> {
    match asked {
        Asked::History | Asked::Leader(_) => None,
        Asked::Loss(_) => Some(Sentence::Lost),
        Asked::Survival(_) => Some(Sentence::Kept),
    }
}
