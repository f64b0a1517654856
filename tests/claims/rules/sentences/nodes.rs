//! The sentences about terms, about followers, and about nodes in any role.

use glassraft_base::Role;
use glassraft_run::NodeState;
use glassraft_world::MessageKind as Kind;

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

use super::reading::{Claim, items, names, names_message, node};

const TERM_RULES: &[Rule] = &[
    Rule::AppendTerm,
    Rule::VoteTerm,
    Rule::SnapshotTerm,
    Rule::Outdated,
];

pub(super) const OF_TERMS: &[Claim] = &[
    (
        "X rejects the {text} because Y's term {number} is earlier than its own term {number}.",
        &[Rule::AppendTerm, Rule::VoteTerm, Rule::SnapshotTerm],
        |f, a| {
            is_earlier(f, a)
                && f.answer()
                    .is_some_and(|it| u64::from(it.packet.term) == f.was.term)
        },
    ),
    (
        "X ignores the {text} because Y's term {number} is earlier than its own term {number}.",
        TERM_RULES,
        |f, a| is_earlier(f, a) && f.answer().is_none(),
    ),
    (
        "X ignores the reply because Y is not in its configuration.",
        &[Rule::MembersOnly],
        |f, _| {
            let known = &f.was.configuration;
            f.is_unmoved()
                && f.from()
                    .is_some_and(|from| !known.is_voter(from) && !known.learners.contains(&from))
        },
    ),
    (
        "X gives no vote, because Y is not in its configuration.",
        &[],
        |f, _| {
            let known = &f.was.configuration;
            f.is(Kind::VoteRequest)
                && f.is_unmoved()
                && f.answer().is_none()
                && f.from()
                    .is_some_and(|from| !known.is_voter(from) && !known.learners.contains(&from))
        },
    ),
    (
        "X gives up on its silent leader, but starts no election, because it is not a voter.",
        &[],
        |f, _| {
            f.was.leader.is_some()
                && f.is.leader.is_none()
                && f.is.term == f.was.term
                && !f.is.configuration.is_voter(f.node)
        },
    ),
    (
        "X receives the {text} from Y, but does not act on it.",
        &[],
        |f, a| {
            let cannot =
                f.is(Kind::TimeoutNow) || f.is(Kind::Append) && f.led() && f.term() == f.was.term;
            names_message(f, a.text(0))
                && f.is_unmoved()
                && f.answer().is_none()
                && (f.is_waking() || cannot)
        },
    ),
    (
        "X steps down because Y's term {number} is later than its own term {number}.",
        &[Rule::NewerTerm],
        |f, a| f.led() && adopts(f, a.number(1), a.number(0)),
    ),
    (
        "X moves from term {number} to term {number}, which it learns from Y.",
        &[Rule::NewerTerm],
        |f, a| adopts(f, a.number(0), a.number(1)),
    ),
];

pub(super) const OF_FOLLOWERS: &[Claim] = &[
    (
        "X stops because the AppendEntries would delete entries that it has committed.",
        &[Rule::Conflict],
        |f, _| f.would_delete_committed(),
    ),
    (
        "X skips the AppendEntries because prevLogIndex {number} is below its commitIndex {number}.",
        &[Rule::CommittedPrefix],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.was.commit]
                && f.accepts() == Some(f.was.commit)
                && f.written().is_none()
        },
    ),
    (
        "X rejects the AppendEntries because it has no entry {number}: its log ends at index {number}.",
        &[Rule::LogMatch],
        |f, a| rejects(f, a) && a.number(1) == f.was.last_index() && a.number(1) < f.index(),
    ),
    (
        "X rejects the AppendEntries because its entry {number} is from term {number}, not term {number}.",
        &[Rule::LogMatch],
        |f, a| {
            rejects(f, a)
                && f.own_term(f.index()) == Some(a.number(1))
                && a.number(2) == f.log_term()
                && a.number(1) != a.number(2)
        },
    ),
    (
        "X rejects the AppendEntries because its snapshot ends with an entry {number} that is not from term {number}.",
        &[Rule::LogMatch],
        |f, a| rejects(f, a) && f.index() + 1 == f.was.first_index && a.number(1) == f.log_term(),
    ),
    (
        "X deletes {text} because its entry {number} is from term {number}, but Y's is from term {number}.",
        &[Rule::Conflict],
        |f, a| {
            let index = a.number(1);
            f.deleted()
                .is_some_and(|deleted| deleted.0 == index && names(a.text(0), deleted, f.was))
                && f.own_term(index) == Some(a.number(2))
                && f.final_term(index) == Some(a.number(3))
                && a.number(2) != a.number(3)
        },
    ),
    (
        "X appends {text} because its log matches Y's up to index {number}.",
        &[Rule::AppendNew],
        |f, a| {
            f.written().is_some_and(|new| {
                names(a.text(0), new, f.is)
                    && new.0 == a.number(1) + 1
                    && f.accepts() == Some(new.1)
            }) && f.deleted().is_none()
        },
    ),
    (
        "X already has {text}, so it accepts the AppendEntries without changing its log.",
        &[Rule::AppendNew],
        |f, a| {
            names(a.text(0), (f.index() + 1, f.last_new()), f.was)
                && f.accepts() == Some(f.last_new())
                && f.written().is_none()
        },
    ),
    (
        "X accepts the empty AppendEntries because its log matches Y's up to index {number}.",
        &[Rule::LogMatch, Rule::Covered],
        |f, a| {
            f.accepts() == Some(a.number(0))
                && f.last_new() == f.index()
                && f.own_term(a.number(0)) == Some(f.log_term())
        },
    ),
    (
        "X learns from Y that it can commit {text}.",
        &[Rule::FollowCommit, Rule::TakeHeartbeat, Rule::ReadIndex],
        |f, a| {
            f.is.commit > f.was.commit && names(a.text(0), (f.was.commit + 1, f.is.commit), f.is)
        },
    ),
    (
        "X hears from Y and follows it as the leader of term {number}.",
        &[Rule::NewerTerm, Rule::Concede, Rule::TakeHeartbeat],
        |f, a| f.has_role(Role::Follower) && f.is.leader == f.from() && f.is.term == a.number(0),
    ),
    (
        "X ignores the snapshot because it ends at index {number}, below its commitIndex {number}.",
        &[Rule::OldSnapshot],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.was.commit]
                && f.index() < f.was.commit
                && !f.has_installed()
        },
    ),
    (
        "X ignores the snapshot because the configuration in it does not include X.",
        &[Rule::MembersOnly],
        |f, _| f.is(Kind::Snapshot) && f.index() > f.is.commit && !f.has_installed(),
    ),
    (
        "X keeps its log because it already has the snapshot's last entry, {number} from term {number}.",
        &[Rule::KeepLog],
        |f, a| {
            has_last_included(f, a) == Some(true)
                && !f.has_installed()
                && f.is.last_index() == f.was.last_index()
        },
    ),
    (
        "X replaces its log and state with Y's snapshot because it lacks entry {number} from term {number}.",
        &[Rule::Install],
        |f, a| {
            has_last_included(f, a) == Some(false)
                && f.has_installed()
                && f.is.log.is_empty()
                && f.is.applied == f.index()
        },
    ),
];

