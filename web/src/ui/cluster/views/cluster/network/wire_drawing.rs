//! Draws a wire: its line, the sign of its fault, and its arrowheads while messages travel on it.

use std::fmt::Write as _;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::{LinkFault, MenuTarget};
use crate::session::use_view;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::message::{Look, on_activation};
use crate::ui::cluster::why::use_answer;
use crate::ui::shared::widgets::px;
use crate::words;

use super::super::layout::Layout;
use super::queueing::{Marks, Sign};
use super::routing::Route;
use super::wires::Wire;

/// The radius of a wire's corners.
const CORNER_PX: f64 = 7.0;

/// The length and half the width of an arrowhead, as multiples of a message's font size.
const ARROWHEAD_EM: (f64, f64) = (0.55, 0.31);

/// A line through points, with rounded corners.
pub(super) fn path(points: &[Point]) -> String {
    let mut d = format!("M{:.1} {:.1}", points[0].x, points[0].y);
    for corner in points.windows(3) {
        let near = |other: Point| {
            let length = (other.x - corner[1].x).hypot(other.y - corner[1].y);
            corner[1].toward(other, (CORNER_PX / length).min(0.5))
        };
        let before = near(corner[0]);
        let at = corner[1];
        let after = near(corner[2]);
        // Writing to a string cannot fail.
        let _ = write!(
            d,
            "L{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
            before.x, before.y, at.x, at.y, after.x, after.y
        );
    }
    let end = points[points.len() - 1];
    format!("{d}L{:.1} {:.1}", end.x, end.y)
}

/// Places the sign of a wire's worst fault. A cut in both directions is in the middle, or between the sides of a partition. Any other
/// fault stands at the end that it affects.
pub(super) fn place_sign(
    wire: &Wire,
    route: &Route,
    layout: &Layout,
    marks: &mut Marks,
) -> Option<Sign> {
    let fault = wire.outward.max(wire.inward)?;
    let stretch = route.stretch;
    if wire.outward == wire.inward {
        let divides = wire.is_cut_both_ways();
        let x = match layout.cut_between(wire.hub.index(), wire.peer.index()) {
            Some(cut) if divides && !layout.is_stacked() => layout.cut_place(cut),
            _ if divides => f64::midpoint(stretch.start, stretch.end),
            _ => stretch.end,
        };
        return marks.place_sign(stretch, &words::views::fault_both_ways(fault), x, divides);
    }
    let is_outward = wire.outward == Some(fault);
    let hub_is_left = stretch.start < stretch.end;
    let ends = if hub_is_left {
        [wire.hub, wire.peer]
    } else {
        [wire.peer, wire.hub]
    };
    let texts = words::views::fault_one_way(fault, ends, is_outward == hub_is_left);
    let x = if is_outward {
        stretch.end
    } else {
        stretch.start
    };
    marks.place_sign(stretch, &texts, x, false)
}

#[derive(PartialEq, Properties)]
pub(super) struct WireLineProps {
    pub(super) wire: Wire,
    pub(super) route: Route,
    /// The width within which the wire takes a click.
    pub(super) reach: f64,
    pub(super) open_menu: Callback<MenuTarget>,
}

/// A wire, which opens the menu of its link.
#[component]
pub(super) fn WireLine(props: &WireLineProps) -> Html {
    let WireLineProps { wire, route, .. } = props;
    // Like messages, wires come and go while the run plays, which would lose the focus.
    let tabindex = use_view(|view| if view.playing { "-1" } else { "0" });
    let open = opener(wire, &props.open_menu);
    let name = words::menu::link_hint([wire.hub, wire.peer], [wire.outward, wire.inward]);
    let (a, b) = wire.pair();
    let blocked = use_answer()
        .map(|answer| answer.wires())
        .unwrap_or_default();
    let is_in_the_way = blocked.contains(&(a, b)) || blocked.contains(&(b, a));
    html! {
        <g class={classes!("link-place", fault_class(wire), is_in_the_way.then_some("in-the-way"))} role="button" {tabindex}
            aria-label={name.clone()}
            data-testid={MenuTarget::Link(a, b).test_id()}
            onclick={open.reform(|_: MouseEvent| ())} oncontextmenu={open.reform(|event: MouseEvent| event.prevent_default())}
            onkeydown={on_activation(open)}>
            <title>{ name }</title>
            <path class="link-reach" d={path(&route.points)} stroke-width={px(props.reach)} />
            { line(wire, route) }
        </g>
    }
}

