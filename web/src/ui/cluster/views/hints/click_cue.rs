//! The label that says what a click would do to the node below the pointer. It stands outside the head, so that the role and the term
//! stay in sight.

use std::cell::Cell;
use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_component::component;
use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::session::use_view;
use crate::ui::cluster::views::appearance::display_state;
use crate::ui::cluster::views::head::node_of_head;
use crate::{browser, words};

use super::node_hint::{HintRoom, cue};

#[derive(PartialEq, Properties)]
pub(crate) struct ClickCueProps {
    pub(crate) room: HintRoom,
    /// The node that has a hint of its own.
    #[prop_or_default]
    pub(crate) hinted: Option<NodeId>,
}

#[component]
pub(crate) fn ClickCue(props: &ClickCueProps) -> Html {
    let group = use_node_ref();
    let pointed = use_state_eq(|| None::<NodeId>);
    use_effect_with((group.clone(), pointed.setter()), |(group, point)| {
        let picture = group
            .cast::<Element>()
            .and_then(|own| own.closest(".picture").ok()?);
        let listeners = picture.map(|picture| listen(&picture, point));
        move || drop(listeners)
    });
    // A hint or an invitation already says what a click does at its node.
    let node = pointed.filter(|node| Some(*node) != props.hinted);
    let text = use_view(move |view| {
        let node = node.filter(|node| view.invitation_at(*node).is_none())?;
        words::views::click_action(display_state(&view.frame, view.frame.node(node)?))
    });
    let label = node
        .zip(text)
        .and_then(|(node, text)| cue(&props.room, node, text));
    html! {
        <g ref={group}>if let Some(label) = label { <g class="click-cue" data-testid="click-cue" aria-hidden="true">{ label }</g> }</g>
    }
}

/// Follows the mouse and the keyboard's focus over the heads in a picture.
fn listen(picture: &Element, point: &UseStateSetter<Option<NodeId>>) -> [EventListener; 5] {
    // After a click, the user wants to see what follows, so its node gets no cue until the pointer has left it.
    let clicked = Rc::new(Cell::new(None));
    let on = |name: &'static str, choose: fn(&Event, &Cell<Option<NodeId>>) -> Option<NodeId>| {
        let clicked = Rc::clone(&clicked);
        let point = point.clone();
        EventListener::new(picture, name, move |event| {
            point.set(choose(event, &clicked));
        })
    };
    [
        on("pointerover", |event, clicked| {
            let node = target_node(event, ":not(.head-dots *)");
            // On a touch screen, a node would stay hovered after a tap.
            if node == clicked.get() || browser::is_touch_screen() {
                return None;
            }
            clicked.set(None);
            node
        }),
        on("pointerdown", |event, clicked| {
            clicked.set(target_node(event, "*"));
            None
        }),
        on("pointerleave", |_, clicked| {
            clicked.set(None);
            None
        }),
        on("focusin", |event, _| target_node(event, ":focus-visible")),
        on("focusout", |_, _| None),
    ]
}

/// The node on whose head an event has happened, provided that its target matches a selector.
fn target_node(event: &Event, selector: &str) -> Option<NodeId> {
    let target = event.target_dyn_into::<Element>()?;
    if target.matches(selector) != Ok(true) {
        return None;
    }
    node_of_head(&target)
}
