//! The button that opens the search.

use glassraft_component::component;
use yew::prelude::*;

use crate::browser;
use crate::model::SearchRequest;
use crate::session::{SessionCommand, use_store};
use crate::texts::search;

/// The name of the shortcut on this computer.
pub(crate) fn search_key() -> &'static str {
    if browser::has_command_key() {
        "⌘K"
    } else {
        search::key()
    }
}

pub(super) fn magnifier() -> Html {
    html! {
        <svg class="magnifier" viewBox="0 0 16 16" aria-hidden="true">
            <circle cx="6.5" cy="6.5" r="5" /><path d="M10.2 10.2 15 15" />
        </svg>
    }
}

#[component]
pub(crate) fn SearchButton() -> Html {
    let onclick = use_store().on(|click: MouseEvent| {
        browser::release_focus(&click);
        SessionCommand::Search(Some(SearchRequest::words("")))
    });
    html! {
        <button type="button" class="search-button" data-testid="search" aria-label={search::title()} aria-haspopup="dialog"
            aria-keyshortcuts="Control+K Meta+K" title={format!("{} ({})", search::title(), search_key())} {onclick}>
            { magnifier() }<span>{ search::title() }</span><kbd aria-hidden="true" data-shortcut={search_key()} />
        </button>
    }
}
