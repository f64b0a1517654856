//! The messages in flight, and those that were just lost.
//!
//! A leader says most things several times. Only messages that still change something are drawn; heartbeats
//! when nothing else is under way.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_core::base::NodeId;
use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::trace::{Frame, InFlightMessage, LOSS_SHOWN_US, LostMessage, News};
use glassraft_core::world::{EventId, LossReason, MessageKind, Packet, SystemKind};
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag, Voice, as_shown};
use crate::session::{Store, View, use_store, use_view};
use crate::texts::{self, phrase};
use crate::ui::entries::value;
use crate::ui::menu::OpenMenu;
use crate::ui::widgets::px;
use crate::words;

use super::client::boxes;
use super::geometry::{Area, Point};
use super::layout::Layout;
use super::partition::cut_that_lost;
use super::queues::{self, queues, waits};
use super::shapes::{flag_shape, message_shape};
use super::text_width::text_em;

/// The maximum number of drawn messages.
const MAX_DRAWN: usize = 150;

/// The longest value on a message.
const MAX_CHARS: usize = 12;

/// The number of steps of a message if the user prefers less motion.
const FEW_STEPS: f64 = 4.0;

/// The letters of a label, as a part of those of a value.
const LABEL: f64 = 0.92;

/// A message that is lost at its receiver disappears at this part of its way.
const LOST_AT: f64 = 0.93;

#[derive(PartialEq, Properties)]
pub(super) struct FlightsProps {
    pub(super) layout: Rc<Layout>,
    /// By [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    /// Whether messages are drawn that tell their receivers nothing new.
    pub(super) shows_all: bool,
    /// Called with the message under the pointer.
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<OpenMenu>,
}

/// A message with its position: the part of its way in 1/4096.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct MovingMessage {
    pub(super) sent: EventId,
    pub(super) packet: Packet,
    part: u16,
    pub(super) news: Option<News>,
    pub(super) flag: Option<MessageFlag>,
    pub(super) lost: Option<LossReason>,
}

impl MovingMessage {
    /// How far it has come, from 0 to 1.
    pub(super) fn fraction(&self) -> f64 {
        f64::from(self.part) / 4_096.0
    }
}

#[component]
pub(super) fn Flights(props: &FlightsProps) -> Html {
    let FlightsProps {
        layout,
        lifts,
        shows_all,
        on_point,
        open_menu,
    } = props;
    let shows_all = *shows_all;
    let (messages, queues) = {
        let stage = Rc::clone(layout);
        use_view(move |view| {
            let is_counted = |loss: &LostMessage| cut_that_lost(&stage, loss).is_some();
            (moving(view, shows_all, is_counted), queues(view))
        })
    };
    let (paused, voice, system) =
        use_view(|view| (!view.playing, view.voice, view.setup.system_kind()));
    let store = use_store();
    let known_types = use_mut_ref(OwnTypes::new);
    let scale = layout.measures.scale();
    let own_types = own_types(&store, &messages, &mut known_types.borrow_mut());
    let mut named: Vec<MessageKind> = Vec::new();
    let mut covered = {
        let (stage, lifts) = (Rc::clone(layout), Rc::clone(lifts));
        use_view(move |view| covered(view, &stage, &lifts))
    };
    let places = messages
        .iter()
        .filter_map(|message| place_of(message, layout, lifts));
    covered.extend(places.map(|center| around(center, 11.0 * scale)));
    let marks = messages.iter().enumerate().filter_map(|(place, message)| {
        let Packet { from, to, kind, .. } = message.packet;
        let way = layout.way(from.index(), to.index(), lifts)?;
        let Point { x, y } = place_of(message, layout, lifts)?;
        // The name of a kind stands at the first message only, so that names do not overlap.
        let is_named = message.lost.is_none() && !named.contains(&kind);
        named.push(kind);
        let own_type = own_types.get(&message.sent).cloned();
        let text = match &own_type {
            Some(own_type) => shared_label(&messages, place, &own_types, own_type),
            None => is_named.then(|| words::stage::message_label(system, &message.packet)).flatten(),
        };
        let label = text.and_then(|label| {
            let font = layout.measures.log * LABEL;
            let beside = [-13.0 * scale, 12.0 * scale + font * 1.2].map(|y| Point { x: 0.0, y });
            // If there is no room at a node, the label stands further along the way.
            let part = message.fraction();
            let ahead = (1..5).map(|step| {
                let there = way.at(part + (0.9 - part) * f64::from(step) / 5.0);
                Point { x: there.x - x, y: there.y - y - 6.0 }
            });
            let free = beside.into_iter().chain(ahead).find(|offset| {
                takes_room(&mut covered, &label, font, (x + offset.x, y + offset.y))
            });
            Some((label, free?))
        });
        // Between two followers there is no line.
        let lift = |node: NodeId| lifts.get(node.index()).copied().unwrap_or(0.0);
        let way = (lift(from) == 0.0 && lift(to) == 0.0 && message.news.is_some())
            .then(|| html! { <path class="way" d={way.path()} /> });
        Some(html! {
            <g key={message.sent.0}>
                <>{ way }</>
                <g transform={format!("translate({x:.1} {y:.1})")}>
                    <Mark sent={message.sent} packet={message.packet} news={message.news} flag={message.flag} lost={message.lost} {paused} {voice}
                        {own_type} {label} {scale} font={layout.measures.log} is_narrow={layout.is_narrow()} on_point={on_point.clone()}
                        open_menu={open_menu.reform(move |target| OpenMenu::new(target, (x + 10.0, y + 10.0)))} />
                </g>
            </g>
        })
    });
    let waiting = queues
        .into_iter()
        .filter_map(|queue| queues::draw(queue, layout, lifts));
    html! { <g class="messages">{ for marks.chain(waiting) }</g> }
}

