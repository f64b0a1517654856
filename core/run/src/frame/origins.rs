//! Which entry of the log has written each value of a catalog.
//!
//! The stores of the other systems know this themselves. etcd's knows only revisions, so a frame notes the index of each.

use std::rc::Rc;
use std::sync::Arc;

use bytes::Bytes;
use glassraft_base::etcd_api::{Changes, Version};
use glassraft_base::{Contents, NodeId, Role};
use glassraft_redis::RedisContents;
use glassraft_world::raft_log::Subject;

use super::{Frame, NodeFrame};

/// The maximum number of deletions and changes of transactions that are noted for a member.
const MAX_UNNAMED: usize = 8;

impl Frame {
    pub(super) fn note_origins(&mut self, node: NodeId, index: u64, changes: &Changes) {
        let Some(last) = changes.last() else {
            return;
        };
        let revision = last.kv.mod_revision.unsigned_abs();
        let is_plain = changes.len() == 1 && !last.deleted;
        if is_plain && self.origins[node.index()].indexes.get(revision) == Some(index) {
            return;
        }
        let origins = &mut Rc::make_mut(&mut self.origins)[node.index()];
        origins.indexes.record(revision, index);
        if !is_plain {
            origins
                .unnamed
                .retain(|earlier| earlier.kv.mod_revision < last.kv.mod_revision);
            for version in changes.iter().take(MAX_UNNAMED) {
                origins.unnamed.push_front(Arc::clone(version));
            }
            origins.unnamed.truncate(MAX_UNNAMED);
        }
    }

    /// Copies the leader's record of which entry wrote each value, because a node that installs its snapshot gets the same values.
    pub(super) fn inherit_origins(&mut self, node: NodeId) {
        if let Some(leader) = self.node(node).and_then(|own| own.leader) {
            let origins = Rc::make_mut(&mut self.origins);
            origins[node.index()] = origins[leader.index()].clone();
        }
    }

    /// The index of the entry that has written a node's value of a key. It is unknown for the values of a backup.
    #[must_use]
    pub fn written_at(&self, node: &NodeFrame, key: &[u8]) -> Option<u64> {
        match &node.contents {
            Some(contents) => contents.key_store()?.written_at(str::from_utf8(key).ok()?),
            None => self.index_of_revision(node, node.keyspace.get(key)?.kv.mod_revision),
        }
    }

    /// The index of the entry that has made a revision in a node's catalog.
    #[must_use]
    pub fn index_of_revision(&self, node: &NodeFrame, revision: i64) -> Option<u64> {
        self.origins[node.node.index()]
            .indexes
            .get(revision.unsigned_abs())
    }

    /// The index of the entry that has deleted a key which the node lacks, if that was recent.
    #[must_use]
    pub fn deleted_at(&self, node: &NodeFrame, key: &[u8]) -> Option<u64> {
        if node.contents.is_none() {
            let last = self
                .unnamed_changes(node)
                .find(|version| version.kv.key == key);
            return self.index_of_revision(
                node,
                last.filter(|version| version.deleted)?.kv.mod_revision,
            );
        }
        let applied = node
            .newest_entries()
            .filter(|entry| entry.index() <= node.applied_index());
        let subjects = applied.map(|entry| (entry.index(), Subject::of_entry(entry)));
        // Only the first deletion after a write has had an effect.
        let mut deletion = None;
        for (index, subject) in subjects.filter(|(_, subject)| subject.written_key() == Some(key)) {
            if subject.value().is_some() {
                return deletion;
            }
            deletion = Some(index);
        }
        None
    }

    /// The keys that the newest revision has deleted, or changed together with others.
    #[must_use]
    pub fn keys_of_last_revision(&self) -> Vec<Bytes> {
        let changes = self.newest_catalog().into_iter().flat_map(|node| {
            self.unnamed_changes(node)
                .take_while(|version| version.kv.mod_revision == node.revision)
        });
        changes.map(|version| version.kv.key.clone()).collect()
    }

    fn unnamed_changes(&self, node: &NodeFrame) -> impl Iterator<Item = &Arc<Version>> {
        let all = self.origins[node.node.index()].unnamed.iter();
        all.filter(|version| version.kv.mod_revision <= node.revision)
    }

    /// Whether a node's value comes from an entry that is not known to be committed yet, so that it differs without being stale.
    /// A server of ZooKeeper applies its whole log when it starts.
    #[must_use]
    pub fn is_ahead(&self, node: &NodeFrame, key: &[u8]) -> bool {
        !is_redis(node)
            && self.written_at(node, key)
                > self.newest_catalog().map(|newest| newest.applied_index())
    }

    /// The node whose catalog has the newest committed state, with which the others are compared.
    #[must_use]
    pub fn newest_catalog(&self) -> Option<&Rc<NodeFrame>> {
        self.nodes
            .iter()
            .filter(|node| node.has_catalog())
            .max_by_key(|node| {
                // An old primary of Redis loses its writes, however many it has.
                let rank = is_redis(node).then(|| {
                    (
                        node.role().is_some(),
                        node.term,
                        node.role() == Some(Role::Leader),
                    )
                });
                (rank, node.applied_index(), node.role().is_some())
            })
    }
}

impl NodeFrame {
    /// Whether there is a catalog to show, unlike at a node that has been removed or has kept nothing.
    #[must_use]
    pub fn has_catalog(&self) -> bool {
        self.state != super::NodeState::Removed
            && !self.has_empty_disk()
            && self
                .contents
                .as_ref()
                .is_none_or(|contents| contents.key_store().is_some())
    }
}

fn is_redis(node: &NodeFrame) -> bool {
    node.contents
        .as_ref()
        .is_some_and(Contents::is::<RedisContents>)
}
