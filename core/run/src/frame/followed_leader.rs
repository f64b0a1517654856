//! The leader that can commit.

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId};
use glassraft_maelstrom::Report;

use super::{Frame, NodeFrame, NodeState};

impl Frame {
    /// The leader that a majority of its voters follows and can hear. A leader that was cut off does not
    /// count, although it may still believe that it leads.
    #[must_use]
    pub fn followed_leader(&self) -> Option<&Rc<NodeFrame>> {
        let leader = self.leader()?;
        // A paused leader sends no responses, although its followers still follow it.
        if !matches!(leader.state, NodeState::Up(_)) {
            return None;
        }
        let is_cut = |from, to| self.links.get(from, to).cut;
        let follows = |voter: &&NodeId| {
            let Some(node) = self.node(**voter) else {
                return false;
            };
            // A program of a student reports its term, and not whom it follows.
            let is_program = node
                .contents
                .as_ref()
                .is_some_and(|of| of.get::<Report>().is_some());
            let knows_leader = node.leader == Some(leader.node)
                || node.node == leader.node
                || is_program && node.term == leader.term;
            let is_connected = node.node == leader.node
                || !is_cut(node.node, leader.node) && !is_cut(leader.node, node.node);
            matches!(node.state, NodeState::Up(_)) && knows_leader && is_connected
        };
        let is_followed = |voters: &[NodeId]| {
            let count = voters.iter().filter(follows).count();
            count > voters.len() / 2
        };
        let Configuration {
            voters, outgoing, ..
        } = &*leader.configuration;
        let is_followed = is_followed(voters) && (outgoing.is_empty() || is_followed(outgoing));
        is_followed.then_some(leader)
    }
}
