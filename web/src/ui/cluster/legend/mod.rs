//! What the marks and terms mean: a card that explains one where it stands, and the list of all.

mod card;
pub(crate) mod elements;
mod explainer;
mod list;
mod placement;

pub(crate) use explainer::Explainer;
pub(crate) use list::Legend;
