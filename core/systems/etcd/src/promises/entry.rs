//! How evidence describes entries of a log.

use std::fmt;

use glassraft_base::etcd_api::Operation;
use glassraft_base::{NodeId, text};
use glassraft_world::EventId;
use glassraft_world::promises::Evidence;
use glassraft_world::raft_log::LogEntry;

/// An entry at one node.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NodeEntry {
    pub(super) node: NodeId,
    /// The entry; `None` if it is not remembered.
    pub(super) entry: Option<LogEntry>,
    /// The event in which the node appended or applied the entry.
    pub(super) at: EventId,
}

impl NodeEntry {
    /// Describes the node's entry with the verb `did`, for example "n1 has the empty entry of term 2 (event 7)".
    pub(super) fn describe(&self, did: &str) -> Evidence {
        let entry = EntryText(self.entry.as_ref());
        Evidence::from(format!("{} {did} {entry}", self.node)).citing(self.at)
    }
}

/// The maximum number of bytes of a key in a description.
const MAX_KEY_BYTES: usize = 32;

/// Describes an entry.
#[derive(Debug)]
pub(super) struct EntryText<'a>(pub(super) Option<&'a LogEntry>);

impl fmt::Display for EntryText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(entry) = self.0 else {
            return write!(f, "an entry that is no longer on record");
        };
        let term = entry.term();
        let bytes = entry.data().len();
        match entry.as_command() {
            Some("noop") => return write!(f, "the no-op entry from term {term}"),
            Some(command) => {
                let shown = text::shorten(command, MAX_KEY_BYTES);
                return write!(f, "`{}' from term {term}", shown.escape_debug());
            }
            None => {}
        }
        match entry.type_code() {
            0 if bytes == 0 => return write!(f, "the no-op entry from term {term}"),
            0 => {}
            _ => return write!(f, "a membership change from term {term} ({bytes} bytes)"),
        }
        let named = match entry
            .request()
            .and_then(|request| request.operation.as_ref())
        {
            Some(Operation::Put(put)) => Some(("put", &put.key)),
            Some(Operation::DeleteRange(delete)) => Some(("delete", &delete.key)),
            _ => None,
        };
        match named {
            Some((what, key)) => {
                let shown = &key[..key.len().min(MAX_KEY_BYTES)];
                let cut = if shown.len() < key.len() { "…" } else { "" };
                let escaped = shown.escape_ascii();
                write!(f, "`{what} {escaped}{cut}' from term {term}")
            }
            None => write!(f, "an entry from term {term} ({bytes} bytes)"),
        }
    }
}
