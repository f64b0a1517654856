//! What the user has chosen or typed in a component outlasts it, because a change of language or a visit to another screen makes the
//! component anew.

use std::any::Any;
use std::cell::RefCell;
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
