//! Snapshots: taking them, sending them, and installing a leader's
//! (`etcdserver/server.go`, `triggerSnapshot`; `etcdserver/snapshot_merge.go`).
//!
//! After a number of entries, a node writes its state to the disk, and compacts its log once that
//! is durable. A follower that needs compacted entries gets a snapshot of the leader's present
//! state instead.
//!
//! # Lost snapshots
//! The raft crate sends a follower no entries until the snapshot is answered or reported as failed.
//! etcd's transport reports a failure when the connection breaks, which takes five seconds without
//! a byte (`rafthttp`, `DefaultConnReadTimeout`). Here the leader waits for the response for as
//! long, reports the failure, and probes the follower with its next heartbeat. Other losses are not
//! reported (etcd's `ReportUnreachable`): the simulated network does not report them, and the raft
//! crate detects them by the response to the next heartbeat.

use std::rc::Rc;

use raft::eraftpb::{Message, MessageType};

use crate::Host;
use crate::member::snapshot::SnapshotState;
use glassraft_base::Micros;
use glassraft_world::NodeEvent;
use glassraft_world::raft_log::OwnSnapshot;

use super::Server;

impl Server {
    /// The present state of the node.
    pub(crate) fn snapshot_state(&self) -> SnapshotState {
        let term = self.raft.log().term_at(self.applied);
        SnapshotState {
            index: self.applied,
            term: term.expect("the log is compacted only up to the applied index"),
            conf_state: Rc::clone(self.cluster.conf_state()),
            catalog: self.catalog.clone(),
            membership: Rc::clone(self.cluster.membership()),
        }
    }

    /// Starts to write a snapshot, if enough entries were applied since the last one.
    pub(super) fn take_snapshot_if_due(&mut self, host: &mut Host<'_>) {
        let entries = self.applied - self.snapshots.newest_index();
        if entries > self.identity.options.snapshot_entries.into() {
            self.take_snapshot(host);
        }
    }

    #[cold]
    fn take_snapshot(&mut self, host: &mut Host<'_>) {
        self.snapshots.set_newest_index(self.applied);
        let catch_up_entries = self.identity.options.catch_up_entries.into();
        let state = Rc::new(self.snapshot_state());
        let first = self.raft.log().first();
        let first_kept = if self.snapshots.has_transfers() {
            // The followers will need the entries after the snapshots that were sent to them.
            first
        } else {
            first.max(self.applied.saturating_sub(catch_up_entries) + 1)
        };
        self.raft.save_snapshot(OwnSnapshot { state, first_kept });
        host.start_write();
    }

    /// Puts the present state into snapshot messages that are about to leave.
    pub(super) fn fill_snapshots(&mut self, messages: &mut [Message], now: Micros) {
        if messages.is_empty() || !self.raft.log().take_snapshot_requested() {
            return;
        }
        for message in messages {
            if message.get_msg_type() == MessageType::MsgSnapshot {
                message.snapshot = Some(self.snapshot_state().encode());
                self.snapshots.on_sent(message.to, now);
            }
        }
    }

    /// Replaces the state in memory by that of a snapshot. The disk follows with the next sync; a
    /// crash before that restores the old state.
    #[cold]
    pub(super) fn install_snapshot(&mut self, snapshot: &SnapshotState, host: &mut Host<'_>) {
        self.keep_catalog(self.applied);
        self.catalog = snapshot.catalog.clone();
        self.cluster.install(snapshot);
        self.applied = snapshot.index;
        self.snapshots.set_newest_index(snapshot.index);
        self.reported.commit = self.reported.commit.max(snapshot.index);
        let restored = Rc::new(snapshot.to_restored_state());
        host.emit(NodeEvent::Restored(restored));
        self.clear_timer_of_non_voter();
        self.update_own_membership(snapshot.membership.changed_at());
    }
}
