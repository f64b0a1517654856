//! What the columns show: the same entries and the same keys for every node, with what each has of them.

mod catalog;
mod log;

use std::rc::Rc;

use glassraft_core::base::{NodeId, Role};
use glassraft_core::trace::{Frame, NodeFrame, NodeState};
use glassraft_core::world::SystemKind;

use crate::ui::views::appearance::is_outdated;
use crate::ui::views::data::{ShownValue, WantedKeys, instances, newest_keys};
use crate::ui::views::named::{Named, NamedEntries};
use crate::words;

use super::layout::Layout;

pub(super) use catalog::{CardRow, ShownKeys, background};
pub(super) use log::{Cell, Slot};

/// Everything that the columns show.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Content {
    /// The places in the logs, the oldest first.
    pub(super) slots: Vec<Slot>,
    /// Whether entries of two terms are in sight, so that they need the numbers of their terms.
    pub(super) has_terms: bool,
    /// Whether the logs differ in entries for which there is no room.
    pub(super) folds_difference: bool,
    /// The size of the letters in the logs.
    pub(super) log_font: f64,
    pub(super) keys: ShownKeys,
    /// By [`NodeId::index`].
    pub(super) nodes: Vec<Rc<NodeContent>>,
}

/// What one node has.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NodeContent {
    pub(super) node: NodeId,
    pub(super) state: NodeState,
    /// Whether it leads an older term than another leader.
    pub(super) outdated: bool,
    /// One for each slot.
    pub(super) cells: Vec<Cell>,
    /// Where the arrow to the catalog begins, in em from the left edge of the log.
    pub(super) applied_em: Option<f64>,
    /// One for each key.
    pub(super) values: Vec<ShownValue>,
    /// Whether the disk of a crashed node has its catalog.
    pub(super) keeps_catalog: bool,
    /// Whether the node is down and has no data.
    pub(super) has_empty_disk: bool,
    pub(super) has_log: bool,
}

impl Content {
    /// What the catalog of a node says, for screen readers.
    pub(super) fn spoken(&self, node: NodeId) -> String {
        let Some(node) = self.nodes.get(node.index()) else {
            return String::new();
        };
        if node.has_empty_disk {
            return String::new();
        }
        // The keys of all who want a lock have the name of the lock.
        let has_name = |name: &[u8]| {
            let mut rows = self.keys.rows.iter().zip(&node.values);
            rows.any(|(row, value)| *row.name == *name && !value.is_absent)
        };
        let rows = self
            .keys
            .rows
            .iter()
            .zip(&node.values)
            .filter(|(row, value)| !value.is_absent || !has_name(&row.name));
        let values = rows.map(|(row, value)| {
            words::views::spoken_value(&row.name, &value.text, value.is_absent)
        });
        let is_lost = node.state == NodeState::Down && !node.keeps_catalog;
        words::views::spoken_catalog(&values.collect::<Vec<_>>(), is_lost)
    }

    /// `typed` is a key that stands first, whether any node has it or not.
    pub(super) fn of(
        frame: &Frame,
        system: SystemKind,
        layout: &Layout,
        typed: Option<&str>,
        named: &Named,
    ) -> Self {
        let widths = layout.columns.iter().map(|column| column.width);
        let narrowest = widths.filter(|width| *width > 0.0).fold(f64::MAX, f64::min);
        let room = narrowest - if layout.is_narrow() { 3.0 } else { 8.0 };
        let for_log = log::Room {
            width: room,
            font: layout.measures.log,
            least: layout.measures.least,
        };
        let places = log::Places::of(frame, &NamedEntries::of(named, frame), for_log);
        let wanted = WantedKeys::of(frame, typed, named, &places.spelled(frame, &named.values));
        let (keys, mut values) = catalog::keys(frame, system, layout, room, &wanted, named);
        let folds_difference = places.folds_difference(frame);
        let log::Places {
            slots,
            has_terms,
            font,
        } = places;
        let node = |frame_node: &Rc<NodeFrame>| {
            let cells = log::cells(frame, frame_node, &slots);
            Rc::new(NodeContent {
                node: frame_node.node,
                state: frame_node.state,
                outdated: is_outdated(frame, frame_node),
                applied_em: log::applied_em(frame_node, &slots).filter(|_| layout.has_catalogs),
                cells,
                values: std::mem::take(&mut values[frame_node.node.index()]),
                keeps_catalog: frame_node.has_database,
                has_empty_disk: frame_node.has_empty_disk(),
                has_log: frame_node.last_index() > 0,
            })
        };
        let nodes = frame.nodes.iter().map(node).collect();
        Self {
            slots,
            has_terms,
            folds_difference,
            log_font: font,
            keys,
            nodes,
        }
    }
}

/// Whether the catalogs have anything to show.
pub(super) fn has_data(frame: &Frame) -> bool {
    !newest_keys(frame, 1).is_empty() || !instances(frame).is_empty()
}

/// How high a node stands: one that leads above the others, and one that only asks for votes half-way.
pub(super) fn lift(node: &NodeFrame) -> f64 {
    match node.role() {
        Some(Role::Leader | Role::Candidate) => 1.0,
        Some(Role::PreCandidate) => 0.5,
        Some(Role::Follower) | None => 0.0,
    }
}
