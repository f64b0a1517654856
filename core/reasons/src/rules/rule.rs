//! The rules of Raft: those of the paper's Figure 2, snapshots, joint consensus, queries, and what the raft crate adds.

use glassraft_world::SystemKind;
use glassraft_world::orders::{PaperRule, RuleChange};

/// Declares the groups, and the rules of each.
macro_rules! rules {
    ($($group:ident { $($rule:ident),+ })+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Group { $($group),+ }

        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule { $($($rule),+),+ }

        impl Group {
            pub const ALL: &[Self] = &[$(Self::$group),+];

            /// The rules of this group, in the order in which a node checks them.
            #[must_use]
            pub fn rules(self) -> &'static [Rule] {
                match self { $(Self::$group => &[$(Rule::$rule),+]),+ }
            }
        }

        impl Rule {
            #[must_use]
            pub fn group(self) -> Group {
                match self { $($(Self::$rule)|+ => Group::$group),+ }
            }
        }
    };
}

rules! {
    Append { AppendTerm, CommittedPrefix, Covered, LogMatch, Conflict, AppendNew, FollowCommit, TakeHeartbeat, ReadIndex }
    Vote { Lease, VoteTerm, LaterPreVote, OneVote, KnownLeader, UpToDate }
    Nodes { NewerTerm, Outdated, Apply, Persist, Start }
    Elections { Timeout, Retry, Transfer, AskFirst, Campaign, CountVotes, Defeat, Concede }
    Sending { TakeOffice, Propose, Send, ProbeAgain, CheckQuorum }
    Committing { Acknowledged, BackUp, Majority, OwnTerm }
    Snapshots { Compact, SendSnapshot, SnapshotTerm, OldSnapshot, KnownSnapshot, SaveSnapshot, KeepLog, Install, Recover }
    Members { EnterJoint, Latest, BothMajorities, LeaveJoint, SingleChange, OneChange, Removed, MembersOnly, Disregard }
    Queries { KnowCommit, Confirm, AwaitIndex }
}

impl Group {
    /// The rules of this group that a system has.
    pub fn rules_of(self, system: SystemKind) -> impl Iterator<Item = Rule> {
        let all = self.rules().iter().copied();
        all.filter(move |rule| rule.is_of(system))
    }
}

impl Rule {
    /// The rule that a change breaks. Sections 6 to 8 have finer rules here than in [`PaperRule`].
    #[must_use]
    pub fn of_change(change: RuleChange) -> Option<Self> {
        Some(match change {
            RuleChange::ReadBeforeOwnCommit => Self::KnowCommit,
            RuleChange::ReadWithoutConfirmation | RuleChange::CountEarlierHeartbeats => {
                Self::Confirm
            }
            RuleChange::SwitchDirectly => Self::EnterJoint,
            RuleChange::LeaveJointEarly => Self::LeaveJoint,
            RuleChange::HearRemovedNodes => Self::Disregard,
            RuleChange::ShortenBeforeSaving => Self::SaveSnapshot,
            RuleChange::DiscardLogOnSnapshot => Self::KeepLog,
            RuleChange::InstallOldSnapshot => Self::KnownSnapshot,
            _ => return Self::of_paper(change.rule()),
        })
    }

    /// The rule that corresponds to one of the paper's; `None` for a rule about clients, which Figure 2 lacks.
    #[must_use]
    pub fn of_paper(rule: PaperRule) -> Option<Self> {
        Some(match rule {
            PaperRule::AppendTerm => Self::AppendTerm,
            PaperRule::LogMatch => Self::LogMatch,
            PaperRule::Conflict => Self::Conflict,
            PaperRule::AppendNew => Self::AppendNew,
            PaperRule::FollowCommit => Self::FollowCommit,
            PaperRule::VoteTerm => Self::VoteTerm,
            PaperRule::OneVote => Self::OneVote,
            PaperRule::UpToDate => Self::UpToDate,
            PaperRule::NewerTerm => Self::NewerTerm,
            PaperRule::Apply => Self::Apply,
            PaperRule::Persist => Self::Persist,
            PaperRule::Start => Self::Start,
            PaperRule::Timeout => Self::Timeout,
            PaperRule::Retry => Self::Retry,
            PaperRule::Campaign => Self::Campaign,
            PaperRule::CountVotes => Self::CountVotes,
            PaperRule::Concede => Self::Concede,
            PaperRule::TakeOffice => Self::TakeOffice,
            PaperRule::Propose => Self::Propose,
            PaperRule::Send => Self::Send,
            PaperRule::Acknowledged => Self::Acknowledged,
            PaperRule::BackUp => Self::BackUp,
            PaperRule::Majority => Self::Majority,
            PaperRule::OwnTerm => Self::OwnTerm,
            PaperRule::JointConsensus => Self::BothMajorities,
            PaperRule::LatestConfiguration => Self::Latest,
            PaperRule::OneChange => Self::OneChange,
            PaperRule::RemovedNodes => Self::Removed,
            PaperRule::TakeSnapshot => Self::Compact,
            PaperRule::InstallSnapshot => Self::Install,
            PaperRule::SendSnapshot => Self::SendSnapshot,
            PaperRule::CompactedPrefix => Self::Covered,
            _ => return None,
        })
    }

    /// Whether a system has this rule.
    #[must_use]
    pub fn is_of(self, system: SystemKind) -> bool {
        match self {
            Self::Covered
            | Self::KnownSnapshot
            | Self::SaveSnapshot
            | Self::Recover
            | Self::OneChange
            | Self::Disregard => system == SystemKind::Raft,
            Self::Latest => matches!(system, SystemKind::Raft | SystemKind::Consul),
            Self::KnowCommit | Self::Confirm => system != SystemKind::Consul,
            Self::AwaitIndex => system == SystemKind::Etcd,
            Self::SingleChange => true,
            _ => system != SystemKind::Raft || self.is_basic(),
        }
    }

    /// Whether this is one of the rules that the paper gives for its group, and not an addition of the raft crate.
    #[must_use]
    pub fn is_basic(self) -> bool {
        !matches!(
            self,
            Self::CommittedPrefix
                | Self::Covered
                | Self::KnownSnapshot
                | Self::OneChange
                | Self::TakeHeartbeat
                | Self::ReadIndex
                | Self::LaterPreVote
                | Self::KnownLeader
                | Self::Outdated
                | Self::Transfer
                | Self::AskFirst
                | Self::Defeat
                | Self::ProbeAgain
                | Self::CheckQuorum
                | Self::OldSnapshot
                | Self::SingleChange
                | Self::MembersOnly
                | Self::Lease
                | Self::AwaitIndex
        )
    }
}
