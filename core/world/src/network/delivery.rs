//! How messages are sent, delivered and lost.

use crate::environment::Environment;
use crate::nodes::Node as _;
use crate::simulation::{System, World};
use crate::{EventId, EventKind, LossReason, Message as _, Note, Packet, Parts, Slot};
use glassraft_base::{Change, Micros, NodeId};

use super::in_flight::Copies;
use super::{InFlight, Transmission, TransmissionOutcome};

impl<S: System> World<S> {
    /// Handles the scheduled arrival of a message.
    pub(crate) fn on_arrival(&mut self, slot: Slot, tag: u32) {
        let environment = &mut self.environment;
        let network = &environment.network;
        let Some(message) = network.due_now(slot, tag, environment.now) else {
            return;
        };
        environment.cause = Some(message.sent);
        let Packet { from, to, .. } = message.packet;
        if S::KEEPS_CONNECTIONS {
            let connection = network.connection(slot, from, to);
            let sent = message.sent;
            if network.links.is_cut(from, to) || network.has_older(connection, sent) {
                environment.stall(slot);
            } else {
                environment.network.end_wait(connection, sent);
                self.deliver_message(to, slot);
            }
        } else if message.is_lost_on_the_way() {
            environment.lose_message(slot, LossReason::Chance);
        } else if network.links.is_cut(from, to) {
            environment.lose_message(slot, LossReason::Cut);
        } else {
            self.deliver_message(to, slot);
        }
    }

    /// Delivers a message to its receiver, or to the backlog of a paused one.
    #[inline]
    pub(crate) fn deliver_message(&mut self, to: NodeId, slot: Slot) {
        let is_mistaken = self.environment.has_replaced_nodes && self.is_mistaken(slot);
        let environment = &mut self.environment;
        let Some(member) = self.members.get_mut(to.index()) else {
            environment.lose_message(slot, LossReason::NoReceiver);
            return;
        };
        if !member.is_running() {
            let reason = if member.is_removed() {
                LossReason::NoReceiver
            } else {
                LossReason::ReceiverDown
            };
            let refusal = environment
                .network
                .message(slot)
                .and_then(S::Message::refusal);
            let sender = environment.network.packet(slot).map(|packet| packet.from);
            environment.lose_message(slot, reason);
            if let (Some(mut refusal), Some(sender)) = (refusal, sender) {
                environment.host(to).send(sender, &mut refusal);
            }
            return;
        }
        if environment.has_several_clusters && environment.is_from_other_cluster(slot) {
            environment.lose_message(slot, LossReason::OtherCluster);
            return;
        }
        if is_mistaken {
            environment.lose_message(slot, LossReason::OtherMember);
            return;
        }
        if let Some(backlog) = &mut environment.nodes[to.index()].backlog {
            backlog.message(slot);
            environment.network.mark_arrived(slot);
            return;
        }
        let Some((in_flight, mut message)) = environment.network.remove(slot) else {
            return;
        };
        let sent = in_flight.sent;
        let packet = in_flight.packet;
        let copies = in_flight.copies;
        if let Some(measured) = &mut environment.measurements {
            let link = (packet.from, packet.to);
            *measured.received_bytes.entry(link).or_default() += message.size();
        }
        environment.emit_about(
            packet,
            &message,
            EventKind::Delivered { sent, packet, slot },
        );
        if let Copies::UnderWay(original) = copies {
            environment.network.mark_copies_delivered(original);
        }
        if copies == Copies::Delivered {
            environment.host(to).note(Note::Discarded);
            environment.end_raft_step(to);
        } else {
            member.deliver(packet.from, &mut message, &mut environment.host(to));
        }
        environment.network.recycle(message);
    }

    /// Whether the sender mistakes the receiver for a removed node that the receiver has replaced.
    #[cold]
    fn is_mistaken(&self, slot: Slot) -> bool {
        let member = |node: NodeId| self.members.get(node.index());
        let packet = self.environment.network.packet(slot);
        let ends = packet.and_then(|packet| member(packet.to).zip(member(packet.from)));
        ends.zip(self.environment.network.message(slot))
            .is_some_and(|((receiver, sender), message)| receiver.is_mistaken_by(sender, message))
    }
}

