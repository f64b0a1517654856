//! The messages in flight.

use std::collections::BTreeMap;

use crate::queue::ScheduledEvent;
use crate::{Connection, EventId, Message, Packet, Setup, Slot};
use glassraft_base::{Micros, NodeId};

use super::broken_connections::BrokenConnections;
use super::capacity::Capacity;
use super::{Links, Transmission, TransmissionOutcome};

/// The limit of boxes kept for reuse.
const MAX_SPARE_BOXES: usize = 1_024;

/// `ends_at` of a message that is held.
const HELD: Micros = Micros::MAX;

/// `ends_at` of a message that has arrived at a paused process.
const ARRIVED: Micros = Micros::MAX - 1;

/// The data of a message in flight, without its content.
#[derive(Clone, Copy, Debug)]
pub(crate) struct InFlight {
    /// The event that sent the message.
    pub(crate) sent: EventId,
    pub(crate) packet: Packet,
    /// The time of arrival, unless the message is lost.
    pub(crate) arrives_at: Micros,
    /// The time at which the message arrives or is lost, [`HELD`] or [`ARRIVED`]. An arrival
    /// that the queue holds for another time is obsolete.
    ends_at: Micros,
    pub(crate) copies: Copies,
}

/// What is known about the copies of a message that is [delivered once](Message::is_delivered_once).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Copies {
    /// The message has no copies, or they do not matter.
    Untracked,
    /// No copy has arrived. All copies share the event that sent the original.
    UnderWay(EventId),
    /// One copy has arrived, so the others will be discarded.
    Delivered,
}

impl InFlight {
    pub(crate) fn new(sent: EventId, packet: Packet, transmission: &Transmission) -> Self {
        let arrives_at = transmission.arrives_at;
        let ends_at = match transmission.outcome {
            TransmissionOutcome::LostAt(at) => at,
            TransmissionOutcome::Arrives | TransmissionOutcome::LostAtSend(_) => arrives_at,
        };
        Self {
            sent,
            packet,
            arrives_at,
            ends_at,
            copies: Copies::Untracked,
        }
    }

    /// A message without faults.
    pub(crate) fn undisturbed(sent: EventId, packet: Packet, arrives_at: Micros) -> Self {
        Self {
            sent,
            packet,
            arrives_at,
            ends_at: arrives_at,
            copies: Copies::Untracked,
        }
    }

    /// Whether the link loses the message on its way.
    pub(crate) fn is_lost_on_the_way(&self) -> bool {
        self.ends_at < self.arrives_at
    }

    pub(crate) fn is_held(&self) -> bool {
        self.ends_at == HELD
    }

    /// The time for which the arrival has to be scheduled.
    pub(crate) fn ends_at(&self) -> Micros {
        self.ends_at
    }

    pub(crate) fn scheduled_arrival<T>(&self, slot: Slot) -> ScheduledEvent<T> {
        let tag = tag(self.sent);
        ScheduledEvent::Arrival { slot, tag }
    }
}

/// Distinguishes a message from earlier ones in the same slot: the low half of its event's
/// number. Two messages with the same tag are 2³² events apart.
fn tag(sent: EventId) -> u32 {
    (sent.0 & 0xffff_ffff) as u32
}

#[derive(Clone, Debug)]
struct MessageSlot<M> {
    /// The data of the current message, or of the last one while the slot is free.
    in_flight: InFlight,
    /// The message in the slot; `None` while the slot is free.
    message: Option<Box<M>>,
}

impl<M> MessageSlot<M> {
    fn in_flight(&self) -> Option<&InFlight> {
        self.message.is_some().then_some(&self.in_flight)
    }
}

/// The messages in one direction of a connection that were lost on the way, or that have to wait behind a lost message.
#[derive(Clone, Debug)]
pub(crate) struct Stalled {
    /// The slots of the stalled messages, by the event that sent each. A message stays here until it has arrived.
    pub(crate) messages: BTreeMap<EventId, Slot>,
    /// The pause before the next attempt.
    pub(crate) pause_us: Micros,
    /// Whether an attempt is scheduled.
    pub(crate) is_waiting: bool,
}

