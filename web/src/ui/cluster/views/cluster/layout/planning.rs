//! Works out a [`Layout`]: first the widths of the columns, and then the largest proportions that fit into the height.

use glassraft_base::NodeId;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};
use crate::ui::cluster::views::geometry::Area;

use super::super::measures::{LINE, Measures};
use super::super::proportions::{LOWEST, Proportions, choices};
use super::{Base, Column, Layout, Needs, Row, banner_font};

/// On a phone, more columns than this make two rows.
const MAX_NARROW_COLUMNS: usize = 7;

/// On a phone, columns that are wider than this give the rest to a named key.
const ROOMY_COLUMN_PX: f64 = 80.0;

/// If a phone needs two rows, sides of at least this height stand one above the other.
const LOWEST_SIDE_PX: f64 = 170.0;

/// The space between two sides of a partition, on a wide view and on a phone.
const CUT_PX: (f64, f64) = (48.0, 8.0);

/// The padding inside the box of a side, on a wide view and on a phone.
const SIDE_PADDING_PX: (f64, f64) = (9.0, 1.5);
const MAX_LOG_ROWS: usize = 10;

/// The most rows of a log in a lesson in which nothing has been written.
const MAX_IDLE_ROWS: usize = 3;

/// A leader stands at most so many radii above the others, unless its meter needs more.
const MAX_RISE: f64 = 3.0;

/// The height of the lowest view whose columns end with a line for what a crashed node has kept.
const LOWEST_WITH_NOTE_PX: f64 = 340.0;

/// The space above the box of a side, if the sides stand in one row.
const SIDE_TOP_PX: f64 = 2.0;

/// The sum of the spaces above and below the box of a side, if the sides stand in one row.
const SIDE_MARGINS_PX: f64 = 3.0;

/// The space between two sides that stand one above the other.
const STACKED_CUT_PX: f64 = 10.0;

/// The space on the left and on the right of the box of a stacked side.
const STACKED_INSET_PX: f64 = 2.0;

/// The space above the box of a stacked side.
const STACKED_TOP_PX: f64 = 1.0;

/// The sum of the spaces above and below the box of a stacked side.
const STACKED_MARGINS_PX: f64 = 2.0;

/// Keeps a rounding error from costing the logs a row.
const ROUNDING_TOLERANCE_PX: f64 = 0.01;

/// The height that the note below a catalog needs beyond its font size.
const NOTE_PADDING_PX: f64 = 2.0;

/// The space below a catalog without a note, on a wide view and on a phone.
const CATALOG_PADDING_PX: (f64, f64) = (5.0, 2.0);

/// The height of the lines about the end of a student's program, as a multiple of the font size of a note.
const PROGRAM_END_FONTS: f64 = 3.0;
const PROGRAM_END_PADDING_PX: f64 = 14.0;

/// The space below a log if nothing else stands there.
const LOG_PADDING_PX: f64 = 8.0;

/// The space below columns without a note, on a wide view and on a phone.
const BOTTOM_MARGIN_PX: (f64, f64) = (6.0, 3.0);
const BOTTOM_MARGIN_WITH_NOTE_PX: f64 = 3.0;

/// The height that a node needs beyond its crown, its shape and its texts.
const NODE_MARGINS_PX: f64 = 4.0;

/// The space between a follower's texts and its status label.
const FOLLOWER_GAP_PX: f64 = 2.0;

/// The width that the labels on a phone need beyond that of a named key.
const PHONE_KEY_PADDING_PX: f64 = 6.0;
const MIN_PHONE_LABELS_PX: f64 = 50.0;
const MAX_PHONE_LABELS_PX: f64 = 100.0;
const PHONE_RIGHT_MARGIN_PX: f64 = 2.0;

/// The width of the labels on a page, as a part of the view's width.
const PAGE_LABELS_SHARE: f64 = 0.122;
const MIN_PAGE_LABELS_PX: f64 = 104.0;
const MAX_PAGE_LABELS_PX: f64 = 140.0;
const PAGE_RIGHT_MARGIN_PX: f64 = 14.0;

