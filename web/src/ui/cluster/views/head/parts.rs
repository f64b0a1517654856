//! Draws the parts of a head, which its node's role fills.

use glassraft_base::NodeId;
use glassraft_world::EventId;
use icondata_lu::LuEllipsis;
use web_sys::Element;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::appearance::NodeAppearance;
use crate::ui::cluster::views::entry::rect;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::shapes::node_shape;
use crate::ui::shared::widgets::{drawn_icon, px};

use super::label::{NodeLabel, name_height};
use super::place::{Corners, HeadPlace};

/// The space between the outline of the menu's button and the edge of the area that takes its clicks.
const BUTTON_INSET_PX: f64 = 3.0;

/// The size of the three dots, as a part of the button's shorter side.
const DOTS_SHARE: f64 = 0.58;

/// The radius of the shape in a small head, as a part of its side.
const SMALL_RADIUS_SHARE: f64 = 0.42;

/// The parts of a head, each drawn around the centre of its node.
pub(crate) struct CardHead<'a> {
    pub(crate) look: &'a NodeAppearance,
    /// The state whose shape the node has, which a lesson may keep from showing its role.
    pub(crate) shape: DisplayState,
    pub(crate) label: &'a NodeLabel,
    pub(crate) place: &'a HeadPlace,
    /// The event in which the node has just crashed.
    pub(crate) crash: Option<EventId>,
}

impl CardHead<'_> {
    /// The classes of the group that contains all parts.
    pub(crate) fn classes(&self) -> Classes {
        classes!(
            "card-head",
            self.shape.name(),
            self.look.outdated.then_some("outdated"),
            self.place.details.is_beside().then_some("wide")
        )
    }

    /// The node's shape with its name.
    pub(crate) fn node(&self) -> Html {
        html! { <>{ node_shape(self.shape, self.place.radius) }{ self.label.name(self.shape, self.place) }</> }
    }

    /// The role and the term. Screen readers get them from the node.
    pub(crate) fn texts(&self) -> Html {
        self.label.details(self.look)
    }

    /// What lies behind the node, in the colour of its role.
    pub(crate) fn background(&self) -> Html {
        let area = self.around_node(self.place.area);
        let d = AttrValue::from(outline(area, self.place));
        let line = match self.place.corners {
            Corners::Upper => Some(format!(
                "M{} {}h{}",
                px(area.x),
                px(area.bottom()),
                px(area.width)
            )),
            Corners::Left => Some(format!(
                "M{} {}v{}",
                px(area.right()),
                px(area.y),
                px(area.height)
            )),
            Corners::All => None,
        };
        html! {
            <g aria-hidden="true">
                if line.is_none() { <path class="head-card" d={&d} /> }
                <path class="head-fill" d={&d} />
                if let Some(crash) = self.crash { <path class="draining" data-movement={crash.0.to_string()} d={&d} /> }
                if line.is_some() { <path class="card-line" d={line} /> }
            </g>
        }
    }

    /// The button that opens the menu. Keyboard users open it from the node itself.
    pub(crate) fn menu_button(&self, onclick: Callback<MouseEvent>) -> Option<Html> {
        let id = self.look.node;
        let area = self.around_node(self.place.menu_button?);
        let middle = area.middle();
        let side = area.width.min(area.height);
        let body = Area::around(
            middle,
            area.width - 2.0 * BUTTON_INSET_PX,
            side - 2.0 * BUTTON_INSET_PX,
        );
        Some(html! {
            <g class="head-dots" data-testid={format!("more-{}", id.number())} aria-hidden="true" {onclick}>
                <rect class="reach" x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} />
                <rect class="dots-body" x={px(body.x)} y={px(body.y)} width={px(body.width)} height={px(body.height)} rx="6" />
                { drawn_icon(LuEllipsis, (middle.x, middle.y), DOTS_SHARE * side) }
            </g>
        })
    }

    /// An area of the view, measured from the centre of the node.
    fn around_node(&self, area: Area) -> Area {
        let center = self.place.center;
        Area {
            x: area.x - center.x,
            y: area.y - center.y,
            ..area
        }
    }
}

/// A square head around the origin that has only a shape and a name, for a node that is no part of a run.
pub(crate) fn small_head(name: &str, state: DisplayState, side: f64) -> Html {
    let area = Area::around(Point::default(), side, side);
    let radius = SMALL_RADIUS_SHARE * side;
    html! {
        <g class={classes!("card-head", "small-head", state.name())}>
            { rect("head-card", area) }{ rect("head-fill", area) }{ node_shape(state, radius) }
            if !name.is_empty() {
                <text class="badge-name" font-size={px(radius)} y={px(name_height(state, radius))} dy="0.36em">{ name }</text>
            }
        </g>
    }
}

/// The node whose head contains an element.
pub(crate) fn node_of_head(element: &Element) -> Option<NodeId> {
    let head = element.closest("[data-head]").ok()??;
    NodeId::new(head.get_attribute("data-head")?.parse().ok()?)
}

/// A rectangle whose outer corners are as round as those of its card.
fn outline(area: Area, place: &HeadPlace) -> String {
    let round = place.rounding.min(area.width / 2.0);
    // The radii go clockwise from the upper left.
    let [a, b, c, d] = match place.corners {
        Corners::Upper => [round, round, 0.0, 0.0],
        Corners::Left => [round, 0.0, 0.0, round],
        Corners::All => [round; 4],
    };
    let arc = |radius: f64, x: f64, y: f64| format!("A{radius:.1} {radius:.1} 0 0 1 {x:.1} {y:.1}");
    let Area {
        x: left, y: top, ..
    } = area;
    let right = area.right();
    let bottom = area.bottom();
    format!(
        "M{left:.1} {:.1}{}H{:.1}{}V{:.1}{}H{:.1}{}z",
        top + a,
        arc(a, left + a, top),
        right - b,
        arc(b, right, top + b),
        bottom - c,
        arc(c, right - c, bottom),
        left + d,
        arc(d, left, bottom - d)
    )
}
