//! The band in one node's view. A node cannot know of a message that is under way, so each appears once it has arrived.

use std::rc::Rc;

use glassraft_explanation::knowledge::{Knowledge, Peer};
use glassraft_run::{Frame, Gist, News};
use glassraft_world::{EventId, SystemKind};
use yew::prelude::*;

use crate::ui::cluster::views::message::Label;
use crate::ui::cluster::views::messages_in_flight::MovingMessage;
use crate::ui::cluster::views::slots::Slot;

use super::super::layout::Layout;
use super::arrows::Traveller;
use super::message_drawing;
use super::queueing::{Marks, Traffic};
use super::routing::Routes;
use super::wire_drawing::{self, BusyWire};
use super::wires::Wire;

/// A wire to each peer, with the last message of those that have been heard lately. `alone` is a frame with only the node itself.
pub(in super::super) fn arrivals(
    known: &Knowledge,
    alone: &Frame,
    system: SystemKind,
    layout: &Layout,
) -> Html {
    let wires = Vec::from_iter(known.peers.iter().map(|peer| Wire {
        hub: known.own.node,
        peer: peer.node,
        outward: None,
        inward: None,
        is_silent: !peer.is_heard,
        is_idle: false,
    }));
    let routes = Routes::new(layout, &wires);
    let font = layout.measures.message;
    let peers = known.peers.iter().zip(&routes.all);
    let heard = Vec::from_iter(
        peers.filter_map(|(peer, route)| Some((route, [last_message(peer, alone, system)?]))),
    );
    let heads = heard.iter().map(|(route, [last])| {
        html! { <BusyWire route={(*route).clone()} looks={[None, Some(last.label.look)]} is_faulty=false is_selected=false {font}
            has_head_at_hub=true /> }
    });
    let traffic = Vec::from_iter(heard.iter().map(|(route, travellers)| Traffic {
        stretch: route.stretch,
        sign: None,
        travellers,
    }));
    let placed = Marks::new(&layout.measures, routes.are_crowded(layout)).place_messages(&traffic);
    let arrows = placed.iter().map(|arrow| {
        message_drawing::arrow(
            Slot::Own(arrow.travellers[0].message.sent),
            arrow,
            font,
            None,
        )
    });
    html! {
        <g class="arrivals" data-testid="arrivals" aria-hidden="true">
            <g>{ for wires.iter().zip(&routes.all).map(|(wire, route)| wire_drawing::line(wire, route)) }</g>
            <g>{ for heads }</g>
            <g>{ for arrows }</g>
        </g>
    }
}

fn last_message(peer: &Peer, alone: &Frame, system: SystemKind) -> Option<Traveller> {
    if !peer.is_heard {
        return None;
    }
    let packet = peer.contact?.packet;
    // The number of an event would tell how much has happened elsewhere.
    let sent = EventId(peer.node.number().into());
    Some(Traveller {
        message: MovingMessage::arrived(sent, packet),
        label: Rc::new(Label::of(
            alone,
            system,
            &packet,
            &Gist {
                news: Some(News::Other),
                ..alone.gist(&packet)
            },
        )),
        part: 1.0,
        is_outward: false,
        has_arrived: true,
    })
}
