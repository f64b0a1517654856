//! Changes of etcd's members that wait until etcd accepts them.

use glassraft_base::{Micros, NodeId};
use glassraft_etcd::member::HEALTH_INTERVAL_US;
use glassraft_run::Run;

use super::outcome::{Obstacle, Preparation};
use super::stage::Stage;
use super::voters::{is_awaited, needed_for_change};

/// A change of etcd's members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MembershipChange {
    /// Add a new node; as a learner if `true`.
    Add(NodeId, bool),
    /// Promote a learner to a voter.
    Promote(NodeId),
    /// Remove a node.
    Remove(NodeId),
}

impl MembershipChange {
    /// The line that asks for the change.
    pub(super) fn line(self) -> String {
        match self {
            Self::Add(node, false) => format!("member add {node}"),
            Self::Add(node, true) => format!("member add {node} --learner"),
            // etcd refuses until the learner has caught up.
            Self::Promote(node) => format!("retry 10 member promote {node}"),
            Self::Remove(node) => format!("member remove {node}"),
        }
    }

    /// The time from which enough voters have been connected to the leader for long enough.
    pub(super) fn accepted_at(self, run: &Run) -> Result<Micros, Obstacle> {
        let leader = run.frame().followed_leader().ok_or(Obstacle::NoLeader)?;
        let voters = &leader.configuration.voters;
        let since = |peer: &NodeId| {
            run.frame()
                .node(*peer)
                .and_then(|_| run.connected_since(leader.node, *peer))
        };
        let is_checked = match self {
            Self::Remove(node) if voters[..] == [node] => return Err(Obstacle::LastVoter),
            Self::Remove(node) => {
                voters.contains(&node) && (node == leader.node || since(&node).is_some())
            }
            Self::Add(..) => voters.len() > 1,
            Self::Promote(_) => false,
        };
        if !is_checked || !run.setup().options.strict_reconfig_check {
            return Ok(0);
        }
        let peers = voters.iter().filter(|voter| **voter != leader.node);
        let mut times: Vec<Micros> = peers.filter_map(since).collect();
        times.sort();
        let connected = times.len() + 1;
        let needed = needed_for_change(voters.len());
        let last = times
            .get(needed - 2)
            .ok_or(Obstacle::TooFewConnected { connected, needed })?;
        Ok(last + HEALTH_INTERVAL_US + 1)
    }

    /// Makes the change, or lets etcd refuse it.
    pub(super) fn ask(self, stage: &mut Stage<'_>) -> Result<(), Obstacle> {
        if self.accepted_at(stage.run).is_ok() {
            return self.play(stage);
        }
        let first = stage.run.action_count();
        let refusal = stage.type_line(&self.line());
        if stage.run.action_count() == first {
            refusal
        } else {
            Ok(())
        }
    }

    /// Makes the change. A new node starts only after it has become a member.
    pub(super) fn play(self, stage: &mut Stage<'_>) -> Result<(), Obstacle> {
        stage.settle()?;
        if !matches!(self, Self::Add(node, _) if is_awaited(stage.run.frame(), node)) {
            let now = stage.run.now();
            let at = self.accepted_at(stage.run)?;
            if at > now {
                stage.wait_until(at);
                stage.settle()?;
                stage.preparation = Some(Preparation::Waited(stage.run.now() - now));
            }
            stage.type_line(&self.line())?;
            stage.show();
        }
        match self {
            Self::Add(node, _) => stage.type_line(&format!("join {node}")),
            Self::Promote(_) | Self::Remove(_) => Ok(()),
        }
    }
}
