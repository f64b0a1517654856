//! Videos and series of pictures as files. Libraries write the formats, and nothing here needs a browser.

mod annex_b;
mod archive;
mod gif;
mod palette;
mod video;

pub use archive::archive;
pub use gif::Gif;
pub use video::{Chunk, EncodedVideo};
