//! Frames kept at intervals, from which others are folded.

use std::rc::Rc;

use glassraft_base::{RequestId, invariant};
use glassraft_world::Slot;
use glassraft_world::raft_log::LogEntry;

use super::{Frame, InFlightMessage, InFlightMessages, LostMessage, NodeFrame, OpenRequest};

/// The maximum number of key frames older than the oldest event in the trace.
const MAX_OLD_FRAMES: usize = 32;

const MAX_FRAMES: usize = 160;

/// The maximum estimated size of all key frames.
const MAX_BYTES: usize = 24 << 20;

/// An estimate of how much of a persistent map is copied when one key changes: the leaf and the
/// path to it.
const BYTES_PER_CHANGE: usize = 2_048;

/// An estimate of the size of one key in a persistent map, without the key's and the value's
/// bytes. Those are shared with the catalog.
const BYTES_PER_KEY: usize = 96;

#[derive(Debug)]
struct KeyFrame {
    /// The frame, with an empty `in_flight`.
    frame: Frame,
    /// The messages of the frame, without the free slots.
    in_flight: Vec<(Slot, InFlightMessage)>,
    /// The estimated size of the data not shared with the key frame before.
    bytes: usize,
}

/// The key frames of a run.
///
/// The run offers a frame at the start of each chunk of its trace, so that the first event in the
/// trace can be reached. If there are too many key frames, or they are too large, every other one
/// is dropped: first of those older than the trace, then of all.
#[derive(Debug)]
pub(crate) struct KeyFrames {
    /// The key frames, oldest first. The first one is the frame before the first event.
    frames: Vec<KeyFrame>,
    /// The sum of the frames' `bytes`.
    bytes: usize,
    /// One of this many offered frames is kept.
    interval: u64,
    /// The number of frames offered so far.
    offered: u64,
}

impl KeyFrames {
    pub(crate) fn new(first: &Frame) -> Self {
        let mut frames = Self {
            frames: Vec::new(),
            bytes: 0,
            interval: 1,
            offered: 0,
        };
        frames.push(first);
        frames
    }

    /// Keeps a frame, unless the last one kept is recent enough. The trace has dropped its oldest
    /// `dropped` events.
    pub(crate) fn offer(&mut self, frame: &Frame, dropped: u64) {
        self.offered += 1;
        if !self.offered.is_multiple_of(self.interval) {
            return;
        }
        self.push(frame);
        let old = |frames: &[KeyFrame]| frames.partition_point(|key| key.frame.events < dropped);
        if old(&self.frames) > MAX_OLD_FRAMES {
            self.thin_out(old(&self.frames));
        }
        while self.exceeds_limits() && self.frames.len() > 2 {
            if old(&self.frames) > 2 {
                self.thin_out(old(&self.frames));
            } else {
                self.interval *= 2;
                self.thin_out(self.frames.len());
            }
        }
    }

    /// Keeps no frame that is offered later.
    pub(crate) fn stop(&mut self) {
        self.interval = u64::MAX;
    }

    pub(crate) fn len(&self) -> usize {
        self.frames.len()
    }

    /// The newest key frame of at most `events` events.
    pub(crate) fn before(&self, events: u64) -> Frame {
        let after = self
            .frames
            .partition_point(|key| key.frame.events <= events);
        let key = &self.frames[after.saturating_sub(1)];
        Frame {
            in_flight: InFlightMessages::unpacked(&key.in_flight),
            ..key.frame.clone()
        }
    }

    fn exceeds_limits(&self) -> bool {
        self.frames.len() > MAX_FRAMES || self.bytes > MAX_BYTES
    }

    fn push(&mut self, frame: &Frame) {
        let mut key = KeyFrame {
            in_flight: frame.in_flight.packed(),
            frame: Frame {
                in_flight: InFlightMessages::default(),
                ..frame.clone()
            },
            bytes: 0,
        };
        key.bytes = key.unshared_bytes(self.frames.last().map(|last| &last.frame));
        self.bytes += key.bytes;
        self.frames.push(key);
    }

    /// Drops every other one of the first `count` frames, but neither the first nor the last of
    /// them.
    fn thin_out(&mut self, count: usize) {
        let mut place = 0;
        self.frames.retain(|_| {
            let is_kept = place >= count || place % 2 == 0 || place + 1 == count;
            place += 1;
            is_kept
        });
        for index in 1..self.frames.len() {
            let (earlier, rest) = self.frames.split_at_mut(index);
            let before = earlier.last().map(|key| &key.frame);
            rest[0].bytes = rest[0].unshared_bytes(before);
        }
        self.bytes = self.frames.iter().map(|key| key.bytes).sum();
        invariant!(self.frames[0].frame.events == 0);
    }
}

impl KeyFrame {
    /// Estimates the size of the data not shared with the frame before.
    fn unshared_bytes(&self, before: Option<&Frame>) -> usize {
        let frame = &self.frame;
        let in_flight = self.in_flight.len() * size_of::<(Slot, InFlightMessage)>();
        let lost_messages = frame.lost_messages.len() * size_of::<LostMessage>();
        let requests = frame.requests.len() * size_of::<(RequestId, OpenRequest)>();
        let nodes = frame.nodes.iter().map(|node| {
            match before.and_then(|earlier| earlier.node(node.node)) {
                Some(before) if Rc::ptr_eq(before, node) => 0,
                before => unshared_node_bytes(node, before),
            }
        });
        size_of::<Self>() + in_flight + lost_messages + requests + nodes.sum::<usize>()
    }
}

fn unshared_node_bytes(node: &NodeFrame, before: Option<&Rc<NodeFrame>>) -> usize {
    let (revision, entries) = before.map_or((1, 0), |old| (old.revision, old.log.len()));
    let changes = usize::try_from(node.revision.abs_diff(revision)).unwrap_or(usize::MAX);
    let changed = changes.saturating_mul(BYTES_PER_CHANGE);
    let keyspace = changed.min(node.keyspace.max_len() * BYTES_PER_KEY);
    let log = node.log.len().abs_diff(entries) * size_of::<LogEntry>();
    size_of::<NodeFrame>() + keyspace + log
}
