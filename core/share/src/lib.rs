//! Runs as links, files and exports.
//!
//! A run is a function of its [`glassraft_run::Recording`], so a [`link`], a [`scenario`] file and a
//! [`session`] hold that and no events. [`read()`] takes any of them. The text may come from
//! anywhere: it is checked against the [`limits`] before a recording is replayed, and an error names
//! the place in the text. [`export`] writes the events of a run in the formats of other tools.

mod address;
pub mod backup;
mod behaviour;
pub mod export;
pub mod limits;
pub mod link;
mod packed_log;
mod position;
mod read;
mod room;
pub mod run_log;
pub mod scenario;
pub mod session;
mod start;
mod table_start;
mod wire;

pub use behaviour::may_differ;
pub use link::LinkError;
pub use packed_log::{PackedLog, Piece};
pub use position::Position;
pub use read::{ReadError, read, read_session, read_session_of_size, wrapped_json};
pub use room::Room;
pub use scenario::{Scenario, ScenarioError};
pub use session::{Session, SessionError};
pub use start::{Start, StartError};
pub use table_start::{AddressError, TableStart};
pub use wire::DecodeError;
