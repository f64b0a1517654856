//! Loading the index when the search first opens.

use std::rc::Rc;

use glassraft_languages::ENGLISH;
use glassraft_search::Index;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::ui::shared::widgets::PtrEq;
use crate::{browser, texts};

#[derive(Clone, Default, PartialEq)]
pub(super) struct Loaded {
    pub(super) index: Option<PtrEq<Index>>,
    /// Whether a file is missing. If only that of the chosen language is, the index has the English texts.
    pub(super) has_failed: bool,
}

/// The search index of the current language, and a callback that retries loading it after a failure. Opening the search retries, too.
#[hook]
pub(super) fn use_index(is_needed: bool) -> (Loaded, Callback<()>) {
    let loaded = use_state_eq(Loaded::default);
    let is_under_way = use_mut_ref(|| false);
    let retry = use_callback(loaded.setter(), move |(), setter| {
        if is_under_way.replace(true) {
            return;
        }
        setter.set(Loaded::default());
        let setter = setter.clone();
        let is_under_way = Rc::clone(&is_under_way);
        spawn_local(async move {
            setter.set(load(texts::language()).await);
            is_under_way.replace(false);
        });
    });
    let start = retry.clone();
    let is_incomplete = loaded.index.is_none() || loaded.has_failed;
    use_effect_with(is_needed, move |_| {
        if is_needed && is_incomplete {
            start.emit(());
        }
    });
    ((*loaded).clone(), retry)
}

async fn load(language: &str) -> Loaded {
    let english = browser::index_file(ENGLISH).await;
    let translated = match language {
        ENGLISH => None,
        _ => browser::index_file(language).await,
    };
    let index = english.and_then(|file| Index::from_json(&file, translated.as_deref()).ok());
    Loaded {
        has_failed: index.is_none() || language != ENGLISH && translated.is_none(),
        index: index.map(Rc::new).map(PtrEq),
    }
}
