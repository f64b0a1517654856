//! A world together with everything that happened in it.

mod allowance;
mod changes;
mod inbox;
mod key_history;
mod kubernetes_work;
mod memo;
mod passwords;
mod raft_step;
mod recording;
mod search;
mod seek;
mod steps;

pub use allowance::{Allowance, RunLimit};
pub use inbox::ProgramUpdate;
pub use key_history::{KeyHistory, KeyVersion, MAX_KEY_VERSIONS};
pub use memo::Memos;
pub use passwords::{PasswordFilter, filter_password};
pub use raft_step::{MAX_RAFT_LOOK_BACK, RaftStep, RaftStepTracker, RaftTrigger};
pub use recording::{Receipt, RecordedAction, Recording};
pub use search::{SEARCH_LIMIT_US, Search, SearchProgress};
pub use seek::SeekError;
pub use steps::{StepBy, StepKind, StepMatcher};

use std::fmt;

use crate::systems;
use glassraft_base::etcd_api::{RequestResult, StatusResponse, StreamUpdate};
use glassraft_base::{Behaviour, Micros, NodeId, RequestId};
use glassraft_etcd::member::{Member, MemberView};
use glassraft_world::{
    Action, ActionError, EventId, Measurements, PeerProgress, Setup, SetupError, Simulation,
};

use super::frame::KeyFrames;
use super::{Frame, Timeline, Trace, TraceLimits};

use inbox::Inbox;

/// The maximum number of actions in a run: two hours with 100 requests a second of external clients.
pub const MAX_ACTIONS: usize = 1_000_000;

/// The maximum number of consecutive steps without an event. The clock of a node that is not a
/// voter, for example, ticks without any event.
const MAX_SILENT_STEPS: u32 = 100_000;

/// The number of steps between two calls of `over_budget`.
pub(super) const STEPS_PER_CHECK: u32 = 64;

/// A simulated cluster with its recording, its trace and its current frame.
///
/// Long operations take a closure `over_budget`. They call it from time to time, and return as
/// soon as it returns `true`, so that a caller can continue them later.
pub struct Run {
    pub(super) world: Box<dyn Simulation>,
    recording: Recording,
    /// What each action of `recording` has caused, at the same index.
    receipts: Vec<Receipt>,
    /// The number of actions, including those that [`Self::take_actions`] has moved out of `recording`.
    action_count: usize,
    trace: Trace,
    timeline: Timeline,
    /// The state after the last event.
    frame: Frame,
    key_frames: KeyFrames,
    inbox: Inbox,
    memos: Memos,
    allowance: Option<Box<dyn Allowance>>,
    password_filter: Option<Box<dyn PasswordFilter>>,
    /// The limit that has held the run back, until it is taken.
    met_limit: Option<RunLimit>,
}

/// Starting a run, acting on it and advancing it.
impl Run {
    /// Starts a run.
    ///
    /// # Errors
    /// The setup is invalid.
    pub fn new(setup: Setup, seed: u64) -> Result<Self, SetupError> {
        Self::with_limits(setup, seed, TraceLimits::default())
    }

    /// Starts a run whose trace is limited.
    ///
    /// # Errors
    /// The setup is invalid.
    pub fn with_limits(setup: Setup, seed: u64, limits: TraceLimits) -> Result<Self, SetupError> {
        let mut trace = Trace::of_system(setup.system, limits);
        let world = systems::start(setup.clone(), seed, trace.tail_mut())?;
        let frame = Frame::new(setup.nodes);
        let mut run = Self {
            world,
            trace,
            timeline: Timeline::new(setup.nodes),
            key_frames: KeyFrames::new(&frame),
            frame,
            inbox: Inbox::default(),
            memos: Memos::new(),
            allowance: None,
            password_filter: None,
            met_limit: None,
            receipts: Vec::new(),
            action_count: 0,
            recording: Recording {
                setup,
                seed,
                actions: Vec::new(),
            },
        };
        run.process_new_events();
        Ok(run)
    }

