//! A second browser, for the app in one file.

use super::{Missing, by_system, cache::Cache, debian};
use anyhow::Result;
use glassraft_webdriver::Firefox;

/// Finds Firefox on the search path, or installs Debian's.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    // Ubuntu's package is a snap, which cannot open every file.
    if Firefox::find().is_none() && !debian::is_ubuntu() {
        debian::install(cache, &["firefox-esr"], "half a minute")?;
    }
    if Firefox::find().is_none() {
        missing.add(
            "Firefox",
            &by_system([
                "apt-get install firefox-esr   (as root, on Debian)",
                "brew install --cask firefox   (and put it on the search path)",
                "winget install Mozilla.Firefox   (and put it on the search path)",
            ]),
        );
    }
    Ok(())
}
