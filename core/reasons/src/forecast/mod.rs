//! A forecast, as data: the goal that is watched, the repairs that are tried, and how that has ended.

pub(crate) mod goal;
pub(crate) mod loss;
pub(crate) mod repair;

use glassraft_base::{Micros, NodeId};
use glassraft_world::Action;

pub use goal::Ending;
pub(crate) use goal::Goal;
pub use repair::{Repair, RepairKind};

/// What has happened in a copy of the world.
#[derive(Clone, Debug, PartialEq)]
pub struct Forecast {
    /// The repairs that were made at once; none if the copy has only waited.
    pub repairs: Vec<Repair>,
    pub ending: Ending,
    /// The time until the copy reached that end.
    pub took_us: Micros,
    /// Whether the entry in question was lost in the copy without these repairs.
    pub is_lost_otherwise: bool,
    /// The leader or primary of the copy, if it lacks earlier writes, which are therefore lost.
    pub forgetful_leader: Option<NodeId>,
}

impl Forecast {
    /// The actions of all its repairs, in the order in which the copy took them.
    #[must_use]
    pub fn actions(&self) -> Vec<Action> {
        repair::actions(&self.repairs)
    }
}
