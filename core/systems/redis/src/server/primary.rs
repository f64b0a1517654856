//! The primary's side of the replication.

use bytes::Bytes;

use crate::address::{self, Process};
use crate::effects::Effects;
use crate::long_id::LongId;
use crate::message::{Body, CommandLine, FullSync, Hello};
use glassraft_base::{Change, NodeId};
use glassraft_world::Milestone;

use super::replication::{Link, Replica};
use super::state::Server;

impl Server {
    /// Pings replicas, drops silent ones, and sends all data to those that wait for it.
    pub(super) fn serve_replicas(&mut self, now_ms: u64, effects: &mut Effects) {
        let ping_ms = 1_000 * self.config.number("repl-ping-replica-period");
        let has_replicas = !self.replication.replicas.is_empty();
        if !self.is_replica() && has_replicas && now_ms >= self.replication.last_ping_ms + ping_ms {
            self.replication.last_ping_ms = now_ms;
            self.feed(vec![Bytes::from_static(b"PING")]);
        }
        self.drop_silent_replicas(now_ms, effects);
        self.send_all_data(now_ms, effects);
    }

    /// How many replicas count towards `min-replicas-to-write`; `None` if that rule is turned off.
    pub(super) fn good_replicas(&self, now_ms: u64) -> Option<usize> {
        if self.config.number("min-replicas-to-write") == 0 {
            return None;
        }
        let mut max_lag_ms = 1_000 * self.config.number("min-replicas-max-lag");
        if self.behaviour.has(Change::RedisSettingSpellings) {
            if max_lag_ms == 0 {
                return None;
            }
            // Redis measures the lag in whole seconds, so acknowledgements that are about a second apart meet a limit of 1.
            max_lag_ms = max_lag_ms.max(1_999);
        }
        Some(self.replication.count_good(now_ms, max_lag_ms))
    }

    fn drop_silent_replicas(&mut self, now_ms: u64, effects: &mut Effects) {
        let timeout_ms = 1_000 * self.config.number("repl-timeout");
        self.replication.replicas.retain(|node, replica| {
            let is_silent = replica.waits_since_ms.is_none()
                && now_ms.saturating_sub(replica.acked_at_ms) > timeout_ms;
            if is_silent {
                let address = address::server(*node);
                effects.log(format!(
                    "Disconnecting timedout replica (streaming sync): {address}"
                ));
                effects.send(*node, Process::Server, Body::Closed);
            }
            !is_silent
        });
    }

    /// Sends all data to the replicas that need it, once the first has waited for others to come.
    fn send_all_data(&mut self, now_ms: u64, effects: &mut Effects) {
        let delay_ms = 1_000 * self.config.number("repl-diskless-sync-delay");
        let replicas = self.replication.replicas.values();
        let first = replicas.filter_map(|replica| replica.waits_since_ms).min();
        if first.is_none_or(|since_ms| now_ms < since_ms + delay_ms) {
            return;
        }
        effects.log("Starting BGSAVE for SYNC with target: replicas sockets");
        // What was written before belongs to the copy.
        self.flush_stream(effects);
        let sync = FullSync {
            history: self.replication.history,
            offset: self.replication.offset,
            data: self.data.clone(),
            writes: self.writes,
            epoch: self.epoch,
        };
        for (node, replica) in &mut self.replication.replicas {
            if replica.waits_since_ms.take().is_some() {
                replica.acked_at_ms = now_ms;
                replica.is_loading = true;
                effects.reach(Milestone::FullCopySent(*node));
                let sync = Box::new(sync.clone());
                effects.send(*node, Process::Server, Body::FullSync(sync));
            }
        }
    }