/// The margins on a projector are measured in units, of which the view's width has this many.
const PROJECTED_WIDTH_UNITS: f64 = 80.0;
const MIN_PROJECTED_LABELS_UNITS: f64 = 9.9;
const MAX_PROJECTED_LABELS_UNITS: f64 = 16.0;
const PROJECTED_RIGHT_MARGIN_UNITS: f64 = 2.1;

/// The factor by which the labels on a projector allow for a key that is wider than in the smallest letters.
const PROJECTED_KEY_SCALE: f64 = 1.2;
const PROJECTED_KEY_PADDING_EM: f64 = 3.2;

/// The gap between two columns, as a part of the distance from one column to the next.
const GAP_SHARE: f64 = 0.052;
const MIN_GAP_PX: f64 = 4.0;
const MAX_GAP_PX: f64 = 12.0;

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

    /// A layout with logs of this height and rows for so many keys. If this one lacks the room, the other parts shrink.
    pub(in super::super) fn with_room_for(&self, log_height: f64, keys: usize) -> Self {
        if log_height <= self.measures.log_height && keys <= self.measures.catalog_rows {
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
}

/// The inputs from which a layout is worked out.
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
    /// Places all columns in one row, with a gap between the sides of a partition.
    fn side_by_side(&self) -> Layout {
        let (labels, right) = self.margins();
        let cut = self.wide_or_narrow(CUT_PX);
        let padding = if self.is_split {
            self.wide_or_narrow(SIDE_PADDING_PX)
        } else {
            0.0
        };
        let cuts = self.groups.len().saturating_sub(1) as f64;
        let columns = self.needs.nodes.max(1) as f64;
        // A bridge stands in the first gap.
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
                y: top + SIDE_TOP_PX,
                width: x - left,
                height: self.free_height() - SIDE_MARGINS_PX,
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
        let measures = self.largest_fitting(self.free_height(), width);
        let row = self.row(top, self.free_height(), &measures);
        self.finish(measures, places, vec![row], sides, labels)
    }

    /// The largest sizes that fit into a height. What is left of it gives the logs more rows, or else the enlarged catalogs.
    fn largest_fitting(&self, height: f64, column: f64) -> Measures {
        let spare = |measures: &Measures| self.rise(height, measures) - measures.meter;
        let is_enlarged = self.needs.base == Base::EnlargedCatalogs;
        let mut all =
            choices(self.kind, self.size, is_enlarged).map(|choice| self.measures(column, choice));
        let fitting = all.find(|measures| spare(measures) >= 0.0);
        let mut measures = fitting.unwrap_or_else(|| self.measures(column, LOWEST));
        if is_enlarged && fitting.is_some() {
            measures.add_catalog_rows(spare(&measures));
            return measures;
        }
        let room = (measures.log_height + spare(&measures)).max(0.0);
        let rows = (1..=self.max_log_rows())
            .rfind(|rows| *rows as f64 * measures.pitch <= room + ROUNDING_TOLERANCE_PX);
        measures.set_log_rows(rows.unwrap_or(0));
        measures.log_height = measures.log_height.max(self.needs.log_height.min(room));
        measures
    }

    /// The sizes with these proportions, for the parts that the view has.
    fn measures(&self, column: f64, mut proportions: Proportions) -> Measures {
        let (rows, keys) = (&mut proportions.log_rows, &mut proportions.catalog_rows);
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

    /// The heights of a side's title, of what stands below the logs, and of the margin below the columns.
    fn borders(&self, measures: &Measures) -> [f64; 3] {
        let base = match self.needs.base {
            Base::Catalogs if self.has_note() => {
                measures.heading
                    + measures.catalog_height
                    + measures.heading_font()
                    + NOTE_PADDING_PX
            }
            Base::Catalogs | Base::EnlargedCatalogs => {
                measures.heading + measures.catalog_height + self.wide_or_narrow(CATALOG_PADDING_PX)
            }
            Base::ProgramEnds => PROGRAM_END_PADDING_PX + PROGRAM_END_FONTS * measures.small,
            Base::Nothing => LOG_PADDING_PX,
        };
        [
            if self.is_split { measures.pitch } else { 0.0 },
            base,
            if self.has_note() {
                BOTTOM_MARGIN_WITH_NOTE_PX
            } else {
                self.wide_or_narrow(BOTTOM_MARGIN_PX)
            },
        ]
    }

    /// How far a leader could stand above the others in a row of this height.
    fn rise(&self, height: f64, measures: &Measures) -> f64 {
        let node = measures.crown() + measures.foot() + NODE_MARGINS_PX;
        height - self.borders(measures).iter().sum::<f64>() - measures.log_height - node
    }

    /// The vertical positions in a row that starts at `y`.
    fn row(&self, y: f64, height: f64, measures: &Measures) -> Row {
        let [title, base, below] = self.borders(measures);
        let highest = (MAX_RISE * measures.radius).max(measures.meter + measures.pitch);
        // Height that the columns have no use for is shared between the top and the bottom.
        let spare = (self.rise(height, measures) - highest).max(0.0) / 2.0;
        let (top, end) = (y + title, y + height - below - spare);
        let log = end - base - measures.log_height;
        let low = log - measures.status - measures.foot() - FOLLOWER_GAP_PX;
        Row {
            top,
            high: (top + measures.crown() + spare).min(low),
            low,
            log,
            catalog: (log + measures.log_height + measures.heading).min(end),
            end,
        }
    }

    /// Places the groups one above the other, as only a phone does.
    fn stacked(&self) -> Layout {
        let (labels, right) = self.margins();
        let longest = self.groups.iter().map(Vec::len).max().unwrap_or(1).max(1);
        // A bridge has a place at the end of the first row.
        let places_in_row = longest + usize::from(self.bridge.is_some());
        let pitch = (self.size.width - labels - right) / places_in_row as f64;
        let gap = self.gap(pitch);
        let width = pitch - gap;
        let cut = if self.is_split { STACKED_CUT_PX } else { 0.0 };
        let count = self.groups.len().max(1) as f64;
        let height = (self.free_height() - cut * (count - 1.0)) / count;
        let measures = self.largest_fitting(height, width);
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
            // The bridge stands outside the side's box.
            let end = match extra {
                Some(_) => labels + group.len() as f64 * pitch,
                None => self.size.width - STACKED_INSET_PX,
            };
            sides.push(Area {
                x: STACKED_INSET_PX,
                y: top + STACKED_TOP_PX,
                width: end - STACKED_INSET_PX,
                height: height - STACKED_MARGINS_PX,
            });
        }
        self.finish(measures, places, rows, sides, labels)
    }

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

    /// Chooses between the size for a wide view and that for a phone.
    fn wide_or_narrow(&self, (wide, narrow): (f64, f64)) -> f64 {
        if self.is_narrow { narrow } else { wide }
    }

    /// The width of the names on the left, and the free space on the right.
    fn margins(&self) -> (f64, f64) {
        let width = self.size.width;
        match (self.is_narrow, self.kind) {
            (true, _) => {
                let for_key =
                    self.needs.key_em * least_font(self.kind, self.size) + PHONE_KEY_PADDING_PX;
                let spare = width - self.needs.nodes as f64 * ROOMY_COLUMN_PX;
                (
                    for_key
                        .min(spare)
                        .clamp(MIN_PHONE_LABELS_PX, MAX_PHONE_LABELS_PX),
                    PHONE_RIGHT_MARGIN_PX,
                )
            }
            // A single column takes the middle third.
            _ if self.needs.nodes == 1 => (width / 3.0, width / 3.0),
            (false, DisplayKind::Page) => (
                (width * PAGE_LABELS_SHARE).clamp(MIN_PAGE_LABELS_PX, MAX_PAGE_LABELS_PX),
                PAGE_RIGHT_MARGIN_PX,
            ),
            (false, DisplayKind::Projected) => {
                let unit = width / PROJECTED_WIDTH_UNITS;
                // The letters of a key all have the same width.
                let for_key = (PROJECTED_KEY_SCALE * self.needs.key_em + PROJECTED_KEY_PADDING_EM)
                    * least_font(self.kind, self.size);
                (
                    for_key.clamp(
                        MIN_PROJECTED_LABELS_UNITS * unit,
                        MAX_PROJECTED_LABELS_UNITS * unit,
                    ),
                    PROJECTED_RIGHT_MARGIN_UNITS * unit,
                )
            }
        }
    }

    fn gap(&self, pitch: f64) -> f64 {
        (pitch * GAP_SHARE).clamp(MIN_GAP_PX, MAX_GAP_PX)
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
