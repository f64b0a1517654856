//! What a view is displayed on, and how small its letters may be there.

use crate::browser::Size;

/// How the view is looked at.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum DisplayKind {
    /// The view is part of a page on the user's own screen.
    #[default]
    Page,
    /// The view is projected and must be legible from the last row, so all sizes are fractions of the picture.
    Projected,
}

/// A view below this width is that of a phone.
pub(super) const NARROW_PX: f64 = 500.0;

/// A narrower projected view is a preview, whose letters may be as small as those of a page.
const PROJECTOR_PX: f64 = 800.0;

/// The smallest letters on a page.
pub(super) const LEAST_PX: f64 = 11.0;

/// The smallest letters on a projector.
pub(super) const LEAST_PROJECTED_PX: f64 = 16.0;

/// The picture on a projector of 1280 × 720. A larger projector shows the same picture with larger letters.
const PROJECTED_PICTURE: Size = Size {
    width: 1280.0,
    height: 526.0,
};

/// The smallest letters that can be read, in any view. A picture that would need smaller ones has to draw less.
pub(super) fn least_font(kind: DisplayKind, size: Size) -> f64 {
    if kind == DisplayKind::Projected && size.width >= PROJECTOR_PX {
        let wider = size.width / PROJECTED_PICTURE.width;
        let higher = size.height / PROJECTED_PICTURE.height;
        LEAST_PROJECTED_PX * wider.min(higher).max(1.0)
    } else {
        LEAST_PX
    }
}

/// The smallest picture for which the views have a layout.
const LEAST_PICTURE: Size = Size {
    width: 280.0,
    height: 130.0,
};

/// The size at which a picture is laid out. If its room is too small, it is laid out larger and then scaled down.
pub(super) fn drawn_size(room: Size) -> Size {
    Size {
        width: room.width.max(LEAST_PICTURE.width),
        height: room.height.max(LEAST_PICTURE.height),
    }
}
