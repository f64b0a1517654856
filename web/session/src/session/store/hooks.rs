//! Hooks through which components read the session.

use std::rc::{Rc, Weak};

use glassraft_run::{Branch, BranchId};
use yew::prelude::*;

use crate::session::clock::Clock;
use crate::session::cluster::time::branch_comparison::BranchFindings;
use crate::session::exam::ExamState;
use crate::session::teach::class::ClassState;
use crate::session::teach::lecture::LectureState;
use crate::session::view::View;

use super::change::{Change, Part};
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
    use_selected(Change::State, move |store| select(&store.view()))
}

/// A part of the lecture.
#[hook]
pub fn use_lecture<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&LectureState, &View) -> T + 'static,
{
    use_selected(Change::State, move |store| {
        select(&store.lecture(), &store.view())
    })
}

/// A part of the class that votes.
#[hook]
pub fn use_class<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&ClassState, &View) -> T + 'static,
{
    use_selected(Change::State, move |store| {
        select(&store.class(), &store.view())
    })
}

/// A part of what the exam tools remember.
#[hook]
pub fn use_exam<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&ExamState) -> T + 'static,
{
    use_selected(Change::State, move |store| select(&store.exam()))
}

/// Something that depends on the messages or the timers. It is selected again after each event, even a routine one.
#[hook]
pub fn use_traffic<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&View, &Clock) -> T + 'static,
{
    use_selected(Change::Traffic, move |store| {
        select(&store.view(), &store.clock())
    })
}

/// Something that depends on the time. It is selected again in every frame, which must therefore be cheap.
#[hook]
pub fn use_clock<T, F>(select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&View, &Clock) -> T + 'static,
{
    use_selected(Change::Time, move |store| {
        select(&store.view(), &store.clock())
    })
}

/// Selects something after each change that is at least of the kind `interest`, and renders the component again if it differs.
#[hook]
fn use_selected<T, F>(interest: Change, select: F) -> T
where
    T: Clone + PartialEq + 'static,
    F: Fn(&Store) -> T + 'static,
{
    let selected = select(&use_store());
    let rendered = selected.clone();
    use_update_when(interest, Box::new(move |store| select(store) != rendered));
    selected
}

type Condition = Box<dyn Fn(&Store) -> bool>;

/// Renders the component again when the condition holds.
#[hook]
fn use_update_when(interest: Change, is_outdated: Condition) {
    let store = use_store();
    let part = use_context::<Part>().unwrap_or_default();
    let update = use_force_update();
    // The listener compares the store with the selection of the last rendering.
    let condition = use_mut_ref(|| None::<Condition>);
    *condition.borrow_mut() = Some(is_outdated);
    use_effect_with((), move |()| {
        let hear = move |changed: &Store| {
            let condition = condition.borrow();
            if condition
                .as_ref()
                .is_some_and(|condition| condition(changed))
            {
                update.force_update();
            }
        };
        // The store may have changed since the first rendering.
        hear(&store);
        let subscription = store.subscribe(interest, part, Rc::new(hear));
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
    fn subscribe(&self, interest: Change, part: Part, hear: Rc<dyn Fn(&Self)>) -> Subscription {
        let id = self.0.next_listener.get();
        self.0.next_listener.set(id + 1);
        self.0.listeners.borrow_mut().push(Listener {
            id,
            interest,
            part,
            hear,
        });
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
                .retain(|listener| listener.id != self.id);
        }
    }
}
