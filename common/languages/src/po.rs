//! The PO files with the texts of lessons, tasks, lectures and the core.
//!
//! A language has one file for each of these kinds. Because equal English texts can need different translations, the
//! `msgctxt` of an entry names its lesson, task or lecture.

use std::collections::BTreeMap;

use anyhow::{Result, bail};

/// The only kind of PO file whose entries have no context.
const CORE: &str = "core";

/// The translations in the file of a kind, by the path of their document and their English text. As in gettext, one
/// that is empty or marked `fuzzy` is left out.
pub(crate) fn translations(
    kind: &str,
    source: &str,
) -> Result<BTreeMap<String, BTreeMap<String, String>>> {
    check_lines(source)?;
    let catalog = polib::po_file::parse_from_reader(source.as_bytes())?;
    let mut documents = BTreeMap::<String, BTreeMap<String, String>>::new();
    for message in catalog.messages() {
        let english = message.msgid();
        let path = match message.msgctxt() {
            Some(name) => format!("{kind}/{name}"),
            None if kind == CORE => CORE.to_owned(),
            None => bail!("{english:?} needs a msgctxt that names its file in docs/{kind}/"),
        };
        if message.is_translated() && !message.is_fuzzy() {
            let texts = documents.entry(path).or_default();
            texts.insert(english.to_owned(), message.msgstr()?.to_owned());
        }
    }
    Ok(documents)
}

/// Finds the mistakes of editing by hand. `polib` reports no line, cuts off the last byte of a text whose closing quote
/// is missing, and joins entries that no empty line separates.
fn check_lines(source: &str) -> Result<()> {
    let mut context = None;
    let mut has_translation = false;
    for (number, line) in (1_usize..).zip(source.lines()) {
        let (keyword, text) = line.split_at(line.find('"').unwrap_or(line.len()));
        if line.is_empty() {
            context = None;
            has_translation = false;
        } else if keyword == "msgctxt " {
            context = Some(text.trim_matches('"'));
        }
        let mistake = if line.is_empty() || line.starts_with('#') {
            continue;
        } else if !["msgctxt ", "msgid ", "msgstr ", ""].contains(&keyword) {
            "expected an empty line, or msgctxt, msgid or msgstr with a text in quotes"
        } else if !is_quoted(text) {
            r#"the line must end with its closing quote; inside the text, write \" for " and \\ for \"#
        } else if has_translation && !keyword.is_empty() {
            "an empty line must separate two entries"
        } else {
            has_translation |= keyword == "msgstr ";
            continue;
        };
        match context {
            Some(name) => bail!("line {number}, in {name}: {mistake}"),
            None => bail!("line {number}: {mistake}"),
        }
    }
    Ok(())
}

fn is_quoted(text: &str) -> bool {
    let mut signs = text.strip_prefix('"').unwrap_or_default().bytes();
    while let Some(sign) = signs.next() {
        if sign == b'"' {
            return signs.next().is_none();
        }
        if sign == b'\\' && !matches!(signs.next(), Some(b'"' | b'\\' | b'n' | b'r' | b't')) {
            return false;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The file in which these entries begin in line 4.
    fn file(entries: &str) -> String {
        format!("msgid \"\"\nmsgstr \"Language: de\\n\"\n\n{entries}\n")
    }

    #[test]
    fn only_finished_translations_count() {
        let entries = r#"msgid "It says \"OK\""
msgstr "Er sagt "
"„OK“"

#, fuzzy
msgid "A crash"
msgstr "Eine Pause"

msgid "A vote"
msgstr """#;
        let only = ("It says \"OK\"".to_owned(), "Er sagt „OK“".to_owned());
        let read = translations(CORE, &file(entries)).unwrap();
        assert_eq!(read[CORE], [only].into());
    }

    #[test]
    fn equal_texts_keep_the_translations_of_their_lessons() {
        let entries = r#"msgctxt "one"
msgid "A vote"
msgstr "Eine Stimme"

msgctxt "two"
msgid "A vote"
msgstr "Eine Wahl""#;
        let read = translations("scenes", &file(entries)).unwrap();
        assert_eq!(read["scenes/one"]["A vote"], "Eine Stimme");
        assert_eq!(read["scenes/two"]["A vote"], "Eine Wahl");
    }

    #[test]
    fn a_text_of_a_lesson_needs_a_context() {
        let error = translations("scenes", &file("msgid \"A\"\nmsgstr \"B\"")).unwrap_err();
        assert!(error.to_string().starts_with("\"A\" needs a msgctxt"));
    }

    #[test]
    fn a_mistake_is_reported_with_its_line_and_its_lesson() {
        for (ending, line) in [
            ("msgstr \"Menü", 6),
            ("msgstr \"a \"b\"\"", 6),
            ("msgstr \"a\\q\"", 6),
            ("msgstr ", 6),
            ("msgtsr \"a\"", 6),
            ("msgstr \"a\"\nmsgid \"B\"", 7),
        ] {
            let source = file(&format!("msgctxt \"one\"\nmsgid \"A\"\n{ending}"));
            let error = translations("scenes", &source).unwrap_err().to_string();
            let place = format!("line {line}, in one: ");
            assert!(error.starts_with(&place), "{ending}: {error}");
        }
    }
}
