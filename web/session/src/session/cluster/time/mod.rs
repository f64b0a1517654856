//! Moving through the run: playing, stepping, waiting and branching.

pub(crate) mod branch_comparison;
pub(crate) mod branch_findings;
mod branches;
pub(crate) mod pace;
mod paced_play;
pub(crate) mod playback;
mod playing;
pub(crate) mod shown_moment;
pub(crate) mod step_animation;
mod stepping;
pub(crate) mod stepping_state;
pub(crate) mod timeline;
pub(crate) mod wait;