    /// Executes and records a user's action. Returns the id of the request or stream that it
    /// starts, if any.
    ///
    /// # Errors
    /// The action is not possible now. Nothing has changed.
    pub fn act(&mut self, mut action: Action) -> Result<Option<RequestId>, ActionError> {
        if self.action_count >= MAX_ACTIONS {
            return Err(ActionError::TooManyActions(MAX_ACTIONS));
        }
        if let Some(filter) = &mut self.password_filter {
            filter_password(&mut action, &mut **filter);
        }
        let recorded = RecordedAction {
            step: self.world.steps(),
            at: self.world.now(),
            action: action.clone(),
        };
        self.admit(&recorded)?;
        let first_event = self.trace.len();
        let id = match action {
            Action::Memo { key, value } => memo::set(&mut self.memos, key, value).map(|()| None)?,
            _ => self.world.act(action, self.trace.tail_mut())?,
        };
        if let Some(id) = id {
            self.inbox.open(id, &recorded.action);
        }
        self.recording.actions.push(recorded);
        self.receipts.push(Receipt {
            events: first_event..self.trace.len(),
            started: id,
        });
        self.action_count += 1;
        self.process_new_events();
        Ok(id)
    }

    /// Checks whether an action is possible now, without any effect.
    ///
    /// # Errors
    /// The error that [`Run::act`] would return, apart from the limits of the run.
    pub fn check(&self, action: &Action) -> Result<(), ActionError> {
        match action {
            Action::Memo { key, .. } => memo::check(&self.memos, key),
            _ => self.world.check(action),
        }
    }

    /// Advances the world to the next event and returns the event. Returns `None` if the world stays silent for
    /// very many steps.
    pub fn step(&mut self) -> Option<EventId> {
        self.step_to_event(Micros::MAX)
    }

    /// Advances the world to the next event, but only up to the time `at`. Returns `None` if there is no event until then.
    pub fn step_until(&mut self, at: Micros) -> Option<EventId> {
        let event = self.step_to_event(at);
        if event.is_none() && self.world.next_at().is_none_or(|next| next > at) {
            self.pass_time(at);
        }
        event
    }

    /// Steps the world until it emits an event, but not beyond the time `until`. Returns the first new event.
    fn step_to_event(&mut self, until: Micros) -> Option<EventId> {
        let first = EventId(self.trace.len());
        for _ in 0..MAX_SILENT_STEPS {
            if !self.step_world(until) {
                return None;
            }
            if self.trace.len() > first.0 {
                self.process_new_events();
                return Some(first);
            }
        }
        None
    }

    /// Advances to the time `at`.
    pub fn advance(&mut self, at: Micros) {
        self.advance_to(at, || false);
    }

    /// Advances to the time `at`. Returns whether it was reached, or the run has ended, before `over_budget` returned
    /// `true`.
    pub fn advance_to(&mut self, at: Micros, mut over_budget: impl FnMut() -> bool) -> bool {
        let mut steps_until_check = STEPS_PER_CHECK;
        while self.step_world(at) {
            steps_until_check -= 1;
            if steps_until_check == 0 {
                self.process_new_events();
                if over_budget() {
                    return false;
                }
                steps_until_check = STEPS_PER_CHECK;
            }
        }
        self.process_new_events();
        self.pass_time(at);
        true
    }

    /// Lets time pass up to `at`, but not beyond the world's next step.
    fn pass_time(&mut self, at: Micros) {
        if let Some(allowed) = self.allowed_time(at) {
            self.world.advance_time_to(allowed);
        }
    }

    /// Takes the next step of the world if it is due no later than `until`, and returns whether it did.
    /// The caller has to call [`Self::process_new_events`] soon.
    #[inline]
    pub(super) fn step_world(&mut self, until: Micros) -> bool {
        let Some(allowed) = self.allowed_time(until) else {
            return false;
        };
        if self.world.step_until(allowed, self.trace.tail_mut()) {
            return true;
        }
        if allowed < until {
            // The allowance ends before the next step.
            self.world.advance_time_to(allowed);
            self.met_limit = Some(RunLimit::Length);
        }
        false
    }

