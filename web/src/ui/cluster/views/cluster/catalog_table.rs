//! The catalogs as a table, for screen readers.

use yew::prelude::*;

use crate::texts::{self, catalog};
use crate::ui::cluster::views::data::{Freshness, ShownValue};
use crate::words::key_label;

use super::content::Content;

/// The maximum length of a key.
const MAX_CHARS: usize = 200;

pub(super) fn spoken_table(content: &Content) -> Html {
    let rows = content.keys.rows.iter().enumerate().map(|(place, row)| {
        let cells = content.nodes.iter().map(|node| {
            let value = &node.values[place];
            html! {
                <td data-node={node.node.number().to_string()} data-held={(!value.is_absent).to_string()}
                    data-entry={value.source.map(|source| source.index.to_string())}>{ spoken(value) }</td>
            }
        });
        let key = key_label(&row.key, MAX_CHARS);
        html! { <tr data-key={key.clone()}><th scope="row">{ key }</th>{ for cells }</tr> }
    });
    let names = content
        .nodes
        .iter()
        .map(|node| html! { <th scope="col">{ node.node.to_string() }</th> });
    html! {
        <div class="unseen" hidden={content.keys.rows.is_empty()}>
            <table data-testid="catalogs" aria-label={texts::views::catalog()}>
                <thead><tr><th scope="col">{ texts::ask::key() }</th>{ for names }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
        </div>
    }
}

fn spoken(value: &ShownValue) -> String {
    let mut parts = vec![value.spoken.as_ref().unwrap_or(&value.text).clone()];
    parts.extend(
        value
            .source
            .map(|source| catalog::by_entry(source.index).text()),
    );
    parts.extend(
        (value.freshness == Freshness::Old && !value.is_absent)
            .then(|| texts::views::old().to_owned()),
    );
    parts.join(", ")
}
