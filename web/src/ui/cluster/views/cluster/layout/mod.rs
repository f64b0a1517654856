//! The places in the view: a column for each node, and in each the heights of its parts.
//!
//! This file has the finished [`Layout`] and the questions that it answers, and [`planning`] works it out.

mod planning;

use glassraft_lessons::sides::Sides;

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};
use crate::ui::cluster::views::geometry::{Area, Point};
use crate::ui::cluster::views::head::{Corners, Details, HeadPlace, MIN_MENU_BUTTON_PX};

use super::measures::{Measures, SHAPE_WIDTH_RADII, corner};

/// The rows that a log keeps when it gives rows to catalogs that have more keys than room.
const MIN_SHARED_LOG_ROWS: usize = 4;

/// The line below the catalogs may reach at least this part of the view's width.
const MIN_FOOTER_END_SHARE: f64 = 0.9;
const PHONE_INDENT_PX: f64 = 4.0;
const PAGE_INDENT_PX: f64 = 10.0;

/// The indent beside a single column, as a part of the width of the labels.
const SINGLE_NODE_INDENT_SHARE: f64 = 0.6;

/// The indent on a projector, as a part of the width of the labels.
const PROJECTED_INDENT_SHARE: f64 = 0.12;

/// The space on the left and on the right of a side's title.
const TITLE_INSET_PX: f64 = 14.0;
const PHONE_TITLE_INSET_PX: f64 = 6.0;

/// The space on the left and on the right of a meter.
const METER_INSET_PX: f64 = 4.0;
const PHONE_METER_INSET_PX: f64 = 1.0;

/// How much further a node with its role beside it stands from the left edge of its card than from the top.
const NODE_INDENT_PX: f64 = 1.0;

/// The space above and below a meter.
const METER_GAP_PX: f64 = 3.0;

/// On a page, the font of a side's title exceeds that of a key by at most this much.
const MAX_TITLE_OVER_KEY_PX: f64 = 1.0;
const MIN_TITLE_FONT_PX: f64 = 13.0;

/// The largest height of a side's title, which keeps it at the top of a side that has height to spare.
const MAX_TITLE_EM: f64 = 1.8;

/// The view's height as a multiple of the font size of the line that names the broken rules.
const VIEW_HEIGHT_IN_BANNER_FONTS: f64 = 30.0;
const MAX_BANNER_FONT_EM: f64 = 1.3;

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
    /// Whether a node is in a joint configuration, so that its meter has two majorities to count.
    pub(super) has_two_majorities: bool,
    /// The width of the longest key that the text beside the picture names.
    pub(super) key_em: f64,
    /// The height that a log needs for the entries that must stay in sight.
    pub(super) log_height: f64,
    /// The number of keys that must stay in sight.
    pub(super) keys: usize,
}

/// The place of a node's column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    pub(super) x: f64,
    pub(super) width: f64,
    /// The index into [`Layout::rows`].
    pub(super) row: usize,
    /// The node's side of a partition; `None` for a bridge, which reaches both sides, and if the network is whole.
    pub(super) side: Option<usize>,
}

impl Column {
    pub(super) fn middle(&self) -> f64 {
        self.x + self.width / 2.0
    }
}

/// The vertical positions in a row of columns. Only a phone can have more than one row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Row {
    /// The top of the band, below the title of a side.
    pub(super) band: f64,
    /// The top of the cards, at which the wires end.
    pub(super) card: f64,
    /// The centre of the nodes.
    pub(super) center: f64,
    /// The top of the logs.
    pub(super) log: f64,
    /// The top of the catalogs.
    pub(super) catalog: f64,
    /// The bottom of the columns.
    pub(super) end: f64,
}

/// Where everything stands in the Cluster view, in CSS pixels.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::ui::cluster::views) struct Layout {
    pub(super) needs: Needs,
    pub(super) size: Size,
    pub(super) kind: DisplayKind,
    pub(super) measures: Measures,
    /// The column of each node, by [`glassraft_base::NodeId::index`].
    pub(super) columns: Vec<Column>,
    pub(super) rows: Vec<Row>,
    /// The sides of a partition, from left to right or from top to bottom.
    pub(super) sides: Vec<Area>,
    /// The width of the indexes and keys on the left of the columns.
    pub(super) labels: f64,
    pub(super) has_catalogs: bool,
}

