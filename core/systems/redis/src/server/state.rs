//! A running server.

use std::collections::BTreeMap;

use bytes::Bytes;

use crate::data::Keyspace;
use crate::effects::Effects;
use crate::long_id::LongId;
use crate::message::{Body, Message};
use glassraft_base::{Behaviour, Change, NodeId, RequestId, Role};
use glassraft_world::raft_log::{Command, Effect, LogEntry};
use glassraft_world::{Milestone, NodeEvent};

use super::config::Config;
use super::replication::{Link, OWN_PARAMETERS, Replication};
use super::saved_files::Saved;
use super::session::Session;

#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(crate) node: NodeId,
    /// The number of nodes. Each runs a sentinel.
    pub(super) nodes: u8,
    pub(super) behaviour: Behaviour,
    pub(crate) run_id: LongId,
    pub(crate) data: Keyspace,
    /// Counts the changes of the data.
    pub(crate) data_version: u64,
    /// The number of writes in the data's history, which numbers them in frames.
    pub(crate) writes: u64,
    /// The epoch of the election that chose the server's primary, for frames.
    pub(crate) epoch: u64,
    pub(crate) config: Config,
    pub(crate) replication: Replication,
    pub(super) sessions: BTreeMap<RequestId, Session>,
    /// Draws the identifiers of new histories.
    next_id: u64,
    /// Orders waiting clients, and varies what is drawn by chance.
    pub(super) turns: u64,
    /// What was written to the disk since the node has last looked.
    pub(crate) saved: Option<Saved>,
    /// The number of writes since the data was last saved, and the time of that.
    unsaved_writes: u64,
    last_save_ms: u64,
    /// Whether a client has ended the program.
    pub(crate) is_shut_down: bool,
}

impl Server {
    /// Starts from what the disk has. `id` is different for each start of each server.
    pub(crate) fn start(
        (node, nodes, behaviour): (NodeId, u8, Behaviour),
        id: u64,
        saved: &Saved,
        now_ms: u64,
        effects: &mut Effects,
    ) -> Self {
        let server = Self {
            node,
            nodes,
            behaviour,
            run_id: LongId(id),
            data: saved.data.clone(),
            data_version: 0,
            writes: saved.writes,
            epoch: saved.epoch,
            config: saved.config.clone(),
            replication: Replication::new(LongId(id + 1), saved),
            sessions: BTreeMap::new(),
            next_id: id + 2,
            turns: 0,
            saved: None,
            unsaved_writes: 0,
            last_save_ms: now_ms,
            is_shut_down: false,
        };
        server.report_role(effects);
        if saved.position.is_some() && !saved.data.is_empty() {
            let keys = saved.data.len();
            effects.log(format!(
                "Done loading RDB, keys loaded: {keys}, keys expired: 0."
            ));
            if server.is_replica() {
                effects.log(OWN_PARAMETERS);
            }
        }
        if !server.is_replica() && now_ms > 0 {
            effects.reach(Milestone::StartedAsPrimary(server.data.len()));
        }
        effects.log("Ready to accept connections");
        server
    }

    /// Handles what is due ten times a second (`serverCron`).
    pub(crate) fn tick(&mut self, now_ms: u64, effects: &mut Effects) {
        self.expire_keys(now_ms, effects);
        self.serve_replicas(now_ms, effects);
        self.follow_primary(now_ms, effects);
        self.reply_to_waiting(now_ms, effects);
        self.end_blocked(now_ms, effects);
        self.flush_stream(effects);
        if self.unsaved_writes > 0 && self.behaviour.has(Change::RedisSavePoints) {
            self.save_if_due(now_ms, effects);
        }
    }

    /// Saves the data after so many changes in so much time, as the setting `save` says.
    fn save_if_due(&mut self, now_ms: u64, effects: &mut Effects) {
        let passed_s = now_ms.saturating_sub(self.last_save_ms) / 1_000;
        let points = self.config.save_points();
        let due = points
            .into_iter()
            .find(|(seconds, changes)| self.unsaved_writes >= *changes && passed_s > *seconds);
        if let Some((seconds, changes)) = due {
            effects.log(format!("{changes} changes in {seconds} seconds. Saving..."));
            self.save_to_disk(now_ms);
            effects.log("Background saving terminated with success");
        }
    }

