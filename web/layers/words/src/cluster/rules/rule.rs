//! The texts of Raft's rules, and of their groups.

use glassraft_reasons::rules::{Group, Rule};

use crate::texts::{Phrase, phrase, raft_rules};

/// The words of a rule.
pub trait RuleWords: Copy {
    /// The rule's identifier, which is the same in every language.
    fn id(self) -> &'static str;

    fn text(self) -> &'static str;

    /// The rule's text, shortened to one line for a projector.
    fn short_text(self) -> &'static str;

    /// The rule without the variables of Figure 2.
    fn plain_text(self) -> &'static str;

    /// The rule without the variables of Figure 2, shortened to one line for a projector.
    fn plain_short_text(self) -> &'static str;
}

/// The words of a group of rules.
pub trait GroupWords: Copy {
    fn heading(self) -> &'static str;

    /// Where the paper has these rules.
    fn source(self) -> Phrase;
}

/// The function that gives a text in the present language.
type Text = fn() -> &'static str;

/// Declares the full and the short text of each rule. The name of the former is also the rule's identifier.
macro_rules! texts {
    ($($rule:ident: $text:ident, $short:ident;)+) => {
        fn texts(rule: Rule) -> (&'static str, Text, Text) {
            match rule { $(Rule::$rule => (stringify!($text), raft_rules::$text, raft_rules::$short)),+ }
        }
    };
}

texts! {
    AppendTerm: append_term, append_term_short;
    CommittedPrefix: committed_prefix, committed_prefix_short;
    Covered: covered, covered_short;
    LogMatch: log_match, log_match_short;
    Conflict: conflict, conflict_short;
    AppendNew: append_new, append_new_short;
    FollowCommit: follow_commit, follow_commit_short;
    TakeHeartbeat: take_heartbeat, take_heartbeat_short;
    ReadIndex: read_index, read_index_short;
    Lease: lease, lease_short;
    VoteTerm: vote_term, vote_term_short;
    LaterPreVote: later_pre_vote, later_pre_vote_short;
    OneVote: one_vote, one_vote_short;
    KnownLeader: known_leader, known_leader_short;
    UpToDate: up_to_date, up_to_date_short;
    NewerTerm: newer_term, newer_term_short;
    Outdated: outdated, outdated_short;
    Apply: apply, apply_short;
    Persist: persist, persist_short;
    Start: start, start_short;
    Timeout: timeout, timeout_short;
    Retry: retry, retry_short;
    Transfer: transfer, transfer_short;
    AskFirst: ask_first, ask_first_short;
    Campaign: campaign, campaign_short;
    CountVotes: count_votes, count_votes_short;
    Defeat: defeat, defeat_short;
    Concede: concede, concede_short;
    TakeOffice: take_office, take_office_short;
    Propose: propose, propose_short;
    Send: send, send_short;
    ProbeAgain: probe_again, probe_again_short;
    CheckQuorum: check_quorum, check_quorum_short;
    Acknowledged: acknowledged, acknowledged_short;
    BackUp: back_up, back_up_short;
    Majority: majority, majority_short;
    OwnTerm: own_term, own_term_short;
    Compact: compact, compact_short;
    SendSnapshot: send_snapshot, send_snapshot_short;
    SnapshotTerm: snapshot_term, snapshot_term_short;
    OldSnapshot: old_snapshot, old_snapshot_short;
    KnownSnapshot: known_snapshot, old_snapshot_short;
    SaveSnapshot: save_snapshot, save_snapshot_short;
    KeepLog: keep_log, keep_log_short;
    Install: install, install_short;
    Recover: recover, recover_short;
    EnterJoint: enter_joint, enter_joint_short;
    Latest: latest, latest_short;
    BothMajorities: both_majorities, both_majorities_short;
    LeaveJoint: leave_joint, leave_joint_short;
    SingleChange: single_change, single_change_short;
    OneChange: one_change, one_change_short;
    Removed: removed, removed_short;
    MembersOnly: members_only, members_only_short;
    Disregard: disregard, lease_short;
    KnowCommit: know_commit, know_commit_short;
    Confirm: confirm, confirm_short;
    AwaitIndex: await_index, await_index_short;
}

impl GroupWords for Group {
    fn heading(self) -> &'static str {
        match self {
            Self::Append => raft_rules::group_append(),
            Self::Vote => raft_rules::group_vote(),
            Self::Nodes => raft_rules::group_nodes(),
            Self::Elections => raft_rules::group_elections(),
            Self::Sending => raft_rules::group_sending(),
            Self::Committing => raft_rules::group_committing(),
            Self::Snapshots => raft_rules::group_snapshots(),
            Self::Members => raft_rules::group_members(),
            Self::Queries => raft_rules::group_queries(),
        }
    }

    fn source(self) -> Phrase {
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

impl RuleWords for Rule {
    fn id(self) -> &'static str {
        texts(self).0
    }

    fn text(self) -> &'static str {
        texts(self).1()
    }

    fn short_text(self) -> &'static str {
        texts(self).2()
    }

    fn plain_text(self) -> &'static str {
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

    fn plain_short_text(self) -> &'static str {
        match self {
            Self::LogMatch | Self::FollowCommit | Self::Send | Self::BackUp => self.plain_text(),
            _ => self.short_text(),
        }
    }
}
