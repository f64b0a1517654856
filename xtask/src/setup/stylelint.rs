//! stylelint, the linter for style sheets. It comes from npm.

use super::{cache::Cache, npm};
use anyhow::{Context as _, Result};
use std::path::PathBuf;

/// The folder in the cache, named after the version that `tests/tools/stylelint/` pins.
const TOOL: &str = "npm-stylelint-18.3.0";

/// The folder with stylelint and the packages of its configuration. They are installed if they are missing.
pub(crate) fn find_or_install() -> Result<PathBuf> {
    npm::install(&Cache::open()?, TOOL, "tests/tools/stylelint")?
        .context("stylelint needs Node.js with npm")
}
