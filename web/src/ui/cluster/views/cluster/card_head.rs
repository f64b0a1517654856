//! The head of a node's card, which its role fills. A click anywhere on it crashes or restarts the node, except on the button that opens
//! the node's menu.

use glassraft_base::{NodeId, Role};
use glassraft_world::EventId;
use icondata_lu::LuEllipsis;
use web_sys::Element;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::appearance::NodeAppearance;
use crate::ui::cluster::views::geometry::Area;
use crate::ui::cluster::views::node_and_message_shapes::{Crown, crowned_shape};
use crate::ui::shared::widgets::{drawn_icon, px};

use super::layout::Layout;
use super::measures::{Details, corner};
use super::node_label::NodeLabel;

/// The space between the outline of the menu's button and the edge of the area that takes its clicks.
const BUTTON_INSET_PX: f64 = 3.0;

/// The size of the three dots, as a part of the button's shorter side.
const DOTS_SHARE: f64 = 0.58;

/// The corners of a diamond reach further than the other shapes, so it is drawn smaller.
const DIAMOND_SHARE: f64 = 0.91;

/// The parts of a head, each drawn around the centre of its node.
pub(super) struct CardHead<'a> {
    pub(super) look: &'a NodeAppearance,
    /// The state whose shape the node has, which a lesson may keep from showing its role.
    pub(super) shape: DisplayState,
    pub(super) label: &'a NodeLabel,
    pub(super) layout: &'a Layout,
    /// The event in which the node has just crashed.
    pub(super) crash: Option<EventId>,
}

impl CardHead<'_> {
    /// The classes of the group that contains all parts.
    pub(super) fn classes(&self) -> Classes {
        classes!(
            "card-head",
            self.shape.name(),
            self.look.outdated.then_some("outdated"),
            (self.layout.measures.details == Details::Beside).then_some("wide")
        )
    }

    /// The node's shape with its name.
    pub(super) fn node(&self) -> Html {
        let measures = &self.layout.measures;
        let has_crown = matches!(
            self.shape,
            DisplayState::Up(Role::Leader) | DisplayState::Paused(Role::Leader)
        );
        let radius = match self.shape {
            DisplayState::Up(Role::Candidate | Role::PreCandidate) => {
                DIAMOND_SHARE * measures.radius
            }
            _ => measures.radius,
        };
        html! { <>{ crowned_shape(self.shape, radius, Crown::Inside) }{ self.label.name(has_crown, measures) }</> }
    }

    /// The role and the term. Screen readers get them from the node.
    pub(super) fn texts(&self) -> Html {
        self.label.details(self.look)
    }

    /// What lies behind the node, in the colour of its role.
    pub(super) fn background(&self) -> Option<Html> {
        let area = self.around_node(self.layout.head(self.look.node.index())?)?;
        Some(html! {
            <g aria-hidden="true">
                <path class="head-fill" d={outline(area)} />
                if let Some(crash) = self.crash { <path class="draining" data-movement={crash.0.to_string()} d={outline(area)} /> }
                <path class="card-line" d={format!("M{} {}h{}", px(area.x), px(area.bottom()), px(area.width))} />
            </g>
        })
    }

    /// The button that opens the menu. Keyboard users open it from the node itself.
    pub(super) fn menu_button(&self, onclick: Callback<MouseEvent>) -> Option<Html> {
        let id = self.look.node;
        let area = self.around_node(self.layout.menu_button(id.index())?)?;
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
    fn around_node(&self, area: Area) -> Option<Area> {
        let center = self.layout.center(self.look.node.index())?;
        Some(Area {
            x: area.x - center.x,
            y: area.y - center.y,
            ..area
        })
    }
}

/// The node whose head contains an element.
pub(super) fn node_of_head(element: &Element) -> Option<NodeId> {
    let head = element.closest("[data-head]").ok()??;
    NodeId::new(head.get_attribute("data-head")?.parse().ok()?)
}

/// A rectangle whose upper corners are as round as those of its card.
fn outline(area: Area) -> String {
    let radius = corner(area.width).min(area.width / 2.0);
    let side = area.height - radius;
    let top = area.width - 2.0 * radius;
    let arc = format!("a{radius:.1} {radius:.1} 0 0 1 {radius:.1}");
    format!(
        "M{:.1} {:.1}v{:.1}{arc} {:.1}h{top:.1}{arc} {radius:.1}v{side:.1}z",
        area.x,
        area.bottom(),
        -side,
        -radius
    )
}
