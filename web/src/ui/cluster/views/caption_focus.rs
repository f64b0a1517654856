//! Which entry and which key the shown caption is about.

use std::rc::Rc;

use glassraft_base::NodeId;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_explanation::outcome::{Fate, Finding};
use glassraft_explanation::stop::Highlight;
use glassraft_explanation::story::{Content, Topic};
use glassraft_lessons::visible_data::CaptionFocus;
use glassraft_reasons::{Answer, Question};

use crate::session::View;
use crate::words;

/// The longest value that a label shows.
const MAX_VALUE_CHARS: usize = 10;

pub(super) fn caption_focus(view: &View) -> CaptionFocus {
    if let Some(answer) = view.why.answer() {
        return focus_of_answer(answer);
    }
    let throttled = &view.throttled;
    let frame = &view.frame;
    // At its pauses, a lesson chooses the focus itself. While a workload plays, following the caption would keep the rows moving.
    let is_at_pause = throttled
        .lesson
        .as_ref()
        .is_some_and(|lesson| lesson.arrived && !lesson.left);
    if is_at_pause || view.playing && frame.workload.clients > 0 {
        return CaptionFocus::default();
    }
    if let Some(outcome) = view.outcome() {
        return CaptionFocus::of_outcome(outcome, frame);
    }
    if let Some(Content::Conflict(conflict)) = view.phase().map(|phase| &phase.content) {
        return CaptionFocus {
            index: Some(conflict.index),
            key: None,
        };
    }
    let narrated = match &throttled.insight.phase {
        Some(told) => told.sentence.as_ref(),
        None if view.stop().is_some() => None,
        None => throttled.caption.as_ref().map(|caption| &caption.sentence),
    };
    let stop = throttled.insight.subject.as_ref();
    let mut focus = stop
        .map(|it| CaptionFocus::of(it, narrated))
        .unwrap_or_default();
    if let Some(Topic::Read(key)) = throttled.insight.story.as_ref().map(|story| &story.topic) {
        focus.key.get_or_insert_with(|| Rc::from(&key[..]));
    }
    // Kubernetes reads and writes keys of its own all the time.
    focus.key.take_if(|_| frame.has_kubernetes());
    focus
}

/// Whether the caption says that a snapshot is sent or installed.
pub(super) fn is_about_snapshot(view: &View) -> bool {
    let is_sent = view
        .phase()
        .is_some_and(|phase| matches!(phase.content, Content::Snapshot { .. }));
    let subject = view.throttled.insight.subject.as_ref();
    is_sent || subject.is_some_and(|stop| stop.is.first_index > stop.was.last_index() + 1)
}

/// The beginning of the value of which the caption says that a node has deleted it from its log.
pub(super) fn deleted_value(view: &View, node: NodeId) -> Option<String> {
    Some(words::beginning(
        deleted_write(view, node)?.value()?,
        MAX_VALUE_CHARS,
    ))
}

fn deleted_write(view: &View, node: NodeId) -> Option<&Subject> {
    if let Some(outcome) = view.outcome() {
        return outcome.findings.iter().find_map(|finding| match finding {
            Finding::Writes {
                subjects,
                fate: Fate::Discarded(nodes),
                ..
            } if nodes.contains(&node) => subjects.last(),
            _ => None,
        });
    }
    let stop = view.throttled.insight.subject.as_ref()?;
    stop.highlights
        .iter()
        .find_map(|highlight| match highlight {
            Highlight::Narrated(Caption::TruncatedLog { node: at, subject }, _) if *at == node => {
                Some(subject)
            }
            _ => None,
        })
}

fn focus_of_answer(answer: &Answer) -> CaptionFocus {
    let newest = answer.entries.iter().map(|(_, index)| *index).max();
    let (index, key) = match &answer.question {
        Question::Entry { index, .. } | Question::Survival(index) => (Some(*index), None),
        Question::Value { key, .. } => (newest, Some(Rc::from(&key[..]))),
        Question::Request(_) => (newest, None),
        Question::Leader | Question::Vote(_) | Question::Timer(_) => (None, None),
    };
    CaptionFocus { index, key }
}