    /// Handles a message of another server or of a sentinel.
    pub(crate) fn deliver(
        &mut self,
        from: NodeId,
        message: Message,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let Message {
            from: sender, body, ..
        } = message;
        match body {
            Body::Ping => effects.send(from, sender, Body::Pong),
            Body::Info => {
                let report = self.report(now_ms);
                effects.send(from, sender, Body::Report(Box::new(report)));
            }
            Body::Hello(hello) => self.publish_hello(hello, effects),
            Body::ReplicaOf { primary, epoch } => {
                let who = format!("'sentinel {}'", crate::sentinel::id(from));
                self.set_primary(primary, epoch, &who, now_ms, effects);
            }
            body => self.deliver_replication(from, body, now_ms, effects),
        }
        self.reply_to_waiting(now_ms, effects);
        self.flush_stream(effects);
    }

    /// Forgets a client that has disconnected.
    pub(crate) fn disconnect(&mut self, session: RequestId) {
        self.sessions.remove(&session);
    }

    pub(crate) fn is_replica(&self) -> bool {
        self.replication.primary.is_some()
    }

    /// Reports the role to frames.
    pub(super) fn report_role(&self, effects: &mut Effects) {
        let (role, leader) = match &self.replication.primary {
            None => (Role::Leader, Some(self.node)),
            Some(primary) => {
                let is_up = matches!(primary.link, Link::Up { .. });
                (Role::Follower, is_up.then_some(primary.node))
            }
        };
        effects.event(NodeEvent::Became {
            role,
            term: self.epoch,
            leader,
        });
    }

    /// Adds a write to the log that frames show. `client` is the program that has asked this server for it.
    pub(super) fn report_write(
        &mut self,
        command: &[Bytes],
        client: Option<RequestId>,
        effects: &mut Effects,
    ) {
        self.writes += 1;
        self.unsaved_writes += 1;
        self.data_version += 1;
        let words: Vec<_> = command
            .iter()
            .map(|word| String::from_utf8_lossy(word))
            .collect();
        let effect = match words[0].to_uppercase().as_str() {
            "SET" => Effect::Write,
            "DEL" => Effect::Deletion,
            _ => Effect::Other,
        };
        let entry = LogEntry::of_command(self.writes, self.epoch, Command::new(effect, &words));
        entry.note_client(client);
        self.data.note_write(self.writes, &command[1..]);
        effects.event(NodeEvent::Appended {
            entries: [entry].into_iter().collect(),
        });
        // The server waits for nothing else: neither for its disk nor for other servers.
        effects.event(NodeEvent::Synced {
            through: self.writes,
        });
        effects.event(NodeEvent::Committed { index: self.writes });
    }

    pub(super) fn draw_id(&mut self) -> LongId {
        self.next_id += 1;
        LongId(self.next_id)
    }

    pub(super) fn save_to_disk(&mut self, now_ms: u64) {
        self.saved = Some(self.save());
        self.unsaved_writes = 0;
        self.last_save_ms = now_ms;
    }

    /// What the disk would have after saving now.
    pub(crate) fn save(&self) -> Saved {
        let history = self.replication.history;
        Saved {
            data: self.data.clone(),
            position: Some((history, self.replication.offset)),
            writes: self.writes,
            ..self.settings()
        }
    }

    /// What a server without data keeps: its configuration file.
    pub(crate) fn settings(&self) -> Saved {
        Saved {
            config: self.config.clone(),
            primary: self
                .replication
                .primary
                .as_ref()
                .map(|primary| primary.node),
            epoch: self.epoch,
            ..Saved::default()
        }
    }

    /// Deletes the expired keys of a primary. Its replicas are told.
    pub(super) fn expire_keys(&mut self, now_ms: u64, effects: &mut Effects) {
        if self.is_replica() {
            return;
        }
        for key in self.data.expired(now_ms) {
            self.data.delete(&key);
            self.notify("expired", &key, effects);
            self.record(vec![Bytes::from_static(b"DEL"), key], None, effects);
        }
    }

    /// The time at which the server has to be called before its next tick.
    pub(crate) fn next_deadline(&self) -> Option<u64> {
        let waiting = self.sessions.values().filter_map(Session::deadline);
        let expiry = if self.is_replica() {
            None
        } else {
            self.data.next_expiry()
        };
        waiting.chain(expiry).min()
    }
}
