//! The queue of scheduled events.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use glassraft_base::{Micros, NodeId, invariant};

use super::{Connection, Slot};

/// An event that the world will handle at a later time.
///
/// Events are never removed before their time. Those that have become obsolete are ignored:
/// events of a node name its incarnation, which a crash ends, and an arrival has a tag of its
/// message.
#[derive(Clone, Copy, Debug)]
pub enum ScheduledEvent<T> {
    /// The node's clock ticks.
    Tick { node: NodeId, incarnation: u32 },
    /// A message arrives or is lost. The tag distinguishes it from later ones in its slot.
    Arrival { slot: Slot, tag: u32 },
    /// The running sync of the node's disk ends.
    Sync { node: NodeId, incarnation: u32 },
    /// The node's member has asked for a call at this time.
    Wake { node: NodeId, incarnation: u32 },
    /// The messages that wait on a connection are sent again.
    Resend(Connection),
    /// A client of the workload has finished thinking.
    Think(u32),
    /// A client has something to do.
    Client(T),
}

/// An item of the heap as one number, so that a comparison decides by time, then by order of
/// insertion. From the top: the time in µs (64 bits), the sequence number (40 bits) and the
/// slot (24 bits).
type Key = u128;

const SLOT_BITS: u32 = 24;
const SEQUENCE_BITS: u32 = 40;

/// The time span of a bucket is 2 to this power, in µs.
const BUCKET_BITS: u32 = 12;

/// One bucket for each bit of [`EventQueue::filled`].
const BUCKETS: usize = u64::BITS as usize;

/// The limit of items that an insertion walks past in a bucket.
const MAX_WALK: usize = 32;

/// The end of a linked list.
const NONE: u32 = u32::MAX;

#[derive(Clone, Copy, Debug)]
struct Item<T> {
    at: Micros,
    /// The number of earlier insertions.
    sequence: u64,
    event: ScheduledEvent<T>,
    /// The slot of the next item in the same bucket, or of the next free slot.
    next: u32,
}

/// A priority queue of at most 2²⁴ events. Events for the same time keep their order.
///
/// Most messages, ticks and syncs are due within a quarter of a second. That time is divided
/// into buckets of 4 ms, sorted linked lists with one or two items on average, so insertion and
/// removal cost O(1). All later events wait in a binary heap, as do those for which an
/// insertion would walk too far in a bucket.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    /// The slot of the first item of each bucket. The time of an item determines its bucket.
    buckets: [u32; BUCKETS],
    /// The set of buckets that are not empty, one bit for each.
    filled: u64,
    heap: BinaryHeap<Reverse<Key>>,
    /// The time of the first item in the heap; [`Micros::MAX`] if the heap is empty.
    heap_at: Micros,
    /// The items of the buckets and the heap, by slot.
    items: Vec<Item<T>>,
    /// The first free slot.
    free: u32,
    /// The number of insertions.
    sequence: u64,
    /// The time of the last removed item. No item is due earlier.
    now: Micros,
}

impl<T> Default for EventQueue<T> {
    fn default() -> Self {
        Self {
            buckets: [NONE; BUCKETS],
            filled: 0,
            heap: BinaryHeap::new(),
            heap_at: Micros::MAX,
            items: Vec::new(),
            free: NONE,
            sequence: 0,
            now: 0,
        }
    }
}

impl<T: Copy> EventQueue<T> {
    /// Schedules an event for a time.
    pub fn push(&mut self, at: Micros, event: ScheduledEvent<T>) {
        invariant!(at >= self.now, "due at {at}, before {}", self.now);
        let sequence = self.sequence;
        self.sequence += 1;
        let item = Item {
            at,
            sequence,
            event,
            next: NONE,
        };
        let slot = self.free;
        let slot = match self.items.get_mut(slot as usize) {
            Some(free) => {
                self.free = free.next;
                *free = item;
                slot
            }
            None => {
                self.items.push(item);
                u32::try_from(self.items.len() - 1).expect("the queue is bounded")
            }
        };
        let ahead = (at >> BUCKET_BITS) - (self.now >> BUCKET_BITS);
        if ahead >= u64::from(u64::BITS) || !self.insert_into_bucket(at, slot) {
            let order = u128::from(sequence) << SLOT_BITS | u128::from(slot);
            let key = u128::from(at) << (SEQUENCE_BITS + SLOT_BITS) | order;
            self.heap.push(Reverse(key));
            self.heap_at = self.heap_at.min(at);
        }
    }

    /// Inserts an item behind those of its bucket that are not due later. Returns `false`
    /// after [`MAX_WALK`] items.
    fn insert_into_bucket(&mut self, at: Micros, slot: u32) -> bool {
        let bucket = bucket_of(at);
        let mut before = NONE;
        let mut after = self.buckets[bucket as usize];
        let mut walked = 0;
        while let Some(item) = self.items.get(after as usize)
            && item.at <= at
        {
            if walked == MAX_WALK {
                return false;
            }
            walked += 1;
            before = after;
            after = item.next;
        }
        self.items[slot as usize].next = after;
        match self.items.get_mut(before as usize) {
            Some(item) => item.next = slot,
            None => {
                self.buckets[bucket as usize] = slot;
                self.filled |= 1 << bucket;
            }
        }
        true
    }

