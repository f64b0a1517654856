//! The names of the app's files.

use std::fs;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::Path;

use anyhow::{Context as _, Result};

/// Adds a hash of its content to the name of a file, so that browsers can keep it for ever. The app's
/// service worker recognises such names.
pub(crate) fn rename_by_content(folder: &Path, name: &str) -> Result<String> {
    let file = folder.join(name);
    let mut hasher = DefaultHasher::new();
    fs::read(&file)?.hash(&mut hasher);
    let (stem, extension) = name.rsplit_once('.').context("a file with an ending")?;
    let hashed = format!("{stem}-{:016x}.{extension}", hasher.finish());
    fs::rename(&file, folder.join(&hashed))?;
    Ok(hashed)
}
