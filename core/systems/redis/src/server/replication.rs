//! The stream of commands that replicas copy.
//!
//! Every primary has a history with an identifier of its own, and counts the bytes of its stream. A
//! promoted replica starts a new history and remembers up to which offset the old one is a part of
//! it. So other replicas of the old primary can continue, and a primary that has gone on alone cannot.

use std::collections::{BTreeMap, VecDeque};

use crate::long_id::LongId;
use crate::message::{CommandLine, encoded_len};
use glassraft_base::{Behaviour, Change, NodeId};

use super::saved_files::Saved;

/// The size of the backlog, in bytes (`repl-backlog-size`).
const BACKLOG_BYTES: u64 = 1 << 20;

/// The log line of a primary that becomes a replica, and first tries to continue its own stream.
pub(super) const OWN_PARAMETERS: &str = "Before turning into a replica, using my own master parameters \
     to synthesize a cached master: I may be able to synchronize with the new master with just a \
     partial transfer.";

/// The stream as one server knows it.
#[derive(Clone, Debug)]
pub(crate) struct Replication {
    pub(crate) history: LongId,
    /// The history before the last promotion, valid up to this offset.
    pub(crate) former: Option<(LongId, u64)>,
    /// The number of bytes in the stream so far.
    pub(crate) offset: u64,
    /// The newest commands, each with the offset after it.
    backlog: VecDeque<(u64, CommandLine)>,
    /// Whether the server keeps a backlog: a new primary does so from its first replica on.
    pub(super) has_backlog: bool,
    /// The offset before the first command of the backlog.
    pub(super) backlog_after: u64,
    /// The offset up to which the stream was sent to the replicas.
    pub(super) sent: u64,
    pub(super) last_ping_ms: u64,
    /// The primary; `None` if this server is one.
    pub(crate) primary: Option<Primary>,
    pub(crate) replicas: BTreeMap<NodeId, Replica>,
}

/// The primary of a replica.
#[derive(Clone, Debug)]
pub(crate) struct Primary {
    pub(crate) node: NodeId,
    pub(crate) link: Link,
    /// When the replica last lost a working link to any primary. Failed attempts to reconnect do not count.
    pub(super) lost_at_ms: Option<u64>,
}

/// The connection of a replica to its primary.
#[derive(Clone, Debug)]
pub(crate) enum Link {
    /// There is no connection. The replica tries again later.
    Down { since_ms: u64, retry_at_ms: u64 },
    /// The primary has not answered yet.
    Connecting { since_ms: u64 },
    /// The replica copies the stream.
    Up { heard_at_ms: u64, acked_at_ms: u64 },
}

/// A replica, as its primary knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Replica {
    /// When the replica began to wait for a copy of all data; `None` once it has one.
    pub(crate) waits_since_ms: Option<u64>,
    /// Whether the replica has yet to say that it has loaded the copy.
    pub(crate) is_loading: bool,
    pub(crate) acked: u64,
    pub(crate) acked_at_ms: u64,
}

impl Replication {
    pub(super) fn new(history: LongId, saved: &Saved) -> Self {
        let (old, offset) = saved.position.unwrap_or((history, 0));
        // A replica continues its history. A primary begins a new one, because it cannot know what it
        // has lost.
        let (history, former) = match saved.primary {
            Some(_) => (old, None),
            None => (history, saved.position),
        };
        Self {
            history,
            former,
            offset,
            backlog: VecDeque::new(),
            has_backlog: saved.position.is_some(),
            backlog_after: offset,
            sent: offset,
            last_ping_ms: 0,
            primary: saved.primary.map(|node| Primary {
                node,
                lost_at_ms: None,
                link: Link::Down {
                    since_ms: 0,
                    retry_at_ms: 0,
                },
            }),
            replicas: BTreeMap::new(),
        }
    }

    /// Adds a command to the stream. Even one that is larger than the backlog stays there until it has been sent.
    pub(super) fn append(&mut self, command: CommandLine, behaviour: Behaviour) {
        self.offset += encoded_len(&command);
        self.backlog.push_back((self.offset, command));
        while let Some((after, _)) = self.backlog.front()
            && self.offset - self.backlog_after > BACKLOG_BYTES
            && (*after <= self.sent || !behaviour.has(Change::RedisCopiesBeforeAnswer))
        {
            self.backlog_after = *after;
            self.backlog.pop_front();
        }
    }

    /// The commands after an offset; `None` if the backlog does not reach back so far.
    pub(super) fn since(&self, offset: u64) -> Option<Vec<CommandLine>> {
        let is_known = (self.backlog_after..=self.offset).contains(&offset);
        let older = self.backlog.partition_point(|(after, _)| *after <= offset);
        let newer = self.backlog.range(older..);
        is_known.then(|| newer.map(|(_, command)| command.clone()).collect())
    }

    /// Forgets the stream before an offset, because the data was replaced.
    pub(super) fn restart_at(&mut self, history: LongId, offset: u64) {
        self.history = history;
        self.former = None;
        self.offset = offset;
        self.backlog.clear();
        self.has_backlog = true;
        self.backlog_after = offset;
        self.sent = offset;
    }

    /// How many replicas have acknowledged an offset.
    pub(super) fn count_acknowledged(&self, offset: u64) -> usize {
        let replicas = self.replicas.values();
        let online = replicas.filter(|replica| replica.waits_since_ms.is_none());
        online.filter(|replica| replica.acked >= offset).count()
    }

    /// How many replicas have acknowledged anything within `max_lag_ms`.
    pub(super) fn count_good(&self, now_ms: u64, max_lag_ms: u64) -> usize {
        let replicas = self.replicas.values();
        let online = replicas.filter(|replica| replica.waits_since_ms.is_none());
        online
            .filter(|replica| now_ms.saturating_sub(replica.acked_at_ms) <= max_lag_ms)
            .count()
    }
}
