//! Works out what each word of a query may stand for.

use std::collections::{BTreeMap, BTreeSet};

use unicode_normalization::UnicodeNormalization as _;

use crate::language::Language;
use crate::passages::Passages;
use crate::rewordings::Rewording;
use crate::synonyms::Synonym;
use crate::vocabulary::{Vocabulary, is_mistyped};
use crate::words::{Script, folded, pair, words};

/// The maximum length of a query. The rest of a longer one is not read.
const MAX_QUERY_CHARACTERS: usize = 600;

/// How likely a term is meant, if it is not the typed word itself.
const SYNONYM: f32 = 0.8;
const CORRECTION: f32 = 0.8;
const COMPLETION: f32 = 0.9;
const PART: f32 = 0.55;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Role {
    /// A word that says what the query is about, so a result should have it.
    Subject,
    /// A word such as "why" or "happen", which only helps to order the results.
    Vague,
    /// Two neighbouring words, which only help to order the results.
    Phrase,
}

/// Something that a query asks for.
pub(crate) struct Concept {
    pub(crate) role: Role,
    /// The terms of the index that express the concept, each with a likelihood up to 1. An unknown word has none.
    pub(crate) terms: BTreeMap<String, f32>,
    /// The share of a word that the concept stands for, which is less than 1 if it takes several concepts to make the word.
    pub(crate) share: f32,
}

impl Concept {
    /// Whether the concept shows that the query is about Raft, etcd or teaching them.
    pub(crate) fn is_technical(&self, english: &Language) -> bool {
        self.likely_terms().any(|term| english.is_technical(term))
    }

    /// Whether the concept shows that the query is about something on the screen.
    pub(crate) fn is_visual(&self, english: &Language) -> bool {
        self.likely_terms().any(|term| english.is_visual(term))
    }

    fn likely_terms(&self) -> impl Iterator<Item = &String> {
        let likely = self
            .terms
            .iter()
            .filter(|(_, likelihood)| **likelihood >= SYNONYM);
        likely.map(|(term, _)| term)
    }
}

/// A word of the query.
struct Word {
    text: String,
    /// The word's stems in both languages, or those of the words that it was probably meant to be.
    stems: BTreeSet<String>,
    is_ignored: bool,
    concept: Concept,
}

/// Whoever pastes the name of a Go test, such as `TestBackup3B`, is debugging a lab rather than asking about backups.
fn without_test_names(query: &str) -> String {
    let is_name = |word: &str| {
        let rest = word
            .trim_start_matches(|sign: char| !sign.is_alphabetic())
            .strip_prefix("Test");
        rest.is_some_and(|name| name.starts_with(char::is_uppercase) && !name.starts_with("AndSet"))
    };
    let parts = query.split_inclusive(char::is_whitespace);
    parts
        .map(|word| if is_name(word) { "lab test " } else { word })
        .collect()
}

pub(crate) struct Reader<'a> {
    /// The languages of the index, of which English comes first.
    pub(crate) languages: &'a [Language],
    pub(crate) vocabulary: &'a Vocabulary,
    pub(crate) synonyms: &'a [Synonym],
    pub(crate) rewordings: &'a [Rewording],
    pub(crate) passages: &'a Passages,
}

