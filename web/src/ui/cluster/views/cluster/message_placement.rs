//! The messages of the Cluster view, each as close to its path as the free space allows.

use std::collections::BTreeMap;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_run::News;
use glassraft_world::{EventId, LossReason, MessageKind, Packet, SystemKind};
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag, as_shown};
use crate::session::{Store, View, use_store, use_view};
use crate::ui::cluster::menu::OpenMenu;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::message_marks::{
    Mark, MovingMessage, moving, pill, spelled_size, word_size,
};
use crate::ui::cluster::views::message_wording::Saying;
use crate::ui::cluster::views::text_width::text_em;
use crate::words;

use super::free_space::Space;
use super::layout::Layout;

/// Beyond this number of messages, only the oldest of each kind is drawn from one node to another.
const MAX_UNCROWDED: usize = 16;

/// The maximum number of messages that get a place, apart from heartbeats.
const MAX_PLACED: usize = 40;

/// How far a message may stand from its path before it gives up its word. A heartbeat or a loss is left out instead.
const REACH_EM: f64 = 7.0;

/// How far the mere shape of a message may stand from its path before it is left out.
const LONGEST_REACH_EM: f64 = 12.0;

/// The fractions of a path between which a loss on a link is drawn. Closer to a node, its cross would seem to be about the node.
const LOSS_BETWEEN: (f64, f64) = (0.5, 0.7);

/// The sizes of a heartbeat, of any other shape and of a shape with a flag, before they are scaled.
const DOT_PX: f64 = 8.0;
const SHAPE_PX: f64 = 20.0;
const FLAGGED_PX: f64 = 32.0;

#[derive(PartialEq, Properties)]
pub(super) struct MessagesProps {
    pub(super) layout: Rc<Layout>,
    /// How high each node stands, by [`NodeId::index`].
    pub(super) lifts: Rc<[f64]>,
    pub(super) space: Space,
    /// Whether messages are drawn that tell their receivers nothing new.
    pub(super) shows_all: bool,
    /// Called with the message under the pointer.
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<OpenMenu>,
}

/// Where and how a message is drawn.
#[derive(Clone, Copy)]
struct Placed {
    /// The point of its path that the message has reached.
    on_way: Point,
    /// The nearest free place, at which the message is drawn.
    middle: Point,
    /// Whether the message has room to show its entries or its word, rather than a mere shape.
    is_spelled: bool,
}

#[component]
pub(super) fn Messages(props: &MessagesProps) -> Html {
    let MessagesProps { layout, lifts, .. } = props;
    let (own_layout, shows_all) = (Rc::clone(layout), props.shows_all);
    let messages = use_view(move |view| {
        moving(view, shows_all, |loss| {
            loss.reason == LossReason::Cut
                && own_layout
                    .cut_between(loss.packet.from.index(), loss.packet.to.index())
                    .is_some()
        })
    });
    let (paused, voice, system) =
        use_view(|view| (!view.playing, view.voice, view.setup.system_kind()));
    let store = use_store();
    let known_types = use_mut_ref(OwnTypes::new);
    let own_types = own_types(&store, &messages, &mut known_types.borrow_mut());
    let (scale, font) = (layout.measures.scale(), layout.measures.message());
    let mut space = props.space.clone();
    let reply = use_view(|view| {
        let packet = view.arrived()?.packet;
        Some((packet, Saying::of_reply(view, &packet)?))
    });
    let arrived =
        reply.and_then(|(packet, saying)| arrived_reply(&packet, saying, props, &mut space));
    let places = places(&messages, &store.view(), props, &mut space);
    let middles = messages
        .iter()
        .zip(&places)
        .filter_map(|(message, place)| Some((message.sent, place.as_ref()?.middle)));
    let open_menu = use_menu(middles.collect(), props.open_menu.clone());
    let mut named: Vec<MessageKind> = Vec::new();
    let marks = messages.iter().enumerate().filter_map(|(number, message)| {
        let MovingMessage { sent, packet, flag, lost, .. } = *message;
        let Packet { from, to, kind, .. } = packet;
        let Placed { on_way, middle, is_spelled } = places[number]?;
        let news = message.news.filter(|news| is_spelled || *news == News::Commit);
        let saying = message.saying.filter(|_| is_spelled).map(|said| (said, layout.measures.pill()));
        let own_type = own_types.get(&sent).cloned();
        let text = match &own_type {
            _ if lost.is_some() || news.is_some() => None,
            Some(own_type) => shared_label(&messages, number, &own_types, own_type),
            // The name of a kind stands at one message only.
            None if named.contains(&kind) => None,
            None => words::views::message_label(system, &packet),
        };
        let label = text.and_then(|name| label_place(&name, middle, layout, &mut space).map(|edge| (name, edge)));
        named.extend(label.as_ref().map(|_| kind));
        // Between two followers there is no line.
        let lift = |node: NodeId| lifts.get(node.index()).copied().unwrap_or(0.0);
        let needs_way = lift(from) == 0.0 && lift(to) == 0.0 && message.news.is_some();
        let way = layout.way(from.index(), to.index(), lifts).filter(|_| needs_way);
        // Words take their new places at once, because they would cover each other on the way.
        let glides = !system.is_heartbeat(&packet) && !is_spelled && label.is_none();
        Some(html! {
            <g key={sent.0} opacity={message.fading()}>
                if let Some(way) = way { <path class="way" d={way.path()} /> }
                <g transform={format!("translate({:.1} {:.1})", on_way.x, on_way.y)}>
                    <g class={glides.then_some("detour")}
                        transform={format!("translate({:.1} {:.1})", middle.x - on_way.x, middle.y - on_way.y)}>
                        <Mark {sent} {packet} {news} {flag} {lost} {paused} {voice} {own_type} {label} {scale} {font}
                            {saying} on_point={props.on_point.clone()} open_menu={&open_menu} />
                    </g>
                </g>
            </g>
        })
    });
    html! { <><g>{ for marks }</g>{ arrived }</> }
}

