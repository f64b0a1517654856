//! A cycle of transactions, with the key and the value that order each two.

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{SessionCommand, use_store};
use crate::texts::{Piece, phrase, workloads};
use crate::ui::shared::widgets::{inspection_head, phrase_html};
use crate::words::workloads::{dependency, transaction};

#[component]
pub(crate) fn Cycle() -> Html {
    let store = use_store();
    let Some(cycle) =
        store.query(|session| session.programs().checks()?.transactions.cycle.clone())
    else {
        return html! {};
    };
    let count = cycle.members.len();
    let members = cycle.members.iter().enumerate().map(|(place, (node, steps, event, why))| {
        html! {
            <li key={place}>
                <button type="button" onclick={store.on_click(SessionCommand::GoTo(event.0 + 1))}>
                    <span>{ phrase_html(&phrase!(workloads::Transaction, place = transaction(place), node = *node)) }</span>
                    <code>{ steps }</code>
                </button>
                <p data-testid="dependency">{ phrase_html(&dependency(*why, place, (place + 1) % count)) }</p>
            </li>
        }
    });
    let title = phrase!(
        workloads::Cycle,
        name = Piece::Strong(cycle.name.clone()),
        count
    );
    html! {
        <>
            { inspection_head(&store, phrase_html(&title), workloads::cycle_note()) }
            <div class="scroller"><ol class="cycle" data-testid="cycle">{ for members }</ol></div>
        </>
    }
}
