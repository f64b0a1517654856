//! Time, random numbers, storage, the address and the user's preferences.

use glassraft_share::link;
use gloo::utils::{document, window};
use js_sys::{Date, Object, Promise, Reflect};
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlDocument, HtmlElement, HtmlTextAreaElement};

use crate::model::Day;

/// Whether there is a browser. Native tests have none.
pub(super) const IN_BROWSER: bool = cfg!(target_family = "wasm");

/// The browser's monotonic clock, in ms. Without a browser, it stands still.
pub fn now_ms() -> f64 {
    if !IN_BROWSER {
        return 0.0;
    }
    performance_now()
}

// Each frame reads the clock many times, and web-sys would first look up the window and its `performance`.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    fn performance_now() -> f64;
}

/// Tells whether new work has blocked the app for long enough. Most work is done by then, so the app does not show it as running.
pub(crate) fn first_budget() -> impl Fn() -> bool + Copy {
    const BUDGET_MS: f64 = 120.0;
    let deadline_ms = now_ms() + BUDGET_MS;
    move || now_ms() >= deadline_ms
}

/// The time until a moment of the browser's monotonic clock, in whole ms; 0 if it has passed.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the cast saturates, and a negative time is 0"
)]
pub(crate) fn ms_until(moment_ms: f64) -> u32 {
    (moment_ms - now_ms()).ceil() as u32
}

/// Waits for some ms.
pub async fn sleep(ms: i32) {
    let passed = Promise::new(&mut |resolve, _| {
        let _never_fails =
            window().set_timeout_with_callback_and_timeout_and_arguments_0(&resolve, ms);
    });
    let _never_fails = JsFuture::from(passed).await;
}

/// Lets the browser draw and handle clicks. A hidden tab does not wait, because it needs neither and its timers are slow.
pub async fn next_task() {
    if !is_hidden() {
        sleep(0).await;
    }
}

/// What the browser says of an error.
pub fn error_text(error: &JsValue) -> String {
    let message = Reflect::get(error, &"message".into()).unwrap_or_else(|_| error.clone());
    message.as_string().unwrap_or_default()
}

/// The time since the Unix epoch, in ms.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the present is a positive whole number of ms"
)]
pub fn epoch_ms() -> u64 {
    Date::now() as u64
}

/// The present day, in the user's time zone.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the cast drops the time of day, and the present is after 1970"
)]
pub fn today() -> Day {
    let now = Date::new_0();
    let minutes = now.get_time() / 60_000.0 - now.get_timezone_offset();
    Day((minutes / (24.0 * 60.0)) as u64)
}

/// A time since the Unix epoch, in the format of a language.
#[expect(clippy::cast_precision_loss, reason = "times in ms are below 2^53")]
pub fn format_date(language: &str, epoch_ms: u64) -> String {
    let date = Date::new(&(epoch_ms as f64).into());
    let options = Object::new();
    for (name, value) in [("dateStyle", "medium"), ("timeStyle", "short")] {
        let _never_fails = Reflect::set(&options, &name.into(), &value.into());
    }
    date.to_locale_string(language, &options).into()
}

/// A random seed of at most six digits, so that it can be read aloud.
pub fn random_seed() -> u64 {
    random() % 1_000_000
}

/// A random number. Not for secrets.
pub fn random() -> u64 {
    let mut bytes = [0; 8];
    let filled = window()
        .crypto()
        .and_then(|crypto| crypto.get_random_values_with_u8_array(&mut bytes));
    match filled {
        Ok(_) => u64::from_le_bytes(bytes),
        Err(_) => now_ms().to_bits(),
    }
}

/// The part of the address after `#`, without its language.
pub fn fragment() -> String {
    let hash = window().location().hash().unwrap_or_default();
    link::fragment_of(&hash)
}

/// The part of the address from `#` on, as it is. A table of logs can end with a sign that [`fragment`] drops.
pub(crate) fn whole_fragment() -> String {
    window().location().hash().unwrap_or_default()
}

/// A fragment with `#`, and with the language that the address has.
pub fn with_own_language(fragment: &str) -> String {
    let hash = IN_BROWSER
        .then(|| window().location().hash().ok())
        .flatten();
    format!(
        "#{}",
        link::with_language_of(fragment, &hash.unwrap_or_default())
    )
}

/// Replaces the fragment of the address, without a new entry in the history. Its language stays.
pub(crate) fn set_fragment(fragment: &str, state: &str) {
    if let Ok(history) = window().history() {
        let address = with_own_language(fragment);
        let _refused = history.replace_state_with_url(&state.into(), "", Some(&address));
    }
}

/// What [`set_fragment`] has noted in this entry of the history. `None` after a link or a typed address.
pub(crate) fn history_state() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

/// Adds an entry with the same address to the history, so that *Back* returns to it after the fragment has changed.
pub(crate) fn repeat_in_history() {
    if let Ok(history) = window().history() {
        let _refused = history.push_state(&JsValue::NULL, "");
    }
}

fn address() -> String {
    window().location().href().unwrap_or_default()
}

/// The whole address with another fragment.
pub fn address_with(fragment: &str) -> String {
    let address = address();
    let page = address.split('#').next().unwrap_or_default();
    format!("{page}#{fragment}")
}