    /// Applies the new events to everything that is computed from them: the timeline, the frame and the inbox.
    pub(super) fn process_new_events(&mut self) {
        let first_new = EventId(self.frame.events);
        for event in self.trace.slices_since(first_new).flatten() {
            self.timeline.apply(event, &self.frame);
            self.frame.apply(event);
            self.inbox.apply(&event.kind);
        }
        if self.trace.start_page_if_full() {
            self.key_frames.offer(&self.frame, self.trace.dropped());
        }
    }
}

/// Keeping a run within an allowance.
impl Run {
    /// Limits the run from now on, or lifts its limits. What it has recorded so far stays, and its copies have no limits.
    pub fn set_allowance(&mut self, allowance: Option<Box<dyn Allowance>>) {
        self.allowance = allowance;
    }

    /// Replaces the passwords in all later actions before they are recorded or carried out.
    pub fn set_password_filter(&mut self, filter: Box<dyn PasswordFilter>) {
        self.password_filter = Some(filter);
    }

    /// Whether the run has used up the time or the steps of its allowance. A loop that waits for a later time has to end then.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        self.allowance
            .as_ref()
            .is_some_and(|own| self.now() >= own.last_at() || self.steps() >= own.last_step())
    }

    /// The limit that has held the run back since the last call.
    pub fn take_met_limit(&mut self) -> Option<RunLimit> {
        self.met_limit.take()
    }

    /// The time up to which the run may advance on its way to `wanted`; `None` if it has ended.
    #[inline]
    fn allowed_time(&mut self, wanted: Micros) -> Option<Micros> {
        let Some(allowance) = &self.allowance else {
            return Some(wanted);
        };
        if self.has_ended() {
            self.met_limit = Some(RunLimit::Length);
            return None;
        }
        Some(wanted.min(allowance.last_at()))
    }

    /// Fails unless an action is possible and fits into the allowance.
    fn admit(&mut self, recorded: &RecordedAction) -> Result<(), ActionError> {
        if self.allowance.is_none() {
            return Ok(());
        }
        if self.allowed_time(recorded.at).is_none() {
            return Err(ActionError::TooLargeToSave);
        }
        self.check(&recorded.action)?;
        let admitted = self
            .allowance
            .as_mut()
            .map_or(Ok(()), |own| own.admit(recorded));
        if admitted == Err(ActionError::TooLargeToSave) {
            self.met_limit = Some(RunLimit::Size);
        }
        admitted
    }
}

/// What the clients have received.
impl Run {
    /// Takes the result of a request; `None` while it is open, or if the result was taken before.
    pub fn take_result(&mut self, id: RequestId) -> Option<RequestResult> {
        self.inbox.take_result(id)
    }

    /// Takes what the client of a stream received since the last call; `None` if there is no such
    /// stream, or its end was taken before.
    pub fn take_stream_update(&mut self, id: RequestId) -> Option<StreamUpdate> {
        self.inbox.take_stream_update(id)
    }

    /// Takes what a client program has printed since the last call; `None` if there is no such
    /// program, or its end was taken before.
    pub fn take_program_update(&mut self, id: RequestId) -> Option<ProgramUpdate> {
        self.inbox.take_program_update(id)
    }
}

/// The state and the history of the run.
impl Run {
    /// The state after the last event.
    #[must_use]
    pub fn frame(&self) -> &Frame {
        &self.frame
    }

    /// The events of the run.
    #[must_use]
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The states of each node over the whole run.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// The inputs that reproduce the run so far.
    #[must_use]
    pub fn recording(&self) -> &Recording {
        &self.recording
    }

    /// The setup of the run.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.recording.setup
    }

    /// The virtual time since the start of the run.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.world.now()
    }

    /// The time of the next step.
    #[must_use]
    pub fn next_at(&self) -> Option<Micros> {
        self.world.next_at()
    }

    /// The number of steps that the world has taken.
    #[must_use]
    pub fn steps(&self) -> u64 {
        self.world.steps()
    }

    /// Records another behaviour, under which the run takes the same course.
    pub(super) fn set_behaviour(&mut self, behaviour: Behaviour) {
        self.recording.setup.behaviour = behaviour;
    }

    /// The recorded action with this index, and what it has caused.
    pub fn action(&self, index: usize) -> Option<(&RecordedAction, &Receipt)> {
        self.recording
            .actions
            .get(index)
            .zip(self.receipts.get(index))
    }

    /// The number of actions so far.
    #[must_use]
    pub fn action_count(&self) -> usize {
        self.action_count
    }

    /// What the console has recorded so far.
    #[must_use]
    pub fn memos(&self) -> &Memos {
        &self.memos
    }

    /// Since when two nodes can reach each other; `None` if they cannot.
    #[must_use]
    pub fn connected_since(&self, one: NodeId, other: NodeId) -> Option<Micros> {
        self.world.connected_since(one, other)
    }
}

