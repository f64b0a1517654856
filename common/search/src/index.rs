//! The index of English and one other language, and the list of results.

use std::collections::BTreeMap;

use crate::entry::{Corpus, Entry, Hit, Kind};
use crate::language::Language;
use crate::passages::{Field, Passages};
use crate::query::Reader;
use crate::rank::{Ranked, rank};
use crate::rewordings::{Rewording, rewordings};
use crate::synonyms::{Synonym, phrases};
use crate::vocabulary::Vocabulary;

/// The most results of one search.
pub const MAX_RESULTS: usize = 10;

/// The maximum length of a result's line. A longer one is cut, after a sentence if possible.
const MAX_LINE_CHARACTERS: usize = 200;

pub struct Index {
    entries: Vec<Entry>,
    /// The translated entries, by the positions of their originals in `entries`.
    translations: BTreeMap<usize, Entry>,
    /// English, and then the language of the translations.
    languages: Vec<Language>,
    passages: Passages,
    vocabulary: Vocabulary,
    synonyms: Vec<Synonym>,
    rewordings: Vec<Rewording>,
}

impl Index {
    /// Indexes the English [`Corpus`], and that of the user's language if it is another.
    ///
    /// # Errors
    /// A text is not the JSON of a corpus.
    pub fn from_json(english: &str, translated: Option<&str>) -> Result<Self, String> {
        let read = |json| serde_json::from_str::<Corpus>(json).map_err(|error| error.to_string());
        let original = read(english)?;
        let mut index = Self {
            entries: original.entries,
            translations: BTreeMap::new(),
            languages: Vec::new(),
            passages: Passages::default(),
            vocabulary: Vocabulary::default(),
            synonyms: Vec::new(),
            rewordings: Vec::new(),
        };
        let language = Language::new(&original.language);
        index.passages.add(
            index.entries.iter().enumerate(),
            &language,
            &mut index.vocabulary,
        );
        index.rewordings = rewordings(&language, &mut index.vocabulary);
        index.add_language(language, &[]);
        if let Some(json) = translated {
            index.add_translation(read(json)?);
        }
        Ok(index)
    }

    fn add_translation(&mut self, corpus: Corpus) {
        for entry in corpus.entries {
            let original = self
                .entries
                .iter()
                .position(|it| it.address == entry.address);
            self.translations.extend(original.map(|at| (at, entry)));
        }
        let language = Language::new(&corpus.language);
        let numbered = self.translations.iter().map(|(at, entry)| (*at, entry));
        self.passages.add(numbered, &language, &mut self.vocabulary);
        self.add_language(language, &corpus.terms);
    }

    fn add_language(&mut self, language: Language, terms: &[(String, String)]) {
        let english = self.languages.first().unwrap_or(&language);
        let mut all: Vec<(&str, &str)> = phrases(&language.tag);
        all.extend(
            terms
                .iter()
                .map(|(own, original)| (own.as_str(), original.as_str())),
        );
        for (typed, meant) in all {
            self.synonyms.push(Synonym::new(
                (typed, &language),
                (meant, english),
                &mut self.vocabulary,
            ));
        }
        self.languages.push(language);
    }

    /// The results, best first, or none if nothing fits. The last word may be unfinished.
    pub fn search(&self, query: &str) -> Vec<Hit> {
        let reader = Reader {
            languages: &self.languages,
            vocabulary: &self.vocabulary,
            synonyms: &self.synonyms,
            rewordings: &self.rewordings,
            passages: &self.passages,
        };
        let ranked = rank(
            &reader.concepts(query),
            &self.passages,
            &self.entries,
            &self.languages[0],
        );
        let mut counts = BTreeMap::new();
        let varied = ranked.iter().filter(|found| {
            let (name, most) = group(&self.entries[found.entry]);
            let count = counts.entry(name).or_insert(0);
            *count += 1;
            *count <= most
        });
        let mut distinct = Vec::<&Ranked>::new();
        let mut repeated = Vec::new();
        for found in varied.take(MAX_RESULTS) {
            let entry = &self.entries[found.entry];
            if distinct
                .iter()
                .any(|earlier| define_the_same(&self.entries[earlier.entry], entry))
            {
                repeated.push(found);
            } else {
                distinct.push(found);
            }
        }
        distinct
            .into_iter()
            .chain(repeated)
            .map(|found| self.hit(found))
            .collect()
    }

    fn hit(&self, found: &Ranked) -> Hit {
        let translation = self.translations.get(&found.entry);
        let entry = translation.unwrap_or(&self.entries[found.entry]);
        let fitting = match found.field {
            // A definition or a description is short enough to be the answer itself.
            Field::Question(at) if entry.kind != Kind::Term && !entry.is_on_screen() => {
                entry.questions.get(at)
            }
            // The paragraphs of a lesson lack the names of its nodes until it is played.
            Field::Paragraph(at) if entry.kind == Kind::Manual => entry.paragraphs.get(at),
            _ => None,
        };
        Hit {
            kind: entry.kind,
            title: entry.title.clone(),
            place: entry.place.clone(),
            line: shortened(fitting.unwrap_or(&entry.line)),
            address: entry.address.clone(),
            is_partial: found.is_partial,
            language: self.languages[usize::from(translation.is_some())]
                .tag
                .clone(),
        }
    }
}

/// What an entry shares with similar ones, and how many of these a list may have.
fn group(entry: &Entry) -> (&str, usize) {
    let before = |sign| entry.address.split(sign).next().unwrap_or_default();
    match entry.kind {
        Kind::Lesson => (before('&'), 1),
        Kind::Manual => (before('#'), 2),
        Kind::WhatIf | Kind::Task => (entry.kind.name(), 2),
        kind => (kind.name(), 4),
    }
}

/// Whether two entries are a term of the glossary and its mark, which repeats the definition.
fn define_the_same(one: &Entry, other: &Entry) -> bool {
    match (one.kind, other.kind) {
        (Kind::Term, Kind::Mark) => one
            .names
            .iter()
            .any(|name| name.trim().eq_ignore_ascii_case(&other.title)),
        (Kind::Mark, Kind::Term) => define_the_same(other, one),
        _ => false,
    }
}

fn shortened(line: &str) -> String {
    let Some((end, _)) = line.char_indices().nth(MAX_LINE_CHARACTERS) else {
        return line.to_owned();
    };
    let start = &line[..end];
    match start.rfind(". ").filter(|stop| *stop > end / 3) {
        Some(stop) => start[..=stop].to_owned(),
        None => format!(
            "{} …",
            start.rsplit_once(' ').map_or(start, |(whole, _)| whole)
        ),
    }
}
