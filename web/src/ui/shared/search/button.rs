//! The button that opens the search.

use glassraft_component::component;
use icondata_lu::LuSearch;
use yew::prelude::*;

use crate::browser;
use crate::model::SearchRequest;
use crate::session::{SessionCommand, use_store};
use crate::texts::search;
use crate::ui::shared::widgets::icon;

/// The name of the shortcut on this computer.
pub(crate) fn search_key() -> &'static str {
    if browser::has_command_key() {
        "⌘K"
    } else {
        search::key()
    }
}

#[component]
pub(crate) fn SearchButton() -> Html {
    let onclick = use_store().on(|click: MouseEvent| {
        browser::release_focus(&click);
        SessionCommand::Search(Some(SearchRequest::words("")))
    });
    html! {
        <button type="button" class="search-button quiet" data-testid="search" aria-label={search::title()} aria-haspopup="dialog"
            aria-keyshortcuts="Control+K Meta+K" title={format!("{} ({})", search::title(), search_key())} {onclick}>
            { icon(LuSearch) }<span>{ search::title() }</span><kbd aria-hidden="true" data-shortcut={search_key()} />
        </button>
    }
}
