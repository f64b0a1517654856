//! The top of what replaces the view.

use yew::prelude::*;

use super::button::Button;
use crate::model::Inspection;
use crate::session::{SessionCommand, Store};
use crate::texts::workloads;

/// A sentence, a note about the picture, and the way back.
pub(crate) fn inspection_head(store: &Store, title: Html, note: &str) -> Html {
    let onclick = store.on_click(SessionCommand::Inspect(Inspection::Views));
    html! {
        <header>
            <h2 data-testid="inspected-title">{ title }</h2>
            <p>{ note }</p>
            <Button test_id="back-to-stage" label={workloads::back()} {onclick} />
        </header>
    }
}
