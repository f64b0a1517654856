//! The changes of the tree. They are the entries of the log.

use bytes::Bytes;

use glassraft_base::RequestId;
use glassraft_world::raft_log::{Command, Effect};

use crate::ids::{SessionId, Zxid};
use crate::request::ErrorCode;

use super::znode::{Lifetime, Path};

/// A change that the leader has proposed. All servers apply it in the same way.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    /// The number of the change.
    pub zxid: Zxid,
    /// The session that asked for the change.
    pub session: SessionId,
    /// The number of the request in the session; 0 if the leader itself made the change.
    pub xid: u64,
    /// The time at the leader, in ms.
    pub time_ms: u64,
    /// The client program that has asked for the change. Only the simulation knows it, so it takes no room in a message.
    pub client: Option<RequestId>,
    /// What changes.
    pub operation: Operation,
}

/// What a change does.
#[derive(Clone, Debug, PartialEq)]
pub enum Operation {
    /// Creates a node.
    Create {
        /// The new node's path, with the number of a sequential node.
        path: Path,
        data: Option<Bytes>,
        /// How long the new node lives.
        lifetime: Lifetime,
    },
    /// Deletes a node without children.
    Delete(Path),
    /// Replaces the data of a node.
    SetData(Path, Option<Bytes>),
    /// Confirms the version of a node.
    Check(Path),
    /// Performs all of these operations.
    Multi(Vec<Operation>),
    /// Opens the session with this timeout in ms.
    CreateSession(u64),
    /// Closes the session and deletes its nodes.
    CloseSession,
    /// Changes nothing: the request was refused. A multi has a reason for each of its operations.
    Refuse(Vec<ErrorCode>),
}

/// The size of what each change begins with, of the list of permissions, and of the digest of the tree.
const HEADER_BYTES: u64 = 32;
const ACL_BYTES: u64 = 27;
const DIGEST_BYTES: u64 = 12;

fn text_bytes(length: usize) -> u64 {
    4 + length as u64
}

impl Operation {
    /// The encoded size in bytes, without the header.
    fn size(&self) -> u64 {
        let data_bytes = |data: &Option<Bytes>| text_bytes(data.as_ref().map_or(0, Bytes::len));
        match self {
            // The rest is whether the node is ephemeral, and a number of the parent.
            Self::Create { path, data, .. } => {
                text_bytes(path.len()) + data_bytes(data) + ACL_BYTES + 5
            }
            Self::Delete(path) => text_bytes(path.len()),
            Self::SetData(path, data) => text_bytes(path.len()) + data_bytes(data) + 4,
            Self::Check(path) => text_bytes(path.len()) + 4,
            Self::Multi(operations) => {
                let operations = operations.iter().map(|operation| 8 + operation.size());
                4 + operations.sum::<u64>()
            }
            Self::CreateSession(_) | Self::CloseSession => 4,
            Self::Refuse(codes) => 4 * codes.len() as u64,
        }
    }
}

impl Change {
    /// The encoded size, in bytes.
    #[must_use]
    pub fn size(&self) -> u64 {
        let digest = match self.operation {
            Operation::Refuse(_) => 0,
            _ => DIGEST_BYTES,
        };
        HEADER_BYTES + self.operation.size() + digest
    }
}

impl Operation {
    /// The words with which frames show the operation.
    fn words(&self) -> Vec<String> {
        let about = |verb: &str, path: &Path, data: Option<&Bytes>| {
            let mut words = vec![verb.to_owned(), path.to_string()];
            words.extend(data.map(|bytes| String::from_utf8_lossy(bytes).into_owned()));
            words
        };
        match self {
            Self::Create { path, data, .. } => about("create", path, data.as_ref()),
            Self::Delete(path) => about("delete", path, None),
            Self::SetData(path, data) => about("set", path, data.as_ref()),
            Self::Check(path) => about("check", path, None),
            Self::Multi(operations) => {
                let texts = Vec::from_iter(operations.iter().map(|part| part.words().join(" ")));
                vec!["multi".to_owned(), texts.join(", ")]
            }
            Self::CreateSession(timeout_ms) => {
                vec!["createSession".to_owned(), format!("{timeout_ms} ms")]
            }
            Self::CloseSession => vec!["closeSession".to_owned()],
            Self::Refuse(codes) => {
                let codes = Vec::from_iter(codes.iter().map(|code| format!("{code:?}")));
                vec!["refused:".to_owned(), codes.join(", ")]
            }
        }
    }
}

impl Change {
    /// The change as frames show it.
    pub(crate) fn shown(&self) -> Command {
        let effect = match self.operation {
            Operation::Create { .. } | Operation::SetData(..) => Effect::Write,
            Operation::Delete(_) => Effect::Deletion,
            Operation::Check(_) | Operation::Multi(_) => Effect::Other,
            Operation::CreateSession(_) => Effect::SessionStart,
            Operation::CloseSession => Effect::SessionEnd,
            Operation::Refuse(_) => Effect::Refusal,
        };
        let mut words = self.operation.words();
        if matches!(effect, Effect::SessionStart | Effect::SessionEnd) {
            words.push(self.session.to_string());
        }
        Command::new(effect, &words)
    }
}
