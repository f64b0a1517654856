//! What stands in place of a long run while it is being replayed.

use glassraft_base::Role;
use glassraft_component::component;
use glassraft_run::{NodeOverview, NodeState, Overview};
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::model::DisplayState;
use crate::session::{SessionCommand, use_store, use_view};
use crate::texts::{self, Voice};
use crate::ui::shared::widgets::Button;
use crate::words;

/// The most characters of a key or a value.
const MAX_CHARS: usize = 24;

/// The progress of the replay. A live cluster goes on meanwhile, so its present state is shown, too. Any other run is set aside
/// when the user stops waiting for it, so that it is not lost.
#[component]
pub(crate) fn Replaying() -> Html {
    let store = use_store();
    let status = use_view(|view| view.replay.clone());
    let (voice, system) = use_view(|view| (view.voice, view.setup.system));
    let may_cancel = use_view(|view| view.busy);
    let Some(status) = status else {
        return html! {};
    };
    let title = texts::header::catching_up();
    html! {
        <main class="replaying" data-testid="replaying">
            <h2>{ title }</h2>
            <progress aria-label={title} max={status.end.max(1).to_string()} value={status.at.to_string()} />
            if let Some(overview) = &status.overview { { table(overview, voice, system) } }
            if may_cancel {
                <Button test_id="cancel" label={texts::playback::cancel()} onclick={store.on_click(SessionCommand::StartFresh)} />
            }
        </main>
    }
}

/// A column for each node, as in the picture that will follow.
fn table(overview: &Overview, voice: Voice, system: SystemKind) -> Html {
    let heads = overview.nodes.iter().map(|node| html! {
        <th scope="col" class={classes!((node.state == Some(NodeState::Up(Role::Leader))).then_some("leads"))}>
            { node.node.to_string() }
            <small>{ state(node).map(|own| words::views::role(voice, system, own)) }</small>
            <small>if node.term > 0 { { words::views::term(voice, system, node.term) } }</small>
        </th>
    });
    let text = |bytes: &[u8]| html! { <bdi>{ words::beginning(bytes, MAX_CHARS) }</bdi> };
    let rows = overview.keys.iter().enumerate().map(|(place, key)| {
        let values = overview
            .nodes
            .iter()
            .map(|node| node.values.get(place)?.as_deref());
        html! {
            <tr>
                <th scope="row">{ text(key) }</th>
                { for values.map(|value| html! { <td>{ value.map(text) }</td> }) }
            </tr>
        }
    });
    html! {
        <div class="wide-table" tabindex="0" role="region" aria-label={texts::views::cluster_view()}>
            <table class="wrapping" data-testid="overview">
                <thead><tr><td />{ for heads }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

fn state(node: &NodeOverview) -> Option<DisplayState> {
    Some(match node.state? {
        NodeState::Up(_) if node.is_learner => DisplayState::Learner,
        NodeState::Up(role) => DisplayState::Up(role),
        NodeState::Paused(role) => DisplayState::Paused(role),
        NodeState::Down => DisplayState::Crashed,
        NodeState::Removed => DisplayState::Removed,
    })
}
