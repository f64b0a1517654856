//! The members of the cluster.

use glassraft_base::{Configuration, NodeId};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["sentences/new-voters(nodes)"],
        holds: |moment, args| {
            let (was, is) = configurations(moment);
            let is_new = |node: &NodeId| !was.voters.contains(node);
            let mut new = is.voters.clone();
            new.retain(is_new);
            new == args.nodes(0) && was.voters.iter().all(|voter| is.voters.contains(voter))
        },
    },
    Claim {
        says: &["sentences/joint-consensus(old, new)"],
        holds: |moment, args| {
            let (_, is) = configurations(moment);
            (is.outgoing.clone(), is.voters.clone()) == (args.nodes(0), args.nodes(1))
        },
    },
    Claim {
        says: &["sentences/members(node, voters)"],
        holds: |moment, args| are_members(moment, args, Vec::new()),
    },
    Claim {
        says: &["sentences/members-and-learners(node, voters, learners)"],
        holds: |moment, args| are_members(moment, args, args.nodes(2)),
    },
];

/// The configurations of the node of the event, before it and after it.
fn configurations<'m>(moment: &'m Moment<'_>) -> (&'m Configuration, &'m Configuration) {
    let node = moment.event.node();
    (
        &moment.was(node).configuration,
        &moment.node(node).configuration,
    )
}

fn are_members(moment: &Moment<'_>, args: &Args<'_>, learners: Vec<NodeId>) -> bool {
    let (was, is) = configurations(moment);
    let said = Configuration {
        voters: args.nodes(1),
        outgoing: Vec::new(),
        learners,
    };
    moment.event.node() == args.node(0) && *is == said && *was != said
}
