//! Follows a run, and says which goals of a task hold.
//!
//! It looks at each event and at each end of a `for`, so the app and a teacher's replay reach the same verdict.

use std::rc::Rc;

use crate::lesson::{LessonError, Text};
use glassraft_base::{Micros, RequestId, Wording, wording};
use glassraft_console::{ConditionContext, Objective, Past, Progress};
use glassraft_run::check::{Chronicle, RunObserver};
use glassraft_run::{Frame, Receipt, RecordedAction, Run};
use glassraft_share::Position;
use glassraft_world::{Action, Event, EventId, EventKind, NodeEvent, ProgramAction, ProgramEvent};

use super::credit::Credit;
use super::parse::about_task;
use super::prepare::PreparedTask;
use super::student_actions::{StudentAction, Teller, outcome_of_command, outcome_of_request};

/// The maximum number of events that are judged: more than six hours of five idle nodes.
const MAX_EVENTS: u64 = 5_000_000;

/// The maximum number of a student's actions. A [`Chronicle`] remembers as many reads and writes.
const MAX_STUDENT_ACTIONS: usize = 1_000;

/// The maximum number of recorded actions. One of a student's can have one for each link.
const MAX_ACTIONS: usize = 10_000;

/// The maximum number of moments at which the state of a goal changes.
const MAX_CHANGES: usize = 50_000;

/// How a goal stands at a moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalState {
    pub holds: bool,
    /// What there is to see, in a few words: `n1, n2 and n3 reach each other`.
    pub seen: Wording,
    /// When the goal began to hold; `None` if it does not hold.
    pub since: Option<Position>,
}

/// The first moment at which all goals of a task held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Solved {
    pub moment: Position,
    /// The number of actions up to the solution.
    pub actions: usize,
    /// Why the solution worked. A paragraph is left out if it names a fact that the run did not have then.
    pub why: Vec<Text>,
}

/// Judges one run of a task. It looks at each event by itself, so it does not matter how often it is called.
#[derive(Clone, Debug)]
pub struct Judge {
    task: Rc<PreparedTask>,
    /// The state after the events that were read.
    frame: Frame,
    /// The frame at the start of the task, once that is reached.
    before: Option<Frame>,
    chronicle: Chronicle,
    /// The checks of the run. They take time, so they are made only if a goal asks for promises.
    observer: Option<RunObserver>,
    /// The progress of each objective of each goal.
    progress: Vec<Vec<Progress>>,
    /// When a goal can change even if no event happens.
    next_check_at: Option<Micros>,
    /// The states of all goals from each moment on at which one has changed, the oldest first.
    changes: Vec<(Position, Vec<GoalState>)>,
    /// For each goal, the number of events from which on it can no longer hold, if that is known.
    lost_after: Vec<Option<u64>>,
    /// The index of the last change after which the most goals held.
    best: usize,
    /// The number of actions that were read, with those of the preparation.
    actions: usize,
    teller: Teller,
    student_actions: Vec<StudentAction>,
    /// The requests and programs that owe a student's action its outcome, with its index.
    open: Vec<(RequestId, usize)>,
    /// The first action that the task does not allow. From then on no goal holds.
    foul: Option<String>,
    solved: Option<Solved>,
    /// Why a paragraph is missing in [`Solved::why`].
    pub(super) unknown_fact: Option<LessonError>,
    has_given_up: bool,
}

/// Judges are equal if they have found the same.
impl PartialEq for Judge {
    fn eq(&self, other: &Self) -> bool {
        (&self.task, &self.changes, &self.student_actions)
            == (&other.task, &other.changes, &other.student_actions)
            && (&self.solved, self.has_given_up) == (&other.solved, other.has_given_up)
    }
}

impl Judge {
    /// A judge that has read no event yet.
    #[must_use]
    pub fn new(task: Rc<PreparedTask>) -> Self {
        let setup = &task.preparation.setup;
        let needs_observer = task
            .objectives
            .iter()
            .flatten()
            .any(Objective::is_about_promises);
        let untouched = |objectives: &Vec<Objective>| vec![Progress::default(); objectives.len()];
        Self {
            frame: Frame::new(setup.nodes),
            before: None,
            chronicle: Chronicle::default(),
            observer: needs_observer.then(|| RunObserver::of_system(setup.system)),
            progress: task.objectives.iter().map(untouched).collect(),
            next_check_at: None,
            changes: Vec::new(),
            lost_after: vec![None; task.goals.len()],
            best: 0,
            actions: 0,
            teller: Teller::new(setup.system),
            student_actions: Vec::new(),
            open: Vec::new(),
            foul: None,
            solved: None,
            unknown_fact: None,
            has_given_up: false,
            task,
        }
    }

    /// The task.
    #[must_use]
    pub fn task(&self) -> &Rc<PreparedTask> {
        &self.task
    }

    /// Reads what is new in a run: actions, events and time. Call it before the trace drops events.
    pub fn observe(&mut self, run: &Run) {
        self.has_given_up |= run.trace().dropped() > self.frame.events;
        if self.has_given_up {
            return;
        }
        for (id, event) in run.trace().since(EventId(self.frame.events)) {
            self.read_actions(run);
            self.pass_time(event.at);
            self.has_given_up |= id.0 >= MAX_EVENTS;
            if self.has_given_up {
                return;
            }
            self.read_event(id, event);
        }
        self.read_actions(run);
        self.pass_time(run.now());
    }

