//! The reasons of the nodes as a list, for the views and the columns that have no room for them.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_reasons::{Answer, Mark};
use yew::prelude::*;

use crate::session::{SessionCommand, Store, View, use_store, use_view};
use crate::ui::shared::widgets::Button;
use crate::{texts, words};

use super::answer::{has_reason, use_answer};

/// The class that gives a reason its colour.
pub(crate) fn mark_class(mark: Mark) -> &'static str {
    match mark {
        Mark::For => "helps",
        Mark::Pending => "pending",
        Mark::Against => "hinders",
        Mark::Neutral => "neutral",
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct ReasonListProps {
    /// Whether only the repairs are listed, because the picture shows the reasons.
    #[prop_or_default]
    pub(crate) only_repairs: bool,
}

#[component]
pub(crate) fn ReasonList(props: &ReasonListProps) -> Html {
    let store = use_store();
    let nodes = use_view(View::nodes);
    let rows = use_answer().map_or_else(Vec::new, |answer| {
        let listed =
            NodeId::first(nodes).filter_map(|node| row(&store, &answer, node, props.only_repairs));
        listed.collect()
    });
    html! { <ul class="reason-list" data-testid="reason-list" hidden={rows.is_empty()}>{ for rows }</ul> }
}

fn row(store: &Store, answer: &Answer, node: NodeId, only_repairs: bool) -> Option<Html> {
    let reason = answer.nodes.iter().find(|own| own.node == node);
    let repair = answer.repairs.iter().find(|own| own.node == node);
    if !has_reason(answer, node) || only_repairs && repair.is_none() {
        return None;
    }
    let label = reason.map(|own| {
        html! { <span class={classes!("reason-label", mark_class(own.mark()))}>{ words::why::label(own) }</span> }
    });
    Some(html! {
        <li key={node.number()}>
            <b>{ node.to_string() }</b>
            if !only_repairs { { label } }
            if let Some(repair) = repair {
                <Button test_id={format!("repair-{}", node.number())} label={texts::told(&repair.label())}
                    onclick={store.on_click(SessionCommand::Act(repair.actions.clone()))} />
            }
        </li>
    })
}
