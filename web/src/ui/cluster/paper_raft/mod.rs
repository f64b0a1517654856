//! The controls that only the paper's Raft has.

mod manual_mode;
mod message_form;

pub(crate) use manual_mode::ManualMode;
pub(crate) use message_form::{HandForm, ask_for_message};
