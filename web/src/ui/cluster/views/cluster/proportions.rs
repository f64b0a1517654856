//! How the network, the nodes, the logs and the catalogs share the height of the view.

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};

/// The heights of the parts of a column, as multiples of the smallest legible font size.
#[derive(Clone, Copy, Debug)]
pub(super) struct Proportions {
    /// The most lanes of the band above the nodes.
    pub(super) lanes: usize,
    /// The radius of a node.
    pub(super) radius: f64,
    /// The height of the meter below a leader.
    pub(super) meter: f64,
    pub(super) log_rows: usize,
    /// The distance from one row of a log to the next.
    pub(super) log_pitch: f64,
    pub(super) catalog_rows: usize,
    /// The distance from one row of a catalog to the next.
    pub(super) catalog_pitch: f64,
    /// The factor for all heights, which exceeds 1 in a view that has height to spare.
    pub(super) zoom: f64,
}

impl Proportions {
    /// Whether a column that is too narrow for the role beside its node gets a line for the role below it.
    pub(super) fn has_line_for_role(&self) -> bool {
        self.radius >= RADIUS_WITH_ROLE_EM
    }
}

/// Proportions with a smaller radius are those of a view that has no height for a line with the role.
const RADIUS_WITH_ROLE_EM: f64 = 1.5;

/// The proportions of a view that has enough height.
pub(super) const USUAL: Proportions = Proportions {
    lanes: 4,
    radius: 1.7,
    meter: 3.8,
    log_rows: 6,
    log_pitch: 1.9,
    catalog_rows: 3,
    catalog_pitch: 1.9,
    zoom: 1.0,
};

/// The proportions for views that are too low for [`USUAL`], the highest first. The first fills a projector of 1280 × 720.
#[rustfmt::skip] // One choice a line reads as the table that it is.
const LOWER: [Proportions; 11] = [
    Proportions { lanes: 4, radius: 1.6, meter: 3.3, log_rows: 6, log_pitch: 1.72, catalog_rows: 3, catalog_pitch: 1.72, zoom: 1.0 },
    Proportions { lanes: 4, radius: 1.6, meter: 3.3, log_rows: 6, log_pitch: 1.55, catalog_rows: 3, catalog_pitch: 1.63, zoom: 1.0 },
    Proportions { lanes: 4, radius: 1.6, meter: 3.2, log_rows: 4, log_pitch: 1.55, catalog_rows: 3, catalog_pitch: 1.55, zoom: 1.0 },
    Proportions { lanes: 4, radius: 1.3, meter: 3.2, log_rows: 4, log_pitch: 1.45, catalog_rows: 3, catalog_pitch: 1.45, zoom: 1.0 },
    Proportions { lanes: 4, radius: 1.3, meter: 2.6, log_rows: 3, log_pitch: 1.4, catalog_rows: 2, catalog_pitch: 1.45, zoom: 1.0 },
    Proportions { lanes: 2, radius: 1.3, meter: 2.6, log_rows: 3, log_pitch: 1.35, catalog_rows: 2, catalog_pitch: 1.4, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 2.6, log_rows: 3, log_pitch: 1.3, catalog_rows: 2, catalog_pitch: 1.3, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 2.6, log_rows: 2, log_pitch: 1.3, catalog_rows: 1, catalog_pitch: 1.5, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 1.3, log_rows: 2, log_pitch: 1.25, catalog_rows: 1, catalog_pitch: 1.3, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 0.3, log_rows: 2, log_pitch: 1.2, catalog_rows: 1, catalog_pitch: 1.2, zoom: 1.0 },
    LOWEST,
];

/// The proportions with enlarged catalogs, the highest first. These catalogs also get all the height that is left.
#[rustfmt::skip] // One choice a line reads as the table that it is.
const ENLARGED: [Proportions; 4] = [
    Proportions { lanes: 1, radius: 1.3, meter: 2.6, log_rows: 2, log_pitch: 1.7, catalog_rows: 6, catalog_pitch: 1.7, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 1.3, log_rows: 2, log_pitch: 1.4, catalog_rows: 6, catalog_pitch: 1.6, zoom: 1.0 },
    Proportions { lanes: 1, radius: 1.2, meter: 0.3, log_rows: 1, log_pitch: 1.3, catalog_rows: 4, catalog_pitch: 1.4, zoom: 1.0 },
    LOWEST,
];

/// The last resort, which is used even if it does not fit.
pub(super) const LOWEST: Proportions = Proportions {
    lanes: 1,
    radius: 1.0,
    meter: 0.0,
    log_rows: 1,
    log_pitch: 1.2,
    catalog_rows: 1,
    catalog_pitch: 1.2,
    zoom: 1.0,
};

/// The zoom on a page of 1440 × 900.
pub(super) const PAGE_ZOOM: f64 = 1.5;

/// The width of the view on a page of 1440 × 900. A wider view may zoom in further.
const PAGE_WIDTH_PX: f64 = 1036.0;

/// The largest zoom on a phone.
pub(super) const PHONE_ZOOM: f64 = 1.3;

/// A projected view zooms in at most until it is this many times as wide as its smallest letters are high.
const PROJECTED_WIDTH_EM: f64 = 72.0;

const ZOOM_STEP: f64 = 0.04;

/// The proportions to try for a view, the highest first.
pub(super) fn choices(
    kind: DisplayKind,
    size: Size,
    is_enlarged: bool,
) -> impl Iterator<Item = Proportions> {
    let limits = ZoomLimits::of(kind, size);
    let (plain, lower) = if is_enlarged {
        (ENLARGED[0], &ENLARGED[1..])
    } else {
        (USUAL, &LOWER[..])
    };
    let mut roomy = plain;
    if is_enlarged {
        roomy.catalog_rows = limits.enlarged_catalog_rows;
    } else {
        roomy.log_rows = limits.log_rows;
        roomy.catalog_rows = limits.catalog_rows;
    }
    let zooms = std::iter::successors(Some(limits.max_zoom), |zoom| Some(zoom - ZOOM_STEP));
    let zoomed = zooms
        .take_while(|zoom| *zoom > 1.0)
        .map(move |zoom| Proportions { zoom, ..roomy });
    zoomed.chain([plain]).chain(lower.iter().copied())
}

/// How far a view may zoom in, and the rows that must fit before it zooms in at all.
struct ZoomLimits {
    max_zoom: f64,
    log_rows: usize,
    catalog_rows: usize,
    enlarged_catalog_rows: usize,
}

impl ZoomLimits {
    fn of(kind: DisplayKind, size: Size) -> Self {
        match kind {
            _ if size.width < NARROW_PX => Self {
                max_zoom: PHONE_ZOOM,
                log_rows: 6,
                catalog_rows: 3,
                enlarged_catalog_rows: 6,
            },
            DisplayKind::Page => Self {
                max_zoom: PAGE_ZOOM * (size.width / PAGE_WIDTH_PX).max(1.0),
                log_rows: 6,
                catalog_rows: 4,
                enlarged_catalog_rows: 12,
            },
            DisplayKind::Projected => Self {
                max_zoom: size.width / PROJECTED_WIDTH_EM / least_font(kind, size),
                log_rows: 6,
                catalog_rows: 3,
                enlarged_catalog_rows: 8,
            },
        }
    }
}
