//! The list below the field: results, or examples while nothing is typed.

use glassraft_search::{Hit, Kind};
use icondata_lu::LuSearch;
use yew::prelude::*;

use crate::texts::search;
use crate::ui::shared::widgets::icon;

use super::index::Loaded;

#[derive(Clone)]
pub(super) enum Row {
    Example(&'static str),
    Found(Hit),
}

impl Row {
    pub(super) fn all(typed: &str, loaded: &Loaded) -> Vec<Self> {
        if typed.trim().is_empty() {
            return [
                search::example_term(),
                search::example_failure(),
                search::example_reason(),
                search::example_action(),
            ]
            .map(Self::Example)
            .into();
        }
        loaded
            .index
            .iter()
            .flat_map(|index| index.search(typed))
            .map(Self::Found)
            .collect()
    }

    pub(super) fn address(&self) -> Option<&str> {
        match self {
            Self::Example(_) => None,
            Self::Found(hit) => Some(&hit.address),
        }
    }

    pub(super) fn content(&self, caveat: Option<&'static str>) -> Html {
        let hit = match self {
            Self::Example(text) => return html! { <span>{ icon(LuSearch) }{ *text }</span> },
            Self::Found(hit) => hit,
        };
        html! {
            <>
                <span lang={hit.language.clone()}>
                    <strong>{ &hit.title }</strong>
                    if !hit.place.is_empty() && hit.kind != Kind::Term { <span class="found-place">{ " · " }{ &hit.place }</span> }
                </span>
                <small>{ kind_name(hit.kind) }</small>
                <p lang={hit.language.clone()}>{ &hit.line }</p>
                if let Some(text) = caveat { <p class="found-caveat">{ text }</p> }
            </>
        }
    }
}

fn kind_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Lesson => search::lesson(),
        Kind::Task => search::task(),
        Kind::Experiment => search::experiment(),
        Kind::WhatIf => search::what_if(),
        Kind::Change => search::change(),
        Kind::Mark => search::mark(),
        Kind::Term => search::term(),
        Kind::Manual => search::manual(),
        Kind::Action => search::action(),
    }
}

/// The line above the list, which screen readers announce.
pub(super) fn status(rows: &[Row], loaded: &Loaded) -> String {
    let found = match rows {
        _ if loaded.has_failed && loaded.index.is_none() => return search::failed().to_owned(),
        [Row::Example(_), ..] => search::scope().to_owned(),
        _ if loaded.index.is_none() => search::loading().to_owned(),
        [] => search::nothing().to_owned(),
        [Row::Found(best), ..] if best.is_partial => search::partial().to_owned(),
        _ => search::count(rows.len()).text(),
    };
    if loaded.has_failed {
        format!("{} {found}", search::only_english())
    } else {
        found
    }
}
