//! What frames show of a server.

use std::cmp::Reverse;

use glassraft_base::text::tenths;
use glassraft_base::{Fact, KeyStore, LocalTime, Micros, NodeContents, NodeId, Wording, wording};
use glassraft_world::{LazyContents, ListsDeadlines};

use super::ids::SessionId;
use super::server::Server;
use super::tree::{DataTree, Lifetime};
use super::watches::Watches;

/// What a server holds.
#[derive(Clone, Debug, PartialEq)]
pub struct ZooKeeperContents {
    /// The server's phase, as its log names it: `following - broadcast`.
    pub state: String,
    /// Whether the server takes clients.
    pub is_serving: bool,
    /// The epoch of the last leader whose history the server has.
    pub epoch: u64,
    /// The nodes and the sessions after the last change ([`DataTree::zxid`]).
    pub tree: DataTree,
    /// The watches of the server's clients.
    pub watches: Watches,
    /// The sessions of the server's clients.
    pub clients: Vec<SessionId>,
    /// When each session expires, in virtual time. Only the leader knows it.
    pub expiries: Vec<(SessionId, Micros)>,
    /// The followers that have the leader's history; empty unless the server leads.
    pub synced_followers: Vec<NodeId>,
}

impl ZooKeeperContents {
    pub(super) fn of(server: &Server, time: &LocalTime) -> LazyContents<Self> {
        let unlisted = Self {
            state: server.state(),
            is_serving: server.is_serving(),
            epoch: server.storage.files.current_epoch,
            expiries: Vec::new(),
            tree: server.tree.clone(),
            watches: server.watches.clone(),
            clients: server.connected_sessions(),
            synced_followers: server.synced_followers(),
        };
        LazyContents::new(unlisted, server.expiries(), *time)
    }
}

impl ListsDeadlines for ZooKeeperContents {
    type Key = SessionId;

    /// A session is shown once its creation is committed.
    fn lists(&self, session: &SessionId) -> bool {
        self.tree.session(*session).is_some()
    }

    fn set_deadlines(&mut self, deadlines: impl Iterator<Item = (SessionId, Micros)>) {
        self.expiries = deadlines.collect();
    }

    /// Whether the contents are the same apart from their deadlines. Trees are compared only by their last change.
    fn is_otherwise_same(&self, other: &Self) -> bool {
        let position = |contents: &Self| (contents.tree.zxid(), contents.tree.changes);
        position(self) == position(other)
            && (&self.state, self.epoch, &self.clients)
                == (&other.state, other.epoch, &other.clients)
            && self.synced_followers == other.synced_followers
            && self.watches == other.watches
    }
}

impl NodeContents for ZooKeeperContents {
    fn summary(&self) -> String {
        let nodes = self.tree.len();
        let sessions = self.tree.session_count();
        let state = &self.state;
        let zxid = self.tree.zxid();
        format!("{state} zxid={zxid} nodes={nodes} sessions={sessions}")
    }

    fn facts(&self, max: usize) -> Vec<Fact> {
        let nodes = self
            .tree
            .iter()
            .filter(|(path, _)| ***path != *"/" && !path.starts_with("/zookeeper"));
        let mut facts: Vec<Fact> = nodes
            .take(max)
            .map(|(path, node)| {
                let data = node.data.as_deref().unwrap_or_default();
                let group = match node.lifetime {
                    Lifetime::Ephemeral(_) => wording!("Ephemeral"),
                    Lifetime::Persistent | Lifetime::Container => wording!("Znodes"),
                };
                Fact::new(group, &**path, &*String::from_utf8_lossy(data))
            })
            .collect();
        // Persistent ones first, and then those that end with a session.
        facts.sort_by_key(|fact| Reverse(fact.group.to_string()));
        let sessions = self.tree.sessions().take(max);
        facts.extend(sessions.map(|(session, _)| {
            let expiry = self
                .expiries
                .iter()
                .find(|(one, _)| *one == session)
                .map(|(_, at)| Wording::Amount(tenths(*at)));
            let value = match (self.clients.contains(&session), expiry) {
                (true, Some(time)) => wording!("connected, until {time}", time = time),
                (true, None) => wording!("connected"),
                (false, Some(time)) => wording!("until {time}", time = time),
                (false, None) => "".into(),
            };
            Fact::new(wording!("Sessions"), session.to_string(), value)
        }));
        let watches = self
            .watches
            .on_data()
            .map(|watch| (watch, wording!("data")))
            .chain(
                self.watches
                    .on_children()
                    .map(|watch| (watch, wording!("children"))),
            );
        facts.extend(watches.take(max).map(|((path, session, _), what)| {
            let name = wording!(
                "{path} (session {session})",
                path = path.to_string(),
                session = session.to_string()
            );
            Fact::new(wording!("Watches"), name, what)
        }));
        facts.extend([
            Fact::new(
                wording!("Server"),
                wording!("state"),
                self.state.split(' ').next().unwrap_or_default(),
            ),
            Fact::new(wording!("Server"), "zxid", self.tree.zxid().to_string()),
            Fact::new(
                wording!("Server"),
                wording!("epoch"),
                self.epoch.to_string(),
            ),
        ]);
        facts
    }

    fn key_store(&self) -> Option<&dyn KeyStore> {
        Some(&self.tree)
    }

    fn value(&self, path: &str) -> Option<String> {
        let data = self.tree.get(path)?.data.as_deref().unwrap_or_default();
        Some(String::from_utf8_lossy(data).into_owned())
    }

    fn is_ready(&self) -> bool {
        self.is_serving
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        let other: &dyn std::any::Any = other;
        other.downcast_ref() == Some(self)
    }
}
