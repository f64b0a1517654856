//! Unpacks ZIP archives in memory, within limits.

use std::io::{Cursor, Read as _};

use encoding_rs::Encoding;
use zip::ZipArchive;
use zip::result::ZipError;

/// The largest archive, both packed and unpacked: 256 MiB.
pub const MAX_ARCHIVE_BYTES: usize = 256 << 20;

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

/// A file or folder in an archive.
#[derive(Debug)]
pub struct Entry {
    /// A relative path without `..`, separated by `/`. That of a folder ends with `/`.
    pub path: String,
    /// Whether the name is not UTF-8, and no other encoding was chosen for it.
    pub has_guessed_name: bool,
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

/// Unpacks an archive. The encoding applies to names that are not UTF-8, and is IBM437 if it is missing, as the
/// format specifies.
///
/// # Errors
/// The archive is damaged, or its directory shows that it exceeds a limit. Nothing has been unpacked then.
pub fn unpack(
    bytes: &[u8],
    encoding: Option<&'static Encoding>,
    budget: &mut Budget,
) -> Result<Vec<Entry>, String> {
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
        let is_legacy = str::from_utf8(file.name_raw()).is_err();
        let name = match encoding {
            Some(chosen) if is_legacy => chosen.decode(file.name_raw()).0,
            _ => file.name().map_err(damaged)?,
        };
        names.push((relative(&name), is_legacy && encoding.is_none()));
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
    let entry = |(index, (path, has_guessed_name))| Entry {
        path,
        has_guessed_name,
        content: content(&mut archive, index),
    };
    let mut entries: Vec<Entry> = names
        .into_iter()
        .enumerate()
        .map(entry)
        .filter(|it| !it.path.is_empty())
        .collect();
    entries.sort_by(|one, other| one.path.split('/').cmp(other.path.split('/')));
    Ok(entries)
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