pub(super) fn line(wire: &Wire, route: &Route) -> Html {
    let points = &route.points;
    let is_one_way = wire.outward != wire.inward;
    let state = classes!(
        fault_class(wire),
        is_one_way.then_some("one-way"),
        wire.is_silent.then_some("silent")
    );
    if !route.stretch.is_shared || fault_class(wire).is_none() {
        return html! { <path class={classes!("wire", state)} d={path(points)} /> };
    }
    // A fault on a shared lane would seem to affect the nodes beyond it, too.
    html! { <><path class="wire" d={path(points)} /><path class={classes!("wire", "branch", state)} d={path(&route.branch())} /></> }
}

fn fault_class(wire: &Wire) -> Option<&'static str> {
    match wire.outward.max(wire.inward)? {
        LinkFault::Cut => Some("cut"),
        LinkFault::Lossy | LinkFault::Slow | LinkFault::Changed => Some("changed"),
    }
}

fn opener(wire: &Wire, open_menu: &Callback<MenuTarget>) -> Callback<()> {
    let (a, b) = wire.pair();
    open_menu.reform(move |()| MenuTarget::Link(a, b))
}

/// The sign of a fault. A click on it counts as one on its wire, which also has its words for screen readers.
pub(super) fn sign(wire: &Wire, sign: &Sign, font: f64, open_menu: &Callback<MenuTarget>) -> Html {
    let area = sign.area;
    let (a, b) = wire.pair();
    html! {
        <g key={format!("{a}-{b}")} class={classes!("fault-sign", fault_class(wire))} aria-hidden="true"
            data-link={format!("{}-{}", a.number(), b.number())} onclick={opener(wire, open_menu).reform(|_: MouseEvent| ())}>
            <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={px(area.height / 2.0)} />
            <text x={px(area.middle().x)} y={px(area.middle().y)} dy="0.36em" font-size={px(font)}>{ &sign.text }</text>
        </g>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct BusyWireProps {
    pub(super) route: Route,
    /// The look of the foremost message on the way to the peer, and of that on the way to the hub.
    pub(super) looks: [Option<Look>; 2],
    /// Whether the wire has a fault, whose colour it keeps.
    pub(super) is_faulty: bool,
    /// Whether the user has selected one of the wire's messages.
    pub(super) is_selected: bool,
    pub(super) font: f64,
    /// Whether the wires of the hub are far enough apart for arrowheads.
    pub(super) has_head_at_hub: bool,
}

/// A wire with messages has their colour, and an arrowhead at each receiver.
#[component]
pub(super) fn BusyWire(props: &BusyWireProps) -> Html {
    let points = &props.route.points;
    let [outward, inward] = props.looks;
    let head = |look: Option<Look>, tip: Point| {
        let length = ARROWHEAD_EM.0 * props.font;
        let half = ARROWHEAD_EM.1 * props.font;
        let d = format!(
            "M{:.1} {:.1}l{half:.1} {:.1}h{:.1}z",
            tip.x,
            tip.y + 1.0,
            -length,
            -2.0 * half
        );
        look.map(|own| html! { <path class={classes!("arrowhead", own.class())} {d} /> })
    };
    let class = classes!(
        "busy-wire",
        outward.or(inward).map(Look::class),
        props.is_selected.then_some("selected")
    );
    // The colour of a reply would hide that of the requests with which it shares a lane.
    let is_on_branch = props.route.stretch.is_shared && outward.is_none() && !props.is_selected;
    let d = if is_on_branch {
        path(&props.route.branch())
    } else {
        path(points)
    };
    html! {
        <g>
            if props.is_selected || !props.is_faulty { <path {class} {d} /> }
            { head(outward, points[points.len() - 1]) }
            if props.has_head_at_hub { { head(inward, points[0]) } }
        </g>
    }
}
