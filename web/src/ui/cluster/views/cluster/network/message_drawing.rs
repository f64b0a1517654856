//! Draws the arrows on the wires, and makes them buttons.

use glassraft_component::component;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag};
use crate::session::use_view;
use crate::texts::{flights, phrase};
use crate::ui::cluster::views::message::{MessageButton, Shape};

use crate::ui::cluster::views::slots::Slot;

use crate::words;

use super::arrows::Arrow;

/// What the user can do with messages.
#[derive(Clone, PartialEq)]
pub(super) struct Controls {
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<MenuTarget>,
}

fn shape_of(arrow: &Arrow<'_>, font: f64) -> Shape {
    Shape {
        look: arrow.look(),
        is_reply: arrow.travellers[0].message.packet.kind.is_response(),
        heads_right: arrow.heads_right,
        text: arrow.text.clone(),
        flag: arrow.flag,
        width: arrow.area.width,
        height: arrow.area.height,
        font,
    }
}

/// An arrow in its place. Only one whose message is not delivered yet takes clicks.
pub(super) fn arrow(slot: Slot, arrow: &Arrow<'_>, font: f64, controls: Option<&Controls>) -> Html {
    let foremost = arrow.travellers[0];
    let message = &foremost.message;
    let shape = shape_of(arrow, font);
    let drawn = match controls {
        Some(controls) if !foremost.has_arrived => {
            let mut button = MessageButton::new(
                message,
                controls.on_point.clone(),
                controls.open_menu.clone(),
            );
            let merged = Vec::from_iter(arrow.travellers[1..].iter().map(|it| it.message.sent));
            if !merged.is_empty() {
                button.menu = Some(MenuTarget::Messages(message.packet.from, message.packet.to));
            }
            html! { <ArrowButton {button} {shape} {merged} is_waiting={message.is_waiting} /> }
        }
        _ => {
            let route = format!(
                "{}-{}",
                message.packet.from.number(),
                message.packet.to.number()
            );
            html! { <g class={classes!("arrived", shape.classes())} data-testid="arrived" data-route={route}>{ shape.draw() }</g> }
        }
    };
    let middle = arrow.area.middle();
    html! { <g key={slot.key()} transform={format!("translate({:.1} {:.1})", middle.x, middle.y)}>{ drawn }</g> }
}

#[derive(PartialEq, Properties)]
struct ArrowButtonProps {
    button: MessageButton,
    shape: Shape,
    /// The further messages for which the arrow stands.
    merged: Vec<EventId>,
    is_waiting: bool,
}

/// An arrow is rendered once, and then only moved.
#[component]
fn ArrowButton(props: &ArrowButtonProps) -> Html {
    let ArrowButtonProps {
        button,
        shape,
        merged,
        ..
    } = props;
    let (voice, is_paused) = use_view(|view| (view.voice, !view.playing));
    let message = match merged.len() {
        0 => words::views::message_name(voice, &button.packet),
        more => words::views::from_to(&flights::several(more + 1).text(), &button.packet),
    };
    // A user of voice control says the visible label, so the accessible name has to include it.
    let name = if message.text().starts_with(&shape.text) {
        message
    } else {
        phrase!(flights::WithLabel, label = &shape.text, message)
    };
    let is_doomed = button.flag == Some(MessageFlag::Doomed);
    let class = classes!(
        shape.classes(),
        is_doomed.then_some("doomed"),
        props.is_waiting.then_some("waiting")
    );
    let others = Vec::from_iter(merged.iter().map(|sent| sent.0.to_string()));
    let falls = button.lost.map(|_| button.sent.0.to_string());
    let content = html! { <g data-merged={(!others.is_empty()).then(|| others.join(" "))} data-movement={falls}>{ shape.draw() }</g> };
    button.draw(name, class, is_paused, content)
}
