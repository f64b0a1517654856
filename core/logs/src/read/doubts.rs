//! The points at which a text has two readings. The reader takes the documented one, and then tries each of the others.

use std::cell::RefCell;
use std::collections::BTreeSet;

/// A question that a text leaves open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Doubt {
    /// Are the numbers of a line one log?
    OneLog,
    /// Do commas separate the logs of a line, rather than spaces?
    Commas,
    /// Does the first row hold the indexes?
    Indexes,
    /// Is a number with several digits one term?
    OneTerm,
    /// Are two numbers an index and a term?
    Pairs,
    /// Are numbers in braces the members of a configuration?
    Braces,
    /// Is `n1` the first row, rather than the one whose label has that number?
    ByPlace,
    /// Does the last of two contradictory settings count?
    LastSetting,
    /// Does a dash only end a label, rather than stand for an empty log?
    Dash,
    /// Does a node that *was* the leader still lead?
    StillLeads,
}

#[derive(Default)]
pub(super) struct Doubts {
    /// The doubt that gets the other answer in this attempt.
    reversed: Option<Doubt>,
    met: RefCell<BTreeSet<Doubt>>,
}

impl Doubts {
    /// Notes a doubt, and returns its answer in this attempt.
    pub(super) fn decide(&self, doubt: Doubt, usual: bool) -> bool {
        self.met.borrow_mut().insert(doubt);
        usual != (self.reversed == Some(doubt))
    }

    /// A further attempt for each doubt that this one has met.
    pub(super) fn reversals(self) -> impl Iterator<Item = Self> {
        self.met.into_inner().into_iter().map(|doubt| Self {
            reversed: Some(doubt),
            ..Self::default()
        })
    }
}
