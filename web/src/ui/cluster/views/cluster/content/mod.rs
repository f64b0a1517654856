//! What the columns show: the same entries and the same keys for every node, with what each has of them.

mod catalog;
mod lettering;
mod listing;
mod log;
mod rows;

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_lessons::visible_data::{
    CaptionFocus, NamedEntries, WantedKeys, newest_index, newest_keys,
};
use glassraft_run::{Frame, KeyIndex, NodeFrame, NodeState};
use glassraft_world::SystemKind;

use crate::texts;
use crate::ui::cluster::views::appearance::is_outdated;
use crate::ui::cluster::views::data::{ShownValue, instances};
use crate::ui::cluster::views::display::DisplayKind;
use crate::ui::cluster::views::lesson_focus::Named;
use crate::words::{self, KnownKeys};

use super::layout::Layout;
use super::measures::inset;

use lettering::Lettering;

pub(super) use catalog::{CardRow, ShownKeys, background};
pub(super) use listing::{Browsing, Listing};
pub(super) use log::Cell;
pub(super) use rows::LogRow;

/// Everything that the columns show.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Content {
    /// The layout, in which the logs are as high as their rows need.
    pub(super) layout: Rc<Layout>,
    pub(super) rows: Vec<LogRow>,
    /// The index of the entry that the caption is about.
    pub(super) subject: Option<u64>,
    /// The key that the caption is about.
    pub(super) subject_key: Option<Rc<[u8]>>,
    pub(super) keys: ShownKeys,
    pub(super) known_keys: KnownKeys,
    /// What each node has, in the order of the nodes.
    pub(super) nodes: Vec<Rc<NodeContent>>,
}

/// What one node has.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct NodeContent {
    pub(super) node: NodeId,
    pub(super) state: NodeState,
    /// Whether the picture shows the node itself, and not merely what another node knows of it.
    pub(super) is_known: bool,
    /// Whether the node leads an older term than another leader.
    pub(super) outdated: bool,
    /// The node's cell in each row of the logs.
    pub(super) cells: Vec<Option<Cell>>,
    /// How far below the top of the log the last applied entry is, if committed entries follow it.
    pub(super) applied: Option<f64>,
    /// The node's value for each shown key.
    pub(super) values: Vec<ShownValue>,
    /// Whether there is a catalog to show, unlike at a node that has been removed or has kept nothing.
    pub(super) has_catalog: bool,
    /// Whether the disk of a crashed node has its catalog.
    pub(super) keeps_catalog: bool,
    /// Whether the catalog reflects every entry of the log.
    pub(super) has_applied_all: bool,
    /// Whether the node runs and has every committed entry, so that a missing key only waits to be applied.
    pub(super) has_all_committed: bool,
    /// Whether the node is down and has no data.
    pub(super) has_empty_disk: bool,
    pub(super) has_log: bool,
    /// Whether a crash leaves the data as it was last saved, as in Redis, rather than a log.
    pub(super) keeps_last_save: bool,
}

impl NodeContent {
    /// What the disk of a stopped node has kept, in full or for a narrow column.
    pub(super) fn kept_on_disk(&self, is_short: bool) -> Option<&'static str> {
        if !self.is_known || !matches!(self.state, NodeState::Down | NodeState::Removed) {
            return None;
        }
        // Above a saved catalog that lacks a value of the log, a plain “kept on disk” would seem to contradict it.
        let keeps_all = self.keeps_catalog && self.has_applied_all;
        Some(match (self.has_empty_disk, self.has_log, keeps_all) {
            (true, ..) => texts::views::nothing_on_disk(),
            (_, true, _) if self.keeps_last_save => texts::views::last_save(),
            (_, true, true) if is_short => texts::views::kept_short(),
            (_, true, false) if is_short => texts::views::log_kept_short(),
            (_, true, true) => texts::views::kept(),
            (_, true, false) => texts::views::log_kept(),
            (_, false, _) => return None,
        })
    }
}

/// What decides which entries and keys are in sight.
#[derive(Clone, Copy)]
pub(super) struct Interest<'a> {
    /// A key that is shown, whether any node has it or not.
    pub(super) typed: Option<&'a str>,
    pub(super) named: &'a Named,
    pub(super) focus: &'a CaptionFocus,
    pub(super) browsing: &'a Browsing,
}

impl Content {
    /// Whether a row of the logs is that of the entry that the caption is about.
    pub(super) fn is_subject(&self, row: &LogRow) -> bool {
        self.subject
            .is_some_and(|index| row.indexes == (index..=index))
    }

    /// What a node's disk has kept and what its catalog says, for screen readers.
    pub(super) fn spoken(&self, node: NodeId) -> String {
        let Some(node) = self.nodes.iter().find(|own| own.node == node) else {
            return String::new();
        };
        let kept = node.kept_on_disk(false).map(str::to_owned);
        let catalog = Some(self.spoken_catalog(node)).filter(|said| !said.is_empty());
        texts::series(kept.into_iter().chain(catalog)).text()
    }

