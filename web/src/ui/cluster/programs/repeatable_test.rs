//! The faults of a student's run as a test: saved, or repeated with the program as it is now.

use glassraft_component::component;
use serde::Deserialize;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::browser;
use crate::session::{use_store, use_view};
use crate::texts::{self, Phrase};
use crate::ui::shared::widgets::{Button, callback};
use crate::words::violation as words;

const FILE_NAME: &str = "test.md";

/// What a repetition has shown.
#[derive(Clone, Debug, Deserialize)]
struct Repeated {
    runs: u32,
    broken: u32,
    /// The shortest test.
    test: String,
}

#[derive(Clone, Debug)]
enum Repetition {
    None,
    Running,
    Ended(Result<Repeated, String>),
}

#[component]
pub(crate) fn Repeat() -> Html {
    let store = use_store();
    let may_act = use_view(|view| {
        let cluster = view.throttled.cluster.as_ref();
        cluster.is_some_and(|cluster| cluster.may_act)
    });
    let follows = use_view(|view| view.throttled.cluster.is_some());
    let repetition = use_state(|| Repetition::None);
    let repeat = callback(&repetition, |repetition, _: MouseEvent| {
        let repetition = repetition.clone();
        if matches!(*repetition, Repetition::Running) {
            return;
        }
        repetition.set(Repetition::Running);
        spawn_local(async move {
            let token = browser::live_token().unwrap_or_default();
            let answer = browser::post_live("repeat", &token, "text/plain", "").await;
            let repeated = answer.and_then(|text| browser::from_json(&text).ok_or(text));
            repetition.set(Repetition::Ended(repeated));
        });
    });
    let save =
        {
            let repetition = repetition.clone();
            let store = store.clone();
            Callback::from(move |_: MouseEvent| {
                let save =
                    |test: String| browser::download(FILE_NAME, "text/markdown", test.as_bytes());
                if let Repetition::Ended(Ok(repeated)) = &*repetition {
                    return save(repeated.test.clone());
                }
                let store = store.clone();
                spawn_local(async move {
                    // The process remembers more of a long run than the app does.
                    let whole = if follows {
                        browser::get_live("test.md").await
                    } else {
                        None
                    };
                    save(whole.unwrap_or_else(|| {
                        store.query(|session| session.programs().recorded_test())
                    }));
                });
            })
        };
    let is_running = matches!(*repetition, Repetition::Running);
    let result = match &*repetition {
        Repetition::None => None,
        Repetition::Running => Some(texts::violation::repeating().into()),
        Repetition::Ended(Ok(Repeated { runs, broken, test })) => {
            let steps: Vec<&str> = test
                .lines()
                .filter_map(|line| line.strip_prefix("## "))
                .collect();
            let left_out = store.query(|session| session.programs().has_message_faults());
            Some(words::repeated(*broken, *runs, &steps, left_out))
        }
        Repetition::Ended(Err(reason)) => Some(words::not_repeated(reason)),
    };
    html! {
        <div class="repeat">
            if may_act {
                // The button stays while the runs go on, and keeps the focus.
                <Button test_id="repeat-run" label={texts::violation::repeat()} is_idle={is_running} onclick={repeat} />
            }
            <Button test_id="save-test" label={texts::violation::save_test()} onclick={save} />
            <p class="note" aria-live="polite" data-testid="repeated">{ result.map(|phrase: Phrase| phrase.text()) }</p>
        </div>
    }
}