/// The links and the messages in flight.
#[derive(Clone, Debug)]
pub struct Network<M> {
    pub links: Links,
    pub(crate) capacity: Capacity,
    pub(crate) broken: BrokenConnections,
    /// The messages that wait for another attempt.
    pub(crate) stalled: BTreeMap<Connection, Stalled>,
    slots: Vec<MessageSlot<M>>,
    free_slots: Vec<Slot>,
    /// Boxes of delivered messages. Messages are large, so they are moved only into a box and
    /// out of it, and the boxes are reused.
    spare_boxes: Vec<Box<M>>,
}

impl<M: Message> Network<M> {
    pub(crate) fn new(setup: &Setup, seed: u64) -> Self {
        Self {
            links: Links::new(setup, seed),
            capacity: Capacity::new(setup),
            broken: BrokenConnections::default(),
            stalled: BTreeMap::new(),
            slots: Vec::new(),
            free_slots: Vec::new(),
            spare_boxes: Vec::new(),
        }
    }

    /// The slot of the next message.
    pub(crate) fn next_slot(&self) -> Slot {
        let free = self.free_slots.last().copied();
        free.unwrap_or_else(|| u32::try_from(self.slots.len()).unwrap_or(u32::MAX))
    }

    /// Whether the link from one node to another can take no further message.
    #[inline]
    pub(crate) fn is_full(&self, from: NodeId, to: NodeId) -> bool {
        self.capacity.room(from, to) == 0
    }

    /// Moves a message out of `message` into the next slot.
    pub(crate) fn insert(&mut self, in_flight: InFlight, message: &mut M) {
        self.capacity.add(&in_flight.packet);
        let mut boxed = self.spare_boxes.pop().unwrap_or_default();
        std::mem::swap(&mut *boxed, message);
        match self.free_slots.pop() {
            Some(free) => {
                let slot = &mut self.slots[free as usize];
                slot.in_flight = in_flight;
                slot.message = Some(boxed);
            }
            None => self.slots.push(MessageSlot {
                in_flight,
                message: Some(boxed),
            }),
        }
    }

    /// The message for which an arrival was scheduled, unless it was rescheduled since or has
    /// left its slot.
    #[inline]
    pub(crate) fn due_now(&self, slot: Slot, of: u32, now: Micros) -> Option<&InFlight> {
        let in_flight = self.slots.get(slot as usize)?.in_flight()?;
        (in_flight.ends_at == now && tag(in_flight.sent) == of).then_some(in_flight)
    }

    /// Marks a message as arrived at a paused process. It keeps its slot until the process
    /// resumes, but no fault can reach it.
    pub(crate) fn mark_arrived(&mut self, slot: Slot) {
        if let Some(slot) = self.slots.get_mut(slot as usize) {
            slot.in_flight.ends_at = ARRIVED;
        }
    }

    /// All messages that have not arrived.
    fn iter(&self) -> impl Iterator<Item = (Slot, &InFlight)> {
        let slots = (0..).zip(&self.slots);
        let in_flight = slots.filter_map(|(number, slot)| Some((number, slot.in_flight()?)));
        in_flight.filter(|(_, in_flight)| in_flight.ends_at != ARRIVED)
    }

    pub(crate) fn find(&self, sent: EventId) -> Option<(Slot, &InFlight)> {
        self.iter().find(|(_, in_flight)| in_flight.sent == sent)
    }

    /// The packet of a message that has not arrived.
    pub(crate) fn packet(&self, slot: Slot) -> Option<Packet> {
        let in_flight = self.slots.get(slot as usize)?.in_flight()?;
        (in_flight.ends_at != ARRIVED).then_some(in_flight.packet)
    }

    /// The packet of a message that is held, if this event sent it.
    pub(crate) fn held_packet(&self, slot: Slot, sent: EventId) -> Option<Packet> {
        let in_flight = self.slots.get(slot as usize)?.in_flight()?;
        (in_flight.sent == sent && in_flight.is_held()).then_some(in_flight.packet)
    }

