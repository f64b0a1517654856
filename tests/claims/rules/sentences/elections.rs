//! The sentences about voters and candidates.

use glassraft_base::{MAX_NODES, NodeId, Role, TimerKind};
use glassraft_world::MessageKind as Kind;
use glassraft_world::raft_log::LogEntry;

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

use super::reading::{Claim, is_named, items, names_message, node};

pub(super) const OF_VOTERS: &[Claim] = &[
    (
        "X ignores Y's {text} because it still regards {text} as {text} leader.",
        &[Rule::Lease, Rule::Disregard],
        |f, a| {
            let whose = if f.led() { "the" } else { "its" };
            names_message(f, a.text(0))
                && is_named(f, a.text(1), f.was.leader)
                && a.text(2) == whose
                && f.is_unmoved()
        },
    ),
    (
        "X votes for Y in term {number} because Y's log is at least as up to date as its own.",
        &[Rule::UpToDate],
        |f, a| {
            f.is(Kind::VoteRequest)
                && grants(f, a)
                && (f.is.term, f.is.vote) == (f.term(), f.from())
        },
    ),
    (
        "X would vote for Y in term {number} because Y's log is at least as up to date as its own.",
        &[Rule::UpToDate],
        |f, a| f.is(Kind::PreVoteRequest) && grants(f, a) && f.is_unmoved(),
    ),
    (
        "X refuses Y {text} because it has already voted for {text} in term {number}.",
        &[Rule::OneVote],
        |f, a| {
            refuses(f, a)
                && is_named(f, a.text(1), f.was.vote)
                && f.was.vote != f.from()
                && [f.term(), f.was.term] == [a.number(2); 2]
        },
    ),
    (
        "X refuses Y {text} because {text} already leads term {number}.",
        &[Rule::KnownLeader],
        |f, a| {
            refuses(f, a)
                && is_named(f, a.text(1), f.was.leader)
                && [f.term(), f.was.term] == [a.number(2); 2]
        },
    ),
    (
        "X refuses Y {text} because its own log ends in term {number}, and Y's only in term {number}.",
        &[Rule::UpToDate],
        |f, a| {
            refuses(f, a)
                && f.own_term(f.was.last_index()) == Some(a.number(1))
                && a.number(2) == f.log_term()
                && a.number(1) > a.number(2)
        },
    ),
    (
        "X refuses Y {text} because both logs end in term {number}, but its own is longer: {number} entries against {number}.",
        &[Rule::UpToDate],
        |f, a| {
            let last = f.was.last_index();
            refuses(f, a)
                && f.own_term(last) == Some(f.log_term())
                && [1, 2, 3].map(|it| a.number(it)) == [f.log_term(), last, f.index()]
                && last > f.index()
        },
    ),
    (
        "X refuses Y {text} because its own snapshot is more up to date than Y's log.",
        &[Rule::UpToDate],
        |f, a| refuses(f, a) && f.was.log.is_empty() && f.is_up_to_date() == Some(false),
    ),
    (
        "X refuses Y a pre-vote for term {number} because it is already in term {number}.",
        &[Rule::VoteTerm],
        |f, a| {
            f.is(Kind::PreVoteRequest)
                && f.refuses()
                && [a.number(0), a.number(1)] == [f.term(), f.was.term]
                && f.term() < f.was.term
        },
    ),
];

