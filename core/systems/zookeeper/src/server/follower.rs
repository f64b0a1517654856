//! A server that follows a leader: it connects, takes over the leader's history, and then logs and applies
//! what the leader sends.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::address;
use crate::effects::Effects;
use crate::ids::{SessionId, Zxid};
use crate::message::{Body, Start, Synchronization};
use crate::storage::{Written, entry};
use crate::tree::Change;
use glassraft_base::{NodeId, Role};
use glassraft_world::{Milestone, NodeEvent};

use super::state::{Following, INIT_LIMIT, Phase, SYNC_LIMIT, Server, Stage, TICK_MS};

/// How often a follower tries to connect, and the pause between two attempts.
const MAX_ATTEMPTS: u32 = 5;
const RETRY_MS: u64 = 100;

impl Following {
    /// When the follower gives up a silent leader.
    pub(super) fn deadline_ms(&self) -> u64 {
        let limit = match self.stage {
            Stage::Broadcast => SYNC_LIMIT,
            Stage::Discovery | Stage::Synchronization => INIT_LIMIT,
        };
        self.heard_ms + limit * TICK_MS
    }
}

impl Server {
    /// Follows the server that has won the election.
    pub(super) fn follow(&mut self, election_ms: u64, now_ms: u64, effects: &mut Effects) {
        self.phase = Phase::Following(Following {
            leader: self.vote.leader,
            stage: Stage::Discovery,
            connection: 0,
            connected_ms: now_ms,
            attempts: 0,
            retry_ms: None,
            heard_ms: now_ms,
            epoch: 0,
            touched: BTreeSet::new(),
            revalidating: BTreeMap::new(),
        });
        effects.log("state: following");
        self.report_role(Role::Follower, None, effects);
        effects.log(format!(
            "Follower: FOLLOWING - LEADER ELECTION TOOK - {election_ms} MS"
        ));
        self.log_state(effects);
        self.connect_to_leader(now_ms, effects);
    }

    pub(super) fn connect_to_leader(&mut self, now_ms: u64, effects: &mut Effects) {
        let accepted_epoch = self.storage.files.accepted_epoch;
        let connection = self.next_connection;
        if let Phase::Following(following) = &mut self.phase {
            self.next_connection += 1;
            following.connection = connection;
            following.connected_ms = now_ms;
            following.attempts += 1;
            following.retry_ms = None;
            let hello = Body::FollowerInfo { accepted_epoch };
            effects.send(following.leader, connection, hello);
        }
    }

    /// Handles a connection to the leader that is closed, or was refused because the leader does not lead yet.
    pub(super) fn on_leader_closed(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Following(following) = &mut self.phase else {
            return;
        };
        if following.stage == Stage::Discovery && following.attempts < MAX_ATTEMPTS {
            following.retry_ms = Some(now_ms + RETRY_MS);
        } else {
            effects.reach(Milestone::LeaderDisconnected(following.leader));
            self.leave_leader(now_ms, effects);
        }
    }

    /// Disconnects the clients, and looks for another leader.
    pub(super) fn leave_leader(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Following(following) = &self.phase else {
            return;
        };
        effects.log("Follower: Exception when following the leader");
        effects.log(format!(
            "Follower: Disconnected from leader (with address: {}). Was connected for {}ms. Sync state: {}",
            address::quorum_address(following.leader),
            now_ms - following.connected_ms,
            following.stage == Stage::Broadcast
        ));
        effects.send(following.leader, following.connection, Body::Closed);
        self.close_clients(effects);
        self.look_for_leader(now_ms, effects);
    }

    /// Handles a message on the connection to the leader.
    pub(super) fn on_leader_message(&mut self, body: Body, now_ms: u64, effects: &mut Effects) {
        let Phase::Following(following) = &mut self.phase else {
            return;
        };
        following.heard_ms = now_ms;
        let leader = following.leader;
        let connection = following.connection;
        match body {
            Body::Closed => self.on_leader_closed(now_ms, effects),
            Body::LeaderInfo { epoch } => self.accept_epoch(epoch, now_ms, effects),
            Body::Synchronize(sync) => self.take_history(leader, *sync, effects),
            Body::UpToDate => self.begin_to_follow(now_ms, effects),
            Body::Proposal(change) => self.on_proposal(change, now_ms, effects),
            Body::Commit { zxid } => {
                while self.tree.zxid < zxid && self.apply_next(now_ms, effects) {}
                if self.tree.zxid < zxid {
                    self.leave_leader(now_ms, effects);
                }
            }
            // The leader pings only followers that it has sent `UpToDate`, so that message was lost.
            Body::Ping if following.stage != Stage::Broadcast => {
                self.leave_leader(now_ms, effects);
            }
            Body::Ping => {
                let touched = std::mem::take(&mut following.touched).into_iter().collect();
                effects.send(leader, connection, Body::Pong(touched));
            }
            Body::Synced { session, xid } => self.on_synced_with_leader(session, xid, effects),
            Body::Revalidated { session, is_open } => {
                if let Some(client) = following.revalidating.remove(&session) {
                    self.end_connecting(client, session, is_open, now_ms, effects);
                }
            }
            // `deliver` has handled notifications, and only leaders get the other messages.
            Body::Notification(_)
            | Body::FollowerInfo { .. }
            | Body::AckEpoch { .. }
            | Body::AckNewLeader
            | Body::Ack { .. }
            | Body::Request(_)
            | Body::Sync { .. }
            | Body::Revalidate(_)
            | Body::Pong(_) => {}
        }
    }

