//! What commands print, and the files that they read and write.
//!
//! [`glassraft_base::stdio`] explains the design.

pub use glassraft_base::stdio::{
    Files, MAX_LINE_BYTES, OutputLine, StdStream, TextError, clean_text, decode_text, nearest,
};
