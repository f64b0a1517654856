//! The entries of a log. All nodes that have an entry share one copy of it.

use std::cell::OnceCell;
use std::rc::Rc;

use bytes::Bytes;
use prost::Message as _;
use raft::eraftpb::{ConfChange, ConfChangeSingle, ConfChangeV2, Entry, EntryType};
use smallvec::SmallVec;

use glassraft_base::RequestId;
use glassraft_base::etcd_api::{InternalRaftRequest, same_bytes};

use super::command::{Command, Effect};

/// A log entry. Clones share its data.
#[derive(Clone, Debug, PartialEq)]
pub struct LogEntry(Rc<Inner>);

const NORMAL: i32 = EntryType::EntryNormal as i32;

/// The type of an entry that the raft crate does not know: a command as text.
const COMMAND: i32 = -1;

/// Consecutive entries of a log. Usually there is only one.
pub type Entries = SmallVec<LogEntry, 1>;

#[derive(Debug)]
struct Inner {
    index: u64,
    term: u64,
    /// A number of the raft crate's [`EntryType`].
    entry_type: i32,
    /// The entry's data. It is shared, so decoding a request copies no keys and values.
    data: Bytes,
    /// The command of another system than etcd, whose text is the entry's data.
    command: Option<Box<Command>>,
    /// The client for which a leader has appended the entry. Neither traces nor hashes contain this.
    client: OnceCell<RequestId>,
    /// The decoded data, once it was asked for.
    request: OnceCell<Option<InternalRaftRequest>>,
}

impl PartialEq for Inner {
    fn eq(&self, other: &Self) -> bool {
        self.index == other.index
            && self.term == other.term
            && self.entry_type == other.entry_type
            && self.data == other.data
    }
}

impl LogEntry {
    /// Moves the data out of the raft crate's entry.
    fn new(entry: &mut Entry) -> Self {
        Self(Rc::new(Inner {
            index: entry.index,
            term: entry.term,
            entry_type: entry.entry_type,
            data: std::mem::take(&mut entry.data),
            command: None,
            client: OnceCell::new(),
            request: OnceCell::new(),
        }))
    }

    fn equals(&self, entry: &Entry) -> bool {
        self.0.index == entry.index
            && self.0.term == entry.term
            && self.0.entry_type == entry.entry_type
            && same_bytes(&self.0.data, &entry.data)
    }

    /// An entry with an encoded request, or without data as a new leader appends it. Members
    /// create their entries themselves; this is for tests of code that reads entries.
    #[must_use]
    pub fn normal(index: u64, term: u64, data: Bytes) -> Self {
        Self(Rc::new(Inner {
            index,
            term,
            entry_type: EntryType::EntryNormal as i32,
            data,
            command: None,
            client: OnceCell::new(),
            request: OnceCell::new(),
        }))
    }

    /// An entry with a command of another system than etcd.
    #[must_use]
    pub fn of_command(index: u64, term: u64, command: Command) -> Self {
        Self(Rc::new(Inner {
            index,
            term,
            entry_type: COMMAND,
            data: command.data(),
            command: Some(Box::new(command)),
            client: OnceCell::new(),
            request: OnceCell::new(),
        }))
    }

    /// Notes for which client a leader appends this entry, if it does so for a client.
    pub fn note_client(&self, client: Option<RequestId>) {
        if let Some(client) = client {
            self.0.client.get_or_init(|| client);
        }
    }

    /// The request or the client program for which a leader has appended the entry. A follower's copy need not know it.
    #[must_use]
    pub fn client(&self) -> Option<RequestId> {
        self.0.client.get().copied()
    }

    /// Whether the entry belongs to this client, or to none that is known.
    #[must_use]
    pub fn may_belong_to(&self, client: RequestId) -> bool {
        self.client().is_none_or(|own| own == client)
    }

    /// The command of another system than etcd.
    #[must_use]
    pub fn command(&self) -> Option<&Command> {
        self.0.command.as_deref()
    }

