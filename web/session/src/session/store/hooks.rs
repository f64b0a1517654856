//! Hooks through which components read the session.

use std::rc::{Rc, Weak};

use glassraft_run::{Branch, BranchId};
use yew::prelude::*;

use crate::session::cluster::time::branch_comparison::BranchFindings;
use crate::session::view::View;

use super::{Inner, Listener, Store};

/// The store of the app.
#[hook]
pub fn use_store() -> Store {
    use_context::<Store>().expect("the app provides the store")
}

/// A part of the view. The component renders again when that part changes, and only then.
#[hook]
pub fn use_view<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&View) -> T + 'static,
{
    let selected = select(&use_store().view());
    let rendered = selected.clone();
    use_update_when(Box::new(move |view| select(view) != rendered));
    selected
}

/// Renders the component again when the condition holds.
#[hook]
fn use_update_when(is_outdated: Box<dyn Fn(&View) -> bool>) {
    let store = use_store();
    let update = use_force_update();
    // The listener compares the view with the selection of the last rendering.
    let condition = use_mut_ref(|| None::<Box<dyn Fn(&View) -> bool>>);
    *condition.borrow_mut() = Some(is_outdated);
    use_effect_with((), move |()| {
        let listener = move |view: &View| {
            let condition = condition.borrow();
            if condition.as_ref().is_some_and(|condition| condition(view)) {
                update.force_update();
            }
        };
        // The view may have changed since the first rendering.
        listener(&store.view());
        let subscription = store.subscribe(Rc::new(listener));
        move || drop(subscription)
    });
}

/// All branches, the active one, and the results of comparing and hashing them.
#[hook]
pub fn use_branches() -> (Rc<Vec<Branch>>, BranchId, Rc<BranchFindings>) {
    use_view(|view| {
        let throttled = &view.throttled;
        (
            Rc::clone(&throttled.branches),
            throttled.branch,
            Rc::clone(&throttled.findings),
        )
    })
}

impl Store {
    fn subscribe(&self, listener: Listener) -> Subscription {
        let id = self.0.next_listener.get();
        self.0.next_listener.set(id + 1);
        self.0.listeners.borrow_mut().push((id, listener));
        Subscription {
            store: Rc::downgrade(&self.0),
            id,
        }
    }
}

/// Removes its listener when it is dropped.
struct Subscription {
    store: Weak<Inner>,
    id: u64,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        if let Some(store) = self.store.upgrade() {
            store
                .listeners
                .borrow_mut()
                .retain(|(id, _)| *id != self.id);
        }
    }
}
