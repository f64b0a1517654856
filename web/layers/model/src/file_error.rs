//! Why a file cannot be opened.

use glassraft_base::stdio::TextError;
use glassraft_catalog::bbolt;

/// The largest file that is read. The memory of a page has room for a few times as much.
pub const MAX_FILE_MIB: u64 = 256;

/// Why a file that the user chose is of no use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileError {
    /// The browser cannot read it: it was deleted, or the user may not read it.
    Unreadable,
    /// It is not a text.
    NotText(TextError),
    /// It has more than [`MAX_FILE_MIB`].
    TooLarge,
    /// It is a damaged backup.
    Backup(bbolt::FileError),
    /// It is compressed or an archive, and the app cannot take a backup out of it.
    Packed,
    /// The process that was to serve it does not.
    Gone,
}
