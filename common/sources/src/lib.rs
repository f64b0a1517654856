//! The files that the app is built from, and whether a built app belongs to them.
//!
//! The app replays the runs of the program that serves it, so the two must come from the same sources. A published app
//! therefore carries their [`Fingerprint`]. Unlike the name of a commit, that also works without git and notices changes
//! that are not committed. It guards against mistakes, not against forgery.

#[cfg(test)]
mod tests;

use std::fs;
use std::hash::Hasher as _;
use std::io::{Error, Result};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use fnv::FnvHasher;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

/// The files and folders that the app is built from, relative to the root of the repository.
pub const SOURCES: [&str; 17] = [
    "core",
    "common",
    "web",
    "docs",
    "index.html",
    "Trunk.toml",
    "Cargo.toml",
    "Cargo.lock",
    "rust-toolchain.toml",
    // The manual shows these, because its pages link to them.
    "ARCHITECTURE.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "cli/README.md",
    "cli/tests/example.rs",
    "examples",
    "tests/README.md",
    "tests/native/paper_raft",
];

/// How the element begins that holds the fingerprint in a built app's `index.html`.
const STAMP: &str = r#"<meta name="glassraft-sources""#;

/// A hash of the names and contents of all sources, which is the same on every system.
#[derive(Clone, Copy, Debug)]
pub struct Fingerprint(u64);

impl Fingerprint {
    /// Reads the sources in the repository at `root`.
    pub fn of(root: &Path) -> Result<Self> {
        let mut hasher = FnvHasher::default();
        for name in names(root)? {
            let path = root.join(&name);
            if path.is_file() {
                let content = fs::read(path).map_err(|error| unreadable(&name, &error))?;
                hasher.write(format!("{name} {}\n", content.len()).as_bytes());
                hasher.write(&content);
            }
        }
        Ok(Self(hasher.finish()))
    }

    /// Records that the app in this folder was built from these sources.
    pub fn stamp(self, app: &Path) -> Result<()> {
        let head = format!("{}</head>", self.element());
        fs::write(
            app.join("index.html"),
            index(app)?.replacen("</head>", &head, 1),
        )
    }

    fn element(self) -> String {
        format!(r#"{STAMP} content="{:016x}" />"#, self.0)
    }
}

/// Fails unless the folder `app` holds a whole app that was built from the sources at `root`.
pub fn verify(root: &Path, app: &Path) -> Result<()> {
    let html = index(app)?;
    if !html.contains(STAMP) {
        return Err(Error::other(
            "the app does not say which sources it was built from",
        ));
    }
    if !html.contains(&Fingerprint::of(root)?.element()) {
        return Err(Error::other("the app was built from other sources"));
    }
    let mut named = html.split('"').filter_map(|value| value.strip_prefix("./"));
    match named.find(|name| !app.join(name).exists()) {
        Some(name) => Err(Error::other(format!("the app's file {name} is missing"))),
        None => Ok(()),
    }
}

/// When a source was last changed, added or removed.
pub fn last_change(root: &Path) -> Result<SystemTime> {
    let mut last = SystemTime::UNIX_EPOCH;
    for name in names(root)? {
        let data = fs::metadata(root.join(&name)).map_err(|error| unreadable(&name, &error))?;
        last = last.max(data.modified()?);
    }
    Ok(last)
}

/// The sorted paths in a folder of the repository, without what editors and file managers leave behind.
pub fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if !is_clutter(&entry.file_name().to_string_lossy()) {
            paths.push(entry.path());
        }
    }
    paths.sort();
    Ok(paths)
}

fn index(app: &Path) -> Result<String> {
    fs::read_to_string(app.join("index.html"))
        .map_err(|error| unreadable("the app's index.html", &error))
}

/// The paths of all files and folders among the sources, in order and with slashes.
fn names(root: &Path) -> Result<Vec<String>> {
    let mut pending = SOURCES.map(str::to_owned).to_vec();
    let mut found = Vec::new();
    while let Some(name) = pending.pop() {
        let path = root.join(&name);
        if path.is_dir() {
            for entry in entries(&path).map_err(|error| unreadable(&name, &error))? {
                let inner = entry.file_name().unwrap_or_default();
                pending.push(format!("{name}/{}", inner.display()));
            }
        }
        found.push(name);
    }
    found.sort();
    Ok(found)
}

/// Whether an editor or a file manager has left this file behind.
fn is_clutter(name: &str) -> bool {
    name.starts_with(['.', '#'])
        || ["~", ".swp", ".swo", ".bak", ".orig", ".tmp"]
            .iter()
            .any(|ending| name.ends_with(ending))
        || ["Thumbs.db", "desktop.ini"].contains(&name)
}

fn unreadable(name: &str, error: &Error) -> Error {
    Error::new(error.kind(), format!("cannot read {name}: {error}"))
}
