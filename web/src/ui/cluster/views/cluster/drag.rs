//! Dragging a node away from the others cuts it off, and dragging it to another side of a partition moves it there.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_lessons::sides::move_node;
use glassraft_world::Action;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::window;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::browser::{self, Size};
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{self, Phrase, list, phrase};
use crate::ui::cluster::menu::{companions, is_allowed};
use crate::ui::cluster::views::display::drawn_size;
use crate::ui::cluster::views::geometry::Point;
use crate::ui::cluster::views::head::node_of_head;
use crate::ui::shared::widgets::px;

use super::layout::Layout;

/// A pointer that moves less than this has clicked.
const SLACK_PX: f64 = 8.0;

/// A node is away from the others once it is so many radii from each of them, and from its own place.
const AWAY: f64 = 1.8;

#[derive(PartialEq, Properties)]
pub(in crate::ui::cluster::views) struct DragProps {
    pub(in crate::ui::cluster::views) layout: Rc<Layout>,
    /// The element around the picture.
    pub(in crate::ui::cluster::views) picture: NodeRef,
    /// Called at a drop with the nodes, in the order that their sides are to have.
    pub(in crate::ui::cluster::views) on_order: Callback<Vec<NodeId>>,
}

#[derive(Clone, Copy, PartialEq)]
enum Gesture {
    Idle,
    /// A pointer went down on a node at this point.
    Pressed(NodeId, Point),
    /// The dragged node is now at this point.
    Dragging(NodeId, Point),
    /// The click that follows a drag must not crash the node.
    Ended,
}

/// What a drop would do.
#[derive(Clone, PartialEq)]
struct Outcome {
    actions: Vec<Action>,
    text: String,
    /// The side that the node joins.
    side: Option<usize>,
}

fn distance(one: Point, other: Point) -> f64 {
    (one.x - other.x).hypot(one.y - other.y)
}

fn outcome(view: &View, layout: &Layout, node: NodeId, at: Point) -> Outcome {
    let frame = &view.frame;
    let side_of = |of: NodeId| layout.columns.get(of.index())?.side;
    let below = layout.sides.iter().position(|area| {
        (area.x..area.right()).contains(&at.x) && (area.y..area.bottom()).contains(&at.y)
    });
    let side = if below != side_of(node) { below } else { None };
    let host = frame
        .nodes
        .iter()
        .find(|other| side.is_some() && side_of(other.node) == side);
    let mut centers = frame
        .nodes
        .iter()
        .filter_map(|other| layout.center(other.node.index()));
    let is_away = centers.all(|center| distance(center, at) > AWAY * layout.measures.radius);
    let others = host.map_or(Vec::new(), |host| companions(frame, node, host.node));
    let mut actions = move_node(frame, node, &others);
    actions.retain(|_| is_away || host.is_some());
    let said: Phrase = match actions[..] {
        [] if layout.sides.is_empty() => texts::views::drag_away(node),
        [] => texts::views::drag_across(node),
        _ if !is_allowed(view, &actions) => {
            actions.clear();
            texts::views::drop_forbidden().into()
        }
        [Action::Heal] => texts::views::drop_heals().into(),
        _ if others.is_empty() => texts::views::drop_cuts(node),
        _ => phrase!(
            texts::views::DropJoins,
            node,
            others = list(others.iter().copied())
        ),
    };
    Outcome {
        side: if actions.is_empty() { None } else { side },
        actions,
        text: said.text(),
    }
}

/// The nodes in the order of their sides after a drop. The sides stay where they are, and a node that is left `alone`
/// stands where it was dropped.
fn order(layout: &Layout, node: NodeId, alone: Option<Point>) -> Vec<NodeId> {
    let is_upright = layout.is_stacked() && !layout.sides.is_empty();
    let along = |point: Point| if is_upright { point.y } else { point.x };
    let count = u8::try_from(layout.columns.len()).unwrap_or(0);
    let others = || NodeId::first(count).filter(|other| *other != node);
    let side_of = |of: NodeId| layout.columns[of.index()].side;
    let middle = |of: NodeId| {
        let side = others().filter(|other| side_of(*other) == side_of(of));
        let places: Vec<f64> = side
            .filter_map(|other| layout.center(other.index()))
            .map(along)
            .collect();
        places.iter().sum::<f64>() / places.len() as f64
    };
    let mut placed: Vec<_> = others().map(|other| (middle(other), other)).collect();
    placed.extend(alone.map(|at| (along(at), node)));
    placed.sort_by(|one, other| one.0.total_cmp(&other.0));
    placed.into_iter().map(|(_, each)| each).collect()
}

/// The node of the picture at which an event is aimed, if it hits this part of the node's head.
fn node_at(event: &Event, picture: &Element, part: &str) -> Option<NodeId> {
    let target = event.target_dyn_into::<Element>()?;
    let hit = target.closest(part).ok()??;
    if !picture.contains(Some(&hit)) {
        return None;
    }
    node_of_head(&hit)
}