pub(super) const OF_CANDIDATES: &[Claim] = &[
    (
        "X asks the other voters whether they would elect it in term {number}.",
        &[Rule::AskFirst],
        asks,
    ),
    (
        "X times out and asks the other voters whether they would elect it in term {number}.",
        &[Rule::AskFirst],
        |f, a| f.timed_out(TimerKind::Election) && asks(f, a),
    ),
    (
        "X starts an election for term {number} and votes for itself.",
        &[Rule::Campaign],
        stands,
    ),
    (
        "X times out, so it starts an election for term {number} and votes for itself.",
        &[Rule::Campaign],
        |f, a| f.timed_out(TimerKind::Election) && stands(f, a),
    ),
    (
        "Y hands over its leadership, so X starts an election for term {number} at once.",
        &[Rule::Transfer],
        |f, a| f.is(Kind::TimeoutNow) && stands(f, a),
    ),
    (
        "X times out, but it must apply a configuration change before it can start an election.",
        &[Rule::Timeout, Rule::Retry],
        |f, _| {
            let mut unapplied =
                (f.was.applied + 1..=f.was.commit).filter_map(|index| f.was.entry(index));
            f.is_unmoved() && unapplied.any(LogEntry::is_conf_change)
        },
    ),
    (
        "Y would vote for X, but X has not counted a majority of pre-votes yet.",
        &[Rule::AskFirst],
        |f, _| f.is(Kind::PreVoteResponse) && !f.says_no() && waits(f),
    ),
    (
        "Y would not vote for X, which keeps waiting for a majority of pre-votes.",
        &[Rule::AskFirst],
        |f, _| f.is(Kind::PreVoteResponse) && f.says_no() && waits(f),
    ),
    (
        "A majority would vote for X, so it starts an election for term {number}.",
        &[Rule::AskFirst],
        |f, a| f.has_majority() && stands(f, a),
    ),
    (
        "X receives Y's vote, but the votes of {text} are not yet a majority.",
        &[Rule::CountVotes],
        |f, a| f.is(Kind::VoteResponse) && !f.says_no() && waits(f) && names_votes(f, a.text(0)),
    ),
    (
        "X learns that Y has refused its vote, and keeps waiting for a majority.",
        &[Rule::CountVotes],
        |f, _| f.is(Kind::VoteResponse) && f.says_no() && waits(f),
    ),
    (
        "X becomes the leader of term {number} with the votes of {text}.",
        &[Rule::CountVotes],
        |f, a| {
            f.has_role(Role::Leader)
                && f.is.term == a.number(0)
                && f.has_majority()
                && names_votes(f, a.text(1))
        },
    ),
    (
        "X becomes the leader of term {number} because its own vote is a majority.",
        &[Rule::CountVotes],
        |f, a| {
            f.has_role(Role::Leader)
                && f.is.term == a.number(0)
                && f.was.configuration.voters == [f.node]
        },
    ),
    (
        "X becomes a follower again because, after Y's refusal, it can no longer win a majority.",
        &[Rule::Defeat],
        |f, _| f.says_no() && f.has_role(Role::Follower) && f.is.term == f.was.term,
    ),
    (
        "X already leads term {number}, so Y's reply no longer matters.",
        &[Rule::Outdated],
        |f, a| f.led() && f.was.term == a.number(0) && f.kind().is_some_and(Kind::is_vote),
    ),
    (
        "X ignores Y's reply because it is no longer waiting for it.",
        &[Rule::Outdated],
        |f, _| {
            let role = match f.kind() {
                Some(Kind::VoteResponse) => Role::Candidate,
                Some(Kind::PreVoteResponse) => Role::PreCandidate,
                _ => Role::Leader,
            };
            // The paper's leader hears from a node that it has removed, or that refuses a snapshot of an earlier term.
            let is_obsolete = f.got.is_some_and(|got| {
                f.says_no() && glassraft_raft::answers_snapshot(&got.packet)
                    || !f.was.configuration.is_voter(got.packet.from)
            });
            !f.has_role(role) || f.is_paper() && is_obsolete
        },
    ),
];

fn names_votes(f: &Facts<'_>, list: &str) -> bool {
    let nodes = NodeId::first(MAX_NODES);
    let real = nodes.filter(|it| f.was.configuration.is_voter(*it) && f.has_vote_of(*it));
    items(list).map(|name| node(f, name)).eq(real.map(Some))
}

fn grants(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.accepts().is_some() && a.number(0) == f.term() && f.is_up_to_date() == Some(true)
}

fn refuses(f: &Facts<'_>, a: &Args<'_>) -> bool {
    let what = if f.is(Kind::PreVoteRequest) {
        "a pre-vote"
    } else {
        "its vote"
    };
    f.refuses() && a.text(0) == what
}

fn asks(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.has_role(Role::PreCandidate) && f.is.term == f.was.term && a.number(0) == f.is.term + 1
}

fn stands(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.has_campaigned() && f.is.term == a.number(0)
}

fn waits(f: &Facts<'_>) -> bool {
    f.is_unmoved() && !f.has_majority() && (f.can_win() || f.is_waking())
}
