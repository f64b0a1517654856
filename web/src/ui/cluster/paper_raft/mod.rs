//! The controls that only the paper's Raft has.

mod hand;
mod manual_mode;

pub(crate) use hand::{HandForm, ask_for_message};
pub(crate) use manual_mode::ManualMode;
