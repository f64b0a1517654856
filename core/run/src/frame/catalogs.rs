//! What a node has in its catalog, for pictures of several catalogs beside each other.

use std::borrow::Cow;

use glassraft_redis::RedisContents;
use glassraft_world::LazyContents;
use glassraft_zookeeper::ZooKeeperContents;

use super::NodeFrame;

impl NodeFrame {
    /// The value of a key in the node's catalog; of a node that is down, the value on its disk, or
    /// before it went down. `None` if it has no such key.
    #[must_use]
    pub fn held(&self, key: &[u8]) -> Option<Cow<'_, [u8]>> {
        match &self.contents {
            Some(contents) => {
                let key = std::str::from_utf8(key).ok()?;
                Some(contents.value(key)?.into_bytes().into())
            }
            None => Some(Cow::from(&self.keyspace.get(key)?.kv.value[..])),
        }
    }

    /// The index of the last entry whose change is in the catalog. Some systems apply an entry in
    /// the moment in which they learn that it is committed.
    #[must_use]
    pub fn applied_index(&self) -> u64 {
        match &self.contents {
            Some(_) if self.applied == 0 => self.commit,
            // For these, `applied` only says where the last snapshot ended.
            Some(own)
                if own.is::<RedisContents>() || own.is::<LazyContents<ZooKeeperContents>>() =>
            {
                self.commit.min(self.last_index()).max(self.applied)
            }
            _ => self.applied,
        }
    }
}
