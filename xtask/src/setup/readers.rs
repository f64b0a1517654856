//! Other programs that read the videos and handouts of the app.

use super::{Missing, by_system, cache::Cache, debian};
use crate::run::which;
use anyhow::Result;

/// Finds ffmpeg and Poppler on the search path, or installs Debian's.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    let are_there = || which("ffmpeg").is_some() && which("pdftotext").is_some();
    if !are_there() {
        debian::install(cache, &["ffmpeg", "poppler-utils"], "a minute")?;
    }
    if !are_there() {
        missing.add(
            "ffmpeg and Poppler",
            &by_system([
                "apt-get install ffmpeg poppler-utils   (as root, on Debian)",
                "brew install ffmpeg poppler",
                "winget install Gyan.FFmpeg oschwartz10612.Poppler",
            ]),
        );
    }
    Ok(())
}
