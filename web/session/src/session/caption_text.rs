//! The words of the caption about the run, on which its reading time depends.

use glassraft_explanation::narration::{Sentence, Situation, writes_need_keys};
use glassraft_explanation::outcome::Outcome;
use glassraft_explanation::stop::{Highlight, Stop};

use crate::words::{self, Phrase};

use super::lesson_view::LessonView;
use super::view::View;

impl View {
    /// The outcome, if it is the caption.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.throttled.insight.outcome.as_deref()
    }

    /// Its words.
    pub fn outcome_caption(&self) -> Option<Phrase> {
        Some(words::outcome::caption(
            self.setup.system_kind(),
            self.outcome()?,
            writes_need_keys(&self.throttled.frame),
        ))
    }

    /// The caption of the present stop. Some stops keep theirs while the run plays on, because no single event tells the point.
    pub fn stop_caption(&self) -> Option<Phrase> {
        let lasts = |stop: &&Stop| {
            self.throttled.lesson.is_none()
                && stop.events.end <= self.frame.events
                && stop.highlights.iter().any(|highlight| {
                    matches!(
                        highlight,
                        Highlight::Actions(_)
                            | Highlight::Restarted
                            | Highlight::Unreachable(_)
                            | Highlight::Outnumbered(_)
                            | Highlight::Abandoned(_)
                            | Highlight::SplitVote(_)
                            | Highlight::Found(_)
                            | Highlight::Tampered(_)
                            | Highlight::SenderDown(_)
                            | Highlight::HandedOver(_)
                            | Highlight::Reunited(_)
                            | Highlight::CannotWin(_)
                            | Highlight::Rival(_)
                    )
                })
        };
        let stop = self
            .stop()
            .or(self.throttled.insight.subject.as_deref().filter(lasts))?;
        Some(words::stops::caption(self.voice, &self.setup, stop))
    }

    /// What has happened, and what follows from it. `told` takes the place of the narrator's sentence.
    pub fn narration(&self, told: Option<Phrase>) -> Option<Phrase> {
        if let Some(whole) = self
            .throttled
            .perception
            .clone()
            .or_else(|| self.outcome_caption())
        {
            return Some(whole);
        }
        // The sentence whose consequences for the cluster are worth adding.
        let cause = match (self.stop().map(|stop| &stop.highlights[0]), &told) {
            (Some(Highlight::Narrated(first, _)), _) if told == self.stop_caption() => first,
            (_, Some(_)) => return told,
            (_, None) => &self.throttled.caption.as_ref()?.sentence,
        };
        let system = self.setup.system_kind();
        let sentence = told.unwrap_or_else(|| {
            let plain = words::sentence(self.voice, system, cause);
            if self.names_keys() {
                words::keyed::sentence(plain, cause)
            } else {
                plain
            }
        });
        let mut nodes = self.throttled.frame.nodes.iter();
        let has_pre_vote = self.setup.options.pre_vote
            || nodes.any(|node| {
                let options = node.next_options.as_ref();
                options.is_some_and(|options| options.pre_vote)
            });
        let situation = &self.throttled.situation;
        let keyed = |phrase, about| {
            if self.names_keys() {
                words::keyed::situation(phrase, about, &self.throttled.frame)
            } else {
                phrase
            }
        };
        let consequence = words::after(system, cause, situation, has_pre_vote)
            .map(|phrase| keyed(phrase, situation));
        // What follows is often the answer.
        let scene = self.throttled.lesson.as_ref();
        // These states pass before they can be read.
        let is_fleeting = self.playing
            && self.can_skip()
            && matches!(
                **situation,
                Situation::Behind { .. } | Situation::OldLeader { .. }
            );
        let after = consequence
            .filter(|_| !is_fleeting && !scene.is_some_and(LessonView::waits_for_answer));
        let whole = match after {
            Some(after) => sentence.then(after),
            None => sentence,
        };
        Some(match cause {
            Sentence::Quiet(quiet) => keyed(whole, quiet),
            _ => whole,
        })
    }
}
