//! Reunites the files of each student when a learning platform has put those of the whole class into one folder.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use glassraft_assignments::homework::{attachment, date_of};

use super::archives::{Archives, write};

/// Replaces the files of each student who has several by a folder in which they have their original names, so that they can
/// import each other.
pub(super) fn gather(paths: &[PathBuf], archives: &mut Archives) -> anyhow::Result<Vec<PathBuf>> {
    let mut by_student: BTreeMap<String, Vec<(&Path, String)>> = BTreeMap::new();
    let mut gathered = Vec::new();
    for path in paths {
        let name = if path.is_file() {
            path.file_name()
        } else {
            None
        };
        match name.and_then(|it| attachment(it.to_str()?)) {
            Some((student, original)) => by_student
                .entry(student)
                .or_default()
                .push((path, original)),
            None => gathered.push(path.clone()),
        }
    }
    for (student, mut files) in by_student {
        if let [(only, _)] = files[..] {
            gathered.push(only.to_owned());
            continue;
        }
        let folder = archives.new_folder()?.join(student);
        // A later attempt replaces an earlier one. Without dates, the names are in that order.
        files.sort_by_key(|(path, _)| date_of(path.file_name()?.to_str()?));
        for (path, original) in files {
            std::fs::read(path)
                .and_then(|bytes| write(&folder.join(original), &bytes))
                .with_context(|| path.display().to_string())?;
        }
        gathered.push(folder);
    }
    gathered.sort_by(|one, other| one.file_name().cmp(&other.file_name()));
    Ok(gathered)
}