/// The gesture after an event. Events that belong to a drag reach nothing else.
fn advance(gesture: Gesture, event: &Event, picture: &Element) -> Gesture {
    let pointer = event.dyn_ref::<PointerEvent>();
    let point = || {
        let room = picture.get_bounding_client_rect();
        let width = room.width();
        let height = room.height();
        // A picture that is scaled down is centred in its room.
        let drawn = drawn_size(Size { width, height });
        let scale = (width / drawn.width).min(height / drawn.height);
        pointer.map_or(Point::default(), |at| Point {
            x: (f64::from(at.client_x()) - room.left() - width / 2.0) / scale + drawn.width / 2.0,
            y: (f64::from(at.client_y()) - room.top() - height / 2.0) / scale + drawn.height / 2.0,
        })
    };
    let swallow = |next: Gesture| {
        event.prevent_default();
        event.stop_immediate_propagation();
        next
    };
    let is_escape = || {
        event
            .dyn_ref::<KeyboardEvent>()
            .is_some_and(|key| key.key() == "Escape")
    };
    match (event.type_().as_str(), gesture) {
        // Only the shape starts a drag, so that a finger can scroll from the rest of the head, and an unsteady click cuts nothing off.
        ("pointerdown", _) => node_at(event, picture, ".node")
            .filter(|_| pointer.is_some_and(|down| down.is_primary() && down.button() == 0))
            .map_or(Gesture::Idle, |node| Gesture::Pressed(node, point())),
        ("pointermove", Gesture::Pressed(_, start)) if distance(start, point()) < SLACK_PX => {
            gesture
        }
        ("pointermove", Gesture::Pressed(node, _) | Gesture::Dragging(node, _)) => {
            Gesture::Dragging(node, point())
        }
        // The page must not scroll under the finger.
        ("touchmove", Gesture::Dragging(..)) => swallow(gesture),
        ("keydown", Gesture::Dragging(..)) if is_escape() => swallow(Gesture::Ended),
        ("pointerup" | "pointercancel" | "contextmenu", Gesture::Dragging(..)) => Gesture::Ended,
        ("pointerup" | "pointercancel" | "contextmenu", Gesture::Pressed(..)) => Gesture::Idle,
        ("click", Gesture::Ended) if node_at(event, picture, ".card-head").is_some() => {
            swallow(Gesture::Idle)
        }
        _ => gesture,
    }
}

/// Follows the pointer, and says during a drag what a drop will do.
#[component]
pub(in crate::ui::cluster::views) fn Drag(props: &DragProps) -> Html {
    let DragProps {
        layout,
        picture,
        on_order,
    } = props;
    let store = use_store();
    let update = use_force_update();
    let state = use_mut_ref(|| Gesture::Idle);
    let shown = *state.borrow();
    use_effect_with(
        (Rc::clone(layout), picture.clone(), on_order.clone()),
        move |(layout, picture, on_order)| {
            let listeners = picture.cast::<Element>().map(|element| {
                let layout = Rc::clone(layout);
                let around = element.clone();
                let on_order = on_order.clone();
                let follow = move |event: &Event| {
                    let before = state.replace_with(|gesture| advance(*gesture, event, &around));
                    if before != *state.borrow() {
                        update.force_update();
                    }
                    // If the node kept the focus, the next key press would bring up its hint about what a click does.
                    if matches!(before, Gesture::Pressed(..) | Gesture::Dragging(..))
                        && event.type_() == "pointerup"
                    {
                        browser::blur();
                    }
                    if let Gesture::Dragging(node, at) = before
                        && event.type_() == "pointerup"
                    {
                        let Outcome { actions, side, .. } =
                            outcome(&store.view(), &layout, node, at);
                        if !actions.is_empty() {
                            on_order.emit(order(&layout, node, side.is_none().then_some(at)));
                            store.send(SessionCommand::Act(actions));
                        }
                    }
                };
                let options = EventListenerOptions {
                    phase: EventListenerPhase::Capture,
                    passive: false,
                };
                let everywhere = [
                    "pointerdown",
                    "pointermove",
                    "pointerup",
                    "pointercancel",
                    "contextmenu",
                    "keydown",
                    "click",
                ]
                .map(|name| {
                    EventListener::new_with_options(&window(), name, options, follow.clone())
                });
                (
                    everywhere,
                    EventListener::new_with_options(&element, "touchmove", options, follow),
                )
            });
            move || drop(listeners)
        },
    );
    let own_layout = Rc::clone(layout);
    let dragged = use_view(move |view| match shown {
        Gesture::Dragging(node, at) if view.frame.nodes.len() > 1 => {
            Some((node, at, outcome(view, &own_layout, node, at)))
        }
        _ => None,
    });
    let Some((
        node,
        at,
        Outcome {
            actions,
            text,
            side,
        },
    )) = dragged
    else {
        return html! { <div /> };
    };
    let size = layout.size;
    let radius = layout.measures.radius * 0.8;
    let inside = |place: f64, end: f64| px(place.min(end - radius).max(radius));
    let x = inside(at.x, size.width);
    let y = inside(at.y, size.height);
    let effect = (!actions.is_empty()).then_some(if side.is_some() { "joins" } else { "cuts" });
    html! {
        <div class={classes!("drag", effect, (at.y > size.height * 0.7).then_some("low"))}>
            <svg width={px(size.width)} height={px(size.height)} aria-hidden="true">
                if let Some(area) = side.map(|joined| layout.sides[joined]) {
                    <rect x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx="16" />
                }
                <circle cx={x.clone()} cy={y.clone()} r={px(radius)} />
                <text class="name" {x} {y} dy="0.36em" font-size={px((radius * 0.7).max(layout.measures.least))}>{ node.to_string() }</text>
            </svg>
            <p role="status" data-testid="drop">{ text }</p>
        </div>
    }
}
