//! The heartbeats of the paper's Raft, which have no kind of message of their own.

use glassraft_world::{MessageKind, Packet, SystemKind};

/// A message with the kind that decides its shape and its name, so that heartbeats look alike in all systems.
pub fn as_shown(system: SystemKind, packet: &Packet) -> Packet {
    let kind = match packet.kind {
        MessageKind::Append if system.is_heartbeat(packet) => MessageKind::Heartbeat,
        MessageKind::AppendResponse if system.is_heartbeat(packet) => {
            MessageKind::HeartbeatResponse
        }
        kind => kind,
    };
    Packet { kind, ..*packet }
}
