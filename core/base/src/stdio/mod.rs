//! What a command prints, and the files that it reads and writes.

mod decode;
mod files;
mod nearest;
mod output;

pub use decode::{TextError, clean_text, decode_text};
pub use files::Files;
pub use nearest::nearest;
pub use output::{
    CommandOutput, Failure, MAX_DISPLAYED_CHARS, MAX_LINE_BYTES, OutputLine, StdStream, displayed,
    lines, truncate,
};
