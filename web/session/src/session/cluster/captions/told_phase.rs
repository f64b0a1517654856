//! A phase together with all that its caption needs. The words stay the same for as long as it lasts.

use std::rc::Rc;

use glassraft_explanation::narration::{Caption, Situation};
use glassraft_explanation::quorum::{has_pre_vote, has_quorum};
use glassraft_explanation::stop::{Highlight, Stop};
use glassraft_explanation::story::{Content, Phase};
use glassraft_run::{Frame, Run};
use glassraft_world::Setup;

use crate::texts::{Phrase, Voice};
use crate::words;

use super::narration::narrate;

#[derive(Debug)]
pub struct ToldPhase {
    pub phase: Phase,
    /// The stop of the phase's event.
    pub stop: Option<Rc<Stop>>,
    /// The narrator's sentence, if that is the caption.
    pub sentence: Option<Caption>,
    /// The state of the cluster at the beginning of the phase.
    frame: Frame,
}

impl ToldPhase {
    /// Gathers what the caption of a phase needs; `None` if the phase's events are no longer recorded.
    pub(crate) fn new(run: &Run, phase: Phase) -> Option<Self> {
        let stop = match phase.event {
            Some(event) => Some(Rc::new(Stop::around(run, event)?)),
            None => None,
        };
        let mut sentence = None;
        match (&phase.content, &stop) {
            (Content::Rest(situation), _) => sentence = Some(Caption::Quiet(situation.clone())),
            (Content::Caption, Some(around)) => {
                narrate(run, around.events.start, phase.events, |id, told| {
                    if Some(id) == phase.event {
                        sentence = Some(told);
                    }
                });
            }
            _ => {}
        }
        Some(Self {
            frame: run.frame_after(phase.events).ok()?,
            phase,
            stop,
            sentence,
        })
    }

    /// Whether the caption is that of the stop which ends after this many events.
    pub(crate) fn is_about_stop_at(&self, events: u64) -> bool {
        self.phase.content == Content::Stop
            && self
                .stop
                .as_ref()
                .is_some_and(|stop| stop.events.end == events)
    }

    pub fn caption(&self, voice: Voice, setup: &Setup) -> Phrase {
        let names_keys = self.stop.as_ref().is_some_and(|stop| stop.names_keys);
        let of_sentence = || {
            let sentence = self.sentence.as_ref()?;
            let plain = words::sentence(voice, setup.system, sentence);
            Some(if names_keys {
                words::keyed_writes::sentence(plain, sentence)
            } else {
                plain
            })
        };
        let of_stop = || {
            let stop = self.stop.as_ref()?;
            Some(
                self.consequence(stop, setup)
                    .into_iter()
                    .fold(words::stops::caption(voice, setup, stop), Phrase::then),
            )
        };
        words::phases::caption(voice, setup.system, &self.phase.content, names_keys)
            .or_else(of_sentence)
            .or_else(of_stop)
            .unwrap_or_default()
    }

    /// What follows from a stop for the whole cluster, unless that would be out of date before it is read.
    fn consequence(&self, stop: &Stop, setup: &Setup) -> Option<Phrase> {
        let Highlight::Narrated(cause, _) = &stop.highlights[0] else {
            return None;
        };
        let situation = match Situation::of_system(&self.frame, setup.system) {
            lasting @ (Situation::NoMajority { .. } | Situation::PausedLeader { .. }) => lasting,
            cut_off @ Situation::Unheard { leader } if !has_quorum(&self.frame, leader) => cut_off,
            _ => Situation::NoLeader,
        };
        words::after(
            setup.system,
            cause,
            &situation,
            has_pre_vote(&self.frame, &setup.options),
        )
    }
}
