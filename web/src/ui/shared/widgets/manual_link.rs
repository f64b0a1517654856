//! Links to the manual.

use yew::prelude::*;

use crate::browser;
use crate::model::ManualPage;
use crate::texts::search;

/// A link that is labelled *Manual*.
pub(crate) fn manual_link(page: ManualPage) -> Html {
    labelled_manual_link(page, search::manual())
}

/// A link to the manual with its own label. It opens a new tab, so that the run stays. An app without the manual has no link.
pub(crate) fn labelled_manual_link(page: ManualPage, label: &'static str) -> Html {
    html! {
        if browser::has_manual() {
            <a class="manual-link" data-testid="manual-link" href={page.address()} hreflang="en" target="_blank" rel="noopener"
                title={search::manual_hint()}>{ label }</a>
        }
    }
}
