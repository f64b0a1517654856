//! The agreement that the primary is down, and the votes for the sentinel that replaces it.

use std::collections::BTreeMap;

use crate::address::Process;
use crate::effects::Effects;
use crate::message::{Body, Vote};
use glassraft_base::NodeId;
use glassraft_world::{Milestone, RandomStream};

use super::state::{Sentinel, id};

/// The pause between two questions to the same sentinel. Replies older than five times that do not count.
const ASK_MS: u64 = 1_000;

/// The longest random delay that keeps sentinels from starting together.
const DESYNC_MS: u32 = 1_000;

impl Sentinel {
    /// Asks the others whether they think that the primary is down, and for their votes while this
    /// sentinel tries to replace it.
    pub(super) fn ask_for_votes(&mut self, now_ms: u64, is_urgent: bool, effects: &mut Effects) {
        if !self.is_primary_down() {
            return;
        }
        let question = Body::AskVote {
            epoch: self.memory.epoch,
            candidate: self.failover.is_some().then_some(self.node),
        };
        for (node, peer) in &mut self.peers {
            if peer
                .voted_ms
                .is_some_and(|at_ms| now_ms > at_ms + 5 * ASK_MS)
            {
                peer.forget_vote();
            }
            let is_due = peer.voted_ms.is_none_or(|at_ms| now_ms >= at_ms + ASK_MS);
            if peer.health.is_connected && (is_due || is_urgent) {
                // The reply will overwrite this time. Setting it now keeps the peer from being asked again at once.
                peer.voted_ms = Some(now_ms);
                effects.send(*node, Process::Sentinel, question.clone());
            }
        }
    }

    /// Answers another sentinel. Each has one vote an epoch, for the first who asks.
    pub(super) fn vote_for(
        &mut self,
        epoch: u64,
        candidate: Option<NodeId>,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) -> Vote {
        if let Some(candidate) = candidate {
            self.vote(epoch, candidate, now_ms, random, effects);
        }
        Vote {
            is_primary_down: self.is_primary_down() && self.tilt_until_ms.is_none(),
            leader: if candidate.is_some() {
                self.memory.vote
            } else {
                None
            },
            leader_epoch: self.memory.vote_epoch,
        }
    }

    fn vote(
        &mut self,
        epoch: u64,
        candidate: NodeId,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) {
        if epoch > self.memory.epoch {
            self.memory.epoch = epoch;
            effects.log(format!("+new-epoch {epoch}"));
        }
        if self.memory.vote_epoch < epoch && self.memory.epoch <= epoch {
            self.memory.vote = Some(candidate);
            self.memory.vote_epoch = epoch;
            effects.log(format!("+vote-for-leader {} {epoch}", id(candidate)));
            if candidate != self.node {
                // Having voted for another sentinel, this one lets it go first.
                self.failover_started_ms = Some(now_ms + u64::from(random.below(DESYNC_MS)));
                self.has_logged_delay = false;
            }
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, vote: Vote, now_ms: u64, effects: &mut Effects) {
        let Some(peer) = self.peers.get_mut(&from) else {
            return;
        };
        peer.voted_ms = Some(now_ms);
        peer.says_down = vote.is_primary_down;
        if let Some(leader) = vote.leader {
            if peer.vote_epoch != vote.leader_epoch {
                let epoch = vote.leader_epoch;
                effects.log(format!("{} voted for {} {epoch}", id(from), id(leader)));
            }
            peer.vote = Some(leader);
            peer.vote_epoch = vote.leader_epoch;
        }
    }

    /// Decides whether enough sentinels think that the primary is down.
    pub(super) fn check_agreement(&mut self, now_ms: u64, effects: &mut Effects) {
        let quorum = self.memory.settings.quorum;
        let others = self.peers.values().filter(|peer| peer.says_down).count();
        let has_agreed = self.is_primary_down() && others + 1 >= quorum;
        if has_agreed == self.agreed_down_since_ms.is_some() {
            return;
        }
        self.agreed_down_since_ms = has_agreed.then_some(now_ms);
        if has_agreed {
            effects.reach(Milestone::PrimaryConfirmedDown(self.memory.primary));
        }
        let name = self.primary_name();
        effects.log(if has_agreed {
            format!("+odown {name} #quorum {}/{quorum}", others + 1)
        } else {
            format!("-odown {name}")
        });
    }

    /// The winner of the election of an epoch, if there is one. This sentinel votes now if it has not.
    pub(super) fn election_winner(
        &mut self,
        epoch: u64,
        now_ms: u64,
        random: &mut RandomStream,
        effects: &mut Effects,
    ) -> Option<NodeId> {
        let mut votes: BTreeMap<NodeId, usize> = BTreeMap::new();
        for peer in self.peers.values() {
            if peer.vote_epoch == epoch
                && let Some(candidate) = peer.vote
            {
                *votes.entry(candidate).or_default() += 1;
            }
        }
        let leading = votes.iter().max_by_key(|(_, count)| **count);
        let favourite = leading.map_or(self.node, |(candidate, _)| *candidate);
        self.vote(epoch, favourite, now_ms, random, effects);
        if self.memory.vote_epoch == epoch
            && let Some(own) = self.memory.vote
        {
            *votes.entry(own).or_default() += 1;
        }
        let needed = self.majority().max(self.memory.settings.quorum);
        let mut counts = votes.into_iter();
        counts
            .find(|(_, count)| *count >= needed)
            .map(|(winner, _)| winner)
    }
}