impl Reader<'_> {
    pub(crate) fn concepts(&self, query: &str) -> Vec<Concept> {
        // gRPC wraps the errors of etcd, and what precedes the description is much the same for all.
        let message = query
            .rsplit(" desc = ")
            .find(|part| !part.is_empty())
            .unwrap_or(query);
        // A ligature counts as the letters that it stands for.
        let start: String = message.nfkc().take(MAX_QUERY_CHARACTERS).collect();
        let text = self
            .languages
            .iter()
            .fold(without_test_names(&start), |rest, language| {
                language.without_ignored_han(&rest)
            });
        let typed: Vec<_> = words(&text)
            .into_iter()
            .flat_map(|word| self.parts(word))
            .collect();
        // "Die" is an article only in a German sentence.
        let ignored_by =
            |language: &&Language| typed.iter().filter(|word| language.ignores(word)).count();
        let language = self
            .languages
            .iter()
            .max_by_key(ignored_by)
            .unwrap_or(&self.languages[0]);
        let is_open = text.ends_with(char::is_alphabetic);
        let mut read: Vec<_> = (1..)
            .zip(&typed)
            .map(|(number, word)| self.word(word, language, is_open && number == typed.len()))
            .collect();
        self.reword(&mut read);
        self.pair_han(&mut read);
        self.join(&mut read);
        self.add_synonyms(&mut read);
        read.retain(|word| !word.is_ignored);
        let phrases: Vec<_> = read
            .windows(2)
            .map(|two| self.phrase(&two[0], &two[1]))
            .collect();
        let mut concepts = Vec::<Concept>::new();
        for concept in read.into_iter().map(|word| word.concept).chain(phrases) {
            let counts = if concept.terms.is_empty() {
                concept.role == Role::Subject
            } else {
                concepts
                    .iter()
                    .all(|earlier| earlier.terms != concept.terms || earlier.share < 1.0)
            };
            concepts.extend(counts.then_some(concept));
        }
        concepts
    }

    fn stems(&self, word: &str) -> BTreeSet<String> {
        let computed = self.languages.iter().map(|language| language.stem(word));
        computed
            .chain(self.vocabulary.stems(word).cloned())
            .collect()
    }

    fn is_vague(&self, stem: &str) -> bool {
        self.languages
            .iter()
            .any(|language| language.is_vague(stem))
    }

    fn knows(&self, word: &str) -> bool {
        self.languages.iter().any(|language| language.ignores(word))
            || self.stems(word).iter().any(|stem| {
                self.passages.has(stem)
                    || self.is_vague(stem)
                    || self.synonyms.iter().any(|it| it.typed.contains(stem))
                    || self.rewordings.iter().any(|it| it.typed.contains(stem))
            })
    }

    /// Splits an unknown compound of two known words, such as "splitbrain" or "Leaderwahl".
    fn parts(&self, word: String) -> Vec<String> {
        let bare = folded(&word);
        let is_near = |known: &str| known.starts_with(&bare) || is_mistyped(&bare, known);
        if self.knows(&word) || !self.vocabulary.stems_where(is_near).is_empty() {
            return vec![word];
        }
        let is_part = |part: &str| {
            (part.len() >= 3 || part.parse::<u8>().is_ok())
                && self.stems(part).iter().any(|stem| self.passages.has(stem))
        };
        let mut splits = word.char_indices().map(|(at, _)| word.split_at(at));
        match splits.rfind(|(first, second)| first.len() >= 3 && is_part(first) && is_part(second))
        {
            Some((first, second)) => vec![first.to_owned(), second.to_owned()],
            None => vec![word],
        }
    }

    /// Interprets a word of the query. `is_open` says that the user may still be typing it.
    fn word(&self, text: &str, language: &Language, is_open: bool) -> Word {
        let bare = folded(text);
        let is_known = self.knows(text);
        let mut stems = self.stems(text);
        let mut likelihood = 1.0;
        let has_digit = text.contains(|sign: char| sign.is_ascii_digit());
        let is_found = stems.iter().any(|stem| self.passages.has(stem));
        let mut is_ignored =
            language.ignores(text) || !is_found && self.languages.iter().any(|it| it.ignores(text));
        let completions = if is_open && bare.len() > 1 {
            self.vocabulary.stems_where(|word| word.starts_with(&bare))
        } else {
            BTreeSet::new()
        };
        if !is_known && !completions.is_empty() {
            stems = completions.clone();
            likelihood = COMPLETION;
        } else if !is_known && !has_digit {
            stems = self.vocabulary.stems_where(|word| is_mistyped(&bare, word));
            likelihood = CORRECTION;
            let is_meant =
                |word: &str| is_mistyped(&bare, word) || is_open && word.starts_with(&bare);
            // The vocabulary also has the ignored words that are part of a listed phrase.
            is_ignored |=
                stems.iter().all(|stem| language.ignores(stem)) && language.ignored().any(is_meant);
        }
        let mut vagueness = stems.iter().map(|stem| self.is_vague(stem));
        let is_vague = if is_known {
            vagueness.any(|it| it)
        } else {
            !stems.is_empty() && vagueness.all(|it| it)
        };
        // A pasted message has times and identifiers, which are no reason to find nothing.
        let is_noise = has_digit && !is_known || !has_digit && text.len() == 1;
        let mut concept = Concept {
            role: if is_vague || is_noise {
                Role::Vague
            } else {
                Role::Subject
            },
            terms: BTreeMap::new(),
            share: 1.0,
        };
        self.extend(&mut concept, stems.clone(), likelihood);
        self.extend(&mut concept, completions, PART);
        // "commitIndex" also finds "commit index".
        if is_known {
            for (at, _) in text.char_indices().skip(3) {
                let english = &self.languages[0];
                self.extend(
                    &mut concept,
                    [pair(&english.stem(&text[..at]), &english.stem(&text[at..]))],
                    SYNONYM,
                );
            }
        }
        if bare.len() > 3 && (language.tag == "de" || Script::of(text) == Some(Script::Katakana)) {
            let is_compound = |word: &str| {
                word.len() > bare.len() + 3 && (word.starts_with(&bare) || word.ends_with(&bare))
            };
            self.extend(&mut concept, self.vocabulary.stems_where(is_compound), PART);
        }
        Word {
            text: text.to_owned(),
            stems,
            is_ignored,
            concept,
        }
    }

    /// Adds those of the terms that the index has.
    fn extend(
        &self,
        concept: &mut Concept,
        terms: impl IntoIterator<Item = String>,
        likelihood: f32,
    ) {
        for term in terms.into_iter().filter(|term| self.passages.has(term)) {
            let best = concept.terms.entry(term).or_default();
            *best = best.max(likelihood);
        }
    }

    fn reword(&self, read: &mut Vec<Word>) {
        let english = &self.languages[0];
        // A mistyped or unfinished word is replaced only if it can be nothing else.
        let fits = |(word, stem): (&Word, &String)| {
            word.stems.contains(stem)
                && (word.stems.len() == 1 || english.stem(&word.text) == *stem)
        };
        for Rewording { typed, meant } in self.rewordings {
            for start in (0..read.len()).rev() {
                let place = start..start + typed.len();
                if read
                    .get(place.clone())
                    .is_some_and(|phrase| phrase.iter().zip(typed).all(fits))
                {
                    read.splice(
                        place,
                        meant.iter().map(|word| self.word(word, english, false)),
                    );
                }
            }
        }
    }

    /// Lets a Chinese character stand for the words that it forms with its neighbours, since it says little alone.
    fn pair_han(&self, read: &mut [Word]) {
        let is_han = |word: &Word| Script::of(&word.text) == Some(Script::Han) && !word.is_ignored;
        for at in 0..read.len() {
            let around = read[at.saturating_sub(1)..read.len().min(at + 2)].windows(2);
            let pairs: Vec<_> = around
                .filter(|two| two.iter().all(is_han))
                .map(|two| pair(&two[0].text, &two[1].text))
                .collect();
            if !pairs.is_empty() {
                let concept = &mut read[at].concept;
                concept.terms.clear();
                concept.share = 0.5;
                self.extend(concept, pairs, 1.0);
            }
        }
    }

    /// Lets "append entries" find AppendEntries, and "back up" a backup.
    fn join(&self, read: &mut [Word]) {
        for length in [2, 3] {
            for end in length..=read.len() {
                let phrase = &mut read[end - length..end];
                if phrase.iter().all(|word| word.text.len() > 1) {
                    let joined: String = phrase.iter().map(|word| word.text.as_str()).collect();
                    for word in phrase {
                        self.extend(&mut word.concept, self.stems(&joined), 1.0);
                    }
                }
            }
        }
    }

    fn add_synonyms(&self, read: &mut [Word]) {
        for Synonym { typed, term } in self.synonyms {
            for end in typed.len()..=read.len() {
                let phrase = &mut read[end - typed.len()..end];
                if !phrase
                    .iter()
                    .zip(typed)
                    .all(|(word, stem)| word.stems.contains(stem))
                {
                    continue;
                }
                let subjects = phrase
                    .iter()
                    .filter(|word| !word.is_ignored && word.concept.role == Role::Subject)
                    .count();
                // Several words are less ambiguous than one.
                let likelihood = if typed.len() > 1 { 1.0 } else { SYNONYM };
                for word in phrase {
                    self.extend(&mut word.concept, [term.clone()], likelihood);
                    // Two vague words can name a subject together, as "exactly once" does.
                    if subjects == 0 && typed.len() > 1 && self.passages.has(term) {
                        word.concept.role = Role::Subject;
                    }
                    if subjects > 1 {
                        word.concept.share = word.concept.share.min(0.75);
                    }
                }
            }
        }
    }

    fn phrase(&self, first: &Word, second: &Word) -> Concept {
        let has_vague = [first, second]
            .iter()
            .any(|word| word.concept.role == Role::Vague);
        let mut phrase = Concept {
            role: Role::Phrase,
            terms: BTreeMap::new(),
            share: if has_vague { 0.4 } else { 1.0 },
        };
        for (one, likelihood) in &first.concept.terms {
            for (other, next) in &second.concept.terms {
                self.extend(&mut phrase, [pair(one, other)], likelihood * next);
            }
        }
        phrase
    }
}
