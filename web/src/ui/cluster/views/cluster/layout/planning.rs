//! Works out a [`Layout`]: first the widths of the columns, and then the largest proportions that fit into the height.

use glassraft_base::NodeId;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};
use crate::ui::cluster::views::geometry::Area;

use super::super::measures::{LINE, Measures};
use super::super::proportions::{LOWEST, Proportions, choices};
use super::{Base, Column, Layout, METER_GAP_PX, Needs, Row, banner_font};

/// On a phone, more columns than this make two rows.
const MAX_NARROW_COLUMNS: usize = 7;

/// On a phone, the labels on the left grow to fit a named key only as long as each column keeps this width.
const ROOMY_COLUMN_PX: f64 = 80.0;

/// If a phone needs two rows, sides of at least this height stand one above the other.
const LOWEST_SIDE_PX: f64 = 170.0;

/// The space between two sides of a partition, on a wide view and on a phone.
const CUT_PX: (f64, f64) = (26.0, 8.0);

/// The padding inside the box of a side, on a wide view and on a phone.
const SIDE_PADDING_PX: (f64, f64) = (4.0, 1.5);
const MAX_LOG_ROWS: usize = 10;

/// How much higher the meters are while one of them counts two majorities.
const TWO_MAJORITIES_FACTOR: f64 = 1.9;

/// The most rows of a log in a lesson in which nothing has been written.
const MAX_IDLE_ROWS: usize = 3;

/// A band with more lanes than this gives one to the titles of a partition's sides, because no wire has to span all nodes then.
const MIN_LANES_BELOW_TITLE: usize = 2;

/// The least height of a side's title.
const MIN_TITLE_PX: f64 = 18.0;

/// The space above the box of a side, if the sides stand in one row.
const SIDE_TOP_PX: f64 = 2.0;

/// The space between the cards and the bottom of their side's box.
const SIDE_BOTTOM_PX: f64 = 3.0;

/// The space between two sides that stand one above the other.
const STACKED_CUT_PX: f64 = 10.0;

/// The space on the left and on the right of the box of a stacked side.
const STACKED_INSET_PX: f64 = 2.0;

/// The space above the box of a stacked side.
const STACKED_TOP_PX: f64 = 1.0;

/// Keeps a rounding error from costing the logs a row.
const ROUNDING_TOLERANCE_PX: f64 = 0.01;

/// The space below a catalog, on a wide view and on a phone.
const CATALOG_PADDING_PX: (f64, f64) = (6.0, 3.0);

/// The height of the lines about the end of a student's program, as a multiple of the font size of a note.
const PROGRAM_END_FONTS: f64 = 3.0;
const PROGRAM_END_PADDING_PX: f64 = 14.0;

/// The space below a log if nothing else stands there.
const LOG_PADDING_PX: f64 = 8.0;

/// The space below columns that have no catalogs, and so no line below them.
const BOTTOM_MARGIN_PX: f64 = 5.0;

/// The width that the labels on a phone need beyond that of a named key.
const PHONE_KEY_PADDING_PX: f64 = 6.0;
const MIN_PHONE_LABELS_PX: f64 = 50.0;
const MAX_PHONE_LABELS_PX: f64 = 100.0;
const PHONE_RIGHT_MARGIN_PX: f64 = 2.0;

/// The further space on the right of two rows of columns, in which wires run from one row to the other.
const WIRE_MARGIN_PX: f64 = 8.0;

