//! The words of the caption about the run.

use glassraft_explanation::narration::{Caption, Situation, writes_need_keys};
use glassraft_explanation::outcome::Outcome;
use glassraft_explanation::quorum::{has_pre_vote, has_quorum};
use glassraft_explanation::stop::Highlight;
use glassraft_explanation::story::Phase;

use crate::model::PageView;
use crate::session::view::View;
use crate::words::{self, Phrase};

impl View {
    /// Whether the terms in sentences lead to their explanations, which are about Raft and appear only when the whole app is shown.
    pub fn explains_terms(&self) -> bool {
        self.page == PageView::Full && self.setup.system.has_raft_log() && self.report().is_none()
    }

    /// The outcome, once the story has come to it.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.throttled.insight.outcome.as_deref()
    }

    /// What the outcome says above the picture.
    fn outcome_caption(&self) -> Option<Phrase> {
        Some(words::outcome::caption(
            self.voice,
            self.setup.system,
            self.outcome()?,
            writes_need_keys(&self.throttled.frame),
        ))
    }

    /// All that the outcome says.
    pub fn outcome_in_full(&self) -> Option<Phrase> {
        Some(words::outcome::in_full(
            self.voice,
            self.setup.system,
            self.outcome()?,
            writes_need_keys(&self.throttled.frame),
        ))
    }

    /// What the outcome says beyond the caption.
    pub fn outcome_beyond_caption(&self) -> Option<Phrase> {
        words::outcome::beyond(
            &self.story_caption()?,
            self.voice,
            self.setup.system,
            self.outcome()?,
            writes_need_keys(&self.throttled.frame),
        )
    }

    /// The action that the last one has replaced after an *Undo*, and its outcome.
    pub fn other_ending(&self) -> Option<Phrase> {
        let ending = self.throttled.other_ending.as_ref()?;
        let action = words::stops::highlighted(
            self.voice,
            &self.setup,
            &ending.action,
            &ending.action.highlights[0],
        );
        let outcome = ending.outcome.iter().map(|own| {
            words::outcome::caption(self.voice, self.setup.system, own, ending.action.names_keys)
        });
        Some(outcome.fold(action, Phrase::then))
    }

    /// The phase, if it is the caption.
    pub fn phase(&self) -> Option<&Phase> {
        Some(&self.throttled.insight.phase.as_ref()?.phase)
    }

    /// The caption of the phase or of the outcome.
    pub fn story_caption(&self) -> Option<Phrase> {
        let phase = self.throttled.insight.phase.as_ref();
        phase
            .map(|told| told.caption(self.voice, &self.setup))
            .or_else(|| self.outcome_caption())
    }

    /// The caption of the stop at which the run is paused.
    pub fn stop_caption(&self) -> Option<Phrase> {
        Some(words::stops::caption(self.voice, &self.setup, self.stop()?))
    }

    /// What has happened, and what follows from it. `told` takes the place of the narrator's sentence.
    pub fn narration(&self, told: Option<Phrase>) -> Option<Phrase> {
        if let Some(whole) = self
            .throttled
            .perception
            .clone()
            .or_else(|| self.story_caption())
        {
            return Some(whole);
        }
        // The sentence whose consequences for the cluster are worth adding.
        let cause = match (self.stop().map(|stop| &stop.highlights[0]), &told) {
            (Some(Highlight::Narrated(first, _)), _) if told == self.stop_caption() => first,
            (_, Some(_)) => return told,
            (_, None) => &self.throttled.caption.as_ref()?.sentence,
        };
        let system = self.setup.system;
        let sentence = told.unwrap_or_else(|| {
            let plain = words::sentence(self.voice, system, cause);
            if self.names_keys() {
                words::keyed_writes::sentence(plain, cause)
            } else {
                plain
            }
        });
        let has_pre_vote = has_pre_vote(&self.throttled.frame, &self.setup.options);
        let situation = match &*self.throttled.situation {
            // A new leader with a quorum is not out of touch, although its followers have yet to hear from it.
            Situation::Unheard { leader } if has_quorum(&self.throttled.frame, *leader) => {
                &Situation::NoLeader
            }
            other => other,
        };
        let keyed = |phrase, about| {
            if self.names_keys() {
                words::keyed_writes::situation(phrase, about, &self.throttled.frame)
            } else {
                phrase
            }
        };
        let consequence = words::after(system, cause, situation, has_pre_vote)
            .map(|phrase| keyed(phrase, situation));
        // What follows is often the answer.
        let is_asked = matches!(&self.throttled.lesson, Some(lesson) if lesson.waits_for_answer());
        let whole = match consequence {
            Some(after) if !is_asked => sentence.then(after),
            _ => sentence,
        };
        Some(match cause {
            Caption::Quiet(quiet) => keyed(whole, quiet),
            _ => whole,
        })
    }
}
