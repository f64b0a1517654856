//! Which step is explained at the shown moment.

use std::rc::Rc;

use glassraft_core::narration::Sentence;
use glassraft_core::scene::Picture;
use glassraft_core::trace::RaftStep;
use yew::prelude::*;

use crate::session::{SceneView, View, use_view};
use crate::texts::raft_rules;
use crate::ui::widgets::PtrEq;
use crate::words::Phrase;
use crate::words::raft::explain;

/// The rule that has decided the latest step is often the answer, or leads straight to it.
pub(super) fn is_question_open(view: &View) -> bool {
    let scene = view.throttled.scene.as_ref();
    scene.is_some_and(SceneView::waits_for_answer)
}

/// The latest step, unless a question is open. The component also renders again when the language changes.
#[hook]
pub(super) fn use_step() -> Option<Rc<RaftStep>> {
    let (step, _) = use_view(|view| {
        let step = view.throttled.step.clone();
        (
            step.filter(|_| !is_question_open(view)).map(PtrEq),
            view.language,
        )
    });
    step.map(|step| step.0)
}

/// The latest step, unless the narrator has something later to tell.
pub(super) fn present_step(view: &View) -> Option<&Rc<RaftStep>> {
    let throttled = &view.throttled;
    let step = throttled.step.as_ref()?;
    let caption = throttled.caption.as_deref();
    let has_just_ended = step.events.end == throttled.frame.events && step.at == throttled.now;
    let is_overtaken = caption.is_some_and(|caption| {
        caption.events > step.events.end || matches!(caption.sentence, Sentence::Quiet(_))
    });
    (has_just_ended || !is_overtaken).then_some(step)
}

/// The sentence about the present step, if the Logs view is shown.
pub(crate) fn headline(view: &View) -> Option<Phrase> {
    let step = present_step(view).filter(|_| view.picture == Picture::Logs)?;
    let caption = view.throttled.caption.as_deref();
    // The narrator knows why a node went down or started, and what follows from that for the cluster.
    let has_run = step.before.role().is_some() && step.after.role().is_some();
    let is_narrated = caption.is_some_and(|caption| caption.events > step.events.start);
    let is_open = is_question_open(view);
    if is_narrated && (is_open || !has_run) {
        return None;
    }
    let reasoning = explain(step, &view.setup);
    Some(if is_open {
        raft_rules::title_as_sentence(reasoning.title)
    } else {
        reasoning.sentence
    })
}
