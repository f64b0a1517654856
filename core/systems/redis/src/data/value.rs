//! The kinds of values.

use std::fmt;

use bytes::Bytes;

/// The value of a key.
///
/// Elements keep the order in which they were added, as small collections of Redis do.
#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    /// A string, which may be a number.
    String(Bytes),
    /// A list.
    List(Vec<Bytes>),
    /// Fields with their values.
    Hash(Vec<(Bytes, Bytes)>),
    /// Members, each once.
    Set(Vec<Bytes>),
    /// Members with their scores, lowest first.
    SortedSet(Vec<(f64, Bytes)>),
}

impl Value {
    /// The name that `TYPE` answers.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::String(_) => "string",
            Self::List(_) => "list",
            Self::Hash(_) => "hash",
            Self::Set(_) => "set",
            Self::SortedSet(_) => "zset",
        }
    }
}

/// The value in one line.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |bytes: &Bytes| String::from_utf8_lossy(bytes).into_owned();
        let items: Vec<String> = match self {
            Self::String(value) => return write!(f, "{}", text(value)),
            Self::List(items) | Self::Set(items) => items.iter().map(text).collect(),
            Self::Hash(fields) => {
                let field =
                    |(name, value): &(Bytes, Bytes)| format!("{}: {}", text(name), text(value));
                fields.iter().map(field).collect()
            }
            Self::SortedSet(members) => {
                let member = |(score, name): &(f64, Bytes)| format!("{}: {score}", text(name));
                members.iter().map(member).collect()
            }
        };
        write!(f, "{}", items.join(", "))
    }
}

/// A value with its expiry.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub value: Value,
    /// When the key expires, in ms since the run began, by the clock of the server.
    pub expires_at_ms: Option<u64>,
}
