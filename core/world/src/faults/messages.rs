//! Faults of single messages in flight.

use crate::action_error::{ensure, ensure_valid};
use crate::network::Transmission;
use crate::setup::MAX_DURATION_US;
use crate::simulation::{System, World};
use crate::{ActionError, EventId, EventKind, LossReason, Message as _, MessageFault, Slot};
use glassraft_base::{Micros, NodeId};

impl<S: System> World<S> {
    pub(crate) fn check_message_fault(
        &self,
        sent: EventId,
        fault: MessageFault,
    ) -> Result<(), ActionError> {
        let network = &self.environment.network;
        let (_, message) = network.find(sent).ok_or(ActionError::NoSuchMessage(sent))?;
        let is_held = message.is_held();
        // A connection keeps the order of its messages. What is lost is sent again.
        let is_possible = !S::KEEPS_CONNECTIONS || matches!(fault, MessageFault::Drop) && !is_held;
        ensure(is_possible, ActionError::NotSupported)?;
        match fault {
            MessageFault::Deliver | MessageFault::Drop => Ok(()),
            MessageFault::Release => ensure(is_held, ActionError::MessageNotHeld(sent)),
            MessageFault::Hold => ensure(!is_held, ActionError::MessageHeld(sent)),
            MessageFault::Delay(us) => {
                ensure(!is_held, ActionError::MessageHeld(sent))?;
                ensure_valid(
                    (1..=MAX_DURATION_US).contains(&us),
                    "a delay",
                    "1 µs to 1 h",
                )
            }
            MessageFault::Duplicate => {
                ensure(!is_held, ActionError::MessageHeld(sent))?;
                self.check_room_for_message(message.packet.from, message.packet.to)
            }
        }
    }

    /// Checks whether the link from one node to another can take a message that the user makes.
    ///
    /// # Errors
    /// The link is full.
    pub fn check_room_for_message(&self, from: NodeId, to: NodeId) -> Result<(), ActionError> {
        let network = &self.environment.network;
        let error = ActionError::TooManyMessages(network.capacity.limit());
        ensure(!network.is_full(from, to), error)
    }

    /// Delivers a hand-made message now, even over a cut link. The link must have room for it.
    pub fn hand_over(&mut self, from: NodeId, to: NodeId, message: &mut S::Message) {
        let environment = &mut self.environment;
        let slot = environment.network.next_slot();
        let transmission = Transmission::undisturbed(environment.now);
        environment.send_message(message.packet(from, to), &transmission, message);
        self.deliver_message(to, slot);
    }

    pub(crate) fn apply_message_fault(&mut self, sent: EventId, fault: MessageFault) {
        let environment = &mut self.environment;
        let Some((slot, &message)) = environment.network.find(sent) else {
            return;
        };
        match fault {
            MessageFault::Deliver | MessageFault::Release => {
                let action = environment.cause;
                environment.begin_step(action);
                self.deliver_message(message.packet.to, slot);
            }
            MessageFault::Drop if S::KEEPS_CONNECTIONS => environment.stall(slot),
            MessageFault::Drop => environment.lose_message(slot, LossReason::Dropped),
            MessageFault::Duplicate => {
                if let Some(mut copy) = environment.network.copy(slot) {
                    environment.send_copy(slot, message.packet, message.arrives_at, &mut copy);
                }
            }
            MessageFault::Delay(us) => {
                self.reschedule_message(slot, Some(message.arrives_at.saturating_add(us)));
            }
            MessageFault::Hold => self.reschedule_message(slot, None),
        }
    }

    /// Changes the time at which a message arrives; `None` holds it.
    fn reschedule_message(&mut self, slot: Slot, arrives_at: Option<Micros>) {
        let environment = &mut self.environment;
        let Some(message) = environment.network.reschedule(slot, arrives_at) else {
            return;
        };
        let sent = message.sent;
        let to = message.packet.to;
        if let Some(at) = arrives_at {
            let arrival = message.scheduled_arrival(slot);
            environment.queue.push(at, arrival);
        }
        environment.emit(EventKind::Rerouted {
            sent,
            slot,
            to,
            arrives_at,
        });
    }
}
