//! The whole app in one file, which opens without a server.
//!
//! It is `index.html` with each file as a `data:` address in the place of its name.

use anyhow::{Context as _, Result, bail};
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;

use crate::files::INDEX;
use crate::gzip::compress;

/// The name of the file that holds the whole app.
pub const NAME: &str = "glassraft.html";

/// The element which tells the app that it can link to the manual. The app in one file travels without it.
pub const MANUAL_ELEMENT: &str = r#"<meta name="glassraft-manual" content="manual/" />"#;

/// Puts the app's files into its page. `read` returns each by its name.
pub fn make(read: impl Fn(&str) -> Option<Vec<u8>>) -> Result<String> {
    let content = |name: &str| read(name).with_context(|| format!("the app has no file {name}"));
    let html = String::from_utf8(content(INDEX)?)?.replacen(MANUAL_ELEMENT, "", 1);
    let mut parts = html.split("\"./");
    let mut whole = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once('"').context("an address without an end")?;
        whole.push('"');
        whole.push_str(&address(name, content(name)?)?);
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
        // Compressed, these files have a third of their size. start.js unpacks them.
        "wasm" | "json" => ("application/gzip", compress(&content)),
        _ => bail!("{name} has no known type"),
    };
    Ok(format!(
        "data:{kind};base64,{}",
        BASE64_STANDARD.encode(content)
    ))
}
