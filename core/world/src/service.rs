//! The services that Maelstrom offers to programs, as events name them.

use std::rc::Rc;

use glassraft_base::Micros;

/// A store or a clock that programs address like a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    /// A linearizable key-value store.
    LinKv,
    /// A sequentially consistent key-value store.
    SeqKv,
    /// A key-value store whose copies keep the last write.
    LwwKv,
    /// A source of growing timestamps.
    LinTso,
}

impl Service {
    /// All variants, in the order in which they are shown.
    pub const ALL: [Self; 4] = [Self::LinKv, Self::SeqKv, Self::LwwKv, Self::LinTso];

    /// The address at which programs reach the service.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::LinKv => "lin-kv",
            Self::SeqKv => "seq-kv",
            Self::LwwKv => "lww-kv",
            Self::LinTso => "lin-tso",
        }
    }

    /// The service with this name.
    pub fn by_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|known| known.name() == name)
    }
}

/// A request of a node to a service, or the reply, at the moment in which it leaves.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceMessage {
    pub service: Service,
    pub line: Rc<str>,
    pub is_reply: bool,
    pub arrives_at: Micros,
    /// How stale a reply of `seq-kv` is, if it comes from a state in which its key had another value.
    pub stale: Option<Staleness>,
}

/// How old the state is that has answered a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Staleness {
    /// The key, as JSON.
    pub key: String,
    /// The key's value in that state, as JSON; `None` if it had none.
    pub seen: Option<String>,
    /// The key's current value.
    pub newest: String,
}
