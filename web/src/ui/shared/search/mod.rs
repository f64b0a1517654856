//! The search in the header. `glassraft-search` finds and ranks the results, and these components show and open them.

mod actions;
mod button;
mod dialog;
mod index;
mod opening;
mod rows;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub(crate) use actions::add_node;
pub(crate) use button::{SearchButton, search_key};
pub(crate) use dialog::Search;