impl Layout {
    /// Gives rows of the logs to the catalogs until those have room for `keys`. The logs keep at least `log_height`.
    pub(super) fn sharing_rows(mut self, log_height: f64, keys: usize) -> Self {
        let measures = &mut self.measures;
        while measures.catalog_rows < keys
            && measures.log_rows > MIN_SHARED_LOG_ROWS
            && measures.log_height - measures.pitch >= log_height
        {
            measures.log_rows -= 1;
            measures.catalog_rows += 1;
            measures.log_height -= measures.pitch;
            measures.catalog_height += measures.pitch;
            for row in &mut self.rows {
                row.catalog -= measures.pitch;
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

    /// Where the line below the catalogs ends. It is longer than a single column is wide.
    pub(super) fn footer_end(&self) -> f64 {
        self.right().max(self.size.width * MIN_FOOTER_END_SHARE)
    }

    /// The vertical middle of the line below the catalogs.
    pub(super) fn footer_middle(&self) -> f64 {
        let cards = self.rows.iter().map(|row| row.end);
        let sides = self.sides.iter().map(Area::bottom);
        cards.chain(sides).fold(0.0, f64::max) + self.measures.footer() / 2.0
    }

    /// The row in which a node stands.
    pub(super) fn row_of(&self, node: usize) -> Option<&Row> {
        self.rows.get(self.columns.get(node)?.row)
    }

    /// Where the texts at the left edge begin.
    pub(super) fn indent(&self) -> f64 {
        match (self.is_narrow(), self.kind) {
            (true, _) => PHONE_INDENT_PX,
            _ if self.columns.len() == 1 => self.labels * SINGLE_NODE_INDENT_SHARE,
            (false, DisplayKind::Page) => PAGE_INDENT_PX,
            (false, DisplayKind::Projected) => self.labels * PROJECTED_INDENT_SHARE,
        }
    }

    /// The place for the title of a side.
    pub(super) fn side_title(&self, side: usize) -> Option<Area> {
        let area = self.sides.get(side)?;
        let row = self.rows.get(side).or(self.rows.first())?;
        let inset = if self.is_narrow() {
            PHONE_TITLE_INSET_PX
        } else {
            TITLE_INSET_PX
        };
        let width = area.width - 2.0 * inset;
        Some(Area {
            x: area.x + inset,
            y: area.y,
            width,
            height: (row.band - area.y).min(MAX_TITLE_EM * self.title_font()),
        })
    }

    /// The area between a node and its log, which holds its meter and its status label.
    pub(super) fn meter_area(&self, node: usize) -> Option<Area> {
        let center = self.center(node)?;
        let column = self.columns.get(node)?;
        let y = center.y + self.measures.foot() + METER_GAP_PX;
        let inset = if self.is_narrow() {
            PHONE_METER_INSET_PX
        } else {
            METER_INSET_PX
        };
        Some(Area {
            x: column.x + inset,
            y,
            width: column.width - 2.0 * inset,
            height: self.rows.get(column.row)?.log - METER_GAP_PX - y,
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

    /// The centre of a node.
    pub(super) fn center(&self, node: usize) -> Option<Point> {
        let column = self.columns.get(node)?;
        let measures = &self.measures;
        let x = match (measures.details, measures.menu_button) {
            (Details::Beside, _) => column.x + measures.head() + NODE_INDENT_PX,
            // The node leaves the middle of its card only as far as the button needs.
            (_, Some(button)) if self.has_menu_buttons() => {
                let room = column.x + column.width - button;
                (room - measures.radius * SHAPE_WIDTH_RADII / 2.0).min(column.middle())
            }
            _ => column.middle(),
        };
        Some(Point::new(x, self.row_of(node)?.center))
    }

    /// The head of a node's card, which holds its shape, its role and its term.
    pub(super) fn head(&self, node: usize) -> Option<Area> {
        let column = self.columns.get(node)?;
        Some(Area {
            x: column.x,
            y: self.row_of(node)?.card,
            width: column.width,
            height: self.measures.head() + self.measures.foot(),
        })
    }

    pub(super) fn head_place(&self, node: usize) -> Option<HeadPlace> {
        let measures = &self.measures;
        let area = self.head(node)?;
        Some(HeadPlace {
            area,
            corners: Corners::Upper,
            rounding: corner(area.width),
            center: self.center(node)?,
            radius: measures.radius,
            details: measures.details,
            font: if measures.details == Details::Beside {
                measures.second
            } else {
                measures.detail
            },
            least: measures.least,
            lines_below: [0.5, 1.5].map(|lines| measures.below(lines)),
            menu_button: self.menu_button(node),
        })
    }

    /// Whether the cards have buttons for their menus, which the first steps of the course do without.
    fn has_menu_buttons(&self) -> bool {
        !self.needs.hides_logs
    }

    /// The place of the button that opens a node's menu, which is clear of the node's shape, role and term.
    pub(super) fn menu_button(&self, node: usize) -> Option<Area> {
        if !self.has_menu_buttons() {
            return None;
        }
        let head = self.head(node)?;
        let Some(side) = self.measures.menu_button else {
            return Some(Area {
                y: head.bottom() - MIN_MENU_BUTTON_PX,
                height: MIN_MENU_BUTTON_PX,
                ..head
            });
        };
        let x = head.right() - side;
        let middle = self.center(node)?.y;
        let (y, height) = if self.measures.details == Details::Beside {
            // The button ends the line of the term. If that is low, the button reaches below the head.
            (middle, (head.bottom() - middle).max(MIN_MENU_BUTTON_PX))
        } else {
            let end = middle + self.measures.below(0.0);
            let height = (end - head.y).max(MIN_MENU_BUTTON_PX);
            (end - height, height)
        };
        Some(Area {
            x,
            y,
            width: side,
            height,
        })
    }

    /// The size of the letters in the title of a side.
    pub(super) fn title_font(&self) -> f64 {
        match self.kind {
            DisplayKind::Page => self
                .measures
                .title
                .min(self.measures.key + MAX_TITLE_OVER_KEY_PX)
                .max(MIN_TITLE_FONT_PX),
            DisplayKind::Projected => self.measures.title,
        }
    }

    /// The index of the first cut that lies between two nodes; `None` if they are on one side of a partition, or on none.
    pub(super) fn cut_between(&self, one: usize, other: usize) -> Option<usize> {
        let own_side = self.columns.get(one)?.side?;
        let other_side = self.columns.get(other)?.side?;
        (own_side != other_side).then_some(own_side.min(other_side))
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
    (size.height / VIEW_HEIGHT_IN_BANNER_FONTS).clamp(least, MAX_BANNER_FONT_EM * least)
}

#[cfg(test)]
mod tests;
