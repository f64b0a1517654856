//! The controls that only the paper's Raft has.

mod message_form;
mod manual_mode;

pub(crate) use message_form::{HandForm, ask_for_message};
pub(crate) use manual_mode::ManualMode;
