//! The messages without a label: heartbeats, their replies, and messages that do not matter now. Each is a small arrowhead that
//! follows its whole wire, beneath the other messages.

use std::rc::Rc;

use glassraft_component::component;
use yew::prelude::*;

use crate::model::LinkFault;
use crate::session::use_view;
use crate::ui::cluster::views::message::{MessageButton, UNSCALED_FONT_PX, arrowhead};
use crate::ui::cluster::views::messages_in_flight::MovingMessage;
use crate::ui::cluster::views::movement::{Movement, length, trimmed, use_movement};
use crate::ui::cluster::views::slots::use_slots;
use crate::ui::shared::widgets::px;
use crate::words;

use super::message_drawing::Controls;
use super::routing::HEARTBEAT_REACH_PX;
use super::wiring::Wiring;

/// The part of a wire at each end that a message without a label leaves to the arrowheads of those with one.
const ASIDE_MARGIN: f64 = 0.3;

#[derive(PartialEq, Properties)]
pub(super) struct HeartbeatsProps {
    pub(super) messages: Vec<MovingMessage>,
    pub(super) wiring: Rc<Wiring>,
    pub(super) font: f64,
    pub(super) controls: Controls,
}

#[component]
pub(super) fn Heartbeats(props: &HeartbeatsProps) -> Html {
    let with_movement = |message| Some((message, movement(message, &props.wiring)?));
    let drawn = Vec::from_iter(props.messages.iter().filter_map(with_movement));
    let slots = use_slots(drawn.iter().map(|(message, _)| message.sent).collect());
    let mut slotted = Vec::from_iter(slots.into_iter().zip(drawn));
    slotted.sort_by_key(|(slot, _)| *slot);
    let marks = slotted.into_iter().map(|(slot, (message, movement))| {
        let button = MessageButton::new(
            message,
            props.controls.on_point.clone(),
            props.controls.open_menu.clone(),
        );
        html! { <Heartbeat key={slot.key()} {movement} {button} font={props.font} /> }
    });
    html! { <g class="heartbeats">{ for marks }</g> }
}

/// How a message follows its wire; `None` if it is not drawn.
fn movement(message: &MovingMessage, wiring: &Wiring) -> Option<Movement> {
    let (place, is_outward) = wiring.wire_of(&message.packet)?;
    // The sign of a cut says more than the heartbeats that run into it.
    if wiring.wires[place].fault(is_outward) == Some(LinkFault::Cut) && !message.is_notable() {
        return None;
    }
    let mut way = trimmed(&wiring.routes.all[place].points, HEARTBEAT_REACH_PX);
    if message.is_aside {
        way = trimmed(&way, ASIDE_MARGIN * length(&way));
    }
    if !is_outward {
        way.reverse();
    }
    Some(Movement {
        way,
        passage: message.passage,
    })
}

#[derive(PartialEq, Properties)]
struct HeartbeatProps {
    movement: Movement,
    button: MessageButton,
    font: f64,
}

#[component]
fn Heartbeat(props: &HeartbeatProps) -> Html {
    let (element, transform) = use_movement(&props.movement);
    html! { <g ref={element} {transform}><QuietButton button={props.button.clone()} font={props.font} /></g> }
}

#[derive(PartialEq, Properties)]
struct QuietButtonProps {
    button: MessageButton,
    font: f64,
}

#[component]
fn QuietButton(props: &QuietButtonProps) -> Html {
    let button = &props.button;
    let (voice, is_paused) = use_view(|view| (view.voice, !view.playing));
    let content = html! {
        <><circle class="reach" r={px(HEARTBEAT_REACH_PX)} />{ arrowhead(props.font / UNSCALED_FONT_PX) }</>
    };
    button.draw(
        words::views::message_name(voice, &button.packet),
        button.quiet_classes(),
        is_paused,
        content,
    )
}