/// Where a message is now. `None` behind a cut that loses it.
fn place_of(message: &MovingMessage, layout: &Layout, lifts: &[f64]) -> Option<Point> {
    let (from, to) = (message.packet.from.index(), message.packet.to.index());
    let part = message.fraction();
    let Point { x, y } = layout.way(from, to, lifts)?.at(part);
    let x = x + beside_leader(layout, message, lifts, part);
    let cut = layout.cut_between(from, to);
    let is_lost = cut.is_some_and(|cut| layout.is_past_cut(cut, from, Point { x, y }));
    (!is_lost).then_some(Point { x, y })
}

/// The types that a student's program has given to messages.
type OwnTypes = BTreeMap<EventId, Rc<str>>;

/// The types of the messages in the words of a student's program. Each line is read once.
fn own_types(store: &Store, messages: &[MovingMessage], known: &mut OwnTypes) -> OwnTypes {
    if store.view().setup.system_kind() != SystemKind::Maelstrom {
        return OwnTypes::new();
    }
    let of = |message: &MovingMessage| {
        let read = || store.query(|session| session.message_type(message.sent));
        let own_type = known.remove(&message.sent);
        Some((message.sent, own_type.or_else(|| read().map(Rc::from))?))
    };
    let types: OwnTypes = messages.iter().filter_map(of).collect();
    known.clone_from(&types);
    types
}

/// The label of a message, and how many of its type are on the same way. It stands at the first of them.
fn shared_label(
    messages: &[MovingMessage],
    place: usize,
    types: &OwnTypes,
    own_type: &Rc<str>,
) -> Option<String> {
    let way = |message: &MovingMessage| (message.packet.from, message.packet.to);
    let is_same = |other: &&MovingMessage| {
        other.lost.is_none()
            && way(other) == way(&messages[place])
            && types.get(&other.sent) == Some(own_type)
    };
    let is_first = messages[..place].iter().find(is_same).is_none();
    let count = messages.iter().filter(is_same).count();
    (is_first && messages[place].lost.is_none())
        .then(|| words::stage::same_messages(own_type, count))
}

/// Where a label could not be read: at nodes, and at the boxes of clients.
fn covered(view: &View, layout: &Layout, lifts: &[f64]) -> Vec<Area> {
    let radius = layout.measures.radius;
    let nodes = lifts
        .iter()
        .enumerate()
        .filter_map(|(node, lift)| layout.center(node, *lift))
        .map(|center| around(center, radius));
    nodes.chain(boxes(view, layout, lifts)).collect()
}

fn around(center: Point, radius: f64) -> Area {
    Area {
        x: center.x - radius,
        y: center.y - radius,
        width: 2.0 * radius,
        height: 2.0 * radius,
    }
}

/// Whether a label with its lower edge at this point covers none of these areas. Then it becomes one of them.
fn takes_room(covered: &mut Vec<Area>, label: &str, font: f64, (x, y): (f64, f64)) -> bool {
    let (width, height) = (text_em(label) * font, font * 1.2);
    let area = Area {
        x: x - width / 2.0,
        y: y - height,
        width,
        height,
    };
    let is_free = covered.iter().all(|other| {
        other.right() < area.x
            || area.right() < other.x
            || other.bottom() < area.y
            || area.bottom() < other.y
    });
    if is_free {
        covered.push(area);
    }
    is_free
}

