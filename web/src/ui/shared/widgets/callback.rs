//! Handlers of events.

use yew::prelude::*;

/// A callback that keeps its own clone of a handle, such as the store or a state, and lends it to `handle`.
pub(crate) fn callback<K: Clone + 'static, E>(
    kept: &K,
    handle: impl Fn(&K, E) + 'static,
) -> Callback<E> {
    let kept = kept.clone();
    Callback::from(move |event| handle(&kept, event))
}
