//! Messages that the user has held, duplicated or delayed.

use glassraft_explanation::stop::{Effect, Tampered};
use glassraft_world::{MessageKind, Packet};

use crate::cluster::views;
use crate::texts::{Phrase, Voice, outcomes, phrase};

pub(crate) fn kind_of(packet: &Packet) -> &'static str {
    match packet.kind {
        MessageKind::AppendResponse if !packet.reject => outcomes::acknowledgement(),
        MessageKind::VoteResponse if !packet.reject => outcomes::vote(),
        _ => views::kind_name(Voice::Technical, packet),
    }
}

/// What has become of a message that the user has duplicated or delayed.
pub(crate) fn tampered(
    Tampered {
        packet,
        is_copy,
        effect,
    }: &Tampered,
) -> Phrase {
    let from = packet.from;
    let to = packet.to;
    let kind = kind_of(packet);
    let message = if *is_copy {
        phrase!(outcomes::Duplicate, from, kind)
    } else {
        phrase!(outcomes::Delayed, from, kind)
    };
    match effect {
        Effect::Lost => phrase!(outcomes::MessageLost, message, to),
        Effect::Discarded => phrase!(outcomes::MessageDiscarded, message, to),
        Effect::Nothing => phrase!(outcomes::MessageIdle, message, to),
        Effect::AlreadyCounted => phrase!(outcomes::MessageCounted, message, to),
        Effect::Outdated => phrase!(outcomes::MessageOutdated, message, to),
        Effect::Usual => phrase!(outcomes::MessageHandled, message, to),
    }
}
