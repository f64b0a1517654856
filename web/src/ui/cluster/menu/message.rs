//! The contents of a message: its type, its sender and receiver, and its fields.

use glassraft_run::InFlightMessage;
use glassraft_world::{EventId, Packet, RaftMessage, SystemKind};
use yew::prelude::*;

use crate::model::MessageFlag;
use crate::session::{Store, View};
use crate::texts::Voice;
use crate::words;

/// The card about a message. `own_type` is the type that a student's program has given the message.
pub(crate) fn message_card(
    view: &View,
    packet: &Packet,
    whole: Option<RaftMessage>,
    own_type: Option<&str>,
) -> Html {
    let system = view.setup.system;
    let of_raft = if system.has_raft_log() { whole } else { None };
    let in_paper = of_raft.and_then(|message| words::message_fields::of(system, &message));
    let name = match (own_type, &in_paper) {
        (Some(own_type), _) => words::views::same_messages(own_type, 1),
        (None, Some(message)) if view.voice == Voice::Technical => message.name.to_owned(),
        (None, _) => words::views::kind_name(view.voice, packet).to_owned(),
    };
    let fields = words::views::own_message_fields(system, packet)
        .unwrap_or_else(|| words::views::message_fields(packet, in_paper));
    html! {
        <div class="message-contents" data-testid="message-contents">
            <p><strong>{ name }</strong>{ " " }<span>{ format!("{} → {}", packet.from, packet.to) }</span></p>
            if !fields.is_empty() {
                <dl>
                    { for fields.into_iter().map(|(field, value)| html! {
                        <div key={field}><dt>{ field }</dt><dd>{ value }</dd></div>
                    }) }
                </dl>
            }
        </div>
    }
}

/// The contents of the message that was sent in an event, and what is happening to it. They remain after it has arrived.
pub(crate) fn sent_message(store: &Store, sent: EventId) -> Option<Html> {
    let view = store.view();
    let clock = store.clock();
    let flight = clock.frame.in_flight.get(sent);
    let recorded = || store.query(|session| session.run().trace().get(sent)?.message());
    let whole = flight.map(InFlightMessage::message).or_else(recorded)?;
    let is_program = view.setup.system == SystemKind::Maelstrom;
    let (own_type, line) = store.query(|session| {
        (
            if is_program {
                session.programs().message_type(sent)
            } else {
                None
            },
            session.programs().message_line(sent),
        )
    });
    let loss = clock
        .frame
        .lost_messages
        .iter()
        .find(|loss| loss.sent == sent);
    Some(html! {
        <div class="sent-message">
            { message_card(&view, &whole.packet, Some(whole), own_type.as_deref()) }
            if let Some(line) = line { <code class="line" data-testid="message-line">{ line }</code> }
            <p class="flag-why">{ flight.and_then(|flight| MessageFlag::of(&clock.frame, flight)).map(words::views::flag) }</p>
            <p class="lost-why">{ loss.map(|lost| words::views::lost(lost.reason)) }</p>
        </div>
    })
}
