//! The size of the download.

use anyhow::{Context, Result, ensure};
use glassraft_hosting::gzip::compress;
use std::fs;
use std::path::{Path, PathBuf};

/// The largest download of a visitor in English: all files of the app, compressed with gzip. At 10 Mbit/s, it takes
/// 4.8 seconds.
const MAX_GZIP_BYTES: usize = 6_000_000;

/// How the names of the files begin that are loaded only to open hand-ins or the trace of a lab, to search, or for a translation.
const ON_DEMAND: [&str; 3] = ["documents", "search", "texts-"];

/// The app in one file, which a visitor does not load.
const ONE_FILE: &str = "glassraft.html";

/// Prints the sizes of all files that a visitor loads. Fails if they are too large together.
pub(crate) fn report(folder: &Path) -> Result<()> {
    let mut bytes_total = 0;
    let mut gzip_total = 0;
    println!("  {:>10} {:>10}", "bytes", "gzip");
    for file in files(folder)? {
        let content = fs::read(&file)?;
        let bytes = content.len();
        let gzip = compress(&content).len();
        let name = file.strip_prefix(folder)?.display();
        println!("  {bytes:>10} {gzip:>10}  {name}");
        if !ON_DEMAND.iter().any(|it| name.to_string().starts_with(it)) {
            bytes_total += bytes;
            gzip_total += gzip;
        }
    }
    println!("  {bytes_total:>10} {gzip_total:>10}  total in English (at most {MAX_GZIP_BYTES})");
    check(gzip_total)
}

fn check(gzip: usize) -> Result<()> {
    ensure!(
        gzip <= MAX_GZIP_BYTES,
        "the app is {gzip} bytes when gzipped, which exceeds the limit of {MAX_GZIP_BYTES}"
    );
    Ok(())
}

fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    let entries =
        fs::read_dir(folder).with_context(|| format!("cannot read {}", folder.display()))?;
    for entry in entries {
        let path = entry?.path();
        if path.is_file() && !path.ends_with(ONE_FILE) {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_that_is_too_large_is_an_error() {
        assert!(check(MAX_GZIP_BYTES).is_ok());
        assert!(check(MAX_GZIP_BYTES + 1).is_err());
    }
}
