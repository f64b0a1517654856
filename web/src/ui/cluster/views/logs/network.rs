//! The network: the sides of a partition before the heads, and cut links and messages in the lane beside them.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::sides::SideVoters;
use glassraft_run::LostMessage;
use glassraft_world::{EventId, LossReason, Packet};
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag};
use crate::session::{use_traffic, use_view};
use crate::texts::{self, phrase};
use crate::ui::shared::widgets::px;
use crate::words;

use super::super::geometry::Point;
use super::super::message::{Look, MessageButton, Shape, arrowhead, use_labels, width_em};
use super::super::messages_in_flight::{MovingMessage, moving};
use super::super::movement::use_time_of;
use super::super::shapes::{cross, cut_mark};
use super::lane::Lane;
use super::layout::Layout;

/// The maximum number of cut links that are drawn. Those between the sides of a partition never are.
const MAX_CUTS: usize = 12;

/// The signs of the sides of a partition. Letters and digits would be taken for the answers to a question.
const SIDE_SIGNS: &str = "◆★■✚◇☆□◐◑◒◓◧◨◩◪";

/// The index of a node's side of a partition.
pub(super) fn side_of(layout: &Layout, node: NodeId) -> Option<usize> {
    let mut groups = layout.sides.groups.iter();
    groups.position(|group| group.contains(&node))
}

/// The links that are cut although their nodes are not on different sides, each with whether that holds for both
/// directions.
pub(super) fn cut_links(layout: &Layout) -> impl Iterator<Item = (NodeId, NodeId, bool)> {
    let links = &layout.frame.links;
    let cut = links.iter().filter(|(from, to, link)| {
        let sides = side_of(layout, *from).zip(side_of(layout, *to));
        let exist = layout
            .frame
            .node(*from)
            .and(layout.frame.node(*to))
            .is_some();
        link.cut && exist && sides.is_none_or(|(one, other)| one == other)
    });
    cut.map(|(from, to, _)| (from, to, links.get(to, from).cut))
        .filter(|(from, to, is_mutual)| !is_mutual || from < to)
        .take(MAX_CUTS)
}

pub(super) fn cut_text((from, to, is_mutual): (NodeId, NodeId, bool)) -> String {
    if is_mutual {
        phrase!(texts::logs_view::CutBetween, from, to).text()
    } else {
        phrase!(texts::logs_view::CutFrom, from, to).text()
    }
}

/// The sides and the cut links. The sentences of the rows say the same.
pub(super) fn faults(layout: &Layout) -> Html {
    let heights = &layout.heights;
    let lane = layout.lane();
    let nodes: Vec<NodeId> = layout.frame.nodes.iter().map(|node| node.node).collect();
    let neighbours = nodes.chunk_by(|one, next| side_of(layout, *one) == side_of(layout, *next));
    let bars = neighbours.filter_map(|run| {
        let side = side_of(layout, run[0])?;
        let voters = SideVoters::of(&layout.frame, &layout.sides.groups[side], layout.sides.bridge);
        let first = run[0].index();
        let last = run[run.len() - 1].index();
        let top = heights.middle(first);
        let bottom = heights.middle(last);
        let width = heights.small * 1.25;
        let half = heights.card() / 2.0;
        let members: Vec<_> = run.iter().map(NodeId::to_string).collect();
        Some(html! {
            <g class={classes!("side", if voters.is_majority { "yes" } else { "no" })} data-side={members.join(" ")}>
                <title>{ words::views::side_majority(voters.is_majority) }</title>
                <rect class="side-area" x={px(heights.margin)} y={px(top - half)} width={px(width)}
                    height={px(bottom - top + 2.0 * half)} rx={px(width * 0.35)} />
                <text x={px(heights.margin + width / 2.0)} y={px(f64::midpoint(top, bottom))} dy="0.36em"
                    font-size={px((heights.small * 0.95).min(heights.font).max(heights.least))}>
                    { SIDE_SIGNS.chars().nth(side).unwrap_or('?') }
                </text>
                if first > 0 {
                    <path class="cut-line"
                        d={format!("M{:.1} {:.1}H{:.1}", heights.margin, top - heights.pitch / 2.0, layout.cards + layout.head_width)} />
                }
            </g>
        })
    });
    let cuts = cut_links(layout).map(|link| {
        let (from, to, _) = link;
        // The mark stands nearer to the node that is not reached.
        let Point { x, y } = lane.at(from, to, if link.2 { 0.5 } else { 0.7 });
        html! {
            <g data-cut={format!("{from} {to}")}>
                <title>{ cut_text(link) }</title>
                <path class="link cut" d={lane.path(from, to)} />
                <g transform={format!("translate({x:.1} {y:.1}) scale({:.2})", heights.font / 20.0)}>
                    { cut_mark() }
                </g>
            </g>
        }
    });
    // A piece of log has a wire of its own.
    let is_piece = |packet: &Packet| layout.exchange.is_some_and(|shown| shown.packet == *packet);
    let arrival = layout.named_message.filter(|packet| !is_piece(packet)).map(|Packet { from, to, .. }| {
        let Point { x, y } = lane.at(from, to, 1.0);
        let head = heights.font * 0.42;
        html! {
            <g class="arrival" data-route={format!("{from} {to}")} stroke-width={px(heights.font * 0.1)}>
                <path d={lane.path(from, to)} />
                <path class="tip" d={format!("M{x:.1} {y:.1}l-{head:.1} {:.1}v{:.1}z", -head * 0.55, head * 1.1)} />
            </g>
        }
    });
    html! { <g aria-hidden="true"><g>{ for bars }</g><>{ arrival }</><g>{ for cuts }</g></g> }
}