/// The place of each message; `None` for one that is left out.
fn places(
    messages: &[MovingMessage],
    view: &View,
    props: &MessagesProps,
    space: &mut Space,
) -> Vec<Option<Placed>> {
    let is_dot = |message: &MovingMessage| is_plain_heartbeat(view, message);
    let is_crowd = messages.iter().filter(|message| !is_dot(message)).count() > MAX_UNCROWDED;
    let spelled = |message: &MovingMessage| {
        let measures = &props.layout.measures;
        // The news of a commit is the same for all followers, so one message spells it out.
        let is_commit = |other: &&MovingMessage| other.news == Some(News::Commit);
        let is_tick = is_commit(&message)
            && (props.layout.is_narrow() || messages.iter().find(is_commit) != Some(message));
        // The ring of a flag would run through a word.
        spelled_size(&view.frame, message, (measures.message(), measures.pill()))
            .filter(|_| !(is_tick || has_ring(message) || is_crowd && message.saying.is_some()))
    };
    // Heartbeats come last, because they make way for everything except each other.
    let mut order: Vec<usize> = (0..messages.len()).collect();
    order.sort_by_key(|number| is_dot(&messages[*number]));
    let mut places = vec![None; messages.len()];
    let mut drawn = Vec::new();
    for number in order {
        let message = &messages[number];
        let Packet { from, to, kind, .. } = message.packet;
        if !is_dot(message) {
            if drawn.len() == MAX_PLACED || is_crowd && drawn.contains(&(from, to, kind)) {
                continue;
            }
            drawn.push((from, to, kind));
        }
        places[number] = place(message, spelled(message), is_dot(message), props, space);
    }
    places
}

/// Finds room for a message: in the size `spelled` of its entries or its word if possible, and otherwise as a mere shape.
fn place(
    message: &MovingMessage,
    spelled: Option<(f64, f64)>,
    is_dot: bool,
    props: &MessagesProps,
    space: &mut Space,
) -> Option<Placed> {
    let MessagesProps { layout, lifts, .. } = props;
    let (scale, font) = (layout.measures.scale(), layout.measures.message());
    let on_way = on_way(message, layout, lifts)?;
    let side = scale
        * match (is_dot, has_ring(message)) {
            (true, _) => DOT_PX,
            (_, true) => FLAGGED_PX,
            _ => SHAPE_PX,
        };
    [(spelled, true), (Some((side, side)), false)]
        .into_iter()
        .find_map(|(size, is_spelled)| {
            let (width, height) = size?;
            let is_essential = !is_spelled && !is_dot && message.lost.is_none();
            let reach_em = if is_essential {
                LONGEST_REACH_EM
            } else {
                REACH_EM
            };
            let wanted = Area::around(on_way, width + 2.0, height + 2.0);
            let middle = if is_dot {
                space.find(wanted, font * reach_em)?.middle()
            } else {
                space.take(wanted, font * reach_em)?
            };
            Some(Placed {
                on_way,
                middle,
                is_spelled,
            })
        })
}

