//! What the columns show: the same entries and the same keys for every node, with what each has of them.

mod catalog;
mod log;
mod places;

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::in_sight::{NamedEntries, WantedKeys, newest_keys};
use glassraft_run::{Frame, NodeFrame, NodeState};
use glassraft_world::SystemKind;

use crate::ui::entries::spells;
use crate::ui::views::appearance::is_outdated;
use crate::ui::views::data::{ShownValue, instances};
use crate::ui::views::named::Named;
use crate::words;

use super::layout::Layout;

pub(super) use catalog::{CardRow, ShownKeys, background};
pub(super) use log::Cell;
pub(super) use places::{Places, index_em};

/// Everything that the columns show.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Content {
    /// The layout, in which the logs are as high as their values need.
    pub(super) layout: Rc<Layout>,
    pub(super) places: Places,
    /// Whether the logs differ in entries for which there is no room.
    pub(super) folds_difference: bool,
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
    /// The slot at which the arrow to the catalog begins.
    pub(super) applied: Option<usize>,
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

    /// `typed` is a key that is shown, whether any node has it or not.
    pub(super) fn of(
        frame: &Frame,
        system: SystemKind,
        usual: &Layout,
        typed: Option<&str>,
        named: &Named,
    ) -> Self {
        let widths = usual.columns.iter().map(|column| column.width);
        let narrowest = widths.filter(|width| *width > 0.0).fold(f64::MAX, f64::min);
        let room = narrowest - if usual.is_narrow() { 3.0 } else { 8.0 };
        let for_log = places::Room {
            width: room + 2.0,
            height: usual.tallest_entry(),
            font: usual.measures.log,
            least: usual.measures.least,
            index_font: usual.measures.index,
        };
        let places = if named.hides_logs {
            Places::default()
        } else {
            Places::of(frame, &NamedEntries::of(named, frame), for_log)
        };
        let layout = Rc::new(usual.with_entries_of(places.height()));
        let logs: Vec<_> = frame
            .nodes
            .iter()
            .map(|node| log::cells(frame, node, &places))
            .collect();
        let mut spelled = named.values.clone();
        spelled.retain(|value| {
            logs.iter()
                .flatten()
                .any(|cell| matches!(cell, Cell::Entry { text, .. } if spells(text, value)))
        });
        let wanted = WantedKeys::of(frame, typed, named, &spelled);
        let (keys, mut values) = catalog::keys(frame, system, &layout, room, &wanted, named);
        let node = |(frame_node, cells): (&Rc<NodeFrame>, Vec<Cell>)| {
            Rc::new(NodeContent {
                node: frame_node.node,
                state: match frame_node.state {
                    NodeState::Up(_) if named.hides_roles => NodeState::Up(Role::Follower),
                    state => state,
                },
                outdated: is_outdated(frame, frame_node),
                applied: log::applied(frame_node, &places.slots).filter(|_| layout.has_catalogs),
                cells,
                values: std::mem::take(&mut values[frame_node.node.index()]),
                keeps_catalog: frame_node.has_database,
                has_empty_disk: frame_node.has_empty_disk(),
                has_log: frame_node.last_index() > 0,
            })
        };
        let nodes = frame.nodes.iter().zip(logs).map(node).collect();
        Self {
            folds_difference: places.folds_difference(frame),
            layout,
            places,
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