#[derive(PartialEq, Properties)]
pub(super) struct FlightsProps {
    pub(super) lane: Lane,
    /// The message that is also drawn as a piece of log, whose wire shows its way.
    pub(super) piece: Option<Packet>,
    pub(super) shows_all: bool,
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<MenuTarget>,
}

/// The messages in flight. Each is rendered once, and then only moved.
#[component]
pub(super) fn Flights(props: &FlightsProps) -> Html {
    let FlightsProps {
        lane, shows_all, ..
    } = *props;
    // A message that is lost on a cut link gets no cross, because the cut itself is drawn.
    let mut messages = use_traffic(move |view, clock| {
        // The crosses of one sender would lie on top of each other, so only its latest loss has one.
        let is_superseded = |loss: &LostMessage| {
            let mut others = clock.frame.lost_messages.iter();
            others.any(|other| {
                other.packet.from == loss.packet.from
                    && other.sent > loss.sent
                    && !view.setup.system.is_heartbeat(&other.packet)
            })
        };
        // At the pause of a lesson, a cross that stays beside a head would seem to be about that node.
        let lesson = view.throttled.lesson.as_ref();
        let is_at_pause = lesson.is_some_and(|lesson| lesson.arrived && !lesson.left);
        moving(view, clock, shows_all, |loss| {
            is_at_pause || loss.reason == LossReason::Cut || is_superseded(loss)
        })
    });
    let paused = use_view(|view| !view.playing);
    messages.retain(|it| !it.is_waiting);
    messages.retain(|it| it.packet.from.index().max(it.packet.to.index()) < lane.rows);
    let labels = use_labels(messages.clone(), false);
    let now = use_time_of(messages.iter().map(|it| it.passage).collect());
    let mut places = Vec::new();
    for message in &messages {
        // Messages that move pass each other, because dodging would make them jump.
        let taken = if paused { &places[..] } else { &[] };
        places.push(lane.place(
            message.packet.from,
            message.packet.to,
            message.passage.part(now),
            taken,
        ));
    }
    let marks = messages.into_iter().enumerate().map(|(number, message)| {
        let MovingMessage {
            sent, packet, flag, ..
        } = message;
        let Packet { from, to, .. } = packet;
        let Point { x, y } = places[number];
        // Where a way has no room for all of its messages, they form a pile, of which only the top one has a sign.
        let is_covered = paused && lane.is_crowded(places[number], &places[number + 1..]);
        let shape = shape(
            &message,
            labels[number].look,
            is_covered,
            lane.heights.least,
        );
        let button = MessageButton::new(&message, props.on_point.clone(), props.open_menu.clone());
        let has_way = message.news.is_some()
            && !message.is_aside
            && flag != Some(MessageFlag::Doomed)
            && props.piece != Some(packet);
        html! {
            <g key={sent.0}>
                if has_way { <path class="way" d={lane.path(from, to)} /> }
                <g transform={format!("translate({x:.1} {y:.1})")}>
                    <Flight {button} {shape} scale={lane.scale()} />
                </g>
            </g>
        }
    });
    html! { <g class="messages">{ for marks }</g> }
}

/// The arrow of a message, which the lane leaves room for one sign; `None` if the message is drawn without a label.
fn shape(message: &MovingMessage, look: Look, is_covered: bool, font: f64) -> Option<Shape> {
    let is_quiet = look == Look::Heartbeat || !message.is_notable() || message.is_aside;
    if is_quiet && !message.is_tampered_with() {
        return None;
    }
    let is_reply = message.packet.kind.is_response();
    let flag = message.flag.filter(|own| *own != MessageFlag::Doomed);
    let sign = if is_covered || flag.is_some() {
        ""
    } else {
        look.sign(is_reply)
    };
    Some(Shape {
        flag,
        width: width_em("✓", None).max(width_em("", flag)) * font,
        ..Shape::around(sign.to_owned(), look, is_reply, font)
    })
}

#[derive(PartialEq, Properties)]
struct FlightProps {
    button: MessageButton,
    shape: Option<Shape>,
    scale: f64,
}

/// A message, or the cross of a lost one.
#[component]
fn Flight(props: &FlightProps) -> Html {
    let FlightProps {
        button,
        shape,
        scale,
    } = props;
    let (voice, is_paused) = use_view(|view| (view.voice, !view.playing));
    let (mut class, drawn) = match shape {
        _ if button.lost.is_some() => (Classes::new(), cross(*scale)),
        Some(arrow) => (arrow.classes(), arrow.draw()),
        None => (button.quiet_classes(), arrowhead(*scale)),
    };
    class.push((button.flag == Some(MessageFlag::Doomed)).then_some("doomed"));
    let content = html! { <><circle class="reach" r={px((15.0 * scale).max(14.0))} /><g aria-hidden="true">{ drawn }</g></> };
    button.draw(
        words::views::message_name(voice, &button.packet),
        class,
        is_paused,
        content,
    )
}
