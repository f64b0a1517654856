//! *Where things stand*: who leads, and what has become of the user's latest requests.

use glassraft_component::component;
use glassraft_explanation::outcome::{RequestFate, RequestRow};
use glassraft_reasons::Question;
use glassraft_run::Told;
use glassraft_world::SystemKind;
use yew::prelude::*;

use crate::browser::use_size;
use crate::session::{View, WhyCommand, use_store, use_view};
use crate::texts::{standing, why};
use crate::ui::shared::widgets::phrase_html;
use crate::words::{self, KnownKeys};

use super::scrolling::show_latest;

#[component]
pub(super) fn WhereThingsStand() -> Html {
    let state = use_view(|view| view.throttled.standing.clone());
    let system = use_view(|view| view.setup.system);
    let nodes = use_view(|view| view.throttled.frame.nodes.len());
    let outcome = use_view(View::outcome_beyond_caption);
    let known = use_view(known_keys);
    let _language = use_view(|view| view.language);
    let may_ask = use_view(View::may_ask_why);
    let store = use_store();
    let list = use_node_ref();
    let rows = state.as_ref().map_or(&[][..], |own| &own.requests);
    let latest = rows.iter().map(|row| row.exchange.asked_in).max();
    let height = use_size(&list).height;
    use_effect_with((list.clone(), state.clone(), height), |(list, ..)| {
        show_latest(list, "li:last-of-type");
    });
    let Some(state) = &state else {
        return html! { <div hidden=true /> };
    };
    let ask = |row: &RequestRow| {
        let question = Question::Request(row.exchange.asked_in);
        may_ask.then(|| store.on_click(WhyCommand::Ask(question)))
    };
    html! {
        <section class="standing" data-testid="standing">
            <h2>{ standing::title() }</h2>
            <p data-testid="standing-cluster">{ phrase_html(&words::standing::cluster(system, nodes, state)) }</p>
            if let Some(told) = outcome { <p class="outcome" data-testid="outcome">{ phrase_html(&told) }</p> }
            if rows.is_empty() {
                <p class="no-requests">{ standing::no_requests() }</p>
            } else {
                <p class="columns" aria-hidden="true"><span>{ standing::requests() }</span><span>{ standing::told() }</span></p>
                <ol ref={list} tabindex="0" aria-label={standing::requests()} data-testid="standing-requests">
                    { for rows.iter().map(|row| request_line(system, row, &known, Some(row.exchange.asked_in) == latest, ask(row))) }
                </ol>
            }
        </section>
    }
}

/// The keys from which a long key has to be told apart. Gathering them is worth it only if a request has such a key.
fn known_keys(view: &View) -> KnownKeys {
    let frame = &view.throttled.frame;
    let mut exchanges = frame.exchanges().iter();
    if exchanges.any(|own| own.key.len() > words::standing::MAX_KEY_CHARS) {
        KnownKeys::of(frame)
    } else {
        KnownKeys::default()
    }
}

fn request_line(
    system: SystemKind,
    row: &RequestRow,
    known: &KnownKeys,
    is_latest: bool,
    ask: Option<Callback<MouseEvent>>,
) -> Html {
    let exchange = &row.exchange;
    let request = words::standing::request(exchange, known).text();
    let fate = words::standing::fate(system, row).map(|phrase| phrase.text());
    let answer = words::standing::answer(exchange);
    let tone = match exchange.told {
        Told::Waiting => "open",
        Told::Ok | Told::Value { newer: None, .. } => "done",
        Told::Value { .. } | Told::NoAnswer => "doubtful",
        Told::Refused(_) => "refused",
    };
    let label = format!("{request}: {}", why::title());
    let is_lost = row.fate == Some(RequestFate::Lost);
    html! {
        <li key={exchange.asked_in.0} class={classes!(is_latest.then_some("latest"), is_lost.then_some("lost"))}
            data-request={exchange.client.0.to_string()}>
            <span class="index">{ row.index.map(|index| format!("#{index}")) }</span>{ " " }
            <b class="request" title={request.clone()}>{ request.clone() }</b>{ " " }
            <span class="fate" title={fate.clone()}>{ fate }</span>{ " " }
            <b class={classes!("answer", tone)} title={answer.clone()}>{ answer }</b>
            if let Some(onclick) = ask {
                <button type="button" class="ask" title={label.clone()} aria-label={label} {onclick} />
            }
        </li>
    }
}
