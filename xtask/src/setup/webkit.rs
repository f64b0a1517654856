//! Safari's engine, with a screen for it and its encoders of video.

use super::{Missing, cache::Cache, debian};
use crate::run::which;
use anyhow::Result;

const PACKAGES: [&str; 7] = [
    "webkit2gtk-driver",
    "xvfb",
    "libgl1-mesa-dri",
    "gstreamer1.0-libav",
    "gstreamer1.0-plugins-base",
    "gstreamer1.0-plugins-good",
    "gstreamer1.0-plugins-bad",
];

/// Finds the driver on the search path, or installs Debian's. Other systems than Linux have no such tests.
pub(crate) fn find_or_install(cache: &Cache, missing: &mut Missing) -> Result<()> {
    let is_missing =
        cfg!(target_os = "linux") && which("WebKitWebDriver").and(which("Xvfb")).is_none();
    if is_missing && !debian::install(cache, &PACKAGES, "a minute")? {
        missing.add(
            "WebKitGTK",
            &format!(
                "apt-get install {}   (as root, on Debian)",
                PACKAGES.join(" ")
            ),
        );
    }
    Ok(())
}
