//! The messages of which a caption consists, each with its id and its arguments.
//!
//! The app knows nothing of this. The tests give it a language of their own, which is English with marks around every message.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::sync::LazyLock;

use glassraft_languages::{ENGLISH, Language, folder};
use regex::Regex;

use crate::texts::{add_language, language, loaded_language, set_language};

/// A marked message is `OPEN id NEXT name=value NEXT … NEXT text CLOSE`, in which values and the text may contain further messages.
const OPEN: char = '\u{e010}';
const NEXT: char = '\u{e011}';
const CLOSE: char = '\u{e012}';

/// Any tag with the plural rules of English will do.
const TAG: &str = "en-GB";

/// A message, or else a text outside of all messages, which has no id.
#[derive(Debug, Default)]
pub(super) struct Message {
    /// The file and the id, such as `phases/copies`.
    pub(super) id: String,
    pub(super) text: String,
    /// The arguments. One that is a message itself has its id and its arguments.
    arguments: BTreeMap<String, Message>,
}

impl Message {
    /// The text of an argument, or of an argument's argument such as `message.from`.
    pub(super) fn argument(&self, path: &str) -> Option<&str> {
        Some(&self.nested(path)?.text)
    }

    /// The argument with this name or path, as a message.
    pub(super) fn nested(&self, path: &str) -> Option<&Self> {
        path.split('.')
            .try_fold(self, |outer, name| outer.arguments.get(name))
    }

    /// All arguments, as messages.
    pub(super) fn all_nested(&self) -> impl Iterator<Item = &Self> {
        self.arguments.values()
    }
}

/// Calls `tell` while all texts are marked.
pub(super) fn with_marks<T>(tell: impl FnOnce() -> T) -> T {
    in_language(
        loaded_language(TAG).unwrap_or_else(|| add_language(MARKED.clone())),
        tell,
    )
}

/// Calls `tell` while texts are in plain English.
pub(super) fn without_marks<T>(tell: impl FnOnce() -> T) -> T {
    in_language(ENGLISH, tell)
}

fn in_language<T>(tag: &'static str, tell: impl FnOnce() -> T) -> T {
    let before = language();
    set_language(tag);
    let told = tell();
    set_language(before);
    told
}

/// The messages of a marked text, in their order and without the blanks between them.
pub(super) fn messages(marked: &str) -> Vec<Message> {
    let mut all = parts(marked);
    all.retain(|part| !part.id.is_empty() || !part.text.trim().is_empty());
    all
}

/// A marked text as the reader sees it.
pub(super) fn plain(marked: &str) -> String {
    parts(marked).into_iter().map(|part| part.text).collect()
}

/// Whether there is an English message with this id.
pub(super) fn exists(id: &str) -> bool {
    let (file, _) = id.rsplit_once('/').unwrap_or_default();
    MARKED
        .messages
        .get(file)
        .is_some_and(|source| source.contains(&format!("{OPEN}{id}{NEXT}")))
}

fn parts(mut marked: &str) -> Vec<Message> {
    let mut all = Vec::new();
    while !marked.is_empty() {
        let (part, rest) = match marked.strip_prefix(OPEN) {
            Some(inside) => read_message(inside),
            None => {
                let (text, rest) = marked.split_at(marked.find(OPEN).unwrap_or(marked.len()));
                (
                    Message {
                        text: text.to_owned(),
                        ..Message::default()
                    },
                    rest,
                )
            }
        };
        all.push(part);
        marked = rest;
    }
    all
}

/// Reads the message that has just been opened, and returns what follows it.
fn read_message(inside: &str) -> (Message, &str) {
    let mut fields = Vec::new();
    let mut start = 0;
    let mut depth = 0;
    for (place, sign) in inside.char_indices() {
        match sign {
            OPEN => depth += 1,
            CLOSE if depth > 0 => depth -= 1,
            NEXT if depth == 0 => {
                fields.push(&inside[start..place]);
                start = place + NEXT.len_utf8();
            }
            CLOSE => {
                let message = Message {
                    id: fields[0].to_owned(),
                    text: plain(&inside[start..place]),
                    arguments: fields[1..].iter().copied().map(read_argument).collect(),
                };
                return (message, &inside[place + CLOSE.len_utf8()..]);
            }
            _ => {}
        }
    }
    panic!("a message has been cut off: {inside}");
}

fn read_argument(field: &str) -> (String, Message) {
    let (name, value) = field.split_once('=').expect("an argument has a name");
    let message = match <[Message; 1]>::try_from(parts(value)) {
        Ok([only]) => only,
        Err(_) => Message {
            text: plain(value),
            ..Message::default()
        },
    };
    (name.to_owned(), message)
}

/// English with marks.
static MARKED: LazyLock<Language> = LazyLock::new(|| {
    let english = folder().join(ENGLISH);
    let mut messages = BTreeMap::new();
    for voice in ["", "library/"] {
        for entry in fs::read_dir(english.join(voice)).unwrap() {
            let path = entry.unwrap().path();
            let file = format!("{voice}{}", path.file_stem().unwrap().display());
            if path.extension().is_some_and(|ending| ending == "ftl") && file != "shared" {
                let technical =
                    fs::read_to_string(english.join(path.file_name().unwrap())).unwrap();
                let source = mark(&file, &fs::read_to_string(&path).unwrap(), &technical);
                messages.insert(file, source);
            }
        }
    }
    Language {
        tag: TAG.to_owned(),
        messages,
        ..Language::default()
    }
});

/// Marks each message of a Fluent file. A message of the library also gets the arguments that it has in the `technical` voice.
fn mark(file: &str, source: &str, technical: &str) -> String {
    static MESSAGE: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"(?m)^([a-z][\w-]*) =\s*(.*(?:\n+[ }].*)*)").unwrap());
    static ARGUMENT: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\$([a-z][\w-]*)").unwrap());
    let split = |text| {
        MESSAGE
            .captures_iter(text)
            .map(|found| found.extract::<2>().1)
    };
    let in_technical_voice = BTreeMap::from_iter(split(technical).map(|[id, text]| (id, text)));
    let mut marked = String::new();
    for [id, text] in split(source).filter(|[id, _]| *id != "sentence-gap") {
        let both = [text, in_technical_voice[id]];
        let used = both.iter().flat_map(|each| ARGUMENT.captures_iter(each));
        write!(marked, "{id} = {OPEN}{file}/{id}{NEXT}").unwrap();
        for name in BTreeSet::from_iter(used.map(|found| found.extract::<1>().1[0])) {
            write!(marked, "{name}={{ ${name} }}{NEXT}").unwrap();
        }
        writeln!(marked, "{text}{CLOSE}").unwrap();
    }
    marked
}
