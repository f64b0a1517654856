//! Which phase or outcome the caption is about, and which ones come next.
//!
//! There is no queue. The caption is that of the latest phase that has begun, and an outcome follows once that has been read.

use std::rc::Rc;

use glassraft_base::Micros;
use glassraft_explanation::narration::writes_need_keys;
use glassraft_explanation::outcome::{Fate, Finding, Outcome};
use glassraft_explanation::stop::stop_of;
use glassraft_explanation::story::{Course, Phase, Rank, Stage, Stories};
use glassraft_run::{Branches, Run};
use glassraft_world::{EventId, SystemKind};

use crate::model::Speed;
use crate::session::cluster::captions::reading_time::{READING_MS, reading_ms, slowness};
use crate::session::cluster::captions::told_phase::ToldPhase;
use crate::words;

use super::{Directions, Playback, Told};

/// The least time for the timers and for the votes, which are worth watching however short their captions are, in ms.
const ELECTION_MS: f64 = 3_200.0;

impl Playback {
    /// Brings the caption up to date with the shown moment, from which the run moves on at a speed or at which it stands still.
    pub(crate) fn tell(
        &mut self,
        branches: &Branches,
        directions: &Directions,
        speed: Speed,
        is_moving: bool,
    ) {
        // A step is on its way to another moment.
        if self.is_gliding() {
            return;
        }
        let shown = self.shown();
        let holding = self.holding_outcome(branches, directions);
        self.told
            .outcome
            .take_if(|outcome| holding.as_ref() != Some(outcome));
        if is_moving {
            if self.told.outcome.is_none() {
                self.turn_to_latest_phase(branches, directions, speed);
                let is_read = self.told.unread_ms <= 0.0
                    || !self.waits_for_captions(branches, directions, speed);
                if is_read && let Some(outcome) = &holding {
                    self.turn_to_outcome(branches.run(), directions, outcome, speed);
                }
            }
        } else {
            // A pause keeps the caption, so that the lecturer can talk about it.
            if self.told.moment != Some(shown) || self.told.outcome != holding {
                self.told = Told::default();
            }
            self.told.outcome.clone_from(&holding);
        }
        self.told.awaits_outcome = self.awaits_outcome(branches, directions)
            || holding.is_some() && self.told.outcome.is_none();
        self.told.course = self.course(branches, directions, speed);
        self.told.moment = Some(shown);
        self.told.was_played |= is_moving;
    }

    /// Lets the narrator describe the whole cluster if it is at rest, unless the caption is about something else.
    pub(crate) fn notice_quiet(&mut self, system: SystemKind) {
        let Told {
            phase,
            outcome,
            awaits_outcome,
            ..
        } = &self.told;
        if phase.is_none() && outcome.is_none() && !awaits_outcome && self.present_event().is_none()
        {
            self.picture.notice_quiet(system);
        }
    }

    /// The outcome of the user's own actions that holds at the shown moment. A video ends before it.
    pub(crate) fn holding_outcome(
        &self,
        branches: &Branches,
        directions: &Directions,
    ) -> Option<Rc<Outcome>> {
        let first = directions.first_own_event?;
        let shown = self.shown();
        let stories = self.schedule.stories(branches, shown.events);
        let holding = stories.outcomes().at(shown.events, shown.at)?;
        (holding.events > first && !self.is_filmed).then(|| Rc::clone(holding))
    }

    /// Whether the user's own actions have an outcome that is still to come.
    pub(super) fn awaits_outcome(&self, branches: &Branches, directions: &Directions) -> bool {
        let shown = self.shown();
        let has_acted = directions
            .first_own_event
            .is_some_and(|first| first < shown.events);
        let stories = self.schedule.stories(branches, shown.events);
        has_acted && stories.outcomes().is_awaited(shown.events, shown.at)
    }

    /// Whether the story can set the pace. A live cluster keeps real time, and one node's view must give nothing away.
    pub(super) fn follows_story(&self, branches: &Branches, directions: &Directions) -> bool {
        !(directions.is_followed && self.live)
            && directions.noticed_at.is_none()
            && self.frame().events >= branches.run().trace().dropped()
    }

    /// Whether each phase lasts until its caption has been read.
    pub(super) fn waits_for_captions(
        &self,
        branches: &Branches,
        directions: &Directions,
        speed: Speed,
    ) -> bool {
        !matches!(speed, Speed::Fastest | Speed::Max) && self.follows_story(branches, directions)
    }

    /// The time of the next phase or outcome, as far as it is known.
    pub(super) fn next_caption_at(
        &self,
        branches: &Branches,
        directions: &Directions,
        speed: Speed,
    ) -> Option<Micros> {
        let shown = self.shown();
        let selection = self.selection(branches, directions, speed);
        let stories = self.schedule.stories(branches, shown.events);
        let mut later = stories.phases().after(shown.events, shown.at);
        let phase = later.find(|phase| selection.includes(&stories, phase));
        let outcome_at = selection.next_outcome_at(&stories, shown.at);
        phase
            .map(|next| next.at)
            .into_iter()
            .chain(outcome_at)
            .min()
    }

