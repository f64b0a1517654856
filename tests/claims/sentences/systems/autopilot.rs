//! Consul's Autopilot.

use glassraft_base::{Configuration, NodeId};
use glassraft_consul::{ConsulContents, Liveness};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;
use crate::claims::sentences::reach::leader;
use crate::claims::sentences::step::has_logged;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["consul/voters(node, nodes)"],
        holds: |moment, args| moment.node(args.node(0)).configuration.voters == args.nodes(1),
    },
    Claim {
        says: &["consul/removes(node, member)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "RemoveServer")
                && regards_as_failed(moment, args.node(0), args.node(1))
                && !moment
                    .node(args.node(0))
                    .configuration
                    .is_voter(args.node(1))
        },
    },
    Claim {
        says: &["consul/adds(member, node)"],
        holds: |moment, args| {
            has_logged(moment, args.node(1), "AddNonvoter")
                && !regards_as_failed(moment, args.node(1), args.node(0))
                && moment
                    .node(args.node(1))
                    .configuration
                    .learners
                    .contains(&args.node(0))
        },
    },
    Claim {
        says: &["consul/promotes(member, node)"],
        holds: |moment, args| {
            has_logged(moment, args.node(1), "AddVoter")
                && moment
                    .node(args.node(1))
                    .configuration
                    .is_voter(args.node(0))
        },
    },
    Claim {
        says: &["consul/removed(nodes, needed, of)"],
        holds: |moment, args| has_quorum_with(moment, args, |used, node| !used.is_voter(node)),
    },
    Claim {
        says: &["consul/restored(nodes, needed, of)"],
        holds: |moment, args| has_quorum_with(moment, args, Configuration::is_voter),
    },
];

fn regards_as_failed(moment: &Moment<'_>, node: NodeId, member: NodeId) -> bool {
    let contents = moment.node(node).contents.as_ref();
    contents
        .and_then(|own| own.get::<ConsulContents>())
        .is_some_and(|own| own.members.contains(&(member, Liveness::Failed)))
}

/// Whether the leader, or else the newest log, has the quorum that a sentence gives, and each node that it names meets a condition.
fn has_quorum_with(
    moment: &Moment<'_>,
    args: &Args<'_>,
    condition: fn(&Configuration, NodeId) -> bool,
) -> bool {
    let newest = moment
        .shown
        .nodes
        .iter()
        .max_by_key(|own| (own.term_at(own.last_index()), own.last_index()));
    leader(&moment.shown)
        .or(newest.map(AsRef::as_ref))
        .is_some_and(|own| {
            args.nodes(0)
                .iter()
                .all(|node| condition(&own.configuration, *node))
                && args.number(2) == own.configuration.voters.len() as u64
                && args.number(1) == args.number(2) / 2 + 1
        })
}
