//! The places in the view: a column for each node, and in each the heights of its parts.

use glassraft_base::NodeId;
use glassraft_lessons::sides::Sides;

use crate::browser::Size;
use crate::ui::views::display::{DisplayKind, NARROW_PX};
use crate::ui::views::geometry::{Area, Point};

use super::measures::{LINE, Measures, ROW_EM};

/// The factors that are tried for a view that is too low for its usual sizes.
const SHRUNK: [f64; 10] = [1.0, 0.92, 0.84, 0.76, 0.68, 0.6, 0.52, 0.45, 0.38, 0.3];

/// On a phone, more columns than this make two rows.
const MAX_NARROW_COLUMNS: usize = 7;

/// On a phone, columns that are wider than this give the rest to a named key.
const ROOMY_COLUMN_PX: f64 = 80.0;

/// On a phone, sides of at least this height stand one above the other.
const LOWEST_SIDE_PX: f64 = 170.0;

/// The space between two sides of a partition, and inside of the box of a side; the same on a phone.
const CUT_PX: (f64, f64) = (48.0, 8.0);

const SIDE_PADDING_PX: (f64, f64) = (9.0, 1.5);

/// Without catalogs, all else is as large as in a view that is higher by this factor.
const HEIGHT_WITHOUT_CATALOGS: f64 = 1.25;

/// What a leader counts needs this height, in small letters: a row of boxes and two lines, or three on a phone. On a
/// low view, the catalogs give up some of their own for it.
const COUNT_HEIGHT: (f64, f64) = (4.3, 5.0);

/// Without catalogs, a leader stands at most so many radii above the others.
const MAX_RISE: f64 = 3.0;

/// The height of the line below the catalogs on a phone, and that of the lowest view that has this line.
const NOTE_PX: f64 = 28.0;

const LOWEST_WITH_NOTE_PX: f64 = 340.0;

/// What stands below the logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Base {
    #[default]
    Catalogs,
    /// Two lines that can say how a student's program has ended.
    ProgramEnds,
    Nothing,
}

/// What needs a place in the view.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::views) struct Needs {
    pub(in crate::ui::views) nodes: usize,
    pub(super) sides: Sides,
    pub(super) base: Base,
    /// Whether a lesson has yet to introduce the logs.
    pub(super) hides_logs: bool,
    /// Whether a line at the top says that the nodes break rules.
    pub(super) is_modified: bool,
    /// The width of the longest key that the text beside the picture names.
    pub(super) key_em: f64,
}

/// The place of a node's column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub(super) x: f64,
    pub(super) width: f64,
    /// The index of its row.
    pub(super) row: usize,
    /// The index of its side; `None` for a bridge, and if the network is whole.
    pub(super) side: Option<usize>,
}

impl Column {
    pub(super) fn middle(&self) -> f64 {
        self.x + self.width / 2.0
    }
}

/// The heights in a row of columns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Row {
    pub(super) top: f64,
    /// The centre of a node that leads, or stands for election, and that of the others.
    pub(super) high: f64,
    pub(super) low: f64,
    /// The tops of logs and catalogs.
    pub(super) log: f64,
    pub(super) card: f64,
    /// The bottom of the columns.
    pub(super) end: f64,
}

impl Row {
    /// The height between a leader and its log.
    fn count_height(&self, measures: &Measures) -> f64 {
        self.log - measures.index - self.high - measures.foot() - 4.0
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::views) struct Layout {
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
    pub(super) measures: Measures,
    /// By [`NodeId::index`].
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<Row>,
    /// The sides of a partition, from left to right or from top to bottom.
    pub(super) sides: Vec<Area>,
    /// The width of the names on the left.
    pub(super) labels: f64,
    pub(super) has_catalogs: bool,
    /// Whether there is a line for a note below the catalogs.
    pub(super) has_note: bool,
}

impl Layout {
    pub(in crate::ui::views) fn new(needs: &Needs, size: Size, kind: DisplayKind) -> Self {
        let (nodes, sides) = (needs.nodes, &needs.sides);
        let is_narrow = size.width < NARROW_PX;
        let all_nodes = || {
            let count = u8::try_from(nodes).unwrap_or(u8::MAX);
            NodeId::first(count).collect::<Vec<_>>()
        };
        let (groups, is_split) = match (&sides.groups[..], is_narrow) {
            ([], true) if nodes > MAX_NARROW_COLUMNS => {
                let all = all_nodes();
                let (first, second) = all.split_at(nodes.div_ceil(2));
                (vec![first.to_vec(), second.to_vec()], false)
            }
            ([], _) => (vec![all_nodes()], false),
            (groups, _) => (groups.to_vec(), true),
        };
        let plan = Plan {
            needs,
            groups,
            bridge: sides.bridge,
            is_split,
            is_narrow,
            size,
            kind,
        };
        let mut tries = SHRUNK.into_iter().map(|shrunk| plan.layout(shrunk));
        let fitting = tries.find(Self::fits);
        fitting.unwrap_or_else(|| plan.layout(SHRUNK[SHRUNK.len() - 1]))
    }

