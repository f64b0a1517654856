//! Gathers what the search can find from the files of the repository, for the bundler and the program's build script.
//!
//! It does not ask the core, because an installation would then compile the core a third time. Instead,
//! `cli/tests/search.rs` checks that the two agree on every lesson, pause, task, question and rule change.

mod app;
mod blocks;
mod lessons;
mod manual;
mod sources;
mod terms;

use anyhow::{Context as _, Result};
use glassraft_languages::{ENGLISH, Language};
use glassraft_search::{Corpus, Entry, Kind};

pub use sources::inputs;

/// The tag of each language with its [`Corpus`] as JSON.
///
/// # Errors
/// A file cannot be read, or `questions.txt` names an address that does not exist.
pub fn files() -> Result<Vec<(String, String)>> {
    let json = |language: &Language| {
        Ok((
            language.tag.clone(),
            serde_json::to_string(&corpus(language)?)?,
        ))
    };
    glassraft_languages::all()?.iter().map(json).collect()
}

fn corpus(language: &Language) -> Result<Corpus> {
    let mut entries = lessons::entries(language)?;
    entries.extend(app::entries(language)?);
    if language.tag == ENGLISH {
        entries.extend(manual::entries(&entries)?);
        add_questions(&mut entries)?;
    }
    Ok(Corpus {
        language: language.tag.clone(),
        entries,
        terms: terms::of(language),
    })
}

/// Whether a fragment names an entry. Terms share their section's address, so each goes by its first name, as in `term=Split-vote`.
fn is_called(entry: &Entry, fragment: &str) -> bool {
    match fragment.strip_prefix("term=") {
        Some(name) => entry.kind == Kind::Term && entry.names[0].replace(' ', "-") == name,
        None => entry.address.strip_prefix('#') == Some(fragment),
    }
}

/// Declares the questions of what has no file of its own.
fn add_questions(entries: &mut [Entry]) -> Result<()> {
    let file = sources::read("common/corpus/questions.txt")?;
    let lines = file.lines().filter(|line| !line.starts_with('#'));
    for (fragment, asked) in lines.filter_map(|line| line.split_once(' ')) {
        let entry = entries
            .iter_mut()
            .find(|entry| is_called(entry, fragment))
            .with_context(|| format!("questions.txt: nothing has the address #{fragment}"))?;
        entry.questions.extend(blocks::questions(asked));
    }
    Ok(())
}
