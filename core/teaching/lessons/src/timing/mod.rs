//! Elections with given numbers: who leads, and when, if each node has this timeout and each link this delay?
//!
//! A [`Timing`] is read from a line such as `timeouts 160 190 240; delay 15`. Its [`Outcome`] is observed on real nodes
//! of the paper's Raft, whose disks take no time.

mod answer;
mod ending;
mod observation;
mod outcome;
mod question;
mod read;
mod step;

pub use ending::End;
pub use glassraft_experiments::ms;
pub use glassraft_logs::Names;
pub use outcome::Outcome;
pub use question::Timing;
pub use read::ParsedTiming;
pub use step::{Flight, Reign, Step, StepKind, Tie};
