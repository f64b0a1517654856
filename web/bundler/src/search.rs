//! A file for each language with what the search can find in it, which the app loads when the search first opens.

use std::fs;
use std::path::Path;

use anyhow::Result;

use crate::files::rename_by_content;

/// Writes the files into the app's folder. Returns the page with an element for each.
pub(crate) fn add(html: &str, base: &str, folder: &Path) -> Result<String> {
    let mut elements = String::new();
    for (tag, json) in glassraft_corpus::files()? {
        let name = file(&tag);
        fs::write(folder.join(&name), json)?;
        elements += &element(&tag, base, &rename_by_content(folder, &name)?);
    }
    Ok(html.replacen("</head>", &(elements + "</head>"), 1))
}

/// The name of a language's file, before it gets its hash.
pub(crate) fn file(tag: &str) -> String {
    format!("search-{tag}.json")
}

pub(crate) fn element(tag: &str, base: &str, name: &str) -> String {
    format!(r#"<meta name="glassraft-search" lang="{tag}" data-index="{base}{name}" />"#)
}
