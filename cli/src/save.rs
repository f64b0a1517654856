//! Writes files for the user, and says on standard error what happens to those that exist.

use std::path::{Path, PathBuf};
use std::{fs, io};

/// Writes a file that the user has named.
///
/// # Errors
/// The file cannot be written.
pub(crate) fn replacing(path: &Path, content: &[u8]) -> io::Result<()> {
    let had_content = path.metadata().is_ok_and(|it| it.is_file() && it.len() > 0);
    fs::write(path, content)?;
    if had_content {
        eprintln!(
            "glassraft: {} already existed, and has been replaced",
            path.display()
        );
    }
    Ok(())
}

/// Writes a file whose name the program has chosen. Scripts expect that name, so an earlier file gets another.
///
/// # Errors
/// The file cannot be written, or the earlier one cannot be copied.
pub(crate) fn keeping_old(path: &Path, content: &[u8]) -> io::Result<()> {
    if path.is_file() {
        if fs::read(path).is_ok_and(|old| old == content) {
            eprintln!(
                "glassraft: {} already exists with the same content",
                path.display()
            );
            return Ok(());
        }
        let kept = old_name(path);
        // Renaming would replace a symbolic link, and lose the permissions of the file.
        fs::copy(path, &kept)?;
        eprintln!(
            "glassraft: {} already existed, so the earlier file has been kept as {}",
            path.display(),
            kept.display()
        );
    }
    fs::write(path, content)
}

/// A free name such as `soak-0.old-1.json`. The extension stays, because `open` recognises a lesson by it.
fn old_name(path: &Path) -> PathBuf {
    let extension = path.extension().unwrap_or_default().display();
    let mut names =
        (1..u64::MAX).map(|number| path.with_extension(format!("old-{number}.{extension}")));
    names
        .find(|name| name.symlink_metadata().is_err())
        .expect("no folder has that many files")
}
