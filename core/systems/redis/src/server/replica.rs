//! The replica's side of the replication.

use crate::address::{self, Process};
use crate::effects::Effects;
use crate::long_id::LongId;
use crate::message::{Body, CommandLine, FullSync};
use glassraft_base::{Change, NodeId};
use glassraft_world::Milestone;

use super::replication::Link;
use super::state::Server;

/// The pause between two attempts to connect, and between two acknowledgements.
const PERIOD_MS: u64 = 1_000;

impl Server {
    /// Connects to the primary, acknowledges what has come from it, and notices its silence.
    pub(super) fn follow_primary(&mut self, now_ms: u64, effects: &mut Effects) {
        let timeout_ms = PERIOD_MS * self.config.number("repl-timeout");
        let offset = self.replication.offset;
        let Some(primary) = &mut self.replication.primary else {
            return;
        };
        let node = primary.node;
        match &mut primary.link {
            Link::Down { retry_at_ms, .. } if *retry_at_ms <= now_ms => {
                self.connect_to_primary(now_ms, effects);
            }
            Link::Up {
                heard_at_ms,
                acked_at_ms,
            } => {
                if now_ms.saturating_sub(*heard_at_ms) > timeout_ms {
                    effects.log("MASTER timeout: no data nor PING received...");
                    effects.send(node, Process::Server, Body::Closed);
                    self.lose_primary(now_ms, effects);
                } else if now_ms >= *acked_at_ms + PERIOD_MS {
                    *acked_at_ms = now_ms;
                    effects.send(node, Process::Server, Body::Ack { offset });
                }
            }
            Link::Connecting { since_ms } if now_ms.saturating_sub(*since_ms) > timeout_ms => {
                effects.log("Timeout connecting to the MASTER...");
                self.lose_primary(now_ms, effects);
            }
            Link::Down { .. } | Link::Connecting { .. } => {}
        }
    }

    pub(super) fn connect_to_primary(&mut self, now_ms: u64, effects: &mut Effects) {
        let Some(primary) = &mut self.replication.primary else {
            return;
        };
        let node = primary.node;
        primary.link = Link::Connecting { since_ms: now_ms };
        effects.log(format!("Connecting to MASTER {}", address::server(node)));
        effects.log("MASTER <-> REPLICA sync started");
        effects.send(node, Process::Server, Body::Connect);
    }

    /// Handles a message between primary and replica.
    pub(super) fn deliver_replication(
        &mut self,
        from: NodeId,
        body: Body,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        match body {
            Body::Connect => effects.send(from, Process::Server, Body::Connected),
            Body::Sync {
                history,
                from: offset,
            } => {
                self.accept_replica(from, history, offset, now_ms, effects);
            }
            Body::Ack { offset } => self.acknowledge(from, offset, now_ms, effects),
            Body::Closed => self.on_closed(from, now_ms, effects),
            // All other messages are ignored unless they come from the present primary.
            _ if self
                .replication
                .primary
                .as_ref()
                .map(|primary| primary.node)
                != Some(from) => {}
            Body::Connected => {
                effects.log("Master replied to PING, replication can continue...");
                let history = self.replication.history;
                let from_offset = self.replication.offset;
                effects.log(format!(
                    "Trying a partial resynchronization (request {history}:{}).",
                    from_offset + 1
                ));
                let request = Body::Sync {
                    history,
                    from: from_offset,
                };
                effects.send(from, Process::Server, request);
            }
            Body::Continue { history, epoch } => {
                effects.reach(Milestone::PartiallyResynchronised(from));
                self.continue_history(history, epoch, now_ms, effects);
            }
            Body::FullSync(sync) => {
                effects.reach(Milestone::FullyResynchronised(from));
                self.copy_all(*sync, now_ms, effects);
            }
            Body::Stream { after, commands } => {
                self.copy_stream(after, &commands, now_ms, effects);
            }
            // `deliver` has handled the first four, and only sentinels get the others.
            Body::Ping
            | Body::Info
            | Body::Hello(_)
            | Body::ReplicaOf { .. }
            | Body::Pong
            | Body::Report(_)
            | Body::HelloFrom(_)
            | Body::AskVote { .. }
            | Body::Vote(_) => {}
        }
    }

