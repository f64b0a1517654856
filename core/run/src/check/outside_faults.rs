//! The faults of a run that lie outside the model of its system, so that a verdict can name them.

use std::collections::{BTreeMap, BTreeSet};

use glassraft_base::NodeId;
use glassraft_world::{
    Action, ActionClass, DiskChange, Event, EventId, EventKind, NodeEvent, OutsideFault,
    ProgramEvent, SystemKind,
};

/// Tracks the faults outside the system's model that have taken effect. A lying disk counts only once its node has crashed, and a wiped
/// one once its node has restarted, because until then they can do no harm.
#[derive(Clone, Debug, Default)]
pub struct OutsideFaults {
    lying: BTreeSet<NodeId>,
    /// The nodes that have not completed an honest sync since their disk began to lie.
    unsynced: BTreeSet<NodeId>,
    wiped: BTreeSet<NodeId>,
    /// The first event in which each fault took effect at each node.
    effective: BTreeMap<(OutsideFault, NodeId), EventId>,
}

impl OutsideFaults {
    /// Returns whether a fault takes effect in this event.
    pub(super) fn observe(&mut self, system: SystemKind, id: EventId, event: &Event) -> bool {
        let (node, effective) = match &event.kind {
            EventKind::Acted { node, action } => {
                (*node, self.observe_action(system, *node, action))
            }
            EventKind::Node { node, event: inner } => (*node, self.observe_node(*node, inner)),
            // What a client does has no `Acted` event.
            EventKind::Program {
                node,
                event: ProgramEvent::Typed(words),
                ..
            } if system == SystemKind::Redis => {
                let typed = Action::StartProgram {
                    node: *node,
                    words: words.to_vec(),
                };
                (*node, self.observe_action(system, *node, &typed))
            }
            _ => return false,
        };
        if let Some(fault) = effective {
            self.effective.entry((fault, node)).or_insert(id);
        }
        effective.is_some()
    }

    fn observe_action(
        &mut self,
        system: SystemKind,
        node: NodeId,
        action: &Action,
    ) -> Option<OutsideFault> {
        match (ActionClass::of(system, action), action) {
            (ActionClass::OutsideModel(OutsideFault::LyingDisk), _) => {
                self.lying.insert(node);
                self.unsynced.insert(node);
            }
            (ActionClass::OutsideModel(OutsideFault::WipedDisk), _) => {
                self.wiped.insert(node);
            }
            (ActionClass::OutsideModel(fault), _) => {
                if fault == OutsideFault::NewCluster {
                    self.wiped.remove(&node);
                }
                return Some(fault);
            }
            (
                _,
                Action::Disk {
                    change: DiskChange::Lies(false),
                    ..
                },
            ) => {
                self.lying.remove(&node);
            }
            (_, Action::Join { .. }) => {
                self.wiped.remove(&node);
            }
            (_, Action::Restart { .. }) if self.wiped.remove(&node) => {
                return Some(OutsideFault::WipedDisk);
            }
            _ => {}
        }
        None
    }

    fn observe_node(&mut self, node: NodeId, event: &NodeEvent) -> Option<OutsideFault> {
        if matches!(event, NodeEvent::Synced { .. }) && !self.lying.contains(&node) {
            self.unsynced.remove(&node);
        }
        (matches!(event, NodeEvent::Crashed(_)) && self.unsynced.contains(&node))
            .then_some(OutsideFault::LyingDisk)
    }

    /// The faults that had taken effect by an event, each with its nodes.
    #[must_use]
    pub fn until(&self, event: EventId) -> BTreeMap<OutsideFault, Vec<NodeId>> {
        let mut faults = BTreeMap::<_, Vec<_>>::new();
        for ((fault, node), _) in self.effective.iter().filter(|(_, at)| **at <= event) {
            faults.entry(*fault).or_default().push(*node);
        }
        faults
    }

    /// Says which faults had taken effect by an event, if any had.
    #[must_use]
    pub fn describe(&self, event: EventId) -> Option<String> {
        let faults: Vec<String> = self
            .until(event)
            .iter()
            .map(|(fault, nodes)| fault.describe(nodes))
            .collect();
        (!faults.is_empty()).then(|| faults.join("; "))
    }
}
