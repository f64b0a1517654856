//! Finds a backup in a file, a pipe, an archive or a data directory. Nothing is written to disk.

use std::fs;
use std::io::{self, Cursor, Read as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail, ensure};
use flate2::read::MultiGzDecoder;
use glassraft_catalog::bbolt::{START_BYTES, is_database, stated_bytes};
use glassraft_share::backup::Packing;
use zip::ZipArchive;

use crate::input::{Input, check_size};

/// The size limit of a backup, which is read into memory as a whole: twice the largest quota that etcd recommends.
const MAX_FILE_BYTES: u64 = 16 << 30;

/// How far a stream may continue after the last page of its database. bbolt extends a file by 16 MiB at a time.
const MAX_SPARE_BYTES: u64 = 256 << 20;

/// The maximum number of layers around a backup. A `.tar.gz` has two.
const MAX_LAYERS: usize = 4;

/// The maximum number of files in an archive.
const MAX_FILES: usize = 100_000;

/// The place of the database in a data directory.
const DATABASE: &str = "member/snap/db";

/// What a path leads to.
pub(crate) enum Content {
    Backup(Found),
    /// An input that is no backup, and is still to be read.
    Other(Input<'static>),
}

/// The file of a backup.
pub(crate) struct Found {
    /// The name of the file, preceded by the names of the archives that contain it.
    pub(super) name: String,
    pub(super) bytes: Vec<u8>,
    pub(super) is_packed: bool,
}

/// Reads the backup at a path, if there is one.
///
/// # Errors
/// The input cannot be read or is too large, or it is an archive or a directory without exactly one backup.
pub(crate) fn content_of(path: &Path) -> anyhow::Result<Content> {
    let mut input = if path != Path::new("-") && path.is_dir() {
        Input::open(&database_in(path).with_context(|| path.display().to_string())?)?
    } else {
        Input::open(path)?
    };
    let start = input.peek(START_BYTES)?;
    let name = input.name.clone();
    match Packing::of(&start) {
        Some(Packing::Other(program)) => bail!(
            "{name} is compressed with {program}; unpack it first, or pipe its content into `glassraft open -'"
        ),
        None if !is_database(&start) => return Ok(Content::Other(input)),
        _ => {}
    }
    let mut search = Search::default();
    search.visit(input, 0)?;
    search.found.map(Content::Backup).with_context(|| {
        format!("{name}: no etcd backup was found in this archive; unpack it, and open the file that you need")
    })
}

/// The database of a data directory, given that directory, one inside it, or the one above it.
fn database_in(folder: &Path) -> anyhow::Result<PathBuf> {
    let mut own = [DATABASE, "snap/db", "db"]
        .map(|end| folder.join(end))
        .into_iter();
    if let Some(file) = own.find(|file| file.is_file()) {
        return Ok(file);
    }
    let below = fs::read_dir(folder)?
        .flatten()
        .map(|entry| entry.path().join(DATABASE));
    let mut files = below.filter(|file| file.is_file());
    match (files.next(), files.next()) {
        (Some(only), None) => Ok(only),
        (Some(one), Some(other)) => bail!(
            "it contains several databases, such as {} and {}; name one of them",
            one.display(),
            other.display()
        ),
        (None, _) => bail!(
            "this directory has no {DATABASE} that you can read; name an etcd data directory or a file"
        ),
    }
}

#[derive(Default)]
struct Search {
    found: Option<Found>,
    /// The number and the total size of the files that the archives have listed so far.
    files: usize,
    bytes: u64,
}

impl Search {
    /// Searches an input for a backup, given the number of layers that have been unpacked to reach it.
    fn visit(&mut self, mut input: Input<'_>, layers: usize) -> anyhow::Result<()> {
        let start = input.peek(START_BYTES)?;
        let name = input.name.clone();
        match Packing::of(&start) {
            None if is_database(&start) => self.keep(input, &start, layers > 0),
            _ if layers == MAX_LAYERS => Ok(()),
            Some(Packing::Gzip) => {
                let content = MultiGzDecoder::new(input.reader).take(MAX_FILE_BYTES + 1);
                self.visit(
                    Input::new(format!("{name} (unpacked)"), None, content),
                    layers + 1,
                )
            }
            Some(Packing::Tar) => self.visit_tar(input, layers + 1),
            Some(Packing::Zip) => self.visit_zip(input, layers + 1),
            _ => Ok(()),
        }
    }

    fn visit_tar(&mut self, input: Input<'_>, layers: usize) -> anyhow::Result<()> {
        let damaged = || unreadable(&input.name);
        let mut archive = tar::Archive::new(input.reader);
        for next in archive.entries().with_context(damaged)? {
            let file = next.with_context(damaged)?;
            let name = inner_name(&input.name, &file.path_bytes());
            self.visit_listed(Input::new(name, Some(file.size()), file), layers)?;
        }
        // gzip verifies its checksum only at the end.
        io::copy(
            &mut archive.into_inner().take(MAX_SPARE_BYTES),
            &mut io::sink(),
        )
        .with_context(damaged)?;
        Ok(())
    }

    fn visit_zip(&mut self, input: Input<'_>, layers: usize) -> anyhow::Result<()> {
        let outer = input.name.clone();
        let damaged = || unreadable(&outer);
        // The list of files is at the end, and a pipe cannot be rewound.
        let whole = Cursor::new(input.bytes(MAX_FILE_BYTES)?);
        let mut archive = ZipArchive::new(whole).with_context(damaged)?;
        for place in 0..archive.len() {
            let file = archive.by_index(place).with_context(damaged)?;
            let name = inner_name(&outer, file.name_raw());
            let size = file.size();
            self.visit_listed(
                Input::new(name, Some(size), file.take(size.saturating_add(1))),
                layers,
            )?;
        }
        Ok(())
    }

    fn visit_listed(&mut self, file: Input<'_>, layers: usize) -> anyhow::Result<()> {
        self.files += 1;
        self.bytes = self.bytes.saturating_add(file.size.unwrap_or(0));
        let name = &file.name;
        ensure!(
            self.files <= MAX_FILES,
            "{name}: the archive has more than {MAX_FILES} files; unpack it first"
        );
        check_size(self.bytes, MAX_FILE_BYTES).with_context(|| name.clone())?;
        // Beside its database, a member keeps snapshots that it has received from the leader.
        if name.contains("member/snap/") && !name.ends_with(DATABASE) {
            return Ok(());
        }
        self.visit(file, layers)
    }

    fn keep(&mut self, input: Input<'_>, start: &[u8], is_packed: bool) -> anyhow::Result<()> {
        let name = input.name.clone();
        if let Some(first) = &self.found {
            bail!(
                "the archive contains several backups, such as `{}' and `{name}'; unpack the one that you need",
                first.name
            );
        }
        let stated = stated_bytes(start).unwrap_or(0);
        check_size(stated, MAX_FILE_BYTES).with_context(|| name.clone())?;
        let most = input
            .size
            .map_or(stated + MAX_SPARE_BYTES, |_| MAX_FILE_BYTES);
        let bytes = input.bytes(most.min(MAX_FILE_BYTES))?;
        self.found = Some(Found {
            name,
            bytes,
            is_packed,
        });
        Ok(())
    }
}

fn unreadable(archive: &str) -> String {
    format!(
        "{archive}: the archive is incomplete or damaged, or must be unpacked with another program"
    )
}

/// The name of a file in an archive, which is safe to print to a terminal.
fn inner_name(archive: &str, path: &[u8]) -> String {
    format!(
        "{archive}: {}",
        String::from_utf8_lossy(path).replace(char::is_control, "\u{fffd}")
    )
}
