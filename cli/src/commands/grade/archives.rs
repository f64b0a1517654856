//! Unpacks the archives in which programs are handed in.

use std::fs;
use std::path::{Component, Path, PathBuf};

use anyhow::{Context as _, Error, anyhow, ensure};
use glassraft_assignments::homework::guessed_names;
use glassraft_documents::{Budget, Decoding, unpack};
use tempfile::TempDir;

use crate::hand_ins::{ENCODING_ADVICE, read_file};

/// The temporary folders with the unpacked files, which are deleted when this is dropped.
pub(super) struct Archives {
    decoding: Decoding,
    budget: Budget,
    folders: Vec<TempDir>,
}

/// Whether a file is an archive. The extension decides, because a `.jar` has the same format but is a program.
pub(super) fn is_archive(path: &Path) -> bool {
    path.is_file()
        && path
            .extension()
            .is_some_and(|it| it.eq_ignore_ascii_case("zip"))
}

impl Archives {
    pub(super) fn new(decoding: Decoding) -> Self {
        Self {
            decoding,
            budget: Budget::default(),
            folders: Vec::new(),
        }
    }

    /// Returns the folder with the content of an archive.
    pub(super) fn unpack(&mut self, archive: &Path) -> anyhow::Result<PathBuf> {
        let unpacked = read_file(archive)
            .and_then(|bytes| unpack(&bytes, &self.decoding, &mut self.budget))
            .map_err(Error::msg)?;
        if let Some(encoding) = unpacked.guessed_encoding {
            let name = archive.file_name().unwrap_or_default().to_string_lossy();
            eprintln!("glassraft: {}", guessed_names(&name, encoding));
            eprintln!("glassraft: {ENCODING_ADVICE}");
        }
        let root = self.new_folder()?;
        for entry in unpacked.entries {
            let name = entry.path.escape_debug();
            // On Windows, a name can begin with a drive.
            let is_inside = Path::new(&entry.path)
                .components()
                .all(|part| matches!(part, Component::Normal(_)));
            ensure!(is_inside, "{name} lies outside the archive");
            let bytes = entry
                .content
                .map_err(|reason| anyhow!("{name}: {reason}"))?;
            let path = root.join(&entry.path);
            let written = if entry.path.ends_with('/') {
                fs::create_dir_all(path)
            } else {
                write(&path, &bytes)
            };
            written.with_context(|| name.to_string())?;
        }
        Ok(root)
    }

    pub(super) fn new_folder(&mut self) -> anyhow::Result<PathBuf> {
        let folder = tempfile::tempdir().context("cannot create a temporary folder")?;
        let root = std::path::absolute(folder.path())?;
        self.folders.push(folder);
        Ok(root)
    }
}

/// Writes an executable file, because learning platforms do not keep permissions.
pub(super) fn write(path: &Path, bytes: &[u8]) -> std::io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    fs::write(path, bytes)?;
    #[cfg(unix)]
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(0o700))?;
    Ok(())
}
