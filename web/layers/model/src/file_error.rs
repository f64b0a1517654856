//! Why a file cannot be opened.

use glassraft_base::stdio::TextError;
use glassraft_catalog::bbolt;

/// The largest file that is read. The memory of a page has room for a few times as much.
pub const MAX_FILE_MIB: u64 = 256;

/// Why a file that the user chose is of no use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileError {
    /// The browser cannot read the file, because it was deleted or the user may not read it.
    Unreadable,
    /// The file is not a text.
    NotText(TextError),
    /// The file is larger than [`MAX_FILE_MIB`].
    TooLarge,
    /// The file is a damaged backup.
    Backup(bbolt::FileError),
    /// The file is compressed or an archive, and the app cannot take a backup out of it.
    Packed,
    /// The file ends in the middle of its content.
    Incomplete,
    /// The file is a text, but of no kind that the app reads.
    Foreign,
    /// The process that should serve the file does not serve it.
    Gone,
}