    /// The first bucket that is not empty, with the slot of its first item and that item.
    #[inline]
    fn first_in_buckets(&self) -> Option<(u32, u32, &Item<T>)> {
        let now = bucket_of(self.now);
        let ahead = self.filled.rotate_right(now).trailing_zeros();
        let bucket = (now + ahead) % u64::BITS;
        let slot = self.buckets[bucket as usize];
        let item = self.items.get(slot as usize)?;
        Some((bucket, slot, item))
    }

    /// The time of the next event.
    #[inline]
    pub(crate) fn next_at(&self) -> Option<Micros> {
        match self.first_in_buckets() {
            Some((_, _, item)) => Some(item.at.min(self.heap_at)),
            None => self.heap.peek().map(|Reverse(key)| time_of(*key)),
        }
    }

    /// Removes the next event if it is due at `until` or earlier.
    #[inline]
    pub(crate) fn pop(&mut self, until: Micros) -> Option<(Micros, ScheduledEvent<T>)> {
        let slot = match self.first_in_buckets() {
            Some((bucket, slot, &Item { at, next, .. })) if at < self.heap_at => {
                if at > until {
                    return None;
                }
                self.set_bucket_head(bucket, next);
                slot
            }
            _ => self.pop_from_heap(until)?,
        };
        let item = &mut self.items[slot as usize];
        item.next = self.free;
        self.free = slot;
        self.now = item.at;
        Some((item.at, item.event))
    }

    /// Removes the first item of a bucket; `slot` is the second.
    fn set_bucket_head(&mut self, bucket: u32, slot: u32) {
        self.buckets[bucket as usize] = slot;
        if slot == NONE {
            self.filled &= !(1 << bucket);
        }
    }

    /// Removes the next item if it is due by `until`, and returns its slot. This slower path also considers the heap.
    #[cold]
    fn pop_from_heap(&mut self, until: Micros) -> Option<u32> {
        let key = self.heap.peek().map(|Reverse(key)| *key);
        if let Some((bucket, slot, item)) = self.first_in_buckets()
            && key.is_none_or(|key| (item.at, item.sequence) < (time_of(key), sequence_of(key)))
        {
            if item.at > until {
                return None;
            }
            self.set_bucket_head(bucket, item.next);
            return Some(slot);
        }
        let due = key.filter(|key| time_of(*key) <= until)?;
        self.heap.pop();
        let next = self.heap.peek();
        self.heap_at = next.map_or(Micros::MAX, |Reverse(later)| time_of(*later));
        Some((due & ((1 << SLOT_BITS) - 1)) as u32)
    }
}

fn bucket_of(at: Micros) -> u32 {
    u32::try_from((at >> BUCKET_BITS) % u64::from(u64::BITS)).unwrap_or(0)
}

fn time_of(key: Key) -> Micros {
    (key >> (SEQUENCE_BITS + SLOT_BITS)) as Micros
}

fn sequence_of(key: Key) -> u64 {
    ((key >> SLOT_BITS) & ((1 << SEQUENCE_BITS) - 1)) as u64
}

#[cfg(test)]
mod tests {
    use super::*;
    use glassraft_base::Micros;

    /// The time span of all buckets.
    const NEAR_US: Micros = (BUCKETS as Micros) << BUCKET_BITS;

    /// Events come in the order of their times, and those for the same time in the order of
    /// insertion, whether they are in buckets or in the heap.
    #[test]
    fn events_come_in_order() {
        let mut queue = EventQueue::default();
        let mut expected: Vec<(Micros, u32)> = Vec::new();
        let mut state = 7_u64;
        let mut now = 0;
        // More events at one time than fit a bucket.
        for client in 20_000..20_100 {
            queue.push(0, ScheduledEvent::Client(client));
            expected.push((0, client));
        }
        for client in 0..20_000 {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            let delay = match state >> 60 {
                0 => 0,
                1 => NEAR_US - 1,
                2 => NEAR_US,
                3 => NEAR_US + 1,
                4 => Micros::MAX - now,
                5 => 1_000,
                6..=8 => (state >> 20) % (20 * NEAR_US),
                _ => (state >> 20) % (NEAR_US / 2),
            };
            queue.push(now + delay, ScheduledEvent::Client(client));
            expected.push((now + delay, client));
            if state >> 32 & 1 == 0 {
                now = take(&mut queue, &mut expected);
                if now == Micros::MAX {
                    break;
                }
            }
        }
        while !expected.is_empty() {
            take(&mut queue, &mut expected);
        }
        assert_eq!(queue.next_at(), None);
        assert!(queue.pop(Micros::MAX).is_none());
    }

    fn take(queue: &mut EventQueue<u32>, expected: &mut Vec<(Micros, u32)>) -> Micros {
        let first = (0..expected.len()).min_by_key(|&place| expected[place].0);
        let (at, client) = expected.remove(first.expect("there is one"));
        assert_eq!(queue.next_at(), Some(at));
        assert!(at == 0 || queue.pop(at - 1).is_none());
        let (due_at, event) = queue.pop(at).expect("there is one");
        assert!(matches!(event, ScheduledEvent::Client(found) if found == client));
        assert_eq!(due_at, at);
        at
    }
}
