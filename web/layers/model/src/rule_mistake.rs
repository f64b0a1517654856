//! The ways to get a rule wrong, in the paper's Raft and in etcd.

use glassraft_base::BrokenRule;
use glassraft_lessons::harm::ChangeVerdict;
use glassraft_world::SystemKind;
use glassraft_world::orders::{Report, RuleChange};
use glassraft_world::promises::Promise;

use super::path::Item;

/// What an address has before the name of a mistake.
const IN_ADDRESS: &str = "change=";

/// A mistake that both systems can make has the same name in both, and counts as a change to the paper's Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mistake {
    Paper(RuleChange),
    EtcdOnly(BrokenRule),
}

impl From<RuleChange> for Mistake {
    fn from(change: RuleChange) -> Self {
        Self::Paper(change)
    }
}

impl Mistake {
    /// The mistake with which the feature is introduced.
    pub const FIRST: Self = Self::Paper(RuleChange::VoteForLongestLog);

    pub fn all() -> impl Iterator<Item = Self> {
        let of_etcd = BrokenRule::ALL.into_iter();
        let others = of_etcd.filter(|rule| RuleChange::from_name(rule.name()).is_none());
        let changes = RuleChange::ALL.iter().copied();
        changes.map(Self::Paper).chain(others.map(Self::EtcdOnly))
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Paper(change) => change.name(),
            Self::EtcdOnly(rule) => rule.name(),
        }
    }

    pub fn in_paper(self) -> Option<RuleChange> {
        match self {
            Self::Paper(change) => Some(change),
            Self::EtcdOnly(_) => None,
        }
    }

    pub fn in_etcd(self) -> Option<BrokenRule> {
        BrokenRule::from_name(self.name())
    }

    /// The public reports of projects that have made this mistake.
    pub fn reports(self) -> &'static [Report] {
        match self {
            Self::Paper(change) => change.reports(),
            Self::EtcdOnly(_) => &[],
        }
    }

    /// Whether the nodes of a system can make this mistake.
    pub fn is_of(self, system: SystemKind) -> bool {
        match system {
            SystemKind::Raft => self.in_paper().is_some(),
            SystemKind::Etcd => self.in_etcd().is_some(),
            _ => false,
        }
    }

    /// The system on which the harm of this mistake is shown.
    pub fn system(self) -> SystemKind {
        match self {
            Self::Paper(_) => SystemKind::Raft,
            Self::EtcdOnly(_) => SystemKind::Etcd,
        }
    }

    /// The lesson in which etcd makes this mistake.
    pub fn etcd_lesson(self) -> Option<Item> {
        Item::lesson(&format!("break-{}", self.name()))
    }

    pub fn harm(self) -> ChangeVerdict {
        match self {
            Self::Paper(change) => ChangeVerdict::of(change),
            Self::EtcdOnly(rule) => ChangeVerdict::Safety(match rule {
                BrokenRule::ChangeAtOnce => Promise::StateMachineSafety,
                BrokenRule::DropWatchEvent => Promise::ReliableWatch,
                BrokenRule::ForgetLeases => Promise::LeaseLifetime,
                _ => Promise::Linearizability,
            }),
        }
    }

    pub fn to_fragment(self) -> String {
        format!("{IN_ADDRESS}{}", self.name())
    }

    /// The mistake that the fragment of an address names, if it exists.
    pub fn from_fragment(fragment: &str) -> Option<Self> {
        let name = fragment.strip_prefix(IN_ADDRESS)?.split('&').next()?;
        Self::all().find(|mistake| mistake.name().eq_ignore_ascii_case(name))
    }
}
