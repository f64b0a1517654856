//! Automatic saving of the current session.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_run::BranchId;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;

use crate::browser;
use crate::model::{SessionSummary, Speed, StorageError};

use super::sessions::SessionStorage;
use super::tab;

/// The minimum time between the starts of two saves, in ms.
const MIN_INTERVAL_MS: f64 = 1_000.0;

/// The interval is at least this many times as long as the last save took, so that saving a
/// large session does not slow down the app.
const MIN_INTERVAL_PER_COST: f64 = 20.0;

/// Two sessions with the same fingerprint need not be saved twice.
#[derive(Clone, Debug, PartialEq)]
pub struct Fingerprint {
    /// The number of the run in this tab.
    pub run: u64,

    pub branch: BranchId,
    /// The ids and names of all branches.
    pub branches: Vec<(BranchId, String)>,
    /// The number of user actions.
    pub actions: usize,
    /// The shown moment.
    pub events: u64,
    pub now: Micros,
    /// The newest moment.
    pub end: Micros,
    pub playing: bool,
    pub speed: Speed,
}

/// Decides when the session is saved, and under which id. A clone is the same autosave.
#[derive(Clone)]
pub struct Autosave(Rc<Inner>);

struct Inner {
    storage: SessionStorage,
    /// The session that was last saved under the current id.
    last_saved: RefCell<Option<Fingerprint>>,
    /// Whether the user did anything in the session.
    has_changes: Cell<bool>,
    is_saving: Cell<bool>,
    /// The earliest time of the next save, in ms of the browser's clock.
    next_save_ms: Cell<f64>,
    /// The timer that starts the next save.
    timer: RefCell<Option<Timeout>>,
    /// Whether the last save failed. Only the first of several failures is reported.
    failed: Cell<bool>,
}

impl Autosave {
    pub fn new(storage: SessionStorage) -> Self {
        Self(Rc::new(Inner {
            storage,
            last_saved: RefCell::default(),
            has_changes: Cell::default(),
            is_saving: Cell::default(),
            next_save_ms: Cell::default(),
            timer: RefCell::default(),
            failed: Cell::default(),
        }))
    }

    pub fn storage(&self) -> &SessionStorage {
        &self.0.storage
    }

    /// The id of the session; `None` if the user has done nothing in it, because the next session may then reuse the id.
    pub(crate) fn own_id(&self) -> Option<String> {
        let has_changes = self.0.has_changes.get();
        has_changes.then(|| self.0.storage.lock().id())
    }

    /// Saves another session from now on, under `id`. Without an id it gets a new one, or
    /// replaces the session before if the user did nothing in that.
    pub(crate) fn start_session(&self, id: Option<String>) {
        let lock = self.0.storage.lock();
        let is_id_reusable = self.0.last_saved.take().is_some() && !self.0.has_changes.get();
        self.0.has_changes.set(id.is_some());
        match id {
            Some(id) if id == lock.id() => {}
            Some(id) => lock.acquire(id),
            None if is_id_reusable => {}
            None => lock.acquire(tab::new_id()),
        }
    }

    /// The time until the session should be saved, in ms; `None` if that is not necessary or
    /// scheduled already.
    pub fn delay_ms(&self, session: &Fingerprint) -> Option<u32> {
        let is_scheduled = self.0.is_saving.get() || self.0.timer.borrow().is_some();
        let is_due = !is_scheduled && self.has_changed(session);
        is_due.then(|| browser::ms_until(self.0.next_save_ms.get()))
    }

    /// Keeps the timer that starts the next save.
    pub(crate) fn set_timer(&self, timer: Timeout) {
        *self.0.timer.borrow_mut() = Some(timer);
    }

    pub(crate) fn clear_timer(&self) {
        self.0.timer.take();
    }

    /// Whether the session differs from what was last saved.
    pub fn has_changed(&self, session: &Fingerprint) -> bool {
        self.0.storage.is_open() && self.0.last_saved.borrow().as_ref() != Some(session)
    }

    /// Saves the text that `write` returns, and calls `done` with the error that is to be reported.
    ///
    /// `is_complete` is false if only a part of a saved session could be restored: then the
    /// saved one is not overwritten.
    pub fn save(
        &self,
        fingerprint: Fingerprint,
        is_complete: bool,
        summary: SessionSummary,
        write: impl FnOnce() -> Result<String, StorageError>,
        done: impl FnOnce(Option<StorageError>) + 'static,
    ) {
        let inner = &self.0;
        let previous = inner.last_saved.replace(Some(fingerprint));
        if !is_complete && previous.is_none() {
            inner.storage.lock().acquire(tab::new_id());
        }
        inner.has_changes.set(summary.has_changes());
        inner.is_saving.set(true);
        let summary = SessionSummary {
            id: inner.storage.lock().id(),
            ..summary
        };
        let started = browser::now_ms();
        let text = write();
        let cost = browser::now_ms() - started;
        let interval = MIN_INTERVAL_MS.max(cost * MIN_INTERVAL_PER_COST);
        inner.next_save_ms.set(started + interval);
        let autosave = self.clone();
        spawn_local(async move {
            let Inner {
                storage,
                is_saving,
                failed,
                ..
            } = &*autosave.0;
            let saved = match text {
                Ok(text) => storage.put(&summary, &text).await,
                Err(error) => Err(error),
            };
            is_saving.set(false);
            let error = saved.err();
            let failed_before = failed.replace(error.is_some());
            done(if failed_before { None } else { error });
            // If this fails, it is tried again after the next save.
            let _retried = storage.delete_old().await;
        });
    }
}
