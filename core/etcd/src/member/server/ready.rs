//! Handles what the raft crate has ready: messages to send, entries to write, entries to apply.
//!
//! `RawNode::ready` would return a `Ready`: a large structure with copies of the entries, two for
//! every entry and node. The server reads the same things in place, in the crate's `Raft`, by the
//! rules of `RawNode::ready` and the functions around it (raft 0.7, `raw_node.rs`).

use raft::eraftpb::{Message, MessageType};
use smallvec::SmallVec;

use crate::Host;
use crate::message::send_message;
use glassraft_base::BrokenRule;
use glassraft_base::etcd_api::Changes;
use glassraft_world::NodeEvent;
use glassraft_world::raft_log::LogEntry;

use super::Server;

impl Server {
    /// Sends the ready messages where nothing else is ready. A leader's messages leave at once
    /// (thesis §10.2.1), those of other nodes wait for the pending writes.
    pub(super) fn send_messages(&mut self, host: &mut Host<'_>) {
        if self.raft.raw.raft.msgs.is_empty() {
            return;
        }
        let messages = std::mem::take(&mut self.raft.raw.raft.msgs);
        if self.sends_at_once(&messages) {
            self.send_as_leader(messages, host);
        } else if let Some(messages) = self.raft.log_mut().wait_for_write(messages) {
            self.send_and_recycle(messages, host);
        }
    }

    /// Whether messages need not wait for the disk.
    fn sends_at_once(&self, messages: &[Message]) -> bool {
        let acknowledges =
            |message: &Message| message.get_msg_type() == MessageType::MsgAppendResponse;
        self.raft.is_leader()
            || self.breaks(BrokenRule::AcknowledgeUnsynced) && messages.iter().all(acknowledges)
    }

    fn send_as_leader(&mut self, mut messages: Vec<Message>, host: &mut Host<'_>) {
        self.fill_snapshots(&mut messages, host.now());
        self.send_and_recycle(messages, host);
    }

    fn send_and_recycle(&mut self, mut messages: Vec<Message>, host: &mut Host<'_>) {
        Self::send_all(&mut messages, host);
        self.raft.recycle(messages);
    }

    /// Does what the raft crate asks for, in the order that keeps Raft safe:
    ///
    /// 1. The node starts to write its new entries, its term and its vote to the disk.
    /// 2. A leader sends its messages at once, so that the disks of its followers work while its own
    ///    does (thesis §10.2.1). All other messages wait for the write. A vote and the
    ///    acknowledgement of an entry are promises, and the node must know them after a crash: if it
    ///    voted twice in a term, there could be two leaders, and if it forgot an entry, a committed
    ///    write could be lost.
    /// 3. The node applies the committed entries. A majority has them on disk, so each later leader
    ///    has them, too (Leader Completeness, §5.4), and no node ever takes them back.
    /// 4. It answers reads last, because a read must see every write that was committed before the
    ///    read began (thesis §6.4).
    // Not inlined: its caller runs for every message, and mostly without it.
    #[inline(never)]
    pub(super) fn handle_ready(&mut self, host: &mut Host<'_>) {
        let read_states = std::mem::take(&mut self.raft.raw.raft.read_states);
        let committed = self.raft.take_committed();
        let new_messages = std::mem::take(&mut self.raft.raw.raft.msgs);
        let sends_at_once = self.sends_at_once(&new_messages);
        let (at_once, after_write) = if sends_at_once {
            (new_messages, Vec::new())
        } else {
            (Vec::new(), new_messages)
        };
        let durable = self.persist(after_write, host);
        if sends_at_once {
            self.send_as_leader(at_once, host);
        }
        self.report_commit(host);
        for index in committed.clone() {
            self.apply_entry(index, host);
            if self.pending_halt.is_some() {
                // The raft crate must not be called any more: a removed leader is missing in its
                // own progress tracker.
                Self::send_all(&mut durable.unwrap_or_default(), host);
                return;
            }
        }
        if !committed.is_empty() {
            self.raft.raw.raft.commit_apply(self.applied);
            self.take_snapshot_if_due(host);
        }
        self.serve_reads(&read_states, host);
        if let Some(messages) = durable {
            self.send_and_recycle(messages, host);
        }
    }

