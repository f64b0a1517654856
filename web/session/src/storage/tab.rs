//! The session id of this tab.
//!
//! The id is in the tab's `sessionStorage`, which survives a reload and a crash of the page. A
//! duplicated tab gets a copy of it. So each tab also holds a lock (Web Locks API) on its id,
//! which the browser releases when the page ends for any reason. In a browser without locks a
//! duplicated tab writes the same session.

use std::cell::RefCell;

use gloo::utils::window;
use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::browser;

/// The key of the id in `sessionStorage`.
const STORAGE_KEY: &str = "glassraft.session";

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
    window()
        .session_storage()
        .ok()??
        .get_item(STORAGE_KEY)
        .ok()?
}

fn store_id(id: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        // Without a stored id, a reload opens the run of the address.
        let _optional = storage.set_item(STORAGE_KEY, id);
    }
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
        store_id(&id);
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
