//! What an entry or a request is about.

use bytes::Bytes;

use glassraft_base::etcd_api::{
    AlarmAction, Compare, Operation, Request, RequestUnion, TxnRequest,
};
use glassraft_base::kubernetes::{self, ObjectWrite, Writer};
use glassraft_base::markers::{CLOSE_SESSION, CREATE_SESSION, REGISTER, SERVER_HEALTH};

use super::LogEntry;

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
    Command(String),
}

impl Subject {
    /// The subject of a log entry.
    #[must_use]
    pub fn of_entry(entry: &LogEntry) -> Self {
        match entry.as_command() {
            // The empty entry of Consul's leader.
            Some("noop") => return Self::Empty(entry.term()),
            Some(command) => return Self::of_command(command, entry),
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

    fn of_command(command: &str, entry: &LogEntry) -> Self {
        if let Some((start, rest)) = entry
            .key_end()
            .and_then(|end| command.split_at_checked(end))
        {
            return Self::Command(format!(
                "{start}{AFTER_KEY}{}",
                rest.strip_prefix(' ').unwrap_or(rest)
            ));
        }
        let (verb, key, value) = words(command);
        Self::Command(
            if verb == "put" && place_in(value) == Some((entry.index(), entry.term())) {
                format!("{PLACED} {key} {value}")
            } else {
                command.to_owned()
            },
        )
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
        let Self::Command(command) = self else {
            return None;
        };
        let (verb, _, value) = words(command);
        if verb != PLACED {
            return None;
        }
        place_in(value)
    }

    /// The command of another system than etcd, as a client would type it.
    #[must_use]
    pub fn typed(&self) -> Option<String> {
        match self {
            Self::Command(command) if self.place().is_some() => {
                Some(command.replacen(PLACED, "put", 1))
            }
            Self::Command(command) => Some(command.clone()),
            _ => None,
        }
    }

    /// The key that the entry or request writes or deletes; of a transaction the first one.
    #[must_use]
    pub fn written_key(&self) -> Option<&[u8]> {
        match self {
            Self::Put { key, .. } | Self::Delete(key) | Self::Txn(key) => Some(key),
            Self::Object(object) => Some(&object.key),
            Self::Command(command) => {
                let (verb, key, _) = words(command);
                let mut writes = WRITES
                    .iter()
                    .chain(&DELETIONS)
                    .filter(|known| verb.eq_ignore_ascii_case(known));
                writes.next().map(|_| key.as_bytes())
            }
            _ => None,
        }
    }

    /// The value that the entry or request writes.
    #[must_use]
    pub fn value(&self) -> Option<&[u8]> {
        match self {
            Self::Put { value, .. } => Some(value),
            Self::Object(object) => Some(&object.value),
            Self::Command(command) => {
                let (verb, _, value) = words(command);
                let mut writes = WRITES.iter();
                let is_write = writes.any(|known| verb.eq_ignore_ascii_case(known));
                is_write.then_some(without_expiry(value).as_bytes())
            }
            _ => None,
        }
    }

    /// Whether the entry or request deletes its key.
    #[must_use]
    pub fn is_deletion(&self) -> bool {
        matches!(self, Self::Delete(_) | Self::Command(_))
            && self.written_key().is_some()
            && self.value().is_none()
    }

    /// Whether ZooKeeper or Consul logs this for itself: a client's session, or the health of a server.
    #[must_use]
    pub fn is_housekeeping(&self) -> bool {
        matches!(self, Self::Command(command) if match words(command) {
            (CREATE_SESSION | CLOSE_SESSION, ..) => true,
            (REGISTER, _, rest) => rest.starts_with(SERVER_HEALTH),
            _ => false,
        })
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

/// The commands of other systems than etcd that write a value, and those that delete a key.
const WRITES: [&str; 4] = ["put", "create", "set", PLACED];

const DELETIONS: [&str; 2] = ["delete", "del"];

/// The verb of a `put` whose value is the index and the term of its own entry, such as `3.4`. It needs its own verb because a client may
/// write the same value in any entry.
const PLACED: &str = "entry";

/// The index and the term in a value such as `3.4`.
fn place_in(value: &str) -> Option<(u64, u64)> {
    let (index, term) = value.split_once('.')?;
    Some((index.parse().ok()?, term.parse().ok()?))
}

/// The space after a key that contains ordinary spaces. It looks like them, but no keyboard has it.
const AFTER_KEY: char = '\u{2005}';

/// The verb and the key of a command, and the rest.
fn words(command: &str) -> (&str, &str, &str) {
    let (verb, rest) = command.split_once(' ').unwrap_or((command, ""));
    let parts = rest.split_once(AFTER_KEY).or_else(|| rest.split_once(' '));
    let (key, value) = parts.unwrap_or((rest, ""));
    (verb, key, value)
}

/// A value without the time at which Redis deletes it.
fn without_expiry(value: &str) -> &str {
    match value.rsplit_once(" PXAT ") {
        Some((value, time)) if time.bytes().all(|digit| digit.is_ascii_digit()) => value,
        _ => value,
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