    /// Whether a raised node has space above the others, and for two lines below itself.
    fn fits(&self) -> bool {
        let measures = &self.measures;
        self.rows.iter().all(|row| {
            row.low - row.high >= measures.radius * 0.55
                && row.count_height(measures) >= 2.0 * LINE * measures.least
        })
    }

    /// The height that entries can grow to, at the expense of the catalogs.
    pub(super) fn tallest_entry(&self) -> f64 {
        let Measures {
            chip, card, least, ..
        } = self.measures;
        // Catalogs that have room for two keys keep it.
        let for_rows = ROW_EM * least * (card / (ROW_EM * least)).floor().min(2.0) + 0.1;
        let spare = card - for_rows.max(card * 0.65);
        chip + if self.has_catalogs {
            spare.max(0.0)
        } else {
            0.0
        }
    }

    /// The same layout with entries of at least this height. Nothing above them moves.
    pub(super) fn with_entries_of(&self, height: f64) -> Self {
        let (mut taller, added) = (self.clone(), (height - self.measures.chip).max(0.0));
        taller.measures.chip += added;
        taller.measures.card -= added;
        for row in &mut taller.rows {
            row.card += added;
        }
        taller
    }

    /// Where the texts at the left edge begin.
    pub(super) fn indent(&self) -> f64 {
        match (self.is_narrow(), self.kind) {
            (true, _) => 4.0,
            _ if self.columns.len() == 1 => self.labels * 0.6,
            (false, DisplayKind::Page) => 14.0,
            (false, DisplayKind::Projected) => self.labels * 0.2,
        }
    }

    /// The place for the title of a side. Stacked sides leave their right ends to the lost messages.
    pub(super) fn side_title(&self, side: usize) -> Option<Area> {
        let area = self.sides.get(side)?;
        let row = self.rows.get(side).or(self.rows.first())?;
        let inset = if self.is_narrow() { 6.0 } else { 14.0 };
        let width = area.width - 2.0 * inset;
        Some(Area {
            x: area.x + inset,
            y: area.y,
            width: if self.is_stacked() {
                width.min(self.size.width * 0.68)
            } else {
                width
            },
            height: row.top - area.y,
        })
    }

    /// The place between a raised node and its log.
    pub(super) fn front(&self, node: usize, lift: f64) -> Option<Area> {
        let (center, column) = (self.center(node, lift)?, self.columns.get(node)?);
        let y = center.y + self.measures.foot() + 2.0;
        let inset = if self.is_narrow() { 1.0 } else { 4.0 };
        Some(Area {
            x: column.x + inset,
            y,
            width: column.width - 2.0 * inset,
            height: self.rows.get(column.row)?.log - self.measures.index - 2.0 - y,
        })
    }

    /// Whether this is the view of a phone.
    pub(super) fn is_narrow(&self) -> bool {
        self.size.width < NARROW_PX
    }

    /// Whether the sides of a partition stand one above the other.
    pub(super) fn is_stacked(&self) -> bool {
        self.rows.len() > 1
    }

    /// The centre of a node. `lift` is 0 for a follower, and 1 for a leader.
    pub(super) fn center(&self, node: usize, lift: f64) -> Option<Point> {
        let column = self.columns.get(node)?;
        let row = self.rows.get(column.row)?;
        Some(Point {
            x: column.middle(),
            y: row.low + (row.high - row.low) * lift,
        })
    }

    /// The size of the letters in the title of a side.
    pub(super) fn title_font(&self) -> f64 {
        match self.kind {
            DisplayKind::Page => self.measures.title.min(self.measures.key + 1.0).max(13.0),
            DisplayKind::Projected => self.measures.title,
        }
    }

    /// The position of the line between a side and the next, across the sides.
    pub(super) fn cut_place(&self, side: usize) -> f64 {
        let (Some(one), Some(two)) = (self.sides.get(side), self.sides.get(side + 1)) else {
            return 0.0;
        };
        if self.is_stacked() {
            f64::midpoint(one.bottom(), two.y)
        } else {
            f64::midpoint(one.right(), two.x)
        }
    }
}

/// What has to find its place.
struct Plan<'a> {
    needs: &'a Needs,
    /// The nodes of each side, or of each row.
    groups: Vec<Vec<NodeId>>,
    bridge: Option<NodeId>,
    /// Whether the groups are sides of a partition.
    is_split: bool,
    /// Whether this is the view of a phone.
    is_narrow: bool,
    size: Size,
    kind: DisplayKind,
}

