//! The state machine: a key-value store that executes each command of a client once (§8).

use std::any::Any;

use std::rc::Rc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};

use bytes::Bytes;
use glassraft_base::{Fact, KeyStore, NodeContents, wording};
use glassraft_world::keys_changed;
use glassraft_world::raft_log::{self, Effect, LogEntry};

use crate::configuration::{self, configuration_of};
use crate::status::{PendingQuery, SnapshotInfo, Status};

/// The maximum length of a key or a value.
pub(crate) const MAX_TEXT_BYTES: usize = 4_096;

/// The keys that the entries of a table write, as in the paper's figures.
pub const TABLE_KEYS: [&str; 3] = ["x", "y", "z"];

/// What a client asks of the store.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Command {
    Put(String, String),
    Get(String),
    Del(String),
    /// Adds to the end of a value. Unlike the other commands, this has another effect when it is executed twice.
    Append(String, String),
}

impl Command {
    /// The command as events show it.
    pub(crate) fn shown(&self) -> raft_log::Command {
        let (effect, words): (Effect, &[&str]) = match self {
            Self::Put(key, value) => (Effect::Write, &["put", key, value]),
            Self::Get(key) => (Effect::Read, &["get", key]),
            Self::Del(key) => (Effect::Deletion, &["del", key]),
            Self::Append(key, end) => (Effect::Other, &["append", key, end]),
        };
        raft_log::Command::new(effect, words)
    }
}

/// The result of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Response {
    Done,
    Value(Option<Rc<str>>),
    /// The value would exceed [`MAX_TEXT_BYTES`], so nothing has changed.
    TooLong,
}

/// What an entry of the log holds, unless it is a no-op entry or a configuration.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Proposal {
    /// The client and its serial number for this command; `None` in the entries of a table.
    pub(crate) origin: Option<(String, u64)>,
    pub(crate) command: Command,
}

impl Proposal {
    /// The command of an entry of which only index and term are known. By Log Matching, these two decide it.
    pub(crate) fn made_up(index: u64, term: u64) -> Self {
        Self::of_table(index, format!("{index}.{term}"))
    }

    /// Another command for the same index and term, as a second leader of that term could append it.
    pub(crate) fn rival(index: u64, term: u64) -> Self {
        Self::of_table(index, format!("{index}.{term}b"))
    }

    fn of_table(index: u64, value: String) -> Self {
        let key = TABLE_KEYS[(index.saturating_sub(1) % 3) as usize];
        Self {
            origin: None,
            command: Command::Put(key.to_owned(), value),
        }
    }

    pub(crate) fn encode(&self) -> Vec<u8> {
        serde_json::to_vec(self).expect("texts and numbers can be written as JSON")
    }

    pub(crate) fn of(entry: &LogEntry) -> Option<Self> {
        serde_json::from_slice(entry.data()).ok()
    }
}

/// An entry of the log, as events show it.
pub(crate) fn shown(entry: &LogEntry) -> LogEntry {
    let index = entry.index();
    let term = entry.term();
    let command = match Proposal::of(entry) {
        Some(proposal) => match &proposal.command {
            Command::Put(key, value) if proposal == Proposal::made_up(index, term) => {
                raft_log::Command::new(Effect::MadeUpWrite { index, term }, &["put", key, value])
            }
            command => command.shown(),
        },
        None => configuration_of(entry).map_or_else(raft_log::Command::no_op, configuration::shown),
    };
    LogEntry::of_command(index, term, command)
}

/// The state machine of a node. Copies share what does not change.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RaftContents {
    keys: OrdMap<Rc<str>, Rc<str>>,
    /// The index of the entry that has written each key.
    written_at: OrdMap<Rc<str>, u64>,
    /// The latest serial number of each client, and the response to it.
    clients: OrdMap<Rc<str>, (u64, Response)>,
    duplicates: u64,
    /// What the node shows beside its state machine. It is filled in only in the copies that events carry.
    status: Rc<Status>,
}

impl KeyStore for RaftContents {
    fn keys_changed_since(&self, earlier: Option<&dyn Any>) -> Vec<Bytes> {
        let before = earlier.and_then(|store| store.downcast_ref::<Self>());
        keys_changed(before.map(|store| &store.keys), &self.keys, |key| {
            key.as_bytes()
        })
    }

    fn written_at(&self, key: &str) -> Option<u64> {
        self.written_at.get(key).copied()
    }
}

impl RaftContents {
    /// The keys with their values, in ascending order.
    pub fn keys(&self) -> impl Iterator<Item = (&str, &str)> {
        self.keys.iter().map(|(key, value)| (&**key, &**value))
    }

    /// Each client with the serial number of its latest command that was executed.
    pub fn serial_numbers(&self) -> impl Iterator<Item = (&str, u64)> {
        let clients = self.clients.iter();
        clients.map(|(client, (serial, _))| (&**client, *serial))
    }

    /// How many entries were not executed, because their client's command or a later one had been executed before.
    #[must_use]
    pub fn duplicates(&self) -> u64 {
        self.duplicates
    }

    /// The snapshot on the node's disk.
    #[must_use]
    pub fn snapshot(&self) -> Option<&SnapshotInfo> {
        self.status.snapshot.as_ref()
    }

