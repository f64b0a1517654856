//! When a node makes each check, in which order, and which checks an explanation must not leave out.

use glassraft_base::{Role, TimerKind};
use glassraft_raft::configuration_of;
use glassraft_run::NodeState;
use glassraft_world::{MessageKind as Kind, ProgressState};

use crate::words::rules::Rule;

use super::facts::Facts;

/// Of two checks in one of these lists, the earlier one is made first.
const ORDERS: [&[Rule]; 5] = [
    &[
        Rule::NewerTerm,
        Rule::AppendTerm,
        Rule::Concede,
        Rule::CommittedPrefix,
        Rule::LogMatch,
        Rule::Conflict,
        Rule::AppendNew,
        Rule::FollowCommit,
        Rule::TakeHeartbeat,
        Rule::Apply,
    ],
    &[
        Rule::Lease,
        Rule::NewerTerm,
        Rule::VoteTerm,
        Rule::LaterPreVote,
        Rule::OneVote,
        Rule::KnownLeader,
        Rule::UpToDate,
    ],
    &[
        Rule::Timeout,
        Rule::Retry,
        Rule::Transfer,
        Rule::AskFirst,
        Rule::Campaign,
        Rule::CountVotes,
        Rule::TakeOffice,
    ],
    &[
        Rule::Acknowledged,
        Rule::Majority,
        Rule::OwnTerm,
        Rule::Apply,
        Rule::EnterJoint,
        Rule::LeaveJoint,
    ],
    &[
        Rule::NewerTerm,
        Rule::SnapshotTerm,
        Rule::OldSnapshot,
        Rule::KeepLog,
        Rule::Install,
    ],
];

/// Whenever a node has come to one of these, the explanation shows it.
const NEVER_LEFT_OUT: [Rule; 12] = [
    Rule::NewerTerm,
    Rule::CommittedPrefix,
    Rule::LogMatch,
    Rule::Conflict,
    Rule::FollowCommit,
    Rule::UpToDate,
    Rule::Campaign,
    Rule::TakeOffice,
    Rule::Acknowledged,
    Rule::Majority,
    Rule::OwnTerm,
    Rule::Install,
];

/// The rules of Figure 2.
pub(super) const FIGURE_2: [Rule; 24] = [
    Rule::AppendTerm,
    Rule::LogMatch,
    Rule::Conflict,
    Rule::AppendNew,
    Rule::FollowCommit,
    Rule::VoteTerm,
    Rule::OneVote,
    Rule::UpToDate,
    Rule::NewerTerm,
    Rule::Apply,
    Rule::Persist,
    Rule::Start,
    Rule::Timeout,
    Rule::Retry,
    Rule::Campaign,
    Rule::CountVotes,
    Rule::Concede,
    Rule::TakeOffice,
    Rule::Propose,
    Rule::Send,
    Rule::Acknowledged,
    Rule::BackUp,
    Rule::Majority,
    Rule::OwnTerm,
];

/// The other rules of the paper's Raft.
pub(super) const SECTIONS_6_TO_8: [Rule; 19] = [
    Rule::Covered,
    Rule::Compact,
    Rule::SendSnapshot,
    Rule::SnapshotTerm,
    Rule::KnownSnapshot,
    Rule::SaveSnapshot,
    Rule::KeepLog,
    Rule::Install,
    Rule::Recover,
    Rule::EnterJoint,
    Rule::Latest,
    Rule::BothMajorities,
    Rule::LeaveJoint,
    Rule::SingleChange,
    Rule::OneChange,
    Rule::Removed,
    Rule::Disregard,
    Rule::KnowCommit,
    Rule::Confirm,
];

/// The rule by which etcd does what the paper's Raft has done in a step for which Figure 2 has none.
pub(super) fn implied(facts: &Facts<'_>) -> Option<Rule> {
    let rule = match facts.got {
        Some(_) => Rule::Outdated,
        None => Rule::ProbeAgain,
    };
    (facts.is_paper() && is_made(rule, facts)).then_some(rule)
}

