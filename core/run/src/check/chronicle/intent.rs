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
    /// The key; `None` if it can be any key in `range`.
    pub key: Option<String>,
    /// The range in which the key lies; `None` if nothing is known that narrows down the keys.
    pub(super) range: Option<KeyRange>,
    /// The value; `None` if it is unknown, or if the write sets no value.
    pub value: Option<String>,
    /// For how long the value is certain not to expire; `None` if it never does.
    pub(super) lifetime_us: Option<Micros>,
    pub(super) effect: Effect,
}

/// What a write does to a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Effect {
    /// The write sets the value and the lifetime. If the value is unknown, the write can do anything.
    #[default]
    Set,
    /// The write sets the value, and the key expires when it would have expired anyway.
    SetValue,
    /// The write sets the lifetime, and leaves the value as it is.
    SetLifetime,
    Delete,
}

impl Item {
    pub(super) fn deleted(key: impl AsRef<[u8]>) -> Self {
        let mut item = Self::of_key(key);
        if item.key.is_some() {
            item.effect = Effect::Delete;
        }
        item
    }

    /// Any of the keys that begin with a prefix.
    pub(super) fn under(prefix: &str) -> Self {
        // No UTF-8 text contains the byte 0xff.
        let end = [prefix.as_bytes(), &[0xff]].concat();
        Self {
            range: text(prefix.as_bytes()).map(|start| KeyRange::Between(start.into(), end.into())),
            ..Self::default()
        }
    }

    /// The item of a write that may or may not have been carried out.
    pub(super) fn uncertain(self) -> Self {
        if self.effect == Effect::SetLifetime {
            return self;
        }
        Self {
            value: None,
            effect: Effect::Set,
            ..self
        }
    }

    pub(super) fn may_be_about(&self, key: &str) -> bool {
        self.key.as_ref().is_none_or(|own| own == key)
            && self
                .range
                .as_ref()
                .is_none_or(|range| range.contains(key.as_bytes()))
    }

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
    if bytes.len() > MAX_TEXT_BYTES {
        return None;
    }
    str::from_utf8(bytes).ok().map(str::to_owned)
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
    Read(ReadIntent),
    Write(Vec<Item>),
    /// A write with a condition: what it changes if the condition holds, and what it changes otherwise.
    Either(Vec<Item>, Vec<Item>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ReadIntent {
    /// The keys that the read asks for. Those that its response lacks do not exist.
    pub(super) covers: Vec<KeyRange>,
    /// Whether the read asks for old data, with etcd's `--rev` or Consul's `-stale`.
    pub(super) wants_past: bool,
    pub(super) form: Form,
}

/// Whether a response has values.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Form {
    /// The response has the values of the keys that it has found.
    #[default]
    Plain,
    /// The response has no values, or none that can be understood.
    Opaque,
}

/// What a successful response says.
#[derive(Debug)]
pub(super) struct Answer {
    /// What a read has returned.
    pub(super) items: Vec<Item>,
    /// Whether the condition of a write held.
    pub(super) has_held: bool,
}
