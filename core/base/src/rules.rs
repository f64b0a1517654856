//! The rules of Raft and etcd that the nodes of a run can break on purpose.
//!
//! A broken rule changes what a node does around the raft crate; the crate itself stays as it is.
//! Search for [`NodeOptions::breaks`](super::NodeOptions::breaks) to find the place of each.
//!
//! Each is one condition at the place where the rule is kept, so the broken variant cannot drift away from the real one.

use serde::{Deserialize, Serialize};

/// A rule that nodes can break.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BrokenRule {
    /// A restarted node has forgotten its vote.
    ForgetVote,
    /// A follower acknowledges entries before they are on its disk.
    AcknowledgeUnsynced,
    /// A leader answers a write before it is committed.
    AnswerEarly,
    /// A leader commits entries of former terms by counting copies.
    CommitByCounting,
    /// Every node answers linearizable reads from its own data.
    ReadLocally,
    /// A leader trusts its clock in place of a majority. The same as
    /// [`ReadMode::Lease`](super::ReadMode::Lease).
    ReadByLease,
    /// Several members change at once.
    ChangeAtOnce,
    /// A restarted node applies an entry twice.
    ApplyTwice,
    /// The watchers of a node miss a change after an election.
    DropWatchEvent,
    /// A new leader does not know the leases of the former one.
    ForgetLeases,
}

impl BrokenRule {
    /// All rules, in the order in which they are shown.
    pub const ALL: [Self; 10] = [
        Self::ForgetVote,
        Self::AcknowledgeUnsynced,
        Self::AnswerEarly,
        Self::CommitByCounting,
        Self::ReadLocally,
        Self::ReadByLease,
        Self::ChangeAtOnce,
        Self::ApplyTwice,
        Self::DropWatchEvent,
        Self::ForgetLeases,
    ];

    /// The rule's name in the console, in lessons and on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ForgetVote => "forget-vote",
            Self::AcknowledgeUnsynced => "acknowledge-unsynced",
            Self::AnswerEarly => "answer-early",
            Self::CommitByCounting => "commit-by-counting",
            Self::ReadLocally => "read-locally",
            Self::ReadByLease => "read-by-lease",
            Self::ChangeAtOnce => "change-at-once",
            Self::ApplyTwice => "apply-twice",
            Self::DropWatchEvent => "drop-watch-event",
            Self::ForgetLeases => "forget-leases",
        }
    }

    /// The rule with this name.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|rule| rule.name() == name)
    }
}

/// A set of broken rules.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Vec<BrokenRule>", into = "Vec<BrokenRule>")]
pub struct BrokenRules(u16);

impl BrokenRules {
    /// Whether no rule is broken.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.bits() == 0
    }

    /// The rules, in the order of [`BrokenRule::ALL`].
    pub fn iter(self) -> impl Iterator<Item = BrokenRule> {
        let rules = BrokenRule::ALL.into_iter();
        rules.filter(move |rule| self.contains(*rule))
    }

    /// The rules of both sets.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.bits())
    }

    /// Adds or removes a rule.
    pub(crate) fn set(&mut self, rule: BrokenRule, is_broken: bool) {
        let bit = 1 << rule as u16;
        self.0 = self.0 & !bit | if is_broken { bit } else { 0 };
    }

    /// Whether this rule is broken.
    #[must_use]
    #[inline]
    pub fn contains(self, rule: BrokenRule) -> bool {
        self.0 & 1 << rule as u16 != 0
    }

    /// The set as a number. Bit 0 stands for the first of [`BrokenRule::ALL`].
    #[must_use]
    pub fn bits(self) -> u16 {
        self.0
    }

    /// The set with these [`Self::bits`]; `None` if one of them stands for no rule.
    #[must_use]
    pub fn from_bits(bits: u16) -> Option<Self> {
        (bits >> BrokenRule::ALL.len() == 0).then_some(Self(bits))
    }
}

impl FromIterator<BrokenRule> for BrokenRules {
    fn from_iter<I: IntoIterator<Item = BrokenRule>>(rules: I) -> Self {
        let bits = rules.into_iter().map(|rule| 1 << rule as u16);
        Self(bits.fold(0, |all, bit| all | bit))
    }
}

impl From<Vec<BrokenRule>> for BrokenRules {
    fn from(rules: Vec<BrokenRule>) -> Self {
        rules.into_iter().collect()
    }
}

impl From<BrokenRules> for Vec<BrokenRule> {
    fn from(rules: BrokenRules) -> Self {
        rules.iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use crate::json;

    use super::BrokenRule;

    #[test]
    fn the_list_has_every_rule() {
        let names = BrokenRule::ALL.map(|rule| rule.name().replace('-', "_"));
        assert_eq!(names.as_slice(), json::variants::<BrokenRule>());
    }
}
