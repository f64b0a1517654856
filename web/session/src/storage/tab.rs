//! What this tab notes for itself, above all the id of its session.
//!
//! The notes are in the tab's `sessionStorage`, which survives a reload and a crash of the page. A duplicated tab gets a copy of them,
//! and must not write to the same session. So each tab also holds a lock (Web Locks API) on its id, which the browser releases when the
//! page ends for any reason. A page that comes over plain HTTP has no locks, and relies on [`mark_as_open`] instead.

use std::cell::RefCell;

use gloo::events::EventListener;
use gloo::utils::window;
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::browser;

/// The key in the tab's storage for the id of its session.
pub(super) const SESSION_KEY: &str = "glassraft.session";

/// The key in the tab's storage for the note on the user's own run.
pub(super) const OWN_RUN_KEY: &str = "glassraft.own-run";

/// The key in the tab's storage for the lecture with its place. While the lecturer improvises, the address holds the run instead.
pub(crate) const LECTURE_KEY: &str = "glassraft.lecture";

/// The key in the tab's storage for the time at which the lecture began.
pub(crate) const LECTURE_CLOCK_KEY: &str = "glassraft.lecture-clock";

/// The key in the tab's storage for what has been typed into the client's form.
pub(crate) const DRAFT_KEY: &str = "glassraft.draft";

/// The key in the tab's storage for the unsent line of the console.
pub(crate) const CONSOLE_LINE_KEY: &str = "glassraft.console-line";

/// The key in the tab's storage that is `true` for as long as a page of the app is open.
const OPEN_KEY: &str = "glassraft.open";

/// The prefix of the locks' names.
const LOCK_PREFIX: &str = "glassraft.session.";

/// Why the browser loaded the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum NavigationType {
    /// Reloaded, also after a crash.
    Reload,
    /// Through the history, or restored at the browser's start.
    BackForward,
    /// Through a link or a typed address.
    Navigate,
}

/// Why the browser loaded this page.
pub(super) fn navigation_type() -> NavigationType {
    let performance = window().performance();
    let entries = performance.map(|performance| performance.get_entries_by_type("navigation"));
    let first = entries.map(|entries| entries.get(0));
    let kind = first.and_then(|entry| Reflect::get(&entry, &"type".into()).ok());
    match kind.and_then(|kind| kind.as_string()).as_deref() {
        Some("reload") => NavigationType::Reload,
        Some("back_forward") => NavigationType::BackForward,
        _ => NavigationType::Navigate,
    }
}

/// The id that this tab had before.
pub(super) fn stored_id() -> Option<String> {
    browser::stored_in_tab(SESSION_KEY)
}

/// Marks the tab's notes as in use until this page ends, and returns whether they were marked already. If so, they were copied from a
/// tab that is still open, or their page has crashed.
pub(super) fn mark_as_open() -> bool {
    let was_open = browser::stored_in_tab(OPEN_KEY).is_some_and(|mark| mark == "true");
    browser::store_in_tab(OPEN_KEY, "true");
    for (event, mark) in [("pagehide", "false"), ("pageshow", "true")] {
        EventListener::new(&window(), event, |_| browser::store_in_tab(OPEN_KEY, mark)).forget();
    }
    was_open
}

/// A new random id.
pub(super) fn new_id() -> String {
    format!("{:016x}", browser::random())
}

/// The ids that any tab has locked.
pub(super) async fn locked_ids() -> Vec<String> {
    let query = locks().and_then(|locks| call(&locks, "query", &Array::new()));
    let Some(promise) = query else {
        return Vec::new();
    };
    let Ok(answer) = JsFuture::from(promise).await else {
        return Vec::new();
    };
    let held = Reflect::get(&answer, &"held".into()).unwrap_or_default();
    let name = |lock: JsValue| Reflect::get(&lock, &"name".into()).ok()?.as_string();
    let held = Array::from(&held);
    held.iter()
        .filter_map(name)
        .filter_map(|name| name.strip_prefix(LOCK_PREFIX).map(str::to_owned))
        .collect()
}

/// The id of this tab's session, and the lock on it.
#[derive(Default)]
pub(super) struct SessionLock {
    id: RefCell<String>,
    /// Releases the lock.
    release: RefCell<Option<Function>>,
}

impl SessionLock {
    /// The id; empty before the first one is acquired.
    pub(super) fn id(&self) -> String {
        self.id.borrow().clone()
    }

    /// Locks and stores another id, and releases the one before.
    pub(super) fn acquire(&self, id: String) {
        browser::store_in_tab(SESSION_KEY, &id);
        self.hold(id);
    }

    /// Locks another id, and releases the one before. An empty id locks nothing.
    pub(super) fn hold(&self, id: String) {
        if let Some(release) = self.release.take() {
            // Resolving a promise cannot fail.
            let _never_fails = release.call0(&JsValue::NULL);
        }
        let promise = Promise::new(&mut |resolve, _| {
            *self.release.borrow_mut() = Some(resolve);
        });
        let hold = Closure::once_into_js(move || promise);
        if let Some(locks) = locks().filter(|_| !id.is_empty()) {
            let arguments = Array::of2(&format!("{LOCK_PREFIX}{id}").into(), &hold);
            let _asked = call(&locks, "request", &arguments);
        }
        *self.id.borrow_mut() = id;
    }
}

/// Whether the browser has locks for this page. It has none if the page comes over plain HTTP.
pub(super) fn has_locks() -> bool {
    locks().is_some()
}

/// The browser's `LockManager`, if it has one for this page.
fn locks() -> Option<JsValue> {
    let locks = Reflect::get(&window().navigator(), &"locks".into()).ok()?;
    locks.is_object().then_some(locks)
}

fn call(object: &JsValue, method: &str, arguments: &Array) -> Option<Promise> {
    let method: Function = Reflect::get(object, &method.into()).ok()?.dyn_into().ok()?;
    method.apply(object, arguments).ok()?.dyn_into().ok()
}
