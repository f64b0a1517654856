//! The label with which a lesson lets the learner make its next step happen.

use glassraft_component::component;
use glassraft_lessons::lesson::{Invitation, StudentAction};
use yew::prelude::*;

use crate::browser;
use crate::session::{SessionCommand, View, use_store, use_view};
use crate::texts::{lesson_texts, systems};
use crate::ui::cluster::views::geometry::Area;

use super::node_hint::{FreePlaces, HintRoom, node_hint};

#[derive(PartialEq, Properties)]
pub(crate) struct InvitationLabelProps {
    pub(crate) room: HintRoom,
    /// The free area below the invited node, if there is one.
    #[prop_or_default]
    pub(crate) below: Option<Area>,
}

#[component]
pub(crate) fn InvitationLabel(props: &InvitationLabelProps) -> Html {
    let store = use_store();
    let offered = use_view(|view| {
        shown_invitation(view).map(|invitation| (invitation.node, lines(invitation)))
    });
    let free = FreePlaces {
        below: props.below,
        above: true,
    };
    let label = offered.and_then(|(node, [what, why])| {
        let hint = node_hint(&props.room, node, [&what, &why], free)?;
        // The store turns a click on an invited node into what the invitation says.
        let accept = store.on(move |()| SessionCommand::ToggleNode(node));
        let onclick = accept.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                event.stop_propagation();
                accept.emit(());
            }
        };
        Some(html! {
            <g class="invitation" role="button" tabindex="0" data-testid="invitation" data-node={node.number().to_string()}
                {onclick} {onkeydown}>
                { hint }
            </g>
        })
    });
    html! { <g>{ label }</g> }
}

/// The lesson's invitation, which appears only once its question has a guess.
pub(crate) fn shown_invitation(view: &View) -> Option<Invitation> {
    if view.throttled.lesson.as_ref()?.needs_guess() {
        return None;
    }
    view.invitation()
}

fn lines(
    Invitation {
        student_action,
        node,
    }: Invitation,
) -> [String; 2] {
    let click = if browser::is_touch_screen() {
        lesson_texts::tap_node(node).text()
    } else {
        lesson_texts::click_node(node).text()
    };
    let to_node = lesson_texts::to_node(node).text();
    match student_action {
        StudentAction::Crash => [click, systems::it_crashes().to_owned()],
        StudentAction::Restart => [click, lesson_texts::it_restarts().to_owned()],
        StudentAction::PowerFailure => [
            lesson_texts::cut_power().to_owned(),
            lesson_texts::to_all().to_owned(),
        ],
        StudentAction::Write => [lesson_texts::send_write().to_owned(), to_node],
        StudentAction::Read => [lesson_texts::send_read().to_owned(), to_node],
        StudentAction::HandOver => [lesson_texts::hand_over().to_owned(), to_node],
    }
}
