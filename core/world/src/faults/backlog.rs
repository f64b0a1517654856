//! The input of a paused process.
//!
//! While a process is paused, its input waits in the kernel: messages and requests in their
//! sockets, the end of a sync, cancelled requests. The process handles them in the order of
//! arrival when it resumes. Of all missed ticks it gets one, as Go's `time.Ticker` keeps a
//! single tick for a slow receiver.

use std::collections::VecDeque;

use glassraft_base::invariant;

use crate::Slot;

/// The limit of client requests in a backlog; further ones fail.
/// The network limits messages, and the other items are one of each.
const MAX_REQUESTS: u32 = 10_000;

/// An input of a paused process.
#[derive(Clone, Debug)]
pub(crate) enum BacklogItem<I> {
    Tick,
    Message(Slot),
    Sync,
    Wake,
    /// An input from a client.
    Input(I),
}

/// The input that waits while a node is paused.
#[derive(Clone, Debug)]
pub struct Backlog<I> {
    /// The waiting inputs, in the order of their arrival.
    items: VecDeque<BacklogItem<I>>,
    has_tick: bool,
    /// Whether the queue holds no further tick for the node.
    pub(crate) is_clock_stopped: bool,
    has_sync: bool,
    has_wake: bool,
    /// The number of clients' requests among the waiting inputs; at most [`MAX_REQUESTS`].
    requests: u32,
}

impl<I> Default for Backlog<I> {
    fn default() -> Self {
        Self {
            items: VecDeque::new(),
            has_tick: false,
            is_clock_stopped: false,
            has_sync: false,
            has_wake: false,
            requests: 0,
        }
    }
}

impl<I> Backlog<I> {
    pub(crate) fn tick(&mut self) {
        if !std::mem::replace(&mut self.has_tick, true) {
            self.items.push_back(BacklogItem::Tick);
        }
    }

    pub(crate) fn message(&mut self, slot: Slot) {
        self.items.push_back(BacklogItem::Message(slot));
    }

    pub(crate) fn sync(&mut self) {
        self.has_sync = true;
        self.items.push_back(BacklogItem::Sync);
    }

    pub(crate) fn has_sync(&self) -> bool {
        self.has_sync
    }

    pub(crate) fn wake(&mut self) {
        if !std::mem::replace(&mut self.has_wake, true) {
            self.items.push_back(BacklogItem::Wake);
        }
    }

    /// Adds a client's request. Returns `false` at the limit.
    pub fn request(&mut self, request: I) -> bool {
        if self.requests == MAX_REQUESTS {
            return false;
        }
        self.requests += 1;
        invariant!(self.requests <= MAX_REQUESTS);
        self.items.push_back(BacklogItem::Input(request));
        true
    }

    /// Adds the end of a client's request or connection.
    pub fn end(&mut self, end: I) {
        self.items.push_back(BacklogItem::Input(end));
    }

    /// Removes requests that the process will not handle any more.
    pub fn discard_requests(&mut self, is_discarded: impl Fn(&I) -> bool) {
        self.items.retain(|item| {
            let goes = matches!(item, BacklogItem::Input(input) if is_discarded(input));
            self.requests -= u32::from(goes);
            !goes
        });
    }

    pub(crate) fn into_items(self) -> VecDeque<BacklogItem<I>> {
        self.items
    }
}
