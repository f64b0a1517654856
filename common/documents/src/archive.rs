//! Unpacks ZIP archives in memory, within limits.

use std::io::{Cursor, Read as _};

use zip::ZipArchive;
use zip::result::ZipError;

use crate::encoding::Decoding;

/// The largest archive, both packed and unpacked: 256 MiB.
pub const MAX_ARCHIVE_BYTES: usize = 256 << 20;

/// The flag with which an archive marks a name as UTF-8 (PKWARE's `APPNOTE.TXT`, appendix D).
const UTF8_FLAG: u16 = 1 << 11;

/// The maximum number of files and folders.
pub const MAX_FILES: usize = 50_000;

/// The most that all archives together may unpack to: 1 GiB.
const MAX_TOTAL_BYTES: usize = 1 << 30;

type Archive<'a> = ZipArchive<Cursor<&'a [u8]>>;

/// Counts what has been unpacked, so that many archives, or nested ones, cannot multiply the limits.
#[derive(Debug, Default)]
pub struct Budget {
    bytes: usize,
    files: usize,
}

/// What an archive contains.
#[derive(Debug)]
pub struct Unpacked {
    pub entries: Vec<Entry>,
    /// The encoding of the names, if it had to be guessed.
    pub guessed_encoding: Option<String>,
}

/// A file or folder in an archive.
#[derive(Debug)]
pub struct Entry {
    /// A relative path without `..`, separated by `/`. That of a folder ends with `/`.
    pub path: String,
    /// The bytes, or why they cannot be unpacked.
    pub content: Result<Vec<u8>, String>,
}

/// Whether a file or folder is hidden, or was added by an operating system or a tool.
#[must_use]
pub fn is_clutter(name: &str) -> bool {
    name.starts_with('.')
        || name.starts_with("~$")
        || [
            "__MACOSX",
            "__pycache__",
            "node_modules",
            "Thumbs.db",
            "desktop.ini",
        ]
        .contains(&name)
}

/// Unpacks an archive.
///
/// # Errors
/// The archive is damaged, or its directory shows that it exceeds a limit. Nothing has been unpacked then.
pub fn unpack(bytes: &[u8], decoding: &Decoding, budget: &mut Budget) -> Result<Unpacked, String> {
    let damaged = |error: ZipError| format!("it is damaged or incomplete ({error})");
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    if budget.files + archive.len() > MAX_FILES {
        return Err(format!(
            "unpacking it would exceed the limit of {MAX_FILES} files"
        ));
    }
    let mut names = Vec::new();
    let mut size = 0_usize;
    for index in 0..archive.len() {
        let file = archive.by_index_raw(index).map_err(damaged)?;
        size = size.saturating_add(usize::try_from(file.size()).unwrap_or(usize::MAX));
        // The library sets this flag, too, if it has taken the name from an extra field.
        let is_marked = file.flags().as_u16() & UTF8_FLAG != 0;
        names.push((file.name_raw().to_vec(), is_marked));
    }
    if size > MAX_ARCHIVE_BYTES {
        return Err(format!(
            "it unpacks to more than {} MiB",
            MAX_ARCHIVE_BYTES >> 20
        ));
    }
    if budget.bytes + size > MAX_TOTAL_BYTES {
        return Err(format!(
            "the archives together unpack to more than {} MiB",
            MAX_TOTAL_BYTES >> 20
        ));
    }
    budget.bytes += size;
    budget.files += names.len();
    let unmarked = names.iter().filter(|(_, is_marked)| !is_marked);
    let all_unmarked = Vec::from_iter(unmarked.map(|(name, _)| &name[..])).join(&b'/');
    let (charset, is_guess) = decoding.of_names(&all_unmarked);
    let entry = |(index, (name, is_marked)): (usize, (Vec<u8>, bool))| Entry {
        path: relative(&if is_marked {
            String::from_utf8_lossy(&name).into_owned()
        } else {
            charset.decode(&name)
        }),
        content: content(&mut archive, index),
    };
    let mut entries: Vec<Entry> = names
        .into_iter()
        .enumerate()
        .map(entry)
        .filter(|it| !it.path.is_empty())
        .collect();
    entries.sort_by(|one, other| one.path.split('/').cmp(other.path.split('/')));
    Ok(Unpacked {
        entries,
        guessed_encoding: is_guess.then(|| charset.to_string()),
    })
}

fn content(archive: &mut Archive<'_>, index: usize) -> Result<Vec<u8>, String> {
    let file = archive
        .by_index(index)
        .map_err(|error| format!("it cannot be unpacked ({error})"))?;
    let size = file.size();
    let mut bytes = Vec::new();
    // The limits were checked against the declared size, which may be false.
    match file.take(size + 1).read_to_end(&mut bytes) {
        Ok(read) if read as u64 == size => Ok(bytes),
        _ => Err("it is damaged".to_owned()),
    }
}

/// The relative path for a name in an archive, where some programs on Windows separate folders with backslashes.
fn relative(name: &str) -> String {
    let slashed = name.replace('\\', "/");
    slashed
        .split_inclusive('/')
        .filter(|part| !["", ".", ".."].contains(&part.trim_end_matches('/')))
        .collect()
}
