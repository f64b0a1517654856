//! Moving through the run: playing, stepping, waiting and branching.

pub(crate) mod branch_comparison;
pub(crate) mod branch_findings;
mod branches;
mod moving;
pub(crate) mod pace;
pub(crate) mod playback;
pub(crate) mod shown_moment;
pub(crate) mod step_animation;
mod stepping;
pub(crate) mod stepping_state;
pub(crate) mod timeline;
pub(crate) mod wait;