/// The address of the app without its run, unless only this computer can open it.
pub fn public_address() -> Option<String> {
    let host = window().location().hostname().ok()?;
    let is_own = ["", "localhost", "[::1]", "0.0.0.0"].contains(&host.as_str())
        || host.starts_with("127.")
        || host.ends_with(".localhost");
    let page = address().split('#').next()?.to_owned();
    (!is_own && !is_file()).then_some(page)
}

/// The address at which the app is usually served, if the program that has opened this one says that it was taken. That remark is then
/// removed, so that links do not carry it.
pub fn take_usual_address() -> Option<String> {
    let location = window().location();
    let query = location.search().ok()?;
    let port: u16 = query.strip_prefix("?usual-port=")?.parse().ok()?;
    let history = window().history().ok()?;
    let plain = location.pathname().ok()? + &whole_fragment();
    let _refused = history.replace_state_with_url(&history.state().ok()?, "", Some(&plain));
    Some(format!("http://{}:{port}/", location.hostname().ok()?))
}

/// Opens the browser's dialog for printing.
pub fn print() {
    let _refused = window().print();
}

/// Whether the app was opened from a file: it is `glassraft.html`.
pub fn is_file() -> bool {
    let protocol = window().location().protocol();
    protocol.is_ok_and(|protocol| protocol == "file:")
}

/// Copies a text to the clipboard. Returns whether the browser allows it.
pub async fn copy(text: String) -> bool {
    if window().is_secure_context() {
        let written = window().navigator().clipboard().write_text(&text);
        JsFuture::from(written).await.is_ok()
    } else {
        copy_selected(&text).is_some()
    }
}

/// Asks the browser to keep what the app has stored, even when space runs out. Some browsers ask the user.
pub fn keep_storage() {
    // Insecure pages and some builds of WebKit have no storage manager.
    let manager = window().navigator().storage();
    if !manager.is_undefined() {
        let _may_refuse = manager.persist();
    }
}

/// Copies a text as the user would: with the command for the selected text. Browsers have no other way on
/// a page that was loaded over plain HTTP.
fn copy_selected(text: &str) -> Option<()> {
    let focused = document().active_element()?;
    let field: HtmlTextAreaElement = document()
        .create_element("textarea")
        .ok()?
        .dyn_into()
        .ok()?;
    field.set_value(text);
    // In a dialog, nothing outside of it can be selected.
    focused.parent_element()?.append_child(&field).ok()?;
    field.select();
    let copied = document()
        .unchecked_into::<HtmlDocument>()
        .exec_command("copy");
    field.remove();
    focused.dyn_into::<HtmlElement>().ok()?.focus().ok()?;
    copied.ok()?.then_some(())
}

/// Loads the page again, without the run in its address.
pub fn reload() {
    set_fragment("", "");
    let _refused = window().location().reload();
}

/// Reads a value that this tab has stored.
pub fn stored_in_tab(key: &str) -> Option<String> {
    if !IN_BROWSER {
        return None;
    }
    window().session_storage().ok()??.get_item(key).ok()?
}

/// Stores a value for this tab, until it is closed.
pub fn store_in_tab(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _refused = storage.set_item(key, value);
    }
}

/// Reads a value from local storage.
pub fn stored(key: &str) -> Option<String> {
    if !IN_BROWSER {
        return None;
    }
    window().local_storage().ok()??.get_item(key).ok()?
}

/// Writes a value to local storage. Returns false if that is full or switched off.
pub fn store(key: &str, value: &str) -> bool {
    IN_BROWSER
        && matches!(window().local_storage(), Ok(Some(storage)) if storage.set_item(key, value).is_ok())
}

/// Whether the tab is in the background.
pub fn is_hidden() -> bool {
    document().hidden()
}

/// Whether the app is in a frame that has been scrolled out of sight, as `web/static/start.js` reports.
pub(crate) fn is_out_of_sight() -> bool {
    gloo::utils::document_element().has_attribute("data-out-of-sight")
}

/// Whether the manual lies beside the app, which it does unless the app is a single file.
pub fn has_manual() -> bool {
    has_mark("meta[name=glassraft-manual]")
}

/// Whether the bundler or the server has put this element into the page.
pub(super) fn has_mark(selector: &str) -> bool {
    IN_BROWSER && matches!(document().query_selector(selector), Ok(Some(_)))
}

/// Opens an address, which may be relative to the app, in a new tab.
pub fn open_tab(address: &str) {
    let _refused = window().open_with_url_and_target_and_features(address, "_blank", "noopener");
}

/// Leaves the app for an address that may be relative to it, so that *Back* skips the app.
pub fn leave_for(address: &str) {
    let _refused = window().location().replace(address);
}

/// Does what the browser's *Back* does.
pub fn go_back() {
    let _refused = window().history().and_then(|history| history.back());
}

/// Whether the user prefers less motion.
pub fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

pub(crate) fn prefers_dark() -> bool {
    matches_media("(prefers-color-scheme: dark)")
}

/// Whether the user points with a finger.
pub fn is_touch_screen() -> bool {
    IN_BROWSER && matches_media("(pointer: coarse)")
}

fn matches_media(query: &str) -> bool {
    let list = window().match_media(query).ok().flatten();
    list.is_some_and(|list| list.matches())
}
