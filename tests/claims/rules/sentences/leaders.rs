//! The sentences about leaders.

use glassraft_base::{BrokenRule, NodeId, Role};
use glassraft_world::{MessageKind as Kind, ProgressState};

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::claims::rules::reading::names;
use crate::words::rules::Rule;

use super::Claim;

pub(super) const OF_LEADERS: &[Claim] = &[
    (
        &["raft_rules/backs-up(index, next)"],
        &[Rule::BackUp],
        |f, a| lowers(f, a) && !f.sends_any(Kind::Append),
    ),
    (
        &["raft_rules/retries(index, next)"],
        &[Rule::BackUp],
        |f, a| {
            let retry = f.from().and_then(|from| f.sends_now(Kind::Append, from));
            lowers(f, a)
                && retry.is_some_and(|retry| u64::from(retry.packet.index) + 1 == a.number(1))
        },
    ),
    (
        &["raft_rules/backs-up-to-snapshot(index)"],
        &[Rule::BackUp],
        |f, a| {
            a.number(0) == f.index()
                && f.from()
                    .is_some_and(|from| sends_snapshot(f, from).is_some())
        },
    ),
    (
        &["raft_rules/old-rejection(index)"],
        &[Rule::Outdated],
        |f, a| f.led() && f.says_no() && a.number(0) == f.index(),
    ),
    (
        &["raft_rules/old-acknowledgement(index)"],
        &[Rule::Outdated],
        |f, a| {
            f.from().is_some_and(|from| f.matched(from) == a.number(0)) && f.index() <= a.number(0)
        },
    ),
    (
        &["raft_rules/records(index)"],
        &[Rule::Acknowledged],
        |f, a| {
            f.from()
                .is_some_and(|from| [f.index(), f.matched(from)] == [a.number(0); 2])
                && f.on_majority(&f.was.configuration) <= f.was.commit
        },
    ),
    (&["raft_rules/stores(index)"], &[Rule::Majority], |f, a| {
        f.is.synced == a.number(0)
            && f.has_raised(f.node)
            && f.was.configuration.is_voter(f.node)
            && f.on_majority(&f.was.configuration) <= f.was.commit
    }),
    (
        &["raft_rules/commits(entries, index, term)"],
        &[Rule::OwnTerm],
        |f, a| commits(f, a.text(0), a.number(1), a.number(2)),
    ),
    (
        &["raft_rules/commits-one(entries, term)"],
        &[Rule::OwnTerm],
        |f, a| commits(f, a.text(0), f.was.commit + 1, a.number(1)),
    ),
    (
        &["raft_rules/does-not-commit(index, term, current)"],
        &[Rule::OwnTerm],
        |f, a| is_old_on_majority(f, a) && f.is.commit == f.was.commit,
    ),
    (
        &["raft_rules/commits-by-counting(index, term, current)"],
        &[Rule::OwnTerm],
        |f, a| {
            is_old_on_majority(f, a)
                && f.is.commit == a.number(0)
                && f.breaks(BrokenRule::CommitByCounting)
        },
    ),
    (
        &["raft_rules/proposes(entries, term)"],
        &[Rule::Propose],
        |f, a| {
            f.written().is_some_and(|new| names(a.text(0), new, f.is)) && f.is.term == a.number(1)
        },
    ),
    (
        &["raft_rules/sends(entries, to, index, term)"],
        &[Rule::Send],
        |f, a| {
            let count = sent_entries(f, a.node(1), a.number(2), a.number(3));
            count.is_some_and(|count| {
                count > 0 && names(a.text(0), (a.number(2) + 1, a.number(2) + count), f.is)
            })
        },
    ),
    (
        &["raft_rules/probes(to, index, term)"],
        &[Rule::ProbeAgain],
        |f, a| sent_entries(f, a.node(0), a.number(1), a.number(2)) == Some(0),
    ),
    (
        &["raft_rules/sends-snapshot(to, index)"],
        &[Rule::SendSnapshot],
        |f, a| sends_snapshot(f, a.node(0)) == Some(a.number(1)),
    ),
    (
        &["raft_rules/probes-again(to, next)"],
        &[Rule::ProbeAgain],
        |f, a| {
            let [before, after] = f.progress(a.node(0));
            before != after
                && f.got.is_none()
                && after.is_some_and(|it| {
                    (it.state(), it.next_index()) == (ProgressState::Probe, a.number(1))
                })
        },
    ),
    (&["raft_rules/hands-over(to)"], &[Rule::Transfer], |f, a| {
        f.sends_now(Kind::TimeoutNow, a.node(0)).is_some()
    }),
    (
        &["raft_rules/holds-back(to)"],
        &[
            Rule::BackUp,
            Rule::Send,
            Rule::SendSnapshot,
            Rule::ProbeAgain,
            Rule::Transfer,
        ],
        |f, a| f.led() && f.sent.is_empty() && f.waiting.iter().any(|it| it.packet.to == a.node(0)),
    ),
    (
        &["raft_rules/loses-quorum()"],
        &[Rule::CheckQuorum],
        |f, _| f.led() && f.has_role(Role::Follower),
    ),
];

fn lowers(f: &Facts<'_>, a: &Args<'_>) -> bool {
    let next = f
        .from()
        .map(|from| f.progress(from).map(|it| it.map(|it| it.next_index())));
    a.number(0) == f.index()
        && next.is_some_and(|[before, after]| after == Some(a.number(1)) && after < before)
}

/// The last index of the snapshot, if the receiver needs entries that the leader no longer has.
fn sends_snapshot(f: &Facts<'_>, to: NodeId) -> Option<u64> {
    let is_needed = f.progress(to)[1]?.next_index() < f.is.first_index;
    if !is_needed {
        return None;
    }
    Some(f.sends_now(Kind::Snapshot, to)?.packet.index.into())
}

fn sent_entries(f: &Facts<'_>, to: NodeId, index: u64, term: u64) -> Option<u64> {
    let append = f.sends_now(Kind::Append, to)?.packet;
    ([append.index, append.log_term].map(u64::from) == [index, term])
        .then_some(append.entries.into())
}

fn commits(f: &Facts<'_>, entries: &str, index: u64, term: u64) -> bool {
    f.on_majority(&f.was.configuration) == index
        && f.is.commit >= index
        && names(entries, (f.was.commit + 1, index), f.was)
        && f.own_term(index) == Some(term)
        && f.was.term == term
}

fn is_old_on_majority(f: &Facts<'_>, a: &Args<'_>) -> bool {
    let index = a.number(0);
    f.on_majority(&f.was.configuration) == index
        && f.own_term(index) == Some(a.number(1))
        && a.number(1) < a.number(2)
        && a.number(2) == f.was.term
}