    /// Whether an older message of the connection has not arrived yet.
    pub(crate) fn has_older(&self, connection: Connection, sent: EventId) -> bool {
        self.stalled.get(&connection).is_some_and(|stalled| {
            let mut older = stalled.messages.range(..sent);
            older.any(|(earlier, slot)| self.is_on_its_way(*slot, *earlier))
        })
    }

    /// Ends the wait for a message that arrives, and for those before it.
    pub(crate) fn end_wait(&mut self, connection: Connection, sent: EventId) {
        if let Some(mut stalled) = self.stalled.remove(&connection) {
            stalled
                .messages
                .retain(|other, slot| *other > sent && self.is_on_its_way(*slot, *other));
            if !stalled.messages.is_empty() {
                self.stalled.insert(connection, stalled);
            }
        }
    }

    fn is_on_its_way(&self, slot: Slot, sent: EventId) -> bool {
        let in_flight = self
            .slots
            .get(slot as usize)
            .and_then(MessageSlot::in_flight);
        in_flight.is_some_and(|message| message.sent == sent && message.ends_at != ARRIVED)
    }

    /// The connection of a message between two nodes.
    pub(crate) fn connection(&self, slot: Slot, from: NodeId, to: NodeId) -> Connection {
        (from, to, self.message(slot).map_or(0, M::connection))
    }

    /// The content of a message.
    pub(crate) fn message(&self, slot: Slot) -> Option<&M> {
        self.slots.get(slot as usize)?.message.as_deref()
    }

    /// The slots of the messages from a node and to it.
    pub(crate) fn slots_of(&self, node: NodeId) -> Vec<Slot> {
        let involves_node =
            |in_flight: &InFlight| [in_flight.packet.from, in_flight.packet.to].contains(&node);
        let of_node = self
            .iter()
            .filter(|(_, in_flight)| involves_node(in_flight));
        of_node.map(|(slot, _)| slot).collect()
    }

    /// Changes the time at which a message arrives; `None` holds it. The link no longer loses
    /// it.
    pub(crate) fn reschedule(
        &mut self,
        slot: Slot,
        arrives_at: Option<Micros>,
    ) -> Option<&InFlight> {
        let slot = self.slots.get_mut(slot as usize)?;
        slot.message.as_ref()?;
        let in_flight = &mut slot.in_flight;
        in_flight.ends_at = arrives_at.unwrap_or(HELD);
        in_flight.arrives_at = in_flight.ends_at;
        Some(in_flight)
    }

    pub(crate) fn copy(&self, slot: Slot) -> Option<M> {
        let message = self.slots.get(slot as usize)?.message.as_deref();
        message.cloned()
    }

    /// Records that the messages in two slots are copies, unless one of them was lost as it was sent.
    pub(crate) fn track_copy(&mut self, original: Slot, copy: Slot) {
        let both = self
            .slots
            .get_disjoint_mut([original as usize, copy as usize]);
        if let Ok([first, second]) = both
            && first.message.as_deref().is_some_and(M::is_delivered_once)
        {
            if first.in_flight.copies == Copies::Untracked {
                first.in_flight.copies = Copies::UnderWay(first.in_flight.sent);
            }
            second.in_flight.copies = first.in_flight.copies;
        }
    }

    /// Records that one of the copies of the message that this event sent has arrived.
    #[cold]
    pub(crate) fn mark_copies_delivered(&mut self, original: EventId) {
        for slot in &mut self.slots {
            if slot.in_flight.copies == Copies::UnderWay(original) {
                slot.in_flight.copies = Copies::Delivered;
            }
        }
    }

    /// Removes a message and frees its slot.
    #[inline]
    pub(crate) fn remove(&mut self, slot: Slot) -> Option<(&InFlight, Box<M>)> {
        let entry = self.slots.get_mut(slot as usize)?;
        let message = entry.message.take()?;
        self.capacity.remove(&entry.in_flight.packet);
        self.free_slots.push(slot);
        Some((&entry.in_flight, message))
    }

    /// Keeps the box of a removed message for reuse.
    pub(crate) fn recycle(&mut self, boxed: Box<M>) {
        if self.spare_boxes.len() < MAX_SPARE_BOXES {
            self.spare_boxes.push(boxed);
        }
    }
}
