//! Events in lists of causes and effects.

use glassraft_core::world::SystemKind;
use yew::prelude::*;

use crate::model::Voice;
use crate::session::EventRow;
use crate::texts::{self, numbers::seconds};

use super::phrase::phrase_html;

/// A list item that leads to an event. `is_shown` marks the shown one.
pub(crate) fn event_link(
    (voice, system): (Voice, SystemKind),
    row: &EventRow,
    is_shown: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    let (id, at) = (row.id.0.to_string(), seconds(row.at, 6));
    html! {
        <li key={row.id.0}>
            <button type="button" class="event-link" data-event={id.clone()} {onclick}
                aria-current={is_shown.then_some("true")} title={row.trace_text.clone()}>
                <span class="id">{ id }</span><span class="when">{ texts::common::seconds(at).text() }</span>
                <span class="what">{ phrase_html(&row.phrase(voice, system)) }</span>
            </button>
        </li>
    }
}
