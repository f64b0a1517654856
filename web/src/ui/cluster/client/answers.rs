//! The last answers that the client has received, against which a class can check the catalogs.

use glassraft_run::{Asked, Exchange, Told};
use yew::prelude::*;

use crate::session::use_view;
use crate::texts::{self, ask, phrase};
use crate::words::{KnownKeys, beginning};

/// The length of a label for a key, which leaves room for the value and the answer.
const MAX_KEY_CHARS: usize = 16;

/// The maximum number of characters shown of a value.
const MAX_CHARS: usize = 40;

fn shown(value: &[u8]) -> String {
    if value.is_empty() {
        texts::views::empty().to_owned()
    } else {
        beginning(value, MAX_CHARS)
    }
}

fn line(exchange: &Exchange, known: &KnownKeys) -> Html {
    let key = known.label(&exchange.key, MAX_KEY_CHARS);
    let request = match &exchange.asked {
        Asked::Write(value) => phrase!(ask::SentWrite, key, value = shown(value)),
        Asked::Read => phrase!(ask::SentRead, key, node = exchange.node),
        Asked::Delete => ask::sent_delete(key),
    };
    let (class, answer) = match &exchange.told {
        Told::Waiting => ("open", ask::waiting().to_owned()),
        Told::Ok => ("done", "OK".to_owned()),
        Told::Value { value, newer } => {
            let text = value
                .as_deref()
                .map_or_else(|| texts::views::no_such_key().to_owned(), shown);
            if newer.is_some() {
                ("doubtful", ask::stale(text).text())
            } else {
                ("done", text)
            }
        }
        Told::Refused(error) => ("refused", error.clone()),
        Told::NoAnswer => ("doubtful", ask::no_answer().to_owned()),
    };
    html! { <li><span title={request.text()}>{ request.text() }</span>{ " " }<b {class} title={answer.clone()}>{ answer }</b></li> }
}

#[component]
pub(crate) fn Answers() -> Html {
    let (exchanges, known, _) = use_view(|view| {
        let latest = view.frame.exchanges().clone();
        let has_long_key = latest.iter().any(|own| own.key.len() > MAX_KEY_CHARS);
        let keys = if has_long_key {
            KnownKeys::of(&view.frame)
        } else {
            KnownKeys::default()
        };
        (latest, keys, view.language)
    });
    html! {
        <div class="client-answers" data-testid="client-answers" hidden={exchanges.is_empty()}>
            <b>{ ask::answers() }</b>
            <ul>{ for exchanges.iter().map(|exchange| line(exchange, &known)) }</ul>
        </div>
    }
}