    /// Starts to write the hard state, a received snapshot and new entries, if they changed.
    /// `messages` may leave only once all of that is durable. Returns them if it is already.
    fn persist(&mut self, messages: Vec<Message>, host: &mut Host<'_>) -> Option<Vec<Message>> {
        let hard_state = self.raft.raw.raft.hard_state();
        let last = &self.raft.hard_state;
        let mut must_sync = (hard_state.term, hard_state.vote) != (last.term, last.vote);
        if hard_state != *last {
            self.raft.log_mut().set_hard_state(hard_state.clone());
            self.raft.hard_state = hard_state;
        }
        let unstable_snapshot = self.raft.raw.raft.raft_log.unstable.snapshot.as_ref();
        let snapshot = unstable_snapshot.map(|snapshot| snapshot.get_metadata().index);
        let installed = snapshot.and_then(|_| self.snapshots.take_received());
        if let Some(state) = &installed {
            self.install_snapshot(state, host);
            self.resync_watchers(host.now());
        }
        let log = &mut self.raft.raw.raft.raft_log;
        let entries = &mut log.unstable.entries;
        let last_entry = entries.last().map(|entry| (entry.index, entry.term));
        must_sync |= last_entry.is_some() || snapshot.is_some();
        let durable = if must_sync {
            let entries = log.store.write(
                installed,
                entries,
                messages,
                &mut host.environment.pool.entries,
            );
            if !entries.is_empty() {
                host.emit(NodeEvent::Appended { entries });
            }
            host.start_write();
            None
        } else {
            log.store.wait_for_write(messages)
        };
        if let Some(index) = snapshot {
            log.stable_snap(index);
            self.raft.taken_committed = index;
        }
        if let Some((index, term)) = last_entry {
            log.stable_entries(index, term);
        }
        if let Some(index) = snapshot {
            // The crate would set it only once the snapshot is durable. Before an election it
            // looks for entries that are not applied, and would count those of the snapshot.
            log.applied = index;
        }
        durable
    }

    #[inline(never)]
    fn apply_entry(&mut self, index: u64, host: &mut Host<'_>) {
        self.write_database_if_due(host);
        self.applied = index;
        let entry = self.raft.log().entry(index).cloned();
        if let Some(change) = entry.as_ref().filter(|entry| entry.is_conf_change()) {
            self.apply_conf_change(change, host);
            return;
        }
        match entry.as_ref().and_then(LogEntry::request) {
            Some(request) => {
                let before = self.catalog.revision();
                self.apply_request(request, host);
                if self.applies_next_twice && self.catalog.revision() > before {
                    self.applies_next_twice = false;
                    self.apply_request(request, host);
                }
            }
            None => {
                // The first entry of a leader's term: all entries of former terms are applied.
                self.report_applied(Changes::new(), host);
                self.promote_lessor(host);
            }
        }
    }

    /// Sends messages, sorted by receiver. The raft crate visits its peers in hash order, which
    /// differs between 32 and 64 bits; so the network sees the same natively and in wasm. (Indexes
    /// are sorted in place of messages, which are large.)
    pub(super) fn send_all(messages: &mut [Message], host: &mut Host<'_>) {
        if messages.is_sorted_by_key(|message| message.to) {
            for message in messages {
                send_message(host, message);
            }
            return;
        }
        let mut order: SmallVec<[usize; 16]> = (0..messages.len()).collect();
        order.sort_by_key(|index| messages[*index].to);
        for index in order {
            send_message(host, &mut messages[index]);
        }
    }
}
