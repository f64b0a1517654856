//! The sentences about terms, about followers, and about nodes in any role.

use glassraft_base::Role;
use glassraft_run::NodeState;
use glassraft_world::MessageKind as Kind;

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::claims::rules::reading::{items, names, names_message, node};
use crate::words::rules::Rule;

use super::Claim;

const TERM_RULES: &[Rule] = &[
    Rule::AppendTerm,
    Rule::VoteTerm,
    Rule::SnapshotTerm,
    Rule::Outdated,
];

pub(super) const OF_TERMS: &[Claim] = &[
    (
        &["raft_rules/rejects-old-term(message.kind, message.name, term, current)"],
        &[Rule::AppendTerm, Rule::VoteTerm, Rule::SnapshotTerm],
        |f, a| {
            is_earlier(f, a)
                && f.answer()
                    .is_some_and(|it| u64::from(it.packet.term) == f.was.term)
        },
    ),
    (
        &["raft_rules/ignores-old-term(message.kind, message.name, term, current)"],
        TERM_RULES,
        |f, a| is_earlier(f, a) && f.answer().is_none(),
    ),
    (
        &["raft_rules/ignores-stranger()"],
        &[Rule::MembersOnly],
        |f, _| {
            let known = &f.was.configuration;
            f.is_unmoved()
                && f.from()
                    .is_some_and(|from| !known.is_voter(from) && !known.learners.contains(&from))
        },
    ),
    (&["consul/stranger(candidate)"], &[], |f, a| {
        let known = &f.was.configuration;
        f.is(Kind::VoteRequest)
            && f.from() == Some(a.node(0))
            && f.is_unmoved()
            && f.answer().is_none()
            && f.from()
                .is_some_and(|from| !known.is_voter(from) && !known.learners.contains(&from))
    }),
    (&["consul/does-not-stand()"], &[], |f, _| {
        f.was.leader.is_some()
            && f.is.leader.is_none()
            && f.is.term == f.was.term
            && !f.is.configuration.is_voter(f.node)
    }),
    (
        &["raft_rules/does-not-act(message.kind, message.name)"],
        &[],
        |f, a| {
            let cannot =
                f.is(Kind::TimeoutNow) || f.is(Kind::Append) && f.led() && f.term() == f.was.term;
            names_message(f, a.text(0), a.text(1))
                && f.is_unmoved()
                && f.answer().is_none()
                && (f.is_waking() || cannot)
        },
    ),
    (
        &["raft_rules/steps-down(term, current)"],
        &[Rule::NewerTerm],
        |f, a| f.led() && adopts(f, a.number(1), a.number(0)),
    ),
    (
        &["raft_rules/adopts-term(current, term)"],
        &[Rule::NewerTerm],
        |f, a| adopts(f, a.number(0), a.number(1)),
    ),
];

