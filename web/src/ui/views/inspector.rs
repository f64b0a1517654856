//! The fields of the message under the pointer.

use glassraft_core::world::{EventId, LossReason, Packet, RaftMessage, SystemKind};
use yew::prelude::*;

use crate::model::{MessageFlag, Voice};
use crate::session::{Store, use_store, use_view};
use crate::words;

#[derive(PartialEq, Properties)]
pub(super) struct InspectorProps {
    pub(super) message: Option<EventId>,
    pub(super) on_point: Callback<Option<EventId>>,
}

#[component]
pub(super) fn Inspector(props: &InspectorProps) -> Html {
    let store = use_store();
    let (voice, system) = use_view(|view| (view.voice, view.setup.system_kind()));
    let found = props.message.and_then(|message| find(&store, message));
    // A message that has arrived stays visible until the pointer moves.
    let last = use_mut_ref(|| None);
    let shown = match props.message {
        None => None,
        Some(_) => found.or(*last.borrow()),
    };
    *last.borrow_mut() = shown;
    let own_type = props
        .message
        .filter(|_| system == SystemKind::Maelstrom)
        .and_then(|message| store.query(|session| session.message_type(message)));
    let line = props
        .message
        .and_then(|message| store.query(|session| session.message_line(message)));
    let card = shown.map(|(packet, whole, flag, lost): Found| {
        let of_raft = whole.filter(|_| system.has_raft_log());
        let in_paper = of_raft.and_then(|message| words::fields::of(system, &message));
        let name = match (own_type, &in_paper) {
            (Some(own_type), _) => words::views::same_messages(&own_type, 1),
            (None, Some(message)) if voice == Voice::Technical => message.name.to_owned(),
            (None, _) => words::views::kind_name(voice, &packet).to_owned(),
        };
        let fields = words::views::message_fields(&packet, in_paper)
            .into_iter()
            .map(|(name, value)| {
                html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
            });
        html! {
            <div class="inspector" role="tooltip">
                <strong>{ name }</strong>
                <dl>{ for fields }</dl>
                if let Some(line) = line { <code class="line" data-testid="message-line">{ line }</code> }
                <p class="flag-why">{ flag.map(words::views::flag) }</p>
                <p class="lost-why">{ lost.map(words::views::lost) }</p>
            </div>
        }
    });
    html! { <div class="inspector-place">{ card }</div> }
}

/// A message with its flag, or with the reason of its loss.
type Found = (
    Packet,
    Option<RaftMessage>,
    Option<MessageFlag>,
    Option<LossReason>,
);

fn find(store: &Store, message: EventId) -> Option<Found> {
    let frame = &store.view().frame;
    if let Some(flight) = frame.in_flight.get(message) {
        return Some((
            flight.packet,
            Some(flight.message()),
            MessageFlag::of(frame, flight),
            None,
        ));
    }
    let loss = frame
        .lost_messages
        .iter()
        .find(|loss| loss.sent == message)?;
    // The frame keeps only the packet of a lost message, which lacks the hint of a rejection.
    let whole = store.query(|session| session.run().trace().get(message)?.message());
    Some((loss.packet, whole, None, Some(loss.reason)))
}