/// How far a message stands beside its way, so that it does not cover the leader that sends it or gets it.
fn beside_leader(layout: &Layout, message: &MovingMessage, lifts: &[f64], part: f64) -> f64 {
    /// The part of the way on which it comes back to it.
    const BACK: f64 = 0.3;
    let half_em = match message.news {
        Some(News::Commit) if layout.is_narrow() => 1.0,
        Some(News::Commit) => 3.1,
        Some(News::Entries) => 2.0,
        _ => 0.6,
    };
    let (from, to) = (message.packet.from.index(), message.packet.to.index());
    let lift = |node: usize| lifts.get(node).copied().unwrap_or(0.0);
    let x = |node: usize| layout.columns.get(node).map_or(0.0, |column| column.x);
    let (near, away) = match lift(from).total_cmp(&lift(to)) {
        std::cmp::Ordering::Greater => (1.0 - part / BACK, x(to) - x(from)),
        std::cmp::Ordering::Less => (1.0 - (1.0 - part) / BACK, x(from) - x(to)),
        std::cmp::Ordering::Equal => return 0.0,
    };
    half_em * layout.measures.log * near.max(0.0) * away.signum()
}

/// Whether a message is drawn, if not all are.
fn is_notable(news: Option<News>, flag: Option<MessageFlag>) -> bool {
    news.is_some()
        || matches!(
            flag,
            Some(MessageFlag::Held | MessageFlag::Delayed | MessageFlag::Copy)
        )
}

/// Whether heartbeats are drawn: they change nothing, so they are hidden behind messages that do.
fn shows_heartbeats(view: &View) -> bool {
    let mut flights = view.frame.in_flight.iter();
    flights.all(|flight| view.frame.news(&flight.packet).is_none())
}

/// How many messages are under way that are not drawn.
pub(crate) fn hidden_messages(view: &View) -> usize {
    let heartbeats = shows_heartbeats(view);
    let flights = view.frame.in_flight.iter();
    let hidden = flights.filter(|flight| {
        let is_shown = heartbeats && view.setup.system_kind().is_heartbeat(&flight.packet);
        !is_shown
            && !is_notable(
                view.frame.news(&flight.packet),
                MessageFlag::of(&view.frame, flight),
            )
    });
    hidden.count()
}