pub(super) const OF_ALL: &[Claim] = &[
    (
        "X enters joint consensus, in which it needs a majority of both the old and the new voters.",
        &[Rule::EnterJoint],
        |f, _| !f.is.configuration.outgoing.is_empty(),
    ),
    (
        "X leaves joint consensus, so only the votes of {text} count from now on.",
        &[Rule::LeaveJoint],
        names_voters,
    ),
    (
        "X applies a configuration change, after which only the votes of {text} count.",
        &[Rule::SingleChange, Rule::EnterJoint],
        names_voters,
    ),
    (
        "X shuts down because it has been removed from the cluster.",
        &[Rule::Removed],
        |f, _| f.is.state == NodeState::Removed,
    ),
    (
        "X applies {text} to its state machine.",
        &[Rule::Apply],
        |f, a| names(a.text(0), (f.was.applied + 1, f.is.applied), f.is),
    ),
    (
        "X has saved a snapshot up to index {number}, and keeps its log from index {number} on.",
        &[Rule::Compact],
        |f, a| [a.number(0), a.number(1)] == [f.is.snapshot_index, f.is.first_index],
    ),
    (
        "X finishes a disk write and sends the messages that waited for it.",
        &[Rule::Persist],
        |f, _| f.has_synced() && !f.sent.is_empty() && f.is_unmoved() && !f.has_compacted(),
    ),
    (
        "X goes down and keeps only what is on its disk: term {number}, its vote, and its log up to index {number}.",
        &[Rule::Persist],
        |f, a| {
            f.is.state == NodeState::Down && [a.number(0), a.number(1)] == [f.is.term, f.is.synced]
        },
    ),
    (
        "X starts as a follower in term {number}, and its log ends at index {number}.",
        &[Rule::Start],
        |f, a| [a.number(0), a.number(1)] == [f.is.term, f.is.last_index()],
    ),
    (
        "X works through the messages that arrived while it could not run.",
        &[],
        |f, _| f.is_waking() && f.got.is_none(),
    ),
];

fn is_earlier(f: &Facts<'_>, a: &Args<'_>) -> bool {
    names_message(f, a.text(0))
        && [a.number(1), a.number(2)] == [f.term(), f.was.term]
        && f.term() < f.was.term
        && f.is_unmoved()
}

fn adopts(f: &Facts<'_>, old: u64, new: u64) -> bool {
    [f.was.term, f.term(), f.is.term] == [old, new, new]
        && old < new
        && f.has_role(Role::Follower)
        && f.is.vote.is_none()
}

fn rejects(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.refuses() && a.number(0) == f.index() && f.written().is_none() && f.is.commit == f.was.commit
}

fn has_last_included(f: &Facts<'_>, a: &Args<'_>) -> Option<bool> {
    let is_named = [a.number(0), a.number(1)] == [f.index(), f.log_term()];
    (is_named && f.accepts() == Some(f.index()))
        .then(|| f.own_term(f.index()) == Some(f.log_term()))
}

fn names_voters(f: &Facts<'_>, a: &Args<'_>) -> bool {
    let real = &f.is.configuration;
    real.outgoing.is_empty()
        && items(a.text(0))
            .map(|name| node(f, name))
            .eq(real.voters.iter().copied().map(Some))
}
