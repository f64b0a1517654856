//! Reads the translations in `web/texts/`. Each folder there is a language.
//!
//! A translation has the English text from which it was made beside it: as the comment above a Fluent message, and as
//! the `msgid` in a PO file. If the English text has changed since, the translation is *stale*,
//! and the app shows the English one.
//!
//! It quotes the text rather than a hash, so that a translator sees what has changed, and can renew it in any editor.

mod digests;
mod fluent;
mod places;
mod po;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use serde::{Deserialize, Serialize};

pub use digests::digest;

/// The tag of the language in which texts are written first. The app has it inside.
pub const ENGLISH: &str = "en";

/// The texts of a language, as the app loads them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Language {
    /// The language's BCP 47 tag, which is also the name of its folder: `pt-BR`.
    pub tag: String,
    /// The Fluent files without stale messages, by their paths without ending: `library/log`.
    pub messages: BTreeMap<String, String>,
    /// What the PO files contain: English texts with their translations, by the path of their document in `docs/`, such as
    /// `scenes/an-election`, or under `core`. The app looks up its current texts, and so never finds a stale one.
    pub po_files: BTreeMap<String, BTreeMap<String, String>>,
}

/// The folder with all languages.
#[must_use]
pub fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../web/texts")
}

/// The English lesson, task or lecture with this path in `docs/`, as it is on disk.
#[must_use]
pub fn lesson_on_disk(path: &str) -> Option<String> {
    read(&folder().join(format!("../../docs/{path}.md"))).ok()
}

/// Where a translator finds the texts of a key of [`Language::po_files`]: `de/scenes.po: an-election`, or `de/core.po`.
#[must_use]
pub fn po_section(tag: &str, path: &str) -> String {
    match path.split_once('/') {
        Some((kind, name)) => format!("{tag}/{kind}.po: {name}"),
        None => format!("{tag}/{path}.po"),
    }
}

/// All languages, in the order of their tags.
///
/// # Errors
/// A file cannot be read, or has a mistake of syntax.
pub fn all() -> Result<Vec<Language>> {
    let folders = entries(&folder())?.into_iter().filter(|path| path.is_dir());
    folders.map(|path| Language::read(&path)).collect()
}

impl Language {
    fn read(own: &Path) -> Result<Self> {
        let tag = own.file_name().unwrap_or_default().to_string_lossy();
        let mut language = Self {
            tag: tag.into_owned(),
            ..Self::default()
        };
        let english = folder().join(ENGLISH);
        for (name, path) in files(own, "ftl")? {
            let original = english.join(format!("{name}.ftl"));
            let source = read(&path)?;
            let fresh = if language.tag == ENGLISH {
                source
            } else if original.exists() {
                fluent::fresh(&source, &read(&original)?).with_context(|| shown(&path))?
            } else {
                continue;
            };
            language.messages.insert(name, fresh);
        }
        for (kind, path) in files(own, "po")? {
            let documents = po::translations(&kind, &read(&path)?).with_context(|| shown(&path))?;
            language.po_files.extend(documents);
        }
        Ok(language)
    }

    /// The messages of a file for a script, which knows no Fluent. An argument stands as `{name}`.
    #[must_use]
    pub fn plain_messages(&self, file: &str) -> BTreeMap<String, String> {
        fluent::plain(self.messages.get(file).map_or("", String::as_str))
    }
}

fn shown(path: &Path) -> String {
    let inside = path.strip_prefix(folder()).unwrap_or(path);
    format!("web/texts/{}", inside.display())
}

/// A text file, without the mark with which some editors begin it.
fn read(path: &Path) -> Result<String> {
    let text = fs::read_to_string(path).with_context(|| shown(path))?;
    Ok(text.trim_start_matches('\u{feff}').replace("\r\n", "\n"))
}

fn entries(folder: &Path) -> Result<Vec<PathBuf>> {
    glassraft_sources::entries(folder).with_context(|| shown(folder))
}

/// The files with an ending in a folder and below it, each with its path from there, without the ending.
fn files(folder: &Path, ending: &str) -> Result<Vec<(String, PathBuf)>> {
    let mut found = Vec::new();
    for path in entries(folder)? {
        let stem = path.file_stem().unwrap_or_default().to_string_lossy();
        if path.is_dir() {
            let below = files(&path, ending)?.into_iter();
            found.extend(below.map(|(name, file)| (format!("{stem}/{name}"), file)));
        } else if path.extension().is_some_and(|own| own == ending) {
            found.push((stem.into_owned(), path));
        }
    }
    Ok(found)
}
