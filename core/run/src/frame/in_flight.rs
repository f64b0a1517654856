//! Messages in flight.

use glassraft_base::Micros;
use glassraft_world::{EventId, Packet, RaftMessage, Slot};

/// A message that was sent and has not arrived.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct InFlightMessage {
    /// The event in which the message was sent.
    pub sent: EventId,
    /// The message.
    pub packet: Packet,
    /// When the message was sent.
    pub sent_at: Micros,
    /// When the message will arrive; `None` while a user holds it.
    pub arrives_at: Option<Micros>,
    /// Whether the message is a duplicate of another.
    pub is_copy: bool,
    /// Whether a user has delayed the message.
    pub is_delayed: bool,
    /// When `arrives_at` was last set.
    rescheduled_at: Micros,
    /// The progress at `rescheduled_at`.
    progress_before: f32,
    /// The hint in a rejection, as in [`RaftMessage`].
    reject_hint: Option<u32>,
    is_transfer: bool,
}

impl InFlightMessage {
    pub(super) fn new(sent: EventId, packet: Packet, sent_at: Micros, arrives_at: Micros) -> Self {
        Self {
            sent,
            packet,
            sent_at,
            arrives_at: Some(arrives_at),
            is_copy: false,
            is_delayed: false,
            rescheduled_at: sent_at,
            progress_before: 0.0,
            reject_hint: None,
            is_transfer: false,
        }
    }

    /// The message with the fields that its packet lacks.
    #[must_use]
    pub fn message(&self) -> RaftMessage {
        let mut message = RaftMessage::from(self.packet);
        message.reject_hint = self.reject_hint;
        message.is_transfer = self.is_transfer;
        message
    }

    /// How far the message has travelled at `now`: 0 at the sender, 1 at the receiver. Its speed is
    /// constant between two changes of its arrival.
    #[must_use]
    pub fn progress(&self, now: Micros) -> f64 {
        f64::from(self.progress_at(now))
    }

    fn progress_at(&self, now: Micros) -> f32 {
        let Some(arrives_at) = self.arrives_at else {
            return self.progress_before;
        };
        let duration = arrives_at.saturating_sub(self.rescheduled_at).max(1);
        let elapsed = now.saturating_sub(self.rescheduled_at).min(duration);
        self.progress_before + (1.0 - self.progress_before) * (elapsed as f32 / duration as f32)
    }

    fn reschedule(&mut self, now: Micros, arrives_at: Option<Micros>) {
        self.progress_before = self.progress_at(now);
        self.rescheduled_at = now;
        self.arrives_at = arrives_at;
        self.is_delayed = arrives_at.is_some();
    }
}

/// All messages in flight, indexed by slot.
///
/// This is a plain list and not a persistent one, because every message leaves it soon: adding
/// and removing one is O(1), copying the list is O(slots).
#[derive(Clone, Debug, Default)]
pub struct InFlightMessages(Vec<Option<InFlightMessage>>);

impl InFlightMessages {
    /// Every message, in no order.
    pub fn iter(&self) -> impl Iterator<Item = &InFlightMessage> {
        self.0.iter().flatten()
    }

    /// Every message, oldest first.
    #[must_use]
    pub fn by_age(&self) -> Vec<&InFlightMessage> {
        let mut messages: Vec<&InFlightMessage> = self.iter().collect();
        messages.sort_by_key(|message| message.sent);
        messages
    }

    /// The message that was sent in this event, if it is still in flight.
    #[must_use]
    pub fn get(&self, sent: EventId) -> Option<&InFlightMessage> {
        let mut messages = self.0.iter().flatten();
        messages.find(|message| message.sent == sent)
    }

    /// Every message with its slot, without free slots.
    pub(super) fn packed(&self) -> Vec<(Slot, InFlightMessage)> {
        let slots = (0..).zip(&self.0);
        slots
            .filter_map(|(slot, message)| Some((slot, (*message)?)))
            .collect()
    }

    /// The inverse of [`Self::packed`].
    pub(super) fn unpacked(packed: &[(Slot, InFlightMessage)]) -> Self {
        let mut messages = Self::default();
        for (slot, message) in packed {
            messages.insert(*slot, *message);
        }
        messages
    }

    pub(super) fn insert(&mut self, slot: Slot, message: InFlightMessage) {
        let index = slot as usize;
        if index >= self.0.len() {
            self.0.resize(index + 1, None);
        }
        self.0[index] = Some(message);
    }

    /// Adds the fields that the packet of a message lacks.
    pub(super) fn complete(&mut self, slot: Slot, full: &RaftMessage) {
        if let Some(Some(message)) = self.0.get_mut(slot as usize) {
            message.reject_hint = full.reject_hint;
            message.is_transfer = full.is_transfer;
        }
    }

    pub(super) fn reschedule(&mut self, slot: Slot, now: Micros, arrives_at: Option<Micros>) {
        if let Some(Some(message)) = self.0.get_mut(slot as usize) {
            message.reschedule(now, arrives_at);
        }
    }

    /// Frees the slot of a delivered message. Cheaper than [`Self::remove`], which also returns
    /// the message.
    pub(super) fn clear(&mut self, slot: Slot) {
        if let Some(message) = self.0.get_mut(slot as usize) {
            *message = None;
        }
    }

    pub(super) fn remove(&mut self, slot: Slot) -> Option<InFlightMessage> {
        self.0.get_mut(slot as usize)?.take()
    }
}

/// Compares the messages; slots do not count.
impl PartialEq for InFlightMessages {
    fn eq(&self, other: &Self) -> bool {
        self.by_age() == other.by_age()
    }
}
