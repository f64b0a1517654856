//! The wires of the whole cluster with their routes and signs. They are worked out and drawn again only when the network changes.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_world::Packet;
use yew::prelude::*;

use crate::model::{LinkFault, MenuTarget};
use crate::session::{View, use_store, use_view};

use super::super::layout::Layout;
use super::queueing::{Marks, Sign};
use super::routing::Routes;
use super::wire_drawing::{self, WireLine};
use super::wires::{self, Pair, Wire, pair};

/// The wires, and for each its route and the sign of its fault.
#[derive(PartialEq)]
pub(super) struct Wiring {
    pub(super) wires: Vec<Wire>,
    pub(super) routes: Rc<Routes>,
    pub(super) signs: Vec<Option<Sign>>,
    /// The places of the signs.
    pub(super) marks: Marks,
}

impl Wiring {
    /// The position of a message's wire, and whether the message goes from the hub to the peer. `None` if that wire is not drawn.
    pub(super) fn wire_of(&self, packet: &Packet) -> Option<(usize, bool)> {
        let ends = pair(packet.from, packet.to);
        let place = self
            .wires
            .iter()
            .position(|wire| wire.pair() == ends && !wire.is_idle)?;
        Some((place, self.wires[place].hub == packet.from))
    }
}

/// The wiring for the shown moment. `busy` are the pairs of nodes that have a message between them.
#[hook]
pub(super) fn use_wiring(
    layout: &Rc<Layout>,
    busy: BTreeSet<Pair>,
    hides_roles: bool,
) -> Rc<Wiring> {
    let store = use_store();
    let network = use_view(|view| {
        let roles = Vec::from_iter(view.frame.nodes.iter().map(|node| node.role()));
        (view.runs, Rc::clone(&view.frame.links), roles)
    });
    let talkers = if hides_roles {
        Vec::new()
    } else {
        wires::talkers(&store.view().frame)
    };
    let mut leaders = talkers.clone();
    leaders.retain(|node| wires::leads(&store.view().frame, *node));
    // Leaving out the wires that are drawn anyway keeps the wiring from being worked out for every message.
    let is_extra = |(a, b): &Pair| {
        let is_across = layout.cut_between(a.index(), b.index()).is_some();
        is_across || !leaders.contains(a) && !leaders.contains(b)
    };
    let busy = BTreeSet::from_iter(busy.into_iter().filter(is_extra));
    use_memo(
        (Rc::clone(layout), network, busy, talkers, hides_roles),
        |(own_layout, _, pairs, talking, is_bare)| {
            let view = store.view();
            let mut wires = wires::wires(&view.frame, &view.setup, own_layout, pairs, talking);
            wires.retain(|wire| has_columns(own_layout, wire) && is_within_cluster(&view, wire));
            // Before a lesson has named the roles, a slow link only matters while a message is on it.
            if *is_bare {
                wires.retain(|wire| {
                    pairs.contains(&wire.pair())
                        || wire.outward.max(wire.inward) != Some(LinkFault::Slow)
                });
            }
            let routes = Routes::new(own_layout, &wires);
            let mut marks = Marks::new(&own_layout.measures, routes.are_crowded(own_layout));
            let placed = wires.iter().zip(&routes.all);
            let signs = placed
                .map(|(wire, route)| wire_drawing::place_sign(wire, route, own_layout, &mut marks))
                .collect();
            Wiring {
                wires,
                routes: Rc::new(routes),
                signs,
                marks,
            }
        },
    )
}

/// Whether both ends of a wire have a place. A node that has just joined gets one with the next layout.
fn has_columns(layout: &Layout, wire: &Wire) -> bool {
    let has_column = |node: NodeId| {
        layout
            .columns
            .get(node.index())
            .is_some_and(|column| column.width > 0.0)
    };
    has_column(wire.hub) && has_column(wire.peer)
}

/// Whether the ends of a wire belong to one cluster, which real members need not do.
fn is_within_cluster(view: &View, wire: &Wire) -> bool {
    view.report().is_none_or(|report| {
        let cluster = |node: NodeId| report.members.get(node.index())?.cluster();
        !report.is_mixed() || cluster(wire.hub) == cluster(wire.peer)
    })
}

#[derive(PartialEq, Properties)]
pub(super) struct WiresProps {
    pub(super) wiring: Rc<Wiring>,
    pub(super) reach: f64,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Wires(props: &WiresProps) -> Html {
    let Wiring { wires, routes, .. } = &*props.wiring;
    let drawn = wires
        .iter()
        .zip(&routes.all)
        .filter(|(wire, _)| !wire.is_idle);
    let lines = drawn.map(|(wire, route)| {
        let (a, b) = wire.pair();
        html! { <WireLine key={format!("{a}-{b}")} wire={*wire} route={route.clone()} reach={props.reach} open_menu={&props.open_menu} /> }
    });
    html! { <g>{ for lines }</g> }
}

#[derive(PartialEq, Properties)]
pub(super) struct SignsProps {
    pub(super) wiring: Rc<Wiring>,
    pub(super) font: f64,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Signs(props: &SignsProps) -> Html {
    let Wiring { wires, signs, .. } = &*props.wiring;
    let drawn = wires.iter().zip(signs).filter_map(|(wire, sign)| {
        Some(wire_drawing::sign(
            wire,
            sign.as_ref()?,
            props.font,
            &props.open_menu,
        ))
    });
    html! { <g>{ for drawn }</g> }
}
