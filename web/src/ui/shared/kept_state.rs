//! What the user has chosen or typed in a component outlasts it, because a change of language or a visit to another screen makes the
//! component anew.

use std::any::Any;
use std::cell::{Ref, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use yew::prelude::*;

use crate::session::use_view;
use crate::texts;
use crate::ui::shared::widgets::PtrEq;

/// The context that holds these values by name.
pub(crate) type Kept = PtrEq<RefCell<BTreeMap<&'static str, Box<dyn Any>>>>;

/// Keeps a value, and returns the one that was kept under this name before.
pub(crate) fn exchange<T: 'static>(kept: &Kept, name: &'static str, value: T) -> Option<T> {
    let before = kept.borrow_mut().insert(name, Box::new(value))?;
    before.downcast().ok().map(|found| *found)
}

/// The values that the app keeps. A component that is drawn outside the app keeps nothing.
#[hook]
pub(crate) fn use_kept() -> Kept {
    use_context::<Kept>().unwrap_or_else(|| PtrEq(Rc::default()))
}

/// A state that begins with `first`, unless it had a value in this run before the language changed.
#[hook]
pub(crate) fn use_kept_state<T>(name: &'static str, first: T) -> UseStateHandle<T>
where
    T: Clone + PartialEq + 'static,
{
    let kept = use_kept();
    let run = use_view(|view| view.runs);
    let language = *use_state(texts::language);
    let state = use_state_eq(
        || match exchange(&kept, name, (run, language, first.clone())) {
            Some((of, shown_in, value)) if of == run && shown_in != language => value,
            _ => first,
        },
    );
    exchange(&kept, name, (run, language, (*state).clone()));
    state
}

/// A state that lasts until the page ends. Work that goes on after its component has gone can still change it. A clone is the same state.
pub(crate) struct Lasting<T>(Rc<LastingParts<T>>);

#[derive(Default)]
struct LastingParts<T> {
    value: RefCell<T>,
    /// Draws the component again that has shown the value last.
    redraw: RefCell<Option<UseForceUpdateHandle>>,
}

impl<T> Clone for Lasting<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T: 'static> Lasting<T> {
    pub(crate) fn get(&self) -> Ref<'_, T> {
        self.0.value.borrow()
    }

    /// Changes the value, and shows the result.
    pub(crate) fn change(&self, edit: impl FnOnce(&mut T)) {
        edit(&mut self.0.value.borrow_mut());
        let redraw = self.0.redraw.borrow().clone();
        if let Some(component) = redraw {
            component.force_update();
        }
    }

    /// A handler that is given this state along with its input.
    pub(crate) fn callback<I: 'static>(&self, handle: impl Fn(&Self, I) + 'static) -> Callback<I> {
        let state = self.clone();
        Callback::from(move |input| handle(&state, input))
    }
}

/// The lasting state with this name. Only one component may use it at a time.
#[hook]
pub(crate) fn use_lasting<T: Default + 'static>(name: &'static str) -> Lasting<T> {
    let kept = use_kept();
    let state = use_memo((), |()| {
        let new = Lasting(Rc::<LastingParts<T>>::default());
        let found = exchange(&kept, name, new.clone()).unwrap_or(new);
        exchange(&kept, name, found.clone());
        found
    });
    state.0.redraw.replace(Some(use_force_update()));
    (*state).clone()
}

/// The maximum number of unfinished inputs of one kind that are kept. The oldest is forgotten first.
const MAX_UNFINISHED: usize = 50;

/// Keeps an unfinished input under the number of what it belongs to, such as a run.
pub(crate) fn keep_unfinished<T: 'static>(kept: &Kept, name: &'static str, owner: u64, input: T) {
    let mut all: Vec<(u64, T)> = exchange(kept, name, Vec::new()).unwrap_or_default();
    all.retain(|(other, _)| *other != owner);
    if all.len() == MAX_UNFINISHED {
        all.remove(0);
    }
    all.push((owner, input));
    exchange(kept, name, all);
}

/// The input that was left unfinished under this number.
pub(crate) fn unfinished<T: Clone + 'static>(
    kept: &Kept,
    name: &'static str,
    owner: u64,
) -> Option<T> {
    let values = kept.borrow();
    let all: &Vec<(u64, T)> = values.get(name)?.downcast_ref()?;
    all.iter()
        .find(|(other, _)| *other == owner)
        .map(|(_, input)| input.clone())
}
