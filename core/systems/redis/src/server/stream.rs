//! The stream of a server, and changes of its primary.

use bytes::Bytes;

use crate::address::{self, Process};
use crate::data::Keyspace;
use crate::effects::Effects;
use crate::message::Body;
use glassraft_base::{Change, NodeId, RequestId};
use glassraft_world::{Milestone, NodeEvent};

use super::replication::{Link, OWN_PARAMETERS, Primary};
use super::state::Server;

impl Server {
    /// Records a write of this primary: in the stream, and for frames.
    pub(super) fn record(
        &mut self,
        command: Vec<Bytes>,
        client: Option<RequestId>,
        effects: &mut Effects,
    ) {
        self.report_write(&command, client, effects);
        self.feed(command);
    }

    /// Adds a command to the stream.
    pub(super) fn feed(&mut self, command: Vec<Bytes>) {
        self.replication.append(command.into(), self.behaviour);
    }

    /// Sends what is new in the stream to the replicas.
    pub(super) fn flush_stream(&mut self, effects: &mut Effects) {
        let replication = &mut self.replication;
        if replication.sent == replication.offset {
            return;
        }
        let after = std::mem::replace(&mut replication.sent, replication.offset);
        let commands = replication.since(after).unwrap_or_default();
        let replicas = replication.replicas.iter();
        let online = replicas.filter(|(_, replica)| replica.waits_since_ms.is_none());
        for (node, _) in online {
            let commands = commands.clone();
            effects.send(*node, Process::Server, Body::Stream { after, commands });
        }
    }

    /// Follows another server, or none.
    pub(super) fn set_primary(
        &mut self,
        primary: Option<NodeId>,
        epoch: u64,
        who: &str,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let current = self.replication.primary.as_ref().map(|known| known.node);
        if current == primary {
            return;
        }
        self.epoch = self.epoch.max(epoch);
        match primary {
            None => self.become_primary(who, effects),
            Some(node) => self.become_replica(node, who, now_ms, effects),
        }
        if primary.is_none() || !self.behaviour.has(Change::RedisKeptReplicas) {
            self.disconnect_replicas(effects);
        }
        self.report_role(effects);
    }

    /// Lets the replicas of this server connect again, so that they learn of its new history.
    pub(super) fn disconnect_replicas(&mut self, effects: &mut Effects) {
        for replica in std::mem::take(&mut self.replication.replicas).into_keys() {
            effects.send(replica, Process::Server, Body::Closed);
        }
    }

    fn become_primary(&mut self, who: &str, effects: &mut Effects) {
        effects.reach(Milestone::Promoted);
        let id = self.draw_id();
        let replication = &mut self.replication;
        let primary = replication.primary.take();
        if primary.is_some_and(|primary| matches!(primary.link, Link::Up { .. })) {
            effects.log("Connection with master lost.");
        } else {
            effects.log("Discarding previously cached master state.");
        }
        let old = replication.history;
        let valid = replication.offset + 1;
        replication.former = Some((old, replication.offset));
        replication.history = id;
        effects.log(format!(
            "Setting secondary replication ID to {old}, valid up to offset: {valid}. New replication \
             ID is {id}"
        ));
        effects.log(format!("MASTER MODE enabled (user request from {who})"));
    }

    fn become_replica(&mut self, node: NodeId, who: &str, now_ms: u64, effects: &mut Effects) {
        let lost_at_ms = match &self.replication.primary {
            None => {
                effects.reach(Milestone::Demoted(node));
                effects.log(OWN_PARAMETERS);
                None
            }
            Some(old) if matches!(old.link, Link::Up { .. }) => {
                effects.log("Connection with master lost.");
                Some(now_ms)
            }
            Some(old) => old.lost_at_ms,
        };
        self.replication.primary = Some(Primary {
            node,
            lost_at_ms,
            link: Link::Down {
                since_ms: now_ms,
                retry_at_ms: now_ms,
            },
        });
        self.connect_to_primary(now_ms, effects);
        let address = address::server(node);
        effects.log(format!(
            "REPLICAOF {address} enabled (user request from {who})"
        ));
        self.refuse_blocked(effects);
    }

    /// Replaces all data by a copy of the primary's.
    pub(super) fn replace_data(&mut self, data: Keyspace, writes: u64, effects: &mut Effects) {
        self.data = data;
        self.data_version += 1;
        self.writes = writes;
        effects.event(NodeEvent::LogReset { before: writes });
    }
}
