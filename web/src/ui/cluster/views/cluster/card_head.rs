//! The head of a node's card, which its role fills. A click on the node's shape crashes or restarts it, and one on the rest of the head
//! opens its menu.

use glassraft_base::{NodeId, Role};
use icondata_lu::{LuEllipsis, LuEllipsisVertical};
use yew::prelude::*;

use crate::model::DisplayState;
use crate::ui::cluster::views::appearance::NodeAppearance;
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::node_and_message_shapes::{Crown, crowned_shape};
use crate::ui::shared::widgets::{drawn_icon, px};

use super::layout::Layout;
use super::measures::{Details, corner};
use super::node_label::{DOTS_RADII, NodeLabel};

/// The size of the three dots in a narrow card.
const SMALL_DOTS_PX: f64 = 12.0;

/// The corners of a diamond reach further than the other shapes, so it is drawn smaller.
const DIAMOND_SHARE: f64 = 0.91;

/// The parts of a head, each drawn around the centre of its node.
pub(super) struct CardHead<'a> {
    pub(super) look: &'a NodeAppearance,
    /// The state whose shape the node has, which a lesson may keep from showing its role.
    pub(super) shape: DisplayState,
    pub(super) label: &'a NodeLabel,
    pub(super) layout: &'a Layout,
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

    /// The role and the term, which follow the node so that a style can replace them while it is pointed at. Screen readers get them from
    /// the node.
    pub(super) fn texts(&self, onclick: Option<Callback<MouseEvent>>) -> Html {
        html! {
            <g class={classes!("head-texts", onclick.is_some().then_some("opens-menu"))} aria-hidden="true" {onclick}>
                { self.label.details(self.look) }
            </g>
        }
    }

    /// What lies behind the node: the colour of its role, and the sign of its menu.
    pub(super) fn background(&self, onclick: Option<Callback<MouseEvent>>) -> Option<Html> {
        let id = self.look.node;
        let center = self.layout.center(id.index())?;
        let head = self.layout.head(id.index())?;
        let area = Area {
            x: head.x - center.x,
            y: head.y - center.y,
            ..head
        };
        let dots = onclick.is_some().then(|| self.dots(id, area));
        Some(html! {
            <g class={classes!("head-area", onclick.is_some().then_some("opens-menu"))} aria-hidden="true" {onclick}>
                <path class="head-fill" d={outline(area)} />
                <path class="card-line" d={format!("M{} {}h{}", px(area.x), px(area.bottom()), px(area.width))} />
                { dots }
            </g>
        })
    }

    /// The sign that the head opens a menu. It ends the line of the term, or stands in the corner of a narrow card.
    fn dots(&self, id: NodeId, head: Area) -> Html {
        let (icon, size, y) = match self.layout.measures.details {
            Details::Beside => (
                LuEllipsis,
                DOTS_RADII * self.layout.measures.radius,
                head.bottom() - head.height / 3.0,
            ),
            _ => (
                LuEllipsisVertical,
                SMALL_DOTS_PX,
                head.y + 0.8 * SMALL_DOTS_PX,
            ),
        };
        let middle = Point::new(head.right() - 0.62 * size, y);
        html! {
            <g class="head-dots" data-testid={format!("more-{}", id.number())}>
                <circle class="reach" cx={px(middle.x)} cy={px(middle.y)} r={px(size / 2.0)} />
                { drawn_icon(icon, (middle.x, middle.y), 0.85 * size) }
            </g>
        }
    }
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
