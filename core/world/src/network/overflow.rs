//! What becomes of a TCP connection whose link is full.
//!
//! TCP never leaves a gap in a stream. If a full link has to drop a message, its connection therefore breaks, as when a real
//! program closes a socket whose buffer has overflowed. The earlier messages still arrive, and each end is told that the connection
//! is closed before it receives anything newer. The programs then recover as they do from any other lost connection.

use crate::environment::Environment;
use crate::{LossReason, Message as _, Packet, Parts};
use glassraft_base::Change;

use super::{Transmission, TransmissionOutcome};

impl<S: Parts> Environment<S> {
    /// Breaks both directions of the connection of a message that a full link has dropped.
    pub(super) fn break_connection(&mut self, packet: Packet, dropped: &S::Message) {
        if !self.behaviour.has(Change::LimitPerLink) || dropped.closing().is_none() {
            return;
        }
        let number = dropped.connection();
        let broken = &mut self.network.broken;
        if !broken.contains((packet.from, packet.to, number)) {
            broken.insert((packet.from, packet.to, number));
            broken.insert((packet.to, packet.from, number));
        }
    }

    /// Tells the receiver that its connection has broken, and then sends the message. The message is lost unless both fit.
    #[cold]
    pub(crate) fn send_over_broken_connection(&mut self, packet: Packet, message: &mut S::Message) {
        let Packet { from, to, .. } = packet;
        if self.network.capacity.room(from, to) < 2 {
            let transmission = Transmission {
                outcome: TransmissionOutcome::LostAtSend(LossReason::NetworkFull),
                ..Transmission::undisturbed(self.now)
            };
            self.send_message(packet, &transmission, message);
            return;
        }
        self.network.broken.remove((from, to, message.connection()));
        if let Some(mut closing) = message.closing() {
            self.send_over_connection(closing.packet(from, to), &mut closing);
        }
        self.send_over_connection(packet, message);
    }
}
