//! eslint, the linter for JavaScript. It comes from npm.

use super::{cache::Cache, npm};
use anyhow::{Context as _, Result};
use std::path::PathBuf;

/// The folder in the cache, named after the version that `tests/tools/eslint/` pins.
const TOOL: &str = "npm-eslint-10.17.0";

/// The folder with eslint and the packages of its configuration. They are installed if they are missing.
pub(crate) fn find_or_install() -> Result<PathBuf> {
    npm::install(&Cache::open()?, TOOL, "tests/tools/eslint")?
        .context("eslint needs Node.js with npm")
}
