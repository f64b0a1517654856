//! Yew's most frequent hooks, compiled once instead of once for each use.
//!
//! The compiler makes more than a hundred functions for each type of state. These hooks have the names and the meaning of
//! Yew's, but give it the same type every time. Importing one takes precedence over Yew's prelude.

use std::any::Any;
use std::marker::PhantomData;
use std::ops::Deref;
use std::rc::Rc;

use yew::functional::{TearDown, hook};
use yew::html::ImplicitClone;

/// A value whose type only its user knows.
struct Erased {
    value: Box<dyn Any>,
    equals: fn(&Erased, &Erased) -> bool,
}

impl Erased {
    fn new<T: PartialEq + 'static>(value: T) -> Self {
        Self {
            value: Box::new(value),
            equals: |one, other| one.get::<T>() == other.get::<T>(),
        }
    }

    fn get<T: 'static>(&self) -> &T {
        let value = self.value.downcast_ref();
        value.expect("a component calls its hooks in the same order every time")
    }
}

impl PartialEq for Erased {
    fn eq(&self, other: &Self) -> bool {
        (self.equals)(self, other)
    }
}

/// The state of a component.
pub(crate) struct UseStateHandle<T>(yew::UseStateHandle<Erased>, PhantomData<T>);

impl<T: PartialEq + 'static> UseStateHandle<T> {
    /// Replaces the state.
    pub(crate) fn set(&self, value: T) {
        self.0.set(Erased::new(value));
    }

    /// A way to replace the state, which stays equal to itself when the state changes.
    pub(crate) fn setter(&self) -> UseStateSetter<T> {
        UseStateSetter(self.0.setter(), PhantomData)
    }
}

impl<T: 'static> Deref for UseStateHandle<T> {
    type Target = T;

    fn deref(&self) -> &T {
        self.0.get()
    }
}

impl<T> Clone for UseStateHandle<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone(), PhantomData)
    }
}

impl<T> PartialEq for UseStateHandle<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

impl<T> ImplicitClone for UseStateHandle<T> {}

/// See [`UseStateHandle::setter`].
pub(crate) struct UseStateSetter<T>(yew::UseStateSetter<Erased>, PhantomData<T>);

impl<T: PartialEq + 'static> UseStateSetter<T> {
    /// Replaces the state.
    pub(crate) fn set(&self, value: T) {
        self.0.set(Erased::new(value));
    }
}

impl<T> Clone for UseStateSetter<T> {
    fn clone(&self) -> Self {
        Self(self.0.clone(), PhantomData)
    }
}

impl<T> PartialEq for UseStateSetter<T> {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

/// State that renders its component again when it changes.
#[hook]
pub(crate) fn use_state_eq<T, F>(initial: F) -> UseStateHandle<T>
where
    T: PartialEq + 'static,
    F: FnOnce() -> T,
{
    let state = use_erased_state(Box::new(|| Erased::new(initial())));
    UseStateHandle(state, PhantomData)
}

#[hook]
fn use_erased_state<'a>(initial: Box<dyn FnOnce() -> Erased + 'a>) -> yew::UseStateHandle<Erased> {
    yew::use_state_eq(initial)
}

type Effect = Box<dyn FnOnce(&Erased) -> Box<dyn FnOnce()>>;

/// Runs an effect after the first rendering, and after each one with other dependencies.
#[hook]
pub(crate) fn use_effect_with<T, F, D>(dependencies: T, effect: F)
where
    T: PartialEq + 'static,
    F: FnOnce(&T) -> D + 'static,
    D: TearDown,
{
    let erased: Effect = Box::new(|given| {
        let end = effect(given.get());
        Box::new(|| end.tear_down())
    });
    use_erased_effect(Erased::new(dependencies), erased);
}

#[hook]
fn use_erased_effect(dependencies: Erased, effect: Effect) {
    yew::use_effect_with(dependencies, effect);
}

/// A value that is computed again only when its dependencies change.
#[hook]
pub(crate) fn use_memo<T, F, D>(dependencies: D, compute: F) -> Rc<T>
where
    T: 'static,
    F: FnOnce(&D) -> T,
    D: PartialEq + 'static,
{
    let memo = use_erased_memo(
        Erased::new(dependencies),
        Box::new(|given| Rc::new(compute(given.get()))),
    );
    memo.downcast().expect("it was computed here")
}

type Computation<'a> = Box<dyn FnOnce(&Erased) -> Rc<dyn Any> + 'a>;

#[hook]
fn use_erased_memo<'a>(dependencies: Erased, compute: Computation<'a>) -> Rc<dyn Any> {
    Rc::clone(&*yew::use_memo(dependencies, compute))
}
