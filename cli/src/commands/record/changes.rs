//! Changes to several files, which are made either all or not at all.

use std::path::{Path, PathBuf};
use std::{fmt, fs, io};

use anyhow::{Context as _, ensure};

use super::source;
use crate::input;

/// The largest file of a harness that is read: 1 MiB. Those of MIT have less than 30 kB.
const MAX_SOURCE_BYTES: usize = 1 << 20;

/// The bytes of a file, or `None` if it does not exist.
type Content = Option<Vec<u8>>;

#[derive(Debug)]
struct Change {
    /// The path within the folder.
    name: PathBuf,
    /// The content before the change, which always differs from `after`.
    before: Content,
    after: Content,
}

#[derive(Debug)]
pub(super) struct Changes {
    folder: PathBuf,
    planned: Vec<Change>,
}

impl Changes {
    pub(super) fn new(folder: &Path) -> Self {
        Self {
            folder: folder.to_owned(),
            planned: Vec::new(),
        }
    }

    pub(super) fn folder(&self) -> &Path {
        &self.folder
    }

    pub(super) fn is_empty(&self) -> bool {
        self.planned.is_empty()
    }

    /// Reads a file of the folder.
    ///
    /// # Errors
    /// The file exists, but is too large or cannot be read.
    pub(super) fn read(&self, name: &Path) -> anyhow::Result<Content> {
        let path = self.folder.join(name);
        if !path.exists() {
            return Ok(None);
        }
        ensure!(path.is_file(), "{} is not a file", path.display());
        let (_, bytes) = input::read_bytes(path.as_os_str(), MAX_SOURCE_BYTES)?;
        Ok(Some(bytes))
    }

    /// Plans a change, unless the file would stay the same.
    pub(super) fn replace(&mut self, name: &Path, before: Content, after: Content) {
        if before != after {
            self.planned.push(Change {
                name: name.to_owned(),
                before,
                after,
            });
        }
    }

    /// Makes the changes. If one fails, those before it are taken back.
    ///
    /// # Errors
    /// A file cannot be written.
    pub(super) fn make(&self) -> anyhow::Result<()> {
        for (done, change) in self.planned.iter().enumerate() {
            let path = self.folder.join(&change.name);
            if let Err(error) = write(&path, change.after.as_deref()) {
                let failure = format!("{} cannot be changed", path.display());
                for earlier in &self.planned[..done] {
                    let name = earlier.name.display();
                    write(&self.folder.join(&earlier.name), earlier.before.as_deref())
                        .with_context(|| format!("{failure}, and {name} cannot be restored"))?;
                }
                return Err(error).context(format!("{failure}, so all files stay as they were"));
            }
        }
        Ok(())
    }
}

/// Replaces or removes a file in one step, so that a full disk cannot leave half of it.
fn write(path: &Path, content: Option<&[u8]>) -> io::Result<()> {
    let Some(bytes) = content else {
        return fs::remove_file(path);
    };
    // A symbolic link must stay one.
    let target = path.canonicalize().unwrap_or_else(|_| path.to_owned());
    let permissions = target.metadata().ok().map(|it| it.permissions());
    if permissions.as_ref().is_some_and(fs::Permissions::readonly) {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    let draft = target.with_extension("glassraft-draft");
    let written = fs::write(&draft, bytes)
        .and_then(|()| permissions.map_or(Ok(()), |it| fs::set_permissions(&draft, it)))
        .and_then(|()| fs::rename(&draft, &target));
    if written.is_err() {
        let _may_not_exist = fs::remove_file(&draft);
    }
    written
}

/// A line for each line of the harness that comes or goes, and for each file of the recorder.
impl fmt::Display for Changes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for change in &self.planned {
            let name = change.name.display();
            let (Some(before), Some(after)) = (&change.before, &change.after) else {
                let sign = if change.after.is_some() { '+' } else { '-' };
                writeln!(formatter, "  {sign} {name}")?;
                continue;
            };
            let removed = source::marked(before).map(|line| ('-', line));
            let added = source::marked(after).map(|line| ('+', line));
            let lines: Vec<_> = removed.chain(added).collect();
            if lines.is_empty() {
                writeln!(formatter, "  + {name} (replacing another version)")?;
            }
            for (sign, (number, code)) in lines {
                writeln!(formatter, "  {sign} {name}:{number}: {code}")?;
            }
        }
        Ok(())
    }
}
