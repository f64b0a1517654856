//! The client: one form for all its requests.

mod form;
mod listeners;
mod sending;

pub(crate) use form::ClientForm;
pub(crate) use sending::{Request, close_form, send};
