//! The marks in a table, and their legend.

use glassraft_logs::Fate;
use yew::prelude::*;

use crate::model::{Asked, Figure, TableDraft, members_label};
use crate::texts::{log_table, phrase};
use crate::ui::cluster::views::fate_class;
use crate::words;

pub(super) fn marked_figure(draft: &TableDraft) -> Figure {
    let named = draft.focus().and_then(Asked::cell);
    Figure::of(&draft.answered, |topic| draft.shows(topic), named)
}

/// Explains the marks that are in use.
pub(super) fn legend(figure: &Figure) -> Html {
    let all = [Fate::Certain, Fate::Depends, Fate::Doomed, Fate::Unknown];
    let used = all
        .into_iter()
        .filter(|fate| figure.entries().any(|entry| entry.fate == Some(*fate)));

    let mut items: Vec<_> = used
        .map(|fate| {
            (
                classes!("uncommitted", fate_class(fate)),
                words::log_table::fate(fate),
            )
        })
        .collect();
    for row in &figure.rows {
        let snapshot = row
            .snapshot
            .map(|_| (classes!("compacted"), log_table::snapshot().to_owned()));
        let configured = row.entries.iter().flatten().filter_map(|entry| {
            let members = members_label(row.configuration_at(entry.index)?);
            Some((
                classes!("members", format!("term-{}", entry.term % 8)),
                phrase!(log_table::Configured, index = entry.index, members).text(),
            ))
        });
        for item in configured.chain(snapshot) {
            if !items.contains(&item) {
                items.push(item);
            }
        }
    }
    let item = |(class, text): (Classes, String)| html! { <li><span class={classes!("slot", class)}><i /></span>{ text }</li> };
    html! { <ul class="table-legend" data-testid="table-legend" aria-hidden="true">{ for items.into_iter().map(item) }</ul> }
}