impl Plan<'_> {
    /// The height of the line that names the broken rules.
    fn banner(&self) -> f64 {
        if self.needs.is_modified {
            self.measures(self.size, self.size.width, 1.0).small * LINE
        } else {
            0.0
        }
    }

    fn has_note(&self) -> bool {
        if self.is_narrow {
            !self.is_split && self.size.height >= LOWEST_WITH_NOTE_PX
        } else {
            self.kind == DisplayKind::Page && self.needs.base == Base::Catalogs
        }
    }

    fn layout(&self, shrunk: f64) -> Layout {
        if self.is_stacked() {
            self.stacked(shrunk)
        } else {
            self.side_by_side(shrunk)
        }
    }

    /// Whether the groups stand one above the other.
    fn is_stacked(&self) -> bool {
        let height = self.size.height / self.groups.len().max(1) as f64;
        self.is_narrow && (!self.is_split || height >= LOWEST_SIDE_PX)
    }

    /// The larger of two sizes, or the one for a phone.
    fn sized(&self, (wide, narrow): (f64, f64)) -> f64 {
        if self.is_narrow { narrow } else { wide }
    }

    /// The width of the names on the left, and the free space on the right.
    fn margins(&self) -> (f64, f64) {
        let width = self.size.width;
        match (self.is_narrow, self.kind) {
            (true, _) => {
                let for_key = self.needs.key_em * self.measures(self.size, width, 1.0).least + 6.0;
                let spare = width - self.needs.nodes as f64 * ROOMY_COLUMN_PX;
                (for_key.min(spare).clamp(50.0, 100.0), 2.0)
            }
            _ if self.needs.nodes == 1 => (width / 3.0, width / 3.0),
            (false, DisplayKind::Page) => ((width * 0.108).clamp(84.0, 126.0), 14.0),
            (false, DisplayKind::Projected) => {
                let unit = width / 80.0;
                (9.9 * unit, 2.1 * unit)
            }
        }
    }

    fn gap(&self, pitch: f64) -> f64 {
        (pitch * 0.052).clamp(4.0, 12.0)
    }

    fn side_by_side(&self, shrunk: f64) -> Layout {
        let (labels, right) = self.margins();
        let cut = self.sized(CUT_PX);
        let padding = if self.is_split {
            self.sized(SIDE_PADDING_PX)
        } else {
            0.0
        };
        let cuts = self.groups.len().saturating_sub(1) as f64;
        // A bridge stands in the first gap.
        let columns = self.needs.nodes.max(1) as f64;
        let bridge_gap = if self.bridge.is_some() {
            cut / 2.0
        } else {
            0.0
        };
        let free = self.size.width
            - labels
            - right.max(padding)
            - cuts * cut
            - bridge_gap
            - self.groups.len() as f64 * 2.0 * padding;
        let pitch = free / columns;
        let gap = self.gap(pitch);
        let width = pitch - gap;
        let mut places = vec![None; self.needs.nodes];
        let mut sides = Vec::new();
        let (mut x, top) = (labels, self.banner());
        for (index, group) in self.groups.iter().enumerate() {
            let left = x;
            x += padding;
            for node in group {
                if let Some(place) = places.get_mut(node.index()) {
                    *place = Some(Column {
                        x: x + gap / 2.0,
                        width,
                        row: 0,
                        side: self.is_split.then_some(index),
                    });
                }
                x += pitch;
            }
            x += padding;
            sides.push(Area {
                x: left,
                y: top + 2.0,
                width: x - left,
                height: self.size.height - top - self.sized((6.0, 3.0)),
            });
            if let (0, Some(bridge)) = (index, self.bridge)
                && let Some(place) = places.get_mut(bridge.index())
            {
                *place = Some(Column {
                    x: x + (cut + bridge_gap) / 2.0 + gap / 2.0,
                    width,
                    row: 0,
                    side: None,
                });
                x += pitch + bridge_gap;
            }
            x += cut;
        }
        let part = Size {
            height: self.size.height - top,
            ..self.size
        };
        let measures = self.fitted(part, width, shrunk);
        let row = self.row(top, part.height, &measures);
        self.finish(measures, places, vec![row], sides, labels)
    }

    fn stacked(&self, shrunk: f64) -> Layout {
        let (labels, right) = self.margins();
        let longest = self.groups.iter().map(Vec::len).max().unwrap_or(1).max(1);
        // A bridge has a place at the end of the first row.
        let places_in_row = longest + usize::from(self.bridge.is_some());
        let pitch = (self.size.width - labels - right) / places_in_row as f64;
        let gap = self.gap(pitch);
        let width = pitch - gap;
        let cut = if self.is_split { 10.0 } else { 0.0 };
        let count = self.groups.len().max(1) as f64;
        let note = if self.has_note() { NOTE_PX } else { 0.0 };
        let height = (self.size.height - self.banner() - note - cut * (count - 1.0)) / count;
        let part = Size {
            width: self.size.width,
            height,
        };
        let measures = self.fitted(part, width, shrunk);
        let mut places = vec![None; self.needs.nodes];
        let (mut sides, mut rows) = (Vec::new(), Vec::new());
        for (index, group) in self.groups.iter().enumerate() {
            let top = self.banner() + index as f64 * (height + cut);
            let extra = self.bridge.filter(|_| index == 0);
            for (place, node) in group.iter().copied().chain(extra).enumerate() {
                if let Some(column) = places.get_mut(node.index()) {
                    *column = Some(Column {
                        x: labels + place as f64 * pitch + gap / 2.0,
                        width,
                        row: index,
                        side: (self.is_split && Some(node) != extra).then_some(index),
                    });
                }
            }
            rows.push(self.row(top, height, &measures));
            // The bridge stands outside.
            let end = match extra {
                Some(_) => labels + group.len() as f64 * pitch,
                None => self.size.width - 2.0,
            };
            sides.push(Area {
                x: 2.0,
                y: top + 1.0,
                width: end - 2.0,
                height: height - 2.0,
            });
        }
        self.finish(measures, places, rows, sides, labels)
    }

    /// The sizes for a part of the view with all its columns.
    fn measures(&self, part: Size, column: f64, shrunk: f64) -> Measures {
        let height = if self.needs.base == Base::Catalogs {
            part.height
        } else {
            part.height * HEIGHT_WITHOUT_CATALOGS
        };
        let mut measures = Measures::new(self.kind, Size { height, ..part }, column, shrunk);
        if self.needs.hides_logs {
            (measures.chip, measures.index) = (0.0, 0.0);
        }
        measures
    }

    /// The same, with catalogs that leave room for what a leader counts.
    fn fitted(&self, part: Size, column: f64, shrunk: f64) -> Measures {
        let mut measures = self.measures(part, column, shrunk);
        let free = self
            .row(0.0, part.height, &measures)
            .count_height(&measures);
        measures.lower_card(self.sized(COUNT_HEIGHT) * measures.small - free);
        measures
    }

    /// The heights in a row that starts at `y`.
    fn row(&self, y: f64, height: f64, measures: &Measures) -> Row {
        let title = match (self.is_split, self.is_narrow) {
            (false, _) => 0.0,
            (true, false) => measures.title * 1.7,
            (true, true) => 20.0,
        };
        // On the page, a line below the catalogs names the other keys.
        let below = if self.has_note() && !self.is_narrow {
            (measures.key * 1.9).max(26.0)
        } else {
            self.sized((8.0, 4.0))
        };
        let (top, bottom) = (y + title, y + height - below);
        let base = match self.needs.base {
            Base::Catalogs => measures.arrow + measures.card + self.sized((6.0, 3.0)),
            Base::ProgramEnds => 14.0 + 3.0 * measures.small,
            Base::Nothing => 14.0,
        };
        let log = bottom - base - measures.chip;
        let rise = log - measures.index - top - measures.crown() - measures.foot() - 2.0;
        // Height that the columns have no use for is shared between the top and the bottom.
        let spare = match self.needs.base {
            Base::Nothing => (rise - MAX_RISE * measures.radius).max(0.0) / 2.0,
            _ => 0.0,
        };
        let air = (rise - 3.0 * measures.least).max(0.0) * 0.08 + spare;
        let low = log - measures.index - measures.foot() - 2.0 - air;
        Row {
            top,
            high: (top + measures.crown() + air).min(low),
            low,
            log: log - spare,
            card: (log + measures.chip + measures.arrow).min(bottom),
            end: bottom,
        }
    }

    fn finish(
        &self,
        measures: Measures,
        places: Vec<Option<Column>>,
        rows: Vec<Row>,
        sides: Vec<Area>,
        labels: f64,
    ) -> Layout {
        // A node without a group is one that has just joined.
        let outside = Column {
            x: labels,
            width: 0.0,
            row: 0,
            side: None,
        };
        Layout {
            size: self.size,
            kind: self.kind,
            measures,
            columns: places
                .into_iter()
                .map(|place| place.unwrap_or(outside))
                .collect(),
            rows,
            sides: if self.is_split { sides } else { Vec::new() },
            labels,
            has_catalogs: self.needs.base == Base::Catalogs,
            has_note: self.has_note(),
        }
    }
}

#[cfg(test)]
mod tests;
