//! Sends a screen to the phones, in each language that they have asked for.
//!
//! The projector renders these screens, so a phone needs neither the program nor the answers.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use crate::browser;
use crate::model::{ClassOrder, PhoneScreen, PhoneTranslation};
use crate::session::{ClassState, Store, View, load_language};
use crate::texts;

/// How often a screen is tried while the app is busy, and the time between two tries in ms.
const MAX_TRIES: usize = 100;
const RETRY_MS: i32 = 20;

/// The tags of the languages of the phones, and of the projector.
pub(super) fn languages(class: &ClassState, view: &View) -> (Vec<String>, &'static str) {
    let of_phones = class.report().map(|report| report.languages.clone());
    (of_phones.unwrap_or_default(), view.language)
}

/// A screen that has yet to be sent. Dropping this value cancels the sending.
pub(super) struct Sending {
    is_outdated: Rc<Cell<bool>>,
    _timer: Timeout,
}

impl Drop for Sending {
    fn drop(&mut self) {
        self.is_outdated.set(true);
    }
}

/// Sends a screen after some ms. `screen` makes it in the present language of the texts, or returns `None` if it cannot
/// now. It must not wait for a timer, or the app would draw itself in the language of a phone.
pub(super) fn send(
    store: Store,
    delay_ms: u32,
    screen: impl AsyncFn(&Store) -> Option<PhoneScreen> + 'static,
) -> Sending {
    let is_outdated = Rc::new(Cell::new(false));
    let is_dropped = Rc::clone(&is_outdated);
    let task = async move {
        let make = async || screen(&store).await;
        let whole = in_languages(&languages(&store.class(), &store.view()).0, make).await;
        if let Some(current) = whole
            && !is_dropped.get()
        {
            store.order(&ClassOrder::Show(Box::new(current)));
        }
    };
    Sending {
        is_outdated,
        _timer: Timeout::new(delay_ms, move || spawn_local(task)),
    }
}

async fn in_languages(
    tags: &[String],
    screen: impl AsyncFn() -> Option<PhoneScreen>,
) -> Option<PhoneScreen> {
    let mut whole = in_language(texts::language(), &screen).await?;
    for tag in tags.iter().filter(|tag| *tag != texts::language()) {
        if let Some(language) = load_language(tag).await
            && let Some(translated) = in_language(language, &screen).await
        {
            whole.translations.push(PhoneTranslation {
                language,
                texts: translated.texts,
                picture: translated.picture,
                result: translated.result,
            });
        }
    }
    Some(whole)
}

async fn in_language(
    language: &'static str,
    screen: &impl AsyncFn() -> Option<PhoneScreen>,
) -> Option<PhoneScreen> {
    for _ in 0..MAX_TRIES {
        // Yielding first lets the app finish any pending rendering in its own language, before the language is switched.
        browser::next_task().await;
        let own = texts::language();
        texts::set_language(language);
        let made = screen().await;
        texts::set_language(own);
        if made.is_some() {
            return made;
        }
        browser::sleep(RETRY_MS).await;
    }
    None
}
