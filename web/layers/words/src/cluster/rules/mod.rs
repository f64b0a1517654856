//! The words for the rules by which a node has taken a step of Raft. [`glassraft_reasons::rules`] finds those rules.

mod remarks;
mod rule;

use glassraft_explanation::stop::{self, Stop};
use glassraft_reasons::rules;
use glassraft_run::RaftStep;
use glassraft_world::Setup;

use crate::texts::Phrase;

use remarks::worded;

pub use glassraft_reasons::rules::{Check, Group, Rule, on_disk};
pub use remarks::entries;
pub use rule::{GroupWords, RuleWords};

/// Why a node did what it did in a step, in the present language.
pub type Reasoning = rules::Reasoning<Phrase>;

/// How a step differs from the paper, in the present language.
pub type Note = rules::Note<Phrase>;

/// Explains a step of a run with this setup.
pub fn explain(step: &RaftStep, setup: &Setup) -> Reasoning {
    rules::explain(step, setup).map(worded)
}

/// Why the node has done what the caption of a stop says.
pub fn explain_stop(stop: &Stop, setup: &Setup) -> Reasoning {
    stop::explain_stop(stop, setup).map(worded)
}

/// The sentence about a step outside the Logs view.
pub fn plain_sentence(step: &RaftStep, setup: &Setup) -> Phrase {
    worded(rules::plain_sentence(step, setup))
}

/// Why an entry that a leader knows to be on a majority is not committed after a step.
pub fn uncommitted(step: &RaftStep) -> Option<Phrase> {
    rules::uncommitted(step).map(worded)
}
