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
        says: &["zookeeper/proposes(leader, entry)"],
        holds: |moment, args| {
            let own = moment.node(args.node(0));
            named_entry(args.text(1), own, own.commit + 1..=own.last_index()).is_some()
                && is_under_way(moment, MessageKind::Append)
        },
    },
    Claim {
        says: &["phases/acknowledge()"],
        holds: |moment, _| is_under_way(moment, MessageKind::AppendResponse),
    },
    Claim {
        says: &["stops/learns(node, entry)", "stops/responds(node, entry)"],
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
        says: &["zookeeper/patience(time)"],
        holds: |moment, args| {
            args.milliseconds(0) == 10_000
                && leader(&moment.after).is_none()
                && moment.after.nodes.iter().any(|own| {
                    own.leader
                        .is_some_and(|known| !talks(&moment.after, own.node, known))
                })
        },
    },
    Claim {
        says: &["zookeeper/looks(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "New election"),
    },
    Claim {
        says: &["zookeeper/disconnected(node, leader)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Disconnected from leader")
                && arrival(moment).is_some()
        },
    },
    Claim {
        says: &["zookeeper/timed-out(node, leader)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Disconnected from leader")
                && !serves(moment, args.node(0))
        },
    },
    Claim {
        says: &["zookeeper/abandoned(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "Not sufficient followers"),
    },
    Claim {
        says: &["zookeeper/newer(node, candidate)"],
        holds: |moment, args| has_heard_of(moment, args),
    },
    Claim {
        says: &["zookeeper/higher(node, candidate)"],
        holds: |moment, args| has_heard_of(moment, args) && args.node(1).number() > 1,
    },
    Claim {
        says: &["zookeeper/chosen(node)"],
        holds: |moment, args| has_logged(moment, args.node(0), "LEADING - LEADER ELECTION TOOK"),
    },
    Claim {
        says: &["zookeeper/joins(node, leader)"],
        holds: |moment, args| {
            has_heard_of(moment, args) && has_logged(moment, args.node(0), "FOLLOWING - LEADER")
        },
    },
    Claim {
        says: &["zookeeper/diff(node, leader)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Getting a diff")
                && moment.node(args.node(0)).last_index() > was(moment).last_index()
        },
    },
    Claim {
        says: &["zookeeper/truncated(node, leader)"],
        holds: |moment, args| has_logged(moment, args.node(0), "Truncating log"),
    },
    Claim {
        says: &["zookeeper/snapshot(node, leader)"],
        holds: |moment, args| has_logged(moment, args.node(0), "Getting a snapshot"),
    },
    Claim {
        says: &["zookeeper/established(node, epoch)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "Have quorum of supporters")
                && moment.node(args.node(0)).term == args.number(1)
        },
    },
    Claim {
        says: &["zookeeper/serves(node, leader)"],
        holds: |moment, args| {
            has_logged(moment, args.node(0), "UPTODATE")
                && moment.node(args.node(0)).leader == Some(args.node(1))
        },
    },
    Claim {
        says: &["zookeeper/not-serving(nodes)"],
        holds: |moment, args| {
            args.nodes(0)
                .into_iter()
                .all(|node| moment.has_role(node, Role::Candidate) && !serves(moment, node))
        },
    },
    Claim {
        says: &["zookeeper/inherited(entry, leader)"],
        holds: |moment, args| {
            each(moment, args, |entry| {
                is_committed(moment, entry) && entry.term() < moment.node(args.node(1)).term
            })
        },
    },
    Claim {
        says: &[
            "zookeeper/overruled(entry)",
            "outcomes/discarded(entry, nodes)",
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
