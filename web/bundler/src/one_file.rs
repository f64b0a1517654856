//! The whole page in one file, which opens without a server.
//!
//! It is `index.html` with each file as a `data:` address in the place of its name.

use std::fs;
use std::io::Write as _;
use std::path::Path;

use anyhow::{Context as _, Result, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;

/// Puts the files of a folder into the page that names them with this base.
pub(crate) fn make(html: &str, base: &str, folder: &Path) -> Result<String> {
    let begin = format!("\"{base}");
    let mut parts = html.split(&begin);
    let mut whole = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once('"').context("an address without an end")?;
        let content = fs::read(folder.join(name)).with_context(|| format!("reading {name}"))?;
        whole.push('"');
        whole.push_str(&address(name, content)?);
        whole.push('"');
        whole.push_str(rest);
    }
    // The page's security policy allows its own files, and now these are inside.
    Ok(whole.replace("'self'", "data:"))
}

fn address(name: &str, content: Vec<u8>) -> Result<String> {
    let (kind, content) = match name.rsplit_once('.').unwrap_or_default().1 {
        "css" => ("text/css", content),
        "js" => ("text/javascript", content),
        "svg" => ("image/svg+xml", content),
        // A third of the size. start.js unpacks them.
        "wasm" | "json" => ("application/gzip", compress(&content)?),
        _ => bail!("{name} has no known type"),
    };
    Ok(format!(
        "data:{kind};base64,{}",
        BASE64_STANDARD.encode(content)
    ))
}

fn compress(content: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content)?;
    Ok(encoder.finish()?)
}
