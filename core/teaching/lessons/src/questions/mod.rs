//! "What happens if …": the questions of a class, arranged in the run that is on the screen.
//!
//! `list.rs` has each [`WhatIf`] as data: what it needs, and a script of console lines. `voters.rs` reads from a frame
//! which needs are met, and `arrange.rs` plays a script. The whole script is recorded in the run, so the app can show its
//! first interesting moment and step through the rest. A [`MembershipChange`] is played in the same way.
//!
//! Offers depend on faults rather than roles, so they stay the same during an election.

mod arrange;
mod cast;
mod list;
mod members;
mod outcome;
mod point;
mod stage;
mod voters;
mod writing;

pub use arrange::{Arrangement, offered};
pub use list::WhatIf;
pub use members::MembershipChange;
pub use outcome::{Arranged, Obstacle, Preparation};
pub use voters::{is_awaited, newcomer, timeouts_of};
pub use writing::{first_key, write_command, write_line};
