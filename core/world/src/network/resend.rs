//! TCP connections: what a link loses or holds back arrives later, in order.
//!
//! A system whose nodes talk over TCP ([`Parts::KEEPS_CONNECTIONS`]) loses no message to a cut or
//! lossy link. The sender tries again after 0.2 s, and doubles the pause each time. All messages
//! behind the first on the same connection wait with it.

use std::collections::BTreeMap;

use crate::environment::Environment;
use crate::queue::ScheduledEvent;
use crate::simulation::{System, World};
use crate::{Connection, EventId, EventKind, Message as _, Packet, Parts, Slot};
use glassraft_base::Micros;

use super::TransmissionOutcome;
use super::in_flight::Stalled;

/// The first pause before a message is sent again (Linux: `TCP_RTO_MIN`).
const FIRST_PAUSE_US: Micros = 200_000;

impl<S: System> World<S> {
    /// Sends the waiting messages of a connection again, if its link is up.
    pub(crate) fn on_resend(&mut self, connection: Connection) {
        let (from, to, _) = connection;
        let environment = &mut self.environment;
        let network = &mut environment.network;
        let Some(stalled) = network.stalled.get_mut(&connection) else {
            return;
        };
        if network.links.is_cut(from, to) {
            stalled.pause_us = (stalled.pause_us * 2).min(S::MAX_RESEND_PAUSE_US);
            let pause_us = stalled.pause_us;
            environment.schedule_after(pause_us, ScheduledEvent::Resend(connection));
            return;
        }
        stalled.is_waiting = false;
        stalled.pause_us = FIRST_PAUSE_US;
        for (sent, slot) in stalled.messages.clone() {
            environment.cause = Some(sent);
            environment.send_again(slot, sent);
        }
    }
}

impl<S: Parts> Environment<S> {
    /// Whether messages of this connection wait for another attempt.
    pub(crate) fn is_stalled(&self, connection: Connection) -> bool {
        S::KEEPS_CONNECTIONS && {
            let stalled = self.network.stalled.get(&connection);
            stalled.is_some_and(|stalled| stalled.is_waiting)
        }
    }

    /// Sends a message over a link that has faults, or on which others wait.
    #[cold]
    pub(crate) fn send_over_connection(&mut self, packet: Packet, message: &mut S::Message) {
        let connection = (packet.from, packet.to, message.connection());
        let transmission = self
            .network
            .links
            .send(self.now, &packet, message.size(), true);
        let arrives = matches!(transmission.outcome, TransmissionOutcome::Arrives);
        if arrives && !self.is_stalled(connection) {
            self.send_over_healthy_link(packet, transmission.arrives_at, message);
            return;
        }
        let slot = self.network.next_slot();
        self.send_over_healthy_link(packet, transmission.arrives_at, message);
        self.stall(slot);
    }

    /// Holds a message back until the next attempt.
    #[cold]
    pub(crate) fn stall(&mut self, slot: Slot) {
        let Some(message) = self.network.reschedule(slot, None) else {
            return;
        };
        let sent = message.sent;
        let Packet { from, to, .. } = message.packet;
        self.emit(EventKind::Rerouted {
            sent,
            slot,
            to,
            arrives_at: None,
        });
        let connection = self.network.connection(slot, from, to);
        let stalled = self
            .network
            .stalled
            .entry(connection)
            .or_insert_with(|| Stalled {
                messages: BTreeMap::new(),
                pause_us: FIRST_PAUSE_US,
                is_waiting: false,
            });
        stalled.messages.insert(sent, slot);
        if !std::mem::replace(&mut stalled.is_waiting, true) {
            let pause_us = stalled.pause_us;
            self.schedule_after(pause_us, ScheduledEvent::Resend(connection));
        }
    }

    /// Sends a message again, unless it is under way.
    fn send_again(&mut self, slot: Slot, sent: EventId) {
        let Some(packet) = self.network.held_packet(slot, sent) else {
            return;
        };
        let arrives_at = self.network.links.arrival(self.now, &packet);
        if let Some(message) = self.network.reschedule(slot, Some(arrives_at)) {
            let arrival = message.scheduled_arrival(slot);
            self.queue.push(arrives_at, arrival);
            self.emit(EventKind::Rerouted {
                sent,
                slot,
                to: packet.to,
                arrives_at: Some(arrives_at),
            });
        }
    }
}
