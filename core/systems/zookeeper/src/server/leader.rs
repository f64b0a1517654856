//! A server that leads: it finds a new epoch, and serves clients once a majority has its history.

use std::collections::{BTreeMap, VecDeque};

use crate::effects::Effects;
use crate::ids::{SessionId, Zxid};
use crate::message::Body;
use crate::storage::Written;
use glassraft_base::{NodeId, Role};
use glassraft_world::{Deadlines, Milestone, NodeEvent};

use super::state::{
    CONTAINERS_MS, Leading, Learner, Phase, Progress, Server, Stage, TICK_MS, expiry_ms,
    server_list,
};

/// How long a new leader needs to open its port. A follower that comes earlier is refused, and tries again.
const OPEN_MS: u64 = 10;

impl Server {
    /// Starts to lead after a won election.
    pub(super) fn lead(&mut self, election_ms: u64, now_ms: u64, effects: &mut Effects) {
        let number = self.next_connection;
        self.next_connection += 1;
        self.phase = Phase::Leading(Box::new(Leading {
            number,
            stage: Stage::Discovery,
            since_ms: now_ms,
            epoch: 0,
            has_epoch: false,
            has_history: false,
            learners: BTreeMap::new(),
            next_half_ms: 0,
            halves: 0,
            proposed: self.tree.clone(),
            outstanding: VecDeque::new(),
            expiries: Deadlines::default(),
            next_containers_ms: now_ms + CONTAINERS_MS,
        }));
        effects.reach(Milestone::Chosen);
        effects.log("state: leading");
        effects.log(format!(
            "Leader: LEADING - LEADER ELECTION TOOK - {election_ms} MS"
        ));
        self.log_state(effects);
        self.choose_epoch(effects);
    }

    /// Gives up the leadership, and disconnects all.
    pub(super) fn stop_leading(&mut self, reason: &str, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &self.phase else {
            return;
        };
        effects.log(format!("Leader: Shutdown called. For the reason {reason}"));
        for (node, learner) in &leading.learners {
            effects.send(*node, learner.connection, Body::Closed);
        }
        self.close_clients(effects);
        self.look_for_leader(now_ms, effects);
    }

    /// Handles a message on the connection of a follower.
    pub(super) fn on_learner_message(
        &mut self,
        from: NodeId,
        connection: u32,
        body: Body,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if let Body::FollowerInfo { accepted_epoch } = body {
            self.on_learner_connected(from, connection, accepted_epoch, now_ms, effects);
            return;
        }
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        let tick = leading.halves / 2;
        let learner = leading.learners.get_mut(&from);
        let Some(learner) = learner.filter(|learner| learner.connection == connection) else {
            return;
        };
        learner.heard_tick = tick;
        match body {
            Body::Closed => {
                leading.learners.remove(&from);
            }
            Body::AckEpoch { epoch, zxid } => {
                self.on_epoch_accepted(from, epoch, zxid, now_ms, effects);
            }
            Body::AckNewLeader => self.on_learner_synchronized(from, now_ms, effects),
            Body::Ack { zxid } => self.acknowledge(from, zxid, now_ms, effects),
            Body::Request(request) => {
                self.propose(
                    request.session,
                    request.xid,
                    Some(request.client),
                    &request.write,
                    now_ms,
                    effects,
                );
            }
            Body::Sync { session, xid } => self.on_sync(from, session, xid, effects),
            Body::Revalidate(session) => {
                let is_open = self.touch(session, now_ms);
                let response = Body::Revalidated { session, is_open };
                effects.send(from, connection, response);
            }
            Body::Pong(sessions) => {
                for session in sessions {
                    self.touch(session, now_ms);
                }
            }
            // The first two have been handled before, and only followers get the others.
            Body::Notification(_)
            | Body::FollowerInfo { .. }
            | Body::LeaderInfo { .. }
            | Body::Synchronize(_)
            | Body::UpToDate
            | Body::Proposal(_)
            | Body::Commit { .. }
            | Body::Synced { .. }
            | Body::Revalidated { .. }
            | Body::Ping => {}
        }
    }

    fn on_learner_connected(
        &mut self,
        from: NodeId,
        connection: u32,
        accepted_epoch: u64,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let leading = match &mut self.phase {
            Phase::Leading(leading) if now_ms >= leading.since_ms + OPEN_MS => leading,
            _ => {
                effects.send(from, connection, Body::Closed);
                return;
            }
        };
        let learner = Learner {
            connection,
            accepted_epoch,
            progress: Progress::Connected,
            heard_tick: leading.halves / 2,
        };
        leading.learners.insert(from, learner);
        if leading.has_epoch {
            let epoch = leading.epoch;
            effects.send(from, connection, Body::LeaderInfo { epoch });
        } else {
            self.choose_epoch(effects);
        }
    }

