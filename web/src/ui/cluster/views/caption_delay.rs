//! Keeps captions long enough to be read.
//!
//! One node's view and a student's program have no phases, and several of their sentences can come within a fraction of a second.

use yew::prelude::*;

use crate::browser;
use crate::session::{View, reading_ms, use_view};
use crate::words::Phrase;

/// The sentence to show. While the run plays without phases, each stays for its reading time before `newest` replaces it.
#[hook]
pub(super) fn use_readable(newest: Option<Phrase>) -> Option<Phrase> {
    let is_paced =
        use_view(|view| view.playing && view.phase().is_none() && view.outcome().is_none());
    let speed = use_view(|view| view.speed);
    let held = use_mut_ref(|| (None::<Phrase>, 0.0));
    let (mut shown, mut until_ms) = held.take();
    let seen_by = use_view(View::seen_by);
    let has_switched = use_mut_ref(|| seen_by).replace(seen_by) != seen_by;
    if !is_paced || has_switched {
        shown = newest;
        until_ms = 0.0;
    } else if shown != newest && browser::now_ms() >= until_ms {
        until_ms = browser::now_ms() + newest.as_ref().map_or(0.0, |text| reading_ms(text, speed));
        shown = newest;
    }
    held.replace((shown.clone(), until_ms));
    // A playing run publishes a view in every frame, so this renders the component again when the time is up.
    let _is_read = use_view(move |_| browser::now_ms() >= until_ms);
    shown
}
