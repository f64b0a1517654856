//! Which phase or outcome the caption is about while the run plays.
//!
//! There is no queue. The caption is that of the latest phase that has begun, and an outcome follows once that has been read.

use std::rc::Rc;

use glassraft_explanation::narration::writes_need_keys;
use glassraft_explanation::outcome::{Fate, Finding, Outcome};
use glassraft_explanation::stop::stop_of;
use glassraft_explanation::story::{Phase, Rank, Stage};
use glassraft_world::EventId;

use crate::model::Speed;
use crate::session::cluster::time::shown_moment::Told;
use crate::session::state::Session;
use crate::words;

use super::reading_time::{READING_MS, reading_ms, slowness};
use super::told_phase::ToldPhase;

/// The least time for the timers and for the votes, which are worth watching however short their captions are, in ms.
const ELECTION_MS: f64 = 3_200.0;

impl Session {
    /// Brings the caption up to date with the shown moment. `speed` is `None` while the run stands still.
    pub(crate) fn tell(&mut self, speed: Option<Speed>) {
        if self.stepping.is_gliding() {
            return;
        }
        let (shown, holding, awaits_outcome) = (
            self.playback.shown(),
            self.holding_outcome(),
            self.awaits_outcome(),
        );
        let mut told = std::mem::take(self.playback.told_mut());
        told.outcome
            .take_if(|outcome| holding.as_ref() != Some(outcome));
        match speed {
            Some(speed) => {
                self.turn_to_latest_phase(&mut told, speed);
                if let Some(outcome) = holding.as_ref().filter(|_| {
                    told.outcome.is_none()
                        && (told.unread_ms <= 0.0 || !self.waits_for_captions(speed))
                }) {
                    self.turn_to_outcome(&mut told, outcome, speed);
                }
            }
            None => {
                // A pause keeps the caption, so that the lecturer can talk about it.
                if told.moment != Some(shown) || told.outcome != holding {
                    told = Told::default();
                }
                told.outcome.clone_from(&holding);
            }
        }
        told.awaits_outcome = awaits_outcome || holding.is_some() && told.outcome.is_none();
        told.moment = Some(shown);
        told.was_played |= speed.is_some();
        *self.playback.told_mut() = told;
    }

    /// Whether the story sets the pace. A live cluster keeps real time, and one node's view must give nothing away.
    pub(crate) fn waits_for_captions(&self, speed: Speed) -> bool {
        let is_real_time = self.follows() && self.playback.is_live();
        !matches!(speed, Speed::Fastest | Speed::Max)
            && !is_real_time
            && self.seen_by.is_none()
            && self.playback.frame().events >= self.run().trace().dropped()
    }

    fn turn_to_latest_phase(&mut self, told: &mut Told, speed: Speed) {
        if told.outcome.is_some() {
            return;
        }
        let [latest, _] = self.phases_around(speed, 0);
        let previous = told
            .phase
            .as_ref()
            .map(|known| told.prolonged_by.as_ref().unwrap_or(&known.phase));
        if previous == latest.as_ref() || told.unread_ms > 0.0 && self.is_crowding(previous) {
            return;
        }
        let next = latest.and_then(|phase| ToldPhase::new(self.run(), phase));
        let caption = |of: &ToldPhase| of.caption(self.voice, self.setup());
        told.prolonged_by = None;
        if let Some(new) = &next {
            if new.phase.rank != Rank::Action
                && told.phase.as_deref().map(caption) == Some(caption(new))
            {
                told.prolonged_by = Some(new.phase.clone());
                return;
            }
            told.unread_ms = match (new.phase.rank, new.phase.stage) {
                (Rank::Traffic, _) => 0.0,
                // A lesson explains at its pauses, so the way to the next one must not take long.
                _ if self.scripted().is_some() => READING_MS,
                (_, Stage::Timers | Stage::Votes) => {
                    reading_ms(&caption(new), speed).max(ELECTION_MS)
                }
                _ => reading_ms(&caption(new), speed),
            };
        }
        told.phase = next.map(Rc::new);
    }

    /// Whether only routine phases have followed `told` in a live cluster, where they would replace each other faster than they can
    /// be read. All of them count, because one animation frame can pass over a whole election.
    fn is_crowding(&mut self, told: Option<&Phase>) -> bool {
        let shown = self.playback.shown();
        self.follows() && self.playback.is_live() && {
            let stories =
                self.caches
                    .read_stories(self.branches.active(), self.branches.run(), shown.events);
            let mut later = stories
                .phases()
                .until(shown.events, shown.at)
                .take_while(|phase| Some(*phase) != told);
            later.all(|phase| phase.rank <= Rank::Result && phase.stage != Stage::Answer)
        }
    }

    fn turn_to_outcome(&self, told: &mut Told, outcome: &Rc<Outcome>, speed: Speed) {
        told.phase
            .take_if(|last| !repeats(outcome, last.phase.stage));
        if told.phase.is_none() {
            let caption = words::outcome::caption(
                self.voice,
                self.setup().system_kind(),
                outcome,
                writes_need_keys(self.playback.frame()),
            );
            told.unread_ms = reading_ms(&caption, speed);
        }
        told.outcome = Some(Rc::clone(outcome));
    }

    /// Of the phases that are told at a speed, the latest that has begun and the next one that is known. The stories read at least
    /// the first `events` events for that.
    pub(crate) fn phases_around(&mut self, speed: Speed, events: u64) -> [Option<Phase>; 2] {
        let mut shown = self.playback.shown();
        if self.playback.is_filmed() {
            // A picture of a video may be taken in the middle of the step that begins its phase.
            shown.events = stop_of(self.run(), EventId(shown.events.saturating_sub(1)));
        }
        let has_details = slowness(speed).is_some() && self.waits_for_captions(speed);
        let own_events = self
            .first_own_event()
            .filter(|_| self.scripted().is_none() && !self.playback.is_filmed());
        let stories = self.caches.read_stories(
            self.branches.active(),
            self.branches.run(),
            events.max(shown.events),
        );
        let gives_way_to_outcome = |phase: &Phase| {
            let outcomes = stories.outcomes();
            own_events.is_some_and(|first| first < phase.events)
                && (outcomes.at(phase.events, phase.at).is_some()
                    || phase.stage == Stage::Rest && outcomes.is_awaited(phase.events, phase.at))
        };
        let is_told = |phase: &&Phase| {
            (has_details || phase.rank != Rank::Detail) && !gives_way_to_outcome(phase)
        };
        let phases = stories.phases();
        [
            phases.until(shown.events, shown.at).find(is_told).cloned(),
            phases.after(shown.events, shown.at).find(is_told).cloned(),
        ]
    }
}

/// Whether an outcome would only repeat the phases of a request, the last of which has this stage. It is then left to the panel.
fn repeats(outcome: &Outcome, last: Stage) -> bool {
    match &outcome.findings[..] {
        [
            Finding::Writes {
                subjects,
                fate: Fate::Committed,
                is_untold: false,
            },
        ] => subjects.len() == 1 && matches!(last, Stage::Answer | Stage::Catalogs),
        [Finding::Read { .. } | Finding::Refused(..) | Finding::Response(..)] => {
            matches!(last, Stage::Request | Stage::Answer)
        }
        _ => false,
    }
}
