//! Videos and series of pictures as files. Libraries write the formats, and nothing here needs a browser.

mod archive;
mod gif;
mod palette;
mod video;

pub(crate) use archive::archive;
pub(crate) use gif::Gif;
pub(crate) use video::{Chunk, EncodedVideo};
