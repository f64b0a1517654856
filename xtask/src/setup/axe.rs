//! axe-core, which searches the app for barriers. It comes from npm.

use super::{Missing, cache::Cache, npm};
use anyhow::Result;
use std::path::PathBuf;

/// The folder in the cache, named after the version that `tests/browser/axe/` pins.
const TOOL: &str = "npm-axe-core-4.14.2";

/// The script of axe-core. It is installed if it is missing, and so is npm where that is possible.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<Option<PathBuf>> {
    npm::find_or_install(cache, missing)?;
    let modules = npm::install(cache, TOOL, "tests/browser/axe")?;
    Ok(modules.map(|folder| folder.join("axe-core").join("axe.min.js")))
}
