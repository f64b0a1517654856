//! Runs as links, files and the formats of other tools.
//!
//! [`glassraft_share`] explains the design.

pub use glassraft_share::{
    AddressError, DecodeError, LinkError, PackedLog, Piece, Position, ReadError, RunStart,
    Scenario, ScenarioError, Session, SessionError, Start, StartError, TableStart, backup, export,
    limits, link, may_differ, read, read_session, read_session_of_size, run_log, scenario, session,
    wrapped_json,
};

/// Another name for [`Position`], which older programs use.
pub use glassraft_share::Position as Shown;

/// The number of the behaviour of new runs.
#[deprecated(note = "use `base::Behaviour::PRESENT`")]
pub const BEHAVIOUR: u32 = glassraft_base::Behaviour::PRESENT.0;
