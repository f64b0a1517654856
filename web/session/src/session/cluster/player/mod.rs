//! One run with its branches, its console and its shown moment.
//!
//! [`Player`] knows nothing of lessons, undo, futures or live clusters. Those are types of their own, which borrow it to move the run,
//! and tell it what it has to respect as plain [`Guidance`] and [`Followed`].
//!
//! - `moving.rs` plays, steps and jumps, mostly by passing the command on to playback;
//! - `acting.rs` takes actions and typed lines;
//! - `branches.rs` starts, switches and deletes branches;
//! - `room.rs` keeps the run small enough to be saved;
//! - `restoring.rs` replays a recording or a saved run;
//! - `background.rs` continues whichever of these takes longer than an animation frame, which `work.rs` holds meanwhile.

mod acting;
mod background;
mod branches;
mod caches;
mod guidance;
mod moving;
mod origin;
mod restoring;
mod room;
mod state;
mod work;

pub(crate) use guidance::{Guidance, LessonGuidance};
pub(crate) use state::{FIRST_BRANCH, Followed, Player};
pub(crate) use work::Deferred;
