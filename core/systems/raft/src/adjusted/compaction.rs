//! Makes the raft crate treat snapshots as Figure 13 does.

use std::rc::Rc;

use raft::eraftpb::{Message, MessageType};

use glassraft_base::NodeId;

use super::{Adjusted, Decision};
use crate::log::{Shortening, Snapshot, configurations_in, save};
use crate::rpc::Body;

impl Adjusted {
    /// Whether a leader has discarded the next entry for a follower.
    pub(crate) fn needs_snapshot(&self, follower: NodeId) -> bool {
        self.progress(follower)
            .is_some_and(|progress| progress.next_index() < self.log().first())
    }

    /// Handles InstallSnapshot.
    ///
    /// 15\. The crate gets the request as a heartbeat, and so decides only about the term, the role and the leader.
    pub(super) fn on_install_snapshot(
        &mut self,
        request: Message,
        snapshot: Rc<Snapshot>,
    ) -> Decision {
        if self.step(MessageType::MsgHeartbeat, request).is_none() {
            return Decision::default();
        }
        Decision {
            reply: Some(self.rpc(Body::Installed {
                last_index: snapshot.index,
                is_refused: false,
            })),
            resets_timer: true,
            offered: Some(snapshot),
        }
    }

    /// Removes from an AppendEntries what the node has compacted. Those entries are committed, so the leader has the
    /// same ones.
    pub(super) fn skip_compacted(&self, request: &mut Message) {
        let compacted = self.log().first() - 1;
        if request.index >= compacted {
            return;
        }
        let last = request
            .entries
            .iter()
            .find(|entry| entry.index == compacted);
        let term = last
            .map(|entry| entry.term)
            .or(self.log().term_at(compacted));
        request.index = compacted;
        request.log_term = term.unwrap_or(0);
        request.entries.retain(|entry| entry.index > compacted);
    }

    /// Starts a write that saves a snapshot and shortens the log. Everything else must have been written.
    pub(crate) fn save_snapshot(&mut self, snapshot: &Rc<Snapshot>, shortening: Shortening) {
        save(self.raft.mut_store(), Rc::clone(snapshot), shortening);
        self.pending_snapshots = self.pending_snapshots.min(self.pending_writes) + 1;
        self.pending_writes += 1;
        let log = &mut self.raft.raft_log;
        if shortening == Shortening::All {
            log.unstable.offset = snapshot.index + 1;
            log.persisted = 0;
            self.pending_snapshots = 0;
        }
        log.committed = log.committed.clamp(log.first_index() - 1, log.last_index());
        self.configurations = configurations_in(self.log(), &snapshot.configuration);
    }
}
