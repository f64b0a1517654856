//! What a client asks for and what it receives, in terms that are the same for all systems.

use glassraft_base::Micros;
use glassraft_base::etcd_api::KeyRange;

/// The longest key or value that is kept. A longer one counts as unknown.
const MAX_TEXT_BYTES: usize = 256;

/// The maximum number of keys that are followed in one read or write.
pub(super) const MAX_KEYS: usize = 16;

/// A key that a write can change or that a read has returned.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item {
    /// `None` if it can be any key.
    pub key: Option<String>,
    /// `None` if it is unknown, or if the key is deleted.
    pub value: Option<String>,
    /// For how long the value is certain not to expire; `None` if it never does.
    pub lifetime_us: Option<Micros>,
}

impl Item {
    pub(super) fn new(key: impl AsRef<[u8]>, value: impl AsRef<[u8]>) -> Self {
        Self {
            value: text(value.as_ref()),
            ..Self::of_key(key)
        }
    }

    pub(super) fn of_key(key: impl AsRef<[u8]>) -> Self {
        Self {
            key: text(key.as_ref()),
            ..Self::default()
        }
    }
}

pub(super) fn text(bytes: &[u8]) -> Option<String> {
    let short = Some(bytes).filter(|_| bytes.len() <= MAX_TEXT_BYTES)?;
    str::from_utf8(short).ok().map(str::to_owned)
}

/// The first items. If there are too many, an unknown one stands for the rest.
pub(super) fn limited(items: impl IntoIterator<Item = Item>) -> Vec<Item> {
    let mut first: Vec<Item> = items.into_iter().take(MAX_KEYS + 1).collect();
    if let Some(rest) = first.get_mut(MAX_KEYS) {
        *rest = Item::default();
    }
    first
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Intent {
    Read(Reading),
    Write(Vec<Item>),
    /// A write with a condition: what it changes if the condition holds, and what it changes otherwise.
    Either(Vec<Item>, Vec<Item>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Reading {
    /// The keys that do not exist unless the response has them.
    pub(super) covers: Vec<KeyRange>,
    /// Whether it asks for old data, with etcd's `--rev` or Consul's `-stale`.
    pub(super) wants_past: bool,
    pub(super) form: Form,
}

/// How a response presents its values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Form {
    /// As for the system's simplest read.
    #[default]
    Plain,
    /// It has no values, or none that can be understood.
    Opaque,
    /// ZooKeeper's value, followed by the numbers of its znode.
    WithStat,
    /// A line `KEY:VALUE` for each key.
    Lines,
    /// Consul's table with the rows `Key` and `Value`.
    Table,
    /// Consul's list of objects, with the values in Base64.
    Json,
}

/// What a successful response says.
#[derive(Debug)]
pub(super) struct Answer {
    /// What a read has returned.
    pub(super) items: Vec<Item>,
    /// Whether the condition of a write held.
    pub(super) has_held: bool,
}
