//! The marks, terms and controls that the app can explain. `web/texts/en/legend.ftl` has their texts.

mod marks;
mod terms;

pub use marks::{Group, Mark, Reading};
pub use terms::split_at_terms;
