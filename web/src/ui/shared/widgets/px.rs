//! Lengths in attributes of SVG elements.

/// A length to a tenth of a pixel.
pub(crate) fn px(length: f64) -> String {
    format!("{length:.1}")
}
