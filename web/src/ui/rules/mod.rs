//! The rules of Raft, and which of them has decided the latest step.

mod line;
mod panel;
mod shown;

pub(crate) use line::RuleLine;
pub(crate) use panel::RulesPanel;
pub(crate) use shown::headline;
