//! The verdicts on the promises.

use std::collections::{BTreeMap, BTreeSet};

use crate::EventId;
use glassraft_base::NodeId;

use super::{Evidence, Promise};

/// Whether a promise was kept so far.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Verdict {
    /// No event has violated the promise.
    #[default]
    Held,
    /// The promise was violated.
    Violated {
        /// The first event that violated the promise.
        at: EventId,
        /// The proof of the first violation.
        evidence: Evidence,
        /// The number of further violations.
        later: u64,
    },
}

impl Verdict {
    /// Whether the promise was violated up to and including the event `id`.
    #[must_use]
    pub fn is_violated_at(&self, id: EventId) -> bool {
        matches!(self, Self::Violated { at, .. } if *at <= id)
    }

    /// Whether no event has violated the promise.
    #[must_use]
    pub fn is_held(&self) -> bool {
        matches!(self, Self::Held)
    }
}

/// The verdicts on all promises.
#[derive(Clone, Debug, Default)]
pub struct Verdicts {
    violated: BTreeMap<Promise, Verdict>,
    /// The promises for which a check needed something that it no longer remembered.
    pub undecided: BTreeSet<Promise>,
    /// The number of violations of any promise.
    pub violations: u64,
    /// What has happened outside the model of the system so far. The evidence of a violation ends with it.
    pub outside_faults: Option<String>,
}

impl Verdicts {
    /// The verdict on one promise.
    pub fn get(&self, promise: Promise) -> &Verdict {
        self.violated.get(&promise).unwrap_or(&Verdict::Held)
    }
}

/// The event that is being checked, and where its violations go.
#[derive(Debug)]
pub struct Reporter<'a> {
    pub event: EventId,
    pub verdicts: &'a mut Verdicts,
}

impl Reporter<'_> {
    /// Reports that the present event cannot be checked against a promise, because a limit has been reached.
    pub fn undecided(&mut self, promise: Promise) {
        self.verdicts.undecided.insert(promise);
    }

    /// Reports that the present event breaks a promise.
    pub fn violation(&mut self, promise: Promise, evidence: impl Into<Evidence>) {
        let evidence: Evidence = evidence.into();
        self.verdicts.violations += 1;
        let verdict = self.verdicts.violated.entry(promise).or_default();
        match verdict {
            Verdict::Held => {
                *verdict = Verdict::Violated {
                    at: self.event,
                    evidence: match &self.verdicts.outside_faults {
                        Some(faults) => evidence.then(format!(". Before that, {faults}")),
                        None => evidence,
                    },
                    later: 0,
                }
            }
            Verdict::Violated { later, .. } => *later += 1,
        }
    }

    /// Reports that a term has a second leader.
    pub fn two_leaders(&mut self, term: u64, (first, first_at): (NodeId, EventId), second: NodeId) {
        let claim = format!(
            "{second} is the leader of term {term}, which already had {first} as its leader"
        );
        let evidence = Evidence::from(claim).citing(first_at);
        self.violation(Promise::ElectionSafety, evidence);
    }
}