pub(super) fn judge(shown: &[Rule], deciding: Option<Rule>, facts: &Facts<'_>) -> Vec<String> {
    let unmade = shown.iter().filter(|rule| !is_made(**rule, facts));
    let mut errors: Vec<String> = unmade
        .map(|rule| format!("{rule:?} was not checked"))
        .collect();
    if deciding.map_or(!shown.is_empty(), |rule| !shown.contains(&rule)) {
        errors.push(format!("{deciding:?} decides, but is not among the checks"));
    }
    if facts.is_paper()
        && !shown
            .iter()
            .all(|rule| FIGURE_2.contains(rule) || SECTIONS_6_TO_8.contains(rule))
    {
        errors.push(format!("{shown:?} are not all in the paper"));
    }
    for order in ORDERS {
        let places = shown
            .iter()
            .filter_map(|rule| order.iter().position(|it| it == rule));
        if !places.is_sorted_by(|one, next| one < next) {
            errors.push(format!("{shown:?} are out of order"));
        }
    }
    let runs = facts.was.role().is_some() && facts.is.role().is_some();
    // Consul may have handled several messages at once.
    if runs && !(facts.is_waking() && facts.got.is_none()) {
        let missing = NEVER_LEFT_OUT
            .iter()
            .filter(|rule| is_made(**rule, facts) && !shown.contains(rule));
        errors.extend(missing.map(|rule| format!("{rule:?} is left out")));
        if facts.deleted().is_some() && deciding != Some(Rule::Conflict) {
            errors.push("the deletion of entries is not told".to_owned());
        }
    }
    errors
}

fn is_made(rule: Rule, f: &Facts<'_>) -> bool {
    if rule == Rule::Latest {
        return f.is.configures_on_append() && f.was.configuration != f.is.configuration;
    }
    let own = f.is_paper().then(|| is_made_in_paper(rule, f)).flatten();
    own.unwrap_or_else(|| is_made_anywhere(rule, f))
}

/// `None` for a rule that works as in the other systems.
fn is_made_in_paper(rule: Rule, f: &Facts<'_>) -> Option<bool> {
    let was = f.was;
    let is = f.is;
    let has_saved = is.snapshot_index > was.snapshot_index;
    let is_covered = f.handles(Kind::Append) && f.index() < was.snapshot_index;
    let restores = f.handles(Kind::Snapshot) && has_saved;
    Some(match rule {
        Rule::Covered => is_covered,
        Rule::LogMatch if is_covered => false,
        Rule::KnownSnapshot => f.handles(Kind::Snapshot) && is.snapshot_index == was.snapshot_index,
        Rule::SaveSnapshot => has_saved,
        Rule::KeepLog => restores,
        Rule::Install => restores && f.own_term(f.index()) != Some(f.log_term()),
        Rule::Recover => was.role().is_none() && is.snapshot_index > 0,
        Rule::OneChange => {
            let mut open = (was.commit + 1..=was.last_index()).filter_map(|index| was.entry(index));
            f.led() && open.all(|entry| configuration_of(entry).is_none())
        }
        Rule::Removed => f.has_resigned(),
        Rule::Majority | Rule::OwnTerm if f.has_resigned() => f.has_raised_any(),
        Rule::Disregard => f.asks_for_vote() && f.answer().is_none(),
        Rule::KnowCommit | Rule::Confirm => f.takes_queries(),
        _ => return None,
    })
}

