//! Which step is explained at the shown moment.

use std::rc::Rc;

use glassraft_explanation::narration::Sentence;
use glassraft_explanation::stop::{Highlight, Stop};
use glassraft_lessons::scene::Picture;
use glassraft_run::RaftStep;

use crate::session::{Insight, LessonView, View};
use crate::texts::raft_rules;
use crate::words::rules::{Reasoning, explain, explain_stop};
use crate::words::{Phrase, keyed_writes};

/// Whether a lesson's question awaits its answer. The rule that has decided the latest step is often that answer, or leads straight to it.
pub(super) fn is_question_open(view: &View) -> bool {
    let scene = view.throttled.lesson.as_ref();
    scene.is_some_and(LessonView::waits_for_answer)
}

/// What the panel explains.
pub(crate) enum Explained<'a> {
    Stop(&'a Stop),
    /// Between two stops, the Logs view has the latest step of Raft as its caption, and so do the rules of a lesson.
    Step(&'a RaftStep),
}

impl<'a> Explained<'a> {
    pub(crate) fn of(view: &'a View, insight: &'a Insight) -> Option<Self> {
        let latest = || view.throttled.step.as_deref().map(Self::Step);
        let shows_steps = view.picture == Picture::Logs
            || view.seen_by().is_some()
            || view.throttled.lesson.is_some();
        if insight.stop.is_none()
            && insight.outcome.is_none()
            && insight.phase.is_none()
            && shows_steps
        {
            return latest();
        }
        if insight.shows_table {
            return None;
        }
        insight.subject.as_deref().map(Self::Stop)
    }

    pub(super) fn step(&self) -> Option<&'a RaftStep> {
        match self {
            Self::Stop(stop) => stop.step.as_deref(),
            Self::Step(step) => Some(step),
        }
    }
}

/// Why the node has done what the caption says.
pub(super) fn reasoning(view: &View, insight: &Insight) -> Option<Reasoning> {
    if is_question_open(view) {
        return None;
    }
    Some(match Explained::of(view, insight)? {
        Explained::Stop(stop) => explain_stop(stop, &view.setup),
        Explained::Step(step) => explain(step, &view.setup),
    })
}

/// Whether the sentence about a stop's step of Raft says what matters, in the terms of the Logs view.
fn is_told_by_step(stop: &Stop) -> bool {
    let has_run = stop.was.role().is_some() && stop.is.role().is_some();
    let says_more = |highlight: &Highlight| {
        matches!(
            highlight,
            Highlight::SplitVote(_)
                | Highlight::Read(_)
                | Highlight::Unreachable(_)
                | Highlight::Found(_)
                | Highlight::Actions(_)
        )
    };
    stop.own_step()
        .is_some_and(|step| has_run || !step.rulings.is_empty())
        && !stop.highlights.iter().any(says_more)
}

/// The latest step, unless the narrator has something later to tell.
pub(super) fn present_step(view: &View) -> Option<&Rc<RaftStep>> {
    let throttled = &view.throttled;
    let step = throttled.step.as_ref()?;
    if view.outcome().is_some() || view.phase().is_some() {
        return None;
    }
    let caption = throttled.caption.as_deref();
    let has_just_ended = step.events.end == throttled.frame.events && step.at == throttled.now;
    let is_overtaken = caption.is_some_and(|caption| {
        caption.events > step.events.end || matches!(caption.sentence, Sentence::Quiet(_))
    });
    (has_just_ended || !is_overtaken || view.stop().is_some()).then_some(step)
}

/// The sentence about the present step in the Logs view, or else about the present stop.
pub(crate) fn rule_caption(view: &View) -> Option<Phrase> {
    let is_worded = view.picture == Picture::Logs && view.stop().is_none_or(is_told_by_step);
    if !is_worded {
        return view.stop_caption();
    }
    let Some(step) = present_step(view) else {
        return view.stop_caption();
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
    } else if view.names_keys() {
        keyed_writes::step(reasoning.sentence, step)
    } else {
        reasoning.sentence
    })
}
