//! The order that lets a run continue with other random numbers.

use glassraft_base::NodeId;

use crate::action::{Action, ORDER_PROGRAM};

const NAME: &str = "reseed";

/// From now on, the network, the disks and the nodes of etcd or the paper's Raft draw other random numbers, which this
/// number selects. It is recorded as the words of an [order](Action::is_order), which never change.
///
/// A node draws one election timeout for a whole term, which would settle the next election in advance. Each running timer
/// is therefore drawn again, among the timeouts that have not passed yet, unless the user has chosen its timeout. Messages
/// and disk writes that are under way keep their times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reseed(pub u32);

impl Reseed {
    /// The action that gives the order.
    #[must_use]
    pub fn action(self) -> Action {
        Action::StartProgram {
            node: const { NodeId::new(1).expect("numbers start at 1") },
            words: vec![ORDER_PROGRAM.into(), NAME.into(), self.0.to_string()],
        }
    }

    /// The order to reseed that an action gives, if any.
    #[must_use]
    pub fn of(action: &Action) -> Option<Self> {
        let Action::StartProgram { node, words } = action else {
            return None;
        };
        match &words[..] {
            [_, name, number] if action.is_order() && name == NAME && node.index() == 0 => {
                number.parse().ok().map(Self)
            }
            _ => None,
        }
    }
}
