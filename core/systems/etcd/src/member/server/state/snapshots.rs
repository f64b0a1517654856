//! The snapshots that a node sends, receives and takes.

use std::rc::Rc;

use raft::eraftpb::Message;

use crate::member::server::raft_node::RaftNode;
use crate::member::snapshot::SnapshotState;
use glassraft_base::Micros;

/// How long a leader waits for the response to a snapshot, in µs.
const SNAPSHOT_TIMEOUT_US: Micros = 5_000_000;

/// A snapshot that was sent to a follower and not answered yet.
#[derive(Clone, Debug)]
struct SnapshotTransfer {
    to: u64,
    sent_at: Micros,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Snapshots {
    /// The last index that the node's newest snapshot includes, durable or not.
    newest_index: u64,
    transfers: Vec<SnapshotTransfer>,
    /// The state of a snapshot that the raft crate is about to install.
    received: Option<Rc<SnapshotState>>,
}

impl Snapshots {
    pub(crate) fn newest_index(&self) -> u64 {
        self.newest_index
    }

    pub(crate) fn set_newest_index(&mut self, index: u64) {
        self.newest_index = index;
    }

    /// Whether a follower will need the entries after a snapshot that was sent to it.
    pub(crate) fn has_transfers(&self) -> bool {
        !self.transfers.is_empty()
    }

    pub(crate) fn on_sent(&mut self, to: u64, now: Micros) {
        self.transfers.retain(|transfer| transfer.to != to);
        self.transfers.push(SnapshotTransfer { to, sent_at: now });
    }

    /// Removes the transfers that have ended, and reports those that have timed out as failed.
    pub(crate) fn check_transfers(&mut self, raft: &mut RaftNode, now: Micros) {
        self.transfers.retain(|transfer| {
            if !raft.awaits_snapshot_response(transfer.to) {
                return false;
            }
            let has_timed_out = transfer.sent_at + SNAPSHOT_TIMEOUT_US <= now;
            if has_timed_out {
                raft.report_lost_snapshot(transfer.to);
            }
            !has_timed_out
        });
    }

    /// Decodes a snapshot from a leader and keeps its state until the raft crate installs it.
    /// Returns false if it is damaged; etcd drops such a message, too.
    pub(crate) fn receive(&mut self, message: &mut Message) -> bool {
        let Some(snapshot) = &mut message.snapshot else {
            return false;
        };
        let Some(state) = SnapshotState::decode(snapshot) else {
            return false;
        };
        self.received = Some(Rc::new(state));
        snapshot.data.clear();
        true
    }

    pub(crate) fn take_received(&mut self) -> Option<Rc<SnapshotState>> {
        self.received.take()
    }

    /// Drops a received snapshot that the raft crate did not install.
    pub(crate) fn drop_received(&mut self) {
        self.received = None;
    }
}
