//! The class that votes with its phones. The process that serves the app counts the votes.

mod state;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub(crate) use state::ClassEffect;
pub use state::{ClassCommand, ClassState};