    /// The stages from the latest action up to its outcome or the next recorded action. A script keeps them to itself.
    fn course(&self, branches: &Branches, directions: &Directions, speed: Speed) -> Option<Course> {
        let has_phases = branches.run().setup().system != SystemKind::Maelstrom;
        let is_free = directions.script.is_none() && !self.is_filmed;
        if !has_phases || !is_free || !self.waits_for_captions(branches, directions, speed) {
            return None;
        }
        let shown = self.shown();
        let selection = Selection::of_steps(directions);
        let stories = self.schedule.stories(branches, shown.events);
        let is_told = |phase: &Phase| selection.includes(&stories, phase);
        Some(
            stories
                .phases()
                .course(shown.events, shown.at, stories.outcomes(), is_told),
        )
    }

    fn selection(&self, branches: &Branches, directions: &Directions, speed: Speed) -> Selection {
        Selection {
            has_details: slowness(speed).is_some()
                && self.waits_for_captions(branches, directions, speed),
            first_own_event: if self.is_filmed {
                None
            } else {
                directions.first_own_event
            },
        }
    }

    /// The latest phase that has begun and is worth a caption now.
    fn latest_phase(
        &self,
        branches: &Branches,
        directions: &Directions,
        speed: Speed,
    ) -> Option<Phase> {
        let mut shown = self.shown();
        if self.is_filmed {
            // A picture of a video may be taken in the middle of the step that begins its phase.
            shown.events = stop_of(branches.run(), EventId(shown.events.saturating_sub(1)));
        }
        let selection = self.selection(branches, directions, speed);
        let stories = self.schedule.stories(branches, shown.events);
        let begun = || stories.phases().until(shown.events, shown.at);
        // In a live cluster, routine phases would replace each other faster than they can be read. All phases since the caption
        // count, because one animation frame can pass over a whole election.
        let is_crowded = directions.is_followed
            && self.live
            && self.told.unread_ms > 0.0
            && begun()
                .take_while(|phase| Some(*phase) != self.told.latest.as_ref())
                .all(|phase| phase.rank <= Rank::Result && phase.stage != Stage::Answer);
        if is_crowded {
            return self.told.latest.clone();
        }
        begun()
            .find(|phase| selection.includes(&stories, phase))
            .cloned()
    }

    fn turn_to_latest_phase(&mut self, branches: &Branches, directions: &Directions, speed: Speed) {
        let latest = self.latest_phase(branches, directions, speed);
        if latest == self.told.latest {
            return;
        }
        self.told.latest.clone_from(&latest);
        let run = branches.run();
        let Some(next) = latest.and_then(|phase| ToldPhase::new(run, phase)) else {
            self.told.phase = None;
            return;
        };
        let caption = next.caption(directions.voice, run.setup());
        let is_repeated = self.told.phase.as_ref().is_some_and(|last| {
            next.phase.rank != Rank::Action
                && last.caption(directions.voice, run.setup()) == caption
        });
        if is_repeated {
            return;
        }
        self.told
            .begin_reading(match (next.phase.rank, next.phase.stage) {
                (Rank::Traffic, _) => 0.0,
                _ if directions.script.is_some() => READING_MS,
                (_, Stage::Timers | Stage::Votes) => reading_ms(&caption, speed).max(ELECTION_MS),
                _ => reading_ms(&caption, speed),
            });
        self.told.phase = Some(Rc::new(next));
    }

    fn turn_to_outcome(
        &mut self,
        run: &Run,
        directions: &Directions,
        outcome: &Rc<Outcome>,
        speed: Speed,
    ) {
        self.told
            .phase
            .take_if(|last| !repeats(outcome, last.phase.stage));
        if self.told.phase.is_none() {
            let system = run.setup().system;
            let names_keys = writes_need_keys(self.frame());
            let caption = words::outcome::caption(directions.voice, system, outcome, names_keys);
            self.told.begin_reading(reading_ms(&caption, speed));
        }
        self.told.outcome = Some(Rc::clone(outcome));
    }
}

/// Which phases and outcomes are told.
pub(super) struct Selection {
    /// Whether the speed leaves time for the steps on the way.
    has_details: bool,
    /// The event after which stories have outcomes.
    first_own_event: Option<u64>,
}

impl Selection {
    /// The selection of the steps and of the panel, which is the same at every speed.
    pub(super) fn of_steps(directions: &Directions) -> Self {
        Self {
            has_details: true,
            first_own_event: directions.first_own_event,
        }
    }

    /// Whether a phase is told. It is not while an outcome holds, and an outcome that is still to come replaces the phase of rest.
    pub(super) fn includes(&self, stories: &Stories, phase: &Phase) -> bool {
        let outcomes = stories.outcomes();
        let gives_way = self
            .first_own_event
            .is_some_and(|first| first < phase.events)
            && (outcomes.at(phase.events, phase.at).is_some()
                || phase.stage == Stage::Rest && outcomes.is_awaited(phase.events, phase.at));
        (self.has_details || phase.rank != Rank::Detail) && !gives_way
    }

    pub(super) fn previous_outcome_at(&self, stories: &Stories, now: Micros) -> Option<Micros> {
        let first = self.first_own_event?;
        let latest = stories.outcomes().all().rfind(|outcome| outcome.at < now)?;
        (latest.events > first).then_some(latest.at)
    }

    pub(super) fn next_outcome_at(&self, stories: &Stories, now: Micros) -> Option<Micros> {
        let first = self.first_own_event?;
        let later = stories
            .outcomes()
            .all()
            .rev()
            .take_while(|outcome| outcome.at > now);
        Some(later.filter(|outcome| outcome.events > first).last()?.at)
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