    /// The goals after a number of events and at a time, up to the moment that was observed last.
    #[must_use]
    pub fn goals_at(&self, events: u64, at: Micros) -> Vec<GoalState> {
        let is_past = |(moment, _): &(Position, _)| moment.events <= events && moment.at <= at;
        let past = &self.changes[..self.changes.partition_point(is_past)];
        match past.last() {
            Some((_, states)) => states.clone(),
            None => self.none_holds(wording!("the task has not started")),
        }
    }

    /// For each goal, whether it is known after a number of events that it can no longer hold in this run.
    #[must_use]
    pub fn lost_goals(&self, events: u64) -> Vec<bool> {
        self.lost_after
            .iter()
            .map(|since| since.is_some_and(|first| first <= events))
            .collect()
    }

    /// The first moment at which all goals held.
    #[must_use]
    pub fn solved(&self) -> Option<&Solved> {
        self.solved.as_ref()
    }

    /// What the student has done, the oldest first.
    #[must_use]
    pub fn student_actions(&self) -> &[StudentAction] {
        &self.student_actions
    }

    /// The actions up to the solution, or all of them if there is none.
    #[must_use]
    pub fn counted_actions(&self) -> &[StudentAction] {
        let count = self
            .solved
            .as_ref()
            .map_or(self.student_actions.len(), |solved| solved.actions);
        &self.student_actions[..count]
    }

    /// How far the attempt has come.
    #[must_use]
    pub fn credit(&self) -> Credit {
        let held_at = |change: usize| {
            self.changes
                .get(change)
                .map_or(0, |(_, states)| holding(states))
        };
        Credit {
            goals: self.task.goals.len(),
            given: held_at(0),
            held: held_at(self.best),
        }
    }

    /// Whether the run is beyond the limits of a task, or has dropped events that were not read. What was found
    /// before stays valid.
    #[must_use]
    pub fn has_given_up(&self) -> bool {
        self.has_given_up
    }

    /// What keeps the task from being solved at the moment that was observed last.
    #[must_use]
    pub fn missing(&self) -> String {
        if let Some(foul) = &self.foul {
            return not_allowed(foul).to_string();
        }
        self.unmet(&self.goals_at(u64::MAX, Micros::MAX))
    }

    /// What keeps the task from being solved at the moment for which [`Self::credit`] is given.
    #[must_use]
    pub fn missing_at_best(&self) -> String {
        match (self.changes.get(self.best), &self.foul) {
            (Some((_, states)), None) => self.unmet(states),
            _ => self.missing(),
        }
    }

    fn unmet(&self, states: &[GoalState]) -> String {
        let goals = self.task.goals.iter().zip(states);
        let unmet = goals.filter(|(_, state)| !state.holds);
        let texts = unmet.map(|(label, state)| format!("{label} ({})", state.seen));
        format!("missing: {}", texts.collect::<Vec<_>>().join("; "))
    }

    /// Reads the actions that come before the next event.
    fn read_actions(&mut self, run: &Run) {
        while let Some((recorded, receipt)) = run.action(self.actions)
            && receipt.events.start <= self.frame.events
            && !self.has_given_up
        {
            if self.actions < self.task.preparation.actions.len() {
                self.teller.tell(recorded);
            } else {
                self.pass_time(recorded.at);
                self.read_deed(recorded, receipt);
            }
            self.actions += 1;
            self.has_given_up |=
                self.actions > MAX_ACTIONS || self.student_actions.len() > MAX_STUDENT_ACTIONS;
        }
    }

    fn read_deed(&mut self, recorded: &RecordedAction, receipt: &Receipt) {
        if let Some(told) = self.teller.tell(recorded) {
            if told.extends_last {
                self.student_actions.pop();
            }
            let answerer = match &recorded.action {
                Action::Program {
                    program,
                    input: ProgramAction::Line(_),
                } => Some(*program),
                _ => receipt.started,
            };
            self.open
                .extend(answerer.map(|id| (id, self.student_actions.len())));
            self.student_actions.push(StudentAction {
                moment: Position {
                    events: receipt.events.end,
                    at: recorded.at,
                },
                text: told.text,
                outcome: None,
            });
        }
        let setup = &self.task.preparation.setup;
        if self.foul.is_none() && !self.task.allowed.has(&recorded.action, setup) {
            let last = self
                .student_actions
                .last()
                .map(|student_action| student_action.text.clone());
            self.foul = Some(last.unwrap_or_default());
        }
    }

    fn read_event(&mut self, id: EventId, event: &Event) {
        self.frame.apply(event);
        // A second vote violates a property in the event that sends it, which is otherwise routine.
        let violates = self.observer.as_mut().is_some_and(|observer| {
            let earlier = observer.violations();
            observer.observe(id, event);
            observer.violations() > earlier
        });
        if is_routine(event) && !violates {
            return;
        }
        let system = self.task.preparation.setup.system;
        self.chronicle.observe(system, id, event);
        self.read_outcome(event);
        if self.before.is_some() {
            self.judge(event.at);
        }
    }

