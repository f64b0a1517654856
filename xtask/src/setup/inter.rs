//! The font of the README's pictures. It is unpacked into the cache rather than installed, because a new system font
//! could change the widths that the tests measure.

use super::cache::Cache;
use anyhow::{Context as _, Result};
use std::path::PathBuf;
use std::process::Command;

/// The folder with `Inter-Regular.otf` and the other weights.
pub(crate) fn find_or_install() -> Result<PathBuf> {
    if let Some(folder) = std::env::var_os("GLASSRAFT_INTER") {
        return Ok(folder.into());
    }
    let unpacked = Cache::open()?.install("fonts-inter", "some seconds", |_| {
        let mut shell = Command::new("sh");
        shell.args([
            "-c",
            "apt-get download fonts-inter && dpkg-deb --extract fonts-inter_*.deb .",
        ]);
        shell
    });
    let folder = unpacked.context(
        "run `apt-get update`, or set GLASSRAFT_INTER to a folder with Inter's OTF files",
    )?;
    Ok(folder.join("usr/share/fonts/opentype/inter"))
}
