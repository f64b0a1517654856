//! Operations on keys, alone or in a transaction.

use std::fmt;

use serde::{Deserialize, Serialize};

/// What an operation does (`api/txn.go`, `KVOp`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Verb {
    /// Writes the key.
    #[default]
    Set,
    /// Writes the key if its `ModifyIndex` is the given one.
    Cas,
    /// Writes the key and takes its lock.
    Lock,
    /// Writes the key and releases its lock.
    Unlock,
    Get,
    GetTree,
    CheckIndex,
    CheckSession,
    CheckNotExists,
    Delete,
    /// Deletes the key if its `ModifyIndex` is the given one.
    DeleteCas,
    /// Deletes all keys with this prefix.
    DeleteTree,
}

/// An operation on a key, in the form of the HTTP interface (`/v1/txn`).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct KeyOperation {
    pub(crate) verb: Verb,
    pub(crate) key: String,
    #[serde(with = "base64_text")]
    pub(crate) value: String,
    pub(crate) flags: u64,
    /// The expected `ModifyIndex`.
    pub(crate) index: u64,
    pub(crate) session: String,
}

/// The line that frames show of the entry in the log.
impl fmt::Display for KeyOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            verb,
            key,
            value,
            index,
            session,
            ..
        } = self;
        match verb {
            Verb::Set => write!(f, "set {key} {value}"),
            Verb::Cas => write!(f, "cas {index} {key} {value}"),
            Verb::Lock => write!(f, "lock {key} {session}"),
            Verb::Unlock => write!(f, "unlock {key} {session}"),
            Verb::Get => write!(f, "get {key}"),
            Verb::GetTree => write!(f, "get-tree {key}"),
            Verb::CheckIndex => write!(f, "check-index {index} {key}"),
            Verb::CheckSession => write!(f, "check-session {key} {session}"),
            Verb::CheckNotExists => write!(f, "check-not-exists {key}"),
            Verb::Delete => write!(f, "delete {key}"),
            Verb::DeleteCas => write!(f, "delete-cas {index} {key}"),
            Verb::DeleteTree => write!(f, "delete-tree {key}"),
        }
    }
}

/// Values in JSON: base64, and `null` for an empty one. Values here are text.
pub(crate) mod base64_text {
    use base64::Engine as _;
    use base64::engine::general_purpose::STANDARD;
    use serde::de::Error as _;
    use serde::{Deserialize as _, Deserializer, Serialize as _, Serializer};

    pub(crate) fn encode(text: &str) -> String {
        STANDARD.encode(text)
    }

    pub(crate) fn decode(text: &str) -> Result<String, String> {
        let bytes = STANDARD.decode(text).map_err(|error| error.to_string())?;
        String::from_utf8(bytes).map_err(|error| error.to_string())
    }

    pub(crate) fn serialize<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
        let encoded = (!text.is_empty()).then(|| encode(text));
        encoded.serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<String, D::Error> {
        let encoded = Option::<String>::deserialize(deserializer)?;
        decode(&encoded.unwrap_or_default()).map_err(D::Error::custom)
    }
}