/// Whether a message is a heartbeat without news, loss or ring, which is drawn as a dot.
fn is_plain_heartbeat(view: &View, message: &MovingMessage) -> bool {
    let kind = as_shown(view.setup.system_kind(), &message.packet).kind;
    kind.is_heartbeat() && message.news.is_none() && message.lost.is_none() && !has_ring(message)
}

/// Whether a message has a flag that is drawn as a ring around it.
fn has_ring(message: &MovingMessage) -> bool {
    message.flag.is_some_and(|flag| flag != MessageFlag::Doomed)
}

/// Where a message is now. `None` behind a cut that loses it.
fn on_way(message: &MovingMessage, layout: &Layout, lifts: &[f64]) -> Option<Point> {
    let (from, to) = (message.packet.from.index(), message.packet.to.index());
    let part = match message.lost {
        None | Some(LossReason::ReceiverDown) => message.fraction(),
        Some(_) => message.fraction().clamp(LOSS_BETWEEN.0, LOSS_BETWEEN.1),
    };
    let point = layout.way(from, to, lifts)?.at(part);
    let cut = layout.cut_between(from, to);
    let is_lost = cut.is_some_and(|cut| layout.is_past_cut(cut, from, point));
    (!is_lost).then_some(point)
}

/// Finds room for a label above, beside or below its message. Returns the middle of its baseline, relative to the message.
fn label_place(label: &str, message: Point, layout: &Layout, space: &mut Space) -> Option<Point> {
    let (shape, font) = (
        SHAPE_PX * layout.measures.scale(),
        layout.measures.message(),
    );
    let (width, height) = ((text_em(label) + 0.5) * font, font * 1.2);
    let (across, down) = (f64::midpoint(shape, width), f64::midpoint(shape, height));
    let sides = [(0.0, -down), (across, 0.0), (-across, 0.0), (0.0, down)];
    let middle = sides.into_iter().find_map(|(x, y)| {
        let beside = Point {
            x: message.x + x,
            y: message.y + y,
        };
        space.take(Area::around(beside, width, height), font)
    })?;
    Some(Point {
        x: middle.x - message.x,
        y: middle.y - message.y + font * 0.32,
    })
}

/// Opens the menu of a message where that is now. The callback stays the same, so that a message moves without being rendered again.
#[hook]
fn use_menu(middles: Vec<(EventId, Point)>, open_menu: Callback<OpenMenu>) -> Callback<MenuTarget> {
    let latest = use_mut_ref(Vec::new);
    latest.replace(middles);
    use_callback(open_menu, move |target, open| {
        let found = latest
            .borrow()
            .iter()
            .copied()
            .find(|(sent, _)| target == MenuTarget::Message(*sent));
        if let Some((_, Point { x, y })) = found {
            open.emit(OpenMenu::new(target, (x + 10.0, y + 10.0)));
        }
    })
}

/// The reply that has arrived at the moment at which the run is paused. It stands at its receiver.
fn arrived_reply(
    packet: &Packet,
    saying: Saying,
    props: &MessagesProps,
    space: &mut Space,
) -> Option<Html> {
    let font = props.layout.measures.pill();
    let way = props
        .layout
        .way(packet.from.index(), packet.to.index(), &props.lifts)?;
    let ((width, height), end) = (word_size(&saying.text(packet), font), way.at(1.0));
    let beside = Point {
        x: end.x + (way.at(0.0).x - end.x).signum() * width / 2.0,
        ..end
    };
    let Point { x, y } = space.take(
        Area::around(beside, width + 4.0, height + 4.0),
        font * LONGEST_REACH_EM,
    )?;
    Some(html! {
        <g class="arrived" data-testid="arrived" transform={format!("translate({x:.1} {y:.1})")}>
            { pill(saying, packet, font) }
        </g>
    })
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

/// The label that all messages of one type share on one path, with their number. Only the first of them carries it.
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
        .then(|| words::views::same_messages(own_type, count))
}
