//! The sentences about membership changes, snapshots and read-only queries in the paper's Raft.

use glassraft_lessons::paper::queries;
use glassraft_world::MessageKind as Kind;

use crate::claims::moment::is_majority;
use crate::claims::named::is_configuration;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

use super::reading::Claim;

pub(super) const CLAIMS: &[Claim] = &[
    (
        "X appends the configuration {text} and uses it at once.",
        &[Rule::EnterJoint, Rule::SingleChange, Rule::Latest],
        |f, a| f.written().is_some() && is_configuration(a.text(0), &f.is.configuration),
    ),
    (
        "The joint configuration is committed, so X appends the new configuration {text}.",
        &[Rule::LeaveJoint],
        |f, a| {
            f.led()
                && f.written().is_some()
                && f.was.configuration.voters == f.is.configuration.voters
                && is_configuration(a.text(0), &f.is.configuration)
        },
    ),
    (
        "X steps down because the new configuration, which leaves it out, is committed.",
        &[Rule::Removed],
        |f, _| f.has_resigned() && !f.is.configuration.is_voter(f.node),
    ),
    (
        "X has stored the entries up to index {number}, but does not count itself because it is no longer a member.",
        &[Rule::Majority],
        |f, a| f.is.synced == a.number(0) && !f.is.configuration.is_voter(f.node),
    ),
    (
        "X saves a snapshot up to index {number}, but crashes before it can shorten its log.",
        &[Rule::SaveSnapshot],
        |f, a| {
            f.is.role().is_none()
                && f.is.snapshot_index == a.number(0)
                && f.is.first_index == f.was.first_index
        },
    ),
    (
        "X starts from its snapshot up to index {number}.",
        &[Rule::Recover],
        |f, a| [f.is.snapshot_index, f.is.applied] == [a.number(0); 2],
    ),
    (
        "X starts from its snapshot up to index {number}, and only now shortens its log.",
        &[Rule::Recover],
        |f, a| {
            f.was.first_index <= a.number(0)
                && [f.is.first_index - 1, f.is.applied] == [a.number(0); 2]
        },
    ),
    (
        "X ignores the snapshot because it has already committed the entries up to index {number}.",
        &[Rule::KnownSnapshot],
        |f, a| a.number(0) == f.index() && f.index() <= f.was.commit && !f.has_installed(),
    ),
    (
        "X has the snapshot's last entry, {number} from term {number}, so it discards its log only up to there.",
        &[Rule::KeepLog],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.log_term()]
                && f.own_term(f.index()) == Some(f.log_term())
                && (f.is.first_index, f.is.last_index()) == (f.index() + 1, f.was.last_index())
        },
    ),
    (
        "X rejects the AppendEntries because it contradicts the snapshot's last entry.",
        &[Rule::Covered],
        |f, _| f.refuses() && f.last_new() >= f.was.snapshot_index,
    ),
    (
        "X cannot answer the query until it has committed an entry from its own term.",
        &[Rule::KnowCommit],
        |f, _| !queries(f.is).is_empty() && !has_own_commit(f),
    ),
    (
        "X cannot answer the query until a majority has confirmed it as the leader.",
        &[Rule::Confirm],
        |f, _| {
            queries(f.is).iter().any(|query| {
                !is_majority(&f.is.configuration, |voter| {
                    query.confirmed.contains(&voter)
                })
            })
        },
    ),
    (
        "X answers the query, because it has committed in its own term and a majority has confirmed it as the leader.",
        &[Rule::Confirm],
        |f, _| has_own_commit(f) && is_confirmed(f),
    ),
    (
        "X will crash between the two disk writes of its next snapshot.",
        &[],
        |f, _| f.got.is_none() && f.is_unmoved(),
    ),
    ("X is given a new election timeout.", &[], |f, _| {
        f.got.is_none() && f.is_unmoved()
    }),
    ("X is asked to start an election.", &[], |f, _| {
        f.got.is_none() && f.is.term == f.was.term
    }),
];

fn has_own_commit(f: &Facts<'_>) -> bool {
    f.final_term(f.is.commit) == Some(f.is.term)
}

/// Whether the oldest query has a majority, with the reply of this step.
fn is_confirmed(f: &Facts<'_>) -> bool {
    let earlier = queries(f.was)
        .first()
        .map_or(&[][..], |query| &query.confirmed);
    let replying = f.from().filter(|_| f.is(Kind::AppendResponse));
    is_majority(&f.is.configuration, |voter| {
        voter == f.node || replying == Some(voter) || earlier.contains(&voter)
    })
}
