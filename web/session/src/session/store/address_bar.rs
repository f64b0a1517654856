//! The part of the address after `#`.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use glassraft_share::link;
use gloo::timers::callback::Timeout;

use crate::browser;

/// The minimum time between two changes of the address, in ms. Browsers silently ignore changes that follow too fast:
/// Safari more than 100 in 30 s.
const MIN_INTERVAL_MS: f64 = 400.0;

/// The fragment for what is shown.
#[derive(Clone)]
pub(super) struct AddressBar(Rc<Inner>);

struct Inner {
    newest: RefCell<String>,
    /// Whether the user has opened an address that names a view, which `newest` lacks until the next one is set.
    names_view: Cell<bool>,
    /// What the address shows, until the user changes it.
    written: RefCell<String>,
    /// What the entry of the history notes about the screen, beyond its fragment.
    state: RefCell<String>,
    /// Whether the entry of the history lacks that note so far.
    has_new_state: Cell<bool>,
    /// The earliest time of the next change, in ms of the browser's clock.
    next_change_ms: Cell<f64>,
    /// The timer that starts the next change of the address.
    timer: RefCell<Option<Timeout>>,
}

impl AddressBar {
    /// The address bar of a page that was opened with this fragment.
    pub(super) fn new(fragment: String) -> Self {
        Self(Rc::new(Inner {
            newest: RefCell::new(fragment.clone()),
            names_view: Cell::default(),
            written: RefCell::new(fragment),
            state: RefCell::default(),
            has_new_state: Cell::default(),
            next_change_ms: Cell::default(),
            timer: RefCell::default(),
        }))
    }

    /// The newest fragment, which the address may not show yet.
    pub(super) fn fragment(&self) -> String {
        self.0.newest.borrow().clone()
    }

    /// Shows another fragment, at once if possible: the user may reload the page.
    pub(super) fn set(&self, fragment: String) {
        let has_new_state = self.0.has_new_state.get();
        if !self.0.names_view.take() && !has_new_state && *self.0.newest.borrow() == fragment {
            return;
        }
        *self.0.newest.borrow_mut() = fragment;
        let wait_ms = browser::ms_until(self.0.next_change_ms.get());
        // Only a choice of the user changes the note, so that is too rare for the browser's limit.
        if wait_ms == 0 || has_new_state {
            self.write_unless_changed();
        } else if self.0.timer.borrow().is_none() {
            let bar = self.clone();
            let timer = Timeout::new(wait_ms, move || {
                bar.write_unless_changed();
            });
            *self.0.timer.borrow_mut() = Some(timer);
        }
    }

    /// Shows the newest fragment at once if it waits, because the page may end.
    pub(super) fn write_waiting(&self) {
        let waits = self.0.timer.borrow().is_some();
        if waits {
            self.write_unless_changed();
        }
    }

    fn write_unless_changed(&self) {
        if !self.has_changed() {
            self.write();
        }
    }

    /// Shows the newest fragment at once.
    pub(super) fn write(&self) {
        *self.0.timer.borrow_mut() = None;
        browser::set_fragment(&self.fragment(), &self.0.state.borrow());
        self.0.has_new_state.set(false);
        // The browser may write some characters in another way.
        *self.0.written.borrow_mut() = browser::fragment();
        let next_change_ms = browser::now_ms() + MIN_INTERVAL_MS;
        self.0.next_change_ms.set(next_change_ms);
    }

    pub(super) fn state(&self) -> String {
        self.0.state.borrow().clone()
    }

    /// Changes the note in the entry of the history, as soon as the next fragment is set.
    pub(super) fn set_state(&self, state: String) {
        if *self.0.state.borrow() != state {
            self.0.state.replace(state);
            self.0.has_new_state.set(true);
        }
    }

    /// Takes the fragment that the user has opened as the newest one.
    pub(super) fn accept(&self) {
        self.0.newest.replace(browser::fragment());
        let whole = browser::whole_fragment();
        let names_view = link::picture_of(&whole).is_some()
            || link::witness_of(&whole).is_some()
            || link::has_whole_catalog(&whole);
        self.0.names_view.set(names_view);
    }

    /// Keeps the newest fragment in the browser's history. The new entry is empty until the next one is set.
    pub(super) fn keep_in_history(&self) {
        self.write();
        browser::repeat_in_history();
        self.0.newest.borrow_mut().clear();
        self.write();
        self.0.next_change_ms.set(0.0);
    }

    /// Whether the user has typed another fragment since the last call.
    pub(super) fn take_change(&self) -> bool {
        let has_changed = self.has_changed();
        *self.0.written.borrow_mut() = browser::fragment();
        has_changed
    }

    /// Whether the user has typed another fragment. The app does not replace it before it was opened.
    fn has_changed(&self) -> bool {
        let has_changed = browser::fragment() != *self.0.written.borrow();
        if has_changed {
            *self.0.timer.borrow_mut() = None;
        }
        has_changed
    }
}
