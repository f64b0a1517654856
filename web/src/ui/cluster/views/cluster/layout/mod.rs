//! The places in the view: a column for each node, and in each the heights of its parts.

use glassraft_base::NodeId;
use glassraft_lessons::sides::Sides;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};
use crate::ui::cluster::views::geometry::{Area, Point};

use super::measures::{LINE, Measures};
use super::proportions::{LOWEST, Proportions, choices};

/// On a phone, more columns than this make two rows.
const MAX_NARROW_COLUMNS: usize = 7;

/// On a phone, columns that are wider than this give the rest to a named key.
const ROOMY_COLUMN_PX: f64 = 80.0;

/// If a phone needs two rows, sides of at least this height stand one above the other.
const LOWEST_SIDE_PX: f64 = 170.0;

/// The space between two sides of a partition, and inside of the box of a side; the same on a phone.
const CUT_PX: (f64, f64) = (48.0, 8.0);

const SIDE_PADDING_PX: (f64, f64) = (9.0, 1.5);

/// The most rows of a log, and the same in a lesson in which nothing has been written.
const MAX_LOG_ROWS: usize = 10;
const MAX_IDLE_ROWS: usize = 3;

/// A leader stands at most so many radii above the others, unless its meter needs more.
const MAX_RISE: f64 = 3.0;

/// A log gives its other rows to catalogs that have more keys than rows.
const MIN_SHARED_LOG_ROWS: usize = 4;

/// The height of the lowest view whose columns end with a line for what a crashed node has kept.
const LOWEST_WITH_NOTE_PX: f64 = 340.0;

/// What stands below the logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Base {
    #[default]
    Catalogs,
    EnlargedCatalogs,
    /// Two lines that can say how a student's program has ended.
    ProgramEnds,
    Nothing,
}

/// What needs a place in the view.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::ui::cluster::views) struct Needs {
    pub(in crate::ui::cluster::views) nodes: usize,
    pub(super) sides: Sides,
    pub(super) base: Base,
    /// Whether a lesson has yet to introduce the logs.
    pub(super) hides_logs: bool,
    /// Whether a line at the top says that the nodes break rules.
    pub(super) is_modified: bool,
    /// The width of the longest key that the text beside the picture names.
    pub(super) key_em: f64,
    /// The least height of a log and the least number of keys, for what must stay in sight.
    pub(super) log_height: f64,
    pub(super) keys: usize,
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

