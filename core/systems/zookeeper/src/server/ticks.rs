//! The timers of a server, and the dispatch of messages.

use crate::effects::Effects;
use crate::ids::SessionId;
use crate::message::{Body, ELECTION, Message};
use crate::request::Write;
use glassraft_base::NodeId;
use glassraft_world::Milestone;

use super::state::{
    CONTAINERS_MS, INIT_LIMIT, Phase, Progress, SYNC_LIMIT, Server, Stage, TICK_MS, server_list,
};

impl Server {
    /// The time of the next call of [`Self::wake`].
    pub(crate) fn next_deadline(&self) -> u64 {
        match &self.phase {
            Phase::Starting { until_ms } => *until_ms,
            Phase::Looking(looking) => looking.deadline_ms,
            Phase::Following(following) => {
                let silence_ms = following.deadline_ms();
                following
                    .retry_ms
                    .map_or(silence_ms, |at| at.min(silence_ms))
            }
            Phase::Leading(leading) if leading.stage == Stage::Broadcast => {
                let expiries = leading.expiries.next_ms().into_iter();
                let others = [leading.next_half_ms, leading.next_containers_ms];
                expiries.chain(others).min().unwrap_or(u64::MAX)
            }
            Phase::Leading(leading) => leading.since_ms + INIT_LIMIT * TICK_MS,
        }
    }

    /// From when until when a follower waits for its leader's next message.
    pub(crate) fn wait_ms(&self) -> Option<(u64, u64)> {
        match &self.phase {
            Phase::Following(following) => Some((following.heard_ms, following.deadline_ms())),
            _ => None,
        }
    }

    /// Does what is due.
    pub(crate) fn wake(&mut self, now_ms: u64, effects: &mut Effects) {
        if now_ms < self.next_deadline() {
            return;
        }
        match &self.phase {
            Phase::Starting { .. } => {
                effects.reach(Milestone::StartedLooking);
                self.look_for_leader(now_ms, effects);
            }
            Phase::Looking(_) => self.continue_election(now_ms, effects),
            Phase::Following(following) => {
                if following.deadline_ms() <= now_ms {
                    effects.reach(Milestone::LeaderTimedOut(following.leader));
                    self.leave_leader(now_ms, effects);
                } else {
                    self.connect_to_leader(now_ms, effects);
                }
            }
            Phase::Leading(leading) if leading.stage == Stage::Broadcast => {
                self.expire_sessions(now_ms, effects);
                self.delete_containers(now_ms, effects);
                self.end_half_tick(now_ms, effects);
            }
            Phase::Leading(_) => self.stop_leading("Forcing shutdown", now_ms, effects),
        }
    }

    /// Handles a message of another server.
    pub(crate) fn deliver(
        &mut self,
        from: NodeId,
        message: Message,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Message { connection, body } = message;
        if let Phase::Starting { .. } = self.phase {
            if !matches!(body, Body::Closed) {
                effects.send(from, connection, Body::Closed);
            }
            return;
        }
        match body {
            Body::Notification(said) => self.on_notification(from, said, now_ms, effects),
            Body::Closed if connection == ELECTION => self.forget_peer(from),
            body => match &self.phase {
                Phase::Following(following)
                    if (following.leader, following.connection) == (from, connection) =>
                {
                    self.on_leader_message(body, now_ms, effects);
                }
                _ => self.on_learner_message(from, connection, body, now_ms, effects),
            },
        }
    }

    /// Pings the followers. At the end of a full tick, checks first that a majority still follows.
    fn end_half_tick(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        if now_ms < leading.next_half_ms {
            return;
        }
        leading.next_half_ms = now_ms + TICK_MS / 2;
        leading.halves += 1;
        let tick = leading.halves / 2;
        leading.learners.retain(|node, learner| {
            let limit = match learner.progress {
                Progress::Active => SYNC_LIMIT,
                _ => INIT_LIMIT + SYNC_LIMIT,
            };
            let is_heard = tick <= learner.heard_tick + limit;
            if !is_heard {
                effects.send(*node, learner.connection, Body::Closed);
            }
            is_heard
        });
        let is_full_tick = leading.halves.is_multiple_of(2);
        for (node, learner) in &leading.learners {
            if learner.progress == Progress::Active {
                effects.send(*node, learner.connection, Body::Ping);
            }
        }
        let synced = self.synced_followers();
        if is_full_tick && 1 + synced.len() < self.majority() {
            let synced = server_list(self.node, &synced);
            let reason =
                format!("Not sufficient followers synced, only synced with sids: [ {synced} ]");
            effects.reach(Milestone::FollowersLost);
            self.stop_leading(&reason, now_ms, effects);
        }
    }

    /// Closes the sessions that have timed out.
    fn expire_sessions(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &self.phase else {
            return;
        };
        let expired: Vec<(SessionId, Option<u64>)> = leading
            .expiries
            .due(now_ms)
            .into_iter()
            .map(|session| (session, leading.proposed.session(session)))
            .collect();
        for (session, timeout_ms) in expired {
            effects.log(format!(
                "ZooKeeperServer: Expiring session {session}, timeout of {}ms exceeded",
                timeout_ms.unwrap_or_default()
            ));
            self.propose(session, 0, None, &Write::CloseSession, now_ms, effects);
        }
    }

    fn delete_containers(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        if now_ms < leading.next_containers_ms {
            return;
        }
        leading.next_containers_ms = now_ms + CONTAINERS_MS;
        for path in leading.proposed.empty_containers() {
            let delete = Write::DeleteContainer(path);
            self.propose(SessionId::default(), 0, None, &delete, now_ms, effects);
        }
    }
}