    fn on_closed(&mut self, from: NodeId, now_ms: u64, effects: &mut Effects) {
        if self.replication.replicas.remove(&from).is_some() {
            let address = address::server(from);
            effects.log(format!("Connection with replica {address} lost."));
        }
        let Some(primary) = &self.replication.primary else {
            return;
        };
        if primary.node != from {
            return;
        }
        match primary.link {
            Link::Up { .. } => {
                effects.log("Connection with master lost.");
                effects.log("Caching the disconnected master state.");
                effects.log(format!("Reconnecting to MASTER {}", address::server(from)));
                self.lose_primary(now_ms, effects);
            }
            Link::Connecting { .. } => {
                effects.log("Error condition on socket for SYNC: Connection refused");
                self.lose_primary(now_ms, effects);
            }
            Link::Down { .. } => {}
        }
    }

    fn lose_primary(&mut self, now_ms: u64, effects: &mut Effects) {
        if let Some(primary) = &mut self.replication.primary {
            let was_up = matches!(primary.link, Link::Up { .. });
            let retry_ms = if was_up { 0 } else { PERIOD_MS };
            primary.link = Link::Down {
                since_ms: now_ms,
                retry_at_ms: now_ms + retry_ms,
            };
            if was_up {
                primary.lost_at_ms = Some(now_ms);
                self.report_role(effects);
            }
        }
    }

    fn set_link_up(&mut self, now_ms: u64, effects: &mut Effects) {
        if let Some(primary) = &mut self.replication.primary {
            primary.link = Link::Up {
                heard_at_ms: now_ms,
                acked_at_ms: 0,
            };
        }
        self.report_role(effects);
    }

    fn continue_history(
        &mut self,
        history: LongId,
        epoch: u64,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        effects.log("Successful partial resynchronization with master.");
        let replication = &mut self.replication;
        if history != replication.history {
            effects.log(format!("Master replication ID changed to {history}"));
            replication.former = Some((replication.history, replication.offset));
            replication.history = history;
            self.end_history(effects);
        }
        effects.log("MASTER <-> REPLICA sync: Master accepted a Partial Resynchronization.");
        self.epoch = epoch;
        self.set_link_up(now_ms, effects);
    }

    fn copy_all(&mut self, sync: FullSync, now_ms: u64, effects: &mut Effects) {
        let FullSync {
            history,
            offset,
            data,
            writes,
            epoch,
        } = sync;
        let keys = data.len();
        effects.log(format!("Full resync from master: {history}:{offset}"));
        effects.log("Discarding previously cached master state.");
        effects.log("MASTER <-> REPLICA sync: Flushing old data");
        self.end_history(effects);
        self.replication.restart_at(history, offset);
        self.epoch = epoch;
        self.replace_data(data, writes, effects);
        // A replica keeps the file that it was sent.
        self.saved = Some(self.save());
        effects.log(format!(
            "Done loading RDB, keys loaded: {keys}, keys expired: 0."
        ));
        effects.log("MASTER <-> REPLICA sync: Finished with success");
        self.set_link_up(now_ms, effects);
    }

    /// Disconnects the replicas of this server: they do not know its new history.
    fn end_history(&mut self, effects: &mut Effects) {
        if self.behaviour.has(Change::RedisKeptReplicas) {
            let primary = self.replication.primary.as_ref();
            if let Some(node) = primary.map(|primary| primary.node) {
                // The primary may have been a replica of this server, but has closed that connection itself.
                self.replication.replicas.remove(&node);
            }
            self.disconnect_replicas(effects);
        }
    }

    /// Executes the commands of the primary, unless some before them are missing.
    fn copy_stream(
        &mut self,
        after: u64,
        commands: &[CommandLine],
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let link = self
            .replication
            .primary
            .as_mut()
            .map(|primary| &mut primary.link);
        let Some(Link::Up { heard_at_ms, .. }) = link else {
            // The message belongs to an earlier connection.
            return;
        };
        *heard_at_ms = now_ms;
        if after != self.replication.offset {
            // A part of the stream was taken out, which breaks the connection.
            effects.log("Connection with master lost.");
            self.lose_primary(now_ms, effects);
            return;
        }
        for command in commands {
            self.replication.append(command.clone(), self.behaviour);
            let is_question = command.first().is_some_and(|name| &name[..] == b"REPLCONF");
            if is_question && let Some(primary) = &self.replication.primary {
                let offset = self.replication.offset;
                effects.send(primary.node, Process::Server, Body::Ack { offset });
            }
            self.copy_command(command, now_ms, effects);
        }
    }
}
