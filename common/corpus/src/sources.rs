//! The files of the repository.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// The files and folders from which the corpus is read.
pub fn inputs() -> [PathBuf; 4] {
    [
        "docs",
        "web/texts",
        "common/corpus/questions.txt",
        "core/world/src/orders/rule_changes.rs",
    ]
    .map(|folder| root().join(folder))
}

pub(crate) fn read(path: &str) -> Result<String> {
    let text = fs::read_to_string(root().join(path)).with_context(|| format!("reading {path}"))?;
    Ok(text.replace("\r\n", "\n"))
}

/// The names of the lessons or tasks in a folder of `docs/`, in alphabetical order.
pub(crate) fn names(folder: &str) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for file in glassraft_sources::entries(&root().join("docs").join(folder))? {
        found.extend(
            file.file_name()
                .unwrap_or_default()
                .to_string_lossy()
                .strip_suffix(".md")
                .map(str::to_owned),
        );
    }
    found.retain(|name| name != "README");
    found.sort();
    Ok(found)
}
