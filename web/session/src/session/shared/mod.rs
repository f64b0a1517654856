//! What all destinations need: saving, videos, caches and work that takes several frames.

mod background;
pub(crate) mod caches;
pub(crate) mod origin;
mod run_visibility;
mod save_and_restore;
pub(crate) mod video;
pub(crate) mod work;
