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
//!
//! The app's steps and the panel's list are derived from the phases, so that the three cannot disagree:
//!
//! - `stills.rs`: the moment of each phase at which a step stops;
//! - `details.rs`: the further steps within a phase, such as a vote that is counted;
//! - `course.rs`: the stages from one action to the next.

mod course;
mod details;
mod elections;
mod phase;
mod replication;
mod sequence;
mod series;
mod silence;
mod step;
mod stills;

pub use course::{Course, CourseStage};
pub use phase::{Ballots, Conflict, Content, Phase, Rank, Silence};
pub use sequence::Phases;
pub use stills::PlannedStep;
