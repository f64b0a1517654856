//! The phases in which the stories of a run are told while it plays.
//!
//! A [`Phase`] has one caption and one movement, and lasts until the next one begins. Which phases a run has depends on its
//! events alone. A running world cannot look ahead, so a caption names only what has already happened: the phase of the votes
//! begins once they have been cast, and shows them on their way.
//!
//! - `step.rs`: the phases that begin with a step of the world, such as a crash or a commit;
//! - `rounds.rs`: the phases that several nodes share, when they answer a leader or a candidate;
//! - `silence.rs`: the phases that begin because nothing happens;
//! - `sequence.rs`: all phases of a run.

mod phase;
mod rounds;
mod sequence;
mod silence;
mod step;

pub use phase::{Ballots, Content, Phase, Rank, Silence};
pub use sequence::Phases;