fn is_made_anywhere(rule: Rule, f: &Facts<'_>) -> bool {
    let was = f.was;
    let is = f.is;
    let is_current = f.term() >= was.term;
    let checks_log = f.handles(Kind::Append) && !f.skips_check();
    let appends = checks_log && !f.refuses();
    let votes = f.handles(Kind::VoteRequest) || f.handles(Kind::PreVoteRequest);
    let is_trial = f.is(Kind::PreVoteRequest) && f.term() > was.term;
    let restores = f.handles(Kind::Snapshot) && f.index() >= was.commit;
    let is_reconfigured = was.configuration != is.configuration;
    let old = &was.configuration;
    let new = &is.configuration;
    match rule {
        Rule::AppendTerm => f.is(Kind::Append) || f.is(Kind::Heartbeat),
        Rule::CommittedPrefix => f.handles(Kind::Append) && !checks_log,
        Rule::LogMatch => checks_log,
        Rule::Conflict if is.role().is_none() => f.would_delete_committed(),
        Rule::Conflict | Rule::AppendNew => appends && f.last_new() > f.index(),
        Rule::FollowCommit => appends,
        Rule::TakeHeartbeat => f.is(Kind::Heartbeat) && is_current && is.leader == f.from(),
        Rule::ReadIndex => {
            f.is(Kind::ReadIndexResponse)
                && is.commit == f.index()
                && f.own_term(f.index()) == Some(f.term())
        }
        Rule::Lease => f.asks_for_vote() && f.term() > was.term && f.answer().is_none(),
        Rule::VoteTerm => f.asks_for_vote(),
        Rule::LaterPreVote => votes && is_trial && (is.term, is.vote) == (was.term, was.vote),
        Rule::OneVote => votes && !is_trial,
        Rule::KnownLeader => votes && f.vote_and_leader().0.is_none(),
        Rule::UpToDate => {
            votes && (f.vote_and_leader().0 == f.from() || f.vote_and_leader() == (None, None))
        }
        Rule::NewerTerm => {
            f.term() > was.term
                && is.term >= f.term()
                && (f.says_no() || !f.is(Kind::PreVoteResponse))
        }
        Rule::Outdated if f.is(Kind::AppendResponse) && !f.says_no() => {
            !f.has_raised_any() && is.commit == was.commit
        }
        Rule::Outdated => f.got.is_some() && f.is_unmoved(),
        Rule::Apply => is.applied > was.applied,
        Rule::Persist => is.role().is_none() || f.has_synced(),
        Rule::Start => was.role().is_none() && f.has_role(Role::Follower),
        Rule::Timeout => f.timed_out(TimerKind::Election) && was.role() != Some(Role::Candidate),
        Rule::Retry => f.timed_out(TimerKind::Election) && was.role() == Some(Role::Candidate),
        Rule::Transfer => f.is(Kind::TimeoutNow) || f.sends_any(Kind::TimeoutNow),
        Rule::AskFirst => {
            f.sends_any(Kind::PreVoteRequest)
                || f.is(Kind::PreVoteResponse) && was.role() == Some(Role::PreCandidate)
        }
        Rule::Campaign => f.has_campaigned(),
        Rule::CountVotes => was.role() == Some(Role::Candidate) || f.has_campaigned(),
        Rule::Defeat => !f.can_win(),
        Rule::Concede => {
            matches!(was.role(), Some(Role::Candidate | Role::PreCandidate))
                && f.term() == was.term
                && is.leader == f.from()
        }
        Rule::TakeOffice => !f.led() && f.has_role(Role::Leader),
        Rule::Propose => f.led() && f.written().is_some(),
        Rule::Send => f
            .produced()
            .any(|it| it.packet.kind == Kind::Append && it.packet.entries > 0),
        Rule::ProbeAgain => {
            f.sends_any(Kind::Append) || f.followers().any(|it| it.state() == ProgressState::Probe)
        }
        Rule::CheckQuorum => f.timed_out(TimerKind::CheckQuorum),
        Rule::Acknowledged => {
            f.is(Kind::AppendResponse) && f.term() == was.term && !f.says_no() && f.has_raised_any()
        }
        Rule::BackUp => f.is(Kind::AppendResponse) && f.says_no() && f.led() && !f.is_unmoved(),
        Rule::Majority => f.has_role(Role::Leader) && f.has_raised_any(),
        Rule::OwnTerm => {
            f.has_role(Role::Leader) && f.has_raised_any() && f.on_majority(old) > was.commit
        }
        Rule::Compact => f.has_compacted(),
        Rule::SendSnapshot => f.sends_any(Kind::Snapshot),
        Rule::SnapshotTerm => f.is(Kind::Snapshot),
        Rule::OldSnapshot => f.handles(Kind::Snapshot),
        Rule::KeepLog => restores,
        Rule::Install => restores && f.has_installed(),
        Rule::EnterJoint => {
            is_reconfigured && (!new.outgoing.is_empty() || old.voters != new.voters)
        }
        Rule::BothMajorities => !old.outgoing.is_empty(),
        Rule::LeaveJoint => !old.outgoing.is_empty() && new.outgoing.is_empty(),
        Rule::SingleChange => {
            is_reconfigured
                && new.outgoing.is_empty()
                && old.voters.len().abs_diff(new.voters.len()) <= 1
        }
        Rule::Removed => is.state == NodeState::Removed,
        Rule::MembersOnly => f.got.is_some() && f.written().is_none() && !f.has_installed(),
        _ => false,
    }
}
