//! What the sequence diagram asks the session.

use std::rc::Rc;

use glassraft_explanation::sequence::Chart;
use glassraft_world::EventId;

use crate::session::state::Session;

impl Session {
    /// The chart of the active branch. Drop it before the run goes on, or else the next call has to copy it.
    pub fn chart(&self, shows_all: bool) -> Rc<Chart> {
        self.caches.chart(&self.branches, shows_all)
    }

    /// The number of events after which a node has done all that it does at once in response to this one.
    pub fn end_of_step(&self, event: u64) -> u64 {
        let trace = self.run().trace();
        let trigger = trace.trigger(EventId(event));
        let later = trace.since(EventId(event + 1));
        let same_step = later.take_while(|(id, _)| trace.trigger(*id) == trigger);
        event + 1 + same_step.count() as u64
    }
}
