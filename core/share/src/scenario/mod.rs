//! Recordings as JSON files that users read and write.
//!
//! ```json
//! {
//!   "glassraft": 1,
//!   "title": "Kill n1",
//!   "setup": { "nodes": 3 },
//!   "seed": 42,
//!   "actions": [
//!     { "step": 120, "at_us": 2500000, "crash": { "node": "n1" } }
//!   ]
//! }
//! ```
//!
//! `docs/scenario.schema.json` describes the format. Missing fields have their defaults, unknown
//! fields are errors, and an error names the path of the value. A file with a `behaviour` is refused by
//! versions that do not know this [`Behaviour`](glassraft_base::Behaviour); files written by hand need none.
//!
//! The setup and most actions have the names of their fields from the types of the world. What clients send has a type
//! of its own (`ShortAction`), because it is written in a shorter form.

mod action;
mod actions;
mod file;
mod request;
mod values;

pub use file::{MAX_FILE_BYTES, Scenario, ScenarioError, read, write};

pub(super) use action::FileAction;
pub(super) use actions::ActionLine;
pub(super) use file::{
    FORMAT, ScenarioFile, Versions, action_from_json, check_length, from_json, read_size, to_json,
    write_with_actions,
};
pub(super) use request::{CLIENT_TIMEOUT_US, raw};
pub(super) use values::Text;
