//! What frames show of a node.

use glassraft_base::{Fact, KeyStore, NodeContents, NodeId, Wording, wording};

use super::data::Keyspace;
use super::long_id::LongId;
use super::sentinel::{Sentinel, Step};
use super::server::{Link, Server};

/// What the programs on a node hold.
#[derive(Clone, Debug, PartialEq)]
pub struct RedisContents {
    /// The server; `None` if a client has shut it down.
    pub server: Option<ServerContents>,
    pub sentinel: SentinelContents,
}

/// What a server holds.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerContents {
    /// The keys.
    pub data: Keyspace,
    /// Counts the changes of the data.
    pub data_version: u64,
    /// The identifier of the data's history.
    pub history: LongId,
    /// The length of the stream of commands so far, in bytes.
    pub offset: u64,
    /// The primary that the server follows; `None` for a primary.
    pub primary: Option<NodeId>,
    /// Whether the server is connected to its primary.
    pub is_link_up: bool,
    /// The connected replicas.
    pub replicas: Vec<ReplicaContents>,
}

/// A replica, as its primary knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaContents {
    pub node: NodeId,
    /// The offset that the replica has acknowledged.
    pub offset: u64,
    /// Whether the replica waits for a copy of all data.
    pub needs_all: bool,
}

/// What a sentinel knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SentinelContents {
    /// The newest epoch.
    pub epoch: u64,
    /// The known primary.
    pub primary: NodeId,
    /// Whether the sentinel gets no reply from the primary (`+sdown`).
    pub is_primary_down: bool,
    /// Whether enough sentinels agree that the primary is down (`+odown`).
    pub has_agreed: bool,
    /// The step of the sentinel's failover, if it runs one.
    pub failover: Option<Wording>,
    /// Whether the sentinel is in TILT mode, in which it does not trust its clock and does nothing.
    pub is_tilted: bool,
}

impl ServerContents {
    pub(super) fn of(server: &Server) -> Self {
        let replication = &server.replication;
        let primary = replication.primary.as_ref();
        let replicas = replication.replicas.iter();
        Self {
            data: server.data.clone(),
            data_version: server.data_version,
            history: replication.history,
            offset: replication.offset,
            primary: primary.map(|primary| primary.node),
            is_link_up: primary.is_some_and(|primary| matches!(primary.link, Link::Up { .. })),
            replicas: replicas
                .map(|(node, replica)| ReplicaContents {
                    node: *node,
                    offset: replica.acked,
                    needs_all: replica.waits_since_ms.is_some(),
                })
                .collect(),
        }
    }

    /// Whether two servers have the same contents. The keys are compared only by their version.
    fn is_same_as(&self, other: &Self) -> bool {
        (
            self.data_version,
            self.history,
            self.offset,
            self.primary,
            self.is_link_up,
        ) == (
            other.data_version,
            other.history,
            other.offset,
            other.primary,
            other.is_link_up,
        ) && self.replicas == other.replicas
    }
}

impl SentinelContents {
    pub(super) fn of(sentinel: &Sentinel) -> Self {
        let failover = sentinel.failover.as_ref();
        Self {
            epoch: sentinel.memory.epoch,
            primary: sentinel.memory.primary,
            is_primary_down: sentinel.is_primary_down(),
            has_agreed: sentinel.agreed_down_since_ms.is_some(),
            failover: failover.map(|failover| match failover.step {
                Step::WaitForVotes => wording!("waiting for votes"),
                Step::SelectReplica => wording!("selecting a replica"),
                Step::Promote | Step::WaitForPromotion => wording!("promoting a replica"),
                Step::Reconfigure => wording!("reconfiguring the other replicas"),
            }),
            is_tilted: sentinel.tilt_until_ms.is_some(),
        }
    }
}

impl RedisContents {
    /// Whether frames would show the same.
    pub(super) fn is_same_as(&self, other: &Self) -> bool {
        let is_same_server = match (&self.server, &other.server) {
            (Some(one), Some(other)) => one.is_same_as(other),
            (one, other) => one.is_none() && other.is_none(),
        };
        is_same_server && self.sentinel == other.sentinel
    }
}

impl NodeContents for RedisContents {
    fn summary(&self) -> String {
        let sentinel = &self.sentinel;
        let sentinel = format!(
            "sentinel epoch={} primary={}",
            sentinel.epoch, sentinel.primary
        );
        let Some(server) = &self.server else {
            return format!("no server, {sentinel}");
        };
        let role = match server.primary {
            None => format!("primary replicas={}", server.replicas.len()),
            Some(primary) => format!("replica of={primary} up={}", server.is_link_up),
        };
        let keys = server.data.len();
        let offset = server.offset;
        format!("{role} keys={keys} offset={offset}, {sentinel}")
    }

    fn facts(&self, max: usize) -> Vec<Fact> {
        let mut facts = Vec::new();
        if let Some(server) = &self.server {
            // Reading at time 0 includes expired keys, which a replica keeps until the primary deletes them.
            let keys = server.data.all_stored(0).take(max);
            facts.extend(keys.map(|(key, entry)| {
                let value = match entry.expires_at_ms {
                    Some(_) => wording!(
                        "{value} (expires)",
                        value = entry.value.to_value().to_string()
                    ),
                    None => entry.value.to_value().to_string().into(),
                };
                let name = String::from_utf8_lossy(key);
                Fact::new(wording!("Keys"), &*name, value)
            }));
            let role = match server.primary {
                None => wording!("primary"),
                Some(primary) if server.is_link_up => wording!("replica of {node}", node = primary),
                Some(primary) => wording!("replica, disconnected from {node}", node = primary),
            };
            facts.push(Fact::new(wording!("Server"), wording!("role"), role));
            let history = server.history.to_string();
            facts.push(Fact::new(
                wording!("Server"),
                wording!("replication ID"),
                &history[..8],
            ));
            facts.push(Fact::new(
                wording!("Server"),
                wording!("offset"),
                server.offset.to_string(),
            ));
        }
        let sentinel = &self.sentinel;
        let opinion = if sentinel.has_agreed {
            wording!("down, confirmed by a quorum")
        } else if sentinel.is_primary_down {
            wording!("down")
        } else {
            wording!("up")
        };
        let task = match &sentinel.failover {
            _ if sentinel.is_tilted => wording!("distrusting its clock (TILT)"),
            Some(step) => step.clone(),
            None => wording!("monitoring"),
        };
        facts.extend([
            Fact::new(
                wording!("Sentinel"),
                wording!("primary"),
                sentinel.primary.to_string(),
            ),
            Fact::new(wording!("Sentinel"), wording!("primary's status"), opinion),
            Fact::new(wording!("Sentinel"), wording!("activity"), task),
            Fact::new(
                wording!("Sentinel"),
                wording!("epoch"),
                sentinel.epoch.to_string(),
            ),
        ]);
        facts
    }

    fn key_store(&self) -> Option<&dyn KeyStore> {
        Some(&self.server.as_ref()?.data)
    }

    fn value(&self, key: &str) -> Option<String> {
        // Reading at time 0 includes expired keys.
        let entry = self.server.as_ref()?.data.stored(key.as_bytes(), 0)?;
        Some(entry.value.to_value().to_string())
    }

    fn is_ready(&self) -> bool {
        let server = self.server.as_ref();
        server.is_some_and(|server| server.primary.is_none() || server.is_link_up)
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        let other: &dyn std::any::Any = other;
        other.downcast_ref() == Some(self)
    }
}