/// The nodes' real state, which is not computed from events.
impl Run {
    /// The real state of an etcd member, for tests that compare a frame with it.
    #[must_use]
    pub fn view(&self, node: NodeId) -> Option<MemberView<'_>> {
        self.member(node).map(Member::view)
    }

    /// The member of etcd on a node.
    #[must_use]
    pub fn member(&self, node: NodeId) -> Option<&Member> {
        self.world.program(node)?.downcast_ref()
    }

    /// What a member of etcd says of itself, read without a request; `None` while it is down.
    #[must_use]
    pub fn member_status(&self, node: NodeId) -> Option<StatusResponse> {
        let member: &Member = self.world.program(node)?.downcast_ref()?;
        member.status()
    }

    /// What a node of the paper's Raft really holds, for generated questions and for tests that compare a frame with it.
    #[must_use]
    pub fn real_raft_node(&self, node: NodeId) -> Option<glassraft_world::orders::LoadedNode> {
        glassraft_raft::inspect(self.world.program(node)?)
    }

    /// The progress that a leader really holds, by ascending peer, for tests that compare a frame with it.
    #[must_use]
    pub fn real_progress(&self, leader: NodeId) -> Vec<PeerProgress> {
        let mut peers = self.world.progress(leader);
        peers.sort_by_key(PeerProgress::peer);
        peers
    }

    /// A copy of the world that can continue on its own. See [`Simulation::fork`].
    #[must_use]
    pub fn fork_world(&self) -> Option<Box<dyn Simulation>> {
        self.world.fork()
    }

    /// A disposable copy that continues exactly as the run would without further actions; `None` if the world cannot be copied.
    ///
    /// The copy has the trace and the frame. It lacks the earlier actions, the timeline and the frames of the past, so it is cheap
    /// to make, but it can neither be saved nor go back in time.
    #[must_use]
    pub fn fork(&self) -> Option<Self> {
        let setup = self.setup().clone();
        let mut key_frames = KeyFrames::new(&Frame::new(setup.nodes));
        key_frames.stop();
        Some(Self {
            world: self.world.fork()?,
            trace: self.trace.fork(),
            frame: self.frame.clone(),
            timeline: Timeline::new(setup.nodes),
            key_frames,
            inbox: Inbox::default(),
            memos: Memos::new(),
            allowance: None,
            password_filter: None,
            met_limit: None,
            receipts: Vec::new(),
            action_count: self.action_count,
            recording: Recording {
                setup,
                seed: self.recording.seed,
                actions: Vec::new(),
            },
        })
    }

    /// Returns what the world has measured since the last call. The first call only starts the measuring.
    pub fn take_measurements(&mut self) -> Measurements {
        self.world.take_measurements()
    }
}

/// Saving memory in long runs.
impl Run {
    /// Moves the recorded actions out of the run, for a long run whose caller keeps them in less memory.
    /// From then on, [`Self::recording`] has only later actions, and does not reproduce the run.
    pub fn take_actions(&mut self) -> Vec<RecordedAction> {
        self.receipts = Vec::new();
        std::mem::take(&mut self.recording.actions)
    }

    /// Stops keeping frames of the past, which only stepping back needs. Each of them holds log entries that the
    /// nodes have compacted since.
    pub fn stop_keeping_frames(&mut self) {
        self.key_frames.stop();
    }
}

/// Prints only the time and the number of events, because the state of the cluster is too long.
impl fmt::Debug for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Run")
            .field("now", &self.now())
            .field("events", &self.trace.len())
            .finish_non_exhaustive()
    }
}
