//! The messages in flight, and those that were just lost.
//!
//! A leader says most things several times. Only messages that still change something are drawn; heartbeats
//! when nothing else is under way.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_explanation::narration::Subject;
use glassraft_run::{Frame, InFlightMessage, LostMessage, News};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{EventId, LossReason, MessageKind, Packet};
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag, as_shown};
use crate::session::{View, use_store};
use crate::texts::{self, Voice, phrase};
use crate::ui::cluster::entry_texts::{key_lengths, keyed_value};
use crate::ui::shared::widgets::px;
use crate::words;

use super::geometry::Point;
use super::message_wording::{Saying, news};
use super::node_and_message_shapes::{cross, flag_shape, message_shape, tick};
use super::text_width::bold_em;
use super::undelivered::{current_losses, waits};

/// The maximum number of drawn messages.
const MAX_DRAWN: usize = 150;

/// The longest value on a message.
const MAX_CHARS: usize = 12;

/// The number of steps of a message if the user prefers less motion.
const FEW_STEPS: f64 = 4.0;

/// The height of a message with a word on it, as a part of the letters.
const WORD_HEIGHT: f64 = 1.75;

/// A message that is lost at its receiver disappears at this part of its way.
const LOST_AT: f64 = 0.93;

/// A message with its position: the part of its way in 1/4096.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct MovingMessage {
    pub(super) sent: EventId,
    pub(super) packet: Packet,
    part: u16,
    pub(super) saying: Option<Saying>,
    pub(super) news: Option<News>,
    pub(super) flag: Option<MessageFlag>,
    pub(super) lost: Option<LossReason>,
}

impl MovingMessage {
    /// The opacity of a message that will not arrive, which fades on its way.
    pub(super) fn fading(&self) -> Option<String> {
        (self.flag == Some(MessageFlag::Doomed))
            .then(|| format!("{:.1}", 1.0 - self.fraction().powi(2)))
    }

    /// How far the message has come, from 0 to 1.
    pub(super) fn fraction(&self) -> f64 {
        f64::from(self.part) / 4_096.0
    }
}

/// Whether a message is drawn, if not all are.
fn is_notable(news: Option<News>, flag: Option<MessageFlag>) -> bool {
    news.is_some()
        || matches!(
            flag,
            Some(MessageFlag::Held | MessageFlag::Delayed | MessageFlag::Copy)
        )
}

/// Whether a message is one of the hundreds that TCP keeps back at a cut link, and delivers once that has healed. Only those with
/// new entries are worth drawing.
fn is_backlog(view: &View, flight: &InFlightMessage) -> bool {
    let (frame, packet) = (&view.frame, &flight.packet);
    view.setup.system_kind().is_alternative()
        && (flight.arrives_at.is_none() || flight.is_delayed)
        && frame
            .news(packet)
            .is_none_or(|news| news != News::Entries && frame.links.get(packet.from, packet.to).cut)
}

/// Whether heartbeats are drawn: they change nothing, so they are hidden behind messages that do.
fn shows_heartbeats(view: &View) -> bool {
    let mut flights = view.frame.in_flight.iter();
    flights.all(|flight| is_backlog(view, flight) || view.frame.news(&flight.packet).is_none())
}

/// The messages to draw. `is_obvious` tells the losses that need no cross.
pub(super) fn moving(
    view: &View,
    shows_all: bool,
    is_obvious: impl Fn(&LostMessage) -> bool,
) -> Vec<MovingMessage> {
    let heartbeats = shows_all || shows_heartbeats(view);
    let flights = view
        .frame
        .in_flight
        .by_age()
        .into_iter()
        .filter(|flight| !waits(view, flight) && (shows_all || !is_backlog(view, flight)))
        .map(|flight| (flight, news(view, flight)))
        .map(|(flight, (news, saying))| MovingMessage {
            sent: flight.sent,
            packet: flight.packet,
            part: steps(part(flight, view)),
            news,
            saying,
            flag: MessageFlag::of(&view.frame, flight),
            lost: None,
        })
        .filter(|message| {
            let is_heartbeat = view.setup.system_kind().is_heartbeat(&message.packet);
            shows_all || is_notable(message.news, message.flag) || heartbeats && is_heartbeat
        });
    let shown = current_losses(view).filter(|loss| {
        let is_routine = loss.reason == LossReason::ReceiverDown
            || view.setup.system_kind().is_heartbeat(&loss.packet)
            || loss.packet.kind == MessageKind::Append && loss.packet.entries == 0;
        (shows_all || !is_routine) && !is_obvious(loss)
    });
    // One cross on a way says all there is to say.
    let mut ways = BTreeSet::new();
    let newest = shown
        .rev()
        .filter(|loss| ways.insert((loss.packet.from, loss.packet.to)));
    let lost = newest.map(|loss| MovingMessage {
        sent: loss.sent,
        packet: loss.packet,
        part: steps(loss.progress.min(LOST_AT)),
        news: None,
        saying: None,
        flag: None,
        lost: Some(loss.reason),
    });
    flights.chain(lost).take(MAX_DRAWN).collect()
}

