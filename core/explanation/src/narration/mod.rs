//! Which events are worth a sentence.
//!
//! A [`Narrator`] follows a run and picks the events that a user should notice. A [`Caption`]
//! is data: the app puts it into words. [`describe()`] has a sentence for every event, for the
//! event list. A [`Situation`] is the state of the cluster in a few words.

mod background;
mod caption;
mod changed_rules;
mod describe;
mod elections;
mod entries;
mod keys;
mod narrator;
mod situation;

pub use caption::{Caption, ReadValue};
pub use describe::{describe, describe_message_step};
pub(crate) use entries::last_written;
pub use glassraft_reasons::{Refusal, Tally};
pub use glassraft_world::raft_log::Subject;
pub use keys::{recent_keys, writes_need_keys, writes_number};
pub use narrator::Narrator;
pub use situation::{Situation, has_terms};
