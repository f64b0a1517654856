//! The rules of Raft, and which of them has decided the latest step.

mod catalogue;
mod explained_step;
mod line;
mod panel;

pub(crate) use catalogue::{Catalogue, InForce};
pub(crate) use explained_step::Explained;
pub(crate) use line::{DecidingRule, RuleLine, has_rule_line};
pub(crate) use panel::{RulesPanel, deciding_rule, plain_rule};
