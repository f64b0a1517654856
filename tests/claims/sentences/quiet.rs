//! The whole cluster, when nothing happens, and after what has changed it.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_run::{NodeFrame, NodeState};

use crate::claims::claim::{Args, Claim};
use crate::claims::moment::{Moment, is_majority};
use crate::claims::named::held_value;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["sentences/cluster-started(nodes) nodes!=1"],
        holds: |moment, args| {
            running(moment).count() as u64 == args.number(0) && leader(moment).is_none()
        },
    },
    Claim {
        says: &["sentences/cluster-started() nodes=1"],
        holds: |moment, _| running(moment).count() == 1 && moment.shown.nodes.len() == 1,
    },
    Claim {
        says: &["servers/leads(leader)", "situations/leads(leader)"],
        holds: |moment, args| {
            leader(moment) == Some(args.node(0)) && is_followed(moment, args.node(0))
        },
    },
    Claim {
        says: &["situations/only-node(leader)"],
        holds: |moment, args| leader(moment) == Some(args.node(0)) && moment.shown.nodes.len() == 1,
    },
    Claim {
        says: &["situations/no-other-node()"],
        holds: |moment, _| running(moment).count() == 1 && moment.shown.nodes.len() > 1,
    },
    Claim {
        says: &["situations/all-are-same(count)"],
        holds: |moment, args| are_same(moment, args) && is_whole(moment),
    },
    Claim {
        says: &["situations/running-are-same(count)"],
        holds: |moment, args| are_same(moment, args) && !is_whole(moment),
    },
    Claim {
        says: &["situations/all-are-empty(count)"],
        holds: |moment, args| are_same(moment, args) && are_empty(moment) && is_whole(moment),
    },
    Claim {
        says: &["situations/running-are-empty(count)"],
        holds: |moment, args| are_same(moment, args) && are_empty(moment),
    },
    Claim {
        says: &["situations/only-catalog-is-empty()"],
        holds: |moment, _| running(moment).count() == 1 && are_empty(moment),
    },
    Claim {
        says: &["situations/no-leader()"],
        holds: |moment, _| leader(moment).is_none() && running(moment).count() > 0,
    },
    Claim {
        says: &["situations/paused-leader(leader)", "servers/paused(leader)"],
        holds: |moment, args| {
            leader(moment) == Some(args.node(0)) && !is_up(shown(moment, args.node(0)))
        },
    },
    Claim {
        says: &["situations/unheard-leader(leader)"],
        holds: |moment, args| {
            leader(moment) == Some(args.node(0))
                && is_up(shown(moment, args.node(0)))
                && !is_followed(moment, args.node(0))
        },
    },
    Claim {
        says: &["situations/old-leader(old, new)"],
        holds: |moment, args| {
            let [old, new] = [0, 1].map(|place| shown(moment, args.node(place)));
            old.role() == Some(Role::Leader)
                && old.term < new.term
                && leader(moment) == Some(new.node)
                && is_followed(moment, new.node)
        },
    },
    Claim {
        says: &["situations/nodes-run(count, all) count!=0"],
        holds: |moment, args| {
            args.number(1) == moment.shown.nodes.len() as u64 && has_up(moment, args.number(0))
        },
    },
    Claim {
        says: &["situations/voters-run(count, all) count!=0"],
        holds: |moment, args| {
            let up = |configuration: &Configuration| {
                let voters: BTreeSet<&NodeId> = configuration
                    .voters
                    .iter()
                    .chain(&configuration.outgoing)
                    .collect();
                let up = voters.iter().filter(|node| is_up(shown(moment, ***node)));
                (up.count() as u64, voters.len() as u64)
            };
            let said = (args.number(0), args.number(1));
            let mut nodes = moment.shown.nodes.iter().map(|node| &node.configuration);
            nodes.any(|of| up(of) == said)
        },
    },
    Claim {
        says: &["situations/nodes-run() count=0"],
        holds: |moment, _| has_up(moment, 0),
    },
    Claim {
        says: &["situations/voters-run() count=0"],
        holds: |moment, _| {
            let newest = moment.shown.nodes.iter().max_by_key(|node| node.applied);
            newest.is_some_and(|newest| {
                let mut voters = newest.configuration.voters.iter();
                voters.all(|voter| !is_up(shown(moment, *voter)))
            })
        },
    },
    Claim {
        says: &["situations/no-commit()"],
        holds: |moment, _| {
            // No node could win an election, or commit.
            let mut up = moment.shown.nodes.iter().filter(|node| is_up(node));
            up.all(|node| {
                let configuration = &node.configuration;
                !is_majority(configuration, |voter| is_up(shown(moment, voter)))
            })
        },
    },
    Claim {
        says: &["situations/catalog-has(node, value)"],
        holds: |moment, args| still_says(moment, shown(moment, args.node(0)), args.text(1)),
    },
    Claim {
        says: &["situations/its-catalog-has(value)"],
        holds: |moment, args| still_says(moment, shown(moment, moment.event.node()), args.text(0)),
    },
    Claim {
        says: &["situations/catalogs-have(count, value)"],
        holds: |moment, args| {
            let still = running(moment).filter(|node| still_says(moment, node, args.text(1)));
            still.count() as u64 == args.number(0)
        },
    },
    Claim {
        says: &["situations/catalog-lacks(node)"],
        holds: |moment, args| lacks_newest(moment, shown(moment, args.node(0))),
    },
    Claim {
        says: &["situations/its-catalog-lacks()"],
        holds: |moment, _| lacks_newest(moment, shown(moment, moment.event.node())),
    },
    Claim {
        says: &["situations/catalogs-lack(count)"],
        holds: |moment, args| {
            let behind = running(moment).filter(|node| lacks_newest(moment, node));
            behind.count() as u64 == args.number(0)
        },
    },
];

