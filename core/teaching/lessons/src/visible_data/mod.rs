//! What a picture of a run keeps in sight: the entries and keys that a text names, and the places where logs differ.

mod cells;
mod difference;
mod entries;
mod focus;
mod keys;
mod prose;
mod rows;

pub use cells::{compared, is_contradicted, lagging_applied, leaders, of_users};
pub use difference::{first_conflict, first_difference, first_where};
pub use entries::NamedEntries;
pub use focus::CaptionFocus;
pub use keys::{MAX_KEYS, WantedKeys, hidden_keys, newest_keys};
pub use prose::in_texts;
pub use rows::{Folding, conflicts, newest_index};