    /// The key that the entry's command reads, if it does nothing else.
    #[must_use]
    pub fn read_key(&self) -> Option<&[u8]> {
        let read = self.command().filter(|it| *it.effect() == Effect::Read)?;
        read.key().map(str::as_bytes)
    }

    /// The text of the [command](Self::command).
    #[must_use]
    pub fn as_command(&self) -> Option<&str> {
        self.command().map(Command::text)
    }

    /// The raft crate's entry, without its data.
    pub(crate) fn without_data(&self) -> Entry {
        Entry {
            index: self.0.index,
            term: self.0.term,
            entry_type: self.0.entry_type,
            ..Entry::default()
        }
    }

    /// The raft crate's entry. It shares the data.
    #[must_use]
    pub fn to_raft(&self) -> Entry {
        Entry {
            data: self.0.data.clone(),
            ..self.without_data()
        }
    }

    /// The log index, from 1.
    #[must_use]
    pub fn index(&self) -> u64 {
        self.0.index
    }

    /// The term of the leader that created the entry.
    #[must_use]
    pub fn term(&self) -> u64 {
        self.0.term
    }

    /// The number of the type in `eraftpb.EntryType`: 0 is normal, 1 and 2 are configuration
    /// changes.
    #[must_use]
    pub fn type_code(&self) -> i32 {
        self.0.entry_type
    }

    /// The encoded request or configuration change.
    #[must_use]
    pub fn data(&self) -> &Bytes {
        &self.0.data
    }

    /// Whether both share one copy in memory, and so are equal.
    #[must_use]
    pub fn ptr_eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }

    /// Whether the entry is a configuration change.
    #[must_use]
    pub fn is_conf_change(&self) -> bool {
        !matches!(self.0.entry_type, NORMAL | COMMAND)
    }

    /// The configuration change and the identifier of its request, 0 if no client waits for it;
    /// `None` for another type of entry.
    pub fn conf_change(&self) -> Option<(u64, ConfChangeV2)> {
        let data = &self.0.data[..];
        if self.0.entry_type == EntryType::EntryConfChange as i32 {
            let change = ConfChange::decode(data).ok()?;
            let single = ConfChangeSingle {
                change_type: change.change_type,
                node_id: change.node_id,
            };
            let simple = ConfChangeV2 {
                changes: vec![single],
                context: change.context,
                ..ConfChangeV2::default()
            };
            return Some((change.id, simple));
        }
        if self.0.entry_type == EntryType::EntryConfChangeV2 as i32 {
            return Some((0, ConfChangeV2::decode(data).ok()?));
        }
        None
    }

    /// The request; `None` for a configuration change, and for the empty entry that a leader
    /// appends at the start of its term (§8).
    #[must_use]
    pub fn request(&self) -> Option<&InternalRaftRequest> {
        let decode = || {
            let data = &self.0.data;
            let is_request = !data.is_empty() && self.0.entry_type == NORMAL;
            let data = is_request.then(|| data.clone())?;
            InternalRaftRequest::decode(data).ok()
        };
        self.0.request.get_or_init(decode).as_ref()
    }
}

/// How many recent entries a [`EntryPool`] holds; a power of two.
const POOL_SLOTS: usize = 1_024;

/// Entries that all nodes share, so that the cluster holds one copy of each. A node that appends an
/// entry which equals an entry of another node holds that node's copy.
#[derive(Debug, Default)]
pub struct EntryPool {
    /// The newest entries of all logs, at `index % POOL_SLOTS`.
    entries: Vec<Option<LogEntry>>,
}

impl EntryPool {
    pub(crate) fn intern(&mut self, entry: &mut Entry) -> LogEntry {
        if self.entries.is_empty() {
            self.entries.resize(POOL_SLOTS, None);
        }
        let index = usize::try_from(entry.index).unwrap_or(0);
        let slot = &mut self.entries[index % POOL_SLOTS];
        match slot {
            Some(known) if known.equals(entry) => known.clone(),
            _ => slot.insert(LogEntry::new(entry)).clone(),
        }
    }
}
