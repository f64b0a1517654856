//! Which step is explained at the shown moment.

use std::rc::Rc;

use glassraft_core::narration::Sentence;
use glassraft_core::scene::Picture;
use glassraft_core::trace::RaftStep;

use crate::session::{Insight, SceneView, View};
use crate::texts::raft_rules;
use crate::words::Phrase;
use crate::words::raft::{Reasoning, explain, highlighted, narrow};

/// The rule that has decided the latest step is often the answer, or leads straight to it.
pub(super) fn is_question_open(view: &View) -> bool {
    let scene = view.throttled.scene.as_ref();
    scene.is_some_and(SceneView::waits_for_answer)
}

/// Why the node of the explained step has done what the caption says.
pub(super) fn reasoning(view: &View, insight: &Insight) -> Option<Reasoning> {
    let step = insight.step.as_ref().filter(|_| !is_question_open(view))?;
    let mut reasoning = explain(step, &view.setup);
    // The Logs view shows whole steps.
    if let Some(reached) = insight
        .reached
        .as_ref()
        .filter(|_| view.picture != Picture::Logs)
    {
        narrow(&mut reasoning, step, insight.highlight.as_ref(), reached);
    }
    Some(reasoning)
}

/// The caption of a stop in a write or an election.
pub(crate) fn stop_caption(view: &View) -> Option<Phrase> {
    let highlight = view.throttled.insight.highlight.as_ref()?;
    (!view.playing).then(|| highlighted(view.voice, highlight))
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

/// The sentence about the present step in the Logs view, or else about the present stop.
pub(crate) fn headline(view: &View) -> Option<Phrase> {
    let Some(step) = present_step(view).filter(|_| view.picture == Picture::Logs) else {
        return stop_caption(view);
    };
    let caption = view.throttled.caption.as_deref();
    // The narrator knows why a node went down or started, and what follows from that for the cluster. It does not know
    // of an interrupted snapshot.
    let has_run = step.before.role().is_some() && step.after.role().is_some();
    let is_narrated = caption.is_some_and(|caption| caption.events > step.events.start);
    let is_open = is_question_open(view);
    if is_narrated && (is_open || !has_run && step.rulings.is_empty()) {
        return None;
    }
    let reasoning = explain(step, &view.setup);
    Some(if is_open {
        raft_rules::title_as_sentence(reasoning.title)
    } else {
        reasoning.sentence
    })
}
