//! The language of the app, and the messages in it. A message that the language lacks is shown in English.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;

use fluent_bundle::FluentArgs;
use glassraft_languages::{ENGLISH, Language};

use crate::voice::Voice;

use super::argument::Argument;
use super::bundle::Bundle;
use super::lines::without_stray_blanks;
use super::markup;
use super::phrase::{Phrase, Piece};

/// A Fluent file.
pub(super) struct File {
    /// The file's path in the folder of a language, without the extension.
    pub(super) name: &'static str,
    pub(super) english: &'static str,
}

/// The tag of a language, and the name of a file.
type FileKey = (&'static str, &'static str);

// Nothing here is ever dropped: a page has each language and each text at most once.
thread_local! {
    static CHOSEN: Cell<&'static str> = const { Cell::new(ENGLISH) };
    static LOADED: RefCell<Vec<&'static Language>> = RefCell::default();
    /// The parsed files. Each is parsed when the app first needs it.
    static BUNDLES: RefCell<HashMap<FileKey, Rc<Bundle>>> = RefCell::default();
    /// The messages without arguments.
    static FIXED: RefCell<HashMap<(FileKey, &'static str), &'static str>> = RefCell::default();
}

/// The tag of the language in which texts are made.
pub fn language() -> &'static str {
    CHOSEN.get()
}

/// Makes all further texts in a language that [`loaded_language`] has returned.
pub fn set_language(tag: &'static str) {
    CHOSEN.set(tag);
}

/// Returns the tag if the app has the texts of this language.
pub fn loaded_language(tag: &str) -> Option<&'static str> {
    let own = (tag == ENGLISH).then_some(ENGLISH);
    own.or_else(|| loaded(tag).map(|language| language.tag.as_str()))
}

/// Keeps the texts of a language. Returns its tag.
pub fn add_language(language: Language) -> &'static str {
    loaded_language(&language.tag).unwrap_or_else(|| {
        let kept: &'static Language = Box::leak(Box::new(language));
        LOADED.with_borrow_mut(|all| all.push(kept));
        &kept.tag
    })
}

fn loaded(tag: &str) -> Option<&'static Language> {
    LOADED.with_borrow(|all| all.iter().copied().find(|language| language.tag == tag))
}

/// English texts with their translations, by the path of their document: `scenes/an-election`, or `core`.
pub(super) fn po_texts(path: &str) -> Option<&'static BTreeMap<String, String>> {
    loaded(language())?.po_files.get(path)
}

/// Whether the language has no blanks between its words.
fn lacks_blanks() -> bool {
    ["ja", "zh"].iter().any(|tag| language().starts_with(tag))
}

/// The file in which a voice has a message.
pub(super) fn voiced(
    voice: Voice,
    technical: &'static File,
    library: &'static File,
) -> &'static File {
    match voice {
        Voice::Technical => technical,
        Voice::Library => library,
    }
}

/// A message without arguments.
pub(super) fn fixed(file: &File, id: &'static str) -> &'static str {
    let key = ((language(), file.name), id);
    let known = FIXED.with_borrow(|fixed| fixed.get(&key).copied());
    known.unwrap_or_else(|| {
        let text: &'static str = filled(file, id, []).text().leak();
        FIXED.with_borrow_mut(|fixed| fixed.insert(key, text));
        text
    })
}

/// A message with its arguments.
pub(super) fn filled<const N: usize>(
    file: &File,
    id: &'static str,
    arguments: [(&'static str, Argument); N],
) -> Phrase {
    format(file, id, &arguments.into_iter().collect())
}

fn format(file: &File, id: &str, arguments: &FluentArgs<'_>) -> Phrase {
    let told_in = |tag| bundle(tag, file).format(id, arguments);
    let marked = told_in(language()).or_else(|_| told_in(ENGLISH));
    // The fallback to English is not expected to fail, because a test formats every English message.
    let mut phrase = markup::read(&marked.unwrap_or_else(|mistake| format!("{id}: {mistake}")));
    if lacks_blanks() {
        for piece in &mut phrase.0 {
            if let Piece::Text(text) = piece {
                *text = without_stray_blanks(text);
            }
        }
    }
    phrase
}

fn bundle(tag: &'static str, file: &File) -> Rc<Bundle> {
    let parse = || match loaded(tag) {
        Some(language) => {
            let source = |name| language.messages.get(name).map_or("", String::as_str);
            Bundle::new(tag, source("shared"), source(file.name))
        }
        None => Bundle::new(ENGLISH, "", file.english),
    };
    BUNDLES.with_borrow_mut(|bundles| {
        let entry = bundles.entry((tag, file.name));
        Rc::clone(entry.or_insert_with(|| Rc::new(parse())))
    })
}
