//! Fonts for Chinese and Japanese, with which the tests measure the app in these languages.

use super::{Missing, cache::Cache, debian};
use crate::run::output;
use anyhow::Result;
use std::process::Command;

/// Finds Noto's fonts, or installs Debian's. macOS and Windows come with fonts of their own.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    let are_there = || {
        let families = output(Command::new("fc-list").args([":lang=ja", "family"]));
        !cfg!(target_os = "linux") || families.is_some_and(|all| all.contains("Noto Sans CJK"))
    };
    if !are_there() {
        debian::install(cache, &["fontconfig", "fonts-noto-cjk"], "half a minute")?;
    }
    if !are_there() {
        missing.add(
            "the fonts Noto Sans CJK",
            "apt-get install fontconfig fonts-noto-cjk   (as root, on Debian)",
        );
    }
    Ok(())
}
