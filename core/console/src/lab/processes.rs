//! `until` and `step` while they wait.

use crate::context::{CommandContext, Process};
use crate::notation::short_seconds;
use glassraft_base::Micros;
use glassraft_base::stdio::{CommandOutput, OutputLine, StdStream};
use glassraft_base::text::seconds;
use glassraft_run::{Run, StepKind, StepMatcher, Trace, text};
use glassraft_world::EventId;

use super::command::STEP_KINDS;
use super::condition::Objective;
use super::wait::{ConditionWait, WaitResult};

/// `until`: waits for a condition.
#[derive(Debug)]
pub(crate) struct UntilProcess {
    wait: ConditionWait,
    next_check_at: Micros,
}

impl UntilProcess {
    pub(crate) fn new(run: &Run, condition: Objective, within_us: Micros) -> Self {
        let wait = ConditionWait::new(condition, within_us, run.frame(), run.now());
        Self {
            next_check_at: wait.deadline(),
            wait,
        }
    }
}

impl Process for UntilProcess {
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let run = &*context.run;
        let now = context.run.now();
        let result = self.wait.follow(run.frame(), now, context.observer);
        self.next_check_at = self.wait.next_check_at(now);
        Some(match result? {
            WaitResult::Met => {
                let event = run.trace().len().saturating_sub(1);
                CommandOutput::success(&format!("at {}, event {event}", seconds(now)))
            }
            WaitResult::TimedOut(why) => CommandOutput::failure(format!("until: {why}"), 1),
        })
    }

    fn next_deadline(&self) -> Option<Micros> {
        Some(self.next_check_at)
    }

    fn advances_time(&self) -> bool {
        true
    }
}

/// `step`: counts steps of a kind.
#[derive(Debug)]
pub(crate) struct StepProcess {
    count: u32,
    kind: StepKind,
    matcher: StepMatcher,
    within_us: Micros,
    deadline: Micros,
    next_event: EventId,
    counted: u32,
    /// The events of the counted steps as text.
    events: String,
}

impl StepProcess {
    pub(crate) fn new(run: &Run, count: u32, kind: StepKind, within_us: Micros) -> Self {
        Self {
            count,
            kind,
            matcher: StepMatcher::new(kind, run.frame()),
            within_us,
            deadline: run.now() + within_us,
            next_event: EventId(run.trace().len()),
            counted: 0,
            events: String::new(),
        }
    }

    /// Writes the events of a step that ends with `last`.
    fn print(&mut self, trace: &Trace, last: EventId) {
        let first = match self.kind {
            StepKind::Message => trace.trigger(last),
            _ => last,
        };
        for (id, event) in trace.since(first).take_while(|(id, _)| *id <= last) {
            self.events.push_str(&text::line(id, event));
            self.events.push('\n');
        }
    }
}

impl Process for StepProcess {
    /// Counts the new steps. The count can exceed `count`, because the world cannot stop between two events of the same instant.
    fn poll(
        &mut self,
        context: &mut CommandContext<'_>,
        _: &mut Vec<OutputLine>,
    ) -> Option<CommandOutput> {
        let trace = context.run.trace();
        for (id, event) in trace.since(self.next_event) {
            self.next_event = EventId(id.0 + 1);
            if self.matcher.matches(trace, id, event) {
                self.counted += 1;
                self.print(trace, id);
            }
        }
        if self.counted >= self.count {
            return Some(CommandOutput::success(&self.events));
        }
        if context.run.now() < self.deadline {
            return None;
        }
        let within = short_seconds(self.within_us);
        let counted = self.counted;
        let count = self.count;
        let name = STEP_KINDS
            .iter()
            .find(|(_, kind)| *kind == self.kind)
            .map_or("", |(name, _)| name);
        let mut output = CommandOutput::success(&self.events);
        output.print(
            StdStream::Stderr,
            &format!(
                "step: timed out after {within}, with {counted} of {count} {name} steps taken"
            ),
        );
        output.exit = 1;
        Some(output)
    }

    fn next_deadline(&self) -> Option<Micros> {
        Some(self.deadline)
    }

    fn advances_time(&self) -> bool {
        true
    }
}
