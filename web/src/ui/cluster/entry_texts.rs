//! Texts about log entries, for the view and for the table of logs.

use std::fmt;

use glassraft_base::etcd_api::Operation;
use glassraft_explanation::narration::{Subject, writes_need_keys};
use glassraft_raft::configuration_of;
use glassraft_reasons::Question;
use glassraft_run::{Frame, LinkOverrides, NodeFrame, NodeState};
use glassraft_world::raft_log::LogEntry;

use crate::model::{is_made_up, members_label};
use crate::words::{self, KnownKeys, shortened};

/// The maximum length of a spelled-out value.
const MAX_VALUE_CHARS: usize = 40;

/// The longest key that an entry shows where there is room, and where there is little.
pub(crate) const LONG_KEY_CHARS: usize = 16;
pub(crate) const SHORT_KEY_CHARS: usize = 4;

/// The index and term that identify an entry. Two logs that share such an entry are identical up to its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EntryId {
    pub(crate) index: u64,
    pub(crate) term: u64,
}

impl EntryId {
    pub(crate) fn of(entry: &LogEntry) -> Self {
        Self {
            index: entry.index(),
            term: entry.term(),
        }
    }

    /// The question why this entry is committed, or why it is not.
    pub(crate) fn question(self) -> Question {
        Question::Entry {
            index: self.index,
            term: Some(self.term),
        }
    }
}

/// What an entry says in a picture: `x←5`, `←5`, `dune` or `del x`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EntryLabel {
    /// The key before the arrow, which may be empty; `None` if there is no arrow.
    pub(crate) key: Option<String>,
    /// The value, or else what the entry does.
    pub(crate) value: String,
}

impl From<String> for EntryLabel {
    fn from(value: String) -> Self {
        Self { key: None, value }
    }
}

impl fmt::Display for EntryLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.key {
            Some(key) => write!(f, "{}←{}", words::isolated(key), self.value),
            None => f.write_str(&self.value),
        }
    }
}

/// The value that an entry writes, or else its operation.
pub(crate) fn value(entry: &LogEntry, known: &KnownKeys, max_chars: usize) -> String {
    if let Some(configuration) = configuration_of(entry) {
        return members_label(&configuration);
    }
    let subject = Subject::of_entry(entry);
    match (subject.value(), &subject) {
        (_, Subject::Object(object)) => shortened(object.head.name.as_bytes(), max_chars),
        (Some(value), _) => shortened(value, max_chars),
        (None, Subject::Command(command)) => shortened(command.verb().as_bytes(), max_chars),
        (None, Subject::Delete(key)) => operation_on("del", key, known, max_chars),
        (None, Subject::Range(key)) => operation_on("get", key, known, max_chars),
        (None, Subject::Txn(key)) => operation_on("txn", key, known, max_chars),
        _ => shortened(operation_text(entry).as_bytes(), max_chars),
    }
}

/// An operation with its key, or without it if no label has room.
pub(crate) fn operation_on(verb: &str, key: &[u8], known: &KnownKeys, max_chars: usize) -> String {
    let room = max_chars.saturating_sub(verb.len() + 1);
    let label = known.label(key, room);
    if label.chars().count() <= room {
        format!("{verb} {label}")
    } else {
        verb.to_owned()
    }
}

/// The lengths with which entries may show their keys, the best first. With a single key, they show none.
pub(crate) fn key_lengths(frame: &Frame) -> &'static [usize] {
    if writes_need_keys(frame) {
        &[LONG_KEY_CHARS, SHORT_KEY_CHARS]
    } else {
        &[]
    }
}

/// Like [`value`], but with the whole key if that has at most `key_chars` bytes: `x←5`, or `del x`.
pub(crate) fn keyed_value(
    entry: &LogEntry,
    known: &KnownKeys,
    key_chars: usize,
    max_chars: usize,
) -> EntryLabel {
    let text = value(entry, known, max_chars);
    let subject = Subject::of_entry(entry);
    let key = subject.written_key().or(entry.read_key());
    let Some(key) = key.filter(|own| (1..=key_chars).contains(&own.len())) else {
        return text.into();
    };
    match (&subject, subject.value()) {
        (Subject::Put { .. } | Subject::Command(_), Some(_))
            if !is_made_up(entry) && !text.is_empty() =>
        {
            EntryLabel {
                key: Some(known.label(key, key_chars)),
                value: text,
            }
        }
        (Subject::Command(_), None) => format!("{text} {}", known.label(key, key_chars)).into(),
        _ => text.into(),
    }
}

/// An entry as it was typed: `put /shelf/4 emma`.
pub(crate) fn command(entry: &LogEntry) -> String {
    let operation = entry
        .request()
        .and_then(|request| request.operation.as_ref());
    match operation {
        Some(Operation::Put(put)) => {
            format!(
                "put {} {}",
                operation_text(entry),
                shortened(&put.value, MAX_VALUE_CHARS)
            )
        }
        _ => operation_text(entry),
    }
}

fn operation_text(entry: &LogEntry) -> String {
    words::panel::subject(&Subject::of_entry(entry))
}

/// Whether the leader is about to overwrite a node's entry: it has another one there or before it, and the node follows it.
pub(crate) fn is_doomed(
    entry: &LogEntry,
    node: &NodeFrame,
    leader: &NodeFrame,
    links: &LinkOverrides,
) -> bool {
    let from = leader.node;
    let to = node.node;
    let reaches = !links.get(from, to).cut && !links.get(to, from).cut;
    // All entries after a different one go with it.
    let last_common = entry.index().min(leader.last_index());
    let term = |of: &NodeFrame| of.entry(last_common).map(LogEntry::term);
    // A restored or forced member can lead a cluster of its own beside the old one.
    let is_alone = |it: &NodeFrame| {
        it.snapshot_index > 0
            && it.leader == Some(it.node)
            && it.configuration.voters == [it.node]
            && it.configuration.outgoing.is_empty()
    };
    from != to
        && !is_alone(leader)
        && !is_alone(node)
        && node.role().is_some()
        && matches!(leader.state, NodeState::Up(_))
        && reaches
 && node.leader == Some(from)
 && entry.index() > node.commit
        // A leader of an earlier term overwrites nothing, such as a Redis server that has restarted as the first primary.
        && leader.term >= entry.term()
        && term(leader)
            .zip(term(node))
            .is_some_and(|(leaders, own)| leaders != own)
}
