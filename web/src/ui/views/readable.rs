//! The Logs view has a sentence for every step of a node, and several of them can come within a fraction of a second.

use glassraft_lessons::scene::Picture;
use yew::prelude::*;

use crate::browser;
use crate::session::{View, reading_ms, use_view};
use crate::words::Phrase;

/// Keeps each sentence for its reading time while the Logs view or one node's view plays. The session does so for the narrator's sentences.
#[hook]
pub(super) fn use_readable(newest: Option<Phrase>) -> Option<Phrase> {
    let is_paced = use_view(|view| {
        view.playing && (view.picture == Picture::Logs || view.seen_by().is_some())
    });
    let speed = use_view(|view| view.speed);
    let held = use_mut_ref(|| (None::<Phrase>, 0.0));
    let (mut shown, mut until_ms) = held.take();
    let seen_by = use_view(View::seen_by);
    let has_switched = use_mut_ref(|| seen_by).replace(seen_by) != seen_by;
    if !is_paced || has_switched {
        (shown, until_ms) = (newest, 0.0);
    } else if shown != newest && browser::now_ms() >= until_ms {
        until_ms = browser::now_ms() + newest.as_ref().map_or(0.0, |text| reading_ms(text, speed));
        shown = newest;
    }
    held.replace((shown.clone(), until_ms));
    // A playing run publishes a view in every frame, so this renders the component again when the time is up.
    let _is_read = use_view(move |_| browser::now_ms() >= until_ms);
    shown
}
