//! The sentences about membership changes, snapshots and read-only queries in the paper's Raft.

use glassraft_lessons::paper::queries;
use glassraft_world::MessageKind as Kind;

use crate::claims::moment::is_majority;
use crate::claims::named::is_configuration;
use crate::claims::rules::facts::Facts;
use crate::words::rules::Rule;

use super::Claim;

pub(super) const CLAIMS: &[Claim] = &[
    (
        &["whole_paper/switches(members)"],
        &[Rule::EnterJoint, Rule::SingleChange, Rule::Latest],
        |f, a| f.written().is_some() && is_configuration(a.text(0), &f.is.configuration),
    ),
    (
        &["whole_paper/completes(members)"],
        &[Rule::LeaveJoint],
        |f, a| {
            f.led()
                && f.written().is_some()
                && f.was.configuration.voters == f.is.configuration.voters
                && is_configuration(a.text(0), &f.is.configuration)
        },
    ),
    (&["whole_paper/resigns()"], &[Rule::Removed], |f, _| {
        f.has_resigned() && !f.is.configuration.is_voter(f.node)
    }),
    (
        &["whole_paper/stores-uncounted(index)"],
        &[Rule::Majority],
        |f, a| f.is.synced == a.number(0) && !f.is.configuration.is_voter(f.node),
    ),
    (
        &["whole_paper/interrupted(index)"],
        &[Rule::SaveSnapshot],
        |f, a| {
            f.is.role().is_none()
                && f.is.snapshot_index == a.number(0)
                && f.is.first_index == f.was.first_index
        },
    ),
    (&["whole_paper/starts(index)"], &[Rule::Recover], |f, a| {
        [f.is.snapshot_index, f.is.applied] == [a.number(0); 2]
    }),
    (
        &["whole_paper/recovers(index)"],
        &[Rule::Recover],
        |f, a| {
            f.was.first_index <= a.number(0)
                && [f.is.first_index - 1, f.is.applied] == [a.number(0); 2]
        },
    ),
    (
        &["whole_paper/ignores(index)"],
        &[Rule::KnownSnapshot],
        |f, a| a.number(0) == f.index() && f.index() <= f.was.commit && !f.has_installed(),
    ),
    (
        &["whole_paper/keeps(index, term)"],
        &[Rule::KeepLog],
        |f, a| {
            [a.number(0), a.number(1)] == [f.index(), f.log_term()]
                && f.own_term(f.index()) == Some(f.log_term())
                && (f.is.first_index, f.is.last_index()) == (f.index() + 1, f.was.last_index())
        },
    ),
    (
        &["whole_paper/contradicts-snapshot()"],
        &[Rule::Covered],
        |f, _| f.refuses() && f.last_new() >= f.was.snapshot_index,
    ),
    (
        &["whole_paper/awaits-commit()"],
        &[Rule::KnowCommit],
        |f, _| !queries(f.is).is_empty() && !has_own_commit(f),
    ),
    (
        &["whole_paper/awaits-majority()"],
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
        &["whole_paper/answers-query()"],
        &[Rule::Confirm],
        |f, _| has_own_commit(f) && is_confirmed(f),
    ),
    (&["whole_paper/will-crash()"], &[], |f, _| {
        f.got.is_none() && f.is_unmoved()
    }),
    (&["whole_paper/set-timeout()"], &[], |f, _| {
        f.got.is_none() && f.is_unmoved()
    }),
    (&["actions/campaign()"], &[], |f, _| {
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
    let replying = if f.is(Kind::AppendResponse) {
        f.from()
    } else {
        None
    };
    is_majority(&f.is.configuration, |voter| {
        voter == f.node || replying == Some(voter) || earlier.contains(&voter)
    })
}
