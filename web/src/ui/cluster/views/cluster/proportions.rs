//! How the nodes, the logs and the catalogs share the height of the view.

use crate::browser::Size;
use crate::ui::cluster::views::display::{DisplayKind, NARROW_PX, least_font};

/// The heights in a column, in the smallest letters that can be read.
#[derive(Clone, Copy, Debug)]
pub(super) struct Proportions {
    /// The factor for all of them, in a view that has height to spare.
    pub(super) zoom: f64,
    pub(super) radius: f64,
    /// Whether a role that does not fit inside its node gets a line below it. On a projector, it always does.
    pub(super) has_roles: bool,
    /// The room for what a leader counts.
    pub(super) meter: f64,
    /// The number and the height of the rows in a log, and in a catalog.
    pub(super) log: (usize, f64),
    pub(super) catalog: (usize, f64),
}

/// These fill a projector of 1280 × 720.
pub(super) const USUAL: Proportions = proportions(2.95, 4.6, (5, 1.8), (3, 1.8));

/// For ever lower views.
const LOWER: [Proportions; 9] = [
    proportions(2.95, 3.9, (4, 1.7), (3, 1.8)),
    proportions(2.2, 3.9, (4, 1.6), (3, 1.7)),
    proportions(2.2, 3.9, (4, 1.5), (2, 1.7)),
    proportions(2.2, 2.6, (3, 1.45), (2, 1.55)),
    proportions(1.3, 2.6, (3, 1.35), (2, 1.4)),
    proportions(1.2, 2.6, (2, 1.3), (1, 1.5)),
    proportions(1.2, 1.3, (2, 1.25), (1, 1.3)),
    proportions(1.2, 0.3, (2, 1.2), (1, 1.2)),
    LOWEST,
];

/// The same for enlarged catalogs, which also get all the height that is left.
const ENLARGED: [Proportions; 4] = [
    proportions(1.3, 2.6, (2, 1.7), (6, 1.7)),
    proportions(1.2, 1.3, (2, 1.4), (6, 1.6)),
    proportions(1.2, 0.3, (1, 1.3), (4, 1.4)),
    LOWEST,
];

pub(super) const LOWEST: Proportions = proportions(1.0, 0.0, (1, 1.2), (1, 1.2));

/// The zoom of a page of 1440 × 900, whose view has this width, and that of a phone.
pub(super) const PAGE_ZOOM: f64 = 1.5;
const PAGE_WIDTH_PX: f64 = 1036.0;
pub(super) const PHONE_ZOOM: f64 = 1.3;

const ZOOM_STEP: f64 = 0.04;

const fn proportions(
    radius: f64,
    meter: f64,
    log: (usize, f64),
    catalog: (usize, f64),
) -> Proportions {
    Proportions {
        zoom: 1.0,
        radius,
        has_roles: radius > 2.9,
        meter,
        log,
        catalog,
    }
}

/// The proportions to try for a view, the highest first.
pub(super) fn choices(
    kind: DisplayKind,
    size: Size,
    is_enlarged: bool,
) -> impl Iterator<Item = Proportions> {
    // The largest zoom, and the rows of a log, of a catalog and of an enlarged catalog that matter more than any zoom.
    let (largest, log_rows, keys, enlarged_keys) = match kind {
        _ if size.width < NARROW_PX => (PHONE_ZOOM, 6, 3, 6),
        DisplayKind::Page => (PAGE_ZOOM * (size.width / PAGE_WIDTH_PX).max(1.0), 6, 4, 12),
        DisplayKind::Projected => (size.width / 72.0 / least_font(kind, size), 5, 3, 8),
    };
    let (plain, lower) = if is_enlarged {
        (ENLARGED[0], &ENLARGED[1..])
    } else {
        (USUAL, &LOWER[..])
    };
    let mut roomy = plain;
    (roomy.log.0, roomy.catalog.0) = if is_enlarged {
        (plain.log.0, enlarged_keys)
    } else {
        (log_rows, keys)
    };
    let zooms = std::iter::successors(Some(largest), |zoom| Some(zoom - ZOOM_STEP));
    let zoomed = zooms
        .take_while(|zoom| *zoom > 1.0)
        .map(move |zoom| Proportions { zoom, ..roomy });
    zoomed.chain([plain]).chain(lower.iter().copied())
}