    /// The term of the last entry that the node has discarded for a snapshot, or 0.
    #[must_use]
    pub fn term_before_log(&self) -> u64 {
        self.status.term_before_log
    }

    /// The index of the entry or the snapshot that holds the node's configuration; 0 for the initial one.
    #[must_use]
    pub fn configuration_index(&self) -> u64 {
        self.status.configuration_index
    }

    /// The read-only queries that wait at a leader, oldest first.
    #[must_use]
    pub fn queries(&self) -> &[PendingQuery] {
        &self.status.queries
    }

    /// Whether votedFor is empty on a node that, by a changed rule, clears it within a term.
    #[must_use]
    pub fn has_cleared_vote(&self) -> bool {
        self.status.has_cleared_vote
    }

    /// The state machine alone, which is equal on all nodes that have applied the same entries.
    #[must_use]
    pub fn state(&self) -> Self {
        self.with_status(Rc::default())
    }

    pub(crate) fn with_status(&self, status: Rc<Status>) -> Self {
        Self {
            status,
            ..self.clone()
        }
    }

    /// The size of the state machine in a snapshot.
    pub(crate) fn bytes(&self) -> u64 {
        let keys = self.keys().map(|(key, value)| key.len() + value.len());
        let clients = self
            .serial_numbers()
            .map(|(name, _)| name.len() + size_of::<u64>());
        keys.chain(clients).sum::<usize>() as u64
    }

    /// Applies the committed entry at an index, and notes that index with the key that it writes.
    pub(crate) fn apply_at(&mut self, index: u64, proposal: &Proposal) -> Option<Response> {
        let duplicates = self.duplicates;
        let response = self.apply(proposal);
        if self.duplicates == duplicates && response != Some(Response::TooLong) {
            match &proposal.command {
                Command::Put(key, _) | Command::Append(key, _) => {
                    self.written_at.insert(key.as_str().into(), index)
                }
                Command::Del(key) => self.written_at.remove(key.as_str()),
                Command::Get(_) => None,
            };
        }
        response
    }

    /// Applies a proposal. A client that got no response sends its command again, so the log can have it twice.
    /// Only here, in the order of the log, can every node tell which of the two is the duplicate.
    pub(crate) fn apply(&mut self, proposal: &Proposal) -> Option<Response> {
        let Some((client, serial)) = &proposal.origin else {
            return Some(self.execute(&proposal.command));
        };
        if let Some((latest, _)) = self.clients.get(client.as_str())
            && latest >= serial
        {
            self.duplicates += 1;
            // A client that has gone on to a later command awaits no response.
            return self.response_to(client, *serial);
        }
        let response = self.execute(&proposal.command);
        let latest = (*serial, response.clone());
        self.clients.insert(client.as_str().into(), latest);
        Some(response)
    }

    /// The response to a client's latest command, if that has this serial number.
    pub(crate) fn response_to(&self, client: &str, serial: u64) -> Option<Response> {
        let (latest, response) = self.clients.get(client)?;
        (*latest == serial).then(|| response.clone())
    }

    pub(crate) fn forget_client(&mut self, client: &str) {
        self.clients.remove(client);
    }

    /// A copy of the store's keys, without any memory of clients.
    pub(crate) fn only_keys(&self) -> Self {
        Self {
            keys: self.keys.clone(),
            written_at: self.written_at.clone(),
            ..Self::default()
        }
    }

    fn execute(&mut self, command: &Command) -> Response {
        match command {
            Command::Get(key) => Response::Value(self.keys.get(key.as_str()).cloned()),
            Command::Put(key, value) => {
                self.keys.insert(key.as_str().into(), value.as_str().into());
                Response::Done
            }
            Command::Del(key) => {
                self.keys.remove(key.as_str());
                Response::Done
            }
            Command::Append(key, end) => {
                let value: Rc<str> = (self.value(key).unwrap_or_default() + end).into();
                if value.len() > MAX_TEXT_BYTES {
                    return Response::TooLong;
                }
                self.keys.insert(key.as_str().into(), Rc::clone(&value));
                Response::Value(Some(value))
            }
        }
    }
}

impl NodeContents for RaftContents {
    fn summary(&self) -> String {
        format!("keys={} clients={}", self.keys.len(), self.clients.len())
    }

    fn facts(&self, max: usize) -> Vec<Fact> {
        let pairs = self.keys().take(max);
        let keys = pairs.map(|(key, value)| Fact::new(wording!("Keys"), key, value));
        let clients = self.serial_numbers().take(max).map(|(client, serial)| {
            let name = wording!("client {name}", name = client);
            let value = wording!("request {number}", number = serial.to_string());
            Fact::new(wording!("Clients"), name, value)
        });
        keys.chain(clients).collect()
    }

    fn key_store(&self) -> Option<&dyn KeyStore> {
        Some(self)
    }

    fn value(&self, key: &str) -> Option<String> {
        self.keys.get(key).map(ToString::to_string)
    }

    fn is_ready(&self) -> bool {
        true
    }

    fn equals(&self, other: &dyn NodeContents) -> bool {
        let other: &dyn Any = other;
        other.downcast_ref() == Some(self)
    }
}
