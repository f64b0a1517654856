//! Runs as links.

pub use glassraft_share::limits::LimitError;
pub use glassraft_share::{DecodeError, LinkError, Position, Start, StartError, link};
