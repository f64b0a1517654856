//! Keeps the buttons beside the timeline as they are during a drag. One that appeared would move the timeline under the pointer.

use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct HeldProps {
    /// Whether the user is dragging the timeline.
    pub(super) is_held: bool,
}

/// The value, or while `is_held` the one from before.
#[hook]
pub(super) fn use_held<T: Copy + 'static>(value: T, is_held: bool) -> T {
    let kept = use_mut_ref(|| value);
    if !is_held {
        kept.replace(value);
    }
    *kept.borrow()
}
