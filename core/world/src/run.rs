//! A world of any system, as a run uses it.

use std::any::Any;

use glassraft_base::{Micros, NodeId, RequestId};

use super::{Action, ActionError, Event, Measurements, PeerProgress};

/// A world, whichever system lives in it.
///
/// It keeps no events: each step appends its events to the list of the caller.
pub trait Simulation {
    /// The virtual time, in µs since the run began.
    fn now(&self) -> Micros;

    /// A copy that behaves exactly as a replay up to this moment would, at a cost that does not grow with the run's length.
    /// A world with students' programs cannot be copied, because they run outside of it.
    fn fork(&self) -> Option<Box<dyn Simulation>>;

    /// The number of steps taken.
    fn steps(&self) -> u64;

    /// The time of the next step.
    fn next_at(&self) -> Option<Micros>;

    /// Advances the time to `at`, or to the next step if that is earlier.
    fn advance_time_to(&mut self, at: Micros);

    /// Takes the next step if it is due at `until` or earlier, and returns whether it was.
    /// Some steps emit no event, such as the tick of a clock whose timers have not run out.
    fn step_until(&mut self, until: Micros, events: &mut Vec<Event>) -> bool;

    /// Takes an action now. Returns the number of the request or stream that it starts.
    ///
    /// # Errors
    /// The action is not possible now; the world is unchanged.
    fn act(
        &mut self,
        action: Action,
        events: &mut Vec<Event>,
    ) -> Result<Option<RequestId>, ActionError>;

    /// Checks whether an action is possible now.
    ///
    /// # Errors
    /// The reason for which [`Self::act`] would refuse the action.
    fn check(&self, action: &Action) -> Result<(), ActionError>;

    /// The program on a node, for tests that compare it with what its events say.
    fn program(&self, node: NodeId) -> Option<&dyn Any>;

    /// The progress that a leader holds, in no order; empty for other nodes.
    fn progress(&self, node: NodeId) -> Vec<PeerProgress>;

    /// Since when two nodes can reach each other; `None` if they cannot.
    fn connected_since(&self, one: NodeId, other: NodeId) -> Option<Micros>;

    /// Returns what was measured since the last call. The first call only starts the measuring.
    fn take_measurements(&mut self) -> Measurements;
}
