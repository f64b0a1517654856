//! What all destinations need: videos, and whether the run is in sight.

mod run_visibility;
pub(crate) mod video;