    /// What the catalog of a node says. Enlarged catalogs are left to their table.
    fn spoken_catalog(&self, node: &NodeContent) -> String {
        if !node.has_catalog || self.layout.is_enlarged() {
            return String::new();
        }
        // The keys of all contenders for a lock are labelled with the lock's name, so an absent one is left out if another is present.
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
        // The picture can still show the values that a crash has lost, but a node of the paper's Raft forgets them at once.
        let is_lost = node.state == NodeState::Down
            && !node.keeps_catalog
            && node.values.iter().any(|value| !value.is_absent);
        words::views::spoken_catalog(&values.collect::<Vec<_>>(), is_lost)
    }

    pub(super) fn of(
        frame: &Frame,
        all_keys: &KeyIndex,
        system: SystemKind,
        usual: &Layout,
        interest: Interest<'_>,
    ) -> Self {
        let Interest {
            typed,
            named,
            focus,
            browsing,
        } = interest;
        let widths = usual.columns.iter().map(|column| column.width);
        let narrowest = widths.filter(|width| *width > 0.0).fold(f64::MAX, f64::min);
        let room = narrowest - if usual.is_narrow() { 3.0 } else { 8.0 };
        let entries = NamedEntries::of(named, frame);
        // A student's program need not have a log.
        let is_logless = system == SystemKind::Maelstrom && newest_index(frame) == 0;
        let wanted_rows = (!named.hides_logs && !is_logless)
            .then(|| rows::WantedRows::new(frame, focus.index, &entries));
        let least = usual.measures.least;
        let height = wanted_rows
            .as_ref()
            .map_or(0.0, |rows| rows.least_height(least));
        let mut lettering = Lettering::new(
            narrowest - 2.0 * inset(narrowest),
            least,
            KnownKeys::of(frame),
        );
        let mut spelled = entries.values.clone();
        spelled.retain(|value| {
            wanted_rows.is_some() && lettering.can_spell(value, usual.measures.log)
        });
        let mut wanted = WantedKeys::of(frame, typed, named, &spelled);
        if typed.is_none()
            && let Some(key) = focus.key.as_ref()
        {
            wanted.prefer(key);
        }
        // A named value of several words that is too long for an entry is broken into two lines in the catalogs.
        let is_broken = entries
            .values
            .iter()
            .any(|value| value.contains(' ') && !spelled.contains(value));
        let (layout, listing) = if usual.is_enlarged() {
            let changed = frame
                .keys_of_last_revision()
                .into_iter()
                .map(|key| Rc::from(&key[..]));
            let current = wanted.first(1).into_iter().chain(changed).collect();
            let enlarged = usual.with_room_for(height, 0);
            let rows = enlarged.measures.catalog_rows;
            (
                enlarged,
                Listing::enlarged(all_keys, browsing, current, focus.key.as_deref(), rows),
            )
        } else {
            let mut compact =
                usual.with_room_for(height, wanted.essential.max(2 * usize::from(is_broken)));
            if usual.kind == DisplayKind::Page && !frame.has_kubernetes() {
                compact = compact.sharing_rows(height, all_keys.all().len());
            }
            let rows = compact.measures.catalog_rows;
            (compact, Listing::compact(frame, all_keys, &wanted, rows))
        };
        let rows = wanted_rows
            .map(|rows| rows.rows(&layout.measures))
            .unwrap_or_default();
        lettering.suit(frame, &rows, &spelled);
        let (keys, mut values) = catalog::keys(frame, &layout, room, listing, named);
        let node = |frame_node: &Rc<NodeFrame>| {
            Rc::new(NodeContent {
                node: frame_node.node,
                state: shown_state(frame_node, named),
                is_known: true,
                outdated: is_outdated(frame, frame_node),
                applied: if layout.has_catalogs {
                    log::applied(frame_node, &rows)
                } else {
                    None
                },
                cells: rows
                    .iter()
                    .map(|row| log::cell(frame, frame_node, row, &lettering))
                    .collect(),
                values: std::mem::take(&mut values[frame_node.node.index()]),
                has_catalog: frame_node.has_catalog(),
                keeps_catalog: frame_node.has_database,
                has_applied_all: frame_node.applied_index() >= frame_node.last_index(),
                has_all_committed: frame_node.role().is_some()
                    && has_all_committed(frame, frame_node),
                has_empty_disk: frame_node.has_empty_disk(),
                has_log: frame_node.last_index() > 0,
                keeps_last_save: system == SystemKind::Redis,
            })
        };
        let nodes = frame.nodes.iter().map(node).collect();
        Self {
            subject: focus.index.filter(|index| *index <= newest_index(frame)),
            subject_key: focus.key.clone(),
            layout: Rc::new(layout),
            rows,
            keys,
            known_keys: lettering.known_keys,
            nodes,
        }
    }
}

/// Whether the catalogs have anything to show.
pub(super) fn has_data(frame: &Frame) -> bool {
    !newest_keys(frame, 1).is_empty() || !instances(frame).is_empty()
}

/// The state of a node, in which every running node looks like a follower while the roles are hidden.
fn shown_state(node: &NodeFrame, named: &Named) -> NodeState {
    match node.state {
        NodeState::Up(_) if named.hides_roles => NodeState::Up(Role::Follower),
        state => state,
    }
}

fn has_all_committed(frame: &Frame, node: &NodeFrame) -> bool {
    let newest = frame.nodes.iter().max_by_key(|other| other.commit);
    newest.is_some_and(|other| {
        other.commit <= node.last_index()
            && node.term_at(other.commit) == other.term_at(other.commit)
    })
}