impl<S: Parts> Environment<S> {
    /// Sends a message over a link without faults. The message is moved out of `message`.
    #[inline]
    pub(crate) fn send_over_healthy_link(
        &mut self,
        packet: Packet,
        arrives_at: Micros,
        message: &mut S::Message,
    ) {
        if self.network.is_full(packet.from, packet.to) {
            self.send_message(packet, &Transmission::undisturbed(arrives_at), message);
            return;
        }
        let slot = self.network.next_slot();
        let sent = self.emit_about(
            packet,
            message,
            EventKind::Sent {
                packet,
                arrives_at,
                slot,
            },
        );
        let in_flight = InFlight::undisturbed(sent, packet, arrives_at);
        let arrival = in_flight.scheduled_arrival(slot);
        self.network.insert(in_flight, message);
        self.queue.push(arrives_at, arrival);
    }

    #[cold]
    pub(crate) fn send_over_faulty_link(&mut self, packet: Packet, message: &mut S::Message) {
        if S::KEEPS_CONNECTIONS {
            self.send_over_connection(packet, message);
            return;
        }
        let bytes = message.size();
        let transmission = self.network.links.send(self.now, &packet, bytes, false);
        let copy = transmission.copy_arrives_at.map(|at| (at, message.clone()));
        let original = self.network.next_slot();
        let sent = self.send_message(packet, &transmission, message);
        if let Some((arrives_at, mut copy)) = copy {
            let cause = self.cause.replace(sent);
            self.send_copy(original, packet, arrives_at, &mut copy);
            self.cause = cause;
        }
    }

    /// Sends a duplicate of the message in the slot `original`.
    pub(crate) fn send_copy(
        &mut self,
        original: Slot,
        packet: Packet,
        arrives_at: Micros,
        copy: &mut S::Message,
    ) {
        let slot = self.network.next_slot();
        self.send_message(packet, &Transmission::undisturbed(arrives_at), copy);
        if self.behaviour.has(Change::ForwardedOnce) {
            self.network.track_copy(original, slot);
        }
    }

    pub(crate) fn send_and_drop(&mut self, packet: Packet, message: &mut S::Message) {
        let transmission = Transmission {
            outcome: TransmissionOutcome::LostAtSend(LossReason::Dropped),
            ..Transmission::undisturbed(self.now)
        };
        self.send_message(packet, &transmission, message);
    }

    /// Sends a message. It is moved out of `message`, unless it is lost at once.
    #[cold]
    pub(crate) fn send_message(
        &mut self,
        packet: Packet,
        transmission: &Transmission,
        message: &mut S::Message,
    ) -> EventId {
        let slot = self.network.next_slot();
        let sent = self.emit_about(
            packet,
            message,
            EventKind::Sent {
                packet,
                arrives_at: transmission.arrives_at,
                slot,
            },
        );
        let lost = match transmission.outcome {
            TransmissionOutcome::LostAtSend(reason) => Some(reason),
            TransmissionOutcome::Arrives | TransmissionOutcome::LostAt(_) => {
                let is_full = self.network.is_full(packet.from, packet.to);
                is_full.then_some(LossReason::NetworkFull)
            }
        };
        if lost == Some(LossReason::NetworkFull) {
            self.break_connection(packet, message);
        }
        if let Some(reason) = lost {
            self.emit_about(
                packet,
                message,
                EventKind::Lost {
                    sent,
                    packet,
                    slot,
                    reason,
                },
            );
            return sent;
        }
        let in_flight = InFlight::new(sent, packet, transmission);
        let ends_at = in_flight.ends_at();
        let arrival = in_flight.scheduled_arrival(slot);
        self.network.insert(in_flight, message);
        self.queue.push(ends_at, arrival);
        sent
    }

    #[cold]
    pub(crate) fn lose_message(&mut self, slot: Slot, reason: LossReason) {
        let Some((in_flight, boxed)) = self.network.remove(slot) else {
            return;
        };
        let sent = in_flight.sent;
        let packet = in_flight.packet;
        let lost = EventKind::Lost {
            sent,
            packet,
            slot,
            reason,
        };
        self.emit_about(packet, &boxed, lost);
        self.network.recycle(boxed);
    }

    /// Loses all messages from a node and to it, as it has moved to another cluster.
    pub fn lose_messages_of(&mut self, node: NodeId) {
        for slot in self.network.slots_of(node) {
            self.lose_message(slot, LossReason::OtherCluster);
        }
    }

    /// Whether sender and receiver belong to different clusters. The receiver then refuses
    /// the message (`rafthttp/http.go`, `checkClusterCompatibilityFromHeader`).
    #[cold]
    fn is_from_other_cluster(&self, slot: Slot) -> bool {
        let packet = self.network.packet(slot);
        packet.is_some_and(|packet| !self.share_cluster(packet.from, packet.to))
    }
}
