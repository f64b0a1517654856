//! A file for each language, which the app loads when that language is wanted.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use glassraft_languages::{ENGLISH, Language, lesson_on_disk};

use crate::files::rename_by_content;

/// Writes the files into the app's folder. Returns the page with an element for each language.
pub(crate) fn add(html: &str, base: &str, folder: &Path) -> Result<String> {
    let (head, body) = html.split_once("</head>").context("no </head>")?;
    let mut elements = String::new();
    for language in glassraft_languages::all()? {
        elements += &format!("  <meta {} />\n  ", attributes(&language, base, folder)?);
    }
    Ok(format!("{head}{elements}</head>{body}"))
}

fn attributes(language: &Language, base: &str, folder: &Path) -> Result<String> {
    let tag = &language.tag;
    let words = language.plain_messages("shared");
    let word = |id| {
        let text = words.get(id)?;
        Some(text.replace('&', "&amp;").replace('"', "&quot;"))
    };
    let name = word("language-name").unwrap_or_else(|| tag.clone());
    let mut all = format!(r#"name="glassraft-language" lang="{tag}" content="{name}""#);
    if let Some(starting) = word("starting") {
        all += &format!(r#" data-starting="{starting}""#);
    }
    if tag != ENGLISH {
        let file = format!("texts-{tag}.json");
        let short = language.clone().with_places(lesson_on_disk).with_digests();
        fs::write(folder.join(&file), serde_json::to_string(&short)?)?;
        let hashed = rename_by_content(folder, &file)?;
        all += &format!(r#" data-texts="{base}{hashed}""#);
    }
    Ok(all)
}
