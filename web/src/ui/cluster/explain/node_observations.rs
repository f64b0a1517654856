//! The panel of one node's view: what the node has noticed, and the rule that it has just followed.

use glassraft_base::NodeId;
use glassraft_component::component;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::knowledge;
use crate::ui::cluster::rules::plain_rule;
use crate::words;

#[derive(PartialEq, Properties)]
pub(crate) struct NoticedProps {
    pub(crate) node: NodeId,
}

#[component]
pub(crate) fn Noticed(props: &NoticedProps) -> Html {
    let store = use_store();
    let (observations, _) = use_view(|view| {
        (
            view.throttled
                .knowledge
                .as_ref()
                .map(|known| known.observations.clone()),
            view.throttled.step.is_some(),
        )
    });
    // The latest comes first, so that it is in sight in a low window.
    let lines = observations.iter().flatten().rev().filter_map(|observation| {
        let text = store.query(|session| words::knowledge::observation(session.run(), observation))?.text();
        Some(html! { <li><button type="button" onclick={store.on_click(SessionCommand::GoTo(observation.events))}>{ text }</button></li> })
    });
    let view = store.view();
    html! {
        <div class="explain" data-testid="noticed">
            <div class="parts">
                <div class="story"><h2>{ knowledge::noticed(props.node).text() }</h2><ol reversed=true>{ for lines }</ol></div>
                <div class="rules">{ plain_rule(&view, &view.throttled.insight) }</div>
            </div>
            <p class="part">{ knowledge::hint() }</p>
        </div>
    }
}
