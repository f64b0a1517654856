//! A file for each language with what the search can find in it, which the app loads when the search first opens.

use std::fs;
use std::path::Path;

use anyhow::Result;

use crate::files::rename_by_content;

/// Writes the files into the app's folder. Returns the page with an element for each.
pub(crate) fn add(html: &str, base: &str, folder: &Path) -> Result<String> {
    let mut elements = String::new();
    for (tag, json) in glassraft_corpus::files()? {
        let file = format!("search-{tag}.json");
        fs::write(folder.join(&file), json)?;
        let hashed = rename_by_content(folder, &file)?;
        elements += &format!(
            r#"<meta name="glassraft-search" lang="{tag}" data-index="{base}{hashed}" />"#
        );
    }
    Ok(html.replacen("</head>", &(elements + "</head>"), 1))
}
