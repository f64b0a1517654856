//! The passages of all entries, and in which of them each term occurs. A *term* is a stem or a pair of stems.

use std::collections::HashMap;

use bm25::{EmbedderBuilder, TokenEmbedder, Tokenizer};

use crate::entry::{Entry, Kind};
use crate::language::Language;
use crate::vocabulary::Vocabulary;
use crate::words::{pair, words};

/// The part of its entry that a passage is. The numbers are positions in the entry's lists.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Field {
    /// The title, the place and a lesson's takeaway, which say what the other passages are about.
    Context,
    Name,
    Question(usize),
    Paragraph(usize),
}

impl Field {
    pub(crate) fn is_label(self) -> bool {
        matches!(self, Self::Name | Self::Question(_))
    }
}

pub(crate) struct Passage {
    pub(crate) entry: usize,
    pub(crate) field: Field,
    /// The number of the passage's words that name a subject.
    pub(crate) subjects: usize,
    /// The number of the passage's words that name a subject or are vague.
    pub(crate) words: usize,
    /// Whether the passage is worded as a question, as some headings are.
    pub(crate) asks: bool,
}

#[derive(Default)]
pub(crate) struct Passages {
    pub(crate) all: Vec<Passage>,
    /// The passages with each term in ascending order, and the term's weight in each.
    postings: HashMap<String, Vec<(usize, f32)>>,
}

/// Hands terms to `bm25`, one on each line, and gets them back unhashed.
#[derive(Default)]
struct Terms;

impl Tokenizer for Terms {
    fn tokenize(&self, text: &str) -> Vec<String> {
        text.lines().map(str::to_owned).collect()
    }
}

impl TokenEmbedder for Terms {
    type EmbeddingSpace = String;

    fn embed(term: &str) -> String {
        term.to_owned()
    }
}

impl Passages {
    /// Adds the entries of a language. A translation has the number of its original.
    pub(crate) fn add<'a>(
        &mut self,
        entries: impl Iterator<Item = (usize, &'a Entry)>,
        language: &Language,
        vocabulary: &mut Vocabulary,
    ) {
        let mut known = HashMap::new();
        for (entry, texts) in entries {
            let takeaway = if texts.kind == Kind::Lesson {
                &texts.line
            } else {
                ""
            };
            let context = format!("{} {} {takeaway}", texts.title, texts.place);
            let fields = [(Field::Context, &context)]
                .into_iter()
                .chain(texts.names.iter().map(|name| (Field::Name, name)))
                .chain((0..).map(Field::Question).zip(&texts.questions))
                .chain((0..).map(Field::Paragraph).zip(&texts.paragraphs));
            for (field, text) in fields {
                let mut stems = Vec::new();
                for word in words(&language.without_ignored_han(text)) {
                    let stem = known.entry(word).or_insert_with_key(|new| {
                        (!language.ignores(new)).then(|| vocabulary.learn(new, language))
                    });
                    stems.extend(stem.clone());
                }
                let subjects = stems.iter().filter(|stem| !language.is_vague(stem)).count();
                self.push(
                    Passage {
                        entry,
                        field,
                        subjects,
                        words: stems.len(),
                        asks: text.ends_with(['?', '？']),
                    },
                    &stems,
                );
            }
        }
    }

    fn push(&mut self, passage: Passage, stems: &[String]) {
        // The usual number of terms, and how much a repetition counts.
        let (length, saturation) = match passage.field {
            Field::Paragraph(_) => (50.0, 0.8),
            _ => (12.0, 0.2),
        };
        let weights = EmbedderBuilder::<Terms, Terms>::with_avgdl(length)
            .k1(saturation)
            .b(0.4)
            .build();
        let pairs = stems.windows(2).map(|two| pair(&two[0], &two[1]));
        let terms: Vec<_> = stems.iter().cloned().chain(pairs).collect();
        let number = self.all.len();
        for term in weights.embed(&terms.join("\n")).0 {
            let found = self.postings.entry(term.index).or_default();
            if found.last().is_none_or(|(last, _)| *last != number) {
                found.push((number, term.value));
            }
        }
        self.all.push(passage);
    }

    pub(crate) fn with(&self, term: &str) -> &[(usize, f32)] {
        self.postings.get(term).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn has(&self, term: &str) -> bool {
        self.postings.contains_key(term)
    }
}
