//! The page that says who leads, and when, for given timeouts and delays.

mod diagram;
mod fields;
mod page;

pub(crate) use page::{FIRST_TIMING, TimingPage};
