//! The app: a simulated cluster in one browser tab, and the teaching material around it.
//!
//! This crate has only the components. They are in `ui`, which has a folder for each of the app's four destinations (`cluster`, `learn`,
//! `exam` and `teach`), and `shared` for what these have in common. The components rest on `web/session/`, which holds the run, and on
//! the crates in `web/layers/`, which need no browser. The session and `web/layers/words/` have the same five folders, so you can
//! follow a feature through the layers.
//!
//! Components send commands to the `Store`. After each animation frame with a change, the store publishes an immutable `View`.
//! A component selects its part of the view, and renders again only when that part changes.

// These tests render private components. As a crate of their own, they would compile the app a second time.
#[cfg(all(test, not(target_family = "wasm")))]
#[path = "../../tests/claims/mod.rs"]
mod claims;
mod ui;

use glassraft_formats as formats;
use glassraft_model as model;
use glassraft_session::{browser, session, storage};
use glassraft_texts as texts;
use glassraft_words as words;
use gloo::utils::document;

use session::{SessionCommand, Store};

/// Shows the app in the element `app` of the document.
pub fn show() {
    browser::show_failures();
    let Some(root) = document().get_element_by_id("app") else {
        return;
    };
    wasm_bindgen_futures::spawn_local(async move {
        let has_language = session::take_wanted_language().await;
        let usual_address = browser::take_usual_address();
        let render = move |store: Store| {
            if let Some(address) = usual_address {
                let notice = model::Notice::UsualAddressTaken(address);
                store.send(SessionCommand::ShowNotice(notice));
            }
            if !has_language {
                store.send(SessionCommand::ShowNotice(model::Notice::LanguageMissing));
            }
            browser::survive_page_translation();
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
