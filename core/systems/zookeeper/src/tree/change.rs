//! The changes of the tree. They are the entries of the log.

use std::fmt;

use bytes::Bytes;

use glassraft_base::markers::{CLOSE_SESSION, CREATE_SESSION, REFUSED_WRITE};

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

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = |data: &Option<Bytes>| match data {
            Some(data) => format!(" {}", String::from_utf8_lossy(data)),
            None => String::new(),
        };
        match self {
            Self::Create { path, data, .. } => write!(f, "create {path}{}", text(data)),
            Self::Delete(path) => write!(f, "delete {path}"),
            Self::SetData(path, data) => write!(f, "set {path}{}", text(data)),
            Self::Check(path) => write!(f, "check {path}"),
            Self::Multi(operations) => {
                let texts: Vec<String> = operations.iter().map(Self::to_string).collect();
                write!(f, "multi {}", texts.join(", "))
            }
            Self::CreateSession(timeout_ms) => write!(f, "{CREATE_SESSION} {timeout_ms} ms"),
            Self::CloseSession => f.write_str(CLOSE_SESSION),
            Self::Refuse(codes) => {
                let codes: Vec<String> = codes.iter().map(|code| format!("{code:?}")).collect();
                write!(f, "{REFUSED_WRITE} {}", codes.join(", "))
            }
        }
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.operation {
            Operation::CreateSession(_) | Operation::CloseSession => {
                write!(f, "{} {}", self.operation, self.session)
            }
            _ => self.operation.fmt(f),
        }
    }
}
