//! The line that explains why nothing happens in manual mode.

use glassraft_component::component;
use glassraft_world::orders::{Order, Setting};
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::paper;
use crate::ui::shared::widgets::{Button, Weight};
use crate::words;

/// The line about manual mode. It is hidden in a lesson, because the lesson tells the nodes what to do.
#[component]
pub(crate) fn ManualMode() -> Html {
    let store = use_store();
    let told = use_view(|view| {
        let is_free = view.throttled.lesson.is_none();
        if !is_free {
            return None;
        }
        words::paper::manual_mode(view.frame.raft_settings())
    });
    let may_leave = use_view(|view| view.allows("set"));
    let Some(told) = told else {
        return html! {};
    };
    let settings = [Setting::Timers(true), Setting::Sending(true)];
    let actions = settings.map(|setting| Order::Set(setting).action());
    let onclick = Callback::from(move |_: MouseEvent| {
        store.send(SessionCommand::Act(actions.to_vec()));
        if !store.view().playing {
            store.send(SessionCommand::TogglePlay);
        }
    });
    html! {
        <p class="manual-mode" data-testid="manual-mode">
            { told.text() }{ " " }
            if may_leave {
                <Button test_id="leave-manual-mode" weight={Weight::Link} label={paper::leave_manual_mode()} {onclick} />
            }
        </p>
    }
}
