//! The marks in a table, and their legend.

use glassraft_core::logs::Fate;
use yew::prelude::*;

use crate::model::{Asked, Figure, TableDraft};
use crate::ui::views::fate_class;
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
    let item = |fate: Fate| {
        html! {
            <li><span class={classes!("slot", "uncommitted", fate_class(fate))}><i /></span>{ words::what_if::fate(fate) }</li>
        }
    };
    html! { <ul class="table-legend" data-testid="table-legend" aria-hidden="true">{ for used.map(item) }</ul> }
}
