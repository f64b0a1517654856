//! Operations on keys, alone or in a transaction.

use glassraft_world::raft_log::{Command, Effect};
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

impl KeyOperation {
    /// The operation as frames show it.
    pub(crate) fn shown(&self) -> Command {
        let Self {
            key,
            value,
            session,
            ..
        } = self;
        let index = &self.index.to_string();
        let (effect, words): (Effect, &[&str]) = match self.verb {
            Verb::Set => (Effect::Write, &["set", key, value]),
            Verb::Cas => (Effect::Other, &["cas", index, key, value]),
            Verb::Lock => (Effect::Other, &["lock", key, session]),
            Verb::Unlock => (Effect::Unlock, &["unlock", key, session]),
            Verb::Get => (Effect::Other, &["get", key]),
            Verb::GetTree => (Effect::Other, &["get-tree", key]),
            Verb::CheckIndex => (Effect::Other, &["check-index", index, key]),
            Verb::CheckSession => (Effect::Other, &["check-session", key, session]),
            Verb::CheckNotExists => (Effect::Other, &["check-not-exists", key]),
            Verb::Delete => (Effect::Deletion, &["delete", key]),
            Verb::DeleteCas => (Effect::Other, &["delete-cas", index, key]),
            Verb::DeleteTree => (Effect::Other, &["delete-tree", key]),
        };
        Command::new(effect, words)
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
