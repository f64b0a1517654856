//! The sentences about leaders.

use glassraft_base::{BrokenRule, NodeId, Role};
use glassraft_world::{MessageKind as Kind, ProgressState};

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

use super::reading::{Claim, names, node};

pub(super) const OF_LEADERS: &[Claim] = &[
    (
        "Y has rejected prevLogIndex {number}, so X lowers Y's nextIndex to {number}.",
        &[Rule::BackUp],
        |f, a| lowers(f, a) && !f.sends_any(Kind::Append),
    ),
    (
        "Y has rejected prevLogIndex {number}, so X lowers Y's nextIndex to {number} and tries again from there.",
        &[Rule::BackUp],
        |f, a| {
            let retry = f.from().and_then(|from| f.sends_now(Kind::Append, from));
            lowers(f, a)
                && retry.is_some_and(|retry| u64::from(retry.packet.index) + 1 == a.number(1))
        },
    ),
    (
        "Y has rejected prevLogIndex {number} and needs entries that X has compacted, so X sends its snapshot.",
        &[Rule::BackUp],
        |f, a| {
            a.number(0) == f.index()
                && f.from()
                    .is_some_and(|from| sends_snapshot(f, from).is_some())
        },
    ),
    (
        "X ignores Y's rejection at index {number} because it has moved on from that request.",
        &[Rule::Outdated],
        |f, a| f.led() && f.says_no() && a.number(0) == f.index(),
    ),
    (
        "X already knows that Y's log matches its own up to index {number}.",
        &[Rule::Outdated],
        |f, a| {
            f.from().is_some_and(|from| f.matched(from) == a.number(0)) && f.index() <= a.number(0)
        },
    ),
    (
        "Y acknowledges the entries up to index {number}, so X raises Y's matchIndex to {number}.",
        &[Rule::Acknowledged],
        |f, a| {
            f.from()
                .is_some_and(|from| [f.index(), f.matched(from)] == [a.number(0), a.number(1)])
                && f.on_majority(&f.was.configuration) <= f.was.commit
        },
    ),
    (
        "X now has the entries up to index {number} on its own disk, which counts as one replica.",
        &[Rule::Majority],
        |f, a| {
            f.is.synced == a.number(0)
                && f.has_raised(f.node)
                && f.was.configuration.is_voter(f.node)
                && f.on_majority(&f.was.configuration) <= f.was.commit
        },
    ),
    (
        "X commits {text} because it counts a majority for entry {number}, from the current term {number}.",
        &[Rule::OwnTerm],
        |f, a| commits(f, a.text(0), a.number(1), a.number(2)),
    ),
    (
        "X counts a majority for {text}, and commits it because it is from the current term {number}.",
        &[Rule::OwnTerm],
        |f, a| commits(f, a.text(0), f.was.commit + 1, a.number(1)),
    ),
    (
        "X counts a majority for entry {number}, but does not commit it because it is from term {number}, not term {number}.",
        &[Rule::OwnTerm],
        |f, a| is_old_on_majority(f, a) && f.is.commit == f.was.commit,
    ),
    (
        "X counts a majority for entry {number} and commits it, although it is from term {number}, not term {number}.",
        &[Rule::OwnTerm],
        |f, a| {
            is_old_on_majority(f, a)
                && f.is.commit == a.number(0)
                && f.breaks(BrokenRule::CommitByCounting)
        },
    ),
    (
        "X appends {text} to its log in term {number}.",
        &[Rule::Propose],
        |f, a| {
            f.written().is_some_and(|new| names(a.text(0), new, f.is)) && f.is.term == a.number(1)
        },
    ),
    (
        "X sends {text} to {text}, with prevLogIndex {number} and prevLogTerm {number}.",
        &[Rule::Send],
        |f, a| {
            // “entries 6 to 10 to n3” has two places at which it could be divided.
            let whole = format!("{} to {}", a.text(0), a.text(1));
            let (entries, to) = whole.rsplit_once(" to ").unwrap_or_default();
            let count = sent_entries(f, to, a.number(2), a.number(3));
            count.is_some_and(|count| {
                count > 0 && names(entries, (a.number(2) + 1, a.number(2) + count), f.is)
            })
        },
    ),
    (
        "X probes {text}'s log with an empty AppendEntries, with prevLogIndex {number} and prevLogTerm {number}.",
        &[Rule::ProbeAgain],
        |f, a| sent_entries(f, a.text(0), a.number(1), a.number(2)) == Some(0),
    ),
    (
        "X sends {text} its snapshot up to index {number} because it has compacted entries that {text} needs.",
        &[Rule::SendSnapshot],
        |f, a| {
            a.text(0) == a.text(2)
                && node(f, a.text(0)).and_then(|to| sends_snapshot(f, to)) == Some(a.number(1))
        },
    ),
    (
        "Messages to {node} may have been lost, so X will probe {node}'s log again from nextIndex {number}.",
        &[Rule::ProbeAgain],
        |f, a| {
            let [before, after] = f.progress(a.node(0));
            a.node(0) == a.node(1)
                && before != after
                && f.got.is_none()
                && after.is_some_and(|it| {
                    (it.state(), it.next_index()) == (ProgressState::Probe, a.number(2))
                })
        },
    ),
    (
        "X hands over its leadership by telling {text} to start an election at once.",
        &[Rule::Transfer],
        |f, a| node(f, a.text(0)).is_some_and(|to| f.sends_now(Kind::TimeoutNow, to).is_some()),
    ),
    (
        "X prepares a message for {text}, but holds it back until its own disk write has finished.",
        &[
            Rule::BackUp,
            Rule::Send,
            Rule::SendSnapshot,
            Rule::ProbeAgain,
            Rule::Transfer,
        ],
        |f, a| {
            f.led()
                && f.sent.is_empty()
                && f.waiting
                    .iter()
                    .any(|it| Some(it.packet.to) == node(f, a.text(0)))
        },
    ),
    (
        "X steps down because it has not heard from a majority recently.",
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
    Some(
        f.sends_now(Kind::Snapshot, to)
            .filter(|_| is_needed)?
            .packet
            .index
            .into(),
    )
}

fn sent_entries(f: &Facts<'_>, to: &str, index: u64, term: u64) -> Option<u64> {
    let append = f.sends_now(Kind::Append, node(f, to)?)?.packet;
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
