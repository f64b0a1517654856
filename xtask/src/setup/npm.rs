//! Packages from npm.

use super::{Missing, by_system, cache::Cache, debian};
use crate::run::which;
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Finds Node.js with npm, or installs them where that is possible.
pub(super) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    if !is_there() {
        debian::install(cache, &["nodejs", "npm"], "a minute")?;
    }
    if !is_there() {
        missing.add(
            "Node.js with npm",
            &by_system([
                "apt-get install nodejs npm   (as root)",
                "brew install node",
                "winget install OpenJS.NodeJS",
            ]),
        );
    }
    Ok(())
}

fn is_there() -> bool {
    which("node").is_some() && which("npm").is_some()
}

/// Installs what the `package.json` of a folder names. Returns the folder with the packages, if there are Node.js and
/// npm.
pub(super) fn install(cache: &Cache, tool: &str, project: &str) -> Result<Option<PathBuf>> {
    if !is_there() {
        return Ok(None);
    }
    let project = crate::root().join(project).canonicalize()?;
    let script = crate::root()
        .join("tests/clients/javascript/install.js")
        .canonicalize()?;
    let install = |_: &Path| {
        let mut install = Command::new("node");
        install.arg(script).arg(project);
        install
    };
    let folder = cache.install(tool, "half a minute", install)?;
    Ok(Some(folder.join("node_modules")))
}