/// The width of the labels on a page, as a part of the view's width.
const PAGE_LABELS_SHARE: f64 = 0.11;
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
        let nodes = needs.nodes;
        let sides = &needs.sides;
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
        let mut x = labels;
        let top = self.banner();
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
                height: 0.0,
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
        let measures = self.largest_fitting(0.0, 1, width);
        let row = self.row(top, self.row_height(0.0, 1, &measures), &measures);
        for side in &mut sides {
            side.height = row.end + SIDE_BOTTOM_PX - side.y;
        }
        self.finish(measures, places, vec![row], sides, labels)
    }

    /// The height of each of so many rows of columns, with `cut` between them.
    fn row_height(&self, cut: f64, count: usize, measures: &Measures) -> f64 {
        let below = if self.has_catalogs() {
            measures.footer()
        } else {
            BOTTOM_MARGIN_PX
        };
        let cuts = cut * (count - 1) as f64;
        (self.size.height - self.banner() - below - cuts) / count as f64
    }

    /// The largest sizes at which so many rows of columns fit. The height that is left gives the logs more rows, or else the
    /// enlarged catalogs.
    fn largest_fitting(&self, cut: f64, count: usize, column: f64) -> Measures {
        let spare =
            |measures: &Measures| self.row_height(cut, count, measures) - self.needed(measures);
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
        proportions.log_rows = proportions.log_rows.min(self.max_log_rows());
        proportions.catalog_rows = proportions.catalog_rows.max(self.needs.keys);
        proportions.lanes = proportions.lanes.min(self.needs.nodes.max(1));
        if self.is_split && proportions.lanes > MIN_LANES_BELOW_TITLE {
            proportions.lanes -= 1;
        }
        if self.needs.has_two_majorities {
            proportions.meter *= TWO_MAJORITIES_FACTOR;
        }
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

    /// The height of a side's title. Together with the space below the cards, it takes the height of one lane of wires, unless the title
    /// would then be too low.
    fn title(&self, measures: &Measures) -> f64 {
        if self.is_split {
            (measures.lane_pitch() - SIDE_BOTTOM_PX).max(MIN_TITLE_PX)
        } else {
            0.0
        }
    }

    /// The space between the cards and the bottom of their row.
    fn below_cards(&self) -> f64 {
        if self.is_split { SIDE_BOTTOM_PX } else { 0.0 }
    }

    /// The height of what stands below a log in its card.
    fn base(&self, measures: &Measures) -> f64 {
        match self.needs.base {
            Base::Catalogs | Base::EnlargedCatalogs => {
                measures.catalog_gap
                    + measures.catalog_height
                    + self.wide_or_narrow(CATALOG_PADDING_PX)
            }
            Base::ProgramEnds => PROGRAM_END_PADDING_PX + PROGRAM_END_FONTS * measures.small,
            Base::Nothing => LOG_PADDING_PX,
        }
    }

    /// The height that a row of columns needs.
    fn needed(&self, measures: &Measures) -> f64 {
        let node = measures.head() + measures.foot() + measures.meter + 2.0 * METER_GAP_PX;
        let card = node + measures.log_height + self.base(measures);
        self.title(measures) + measures.band() + card + self.below_cards()
    }

    /// The vertical positions in a row that starts at `y`.
    fn row(&self, y: f64, height: f64, measures: &Measures) -> Row {
        // Of the height that is left, the meters get up to one row of a log, and the rest is shared between the top and the bottom.
        let left = (height - self.needed(measures)).max(0.0);
        let spare = (left - measures.pitch).max(0.0) / 2.0;
        let band = y + self.title(measures) + spare;
        let card = band + measures.band();
        let center = card + measures.head();
        let end = (y + height - spare - self.below_cards()).max(center);
        let log = (end - self.base(measures) - measures.log_height).max(center);
        Row {
            band,
            card,
            center,
            log,
            catalog: (log + measures.log_height + measures.catalog_gap).min(end),
            end,
        }
    }

    /// Places the groups one above the other, as only a phone does.
    fn stacked(&self) -> Layout {
        let (labels, right) = self.margins();
        let longest = self.groups.iter().map(Vec::len).max().unwrap_or(1).max(1);
        // A bridge has a place at the end of the first row.
        let places_in_row = longest + usize::from(self.bridge.is_some());
        let count = self.groups.len().max(1);
        let for_wires = if count > 1 { WIRE_MARGIN_PX } else { 0.0 };
        let pitch = (self.size.width - labels - right - for_wires) / places_in_row as f64;
        let gap = self.gap(pitch);
        let width = pitch - gap;
        let cut = if self.is_split { STACKED_CUT_PX } else { 0.0 };
        let measures = self.largest_fitting(cut, count, width);
        let height = self.row_height(cut, count, &measures);
        let mut places = vec![None; self.needs.nodes];
        let mut sides = Vec::new();
        let mut rows = Vec::new();
        for (index, group) in self.groups.iter().enumerate() {
            let top = self.banner() + index as f64 * (height + cut);
            let extra = if index == 0 { self.bridge } else { None };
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
                height: height - STACKED_TOP_PX,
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

    fn has_catalogs(&self) -> bool {
        matches!(self.needs.base, Base::Catalogs | Base::EnlargedCatalogs)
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
            has_catalogs: self.has_catalogs(),
        }
    }
}
