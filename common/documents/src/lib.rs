//! Opens the files that learning platforms deliver: archives, workbooks, and text in any encoding.
//!
//! The command line links this crate. For the app it is a WebAssembly module of its own, which is loaded when a teacher
//! opens a file, because its libraries would not fit into the first load. It knows nothing about students: the core's
//! `task::homework` finds those in the [`Document`]s.

mod archive;
mod encoding;
mod opener;
mod word;
mod workbook;

pub use archive::{Budget, Entry, MAX_ARCHIVE_BYTES, MAX_FILES, Unpacked, is_clutter, unpack};
pub use encoding::Decoding;
pub use opener::{Content, Document, Opener};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
