//! The stages from one action to the next, which the panel lists.

use glassraft_base::Micros;
use glassraft_world::EventId;

use super::phase::{Content, Phase, Rank};
use super::sequence::Phases;
use crate::outcome::Outcomes;
use crate::story::stage::Stage;

/// The most phases that are looked at in each direction.
const MAX_PHASES: usize = 64;

/// The stages that follow an action, up to its outcome or the next action. They are the same at each moment in between.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    /// The stages in their order.
    pub stages: Vec<CourseStage>,
    /// How many of the stages have begun.
    pub begun: usize,
    /// The first time that no longer belongs to the last stage, if that is known.
    pub ends_at: Option<Micros>,
}

/// A stage with its beginning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CourseStage {
    pub stage: Stage,
    /// The event with which the stage begins.
    pub first: EventId,
    /// The time at which the stage begins, which may lie between two events.
    pub at: Micros,
}

impl Course {
    /// The stage that has begun last.
    #[must_use]
    pub fn present(&self) -> Option<Stage> {
        Some(self.stages[self.begun.checked_sub(1)?].stage)
    }

    /// The stages that have yet to begin.
    pub fn coming(&self) -> impl Iterator<Item = Stage> {
        self.stages[self.begun..].iter().map(|own| own.stage)
    }

    fn add(&mut self, next: CourseStage, has_begun: bool) {
        if self
            .stages
            .last()
            .is_none_or(|last| last.stage != next.stage)
        {
            self.stages.push(next);
            self.begun += usize::from(has_begun);
        }
    }
}

impl Phases {
    /// The course that has begun last at a time, after this many events. Only the phases that are `told` belong to it.
    #[must_use]
    pub fn course(
        &self,
        events: u64,
        now: Micros,
        outcomes: &Outcomes,
        is_told: impl Fn(&Phase) -> bool,
    ) -> Course {
        let counts = |phase: &&Phase| phase.rank != Rank::Traffic && is_told(phase);
        // A request that shares its instant with an answer begins a microsecond late.
        let Some(latest) = self
            .until(events, now + 1)
            .filter(counts)
            .find(|phase| phase.stage != Stage::Rest)
        else {
            return Course::default();
        };
        let continues = |earlier: &Phase, later: &Phase| {
            let mut ends = outcomes
                .all()
                .rev()
                .take_while(|outcome| outcome.at > earlier.at);
            earlier.stage != Stage::Rest
                && later.stage != Stage::Rest
                && later.rank != Rank::Action
                && ends.all(|outcome| outcome.at > later.at)
        };
        let mut phases = vec![latest];
        let before = self
            .until(latest.events, latest.at)
            .skip_while(|phase| *phase != latest)
            .skip(1);
        for earlier in before.filter(counts).take(MAX_PHASES) {
            if !continues(earlier, phases[0]) {
                break;
            }
            phases.insert(0, earlier);
        }
        for later in self
            .after(latest.events, latest.at)
            .filter(counts)
            .take(MAX_PHASES)
        {
            if !continues(phases[phases.len() - 1], later) {
                break;
            }
            phases.push(later);
        }

        let last = phases[phases.len() - 1];
        let next_phase = self
            .after(last.events, last.at)
            .find(counts)
            .map(|phase| phase.at);
        let outcome = outcomes
            .all()
            .rev()
            .take_while(|outcome| outcome.events >= last.events)
            .last();
        let mut course = Course {
            ends_at: next_phase
                .into_iter()
                .chain(outcome.map(|own| own.at + 1))
                .min(),
            ..Course::default()
        };
        for phase in phases {
            let first = phase.event.unwrap_or(EventId(phase.events));
            let beginning = |stage, at| CourseStage { stage, first, at };
            let has_begun = phase.has_begun(events, now + 1);
            if matches!(phase.content, Content::Success(_)) {
                // The commit and the answer share an instant, which belongs to the commit.
                course.add(beginning(Stage::Majority, phase.at), has_begun);
                course.add(
                    beginning(Stage::Answer, phase.at + 1),
                    has_begun && now > phase.at,
                );
            } else {
                course.add(beginning(phase.stage, phase.at), has_begun);
            }
        }
        course
    }
}
