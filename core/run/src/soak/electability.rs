//! When connected nodes have to make progress.
//!
//! With fixed members, a majority is enough. A member of etcd, however, uses the configuration that it has *applied*, so
//! in the middle of a change the nodes disagree about what a majority is. etcd's Raft can then be stuck, too:
//!
//! - The node with the most up-to-date log does not know that it has become a voter, so it never stands.
//! - A candidate has not learnt that a change is committed, and still needs the vote of a removed member.
//! - A voter has a higher term, which it tells neither the candidate nor the leader because it never asks for their votes.
//! - Without CheckQuorum, a leader that has lost its majority keeps its followers from standing.
//! - Nodes that have missed their removal disrupt every election (thesis §4.2.3).
//!
//! None of these excuses a node from *voting*, whatever it believes about its own membership (thesis §4.1).

use crate::{NodeFrame, NodeState, Run};
use glassraft_base::{Configuration, NodeId, Role};
use glassraft_world::{Action, SystemKind};

/// Whether the nodes that count are a majority of the voters, and during joint consensus also of the old voters.
pub(super) fn is_quorum(configuration: &Configuration, counts: impl Fn(NodeId) -> bool) -> bool {
    let is_majority = |voters: &[NodeId]| {
        2 * voters.iter().filter(|voter| counts(**voter)).count() > voters.len()
    };
    is_majority(&configuration.voters)
        && (configuration.outgoing.is_empty() || is_majority(&configuration.outgoing))
}

/// Whether one of these nodes, which reach only each other, leads a majority or would win an election.
pub(super) fn has_electable_node(run: &Run, connected: &[NodeId]) -> bool {
    let running: Vec<&NodeFrame> = connected
        .iter()
        .filter_map(|node| run.frame().node(*node).map(AsRef::as_ref))
        .filter(|node| matches!(node.state, NodeState::Up(_)))
        .collect();
    if run.setup().system == SystemKind::Consul {
        return running.iter().any(|node| {
            let accepts = |voter| {
                running
                    .iter()
                    .any(|other| other.node == voter && other.end_of_log() <= node.end_of_log())
                    && !run.frame().excludes(voter, node)
            };
            node.configuration.is_voter(node.node) && is_quorum(&node.configuration, accepts)
        });
    }
    if run.setup().system == SystemKind::Raft {
        // Each node uses the latest configuration in its own log (§6).
        let runs = |node| running.iter().any(|other| other.node == node);
        return running
            .iter()
            .all(|node| is_quorum(&node.configuration, runs));
    }
    if run.setup().system != SystemKind::Etcd {
        return 2 * running.len() > run.setup().nodes.into();
    }
    if is_settled_majority(run, &running) {
        return true;
    }
    let leads = |node: &&NodeFrame| node.role() == Some(Role::Leader);
    let is_unopposed = |node: &NodeFrame| is_unopposed(run, node, &running);
    // A leader that has become a learner accepts no writes from clients, so it needs a voter beside it.
    let knows_vote = |node: &&NodeFrame| {
        node.election_timer.is_some() || leads(node) && node.configuration.is_voter(node.node)
    };
    let nodes = || running.iter().copied();
    nodes().filter(leads).all(is_unopposed) && nodes().filter(knows_vote).any(is_unopposed)
}

/// Whether the running nodes are all initial members, agree on a configuration, and form a majority of its voters. Such nodes must make
/// progress, whatever their terms, logs and timers are.
fn is_settled_majority(run: &Run, running: &[&NodeFrame]) -> bool {
    let runs = |node| running.iter().any(|other| other.node == node);
    let mut actions = run.recording().actions.iter();
    running.first().is_some_and(|first| {
        is_quorum(&first.configuration, runs)
            && running
                .iter()
                .all(|other| other.configuration == first.configuration)
    }) && !actions.any(|recorded| matches!(recorded.action, Action::Join { node } if runs(node)))
}

/// Whether a majority of the candidate's own configuration has to accept it, and no outsider starts elections.
fn is_unopposed(run: &Run, candidate: &NodeFrame, running: &[&NodeFrame]) -> bool {
    let members = |other: &NodeFrame| run.member(other.node).zip(run.member(candidate.node));
    let is_asked = |other: &NodeFrame| {
        candidate.configuration.is_voter(other.node)
            && members(other).is_some_and(|(voter, own)| !voter.replaces_peer_of(own))
    };
    let accepts = |other: &NodeFrame| {
        is_asked(other)
            && other.term <= candidate.term
            && members(other).is_some_and(|(voter, own)| voter.log_end() <= own.log_end())
    };
    let disrupts = |other: &&NodeFrame| other.election_timer.is_some() && !is_asked(other);
    let counts = |voter| {
        running
            .iter()
            .any(|other| other.node == voter && accepts(other))
    };
    is_quorum(&candidate.configuration, counts) && !running.iter().any(disrupts)
}
