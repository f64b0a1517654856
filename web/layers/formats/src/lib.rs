//! Videos and series of pictures as files. Libraries write the formats, and nothing here needs a browser.

mod annex_b;
mod archive;
mod gif;
mod palette;
mod video;

pub use archive::archive;
pub use gif::Gif;
pub use video::{Chunk, EncodedVideo};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