fn shown<'m>(moment: &'m Moment<'_>, node: NodeId) -> &'m Rc<NodeFrame> {
    moment.shown.node(node).expect("the node exists")
}

fn running<'m>(moment: &'m Moment<'_>) -> impl Iterator<Item = &'m Rc<NodeFrame>> {
    moment
        .shown
        .nodes
        .iter()
        .filter(|node| node.role().is_some())
}

fn is_up(node: &NodeFrame) -> bool {
    matches!(node.state, NodeState::Up(_))
}

fn has_up(moment: &Moment<'_>, count: u64) -> bool {
    moment.shown.nodes.iter().filter(|node| is_up(node)).count() as u64 == count
}

/// The leader of the highest term.
fn leader(moment: &Moment<'_>) -> Option<NodeId> {
    let leaders = running(moment).filter(|node| node.role() == Some(Role::Leader));
    leaders.max_by_key(|node| node.term).map(|node| node.node)
}

/// Whether a majority follows a leader and is connected to it, so that it can commit.
fn is_followed(moment: &Moment<'_>, leader: NodeId) -> bool {
    let leader = shown(moment, leader);
    let links = &moment.shown.links;
    let follows = |voter: NodeId| {
        let node = shown(moment, voter);
        let is_connected = !links.get(voter, leader.node).cut && !links.get(leader.node, voter).cut;
        is_up(node)
            && node.term == leader.term
            && (voter == leader.node || node.leader == Some(leader.node) && is_connected)
    };
    is_up(leader) && is_majority(&leader.configuration, follows)
}

fn is_whole(moment: &Moment<'_>) -> bool {
    running(moment).count() == moment.shown.nodes.len()
}

/// Whether the stated number of nodes run, and all have the same keys.
fn are_same(moment: &Moment<'_>, args: &Args<'_>) -> bool {
    let mut keyspaces = running(moment).map(|node| &node.keyspace);
    let first = keyspaces.next();
    running(moment).count() as u64 == args.number(0)
        && keyspaces.all(|keyspace| Some(keyspace) == first)
}

fn are_empty(moment: &Moment<'_>) -> bool {
    running(moment).all(|node| node.keyspace.is_empty())
}

/// Whether a node has this value of a key that has changed since.
fn still_says(moment: &Moment<'_>, node: &NodeFrame, said: &str) -> bool {
    let (is_key, value) = held_value(said);
    let newest = running(moment).max_by_key(|other| other.revision);
    node.keyspace.iter().any(|(key, version)| {
        let new = newest.and_then(|newest| newest.keyspace.get(key));
        is_key(key)
            && String::from_utf8_lossy(&version.kv.value) == value
            && new.is_none_or(|new| new.kv.value != version.kv.value)
    })
}

fn lacks_newest(moment: &Moment<'_>, node: &NodeFrame) -> bool {
    running(moment).any(|other| other.revision > node.revision)
}