/// The messages to draw. `is_counted` tells the losses that the picture shows as a number instead.
pub(super) fn moving(
    view: &View,
    shows_all: bool,
    is_counted: impl Fn(&LostMessage) -> bool,
) -> Vec<MovingMessage> {
    let heartbeats = shows_all || shows_heartbeats(view);
    let flights = view
        .frame
        .in_flight
        .by_age()
        .into_iter()
        .filter(|flight| !waits(view, flight))
        .map(|flight| MovingMessage {
            sent: flight.sent,
            packet: flight.packet,
            part: steps(part(flight, view)),
            news: view.frame.news(&flight.packet),
            flag: MessageFlag::of(&view.frame, flight),
            lost: None,
        })
        .filter(|message| {
            let is_heartbeat = view.setup.system_kind().is_heartbeat(&message.packet);
            shows_all || is_notable(message.news, message.flag) || heartbeats && is_heartbeat
        });
    // The frame removes old losses only with its next event.
    let is_recent = |loss: &&LostMessage| view.now.saturating_sub(loss.at) <= LOSS_SHOWN_US;
    let losses = view
        .frame
        .lost_messages
        .iter()
        .filter(is_recent)
        .filter(|loss| {
            let is_routine = view.setup.system_kind().is_heartbeat(&loss.packet)
                || loss.packet.kind == MessageKind::Append && loss.packet.entries == 0;
            (shows_all || !is_routine) && !is_counted(loss)
        });
    let lost = losses.map(|loss| MovingMessage {
        sent: loss.sent,
        packet: loss.packet,
        part: steps(loss.progress.min(LOST_AT)),
        news: None,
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
    /// The type that a student's program has given it.
    pub(super) own_type: Option<Rc<str>>,
    /// The name that stands at it, and the middle of its lower edge, from the middle of the message.
    pub(super) label: Option<(String, Point)>,
    pub(super) scale: f64,
    /// The size of the letters of a value.
    pub(super) font: f64,
    /// Whether a word would be wider than a column.
    pub(super) is_narrow: bool,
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
    let (content, written) = match (lost, news) {
        (Some(_), _) => (cross(*scale), None),
        (None, Some(News::Entries)) if packet.kind != MessageKind::Snapshot => {
            entries(&store.view().frame, packet, *font)
        }
        (None, Some(News::Commit)) => {
            let word = texts::flights::committed();
            let shape = if props.is_narrow {
                tick(*font)
            } else {
                pill(word, *font)
            };
            (shape, Some(word.to_owned()))
        }
        (None, _) => {
            let shape = html! {
                <>
                    { message_shape(&as_shown(store.view().setup.system_kind(), packet), *scale) }
                    { for props.label.as_ref().map(|(label, edge)| html! {
                        <text class="label" x={px(edge.x)} y={px(edge.y)} font-size={px(font * LABEL)}>{ label }</text>
                    }) }
                </>
            };
            (shape, props.label.as_ref().map(|(label, _)| label.clone()))
        }
    };
    let state = match (lost, flag) {
        (Some(reason), _) => Some(words::stage::lost(*reason)),
        (None, flag) => flag.map(words::stage::flag),
    };
    let name = match &props.own_type {
        Some(own_type) => words::stage::from_to(own_type, packet),
        None => words::stage::message_name(props.voice, packet),
    };
    let name = match state {
        Some(state) => phrase!(texts::flights::WithState, message = name, state),
        None => name,
    };
    // Who controls the page by voice says what is written.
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
    // Keyboard users can only reach messages that do not move.
    let tabindex = if props.paused { "0" } else { "-1" };
    html! {
        <g class={classes!("message", lost.map(|_| "lost"))} {tabindex} role="button" {onclick} {onkeydown}
            data-testid={format!("message-{}", sent.0)}
            data-flag={flag.map(MessageFlag::name)} aria-label={name.text()}
            onpointermove={show.reform(|_: PointerEvent| ())}
            onpointerleave={hide.reform(|_: PointerEvent| ())}
            onfocus={show.reform(|_: FocusEvent| ())} onblur={hide.reform(|_: FocusEvent| ())}>
            <circle class="reach" r={px((15.0 * scale).max(14.0))} />
            { content }
            { for flag.filter(|flag| lost.is_none() && *flag != MessageFlag::Doomed).map(|flag| flag_shape(flag, *scale)) }
        </g>
    }
}

/// New entries look as they will in the log of the receiver. The last one is named; that text is returned, too.
fn entries(frame: &Frame, packet: &Packet, font: f64) -> (Html, Option<String>) {
    let last = u64::from(packet.index) + u64::from(packet.entries);
    let is_named = |entry: &&LogEntry| {
        let subject = Subject::of_entry(entry);
        !matches!(subject, Subject::Empty(_)) && !frame.is_background(&subject)
    };
    let entry = frame
        .node(packet.from)
        .and_then(|sender| sender.entry(last));
    let name = entry.filter(is_named).map(|entry| value(entry, MAX_CHARS));
    let text = match (name, packet.entries) {
        (Some(name), 1) => name,
        (Some(name), count) => words::stage::and_more(&name, count - 1),
        (None, _) => String::new(),
    };
    let width = if text.is_empty() {
        font * 0.8
    } else {
        (text_em(&text) + 0.95) * font
    };
    let height = font * 2.0;
    let rect = |class: &'static str| {
        html! { <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx="5" /> }
    };
    let term = entry.map_or(0, LogEntry::term) % 8;
    let chip = html! {
        <g class={classes!("chip", "uncommitted", format!("term-{term}"))}>
            { rect("paper") }
            { rect("box") }
            <text dy="0.36em" font-size={px(font)}>{ &text }</text>
        </g>
    };
    (chip, Some(text).filter(|text| !text.is_empty()))
}

/// A message that only says something.
fn pill(text: &str, font: f64) -> Html {
    let font = font * 0.92;
    let (width, height) = ((text_em(text) + 1.4) * font, font * 1.75);
    html! {
        <g class="pill">
            <rect x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(height / 2.0)} />
            <text dy="0.36em" font-size={px(font)}>{ text }</text>
        </g>
    }
}

/// The news of a commit, where its word has no room.
fn tick(font: f64) -> Html {
    html! {
        <g class="tick" transform={format!("scale({:.2})", font / 12.0)}>
            <circle r="8.5" />
            <path d="M-4 .2-1.2 3.2 4-3" />
        </g>
    }
}

/// The end of a message that does not arrive.
pub(super) fn cross(scale: f64) -> Html {
    html! {
        <g class="cross" transform={format!("scale({:.2})", scale.max(0.7))}>
            <circle r="8.5" />
            <path d="M-4-4 4 4M4-4-4 4" />
        </g>
    }
}