    /// Takes an epoch above all that a majority has accepted.
    fn choose_epoch(&mut self, effects: &mut Effects) {
        let majority = self.majority();
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        if leading.epoch > 0 || 1 + leading.learners.len() < majority {
            return;
        }
        let accepted = leading
            .learners
            .values()
            .map(|learner| learner.accepted_epoch);
        let files = &mut self.storage.files;
        leading.epoch = accepted.fold(files.accepted_epoch, u64::max) + 1;
        files.accepted_epoch = leading.epoch;
        self.write(Written::AcceptedEpoch, effects);
    }

    /// Tells the followers the new epoch, once it is on the leader's own disk.
    pub(super) fn tell_epoch(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        leading.has_epoch = true;
        let epoch = leading.epoch;
        for (node, learner) in &leading.learners {
            effects.send(*node, learner.connection, Body::LeaderInfo { epoch });
        }
        self.begin_synchronization(now_ms, effects);
    }

    fn on_epoch_accepted(
        &mut self,
        from: NodeId,
        epoch: u64,
        zxid: Zxid,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let own = (self.storage.files.current_epoch, self.tree.zxid);
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        let stage = leading.stage;
        if stage == Stage::Discovery && (epoch, zxid) > own {
            self.stop_leading("Follower is ahead of the leader", now_ms, effects);
            return;
        }
        if let Some(learner) = leading.learners.get_mut(&from) {
            learner.progress = Progress::Accepted(zxid);
        }
        match stage {
            Stage::Discovery => self.begin_synchronization(now_ms, effects),
            Stage::Synchronization | Stage::Broadcast => self.synchronize(from, effects),
        }
    }

    /// Sends the history to the followers once a majority has accepted the epoch.
    fn begin_synchronization(&mut self, now_ms: u64, effects: &mut Effects) {
        let majority = self.majority();
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        let learners = leading.learners.iter();
        let accepted: Vec<NodeId> = learners
            .filter(|(_, learner)| learner.progress > Progress::Connected)
            .map(|(node, _)| *node)
            .collect();
        if !leading.has_epoch || 1 + accepted.len() < majority {
            return;
        }
        leading.stage = Stage::Synchronization;
        self.storage.files.current_epoch = leading.epoch;
        self.write(Written::History(self.storage.files.last()), effects);
        for node in accepted {
            self.synchronize(node, effects);
        }
        self.log_state(effects);
        self.begin_to_serve(now_ms, effects);
    }

    /// Notes that the leader's own disk has its history, which may let it take clients.
    pub(super) fn on_history_written(&mut self, now_ms: u64, effects: &mut Effects) {
        if let Phase::Leading(leading) = &mut self.phase {
            leading.has_history = true;
            self.begin_to_serve(now_ms, effects);
        }
    }

    fn on_learner_synchronized(&mut self, from: NodeId, now_ms: u64, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        effects.log(format!(
            "LearnerHandler: Received NEWLEADER-ACK message from {}",
            from.number()
        ));
        if let Some(learner) = leading.learners.get_mut(&from) {
            learner.progress = Progress::Synchronized;
        }
        match leading.stage {
            Stage::Broadcast => self.activate(from, effects),
            Stage::Discovery | Stage::Synchronization => self.begin_to_serve(now_ms, effects),
        }
    }

    /// Takes clients once a majority has the history.
    fn begin_to_serve(&mut self, now_ms: u64, effects: &mut Effects) {
        let synced = self.synced_followers();
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        let is_ready = leading.stage == Stage::Synchronization && leading.has_history;
        if !is_ready || synced.len() < usize::from(self.nodes) / 2 {
            return;
        }
        let first = Zxid::start_of(leading.epoch);
        effects.log(format!(
            "Leader: Have quorum of supporters, sids: [{}]; starting up and setting last processed zxid: {first}",
            server_list(self.node, &synced)
        ));
        effects.reach(Milestone::Established(leading.epoch));
        self.tree.zxid = first;
        self.vote.epoch = leading.epoch;
        leading.proposed = self.tree.clone();
        leading.stage = Stage::Broadcast;
        leading.next_half_ms = now_ms + TICK_MS / 2;
        // All sessions get their full timeout again: the leader does not know when it last heard from their clients.
        let sessions = self.tree.sessions();
        leading.expiries = sessions
            .map(|(session, timeout_ms)| (session, expiry_ms(now_ms, timeout_ms)))
            .collect();
        self.next_session = SessionId::first_at(self.node.number(), now_ms);
        self.log_state(effects);
        self.report_role(Role::Leader, Some(self.node), effects);
        effects.event(NodeEvent::Committed {
            index: self.tree.changes,
        });
        for node in synced {
            self.activate(node, effects);
        }
    }

    /// Lets a follower take clients.
    fn activate(&mut self, node: NodeId, effects: &mut Effects) {
        let Phase::Leading(leading) = &mut self.phase else {
            return;
        };
        if let Some(learner) = leading.learners.get_mut(&node) {
            learner.progress = Progress::Active;
            effects.log(format!(
                "LearnerHandler: Sending UPTODATE message to {}",
                node.number()
            ));
            effects.send(node, learner.connection, Body::UpToDate);
        }
    }
}
