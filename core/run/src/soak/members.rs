//! Random changes of the members: clusters shrink to one voter and grow again, with learners.

use std::rc::Rc;

use rand::Rng as _;
use rand::seq::SliceRandom as _;
use rand_pcg::Pcg32;

use crate::{Frame, NodeFrame, NodeState, Run};
use glassraft_base::etcd_api::{
    MemberAddRequest, MemberPromoteRequest, MemberRemoveRequest, Request, member_id, peer_url,
};
use glassraft_base::{MAX_NODES, NodeId};
use glassraft_world::orders::Order;
use glassraft_world::{Action, SystemKind};

use super::requests::ask;

/// The maximum number of members that a cluster gets by requests.
const MAX_MEMBERS: u8 = 7;

/// One change, or in etcd two at once: the second is requested while the first is pending. Requests go to `node`.
pub(super) fn random_membership(random: &mut Pcg32, run: &Run, node: NodeId) -> Vec<Action> {
    let Some(leader) = run.frame().leader() else {
        return Vec::new();
    };
    match run.setup().system {
        SystemKind::Etcd => {}
        SystemKind::Raft => return vec![random_order(random, run, leader, node).at(leader.node)],
        _ => return Vec::new(),
    }
    let ask = |request| ask(node, request);
    let changes =
        (0..random.gen_range(1..=2)).flat_map(|_| random_change(random, run, leader, ask));
    changes.collect()
}

/// A random membership change in the paper's Raft: either of any number of nodes by joint consensus, or of `node` alone.
fn random_order(random: &mut Pcg32, run: &Run, leader: &NodeFrame, node: NodeId) -> Order {
    if random.gen_ratio(1, 2) {
        let all = NodeId::first(run.setup().nodes);
        Order::Reconfigure(all.filter(|_| random.gen_ratio(4, 5)).collect())
    } else if leader.configuration.is_voter(node) {
        Order::RemoveMember(node)
    } else {
        Order::AddMember(node)
    }
}

fn random_change(
    random: &mut Pcg32,
    run: &Run,
    leader: &NodeFrame,
    ask: impl Fn(Request) -> Action,
) -> Vec<Action> {
    let learners = &leader.configuration.learners;
    let members = [&leader.configuration.voters[..], learners].concat();
    let new = next_newcomer(random, run.frame(), &members);
    match (random.gen_range(0..8), new) {
        (0 | 1, new) => {
            let join = new.map(|node| Action::Join { node });
            let nodes = members.into_iter().chain(new);
            let configure = random_configuration(random, leader, nodes);
            join.into_iter().chain([configure]).collect()
        }
        (2 | 3, _) if !learners.is_empty() => {
            let id = random_member(random, run, learners);
            vec![ask(Request::MemberPromote(MemberPromoteRequest { id }))]
        }
        // The fewer members there are, the more likely one is added.
        (_, Some(new)) if members.len() <= random.gen_range(1..=MAX_MEMBERS).into() => {
            let add = MemberAddRequest {
                peer_urls: vec![peer_url(new.raft_id())],
                is_learner: random.gen_range(0..4) > 0,
            };
            let add = ask(Request::MemberAdd(add));
            vec![add, Action::Join { node: new }]
        }
        // Without new members, the cluster would shrink for good.
        (_, None) => Vec::new(),
        _ => {
            let id = random_member(random, run, &members);
            vec![ask(Request::MemberRemove(MemberRemoveRequest { id }))]
        }
    }
}

/// A node that waits to be added, or else a new machine: with the number of a removed one, or with the next number.
fn next_newcomer(random: &mut Pcg32, frame: &Frame, members: &[NodeId]) -> Option<NodeId> {
    let waits = |node: &&Rc<NodeFrame>| node.term == 0 && !members.contains(&node.node);
    let waiting = frame.nodes.iter().find(waits).map(|node| node.node);
    let removed: Vec<NodeId> = frame
        .nodes
        .iter()
        .filter(|node| node.state == NodeState::Removed)
        .map(|node| node.node)
        .collect();
    let next = NodeId::first(MAX_NODES)
        .nth(frame.nodes.len())
        .filter(|_| removed.is_empty() || random.gen_range(0..2) == 0);
    waiting.or(next).or_else(|| removed.choose(random).copied())
}

/// The identifier of one of these members.
fn random_member(random: &mut Pcg32, run: &Run, members: &[NodeId]) -> u64 {
    let node = *members.choose(random).expect("there are members");
    let header = run.member_status(node).and_then(|status| status.header);
    // Of a node that is down, only the first identifier is known.
    header.map_or(member_id(node.raft_id()), |header| header.member_id)
}

/// Some of these nodes get another role, and some are removed. More than one change goes through joint consensus.
fn random_configuration(
    random: &mut Pcg32,
    leader: &NodeFrame,
    nodes: impl Iterator<Item = NodeId>,
) -> Action {
    let mut voters = Vec::new();
    let mut learners = Vec::new();
    for node in nodes {
        match random.gen_range(0..8) {
            0 | 1 => voters.push(node),
            2 => learners.push(node),
            // The node leaves the configuration.
            3 => {}
            _ if leader.configuration.voters.contains(&node) => voters.push(node),
            _ if leader.configuration.learners.contains(&node) => learners.push(node),
            _ => {}
        }
    }
    Action::Reconfigure {
        node: leader.node,
        voters,
        learners,
    }
}
