//! The rules of Raft: those of the paper's Figure 2, snapshots, joint consensus, queries, and what the raft crate adds.

use glassraft_raft::{PaperRule, RuleChange};
use glassraft_world::SystemKind;

use crate::texts::{Phrase, phrase, raft_rules};

/// Declares the groups with their headings, and the rules of each with their full and their short text.
macro_rules! rules {
    ($($group:ident, $heading:ident { $($rule:ident: $text:ident, $short:ident;)+ })+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Group { $($group),+ }

        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule { $($($rule),+),+ }

        impl Group {
            pub const ALL: &[Self] = &[$(Self::$group),+];

            pub fn heading(self) -> &'static str {
                match self { $(Self::$group => raft_rules::$heading()),+ }
            }

            /// The rules of this group, in the order in which a node checks them.
            pub fn rules(self) -> &'static [Rule] {
                match self { $(Self::$group => &[$(Rule::$rule),+]),+ }
            }
        }

        impl Rule {
            pub fn group(self) -> Group {
                match self { $($(Self::$rule)|+ => Group::$group),+ }
            }

            /// The rule's identifier, which is the same in every language.
            pub fn id(self) -> &'static str {
                match self { $($(Self::$rule => stringify!($text)),+),+ }
            }

            pub fn text(self) -> &'static str {
                match self { $($(Self::$rule => raft_rules::$text()),+),+ }
            }

            /// The rule's text, shortened to one line for a projector.
            pub fn short_text(self) -> &'static str {
                match self { $($(Self::$rule => raft_rules::$short()),+),+ }
            }
        }
    };
}

rules! {
    Append, group_append {
        AppendTerm: append_term, append_term_short;
        CommittedPrefix: committed_prefix, committed_prefix_short;
        Covered: covered, covered_short;
        LogMatch: log_match, log_match_short;
        Conflict: conflict, conflict_short;
        AppendNew: append_new, append_new_short;
        FollowCommit: follow_commit, follow_commit_short;
        TakeHeartbeat: take_heartbeat, take_heartbeat_short;
        ReadIndex: read_index, read_index_short;
    }
    Vote, group_vote {
        Lease: lease, lease_short;
        VoteTerm: vote_term, vote_term_short;
        LaterPreVote: later_pre_vote, later_pre_vote_short;
        OneVote: one_vote, one_vote_short;
        KnownLeader: known_leader, known_leader_short;
        UpToDate: up_to_date, up_to_date_short;
    }
    Nodes, group_nodes {
        NewerTerm: newer_term, newer_term_short;
        Outdated: outdated, outdated_short;
        Apply: apply, apply_short;
        Persist: persist, persist_short;
        Start: start, start_short;
    }
    Elections, group_elections {
        Timeout: timeout, timeout_short;
        Retry: retry, retry_short;
        Transfer: transfer, transfer_short;
        AskFirst: ask_first, ask_first_short;
        Campaign: campaign, campaign_short;
        CountVotes: count_votes, count_votes_short;
        Defeat: defeat, defeat_short;
        Concede: concede, concede_short;
    }
    Sending, group_sending {
        TakeOffice: take_office, take_office_short;
        Propose: propose, propose_short;
        Send: send, send_short;
        ProbeAgain: probe_again, probe_again_short;
        CheckQuorum: check_quorum, check_quorum_short;
    }
    Committing, group_committing {
        Acknowledged: acknowledged, acknowledged_short;
        BackUp: back_up, back_up_short;
        Majority: majority, majority_short;
        OwnTerm: own_term, own_term_short;
    }
    Snapshots, group_snapshots {
        Compact: compact, compact_short;
        SendSnapshot: send_snapshot, send_snapshot_short;
        SnapshotTerm: snapshot_term, snapshot_term_short;
        OldSnapshot: old_snapshot, old_snapshot_short;
        KnownSnapshot: known_snapshot, old_snapshot_short;
        SaveSnapshot: save_snapshot, save_snapshot_short;
        KeepLog: keep_log, keep_log_short;
        Install: install, install_short;
        Recover: recover, recover_short;
    }
    Members, group_members {
        EnterJoint: enter_joint, enter_joint_short;
        Latest: latest, latest_short;
        BothMajorities: both_majorities, both_majorities_short;
        LeaveJoint: leave_joint, leave_joint_short;
        SingleChange: single_change, single_change_short;
        OneChange: one_change, one_change_short;
        Removed: removed, removed_short;
        MembersOnly: members_only, members_only_short;
        Disregard: disregard, lease_short;
    }
    Queries, group_queries {
        KnowCommit: know_commit, know_commit_short;
        Confirm: confirm, confirm_short;
        AwaitIndex: await_index, await_index_short;
    }
}

impl Group {
    /// The rules of this group that a system has.
    pub fn rules_of(self, system: SystemKind) -> impl Iterator<Item = Rule> {
        let all = self.rules().iter().copied();
        all.filter(move |rule| rule.is_of(system))
    }

    /// Where the paper has these rules.
    pub fn source(self) -> Phrase {
        let (figure, sections) = match self {
            Self::Append | Self::Sending => (2_u8, "§5.3"),
            Self::Vote => (2, "§5.4.1"),
            Self::Nodes => (2, "§5.1"),
            Self::Elections => (2, "§5.2"),
            Self::Committing => (2, "§5.3–5.4"),
            Self::Snapshots => (13, "§7"),
            Self::Members => (11, "§6"),
            Self::Queries => return raft_rules::source_section("§8"),
        };
        phrase!(raft_rules::Source, figure, sections)
    }
}

impl Rule {
    /// The rule without the variables of Figure 2.
    pub fn plain_text(self) -> &'static str {
        match self {
            Self::CommittedPrefix => raft_rules::committed_prefix_plain(),
            Self::LogMatch => raft_rules::log_match_plain(),
            Self::FollowCommit => raft_rules::follow_commit_plain(),
            Self::LaterPreVote => raft_rules::later_pre_vote_plain(),
            Self::NewerTerm => raft_rules::newer_term_plain(),
            Self::Apply => raft_rules::apply_plain(),
            Self::Persist => raft_rules::persist_plain(),
            Self::Start => raft_rules::start_plain(),
            Self::Campaign => raft_rules::campaign_plain(),
            Self::TakeOffice => raft_rules::take_office_plain(),
            Self::Send => raft_rules::send_plain(),
            Self::Acknowledged => raft_rules::acknowledged_plain(),
            Self::BackUp => raft_rules::back_up_plain(),
            Self::Majority => raft_rules::majority_plain(),
            Self::OwnTerm => raft_rules::own_term_plain(),
            Self::OldSnapshot => raft_rules::old_snapshot_plain(),
            Self::Recover => raft_rules::recover_plain(),
            Self::KnowCommit => raft_rules::know_commit_plain(),
            _ => self.text(),
        }
    }

    /// The rule without the variables of Figure 2, shortened to one line for a projector.
    pub fn plain_short_text(self) -> &'static str {
        match self {
            Self::LogMatch | Self::FollowCommit | Self::Send | Self::BackUp => self.plain_text(),
            _ => self.short_text(),
        }
    }

    /// The rule that a change breaks. Sections 6 to 8 have finer rules here than in [`PaperRule`].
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
