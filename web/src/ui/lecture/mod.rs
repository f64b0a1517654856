//! What a lecturer tries without the console: a value of the class, and its usual questions.

mod actions;
mod own_value;
mod prompt;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;

pub(crate) use actions::{
    ask_for_value, cut_or_heal, is_cut, kill_leader, pause_or_wake, paused_node, try_what_if,
    write_value,
};
pub(crate) use own_value::write_draft;
pub(crate) use prompt::Prompted;