    /// Takes a replica that asks for everything after an offset.
    pub(super) fn accept_replica(
        &mut self,
        node: NodeId,
        history: LongId,
        from: u64,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        let address = address::server(node);
        if self.is_replica() && !self.has_link() {
            // A replica without a link to its own primary cannot serve others (`NOMASTERLINK`).
            effects.send(node, Process::Server, Body::Closed);
            return;
        }
        effects.log(format!("Replica {address} asks for synchronization"));
        let missing = self.missing_part(history, from, effects);
        let is_online = missing.is_some();
        if !is_online && !std::mem::replace(&mut self.replication.has_backlog, true) {
            self.replication.history = self.draw_id();
            self.replication.former = None;
            effects.log(format!(
                "Replication backlog created, my new replication IDs are '{}' and '{}'",
                self.replication.history,
                LongId::NONE
            ));
        }
        let replica = Replica {
            waits_since_ms: (!is_online).then_some(now_ms),
            is_loading: false,
            acked: from,
            acked_at_ms: now_ms,
        };
        // `missing` includes what the other replicas have not been sent yet. Flushing first keeps the new replica from getting it twice.
        self.flush_stream(effects);
        self.replication.replicas.insert(node, replica);
        if let Some(commands) = missing {
            let bytes = self.replication.offset - from;
            effects.log(format!(
                "Partial resynchronization request from {address} accepted. Sending {bytes} bytes of \
                 backlog starting from offset {}.",
                from + 1
            ));
            let accepted = Body::Continue {
                history: self.replication.history,
                epoch: self.epoch,
            };
            effects.send(node, Process::Server, accepted);
            let stream = Body::Stream {
                after: from,
                commands,
            };
            effects.send(node, Process::Server, stream);
        } else {
            effects.reach(Milestone::FullCopyNeeded(node));
        }
    }

    /// What a replica has missed; `None` if it needs all data.
    fn missing_part(
        &self,
        history: LongId,
        from: u64,
        effects: &mut Effects,
    ) -> Option<Vec<CommandLine>> {
        let replication = &self.replication;
        if history != replication.history {
            match replication.former {
                Some((former, valid)) if former == history => {
                    if from > valid {
                        effects.log(format!(
                            "Partial resynchronization not accepted: Requested offset for second ID \
                             was {}, but I can reply up to {}",
                            from + 1,
                            valid + 1
                        ));
                        return None;
                    }
                }
                former => {
                    let former = former.map_or(LongId::NONE, |(former, _)| former);
                    effects.log(format!(
                        "Partial resynchronization not accepted: Replication ID mismatch (Replica \
                         asked for '{history}', my replication IDs are '{}' and '{former}')",
                        replication.history
                    ));
                    return None;
                }
            }
        }
        let missing = replication.since(from);
        if missing.is_none() {
            effects.log("Unable to partial resync with replica for lack of backlog.");
        }
        missing
    }

    /// Records how far a replica has come.
    pub(super) fn acknowledge(
        &mut self,
        node: NodeId,
        offset: u64,
        now_ms: u64,
        effects: &mut Effects,
    ) {
        if let Some(replica) = self.replication.replicas.get_mut(&node) {
            replica.acked = replica.acked.max(offset);
            replica.acked_at_ms = now_ms;
            if std::mem::take(&mut replica.is_loading) {
                let address = address::server(node);
                effects.log(format!("Synchronization with replica {address} succeeded"));
            }
        }
    }

    /// Passes on what a sentinel says to all sentinels, and to the replicas as any published message.
    pub(super) fn publish_hello(&mut self, hello: Hello, effects: &mut Effects) {
        for sentinel in NodeId::first(self.nodes) {
            if sentinel != hello.sentinel {
                effects.send(sentinel, Process::Sentinel, Body::HelloFrom(hello));
            }
        }
        if !self.is_replica() {
            self.feed(hello_command(&hello));
        }
    }

    fn has_link(&self) -> bool {
        let primary = self.replication.primary.as_ref();
        primary.is_some_and(|primary| matches!(primary.link, Link::Up { .. }))
    }
}

/// The command by which a sentinel publishes what it knows.
fn hello_command(hello: &Hello) -> Vec<Bytes> {
    let message = format!(
        "{},{},{},{},mymaster,{},{},{}",
        address::HOST,
        Process::Sentinel.port(hello.sentinel),
        crate::sentinel::id(hello.sentinel),
        hello.epoch,
        address::HOST,
        Process::Server.port(hello.primary),
        hello.primary_epoch
    );
    ["PUBLISH", "__sentinel__:hello", &message]
        .map(|word| Bytes::copy_from_slice(word.as_bytes()))
        .to_vec()
}
