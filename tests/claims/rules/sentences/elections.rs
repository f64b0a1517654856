//! The sentences about voters and candidates.

use glassraft_base::{MAX_NODES, NodeId, Role, TimerKind};
use glassraft_world::MessageKind as Kind;
use glassraft_world::raft_log::LogEntry;

use crate::claims::claim::Args;
use crate::claims::rules::facts::Facts;
use crate::claims::rules::reading::{is_named, items, names_message, node};
use crate::words::rules::Rule;

use super::Claim;

pub(super) const OF_VOTERS: &[Claim] = &[
    (
        &["raft_rules/ignores-candidate(name, leader)"],
        &[Rule::Lease, Rule::Disregard],
        |f, a| ignores(f, a) && !f.led() && is_named(a.text(1), f.was.leader),
    ),
    (
        &["raft_rules/ignores-as-leader(name)"],
        &[Rule::Lease, Rule::Disregard],
        |f, a| ignores(f, a) && f.led() && f.was.leader == Some(f.node),
    ),
    (
        &["raft_rules/grants(term) pre=no"],
        &[Rule::UpToDate],
        |f, a| {
            f.is(Kind::VoteRequest)
                && grants(f, a)
                && (f.is.term, f.is.vote) == (f.term(), f.from())
        },
    ),
    (
        &["raft_rules/grants(term) pre=yes"],
        &[Rule::UpToDate],
        |f, a| f.is(Kind::PreVoteRequest) && grants(f, a) && f.is_unmoved(),
    ),
    (
        &["raft_rules/refuses-voted(refuses.pre, vote, term, own)"],
        &[Rule::OneVote],
        |f, a| {
            refuses(f, a)
                && is_named(a.text(1), f.was.vote)
                && a.is_yes(3) == (f.was.vote == Some(f.node))
                && f.was.vote != f.from()
                && [f.term(), f.was.term] == [a.number(2); 2]
        },
    ),
    (
        &["raft_rules/refuses-led(refuses.pre, leader, term)"],
        &[Rule::KnownLeader],
        |f, a| {
            refuses(f, a)
                && is_named(a.text(1), f.was.leader)
                && [f.term(), f.was.term] == [a.number(2); 2]
        },
    ),
    (
        &["raft_rules/refuses-last-term(refuses.pre, own, term)"],
        &[Rule::UpToDate],
        |f, a| {
            refuses(f, a)
                && f.own_term(f.was.last_index()) == Some(a.number(1))
                && a.number(2) == f.log_term()
                && a.number(1) > a.number(2)
        },
    ),
    (
        &["raft_rules/refuses-shorter(refuses.pre, term, own, index)"],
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
        &["raft_rules/refuses-snapshot(refuses.pre)"],
        &[Rule::UpToDate],
        |f, a| refuses(f, a) && f.was.log.is_empty() && f.is_up_to_date() == Some(false),
    ),
    (
        &["raft_rules/refuses-old-term(term, current)"],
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
    (&["raft_rules/asks-first(term)"], &[Rule::AskFirst], asks),
    (
        &["raft_rules/times-out-and-asks(term)"],
        &[Rule::AskFirst],
        |f, a| f.timed_out(TimerKind::Election) && asks(f, a),
    ),
    (&["raft_rules/campaigns(term)"], &[Rule::Campaign], stands),
    (
        &["raft_rules/times-out(term)"],
        &[Rule::Campaign],
        |f, a| f.timed_out(TimerKind::Election) && stands(f, a),
    ),
    (
        &["raft_rules/takes-over(term)"],
        &[Rule::Transfer],
        |f, a| f.is(Kind::TimeoutNow) && stands(f, a),
    ),
    (
        &["raft_rules/cannot-campaign()"],
        &[Rule::Timeout, Rule::Retry],
        |f, _| {
            let mut unapplied =
                (f.was.applied + 1..=f.was.commit).filter_map(|index| f.was.entry(index));
            f.is_unmoved() && unapplied.any(LogEntry::is_conf_change)
        },
    ),
    (
        &["raft_rules/gets-pre-vote()"],
        &[Rule::AskFirst],
        |f, _| f.is(Kind::PreVoteResponse) && !f.says_no() && waits(f),
    ),
    (
        &["raft_rules/misses-pre-vote()"],
        &[Rule::AskFirst],
        |f, _| f.is(Kind::PreVoteResponse) && f.says_no() && waits(f),
    ),
    (
        &["raft_rules/wins-pre-vote(term)"],
        &[Rule::AskFirst],
        |f, a| f.has_majority() && stands(f, a),
    ),
    (
        &["raft_rules/gets-vote(voters)"],
        &[Rule::CountVotes],
        |f, a| f.is(Kind::VoteResponse) && !f.says_no() && waits(f) && names_votes(f, a.text(0)),
    ),
    (
        &["raft_rules/misses-vote()"],
        &[Rule::CountVotes],
        |f, _| f.is(Kind::VoteResponse) && f.says_no() && waits(f),
    ),
    (
        &["raft_rules/wins(term, voters)"],
        &[Rule::CountVotes],
        |f, a| {
            f.has_role(Role::Leader)
                && f.is.term == a.number(0)
                && f.has_majority()
                && names_votes(f, a.text(1))
        },
    ),
    (
        &["raft_rules/wins-alone(term)"],
        &[Rule::CountVotes],
        |f, a| {
            f.has_role(Role::Leader)
                && f.is.term == a.number(0)
                && f.was.configuration.voters == [f.node]
        },
    ),
    (&["raft_rules/gives-up()"], &[Rule::Defeat], |f, _| {
        f.says_no() && f.has_role(Role::Follower) && f.is.term == f.was.term
    }),
    (
        &["raft_rules/already-leads(term)"],
        &[Rule::Outdated],
        |f, a| f.led() && f.was.term == a.number(0) && f.kind().is_some_and(Kind::is_vote),
    ),
    (
        &["raft_rules/no-longer-asks()"],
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
    items(list).map(node).eq(real.map(Some))
}

fn ignores(f: &Facts<'_>, a: &Args<'_>) -> bool {
    names_message(f, "other", a.text(0)) && f.is_unmoved()
}

fn grants(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.accepts().is_some() && a.number(0) == f.term() && f.is_up_to_date() == Some(true)
}

fn refuses(f: &Facts<'_>, a: &Args<'_>) -> bool {
    f.refuses() && a.is_yes(0) == f.is(Kind::PreVoteRequest)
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
