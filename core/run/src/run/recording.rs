//! The inputs that reproduce a run.

use std::ops::Range;

use glassraft_base::{Micros, RequestId};
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Action, Setup};

/// An action and when it was taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedAction {
    /// The number of steps that the world had taken. The time alone is not enough: several steps
    /// can happen at the same time.
    pub step: u64,
    /// The time, in µs since the start of the run.
    pub at: Micros,
    pub action: Action,
}

/// What an action has caused immediately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// The numbers of the action's events. Not every action has an event.
    pub events: Range<u64>,
    /// The request, stream or client program that the action has started.
    pub started: Option<RequestId>,
}

/// Everything that determines a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recording {
    pub setup: Setup,
    /// The seed of all random numbers.
    pub seed: u64,
    /// The actions, oldest first.
    pub actions: Vec<RecordedAction>,
}

impl Recording {
    /// Whether nodes break rules of Raft or etcd at any time.
    #[must_use]
    pub fn breaks_rules(&self) -> bool {
        let changed = self
            .actions
            .iter()
            .filter_map(|recorded| match &recorded.action {
                Action::Options { options, .. } => Some(&**options),
                _ => None,
            });
        let mut all = changed.chain([&self.setup.options]);
        let mut orders = self.actions.iter().filter_map(|it| it.action.order());
        all.any(|options| !options.all_broken_rules().is_empty())
            || orders.any(|order| matches!(order, Order::Set(Setting::Break(_))))
    }

    /// A copy of the recording without the actions taken after this many steps of the world.
    #[must_use]
    pub fn until(&self, step: u64) -> Self {
        let actions = self.actions.iter();
        Self {
            setup: self.setup.clone(),
            seed: self.seed,
            actions: actions
                .take_while(|action| action.step <= step)
                .cloned()
                .collect(),
        }
    }
}
