//! What frames show of a node.

use std::rc::Rc;

use glassraft_base::text::tenths;
use glassraft_base::{Fact, KeyStore, Micros, NodeContents, NodeId, Wording, wording};
use glassraft_world::ListsDeadlines;

use super::message::Liveness;
use super::state::State;

/// What an agent with its server holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsulContents {
    /// The replicated state, as far as the server has applied the log.
    pub state: State,
    /// The leader that the server knows.
    pub leader: Option<NodeId>,
    /// Whether the server itself leads.
    pub is_leader: bool,
    /// When a follower last heard from a leader.
    pub last_contact_at: Option<Micros>,
    /// For a leader: when each session with a TTL ends, unless it is renewed.
    pub sessions_end_at: Vec<(String, Micros)>,
    /// The keys that cannot be locked yet, and until when.
    pub lock_delays: Vec<(String, Micros)>,
    /// Whether each node lives, as far as the agent knows.
    pub members: Vec<(NodeId, Liveness)>,
    /// The number of blocking queries that wait at this server.
    pub blocked_queries: usize,
}

impl ListsDeadlines for ConsulContents {
    type Key = Rc<str>;

    fn set_deadlines(&mut self, deadlines: impl Iterator<Item = (Rc<str>, Micros)>) {
        self.sessions_end_at = deadlines.map(|(id, at)| (id.to_string(), at)).collect();
    }

    /// Whether the contents are the same apart from their deadlines. States are compared only by their index.
    fn is_otherwise_same(&self, other: &Self) -> bool {
        let parts = |contents: &Self| {
            (
                contents.state.index,
                contents.leader,
                contents.is_leader,
                contents.last_contact_at,
                contents.blocked_queries,
            )
        };
        parts(self) == parts(other)
            && self.lock_delays == other.lock_delays
            && self.members == other.members
    }
}

impl NodeContents for ConsulContents {
    fn summary(&self) -> String {
        let role = if self.is_leader {
            "leader".to_owned()
        } else if let Some(leader) = self.leader {
            format!("follower of={leader}")
        } else {
            "no leader".to_owned()
        };
        let state = &self.state;
        format!(
            "{role} index={} keys={} sessions={}",
            state.index,
            state.keys.len(),
            state.sessions.len()
        )
    }

    fn facts(&self, max: usize) -> Vec<Fact> {
        let State {
            keys,
            sessions,
            catalog,
            ..
        } = &self.state;
        let time = |at: Micros| Wording::Amount(tenths(at));
        let mut facts: Vec<Fact> = keys
            .iter()
            .take(max)
            .map(|(key, entry)| {
                let value = match entry.session {
                    Some(_) => wording!("{value} (locked)", value = entry.value.to_string()),
                    None => entry.value.to_string().into(),
                };
                Fact::new(wording!("Keys"), &**key, value)
            })
            .collect();
        let delays = self.lock_delays.iter().take(max);
        facts.extend(delays.map(|(key, at)| {
            let value = wording!("until {time}", time = time(*at));
            Fact::new(wording!("Lock delays"), &**key, value)
        }));
        facts.extend(sessions.values().take(max).map(|session| {
            let mut ends = self.sessions_end_at.iter();
            let node = session.node.to_string();
            let value = match ends.find(|(id, _)| *id == session.id) {
                Some((_, at)) => wording!("on {node} until {time}", node = node, time = time(*at)),
                None => wording!("on {node}", node = node),
            };
            Fact::new(wording!("Sessions"), &session.id[..8], value)
        }));
        let services = catalog.services.iter().take(max);
        facts.extend(services.map(|((node, id), service)| {
            let port = service.port.to_string();
            Fact::new(
                wording!("Services"),
                wording!(
                    "{name} on {node}",
                    name = id.to_string(),
                    node = node.to_string()
                ),
                wording!("port {port}", port = port),
            )
        }));
        let checks = catalog.checks.iter().take(max);
        facts.extend(checks.map(|((node, id), check)| {
            let name = wording!(
                "{name} on {node}",
                name = id.to_string(),
                node = node.to_string()
            );
            Fact::new(wording!("Checks"), name, check.status.name())
        }));
        let leader = self.leader.map_or(wording!("none"), Wording::from);
        let contact = self.last_contact_at.map_or("-".into(), time);
        facts.extend([
            Fact::new(wording!("Server"), wording!("leader"), leader),
            Fact::new(
                wording!("Server"),
                wording!("index"),
                self.state.index.to_string(),
            ),
            Fact::new(wording!("Server"), wording!("last contact"), contact),
        ]);
        facts
    }

    fn key_store(&self) -> Option<&dyn KeyStore> {
        Some(&self.state.keys)
    }

    fn value(&self, key: &str) -> Option<String> {
        Some(self.state.keys.get(key)?.value.to_string())
    }

    /// Whether the leader has registered all nodes that have not failed, and the server has applied that.
    fn is_ready(&self) -> bool {
        self.leader.is_some()
            && self.members.iter().all(|(node, liveness)| {
                *liveness == Liveness::Failed
                    || self
                        .state
                        .catalog
                        .nodes
                        .contains_key(node.to_string().as_str())
            })
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        let other: &dyn std::any::Any = other;
        other.downcast_ref() == Some(self)
    }
}
