//! Fast leader election: each server votes for the newest history that it knows of.
//!
//! A server that has lost its leader begins a new round with a vote for itself, and adopts every better
//! vote that it hears of. Once a majority agrees, it waits for a moment, in case an even better vote is on
//! its way.

use std::collections::BTreeMap;

use crate::effects::Effects;
use crate::message::{Body, ELECTION, Notification, Role, Vote};
use glassraft_base::{NodeId, Role as ShownRole};
use glassraft_world::{Milestone, NodeEvent};

use super::state::{Looking, Phase, Server};

/// How long a server waits for a better vote once a majority agrees.
const DECIDE_MS: u64 = 200;

/// The first and the longest pause before a vote is sent again.
const FIRST_PAUSE_MS: u64 = 200;
const MAX_PAUSE_MS: u64 = 60_000;

impl Server {
    /// Begins a new election. The clients are disconnected already.
    pub(super) fn look_for_leader(&mut self, now_ms: u64, effects: &mut Effects) {
        self.round += 1;
        self.apply_rest_of_log();
        let own = Vote {
            epoch: self.storage.files.current_epoch,
            zxid: self.tree.zxid,
            leader: self.node,
        };
        self.vote = own;
        self.phase = Phase::Looking(Looking {
            since_ms: now_ms,
            own,
            votes: BTreeMap::new(),
            settled: BTreeMap::new(),
            pause_ms: FIRST_PAUSE_MS,
            deadline_ms: now_ms + FIRST_PAUSE_MS,
            is_deciding: false,
        });
        self.log_state(effects);
        self.report_role(ShownRole::Candidate, None, effects);
        effects.log(format!(
            "FastLeaderElection: New election. My id = {}, proposed zxid={}",
            self.node.number(),
            own.zxid
        ));
        self.send_vote(effects);
        self.count_votes(now_ms);
    }

    /// What the server says about its vote.
    fn notification(&self) -> Notification {
        let role = match self.phase {
            Phase::Starting { .. } | Phase::Looking(_) => Role::Looking,
            Phase::Following(_) => Role::Following,
            Phase::Leading(_) => Role::Leading,
        };
        Notification {
            role,
            round: self.round,
            vote: self.vote,
        }
    }

    /// Sends the vote to all others. The server counts it, too.
    fn send_vote(&mut self, effects: &mut Effects) {
        let said = self.notification();
        effects.event(NodeEvent::Voted {
            term: said.vote.epoch,
            candidate: said.vote.leader,
        });
        if let Phase::Looking(looking) = &mut self.phase {
            looking.votes.insert(self.node, said);
        }
        let others: Vec<NodeId> = self.peers.keys().copied().collect();
        for other in others {
            self.notify(other, said, effects);
        }
    }

    fn notify(&mut self, to: NodeId, said: Notification, effects: &mut Effects) {
        if let Some(peer) = self.peers.get_mut(&to) {
            peer.last = Some(said);
        }
        effects.send(to, ELECTION, Body::Notification(said));
    }

    /// Notes that the connection to another server is closed.
    pub(super) fn forget_peer(&mut self, from: NodeId) {
        if let Some(peer) = self.peers.get_mut(&from) {
            peer.is_connected = false;
        }
    }

    /// Handles the vote of another server.
    pub(super) fn on_notification(
        &mut self,
        from: NodeId,
        said: Notification,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Some(peer) = self.peers.get_mut(&from) else {
            return;
        };
        if !std::mem::replace(&mut peer.is_connected, true)
            && let Some(last) = peer.last
        {
            effects.send(from, ELECTION, Body::Notification(last));
        }
        let Phase::Looking(looking) = &mut self.phase else {
            if said.role == Role::Looking {
                let own = self.notification();
                self.notify(from, own, effects);
            }
            return;
        };
        log_notification(from, said, effects);
        let is_better = said.vote > self.vote;
        if looking.is_deciding && !is_better {
            looking.deadline_ms = now_ms + DECIDE_MS;
            return;
        }
        looking.is_deciding = false;
        looking.deadline_ms = now_ms + looking.pause_ms;
        match said.role {
            Role::Looking if said.round < self.round => {
                let own = self.notification();
                self.notify(from, own, effects);
            }
            Role::Looking => {
                self.on_vote(from, said, effects);
                self.count_votes(now_ms);
            }
            Role::Following | Role::Leading => self.on_settled(from, said, now_ms, effects),
        }
    }

