//! The page: a live cluster in one browser tab.
//!
//! Each layer imports only lower ones. Those that need no browser are crates in `web/layers/`, and the others are modules:
//!
//! - `ui`: the components, one folder per panel;
//! - `session`: the run, its branches and its console, and the store that drives them;
//! - `storage`: sessions in the browser's database;
//! - `words`: which text a situation needs;
//! - `texts`: the texts, from the Fluent files in `web/texts/`;
//! - `browser`: the browser's functions, each behind one small function;
//! - `formats`: videos and series of pictures as files;
//! - `model`: plain data that several layers share.
//!
//! Components send commands to the `Store`. After each animation frame with a change,
//! the store publishes an immutable `View`. A component selects its part of the view,
//! and renders again only when that part changes.

mod browser;
// These tests render private components. As a crate of their own, they would compile the app a second time.
#[cfg(all(test, not(target_family = "wasm")))]
#[path = "../../tests/claims/mod.rs"]
mod claims;
mod session;
mod storage;
mod ui;

use glassraft_formats as formats;
use glassraft_model as model;
use glassraft_texts as texts;
use glassraft_words as words;
use gloo::utils::document;

use session::{SessionCommand, Store};

/// Shows the page in the element `app` of the document.
pub fn show() {
    browser::show_panics(|place| texts::common::panicked(place).text());
    let Some(root) = document().get_element_by_id("app") else {
        return;
    };
    wasm_bindgen_futures::spawn_local(async move {
        let has_language = session::take_wanted_language().await;
        let render = move |store: Store| {
            if !has_language {
                store.send(SessionCommand::ShowNotice(model::Notice::LanguageMissing));
            }
            yew::Renderer::<ui::App>::with_root_and_props(root, ui::AppProps { store }).render();
        };
        if Store::is_live() {
            return Store::open_live(render);
        }
        let served = Store::load_served_file().await;
        storage::load_startup(|startup| {
            let store = Store::open(startup);
            if let Some(command) = served {
                store.send(command);
            }
            render(store);
        });
    });
}