pub(super) const OF_FOLLOWERS: &[Claim] = &[
    (
        &["paper/would-lose-committed()"],
        &[Rule::Conflict],
        |f, _| f.would_delete_committed(),
    ),
    (
        &["raft_rules/skips-committed(index, commit)"],
        &[Rule::CommittedPrefix],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.was.commit]
                && f.accepts() == Some(f.was.commit)
                && f.written().is_none()
        },
    ),
    (
        &["raft_rules/rejects-missing(index, last)"],
        &[Rule::LogMatch],
        |f, a| rejects(f, a) && a.number(1) == f.was.last_index() && a.number(1) < f.index(),
    ),
    (
        &["raft_rules/rejects-mismatch(index, own, term)"],
        &[Rule::LogMatch],
        |f, a| {
            rejects(f, a)
                && f.own_term(f.index()) == Some(a.number(1))
                && a.number(2) == f.log_term()
                && a.number(1) != a.number(2)
        },
    ),
    (
        &["raft_rules/rejects-compacted(index, term)"],
        &[Rule::LogMatch],
        |f, a| rejects(f, a) && f.index() + 1 == f.was.first_index && a.number(1) == f.log_term(),
    ),
    (
        &["raft_rules/truncates(entries, index, own, term)"],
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
        &["raft_rules/appends(entries, index)"],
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
        &["raft_rules/has-entries(entries)"],
        &[Rule::AppendNew],
        |f, a| {
            names(a.text(0), (f.index() + 1, f.last_new()), f.was)
                && f.accepts() == Some(f.last_new())
                && f.written().is_none()
        },
    ),
    (
        &["raft_rules/accepts-empty(index)"],
        &[Rule::LogMatch, Rule::Covered],
        |f, a| {
            f.accepts() == Some(a.number(0))
                && f.last_new() == f.index()
                && f.own_term(a.number(0)) == Some(f.log_term())
        },
    ),
    (
        &["raft_rules/learns-commit(entries)"],
        &[Rule::FollowCommit, Rule::TakeHeartbeat, Rule::ReadIndex],
        |f, a| {
            f.is.commit > f.was.commit && names(a.text(0), (f.was.commit + 1, f.is.commit), f.is)
        },
    ),
    (
        &["raft_rules/follows(term)"],
        &[Rule::NewerTerm, Rule::Concede, Rule::TakeHeartbeat],
        |f, a| f.has_role(Role::Follower) && f.is.leader == f.from() && f.is.term == a.number(0),
    ),
    (
        &["raft_rules/ignores-old-snapshot(index, commit)"],
        &[Rule::OldSnapshot],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.was.commit]
                && f.index() < f.was.commit
                && !f.has_installed()
        },
    ),
    (
        &["raft_rules/ignores-foreign-snapshot()"],
        &[Rule::MembersOnly],
        |f, _| f.is(Kind::Snapshot) && f.index() > f.is.commit && !f.has_installed(),
    ),
    (
        &["raft_rules/keeps-log(index, term)"],
        &[Rule::KeepLog],
        |f, a| {
            has_last_included(f, a) == Some(true)
                && !f.has_installed()
                && f.is.last_index() == f.was.last_index()
        },
    ),
    (
        &["raft_rules/installs(index, term)"],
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
        &["raft_rules/enters-joint()"],
        &[Rule::EnterJoint],
        |f, _| !f.is.configuration.outgoing.is_empty(),
    ),
    (
        &["raft_rules/leaves-joint(voters)"],
        &[Rule::LeaveJoint],
        names_voters,
    ),
    (
        &["raft_rules/reconfigures(voters)"],
        &[Rule::SingleChange, Rule::EnterJoint],
        names_voters,
    ),
    (&["raft_rules/is-removed()"], &[Rule::Removed], |f, _| {
        f.is.state == NodeState::Removed
    }),
    (&["raft_rules/applies(entries)"], &[Rule::Apply], |f, a| {
        names(a.text(0), (f.was.applied + 1, f.is.applied), f.is)
    }),
    (
        &["raft_rules/compacts(index, first)"],
        &[Rule::Compact],
        |f, a| [a.number(0), a.number(1)] == [f.is.snapshot_index, f.is.first_index],
    ),
    (&["raft_rules/releases()"], &[Rule::Persist], |f, _| {
        f.has_synced() && !f.sent.is_empty() && f.is_unmoved() && !f.has_compacted()
    }),
    (
        &["raft_rules/goes-down(term, last)"],
        &[Rule::Persist],
        |f, a| {
            f.is.state == NodeState::Down && [a.number(0), a.number(1)] == [f.is.term, f.is.synced]
        },
    ),
    (
        &["raft_rules/starts(term, last)"],
        &[Rule::Start],
        |f, a| [a.number(0), a.number(1)] == [f.is.term, f.is.last_index()],
    ),
    (&["raft_rules/resumes()"], &[], |f, _| {
        f.is_waking() && f.got.is_none()
    }),
];

fn is_earlier(f: &Facts<'_>, a: &Args<'_>) -> bool {
    names_message(f, a.text(0), a.text(1))
        && [a.number(2), a.number(3)] == [f.term(), f.was.term]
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
            .map(node)
            .eq(real.voters.iter().copied().map(Some))
}