    /// Handles a vote of this round or of a newer one.
    fn on_vote(&mut self, from: NodeId, said: Notification, effects: &mut Effects) {
        let Phase::Looking(looking) = &mut self.phase else {
            return;
        };
        let is_new_round = said.round > self.round;
        if is_new_round {
            self.round = said.round;
            self.vote = looking.own;
            looking.votes.clear();
        }
        looking.votes.insert(from, said);
        if said.vote > self.vote && said.vote.leader != self.vote.leader {
            let is_tie = (said.vote.epoch, said.vote.zxid) == (self.vote.epoch, self.vote.zxid);
            effects.reach(if is_tie {
                Milestone::VotedForHigher(said.vote.leader)
            } else {
                Milestone::VotedForNewer(said.vote.leader)
            });
        }
        if is_new_round || said.vote > self.vote {
            self.vote = self.vote.max(said.vote);
            self.send_vote(effects);
        }
    }

    /// If a majority agrees, waits a moment for a better vote.
    fn count_votes(&mut self, now_ms: u64) {
        let majority = self.majority();
        let Phase::Looking(looking) = &mut self.phase else {
            return;
        };
        let votes = looking.votes.values();
        if votes.filter(|said| said.vote == self.vote).count() >= majority {
            looking.is_deciding = true;
            looking.deadline_ms = now_ms + DECIDE_MS;
        }
    }

    /// Handles the vote of a server that has a leader. If a majority has the same, the server follows it.
    fn on_settled(&mut self, from: NodeId, said: Notification, now_ms: u64, effects: &mut Effects) {
        let node = self.node;
        let round = self.round;
        let Phase::Looking(looking) = &mut self.phase else {
            return;
        };
        if said.round == round {
            looking.votes.insert(from, said);
        }
        looking.settled.insert(from, said);
        let leader = said.vote.leader;
        let leads = |votes: &BTreeMap<NodeId, Notification>| {
            if leader == node {
                said.round == round
            } else {
                votes
                    .get(&leader)
                    .is_some_and(|other| other.role == Role::Leading)
            }
        };
        let same_round = looking.votes.values().filter(|other| {
            let is_settled = other.role != Role::Looking && other.vote.leader == leader;
            is_settled || other.vote == said.vote
        });
        let same_leader = looking
            .settled
            .values()
            .filter(|other| (other.vote.leader, other.vote.epoch) == (leader, said.vote.epoch));
        let joins_round = said.round == round && leads(&looking.votes);
        let agree = [
            same_round.count() * usize::from(joins_round),
            same_leader.count() * usize::from(leads(&looking.settled)),
        ];
        if agree.into_iter().any(|servers| servers >= self.majority()) {
            self.round = said.round;
            if leader != node {
                effects.reach(Milestone::Joined(leader));
            }
            self.vote = said.vote;
            self.end_election(now_ms, effects);
        }
    }

    /// Sends the vote again, or ends the election.
    pub(super) fn continue_election(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Looking(looking) = &mut self.phase else {
            return;
        };
        if looking.is_deciding {
            self.end_election(now_ms, effects);
            return;
        }
        looking.pause_ms = (looking.pause_ms * 2).min(MAX_PAUSE_MS);
        looking.deadline_ms = now_ms + looking.pause_ms;
        let pause_ms = looking.pause_ms;
        self.send_vote(effects);
        effects.log(format!(
            "FastLeaderElection: Notification time out: {pause_ms} ms"
        ));
    }

    fn end_election(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Looking(looking) = &self.phase else {
            return;
        };
        let took_ms = now_ms - looking.since_ms;
        if self.vote.leader == self.node {
            self.lead(took_ms, now_ms, effects);
        } else {
            self.follow(took_ms, now_ms, effects);
        }
    }
}

fn log_notification(from: NodeId, said: Notification, effects: &mut Effects) {
    let role = match said.role {
        Role::Looking => "LOOKING",
        Role::Following => "FOLLOWING",
        Role::Leading => "LEADING",
    };
    let Notification { round, vote, .. } = said;
    effects.log(format!(
        "FastLeaderElection: Notification: my state:LOOKING; n.sid:{}, n.state:{role}, n.leader:{}, \
         n.round:{round:#x}, n.peerEpoch:{:#x}, n.zxid:{}",
        from.number(),
        vote.leader.number(),
        vote.epoch,
        vote.zxid
    ));
}
