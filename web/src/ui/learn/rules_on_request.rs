//! The rules of Raft inside the panel of a lesson or a task, which takes the place of the tabs.

use web_sys::Element;
use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::cluster::rules::RulesPanel;

/// One line that opens the rules. They are drawn only while it is open. The panel keeps this state, so that they stay
/// open when it replaces the text of a step.
#[hook]
pub(crate) fn use_rules_on_request() -> Html {
    let has_rules = use_view(|view| view.setup.system.has_raft_log());
    let is_open = use_state_eq(|| false);
    let set = is_open.setter();
    let ontoggle = Callback::from(move |event: Event| {
        // Opening a group of rules inside sends this event, too.
        let own = event
            .target_dyn_into::<Element>()
            .filter(|it| it.class_name() == "ran");
        if let Some(details) = own {
            set.set(details.has_attribute("open"));
        }
    });
    html! {
        if has_rules {
            <details class="ran" data-testid="rules-on-request" open={*is_open} {ontoggle}>
                <summary><span>{ texts::views::rules() }</span></summary>
                if *is_open { <RulesPanel /> }
            </details>
        }
    }
}
