//! The promises of the system, which are checked in every run.

use glassraft_component::component;
use glassraft_world::promises::Promise;
use yew::prelude::*;

use crate::session::{SessionCommand, Violation, use_store, use_view};
use crate::texts;
use crate::ui::shared::widgets::{Button, Weight};
use crate::words;

/// A label for each property. The label of a violated property leads to the event that violated it.
#[component]
pub(crate) fn Promises() -> Html {
    let (verdicts, unchecked) =
        use_view(|view| (view.throttled.promises.clone(), view.throttled.unchecked));
    let store = use_store();
    let judged = use_view(|view| view.throttled.judged);
    let mut undecided = use_view(|view| view.throttled.undecided.clone());
    // Linearizability is also listed for the systems that do not promise it.
    undecided.extend(judged.is_undecided.then_some(Promise::Linearizability));
    let has_order = verdicts
        .iter()
        .all(|(promise, broken)| *promise != Promise::Linearizability || broken.is_none());
    let has_judged = has_order && judged.count + judged.may_be_old > 0;
    let operations = words::views::judged(
        judged.count,
        judged.may_be_old,
        undecided.contains(&Promise::Linearizability),
    );
    let pill = |(promise, violation): (Promise, Option<Violation>)| {
        let name = words::panel::promise(promise);
        let Some(violation) = violation else {
            let label = if undecided.contains(&promise) {
                texts::views::promise_undecided(name).text()
            } else {
                format!("✓ {name}")
            };
            return html! {
                <li key={promise.name()} class="pill" title={words::promises::statement(promise)} data-testid="promise" data-broken="false">
                    { label }
                </li>
            };
        };
        let onclick = store.on_click(SessionCommand::GoTo(violation.at.0 + 1));
        html! {
            <li key={promise.name()} class="pill broken" data-testid="promise" data-broken="true">
                <Button label={format!("✕ {name}")} weight={Weight::Link} title={violation.evidence} {onclick} />
            </li>
        }
    };
    let explained: Vec<Promise> = verdicts.iter().map(|(promise, _)| *promise).collect();
    html! {
        <section class="checks">
            <h2>{ texts::promises::title() }</h2>
            if has_judged { <p class="note" data-testid="judged">{ operations }</p> }
            <ul>{ for verdicts.into_iter().map(pill) }</ul>
            <details>
                <summary>{ texts::promises::meaning() }</summary>
                <dl>{ for explained.into_iter().map(explain) }</dl>
            </details>
            if unchecked {
                <p class="note">{ texts::promises::some_unchecked() }</p>
            }
        </section>
    }
}

/// A promise in one sentence.
fn explain(promise: Promise) -> Html {
    html! { <><dt>{ words::promises::name(promise) }</dt><dd>{ words::promises::statement(promise) }</dd></> }
}
