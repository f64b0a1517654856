//! The client: one form for all its requests, and the answers that it has received.

mod answers;
mod form;
mod listeners;
mod sending;

pub(crate) use answers::Answers;
pub(crate) use form::ClientForm;
pub(crate) use sending::{Request, close_form, send};
