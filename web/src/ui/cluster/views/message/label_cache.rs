//! Keeps the label of each message while it moves, because wording one costs more than a frame should.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_run::{Gist, News};
use glassraft_world::{EventId, MessageKind, Packet, SystemKind};
use yew::prelude::*;

use crate::session::{Store, use_store, use_view};
use crate::ui::cluster::views::messages_in_flight::MovingMessage;

use super::label::Label;

/// The labels of the messages, in their order. Each is worked out once, and again if the message's news changes.
#[hook]
pub(in crate::ui::cluster::views) fn use_labels(
    messages: Vec<MovingMessage>,
    hides_logs: bool,
) -> Vec<Rc<Label>> {
    type Known = BTreeMap<EventId, (Packet, Option<News>, Rc<Label>)>;
    let store = use_store();
    let history = use_view(|view| (view.runs, view.throttled.branch, view.throttled.actions));
    let cache = use_memo((history, hides_logs), |_| RefCell::new(Known::new()));
    let mut known = cache.take();
    let labels = messages.iter().map(|message| {
        let label = match known.remove(&message.sent) {
            Some((packet, news, label)) if (packet, news) == (message.packet, message.news) => {
                label
            }
            _ if hides_logs => Rc::new(label(&store, message).without_index()),
            _ => Rc::new(label(&store, message)),
        };
        cache.borrow_mut().insert(
            message.sent,
            (message.packet, message.news, Rc::clone(&label)),
        );
        label
    });
    labels.collect()
}

fn label(store: &Store, message: &MovingMessage) -> Label {
    let gist = Gist {
        news: message.news,
        ..store.clock().frame.gist(&message.packet)
    };
    label_of_sent(store, message.sent, &message.packet, &gist)
}

/// The label of the message that an event has sent. The trace knows a program's type for it, and the request that it forwards.
pub(crate) fn label_of_sent(store: &Store, sent: EventId, packet: &Packet, gist: &Gist) -> Label {
    let view = store.view();
    let system = view.setup.system;
    if system == SystemKind::Maelstrom
        && let Some(own_type) = store.query(|session| session.programs().message_type(sent))
    {
        return Label::of_program(&own_type);
    }
    if packet.kind == MessageKind::Proposal
        && let Some((key, asked)) = store.query(|session| session.events().forwarded_request(sent))
    {
        return Label::of_forwarded(&key, &asked);
    }
    Label::of(&store.clock().frame, system, packet, gist)
}