    fn read_outcome(&mut self, event: &Event) {
        let (id, outcome) = match &event.kind {
            EventKind::Responded { id, result, .. } => (id, Some(outcome_of_request(result))),
            EventKind::Program {
                id,
                event: ProgramEvent::Printed(output),
                ..
            } => (id, outcome_of_command(output)),
            _ => return,
        };
        let waiting = self.open.iter().position(|(open, _)| open == id);
        if outcome.is_some()
            && let Some(place) = waiting
        {
            let (_, student_action) = self.open.remove(place);
            self.student_actions[student_action].outcome = outcome;
        }
    }

    /// Judges the moments up to a time at which no event happens. They come before the events of that time.
    fn pass_time(&mut self, to: Micros) {
        let start = self.task.start;
        if self.before.is_none() && self.frame.events >= start.events && to >= start.at {
            self.before = Some(self.frame.clone());
            self.judge(start.at);
        }
        while let Some(at) = self
            .next_check_at
            .filter(|at| *at <= to && !self.has_given_up)
        {
            self.judge(at);
        }
    }

    /// Judges the present frame at a time.
    fn judge(&mut self, at: Micros) {
        let moment = Position {
            events: self.frame.events,
            at,
        };
        self.next_check_at = None;
        if self.foul.is_some() {
            for since in &mut self.lost_after {
                since.get_or_insert(moment.events);
            }
        }
        let mut states = match &self.foul {
            Some(foul) => self.none_holds(not_allowed(foul)),
            None => self.advance_goals(at),
        };
        let earlier = self.changes.last().map_or(&[][..], |(_, known)| known);
        for (index, state) in states.iter_mut().enumerate() {
            let since = earlier.get(index).and_then(|known| known.since);
            state.since = state.holds.then(|| since.unwrap_or(moment));
        }
        if states == earlier {
            return;
        }
        if self.solved.is_none() && states.iter().all(|state| state.holds) {
            self.solve(moment);
        }
        if holding(&states) >= self.credit().held {
            self.best = self.changes.len();
        }
        self.changes.push((moment, states));
        self.has_given_up |= self.changes.len() >= MAX_CHANGES;
    }

    fn advance_goals(&mut self, at: Micros) -> Vec<GoalState> {
        let observer = self.observer.as_ref();
        let context = ConditionContext {
            before: self.before.as_ref().unwrap_or(&self.frame),
            frame: &self.frame,
            at,
            first_violation: observer.and_then(RunObserver::first_violation),
            checks: observer,
            is_final: false,
            figures: None,
            past: Past {
                chronicle: &self.chronicle,
                since: EventId(self.task.start.events),
            },
        };
        let mut states = Vec::new();
        for ((objectives, progress), lost_after) in self
            .task
            .objectives
            .iter()
            .zip(&mut self.progress)
            .zip(&mut self.lost_after)
        {
            let mut first_unmet = None;
            for (index, (objective, reached)) in objectives.iter().zip(&mut *progress).enumerate() {
                if !objective.advance(reached, context) {
                    first_unmet.get_or_insert(index);
                }
                if objective.is_lost(reached, context) {
                    lost_after.get_or_insert(context.frame.events);
                }
                let next = objective.next_check_at(reached, at);
                self.next_check_at = self.next_check_at.into_iter().chain(next).min();
            }
            let shown = first_unmet.unwrap_or(objectives.len() - 1);
            states.push(GoalState {
                holds: first_unmet.is_none(),
                seen: objectives[shown].seen(&progress[shown], context),
                since: None,
            });
        }
        states
    }

    fn solve(&mut self, moment: Position) {
        let mut why = Vec::new();
        for paragraph in &self.task.why {
            match self.task.names.fill_located(paragraph, &self.frame) {
                Ok(text) => why.push(text),
                Err(error) => self.unknown_fact = Some(about_task(error)),
            }
        }
        self.solved = Some(Solved {
            moment,
            actions: self.student_actions.len(),
            why,
        });
    }

    fn none_holds(&self, seen: Wording) -> Vec<GoalState> {
        let state = GoalState {
            holds: false,
            seen,
            since: None,
        };
        vec![state; self.task.goals.len()]
    }
}

fn holding(states: &[GoalState]) -> usize {
    states.iter().filter(|state| state.holds).count()
}

fn not_allowed(student_action: &str) -> Wording {
    wording!("not allowed here: {command}", command = student_action)
}

/// Whether an event changes nothing that a goal can ask for. Nearly all are such.
fn is_routine(event: &Event) -> bool {
    match &event.kind {
        EventKind::Sent { .. }
        | EventKind::Delivered { .. }
        | EventKind::Lost { .. }
        | EventKind::Rerouted { .. } => true,
        EventKind::Node { event: inner, .. } => matches!(
            inner,
            NodeEvent::TimerReset { .. } | NodeEvent::TimedOut(_) | NodeEvent::Logged(_)
        ),
        _ => false,
    }
}