fn part(flight: &InFlightMessage, view: &View) -> f64 {
    let part = flight.progress(view.now);
    if view.reduced_motion {
        (part * FEW_STEPS).floor() / FEW_STEPS
    } else {
        part
    }
}

#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a part of 1 becomes at most 4096"
)]
fn steps(part: f64) -> u16 {
    (part.clamp(0.0, 1.0) * 4_096.0) as u16
}

#[derive(PartialEq, Properties)]
pub(super) struct MarkProps {
    pub(super) sent: EventId,
    pub(super) packet: Packet,
    pub(super) news: Option<News>,
    pub(super) flag: Option<MessageFlag>,
    pub(super) lost: Option<LossReason>,
    pub(super) paused: bool,
    pub(super) voice: Voice,
    /// The type that a student's program has given the message.
    pub(super) own_type: Option<Rc<str>>,
    /// The name beside the message, and the middle of that name's lower edge, relative to the middle of the message.
    pub(super) label: Option<(String, Point)>,
    pub(super) scale: f64,
    /// The size of the letters of a value.
    pub(super) font: f64,
    /// What the message says and the font size for that, if the words have room.
    #[prop_or_default]
    pub(super) saying: Option<(Saying, f64)>,
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<MenuTarget>,
}

/// The shape of a message. It is rendered once, and then only moved.
#[component]
pub(super) fn Mark(props: &MarkProps) -> Html {
    let MarkProps {
        sent,
        packet,
        news,
        flag,
        lost,
        scale,
        font,
        on_point,
        ..
    } = props;
    let store = use_store();
    let sent = *sent;
    let look = move |at: Option<EventId>| on_point.reform(move |()| at);
    let (show, hide) = (look(Some(sent)), look(None));
    let (content, written) = match (lost, news, props.saying) {
        (Some(_), ..) => (cross(*scale), None),
        (None, Some(News::Entries), _) if packet.kind != MessageKind::Snapshot => {
            entries(&store.view().frame, packet, *font)
        }
        (None, _, Some((saying, size))) => (pill(saying, packet, size), Some(saying.text(packet))),
        (None, Some(News::Commit), _) => (tick(*scale), None),
        (None, ..) => {
            let shape = html! {
                <>
                    <g aria-hidden="true">{ message_shape(&as_shown(store.view().setup.system_kind(), packet), *scale) }</g>
                    { for props.label.as_ref().map(|(label, edge)| html! {
                        <text class="label" x={px(edge.x)} y={px(edge.y)} font-size={px(*font)}>{ label }</text>
                    }) }
                </>
            };
            (shape, props.label.as_ref().map(|(label, _)| label.clone()))
        }
    };
    let state = match (lost, flag) {
        (Some(reason), _) => Some(words::views::lost(*reason)),
        (None, flag) => flag.map(words::views::flag),
    };
    let name = match &props.own_type {
        Some(own_type) => words::views::from_to(own_type, packet),
        None => words::views::message_name(props.voice, packet),
    };
    let name = match state {
        Some(state) => phrase!(texts::flights::WithState, message = name, state),
        None => name,
    };
    // A user of voice control says the visible label, so the accessible name has to include it.
    let name = match written {
        Some(written) => phrase!(texts::flights::WithLabel, label = written, message = name),
        None => name,
    };
    let is_under_way = lost.is_none();
    let open = props.open_menu.reform(move |()| MenuTarget::Message(sent));
    let onclick = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| {
            if is_under_way {
                open.emit(());
            }
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if is_under_way && matches!(event.key().as_str(), "Enter" | " " | "ContextMenu") {
            event.prevent_default();
            event.stop_propagation();
            open.emit(());
        }
    });
    // Keyboard users can only reach messages that do not move, and moving heartbeats would only clutter a screen reader's tree.
    let is_routine =
        !props.paused && !is_notable(*news, *flag) && store.view().frame.is_heartbeat(packet);
    let tabindex = if props.paused { "0" } else { "-1" };
    let protocol = (packet.label != 0).then_some("outside-raft");
    html! {
        <g class={classes!("message", protocol, lost.map(|_| "lost"))} {tabindex} role="button" {onclick} {onkeydown}
            data-testid={format!("message-{}", sent.0)}
            data-flag={flag.map(MessageFlag::name)} aria-label={name.text()}
            aria-hidden={is_routine.then_some("true")}
            onpointermove={show.reform(|_: PointerEvent| ())}
            onpointerleave={hide.reform(|_: PointerEvent| ())}
            onfocus={show.reform(|_: FocusEvent| ())} onblur={hide.reform(|_: FocusEvent| ())}>
            <circle class="reach" r={px((15.0 * scale).max(14.0))} />
            { content }
            { for flag.filter(|flag| lost.is_none() && *flag != MessageFlag::Doomed).map(|flag| flag_shape(flag, *scale)) }
        </g>
    }
}

