//! The phases and outcomes of the active branch, as far as they are known.

use std::cell::{Ref, RefCell, RefMut};

use glassraft_base::Micros;
use glassraft_explanation::story::{LookAhead, Stories};
use glassraft_run::{BranchId, Branches, Run, Trace};
use glassraft_share::Position;

/// Reads the stories of a run on demand. It follows a change of branch and each new action, but another run
/// needs a new schedule.
///
/// Queries have only a shared reference, so the state is in a cell. A caller must drop the stories before it asks for them again.
#[derive(Default)]
pub(super) struct Schedule(RefCell<Option<Known>>);

struct Known {
    branch: BranchId,
    /// The stories of the events that have really happened.
    recorded: Stories,
    ahead: Option<LookAhead>,
}

impl Schedule {
    /// What is known of a branch, which includes at least its first `events` events.
    fn known(&self, branch: BranchId, run: &Run, events: u64) -> RefMut<'_, Known> {
        let mut slot = self.0.borrow_mut();
        slot.take_if(|known| known.branch != branch);
        let mut known = RefMut::map(slot, |kept| {
            kept.get_or_insert_with(|| Known {
                branch,
                recorded: Stories::new(run),
                ahead: None,
            })
        });
        known.recorded.read(run, events);
        known.ahead.take_if(|ahead| !ahead.is_valid(run, events));
        known
    }

    /// The stories of what has really happened in a branch, at least in its first `events` events.
    pub(super) fn recorded(&self, branch: BranchId, run: &Run, events: u64) -> RefMut<'_, Stories> {
        RefMut::map(self.known(branch, run, events), |known| &mut known.recorded)
    }

    /// The stories that reach furthest beyond the first `events` events, into the future if playback has looked ahead.
    pub(super) fn stories(&self, branches: &Branches, events: u64) -> Ref<'_, Stories> {
        drop(self.known(branches.active(), branches.run(), events));
        Ref::map(self.0.borrow(), |slot| {
            let known = slot.as_ref().expect("the stories have just been read");
            known
                .ahead
                .as_ref()
                .map_or(&known.recorded, LookAhead::stories)
        })
    }

    /// Looks at the stories that reach furthest, together with the events from which they were read.
    pub(super) fn with_future<T>(
        &self,
        branches: &Branches,
        events: u64,
        look: impl FnOnce(&Stories, &Trace) -> T,
    ) -> T {
        let known = self.known(branches.active(), branches.run(), events);
        match &known.ahead {
            Some(ahead) => look(ahead.stories(), ahead.trace()),
            None => look(&known.recorded, branches.run().trace()),
        }
    }

    /// The time up to which the future of a moment is known, if playback has looked as far ahead from there as it is going to.
    pub(super) fn horizon(&self, branches: &Branches, shown: Position) -> Option<Micros> {
        let known = self.known(branches.active(), branches.run(), shown.events);
        let ahead = known.ahead.as_ref()?;
        ahead
            .is_complete(shown.events, shown.at)
            .then(|| ahead.horizon())
    }

    /// Looks ahead from a moment. Returns `false` if it has to continue later, because `over_budget` has returned `true`.
    pub(super) fn look_ahead(
        &mut self,
        branches: &Branches,
        shown: Position,
        over_budget: impl FnMut() -> bool,
    ) -> bool {
        let mut known = self.known(branches.active(), branches.run(), shown.events);
        if known.ahead.is_none() {
            known.ahead = LookAhead::new(branches.run(), &known.recorded);
        }
        let ahead = known.ahead.as_mut();
        ahead.is_none_or(|copy| copy.advance(shown.events, shown.at, over_budget))
    }
}
