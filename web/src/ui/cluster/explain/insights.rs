//! What the panel explains, held for long enough to be read.

use std::rc::Rc;

use yew::prelude::*;

use crate::browser;
use crate::session::{Insight, READING_MS, use_store, use_view};
use crate::ui::shared::widgets::PtrEq;

/// The newest insight, and one that stays for its reading time while the run plays.
#[hook]
pub(super) fn use_insights() -> [Rc<Insight>; 2] {
    let view = use_store().view();
    let newest = Rc::clone(&view.throttled.insight);
    let held = use_mut_ref(|| (Rc::clone(&newest), 0.0));
    let (mut calm, mut until_ms) = held.borrow().clone();
    // A caption has a reading time of its own, and the rule has to change with it.
    let subject = |of: &Insight| of.subject.clone().map(PtrEq);
    if !view.playing || browser::now_ms() >= until_ms || subject(&calm) != subject(&newest) {
        calm = Rc::clone(&newest);
        until_ms = browser::now_ms() + READING_MS;
    }
    held.replace((Rc::clone(&calm), until_ms));
    // Heartbeats change none of these, so they do not render the panel.
    let _inputs = use_view(move |later| {
        let insight = &later.throttled.insight;
        let stop = (!later.playing).then(|| PtrEq(Rc::clone(insight)));
        let period = (browser::now_ms() / READING_MS).floor();
        (
            insight.story.clone(),
            stop,
            subject(insight),
            period,
            later.language,
            later.voice,
        )
    });
    [newest, calm]
}
