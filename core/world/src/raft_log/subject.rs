//! What an entry or a request is about.

use bytes::Bytes;

use glassraft_base::etcd_api::{
    AlarmAction, Compare, Operation, Request, RequestUnion, TxnRequest,
};
use glassraft_base::kubernetes::{self, ObjectWrite, Writer};

use super::{Command, Effect, LogEntry};

/// The subject of an entry or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The empty entry that a leader proposes first in this term.
    Empty(u64),
    /// A put.
    Put {
        key: Bytes,
        /// The new value.
        value: Bytes,
    },
    /// A deletion of this key, or of a range that starts there.
    Delete(Bytes),
    /// A read of this key, or of a range that starts there.
    Range(Bytes),
    /// A transaction, with the first key that it compares, reads or writes.
    Txn(Bytes),
    /// The transaction by which kube-apiserver writes an object.
    Object(Box<ObjectWrite>),
    /// A compaction at this revision.
    Compaction(i64),
    /// The grant of a lease with this TTL in seconds.
    Grant(i64),
    /// The revocation of this lease.
    Revoke(i64),
    /// An alarm is disarmed (`true`), raised or listed (`false`).
    Alarm(bool),
    /// Another request, with its name in traces.
    Other(&'static str),
    /// A change of the members.
    Members,
    /// The name of a member, and where clients reach it. Each one tells the others after its first start.
    Address,
    /// A command of another system than etcd.
    Command(Command),
}

impl Subject {
    /// The subject of a log entry.
    #[must_use]
    pub fn of_entry(entry: &LogEntry) -> Self {
        match entry.command() {
            Some(command) if *command.effect() == Effect::NoOp => return Self::Empty(entry.term()),
            Some(command) => return Self::Command(command.clone()),
            None => {}
        }
        let request = entry.request();
        match request.and_then(|request| request.operation.as_ref()) {
            _ if entry.is_conf_change() => Self::Members,
            None => Self::Empty(entry.term()),
            Some(Operation::Attributes(_)) => Self::Address,
            Some(Operation::Authenticate(_)) => Self::Other("authenticate"),
            // `Operation::request` would copy the whole transaction.
            Some(Operation::Txn(txn)) => Self::of_txn(txn),
            Some(operation) => operation
                .request()
                .map_or(Self::Empty(entry.term()), |asked| Self::of_request(&asked)),
        }
    }

    /// The subject of a request.
    #[must_use]
    pub fn of_request(request: &Request) -> Self {
        match request {
            Request::Range(range) => Self::Range(range.key.clone()),
            Request::Put(put) => Self::Put {
                key: put.key.clone(),
                value: put.value.clone(),
            },
            Request::DeleteRange(delete) => Self::Delete(delete.key.clone()),
            Request::Txn(txn) => Self::of_txn(txn),
            Request::Compaction(compaction) => Self::Compaction(compaction.revision),
            Request::LeaseGrant(grant) => Self::Grant(grant.ttl),
            Request::LeaseRevoke(revoke) => Self::Revoke(revoke.id),
            Request::Alarm(alarm) => Self::Alarm(alarm.action == AlarmAction::Deactivate as i32),
            Request::MemberList(_) => Self::Other(request.label()),
            request if request.is_about_members() => Self::Members,
            request => Self::Other(request.label()),
        }
    }

    fn of_txn(txn: &TxnRequest) -> Self {
        if let Some(object) = ObjectWrite::of(txn) {
            return Self::Object(Box::new(object));
        }
        match kubernetes::deleted_key(txn) {
            Some(key) => Self::Delete(key.clone()),
            None => Self::Txn(first_key(txn)),
        }
    }
}

impl Subject {
    /// The index and the term of an entry whose value only repeats them, as in the entries of a table of logs.
    #[must_use]
    pub fn place(&self) -> Option<(u64, u64)> {
        match *self.effect()? {
            Effect::MadeUpWrite { index, term } => Some((index, term)),
            _ => None,
        }
    }

    /// What the command of another system than etcd does.
    #[must_use]
    pub fn effect(&self) -> Option<&Effect> {
        match self {
            Self::Command(command) => Some(command.effect()),
            _ => None,
        }
    }

    /// The key that the entry or request writes or deletes; of a transaction the first one.
    #[must_use]
    pub fn written_key(&self) -> Option<&[u8]> {
        match self {
            Self::Put { key, .. } | Self::Delete(key) | Self::Txn(key) => Some(key),
            Self::Object(object) => Some(&object.key),
            Self::Command(command) => match command.effect() {
                Effect::Write | Effect::MadeUpWrite { .. } | Effect::Deletion => {
                    command.key().map(str::as_bytes)
                }
                _ => None,
            },
            _ => None,
        }
    }

    /// The value that the entry or request writes.
    #[must_use]
    pub fn value(&self) -> Option<&[u8]> {
        match self {
            Self::Put { value, .. } => Some(value),
            Self::Object(object) => Some(&object.value),
            Self::Command(command) => match command.effect() {
                Effect::Write | Effect::MadeUpWrite { .. } => Some(command.value().as_bytes()),
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether the entry or request deletes its key.
    #[must_use]
    pub fn is_deletion(&self) -> bool {
        matches!(self, Self::Delete(_)) || self.effect() == Some(&Effect::Deletion)
    }

    /// Whether ZooKeeper or Consul logs this for itself: a client's session, or the health of a server.
    #[must_use]
    pub fn is_housekeeping(&self) -> bool {
        matches!(
            self.effect(),
            Some(Effect::SessionStart | Effect::SessionEnd | Effect::ServerHealth)
        )
    }

    /// Whether both do the same, although a client and a log may spell the command differently.
    #[must_use]
    pub fn has_same_effect(&self, other: &Self) -> bool {
        let is_write =
            |subject: &Self| matches!(subject, Self::Command(_)) && subject.written_key().is_some();
        self == other
            || is_write(self)
                && is_write(other)
                && (self.written_key(), self.value()) == (other.written_key(), other.value())
    }

    /// Whether the subject is part of kube-apiserver's routine work. Deletions do not count here, because only the catalog tells for
    /// whom an object is deleted.
    #[must_use]
    pub fn is_routine_of_kubernetes(&self) -> bool {
        match self {
            // Leases limit the lifetime of events and of the servers' addresses. kube-apiserver also compacts old revisions every five
            // minutes, and asks each member for its status.
            Self::Grant(_) | Self::Revoke(_) | Self::Compaction(_) | Self::Other("status") => true,
            Self::Object(object) => object.head.writer == Writer::Kubernetes,
            Self::Range(key) | Self::Txn(key) => kubernetes::is_own_key(key),
            _ => false,
        }
    }
}

/// The first key in a transaction, without its nested transactions. Empty if there is none.
fn first_key(txn: &TxnRequest) -> Bytes {
    let compared = txn.compare.iter().map(|Compare { key, .. }| key);
    let touched = txn
        .success
        .iter()
        .chain(&txn.failure)
        .filter_map(|operation| match operation.request.as_ref()? {
            RequestUnion::Range(range) => Some(&range.key),
            RequestUnion::Put(put) => Some(&put.key),
            RequestUnion::DeleteRange(delete) => Some(&delete.key),
            RequestUnion::Txn(_) => None,
        });
    compared.chain(touched).next().cloned().unwrap_or_default()
}
