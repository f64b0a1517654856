//! Moving through the run: playback, its pace and its waits, the timeline, and what is known about branches.

pub(crate) mod branch_comparison;
pub(crate) mod branch_findings;
pub(crate) mod pace;
pub(crate) mod playback;
pub(crate) mod shown_moment;
pub(crate) mod timeline;
pub(crate) mod wait;