/// The width and height of a message that is drawn as its entries or as a word, and not as a mere shape.
pub(super) fn spelled_size(
    frame: &Frame,
    message: &MovingMessage,
    (font, pill_font): (f64, f64),
) -> Option<(f64, f64)> {
    match message.news? {
        News::Entries if message.packet.kind != MessageKind::Snapshot => {
            Some(word_size(&carried(frame, &message.packet).0, font))
        }
        _ => Some(word_size(&message.saying?.text(&message.packet), pill_font)),
    }
}

pub(super) fn word_size(text: &str, font: f64) -> (f64, f64) {
    ((bold_em(text) + 0.8) * font, WORD_HEIGHT * font)
}

/// The name and the term of the last entry in a message.
fn carried(frame: &Frame, packet: &Packet) -> (String, u64) {
    let last = frame.last_entry_in(packet).unwrap_or(0);
    let is_named = |entry: &&LogEntry| {
        let subject = Subject::of_entry(entry);
        !matches!(subject, Subject::Empty(_))
            && !subject.is_housekeeping()
            && !frame.is_background(&subject)
    };
    let entry = frame
        .node(packet.from)
        .and_then(|sender| sender.entry(last));
    let name = entry.filter(is_named).map(|entry| {
        keyed_value(
            entry,
            &words::KnownKeys::of(frame),
            key_lengths(frame).last().copied().unwrap_or(0),
            MAX_CHARS,
        )
    });
    let text = match (name, packet.entries) {
        (Some(name), 1) => name,
        (Some(name), count) => words::views::and_more(&name, count - 1),
        (None, _) => String::new(),
    };
    (text, entry.map_or(0, LogEntry::term))
}

/// New entries look as they will in the log of the receiver. Their text is returned, too.
fn entries(frame: &Frame, packet: &Packet, font: f64) -> (Html, Option<String>) {
    let (text, term) = carried(frame, packet);
    let (width, height) = word_size(&text, font);
    let rect = |class: &'static str| {
        html! { <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx="5" /> }
    };
    let chip = html! {
        <g class={classes!("chip", "uncommitted", (term > 0).then(|| format!("term-{}", term % 8)))}>
            { rect("paper") }
            { rect("box") }
            <text dy="0.36em" font-size={px(font)}>{ &text }</text>
        </g>
    };
    (chip, Some(text).filter(|text| !text.is_empty()))
}

/// A message drawn as a pill with its words, such as an acknowledgement or a vote.
pub(super) fn pill(saying: Saying, packet: &Packet, font: f64) -> Html {
    let text = saying.text(packet);
    let (width, height) = word_size(&text, font);
    html! {
        <g class={classes!("pill", saying.class())}>
            <rect x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(height / 2.0)} />
            <text dy="0.36em" font-size={px(font)}>{ text }</text>
        </g>
    }
}
