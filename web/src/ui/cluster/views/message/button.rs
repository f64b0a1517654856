//! A message as a control, whatever it looks like: its name for screen readers, and what the pointer and the keys do there.

use glassraft_world::{EventId, LossReason, MessageKind, Packet};
use yew::prelude::*;

use crate::model::{MenuTarget, MessageFlag};
use crate::texts::{self, Phrase, phrase};
use crate::words;

use crate::ui::cluster::views::messages_in_flight::MovingMessage;

use super::label::Look;

/// What stays the same while a message moves.
#[derive(Clone, PartialEq)]
pub(crate) struct MessageButton {
    pub(crate) sent: EventId,
    pub(crate) packet: Packet,
    pub(crate) flag: Option<MessageFlag>,
    pub(crate) lost: Option<LossReason>,
    is_notable: bool,
    is_waiting: bool,
    /// The menu that a click opens; `None` for a message that is lost.
    pub(crate) menu: Option<MenuTarget>,
    /// Called with the message while it is under the pointer or has the focus.
    on_point: Callback<Option<EventId>>,
    open_menu: Callback<MenuTarget>,
}

impl MessageButton {
    pub(in crate::ui::cluster::views) fn new(
        message: &MovingMessage,
        on_point: Callback<Option<EventId>>,
        open_menu: Callback<MenuTarget>,
    ) -> Self {
        let is_under_way = message.lost.is_none();
        Self {
            sent: message.sent,
            packet: message.packet,
            flag: message.flag,
            lost: message.lost,
            is_notable: message.is_notable(),
            is_waiting: message.is_waiting,
            menu: is_under_way.then_some(MenuTarget::Message(message.sent)),
            on_point,
            open_menu,
        }
    }

    /// Draws the button around its content. Screen readers skip one of the class `routine` while it moves.
    pub(crate) fn draw(
        &self,
        name: Phrase,
        class: Classes,
        is_paused: bool,
        content: Html,
    ) -> Html {
        let sent = self.sent;
        let show = self.on_point.reform(move |()| Some(sent));
        let hide = self.on_point.reform(|()| None);
        let open = match self.menu {
            Some(target) => self.open_menu.reform(move |()| target),
            None => Callback::noop(),
        };
        let is_hidden = !is_paused && class.contains("routine");
        // Keyboard users can only reach messages that do not move.
        let tabindex = if is_paused { "0" } else { "-1" };
        let protocol = (self.packet.label != 0).then_some("outside-raft");
        html! {
            <g class={classes!("message", class, protocol, self.lost.map(|_| "lost"))} {tabindex} role="button"
                data-testid={format!("message-{}", sent.0)} data-flag={self.flag.map(MessageFlag::name)}
                aria-label={self.with_state(name).text()} aria-hidden={is_hidden.then_some("true")}
                onclick={open.reform(|_: MouseEvent| ())} onkeydown={on_activation(open)}
                onpointermove={show.reform(|_: PointerEvent| ())} onpointerleave={hide.reform(|_: PointerEvent| ())}
                onfocus={show.reform(|_: FocusEvent| ())} onblur={hide.reform(|_: FocusEvent| ())}>
                { content }
            </g>
        }
    }

    /// The classes of the message if it is drawn without a label.
    pub(crate) fn quiet_classes(&self) -> Classes {
        let kind = self.packet.kind;
        let look = match kind {
            _ if !self.is_notable => Look::Heartbeat,
            _ if kind.is_vote() || kind == MessageKind::VoteRequest => Look::Vote,
            _ => Look::Mixed,
        };
        classes!(
            "routine",
            look.class(),
            kind.is_response().then_some("reply")
        )
    }

    /// Adds to the name of the message what is happening to it.
    fn with_state(&self, name: Phrase) -> Phrase {
        let state = match (self.lost, self.flag) {
            (Some(reason), _) => words::views::lost(reason),
            (None, Some(flag)) => words::views::flag(flag),
            (None, None) if self.is_waiting => texts::flights::waiting(),
            (None, None) => return name,
        };
        phrase!(texts::flights::WithState, message = name, state)
    }
}

/// Calls back for the keys that open the menu of a message or a wire.
pub(crate) fn on_activation(open: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " " | "ContextMenu") {
            event.prevent_default();
            event.stop_propagation();
            open.emit(());
        }
    })
}
