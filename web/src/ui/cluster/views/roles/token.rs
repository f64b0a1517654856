//! A node in the Roles view. It travels along the arrow that it takes, and a click crashes or restarts it.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::sides::{SideVoters, Sides};
use glassraft_run::Frame;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::browser::{Size, set_style};
use crate::model::MenuTarget;
use crate::session::{use_clock, use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::cluster::views::appearance::{NodeAppearance, role};
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::node_and_message_shapes::{cross, node_shape};
use crate::ui::cluster::views::node_controls::{NodeControls, UPPER_RIGHT, dots};
use crate::ui::cluster::views::text_width::text_em;
use crate::ui::cluster::views::timer_arc::{arc, passed};
use crate::ui::cluster::views::wrapped_text::line;
use crate::ui::shared::widgets::px;
use crate::words;

use super::layout::token_radius;

/// The smallest radius, in px, at which a token has room for the button of its menu.
const RADIUS_FOR_MENU: f64 = 18.0;

#[derive(PartialEq, Properties)]
pub(super) struct TokenProps {
    pub(super) node: NodeId,
    pub(super) cell: (Point, Size),
    /// The size of the diagram's letters, and the smallest that can be read.
    pub(super) fonts: (f64, f64),
    /// The event of the node's last transition, and the points of that arrow if it is drawn.
    pub(super) event: Option<EventId>,
    pub(super) way: Option<[Point; 4]>,
    pub(super) open_menu: Callback<MenuTarget>,
}

#[component]
pub(super) fn Token(props: &TokenProps) -> Html {
    let TokenProps {
        node: id,
        cell: (middle, cell),
        fonts: (font, least),
        event,
        way,
        ..
    } = *props;
    let store = use_store();
    let body = use_node_ref();
    let found = use_view(move |view| {
        Some(NodeAppearance::of(
            &view.throttled.frame,
            view.throttled.frame.node(id)?,
        ))
    });
    let timer = use_clock(move |view, clock| passed(view, clock, id));
    let side = use_view(move |view| has_majority_on_its_side(&view.throttled.frame, id));
    let small = (0.82 * font).max(least);
    let radius = token_radius(cell, font).max(0.8 * least);
    let has_term = cell.height >= 2.2 * radius + small;
    let at = Point::new(
        middle.x,
        middle.y - if has_term { 0.5 * small } else { 0.0 },
    );
    let (was_at, previous) = use_mut_ref(|| (at, event)).replace((at, event));
    let moving = body.clone();
    use_effect_with(event, move |_| {
        if previous < event
            && let Some(points) = way
        {
            let corners = [was_at]
                .into_iter()
                .chain(points)
                .chain([at])
                .map(|it| format!("{:.1} {:.1}", it.x - at.x, it.y - at.y));
            set_style(
                &moving,
                "offset-path",
                &format!("path('M{}')", Vec::from_iter(corners).join("L")),
            );
        }
    });
    let Some(look) = found else {
        return html! { <g /> };
    };
    let system = store.view().setup.system;
    let long = words::views::term(Voice::Technical, system, look.term);
    let term = if text_em(&long) * small <= 1.15 * cell.width {
        long
    } else {
        words::views::short_term(look.term)
    };
    let said = [
        format!("{id} {term}"),
        role(&look, Voice::Technical, system),
    ]
    .into_iter()
    .chain(words::views::click_hint(look.state).map(str::to_owned));
    let NodeControls {
        onclick,
        onkeydown,
        oncontextmenu,
        onmore,
    } = NodeControls::new(&store, id, &props.open_menu);
    html! {
        <g class={classes!("node", look.state_name())} tabindex="0" role="button" transform={format!("translate({:.1} {:.1})", at.x, at.y)}
            aria-label={texts::series(said).text()} data-testid={format!("node-{}", id.number())} data-role={look.state_name()}
            data-term={look.term.to_string()} {onclick} {onkeydown} {oncontextmenu}>
            // Changing the key restarts the animation.
            <g key={event.map_or(0, |it| it.0)} class="token" ref={body}>
                { for side.map(|has_majority| side_mark(has_majority, radius, small)) }
                { for timer.map(|part| arc(1.25 * radius, part)) }
                { node_shape(look.state, radius) }
                { line("name", &format!("{id} "), (0.0, 0.0), (0.75 * radius).max(least), f64::INFINITY) }
                if has_term {
                    { line("remark", &term, (0.0, 1.3 * radius + 0.6 * small), small, cell.width - 3.0) }
                }
                if radius >= RADIUS_FOR_MENU {
                    { dots(id, radius, UPPER_RIGHT, onmore) }
                }
            </g>
        </g>
    }
}

/// Whether a node's side of a partition has a majority; `None` unless the node is on a side.
fn has_majority_on_its_side(frame: &Frame, node: NodeId) -> Option<bool> {
    let Sides { groups, bridge } = Sides::of(frame);
    let side = groups.iter().find(|group| group.contains(&node))?;
    Some(SideVoters::of(frame, side, bridge).is_majority)
}

/// The background of a token during a partition, which matches that of its side in the Cluster view. A cross marks a minority.
fn side_mark(has_majority: bool, radius: f64, font: f64) -> Html {
    let corner = px(-1.32 * radius);
    let width = px(2.64 * radius);
    html! {
        <g class={classes!("side", has_majority.then_some("yes"))}>
            <rect class="side-area" x={corner.clone()} y={corner} width={width.clone()} height={width} rx="8" />
            if !has_majority {
                <g transform={format!("translate({0:.1} {0:.1})", -1.1 * radius)}>
                    <title>{ texts::roles::cut_off() }</title>{ cross(font / 16.0) }
                </g>
            }
        </g>
    }
}
