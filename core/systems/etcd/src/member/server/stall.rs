//! A node whose loop waits for a slow disk.
//!
//! In etcd, a single loop counts ticks, sends messages and syncs the log (`etcdserver/raft.go`). While it waits for a
//! sync, Raft still handles incoming messages, but no timer advances and nothing is sent. A leader whose disk stalls
//! therefore falls silent, and its followers elect another.
//!
//! A short sync cannot cause an election, so the simulated loop does not wait for it.

use raft::eraftpb::Message;

use crate::member::identity::Identity;
use glassraft_base::{Change, Micros};

/// The longest sync for which the loop does not wait, unless half of the election timeout is shorter.
const MAX_SHORT_SYNC_US: Micros = 250_000;

/// The maximum number of messages that a stalled leader holds back. Further ones are lost, and Raft repeats them.
const MAX_HELD_MESSAGES: usize = 4_096;

/// Whether the loop waits for the disk, and what it has put off in the meantime.
#[derive(Clone, Debug)]
pub(super) struct Stall {
    /// The loop waits for every sync that is longer than this.
    short_sync_us: Micros,
    is_waiting: bool,
    /// Whether the next tick counts even during another long sync. Go's ticker keeps one of the ticks that the loop has
    /// missed, so a node whose disk is always busy still counts about one for each sync.
    has_kept_tick: bool,
    held: Vec<Message>,
}

impl Stall {
    pub(super) fn new(identity: &Identity) -> Self {
        let options = &identity.options;
        let short_sync_us = if identity.behaviour.has(Change::StalledDisk) {
            MAX_SHORT_SYNC_US.min(options.election_timeout_us() / 2)
        } else {
            Micros::MAX
        };
        Self {
            short_sync_us,
            is_waiting: false,
            has_kept_tick: false,
            held: Vec::new(),
        }
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.is_waiting
    }

    /// Starts to wait if the running sync is a long one.
    pub(super) fn wait_for(&mut self, sync_us: Micros) {
        self.is_waiting = sync_us > self.short_sync_us;
    }

    /// Returns whether a tick counts. If it does, the loop runs until the next call of [`Self::wait_for`].
    pub(super) fn admit_tick(&mut self) -> bool {
        if std::mem::take(&mut self.has_kept_tick) {
            self.is_waiting = false;
        }
        !self.is_waiting
    }

    /// Keeps messages until the end of the running sync.
    pub(super) fn hold(&mut self, messages: Vec<Message>) {
        // All or none, because the raft crate produces them in hash order.
        if self.held.len() + messages.len() <= MAX_HELD_MESSAGES {
            self.held.extend(messages);
        }
    }

    /// Ends the wait, and returns the messages that may leave now.
    pub(super) fn end(&mut self) -> Vec<Message> {
        self.has_kept_tick |= std::mem::take(&mut self.is_waiting);
        std::mem::take(&mut self.held)
    }
}
