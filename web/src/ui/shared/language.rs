//! The choice of the language, and the parts of the app that follow it.

use std::collections::BTreeMap;

use glassraft_component::component;
use wasm_bindgen_futures::spawn_local;
use yew::html::ChildrenProps;
use yew::prelude::*;

use crate::model::Notice;
use crate::session::{SessionCommand, load_language, use_store, use_view};
use crate::ui::shared::kept_state::Kept;
use crate::ui::shared::widgets::{PtrEq, Select};
use crate::{browser, texts};

#[derive(PartialEq, Properties)]
pub(crate) struct LanguageFieldProps {
    pub(crate) test_id: &'static str,
    /// The test id of the element that gets the focus after a change of language has re-rendered the app.
    pub(crate) focused: &'static str,
}

/// The menu of languages. Each has its own name, so that users find theirs in a page that they cannot read.
#[component]
pub(crate) fn LanguageField(props: &LanguageFieldProps) -> Html {
    let store = use_store();
    let shown = use_view(|view| view.language);
    let options = browser::languages();
    let selected = options.iter().position(|(tag, _)| tag == shown);
    // When a language fails to load, the list is recreated so that it shows the language that is still in use.
    let failures = use_state(|| 0_u32);
    let newest = use_mut_ref(|| 0);
    let all = options.clone();
    let focused = props.focused;
    let counted = failures.clone();
    let on_select = Callback::from(move |index: usize| {
        let store = store.clone();
        let tag = all[index].0.clone();
        let counted = counted.clone();
        let newest = newest.clone();
        newest.replace(index);
        spawn_local(async move {
            let is_loaded = load_language(&tag).await.is_some();
            if *newest.borrow() != index {
                return;
            }
            if is_loaded {
                browser::choose_language(&tag);
                store.show_wanted_language().await;
            } else {
                store.send(SessionCommand::ShowNotice(Notice::LanguageMissing));
                counted.set(*counted + 1);
            }
            browser::next_task().await;
            browser::focus_named(focused);
        });
    });
    html! {
        <label key={*failures} class="field language">
            <span>{ texts::header::language() }</span>
            <Select test_id={props.test_id} {options} {selected} {on_select} />
        </label>
    }
}

/// Recreates its children when the language changes, because components keep the texts that they have made.
#[component]
pub(crate) fn InLanguage(props: &ChildrenProps) -> Html {
    let language = use_view(|view| view.language);
    let context: Kept = PtrEq(use_mut_ref(BTreeMap::new));
    html! {
        <ContextProvider<Kept> {context}><Keyed key={language}>{ props.children.clone() }</Keyed></ContextProvider<Kept>>
    }
}

/// A wrapper that carries a key. Yew replaces a component whose key has changed, but does not replace a fragment.
#[component]
fn Keyed(props: &ChildrenProps) -> Html {
    props.children.clone()
}
