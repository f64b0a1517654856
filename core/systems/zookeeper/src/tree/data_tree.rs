//! The state that all servers copy.

use bytes::Bytes;
use glassraft_base::KeyStore;
use glassraft_world::{EntryIndexes, keys_changed};
use std::any::Any;
use std::rc::Rc;

use imbl::{OrdMap, OrdSet};

use crate::address;
use crate::ids::{SessionId, Zxid};

use super::znode::{Lifetime, Path, Znode};

/// All nodes and all sessions after a change. Copies share what does not change.
#[derive(Clone, Debug, PartialEq)]
pub struct DataTree {
    /// The nodes by their path.
    pub(super) nodes: OrdMap<Path, Rc<Znode>>,
    /// The timeouts of the open sessions, in ms.
    pub(super) sessions: OrdMap<SessionId, u64>,
    /// The ephemeral nodes of each session.
    pub(super) ephemerals: OrdSet<(SessionId, Path)>,
    /// The last change, or the start of the epoch of a leader without one.
    pub(crate) zxid: Zxid,
    /// The number of changes so far. It is the index of the last one in the log.
    pub(crate) changes: u64,
    /// The index in the log for each zxid.
    pub(super) indexes: EntryIndexes,
}

impl KeyStore for DataTree {
    fn keys_changed_since(&self, earlier: Option<&dyn Any>) -> Vec<Bytes> {
        let before = earlier.and_then(|store| store.downcast_ref::<Self>());
        let mut paths = keys_changed(before.map(|store| &store.nodes), &self.nodes, |path| {
            path.as_bytes()
        });
        // The root and the `/zookeeper` subtree belong to ZooKeeper itself.
        paths.retain(|path| {
            path != "/" && path != "/zookeeper" && !path.starts_with(b"/zookeeper/")
        });
        paths
    }

    fn written_at(&self, key: &str) -> Option<u64> {
        self.indexes.get(self.get(key)?.modified.0)
    }
}

impl DataTree {
    /// The tree of a new ensemble.
    pub(crate) fn new(servers: u8) -> Self {
        let mut tree = Self {
            nodes: OrdMap::new(),
            sessions: OrdMap::new(),
            ephemerals: OrdSet::new(),
            zxid: Zxid::default(),
            changes: 0,
            indexes: EntryIndexes::default(),
        };
        let configuration = address::configuration(servers);
        let nodes = [
            ("/", None),
            ("/zookeeper", None),
            ("/zookeeper/config", Some(configuration.into())),
            ("/zookeeper/quota", None),
        ];
        let paths = nodes.each_ref().map(|(path, _)| *path);
        for (path, data) in nodes {
            let node = Znode::new(data, Lifetime::Persistent, Zxid::default(), 0);
            tree.insert(path.into(), node);
        }
        // Sequential nodes are numbered by the children that clients have created.
        for path in paths {
            if let Some(node) = tree.nodes.get_mut(path).map(Rc::make_mut) {
                node.children_created = 0;
            }
        }
        tree
    }

    /// The node at a path.
    #[must_use]
    pub fn get(&self, path: &str) -> Option<&Znode> {
        self.nodes.get(path).map(|node| &**node)
    }

    /// All nodes, in the order of their paths.
    pub fn iter(&self) -> impl Iterator<Item = (&Path, &Znode)> {
        self.nodes.iter().map(|(path, node)| (path, &**node))
    }

    /// The number of nodes, the root and those below `/zookeeper` included.
    #[must_use]
    pub fn len(&self) -> usize {
        self.nodes.len()
    }

    /// Whether there is no node. There always is one.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.nodes.is_empty()
    }

    /// The open sessions with their timeouts in ms.
    pub fn sessions(&self) -> impl Iterator<Item = (SessionId, u64)> {
        self.sessions
            .iter()
            .map(|(session, timeout)| (*session, *timeout))
    }

    pub(crate) fn session_count(&self) -> usize {
        self.sessions.len()
    }

    /// The timeout of a session in ms; `None` if it is not open.
    #[must_use]
    pub fn session(&self, session: SessionId) -> Option<u64> {
        self.sessions.get(&session).copied()
    }

    /// The ephemeral nodes with their sessions.
    pub fn ephemerals(&self) -> impl Iterator<Item = (SessionId, &Path)> {
        self.ephemerals
            .iter()
            .map(|(session, path)| (*session, path))
    }

    /// The last change.
    #[must_use]
    pub fn zxid(&self) -> Zxid {
        self.zxid
    }

    /// A node and all below it, level by level.
    pub(crate) fn descendants(&self, path: &str) -> Vec<Path> {
        let Some((path, _)) = self.nodes.get_key_value(path) else {
            return Vec::new();
        };
        let mut found = vec![Rc::clone(path)];
        let mut place = 0;
        // The list is also the queue of a breadth-first search, which ends because the tree is finite.
        while let Some(parent) = found.get(place) {
            let prefix = parent.trim_end_matches('/').to_owned();
            let children = self.get(parent).map(|node| node.children.clone());
            let names = children.into_iter().flatten();
            found.extend(names.map(|name| Path::from(format!("{prefix}/{name}"))));
            place += 1;
        }
        found
    }

    /// The containers that have lost their last child.
    pub(crate) fn empty_containers(&self) -> Vec<Path> {
        let is_done = |node: &Znode| {
            let is_container = node.lifetime == Lifetime::Container;
            is_container && node.children_created > 0 && node.children.is_empty()
        };
        let done = self.iter().filter(|(_, node)| is_done(node));
        done.map(|(path, _)| Rc::clone(path)).collect()
    }
}
