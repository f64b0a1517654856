//! Servers while nothing happens.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_consul::ConsulContents;
use glassraft_raft::RaftContents;
use glassraft_redis::RedisContents;
use glassraft_run::{NodeFrame, NodeState};
use glassraft_zookeeper::ZooKeeperContents;

use crate::claims::claim::Claim;
use crate::claims::moment::Moment;

pub(super) const CLAIMS: &[Claim] = &[
    Claim {
        says: &["servers/no-leader()", "servers/no-primary()"],
        holds: |moment, _| {
            let mut nodes = moment.shown.nodes.iter();
            nodes.all(|node| node.role() != Some(Role::Leader))
        },
    },
    Claim {
        says: &[
            "servers/leads(leader)",
            "situations/leads(leader)",
            "servers/is-primary(leader)",
            "systems/first-primary(node)",
        ],
        holds: |moment, args| leaders(moment) == [args.node(0)],
    },
    Claim {
        says: &["servers/unheard(leader)"],
        holds: |moment, args| {
            leaders(moment).contains(&args.node(0)) && !is_heard(moment, args.node(0))
        },
    },
    Claim {
        says: &["servers/no-other()"],
        holds: |moment, _| running(moment).len() == 1,
    },
    Claim {
        says: &[
            "servers/all-have-same-keys(count)",
            "servers/all-have-same-znodes(count)",
        ],
        holds: |moment, args| {
            moment.shown.nodes.len() as u64 == args.number(0)
                && have_same_keys(moment, args.number(0))
        },
    },
    Claim {
        says: &[
            "servers/running-have-same-keys(count)",
            "servers/running-have-same-znodes(count)",
        ],
        holds: |moment, args| have_same_keys(moment, args.number(0)),
    },
    Claim {
        says: &["servers/no-keys()", "servers/no-znodes()"],
        holds: |moment, _| {
            let mut nodes = moment.shown.nodes.iter();
            nodes.all(|node| keys(node).is_empty())
        },
    },
];

/// Whether a majority can exchange messages with a leader and is in its term.
fn is_heard(moment: &Moment<'_>, leader: NodeId) -> bool {
    let frame = &moment.shown;
    let term = frame.node(leader).map(|node| node.term);
    let hears = |node: &&Rc<NodeFrame>| {
        let is_cut = |from, to| frame.links.get(from, to).cut;
        matches!(node.state, NodeState::Up(_))
            && Some(node.term) == term
            && !is_cut(leader, node.node)
            && !is_cut(node.node, leader)
    };
    2 * frame.nodes.iter().filter(hears).count() > frame.nodes.len()
}

fn leaders(moment: &Moment<'_>) -> Vec<NodeId> {
    let nodes = moment.shown.nodes.iter();
    let leaders = nodes.filter(|node| node.role() == Some(Role::Leader));
    leaders.map(|node| node.node).collect()
}

fn running<'a>(moment: &'a Moment<'_>) -> Vec<&'a NodeFrame> {
    let nodes = moment.shown.nodes.iter();
    let running = nodes.filter(|node| node.role().is_some());
    running.map(|node| &**node).collect()
}

fn have_same_keys(moment: &Moment<'_>, count: u64) -> bool {
    let running = running(moment);
    running.len() as u64 == count && running.windows(2).all(|two| keys(two[0]) == keys(two[1]))
}

/// The keys of a server with their values.
pub(super) fn keys(node: &NodeFrame) -> BTreeMap<String, String> {
    let Some(contents) = &node.contents else {
        return BTreeMap::new();
    };
    if let Some(RedisContents { server, .. }) = contents.get() {
        let data = server.iter().flat_map(|server| server.data.iter(0));
        let text = |key| String::from_utf8_lossy(key).into_owned();
        return data
            .map(|(key, entry)| (text(key), entry.value.to_string()))
            .collect();
    }
    if let Some(ZooKeeperContents { tree, .. }) = contents.get() {
        let own = |path: &str| path == "/" || path.starts_with("/zookeeper");
        let nodes = tree.iter().filter(|(path, _)| !own(path));
        let data = |data: &[u8]| String::from_utf8_lossy(data).into_owned();
        return nodes
            .map(|(path, entry)| {
                let value = entry.data.as_deref().unwrap_or_default();
                (path.to_string(), data(value))
            })
            .collect();
    }
    if let Some(store) = contents.get::<RaftContents>() {
        let keys = store.keys();
        return keys
            .map(|(key, value)| (key.into(), value.into()))
            .collect();
    }
    let consul = contents.get::<ConsulContents>();
    let keys = consul.iter().flat_map(|consul| consul.state.keys.iter());
    keys.map(|(key, entry)| (key.to_string(), entry.value.to_string()))
        .collect()
}
