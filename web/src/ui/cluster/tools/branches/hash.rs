//! The trace hash of the shown branch.

use glassraft_component::component;
use yew::prelude::*;

use crate::session::{SessionCommand, use_branches, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::{Button, CopyButton};

/// The hash with the command that computes it elsewhere.
#[component]
pub(crate) fn Hash() -> Html {
    let store = use_store();
    let (_, branch, findings) = use_branches();
    let events = use_view(|view| view.throttled.recorded);
    let take = store.on_click(SessionCommand::HashBranches);
    let found = findings.hash(branch, events);
    let shown = found.map(|hash| {
        let last = events.saturating_sub(1);
        let text = {
            let hash = hash.to_owned();
            Callback::from(move |()| hash.clone())
        };
        html! {
            <>
                <p class="hash">
                    <span>{ texts::branches::hash_of_events(events).text() }</span>
                    { " " }
                    <code data-testid="hash" data-events={events.to_string()}>{ hash }</code>
                </p>
                <div class="button-row">
                    <CopyButton test_id="copy-hash" label={texts::branches::copy_hash()} {text} />
                </div>
                <p class="note">
                    { texts::branches::hash_note() }
                    { " " }
                    <code data-testid="hash-line">
                        { format!("glassraft run glassraft.json --until 'event >= {last} within 24h' --hash") }
                    </code>
                </p>
            </>
        }
    });
    let taking = found.is_none().then(|| {
        html! { <div class="button-row"><Button test_id="take-hash" label={texts::branches::compute_hash()} onclick={take} /></div> }
    });
    html! {
        <section class="lab-section">
            <h2>{ texts::branches::trace_hash() }</h2>
            { taking }
            { shown }
        </section>
    }
}
