//! Which sentence stands above the picture, and is the title of its images.
//!
//! Playback decides which phase or outcome is told. This is the one place that ranks it among all else that can be said about the
//! shown moment.

use std::rc::Rc;

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::Caption;
use glassraft_explanation::stop::{Highlight, Stop, Verdict};
use glassraft_lessons::lesson::ViewKind;
use glassraft_run::RaftStep;

use crate::model::{Notice, PageView, Screen};
use crate::session::view::View;
use crate::texts::raft_rules;
use crate::words::rules::explain;
use crate::words::{self, Phrase, keyed_writes};

/// How long a violated property stays the subject of the caption and the chart, in µs.
pub const BROKEN_SHOWN_US: Micros = 1_000_000;

impl View {
    /// The answer to the user's question, or else what has happened and what follows from it.
    pub fn caption(&self) -> Option<Phrase> {
        if let Some(refusal) = self.refusal_in_caption() {
            return Some(refusal);
        }
        if let Some(answer) = self.why.answer() {
            return Some(words::why::caption(answer));
        }
        if let Some(chart) = self.lesson_chart() {
            return Some(words::experiment::title(chart.kind()).into());
        }
        if let Some((draft, revealed)) = self.voted_table() {
            return Some(words::log_table::vote_headline(&draft.answered, revealed));
        }
        if let Some(question) = self.posed_question() {
            return Some(words::practice::prompt(&question));
        }
        if let Some(report) = self.report() {
            return Some(words::real_cluster::headline(report));
        }
        if let Some(explained) = self.explained() {
            return Some(explained);
        }
        self.narration(self.rule_caption())
    }

    /// The nodes that the caption of a paused run names, so that the picture can make them stand out. An answer of "Why?" has marks of
    /// its own, and a lesson's text is about more than its moment.
    pub fn named_nodes(&self) -> Vec<NodeId> {
        if self.playing || self.why.answer().is_some() || self.throttled.lesson.is_some() {
            return Vec::new();
        }
        let mut named = self.caption().map(|said| said.nodes()).unwrap_or_default();
        // The nodes for which a commit does not wait are named because they do not matter.
        if let Some(stop) = &self.throttled.insight.subject
            && let Highlight::Counted(count) = &stop.highlights[0]
            && matches!(count.verdict, Verdict::Commits(_))
        {
            named.retain(|node| *node == count.leader || !count.missing.contains(node));
        }
        named
    }

    /// Why the user's action was refused. The eye is on the caption, so that says it in place of a notice.
    pub fn refusal_in_caption(&self) -> Option<Phrase> {
        let is_free = self.throttled.lesson.is_none() && self.has_outcomes() && !self.shows_slide();
        let is_in_sight = self.page == PageView::Presenting || self.screen == Screen::OwnRun;
        if !is_in_sight || !is_free {
            return None;
        }
        match self.notice.as_deref()? {
            Notice::Unavailable(reason) => Some(words::search::unavailable(*reason).into()),
            other => other.refusal().map(words::failure),
        }
    }

    /// The operations that no order explains, or the moment that helps to explain them. While the programs are paused,
    /// nothing else matters to a student whose program has lost a write.
    fn explained(&self) -> Option<Phrase> {
        let explanation = self.throttled.explanation.as_ref()?;
        let broken = explanation.at;
        let events = self.throttled.frame.events;
        let is_recent =
            self.throttled.stands_still() || self.throttled.now < broken.at + BROKEN_SHOWN_US;
        if let Some(lost) = &explanation.lost
            && events > broken.event.0
            && is_recent
        {
            return Some(words::violation::headline(lost));
        }
        let mut moments = explanation.moments.iter();
        let shown = moments.find(|moment| moment.when.event.0 + 1 == events)?;
        words::violation::moment(&shown.what)
    }

    /// The sentence about the present step in the Logs view, or else about the present stop.
    pub fn rule_caption(&self) -> Option<Phrase> {
        let is_worded = self.picture == ViewKind::Logs && self.stop().is_none_or(is_told_by_step);
        if !is_worded {
            return self.stop_caption();
        }
        let Some(step) = self.present_step() else {
            return self.stop_caption();
        };
        let caption = self.throttled.caption.as_deref();
        // The narrator knows why a node went down or started, and what follows from that for the cluster. It does not know
        // of an interrupted snapshot.
        let has_run = step.before.role().is_some() && step.after.role().is_some();
        let is_narrated = caption.is_some_and(|caption| caption.events > step.events.start);
        let is_open = self.is_question_open();
        if is_narrated && (is_open || !has_run && step.rulings.is_empty()) {
            return None;
        }
        let reasoning = explain(step, &self.setup);
        Some(if is_open {
            raft_rules::title_as_sentence(reasoning.title)
        } else if self.names_keys() {
            keyed_writes::step(reasoning.sentence, step)
        } else {
            reasoning.sentence
        })
    }

    /// The latest step, unless the narrator has something later to tell.
    pub fn present_step(&self) -> Option<&Rc<RaftStep>> {
        let throttled = &self.throttled;
        let step = throttled.step.as_ref()?;
        if self.outcome().is_some() || self.phase().is_some() && self.stop().is_none() {
            return None;
        }
        let caption = throttled.caption.as_deref();
        let has_just_ended = step.events.end == throttled.frame.events && step.at == throttled.now;
        let is_overtaken = caption.is_some_and(|caption| {
            caption.events > step.events.end || matches!(caption.sentence, Caption::Quiet(_))
        });
        (has_just_ended || !is_overtaken || self.stop().is_some()).then_some(step)
    }

    /// Whether a lesson's question awaits its answer. The rule that has decided the latest step is often that answer, or leads straight to it.
    pub fn is_question_open(&self) -> bool {
        matches!(&self.throttled.lesson, Some(lesson) if lesson.waits_for_answer())
    }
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
