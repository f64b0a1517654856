//! Draws a message as an arrow. A request is filled, and a reply is hollow.

use glassraft_component::component;
use glassraft_world::EventId;
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag};
use crate::session::use_view;
use crate::texts::{flights, phrase};
use crate::ui::cluster::views::message_button::MessageButton;
use crate::ui::cluster::views::node_and_message_shapes::flag_sign;
use crate::ui::cluster::views::slots::Slot;
use crate::ui::shared::widgets::px;
use crate::words;

use super::arrows::{Arrow, FLAG_EM, TIP_EM};
use super::message_label::Look;

/// The font size at which a heartbeat and the sign of a flag have a scale of 1.
pub(super) const UNSCALED_FONT_PX: f64 = 12.5;

/// What the user can do with messages.
#[derive(Clone, PartialEq)]
pub(super) struct Controls {
    pub(super) on_point: Callback<Option<EventId>>,
    pub(super) open_menu: Callback<MenuTarget>,
}

/// The outline and the contents of an arrow around the origin.
#[derive(Clone, PartialEq)]
pub(super) struct Shape {
    pub(super) look: Look,
    pub(super) is_reply: bool,
    pub(super) heads_right: bool,
    pub(super) text: String,
    pub(super) flag: Option<MessageFlag>,
    pub(super) width: f64,
    pub(super) height: f64,
    pub(super) font: f64,
}

impl Shape {
    fn of(arrow: &Arrow<'_>, font: f64) -> Self {
        let foremost = arrow.travellers[0];
        Self {
            look: arrow.look(),
            is_reply: foremost.message.packet.kind.is_response(),
            heads_right: arrow.heads_right,
            text: arrow.text.clone(),
            flag: arrow.flag,
            width: arrow.area.width,
            height: arrow.area.height,
            font,
        }
    }

    pub(super) fn classes(&self) -> Classes {
        classes!(
            "on-wire",
            self.look.class(),
            self.is_reply.then_some("reply")
        )
    }

    pub(super) fn draw(&self) -> Html {
        let ahead = if self.heads_right { 1.0 } else { -1.0 };
        let tip = ahead * self.width / 2.0;
        let shoulder = tip - ahead * TIP_EM * self.font;
        let half = self.height / 2.0;
        let d = format!(
            "M{tip:.1} 0L{shoulder:.1} {half:.1}H{:.1}V{:.1}H{shoulder:.1}z",
            -tip, -half
        );
        // The sign of a flag is at the tail, and the text stands between it and the tip.
        let flag_width = self.flag.map_or(0.0, |_| FLAG_EM * self.font);
        let text_x = ahead * (flag_width - 0.7 * TIP_EM * self.font) / 2.0;
        let flag_x = ahead * 0.62 * flag_width - tip;
        html! {
            <>
                <path class="arrow-body" {d} />
                if let Some(flag) = self.flag {
                    <g class="flag" transform={format!("translate({flag_x:.1} 0) scale({:.2})", self.font / UNSCALED_FONT_PX)}>
                        { flag_sign(flag) }
                    </g>
                }
                if !self.text.is_empty() { <text x={px(text_x)} dy="0.36em" font-size={px(self.font)}>{ &self.text }</text> }
            </>
        }
    }
}

/// An arrow in its place. Only one whose message is not delivered yet takes clicks.
pub(super) fn arrow(slot: Slot, arrow: &Arrow<'_>, font: f64, controls: Option<&Controls>) -> Html {
    let foremost = arrow.travellers[0];
    let message = &foremost.message;
    let shape = Shape::of(arrow, font);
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
