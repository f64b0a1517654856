//! What clients with open streams do: hold a lock, wait for one, or watch a key.

use bytes::Bytes;

use glassraft_base::NodeId;
use glassraft_base::etcd_api::{KeyValue, lock_name};

use super::{Frame, NodeFrame, StreamFrame};

/// The maximum number of keys that are searched for the lock key of a lease.
const MAX_SEARCHED_KEYS: usize = 1_000;

/// How many of the newest streams at a node are searched for the holder of a lock.
const MAX_COMPARED_STREAMS: usize = 8;

/// What a client does with an open stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StreamUse {
    /// The client holds the lock of this name.
    Holds(Bytes),
    /// The client waits for the lock of this name.
    Queues(Bytes),
    /// The client keeps a lease alive.
    KeepsAlive,
    /// The client watches this key, or the keys from this one on.
    Watches(Bytes),
    /// The client's connection is broken, and it reconnects.
    Reconnects,
}

impl Frame {
    /// What a client with an open stream to a node does: one that has just moved there, or else the holder of a lock, or else the newest.
    #[must_use]
    pub fn stream_use(&self, node: NodeId) -> Option<StreamUse> {
        let arrived = self
            .moved_to(node)
            .and_then(|(call, _)| self.streams.get(&call));
        if let Some(found) = arrived.and_then(|stream| self.use_of(stream)) {
            return Some(found);
        }
        let at_node = self
            .streams
            .values()
            .rev()
            .filter(|stream| stream.node == node);
        let uses = at_node
            .filter_map(|stream| self.use_of(stream))
            .take(MAX_COMPARED_STREAMS);
        uses.min_by_key(|found| !matches!(found, StreamUse::Holds(_)))
    }

    fn use_of(&self, stream: &StreamFrame) -> Option<StreamUse> {
        if stream.is_broken {
            return Some(StreamUse::Reconnects);
        }
        if let Some(kept) = stream.leases.alive(self.at).next() {
            return Some(
                self.use_of_lease(kept.lease)
                    .unwrap_or(StreamUse::KeepsAlive),
            );
        }
        // A client that waits for a lock watches the key before its own.
        let mut watched = stream.watchers.iter().map(|watcher| &watcher.create.key);
        let key = watched.find(|key| !self.is_key_of_lock(key))?;
        Some(StreamUse::Watches(key.clone()))
    }

    fn is_key_of_lock(&self, key: &[u8]) -> bool {
        let mut versions = self.nodes.iter().filter_map(|node| node.keyspace.get(key));
        versions.any(|version| lock(&version.kv).is_some())
    }

    fn use_of_lease(&self, lease: i64) -> Option<StreamUse> {
        let running = self.nodes.iter().filter(|node| node.role().is_some());
        let node = running.max_by_key(|node| node.revision)?;
        let keys = node.keyspace.values().take(MAX_SEARCHED_KEYS);
        let mut kvs = keys.map(|version| &version.kv);
        let kv = kvs.find(|kv| kv.lease == lease && lock(kv).is_some())?;
        let name = Bytes::copy_from_slice(lock(kv)?);
        Some(if node.has_lock(&kv.key)? {
            StreamUse::Holds(name)
        } else {
            StreamUse::Queues(name)
        })
    }
}

impl NodeFrame {
    /// Whether the client that created a key has the lock, by this node's catalog: the oldest key in the queue
    /// has it. `None` if the key belongs to no lock.
    #[must_use]
    pub fn has_lock(&self, key: &[u8]) -> Option<bool> {
        let own = &self.keyspace.get(key)?.kv;
        let name = lock(own)?;
        let mut queue = self
            .keyspace
            .values()
            .map(|version| &version.kv)
            .filter(|kv| lock(kv) == Some(name));
        Some(queue.all(|kv| kv.create_revision >= own.create_revision))
    }
}

/// The name of the lock that a key belongs to. The key is named by its lease, and has no value.
fn lock(kv: &KeyValue) -> Option<&[u8]> {
    let name = lock_name(&kv.key)?;
    let is_named_by_lease = kv.key[name.len() + 1..] == *format!("{:x}", kv.lease).as_bytes();
    (is_named_by_lease && kv.value.is_empty()).then_some(name)
}