    fn accept_epoch(&mut self, epoch: u64, now_ms: u64, effects: &mut Effects) {
        let files = &mut self.storage.files;
        if epoch < files.accepted_epoch {
            self.leave_leader(now_ms, effects);
            return;
        }
        files.accepted_epoch = epoch;
        if let Phase::Following(following) = &mut self.phase {
            following.epoch = epoch;
            self.write(Written::AcceptedEpoch, effects);
        }
    }

    /// Tells the leader how far this server's history goes, once the accepted epoch is on the disk.
    pub(super) fn tell_history(&mut self, effects: &mut Effects) {
        let epoch = self.storage.files.current_epoch;
        let zxid = self.tree.zxid;
        if let Phase::Following(following) = &mut self.phase {
            following.stage = Stage::Synchronization;
            let history = Body::AckEpoch { epoch, zxid };
            effects.send(following.leader, following.connection, history);
            self.log_state(effects);
        }
    }

    /// Takes over what the server lacks of the leader's history.
    fn take_history(&mut self, leader: NodeId, sync: Synchronization, effects: &mut Effects) {
        let zxid = sync.zxid;
        let mode = |name: &str| format!("state: following - synchronization - {name}");
        match sync.start {
            Start::Diff => {
                effects.log(format!("Learner: Getting a diff from the leader {zxid}"));
                if !sync.changes.is_empty() {
                    effects.reach(Milestone::ReceivedDiff(leader));
                }
                effects.log(mode("diff"));
            }
            Start::Trunc(last) => {
                effects.reach(Milestone::Truncated(leader));
                effects.log(mode("trunc"));
                effects.log(format!(
                    "Learner: Truncating log to get in sync with the leader {last}"
                ));
                self.truncate(self.storage.files.index_through(last), effects);
            }
            Start::Snap(tree) => {
                effects.reach(Milestone::ReceivedSnapshot(leader));
                effects.log(mode("snap"));
                effects.log(format!("Learner: Getting a snapshot from leader {zxid}"));
                effects.event(NodeEvent::LogReset {
                    before: tree.changes,
                });
                self.tree = tree.clone();
                self.storage.replace(tree);
            }
        }
        self.add_to_log(sync.changes, effects);
        self.log_state(effects);
        self.apply_rest_of_log();
        self.storage.files.current_epoch = sync.epoch;
        self.write(Written::History(self.storage.files.last()), effects);
    }

    /// Logs a proposal. If one before it is missing, the connection is of no use, and the server needs the
    /// leader's history again.
    fn on_proposal(&mut self, change: Rc<Change>, now_ms: u64, effects: &mut Effects) {
        let last = self.storage.files.last_zxid();
        let next = if last.epoch() == change.zxid.epoch() {
            last.next()
        } else {
            Zxid::start_of(change.zxid.epoch()).next()
        };
        match change.zxid.cmp(&next) {
            Ordering::Less => {}
            Ordering::Equal => self.append(change, effects),
            Ordering::Greater => self.leave_leader(now_ms, effects),
        }
    }

    /// Forgets the changes after an index.
    fn truncate(&mut self, last: u64, effects: &mut Effects) {
        self.storage.truncate(last);
        self.tree = self.storage.files.load();
        // Reporting the last remaining entry as appended again tells frames to drop all entries after it.
        effects.event(match self.storage.files.change(last) {
            Some(change) => NodeEvent::Appended {
                entries: [entry(last, change)].into_iter().collect(),
            },
            None => NodeEvent::LogReset { before: last },
        });
    }

    /// A majority has the leader's history, so the server takes clients.
    fn begin_to_follow(&mut self, now_ms: u64, effects: &mut Effects) {
        let Phase::Following(following) = &mut self.phase else {
            return;
        };
        following.stage = Stage::Broadcast;
        let leader = following.leader;
        self.vote.epoch = following.epoch;
        self.next_session = SessionId::first_at(self.node.number(), now_ms);
        effects.log("Learner: Learner received UPTODATE message");
        self.log_state(effects);
        self.report_role(Role::Follower, Some(leader), effects);
        effects.event(NodeEvent::Committed {
            index: self.tree.changes,
        });
    }
}