#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct Layout {
    pub(super) needs: Needs,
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
    pub(in crate::ui::cluster::views) fn new(needs: &Needs, size: Size, kind: DisplayKind) -> Self {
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
        if plan.is_stacked() {
            plan.stacked()
        } else {
            plan.side_by_side()
        }
    }

    /// The same layout if it has logs of this height and so many keys, and otherwise one in which the rest makes way for them.
    pub(super) fn with_room_for(&self, log_height: f64, keys: usize) -> Self {
        if log_height <= self.measures.log_height && keys <= self.measures.keys {
            return self.clone();
        }
        Self::new(
            &Needs {
                log_height,
                keys,
                ..self.needs.clone()
            },
            self.size,
            self.kind,
        )
    }

    /// The same layout, in which the logs have given rows to the catalogs for so many keys, but keep at least this height.
    pub(super) fn sharing_rows(mut self, log_height: f64, keys: usize) -> Self {
        let measures = &mut self.measures;
        while measures.keys < keys
            && measures.log_rows > MIN_SHARED_LOG_ROWS
            && measures.log_height - measures.pitch >= log_height
        {
            (measures.log_rows, measures.keys) = (measures.log_rows - 1, measures.keys + 1);
            measures.log_height -= measures.pitch;
            measures.card += measures.pitch;
            for row in &mut self.rows {
                row.card -= measures.pitch;
            }
        }
        self
    }

    pub(super) fn is_enlarged(&self) -> bool {
        self.needs.base == Base::EnlargedCatalogs
    }

    /// Where the last column ends.
    pub(super) fn right(&self) -> f64 {
        self.columns
            .iter()
            .map(|column| column.x + column.width)
            .fold(self.labels, f64::max)
    }

    /// Where the heading of the catalogs ends. It is longer than a single column is wide.
    pub(super) fn heading_end(&self) -> f64 {
        self.right().max(self.size.width * 0.9)
    }

    /// Where the texts at the left edge begin.
    pub(super) fn indent(&self) -> f64 {
        match (self.is_narrow(), self.kind) {
            (true, _) => 4.0,
            _ if self.columns.len() == 1 => self.labels * 0.6,
            (false, DisplayKind::Page) => 10.0,
            (false, DisplayKind::Projected) => self.labels * 0.12,
        }
    }

    /// The place for the title of a side.
    pub(super) fn side_title(&self, side: usize) -> Option<Area> {
        let area = self.sides.get(side)?;
        let row = self.rows.get(side).or(self.rows.first())?;
        let inset = if self.is_narrow() { 6.0 } else { 14.0 };
        let width = area.width - 2.0 * inset;
        Some(Area {
            x: area.x + inset,
            y: area.y,
            width,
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
            height: self.rows.get(column.row)?.log - 2.0 - y,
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

/// The size of the letters in the line that names the broken rules.
pub(super) fn banner_font(kind: DisplayKind, size: Size) -> f64 {
    let least = least_font(kind, size);
    (size.height / 30.0).clamp(least, 1.3 * least)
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
            banner_font(self.kind, self.size) * LINE
        } else {
            0.0
        }
    }

    fn has_note(&self) -> bool {
        self.needs.base == Base::Catalogs && self.size.height >= LOWEST_WITH_NOTE_PX
    }

    /// The height that the banner leaves.
    fn free_height(&self) -> f64 {
        self.size.height - self.banner()
    }

    /// Whether the groups stand one above the other.
    fn is_stacked(&self) -> bool {
        let height = self.size.height / self.groups.len().max(1) as f64;
        let is_crowded = self.needs.nodes > MAX_NARROW_COLUMNS;
        self.is_narrow && (!self.is_split || is_crowded && height >= LOWEST_SIDE_PX)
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
                let for_key = self.needs.key_em * least_font(self.kind, self.size) + 6.0;
                let spare = width - self.needs.nodes as f64 * ROOMY_COLUMN_PX;
                (for_key.min(spare).clamp(50.0, 100.0), 2.0)
            }
            _ if self.needs.nodes == 1 => (width / 3.0, width / 3.0),
            (false, DisplayKind::Page) => ((width * 0.122).clamp(104.0, 140.0), 14.0),
            (false, DisplayKind::Projected) => {
                let unit = width / 80.0;
                // The letters of a key all have the same width.
                let for_key = (1.2 * self.needs.key_em + 3.2) * least_font(self.kind, self.size);
                (for_key.clamp(9.9 * unit, 16.0 * unit), 2.1 * unit)
            }
        }
    }

    fn gap(&self, pitch: f64) -> f64 {
        (pitch * 0.052).clamp(4.0, 12.0)
    }

    fn side_by_side(&self) -> Layout {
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
                height: self.free_height() - 3.0,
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
        let measures = self.fitted(self.free_height(), width);
        let row = self.row(top, self.free_height(), &measures);
        self.finish(measures, places, vec![row], sides, labels)
    }

    fn stacked(&self) -> Layout {
        let (labels, right) = self.margins();
        let longest = self.groups.iter().map(Vec::len).max().unwrap_or(1).max(1);
        // A bridge has a place at the end of the first row.
        let places_in_row = longest + usize::from(self.bridge.is_some());
        let pitch = (self.size.width - labels - right) / places_in_row as f64;
        let gap = self.gap(pitch);
        let width = pitch - gap;
        let cut = if self.is_split { 10.0 } else { 0.0 };
        let count = self.groups.len().max(1) as f64;
        let height = (self.free_height() - cut * (count - 1.0)) / count;
        let measures = self.fitted(height, width);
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

    /// The sizes with these proportions, for the parts that the view has.
    fn measures(&self, column: f64, mut proportions: Proportions) -> Measures {
        let (rows, keys) = (&mut proportions.log.0, &mut proportions.catalog.0);
        // The title of a side takes the place of a row, so that nothing else changes its size.
        *rows = (*rows - usize::from(self.is_split))
            .max(1)
            .min(self.max_log_rows());
        *keys = self.needs.keys.max(*keys);
        let mut measures = Measures::new(self.kind, self.size, column, proportions);
        measures.log_height = measures.log_height.max(self.needs.log_height);
        measures
    }

    fn max_log_rows(&self) -> usize {
        match self.needs.base {
            _ if self.needs.hides_logs => 0,
            Base::Nothing => MAX_IDLE_ROWS,
            Base::Catalogs | Base::EnlargedCatalogs | Base::ProgramEnds => MAX_LOG_ROWS,
        }
    }

    /// The largest sizes that fit into a height. What is left of it gives the logs more rows, or else the enlarged catalogs.
    fn fitted(&self, height: f64, column: f64) -> Measures {
        let spare = |measures: &Measures| self.rise(height, measures) - measures.meter;
        let is_enlarged = self.needs.base == Base::EnlargedCatalogs;
        let mut all =
            choices(self.kind, self.size, is_enlarged).map(|choice| self.measures(column, choice));
        let fitting = all.find(|measures| spare(measures) >= 0.0);
        let mut measures = fitting.unwrap_or_else(|| self.measures(column, LOWEST));
        if is_enlarged && fitting.is_some() {
            measures.add_keys(spare(&measures));
            return measures;
        }
        let room = (measures.log_height + spare(&measures)).max(0.0);
        let rows =
            (1..=self.max_log_rows()).rfind(|rows| *rows as f64 * measures.pitch <= room + 0.01);
        measures.set_log_rows(rows.unwrap_or(0));
        measures.log_height = measures.log_height.max(self.needs.log_height.min(room));
        measures
    }

    /// The heights above the nodes, between the logs and the end of the columns, and below the columns.
    fn borders(&self, measures: &Measures) -> [f64; 3] {
        let base = match self.needs.base {
            Base::Catalogs if self.has_note() => {
                measures.heading + measures.card + measures.heading_font() + 2.0
            }
            Base::Catalogs | Base::EnlargedCatalogs => {
                measures.heading + measures.card + self.sized((5.0, 2.0))
            }
            Base::ProgramEnds => 14.0 + 3.0 * measures.small,
            Base::Nothing => 8.0,
        };
        [
            if self.is_split { measures.pitch } else { 0.0 },
            base,
            if self.has_note() {
                3.0
            } else {
                self.sized((6.0, 3.0))
            },
        ]
    }

    /// How far a leader could stand above the others in a row of this height.
    fn rise(&self, height: f64, measures: &Measures) -> f64 {
        let node = measures.crown() + measures.foot() + 4.0;
        height - self.borders(measures).iter().sum::<f64>() - measures.log_height - node
    }

    /// The heights in a row that starts at `y`.
    fn row(&self, y: f64, height: f64, measures: &Measures) -> Row {
        let [title, base, below] = self.borders(measures);
        let highest = (MAX_RISE * measures.radius).max(measures.meter + measures.pitch);
        // Height that the columns have no use for is shared between the top and the bottom.
        let spare = (self.rise(height, measures) - highest).max(0.0) / 2.0;
        let (top, end) = (y + title, y + height - below - spare);
        let log = end - base - measures.log_height;
        let low = log - measures.status - measures.foot() - 2.0;
        Row {
            top,
            high: (top + measures.crown() + spare).min(low),
            low,
            log,
            card: (log + measures.log_height + measures.heading).min(end),
            end,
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
            needs: self.needs.clone(),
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
            has_catalogs: matches!(self.needs.base, Base::Catalogs | Base::EnlargedCatalogs),
            has_note: self.has_note(),
        }
    }
}

#[cfg(test)]
mod tests;
