//! What a lecturer tries without the console: a value of the class, and its usual questions.

mod own_value;
mod prompt;

pub(crate) use own_value::write_draft;
pub(crate) use prompt::Prompted;
