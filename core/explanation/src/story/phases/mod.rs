//! The phases in which the stories of a run are told while it plays.
//!
//! A [`Phase`] has one caption and one movement. It begins with that movement, and lasts until the next phase begins. Which phases a
//! run has depends on its events alone, and a caption names only what has happened by the beginning of its phase. Whether a part
//! of an election matters is known only afterwards, however, so later events can withdraw a phase. Playback therefore
//! [looks ahead](super::LookAhead).
//!
//! - `step.rs`: the phases that begin with a step of the world, such as a crash or a commit;
//! - `replication.rs`: the copies of an entry, and their acknowledgements;
//! - `elections.rs`: candidates and votes, and which of them turn out to matter;
//! - `series.rs`: writes that follow each other without a pause;
//! - `silence.rs`: the phases that begin because nothing happens;
//! - `sequence.rs`: all phases of a run.

mod elections;
mod phase;
mod replication;
mod sequence;
mod series;
mod silence;
mod step;

pub use phase::{Ballots, Content, Phase, Rank, Silence};
pub use sequence::Phases;
