//! The band of the whole cluster, with its wires, messages and clients.

use std::rc::Rc;

use glassraft_component::component;
use glassraft_run::News;
use glassraft_world::{EventId, LossReason, Packet};
use yew::prelude::*;

use crate::model::MenuTarget;
use crate::session::{Clock, View, use_traffic};
use crate::ui::cluster::views::lesson_focus::use_named;
use crate::ui::cluster::views::message::use_labels;
use crate::ui::cluster::views::messages_in_flight::{MovingMessage, is_acknowledgement, moving};
use crate::ui::cluster::views::movement::use_time_of;
use crate::ui::cluster::views::slots::use_slots;

use super::super::layout::Layout;
use super::arrows::{Arrow, Traveller};
use super::clients::Clients;
use super::heartbeats::Heartbeats;
use super::message_drawing::{self, Controls};
use super::queueing::Traffic;
use super::wire_drawing::BusyWire;
use super::wires::pair;
use super::wiring::{Signs, Wires, Wiring, use_wiring};

#[derive(PartialEq, Properties)]
pub(in super::super) struct BandProps {
    pub(in super::super) layout: Rc<Layout>,
    /// Whether messages are drawn that tell their receivers nothing new.
    pub(in super::super) shows_all: bool,
    /// The message whose whole route stands out.
    pub(in super::super) selected: Option<EventId>,
    /// Called with the message under the pointer.
    pub(in super::super) on_point: Callback<Option<EventId>>,
    pub(in super::super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(in super::super) fn Band(props: &BandProps) -> Html {
    let layout = &props.layout;
    let named = use_named();
    let (quiet, messages) = use_messages(layout, props.shows_all, named.hides_roles);
    let arrived = use_traffic(arrived_message);
    let labelled = messages.iter().chain(&arrived);
    let ends = |message: &MovingMessage| pair(message.packet.from, message.packet.to);
    // The gossip and the pings of other systems would make wires flicker, so they only use those that are drawn anyway.
    let needs_wire = |message: &&MovingMessage| {
        let Packet {
            from, to, label, ..
        } = message.packet;
        let is_across = layout.cut_between(from.index(), to.index()).is_some();
        message.is_notable() || (label == 0 || props.shows_all) && !is_across
    };
    let busy = labelled
        .clone()
        .chain(quiet.iter().filter(needs_wire))
        .map(ends);
    let wiring = use_wiring(layout, busy.collect(), named.hides_roles);
    let labels = use_labels(labelled.clone().copied().collect(), named.hides_logs);
    let mut travellers = vec![Vec::new(); wiring.wires.len()];
    for (message, label) in labelled.zip(labels) {
        if let Some((place, is_outward)) = wiring.wire_of(&message.packet) {
            travellers[place].push(Traveller {
                message: *message,
                label,
                part: 0.0,
                is_outward,
                has_arrived: Some(message) == arrived.as_ref(),
            });
        }
    }
    let controls = Controls {
        on_point: props.on_point.clone(),
        open_menu: props.open_menu.clone(),
    };
    let font = layout.measures.message;
    let selected = quiet
        .iter()
        .chain(&messages)
        .find(|message| Some(message.sent) == props.selected);
    let selected_wire = selected.and_then(|message| wiring.wire_of(&message.packet));
    let busy_wires = Vec::from_iter(travellers.iter().enumerate().filter_map(|(place, own)| {
        let is_selected = selected_wire.is_some_and(|(chosen, _)| chosen == place);
        busy_wire(&wiring, place, own, is_selected, layout)
    }));
    html! {
        <g class="network">
            <Clients layout={Rc::clone(layout)} routes={Rc::clone(&wiring.routes)} />
            <Wires wiring={Rc::clone(&wiring)} reach={layout.measures.lane_pitch()} open_menu={&props.open_menu} />
            <g class="busy-wires">{ for busy_wires }</g>
            <Heartbeats messages={quiet} wiring={Rc::clone(&wiring)} {font} controls={controls.clone()} />
            <Signs wiring={Rc::clone(&wiring)} {font} open_menu={&props.open_menu} />
            <Arrows {travellers} {wiring} {font} {controls} />
        </g>
    }
}

/// The colour and the arrowheads of a wire, if it has messages with labels or a selected one.
fn busy_wire(
    wiring: &Wiring,
    place: usize,
    travellers: &[Traveller],
    is_selected: bool,
    layout: &Layout,
) -> Option<Html> {
    let look = |is_outward: bool| {
        let mut under_way = travellers.iter().filter(|it| it.message.lost.is_none());
        Some(under_way.find(|it| it.is_outward == is_outward)?.label.look)
    };
    let looks = [look(true), look(false)];
    if looks == [None; 2] && !is_selected {
        return None;
    }
    let wire = wiring.wires[place];
    Some(html! {
        <BusyWire key={place} route={wiring.routes.all[place].clone()} {looks} is_faulty={wire.outward.or(wire.inward).is_some()}
            {is_selected} font={layout.measures.message} has_head_at_hub={!layout.is_narrow()} />
    })
}

#[derive(PartialEq, Properties)]
struct ArrowsProps {
    /// The messages of each wire, at its start.
    travellers: Vec<Vec<Traveller>>,
    wiring: Rc<Wiring>,
    font: f64,
    controls: Controls,
}

/// The messages with labels. They queue and merge, so the browser cannot move them by itself, and each frame places them again.
#[component]
fn Arrows(props: &ArrowsProps) -> Html {
    let mut travellers = props.travellers.clone();
    let now = use_time_of(
        travellers
            .iter()
            .flatten()
            .map(|it| it.message.passage)
            .collect(),
    );
    for traveller in travellers.iter_mut().flatten() {
        traveller.part = traveller.message.passage.part(now);
    }
    let arrows = place_arrows(&props.wiring, &travellers);
    let slots = use_slots(
        arrows
            .iter()
            .map(|arrow| arrow.travellers[0].message.sent)
            .collect(),
    );
    // Yew would otherwise move elements within the page whenever one message passes another.
    let mut slotted = Vec::from_iter(slots.into_iter().zip(&arrows));
    slotted.sort_by_key(|(slot, _)| *slot);
    let drawn = slotted.into_iter().map(|(slot, arrow)| {
        message_drawing::arrow(slot, arrow, props.font, Some(&props.controls))
    });
    html! { <g class="messages">{ for drawn }</g> }
}

fn place_arrows<'a>(wiring: &'a Wiring, travellers: &'a [Vec<Traveller>]) -> Vec<Arrow<'a>> {
    let busy = travellers
        .iter()
        .enumerate()
        .filter(|(_, own)| !own.is_empty());
    let traffic = Vec::from_iter(busy.map(|(place, own)| Traffic {
        stretch: wiring.routes.all[place].stretch,
        sign: wiring.signs[place].as_ref(),
        travellers: own,
    }));
    wiring.marks.place_messages(&traffic)
}

/// The quiet messages, which are plain heartbeats and those that do not matter now, and the messages that get a label.
#[hook]
fn use_messages(
    layout: &Rc<Layout>,
    shows_all: bool,
    hides_roles: bool,
) -> (Vec<MovingMessage>, Vec<MovingMessage>) {
    let layout = Rc::clone(layout);
    use_traffic(move |view, clock| {
        // The sides of a partition explain what is lost between them.
        let all = moving(view, clock, shows_all, |loss| {
            let Packet { from, to, .. } = loss.packet;
            loss.reason == LossReason::Cut && layout.cut_between(from.index(), to.index()).is_some()
        });
        let is_quiet = |message: &MovingMessage| {
            let is_plain = view.setup.system.is_heartbeat(&message.packet)
                && !message.is_notable()
                && message.lost.is_none();
            is_plain || message.is_aside && !message.is_tampered_with() && !message.is_waiting
        };
        let (mut quiet, others): (Vec<_>, Vec<_>) = all.into_iter().partition(is_quiet);
        // Heartbeats would give away who leads.
        if hides_roles {
            quiet.retain(MovingMessage::is_notable);
        }
        (quiet, others)
    })
}

/// The message that has arrived at the moment at which the run is paused, if it has begun the shown phase or if a meter counts it.
fn arrived_message(view: &View, clock: &Clock) -> Option<MovingMessage> {
    let packet = view.arrived()?.packet;
    let is_counted =
        packet.kind.is_vote() && packet.label == 0 || is_acknowledgement(view, clock, &packet);
    // No message in flight has the number of an event that is yet to happen.
    let sent = EventId(clock.frame.events);
    // The receiver now knows what the message has told it, but the label stays the same.
    let stop = view.throttled.insight.subject.as_ref()?;
    let has_told_commit = packet.kind.is_from_leader() && stop.is.commit > stop.was.commit;
    let news = Some(if has_told_commit {
        News::Commit
    } else {
        News::Other
    });
    (is_counted || view.phase().is_some()).then(|| MovingMessage {
        news,
        ..MovingMessage::arrived(sent, packet)
    })
}
