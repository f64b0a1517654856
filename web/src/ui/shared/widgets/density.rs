//! Styles for many nodes.

/// The class of the page and of tables that have a column or a line per node.
pub(crate) fn density_class(nodes: usize) -> &'static str {
    match nodes {
        0..=5 => "few",
        6..=9 => "some",
        _ => "many",
    }
}
