//! What Maelstrom's services answer (`github.com/jepsen-io/maelstrom/blob/main/doc/services.md`).

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use serde_json::Value;

use glassraft_base::NodeId;
use glassraft_world::{RandomStream, Service, Staleness};

use super::exact_json::{Exact, Fields};

/// How many changes a state of `seq-kv` can lack: Maelstrom keeps 32 states.
const MAX_BEHIND: usize = 31;

/// The maximum number of keys in a store.
const MAX_KEYS: usize = 262_144;

/// What a service answers.
pub(super) enum Reply {
    /// A confirmation of this type.
    Done(&'static str),
    Read(Exact),
    Timestamp(u64),
    Error(u32, String),
}

impl Reply {
    /// The body of the message that answers a request.
    pub(super) fn body(self, request: &Fields<'_>) -> String {
        let (kind, fields) = match self {
            Self::Done(kind) => (kind, String::new()),
            Self::Read(value) => ("read_ok", format!(r#""value":{value},"#)),
            Self::Timestamp(time) => ("ts_ok", format!(r#""ts":{time},"#)),
            Self::Error(code, text) => (
                "error",
                format!(r#""code":{code},"text":{},"#, Value::from(text)),
            ),
        };
        let id = request.json("msg_id");
        format!(r#"{{"type":"{kind}",{fields}"in_reply_to":{id}}}"#)
    }
}

/// The state of all services.
#[derive(Debug, Default)]
pub(super) struct Stores {
    linearizable: BTreeMap<String, Exact>,
    sequential: Sequential,
    /// The copies of `lww-kv`, of which Maelstrom has two.
    copies: [LastWrites; 2],
    timestamp: u64,
}

impl Stores {
    /// Executes the request of a node.
    pub(super) fn serve(
        &mut self,
        (service, node): (Service, NodeId),
        key: String,
        request: &Fields<'_>,
        random: &mut RandomStream,
    ) -> (Reply, Option<Staleness>) {
        let reply = match service {
            Service::LinTso if request.kind() == "ts" => {
                self.timestamp += 1;
                Reply::Timestamp(self.timestamp - 1)
            }
            Service::LinTso => error(NOT_SUPPORTED, "lin-tso knows only ts"),
            Service::LinKv => {
                let store = &mut self.linearizable;
                let (reply, written) = execute(request, store.get(&key), store.len(), true);
                store.extend(written.map(|value| (key, value)));
                reply
            }
            Service::SeqKv => return self.sequential.serve(node, key, request, random),
            Service::LwwKv => {
                let [source, merged, asked] = [(); 3].map(|()| random.below(2) as usize);
                if let Ok([from, into]) = self.copies.get_disjoint_mut([source, merged]) {
                    into.merge(from);
                }
                self.copies[asked].serve(key, request)
            }
        };
        (reply, None)
    }
}

const NOT_SUPPORTED: u32 = 10;
const UNAVAILABLE: u32 = 11;
const NO_SUCH_KEY: u32 = 20;
const OTHER_VALUE: u32 = 22;

fn error(code: u32, text: &str) -> Reply {
    Reply::Error(code, text.to_owned())
}

/// Executes a request on the value of its key, in a store with so many keys. Returns the reply, and what it writes.
fn execute(
    request: &Fields<'_>,
    value: Option<&Exact>,
    keys: usize,
    may_create: bool,
) -> (Reply, Option<Exact>) {
    let write = |reply: &'static str, field: &str| match value {
        None if keys >= MAX_KEYS => (error(UNAVAILABLE, "the store is full"), None),
        _ => (Reply::Done(reply), Some(request.value(field))),
    };
    let creates = may_create && request.json("create_if_not_exists") == "true";
    match (request.kind().as_str(), value) {
        ("read", Some(found)) => (Reply::Read(found.clone()), None),
        ("write", _) => write("write_ok", "value"),
        ("cas", Some(found)) if *found == request.value("from") => write("cas_ok", "to"),
        ("cas", Some(found)) => {
            let text = format!("current value {found} is not {}", request.value("from"));
            (error(OTHER_VALUE, &text), None)
        }
        ("cas", None) if creates => write("cas_ok", "to"),
        ("read" | "cas", None) => (error(NO_SUCH_KEY, "key does not exist"), None),
        _ => (
            error(NOT_SUPPORTED, "a store knows read, write and cas"),
            None,
        ),
    }
}

/// A store in which all nodes see the changes in one order, each at its own pace.
#[derive(Debug, Default)]
struct Sequential {
    values: BTreeMap<String, Exact>,
    /// The last changes, newest first: the key, and its value before.
    undo: VecDeque<(String, Option<Exact>)>,
    changes: usize,
    /// How many changes each node has seen.
    seen: BTreeMap<NodeId, usize>,
}

impl Sequential {
    /// Executes a request on a random state that is not older than the last one that its node has seen. A request that would
    /// change that state runs on the newest state instead.
    fn serve(
        &mut self,
        node: NodeId,
        key: String,
        request: &Fields<'_>,
        random: &mut RandomStream,
    ) -> (Reply, Option<Staleness>) {
        let seen = self.seen.entry(node).or_default();
        let most = (self.changes - *seen).min(MAX_BEHIND);
        let behind = random.below(u32::try_from(most).unwrap_or(0) + 1) as usize;
        let newest = self.values.get(&key);
        let undone = self.undo.iter().take(behind).rfind(|(of, _)| *of == key);
        let old = undone.map_or(newest, |(_, before)| before.as_ref());
        let (old_reply, change) = execute(request, old, self.values.len(), true);
        if change.is_none() || change.as_ref() == old {
            *seen = self.changes - behind;
            let stale = if old != newest {
                newest.map(|value| Staleness {
                    key,
                    seen: old.map(Exact::to_string),
                    newest: value.to_string(),
                })
            } else {
                None
            };
            return (old_reply, stale);
        }
        let (reply, written) = execute(request, newest, self.values.len(), true);
        let before = newest.cloned();
        self.values
            .extend(written.map(|value| (key.clone(), value)));
        self.undo.push_front((key, before));
        self.undo.truncate(MAX_BEHIND);
        self.changes += 1;
        *seen = self.changes;
        (reply, None)
    }
}

/// A copy of `lww-kv`. Each value has the time of a Lamport clock.
#[derive(Debug, Default)]
struct LastWrites {
    clock: u64,
    values: BTreeMap<String, (u64, Exact)>,
    /// The keys that were written here since the other copy last merged this one. No other key can change that copy.
    unmerged: BTreeSet<String>,
}

impl LastWrites {
    fn serve(&mut self, key: String, request: &Fields<'_>) -> Reply {
        let value = self.values.get(&key).map(|(_, value)| value);
        let (reply, written) = execute(request, value, self.values.len(), false);
        if let Some(new) = written {
            self.unmerged.insert(key.clone());
            self.values.insert(key, (self.clock, new));
            self.clock += 1;
        }
        reply
    }

    /// Takes over what another copy has written later, or at the same time.
    fn merge(&mut self, other: &mut Self) {
        self.clock = self.clock.max(other.clock);
        for key in std::mem::take(&mut other.unmerged) {
            let theirs = &other.values[&key];
            let own = self.values.get(&key);
            if own.is_none_or(|own| own.0 <= theirs.0 && own != theirs) {
                self.values.insert(key, theirs.clone());
            }
        }
    }
}
