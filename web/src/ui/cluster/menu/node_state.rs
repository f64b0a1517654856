//! The state of a selected node at the shown moment.

use glassraft_base::NodeId;
use glassraft_component::component;
use glassraft_run::NodeState;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::texts::numbers::seconds;
use crate::texts::{menu, status, views};

/// The time left is rounded up to this many µs, so that it never reads as zero while the timer runs.
const ROUNDING_US: u64 = 100_000;

#[derive(PartialEq, Properties)]
pub(super) struct StateProps {
    pub(super) node: NodeId,
}

#[component]
pub(super) fn State(&StateProps { node }: &StateProps) -> Html {
    let facts = use_view(move |view| node_facts(view, node));
    html! {
        <dl class="node-state" data-testid="node-state" hidden={facts.is_empty()}>
            for (name, value) in facts {
                <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div>
            }
        </dl>
    }
}

/// Raft's variables of a node, each with its name. Other protocols have no such variables, and while a question is open, they could
/// give its answer away.
pub(crate) fn node_facts(view: &View, id: NodeId) -> Vec<(&'static str, String)> {
    let is_told = view.setup.system.has_raft_log() && view.question().is_none();
    let frame = &view.throttled.frame;
    let (true, Some(node)) = (is_told, frame.node(id)) else {
        return Vec::new();
    };
    let named = |other: Option<NodeId>| {
        other.map_or_else(|| menu::nobody().to_owned(), |own| own.to_string())
    };
    let up_to = |index: u64| match index {
        0 => menu::no_entry().to_owned(),
        _ => menu::up_to(index).text(),
    };
    let vote = (menu::voted_for(), named(node.vote));
    let log = (views::log(), up_to(node.last_index()));
    // A node that is down has only what is on its disk.
    if node.role().is_none() {
        return vec![vote, log];
    }
    let mut facts = vec![
        (menu::known_leader(), named(node.leader)),
        vote,
        log,
        (menu::on_disk(), up_to(node.synced)),
        (menu::committed(), up_to(node.commit)),
        (menu::applied(), up_to(node.applied_index())),
    ];
    if let NodeState::Up(_) = node.state
        && let Some(timer) = frame.timer(node)
        && let Some(left_us) = timer.expires_at.checked_sub(view.throttled.now)
    {
        let left = seconds(left_us.next_multiple_of(ROUNDING_US), 1);
        facts.push((menu::timer(), status::left(left).text()));
    }
    facts
}
