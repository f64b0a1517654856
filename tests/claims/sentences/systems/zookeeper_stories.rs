//! The phases and outcomes of ZooKeeper, judged by the state of the servers and the lines in their logs.

use glassraft_base::{NodeId, Role};
use glassraft_world::MessageKind;
use glassraft_zookeeper::ZooKeeperContents;

use super::super::endings::{each, is_committed};
use super::super::reach::{leader, talks};
use super::super::step::{arrival, has_logged, named, was};
use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, named_entry};

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["{node} proposes {entry} to its followers."],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            named_entry(args.text(1), own, own.commit + 1..=own.last_index()).is_some()
                && is_under_way(moment, MessageKind::Append)
        },
    },
    Claim {
        says: &["The followers acknowledge each copy that they store."],
        holds: |moment, _| is_under_way(moment, MessageKind::AppendResponse),
    },
    Claim {
        says: &[
            "{node} learns that {entry} is committed and applies it.",
            "{node} applies {entry} and responds to the client.",
        ],
        holds: |moment, args| {
            named(
                moment,
                args.text(1),
                was(moment).commit + 1..=moment.node(args.node(0)).commit,
            )
            .is_some()
        },
    },
    Claim {
        says: &[
            "The leader has fallen silent, but no connection has closed. Its followers wait 10 s before they give up on it.",
        ],
        holds: |moment, _| {
            leader(&moment.after).is_none()
                && moment.after.nodes.iter().any(|own| {
                    own.leader
                        .is_some_and(|known| !talks(&moment.after, own.node, known))
                })
        },
    },
    Claim {
        says: &["{node} looks for a leader, and begins by voting for itself."],
        holds: |moment, args| has_logged(moment, args.node(0), "New election"),
    },
    Claim {
        says: &[
            "{node} needs no timeout, because its connection to {node} has closed. It votes for itself.",
        ],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Disconnected from leader")
                && arrival(moment).is_some()
        },
    },
    Claim {
        says: &["{node} gives up on {node}, stops serving clients, and votes for itself."],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Disconnected from leader")
                && !serves(moment, args.node(0))
        },
    },
    Claim {
        says: &[
            "{node} has too few followers for a majority, so it steps down and stops serving clients.",
        ],
        holds: |moment, args| has_logged(moment, args.node(0), "Not sufficient followers"),
    },
    Claim {
        says: &["{node} changes its vote to {node}, whose history is newer."],
        holds: |moment, args| has_heard_of(moment, args),
    },
    Claim {
        says: &[
            "{node} changes its vote to {node}, because among equal histories the higher number wins.",
        ],
        holds: |moment, args| has_heard_of(moment, args) && args.node(1).number() > 1,
    },
    Claim {
        says: &[
            "A majority has settled on {node}, which must synchronise its followers before it can lead.",
        ],
        holds: |moment, args| has_logged(moment, args.node(0), "LEADING - LEADER ELECTION TOOK"),
    },
    Claim {
        says: &["{node} learns that a majority has chosen {node}, and joins them."],
        holds: |moment, args| {
            has_heard_of(moment, args) && has_logged(moment, args.node(0), "FOLLOWING - LEADER")
        },
    },
    Claim {
        says: &["{node} receives the changes that it has missed from {node}."],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Getting a diff")
                && moment.node(args.node(0)).last_index() > was(moment).last_index()
        },
    },
    Claim {
        says: &["{node} deletes the changes that are not in {node}'s history."],
        holds: |moment, args| has_logged(moment, args.node(0), "Truncating log"),
    },
    Claim {
        says: &["{node} replaces its whole history with a snapshot from {node}."],
        holds: |moment, args| has_logged(moment, args.node(0), "Getting a snapshot"),
    },
    Claim {
        says: &[
            "A majority now has {node}'s history, so it becomes the leader for epoch {number}.",
        ],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Have quorum of supporters")
                && moment.node(args.node(0)).term == args.number(1)
        },
    },
    Claim {
        says: &["{node} is synchronised with {node}, and begins to serve clients."],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "UPTODATE")
                && moment.node(args.node(0)).leader == Some(args.node(1))
        },
    },
    Claim {
        says: &["Without a leader, {nodes} will not even answer reads."],
        holds: |moment, args| {
            args.nodes(0)
                .into_iter()
                .all(|node| moment.has_role(node, Role::Candidate) && !serves(moment, node))
        },
    },
    Claim {
        says: &[
            "{entry} is committed, because {node} had it when it was elected and then synchronised a majority.",
        ],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_committed(moment, entry) && entry.term() < moment.node(args.node(1)).term
            })
        },
    },
    Claim {
        says: &[
            "{entry} is lost, because a majority has adopted a history without it.",
            "{entry} is lost: it was never committed, and {nodes} discarded it.",
        ],
        holds: |moment, args| {
            each(moment, args, |entry| {
                let nodes = &moment.after.nodes;
                let without = nodes.iter().filter(|own| {
                    contents(moment, own.node).epoch > entry.term()
                        && own.entry(entry.index()) != Some(entry)
                });
                !is_committed(moment, entry) && 2 * without.count() > nodes.len()
            })
        },
    },
];

fn contents<'m>(moment: &'m Moment<'_>, node: NodeId) -> &'m ZooKeeperContents {
    moment
        .node(node)
        .contents
        .as_ref()
        .and_then(|own| own.get())
        .expect("the server has started once")
}

fn serves(moment: &Moment<'_>, node: NodeId) -> bool {
    contents(moment, node).is_serving
}

fn is_under_way(moment: &Moment<'_>, kind: MessageKind) -> bool {
    moment
        .after
        .in_flight
        .iter()
        .any(|flight| flight.packet.kind == kind)
}

/// Whether the first node has just received a vote for the second.
fn has_heard_of(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    has_logged(
        moment,
        args.node(0),
        &format!("n.leader:{},", args.node(1).number()),
    )
}
