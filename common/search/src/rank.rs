//! Decides which entries fit the concepts of a query, and how well.
//!
//! Whether an entry fits is judged by three passages: its best name or question, its best paragraph, and its context.
//! Words that are scattered over a long section therefore do not make it a result, whereas all words of a control or a mark count.
//! The order also depends on how much the whole lesson or section dwells on the concepts.
//! The factors were tuned on `corpus/tests/asked.txt`.

use std::collections::{BTreeMap, BTreeSet};

use crate::entry::{Entry, Kind};
use crate::language::Language;
use crate::passages::{Field, Passage, Passages};
use crate::query::{Concept, Role};

/// The share of the best score that a result needs.
const MIN_RELATIVE_SCORE: f32 = 0.35;

/// From this score per weight of the query, a result is probably an answer even if it lacks a word.
const CONVINCING_SCORE: f32 = 1.5;

/// An entry that fits.
pub(crate) struct Ranked {
    pub(crate) entry: usize,
    /// The passage that fits best.
    pub(crate) field: Field,
    pub(crate) is_partial: bool,
    score: f32,
}

/// How a passage expresses a concept.
#[derive(Clone, Copy, Default)]
struct Occurrence {
    likelihood: f32,
    /// The likelihood times the term's weight in the passage.
    strength: f32,
}

/// A passage with an occurrence for each concept.
type Row<'a> = (&'a Passage, Vec<Occurrence>);

struct Judge<'a> {
    concepts: &'a [Concept],
    /// The importance of each concept.
    weights: Vec<f32>,
    /// The positions of the concepts that a result should cover.
    wanted: Vec<usize>,
    /// By how much a result may cover less of the query than usual.
    leeway: f32,
    /// A query such as "How does Raft work?" has only vague words, which are then the wanted ones.
    has_subject: bool,
}

/// The entries that fit, best first.
pub(crate) fn rank(
    concepts: &[Concept],
    passages: &Passages,
    entries: &[Entry],
    english: &Language,
) -> Vec<Ranked> {
    let leeway = leeway(concepts, english);
    let ranked = rank_with(leeway, concepts, passages, entries, english);
    let subjects = concepts.iter().filter(|it| it.role == Role::Subject);
    let unknown = subjects.clone().filter(|it| it.terms.is_empty()).count();
    // A question about the app needs none of our technical terms. If most of its words are known, a loose result is better than none.
    if ranked.is_empty() && 3 * unknown < subjects.count() {
        let mut loose = rank_with(leeway + 0.2, concepts, passages, entries, english);
        loose.retain(|found| entries[found.entry].is_on_screen());
        return loose;
    }
    ranked
}

fn rank_with(
    leeway: f32,
    concepts: &[Concept],
    passages: &Passages,
    entries: &[Entry],
    english: &Language,
) -> Vec<Ranked> {
    let weigh = |concept: &Concept| {
        let factor = match (concept.role, concept.is_technical(english)) {
            (Role::Subject, false) if leeway > 0.0 => prominence(concept, passages),
            // Nearly every text is about Raft and etcd, whether or not it names them.
            (Role::Vague, true) => 0.5,
            _ => 1.0,
        };
        factor * weight(concept, passages, entries.len())
    };
    let has_subject = concepts.iter().any(|concept| concept.role == Role::Subject);
    let role = if has_subject {
        Role::Subject
    } else {
        Role::Vague
    };
    let judge = Judge {
        leeway,
        has_subject,
        concepts,
        weights: concepts.iter().map(weigh).collect(),
        wanted: (0..concepts.len())
            .filter(|at| concepts[*at].role == role)
            .collect(),
    };
    let is_visual = concepts.iter().any(|it| it.is_visual(english));
    let by_entry = occurrences(concepts, passages);
    let whole = |entry: usize| entries[..=entry].iter().rposition(|it| !it.is_pause());
    let mut by_whole = BTreeMap::<_, Vec<_>>::new();
    for (entry, rows) in &by_entry {
        by_whole.entry(whole(*entry)).or_default().extend(rows);
    }
    let mut ranked = Vec::new();
    let mut emphases = BTreeMap::new();
    for (&entry, rows) in &by_entry {
        if let Some(found) = judge.entry(entry, rows, entries[entry].is_on_screen()) {
            let emphasis = emphases
                .entry(whole(entry))
                .or_insert_with_key(|it| judge.emphasis(&by_whole[it]));
            let score = found.score + 3.0 * *emphasis;
            ranked.push(Ranked {
                score: score * preference(&entries[entry], is_visual),
                ..found
            });
        }
    }
    ranked.sort_by(|one, other| other.score.total_cmp(&one.score));
    let best = ranked.first().map_or(0.0, |first| first.score);
    ranked.retain(|found| found.score >= best * MIN_RELATIVE_SCORE);
    ranked
}

/// The more evidently a query is on our subject, the looser a fit will do. Words that occur nowhere speak against it.
fn leeway(concepts: &[Concept], english: &Language) -> f32 {
    let technical = concepts
        .iter()
        .filter(|it| it.is_technical(english))
        .count();
    let subjects = concepts.iter().filter(|it| it.role == Role::Subject);
    let unknown = subjects.clone().filter(|it| it.terms.is_empty()).count();
    match (technical, unknown) {
        (0, _) => 0.0,
        _ if concepts.iter().any(|it| it.is_visual(english)) && unknown <= technical => 0.35,
        (1, 1..) if 2 * unknown >= subjects.count() => 0.0,
        (1, 1..) => 0.14,
        (_, 0) => 0.35,
        _ => 0.2,
    }
}

/// What explains comes before what only poses a problem. A section that declares no question is mostly for reference.
fn preference(entry: &Entry, is_query_visual: bool) -> f32 {
    match entry.kind {
        Kind::Action | Kind::Mark if is_query_visual => 1.5,
        // An action's few words would otherwise lose against all those of a lesson.
        Kind::Action => 1.1,
        Kind::Lesson | Kind::Experiment | Kind::Term | Kind::Mark => 1.0,
        Kind::Manual if !entry.questions.is_empty() => 1.0,
        Kind::Manual => 0.8,
        Kind::WhatIf | Kind::Change => 0.95,
        Kind::Task => 0.75,
    }
}

/// BM25's inverse document frequency, but of a whole concept, so that a rare word for a common thing does not dominate.
fn weight(concept: &Concept, passages: &Passages, entries: usize) -> f32 {
    let likeliest = concept.terms.values().copied().fold(0.0, f32::max);
    let rarity = |least: f32| {
        let terms = concept
            .terms
            .iter()
            .filter(|(_, likelihood)| **likelihood >= least);
        let found = terms.flat_map(|(term, _)| passages.with(term));
        let having: BTreeSet<_> = found
            .map(|(passage, _)| passages.all[*passage].entry)
            .collect();
        let exact = ((entries as f32 + 2.0) / (having.len() as f32 + 1.0)).ln();
        // The last digits of a logarithm differ between systems.
        (exact * 64.0).ceil() / 64.0
    };
    let factor = match concept.role {
        Role::Subject => 1.0,
        Role::Vague => 0.6,
        Role::Phrase => 0.3,
    };
    (1.8 + 0.3 * rarity(likeliest) + 0.7 * rarity(0.7 * likeliest)) * factor * concept.share
}

/// A word such as "afford" is rare without being important. An important one recurs in names and declared questions.
fn prominence(concept: &Concept, passages: &Passages) -> f32 {
    let found = concept.terms.keys().flat_map(|term| passages.with(term));
    let labels = found
        .filter(|(passage, _)| passages.all[*passage].field.is_label())
        .count() as f32;
    0.45 + 0.45 * labels / (labels + 4.0)
}

/// The passages in which any concept occurs, by their entries.
fn occurrences<'a>(concepts: &[Concept], passages: &'a Passages) -> BTreeMap<usize, Vec<Row<'a>>> {
    let mut rows = BTreeMap::new();
    for (at, concept) in concepts.iter().enumerate() {
        for (term, likelihood) in &concept.terms {
            for (passage, value) in passages.with(term) {
                let row = rows
                    .entry(*passage)
                    .or_insert_with(|| vec![Occurrence::default(); concepts.len()]);
                row[at].likelihood = row[at].likelihood.max(*likelihood);
                row[at].strength = row[at].strength.max(likelihood * value);
            }
        }
    }
    let mut by_entry = BTreeMap::<_, Vec<_>>::new();
    for (number, row) in rows {
        let passage = &passages.all[number];
        by_entry
            .entry(passage.entry)
            .or_default()
            .push((passage, row));
    }
    by_entry
}

impl Judge<'_> {
    /// How an entry fits by itself, unless it covers too little of the query.
    fn entry(&self, entry: usize, rows: &[Row], is_on_screen: bool) -> Option<Ranked> {
        let best = |is_kind: fn(Field) -> bool| {
            let own = rows.iter().rev().filter(|row| is_kind(row.0.field));
            let scored = own.map(|row| (self.score(row), row));
            Some(scored.max_by(|one, other| one.0.total_cmp(&other.0))?.1)
        };
        let label = best(Field::is_label);
        let paragraph = best(|field| matches!(field, Field::Paragraph(_)));
        let chosen: Vec<_> = [label, paragraph, best(|field| field == Field::Context)]
            .into_iter()
            .flatten()
            .collect();
        // People combine the descriptions of a control or a mark freely: its colour from one, and its place from another.
        let covering = if is_on_screen {
            rows.iter().collect()
        } else {
            chosen.clone()
        };
        let mut covered = 0.0;
        let mut all = 0.0;
        let mut words = 0.0;
        for &at in &self.wanted {
            let likelihood = covering
                .iter()
                .map(|row| row.1[at].likelihood)
                .fold(0.0, f32::max);
            covered += self.weights[at] * likelihood;
            all += self.weights[at];
            words += self.concepts[at].share * likelihood.ceil();
        }
        // The more words match, the less likely the match is chance, so a smaller share of the query needs to be covered.
        let needed = match label.map_or(0.0, |row| self.shared_words(row)) + words {
            ..2.5 => 0.67,
            ..4.5 => 0.5,
            ..6.5 => 0.44,
            _ => 0.36,
        } - self.leeway;
        let is_repeated = |row| self.is_quoted(row) || self.leeway > 0.0 && self.is_asked(row);
        // A request for a control, such as "go back", counts however many other words surround it in the query.
        let is_described = is_on_screen && rows.iter().any(|row| self.is_asked(row));
        if covered <= needed * all && !label.is_some_and(is_repeated) && !is_described {
            return None;
        }
        let sum: f32 = chosen.iter().map(|row| self.score(row)).sum();
        let shown = chosen
            .iter()
            .max_by(|one, other| self.score(one).total_cmp(&self.score(other)))?;
        let is_found = |at: &usize| covering.iter().any(|row| row.1[*at].likelihood > 0.0);
        Some(Ranked {
            entry,
            field: shown.0.field,
            is_partial: sum < CONVINCING_SCORE * all && !self.wanted.iter().all(is_found),
            score: sum + 0.5 * covered,
        })
    }

    /// How much some passages dwell on the concepts. Each further mention of one adds less.
    fn emphasis(&self, rows: &[&Row]) -> f32 {
        let of_concept = |(at, weight): (usize, &f32)| {
            let mention = |row: &&Row| {
                row.1[at].likelihood
                    * match row.0.field {
                        // Every pause of a lesson has the same context, so counting it would favour lessons with many pauses.
                        Field::Context => 0.0,
                        Field::Paragraph(_) => 0.3,
                        Field::Name | Field::Question(_) => 1.0,
                    }
            };
            let mentions: f32 = rows.iter().map(mention).sum();
            weight * mentions / (mentions + 0.8)
        };
        self.weights.iter().enumerate().map(of_concept).sum()
    }

    fn score(&self, row: &Row) -> f32 {
        let strengths = row
            .1
            .iter()
            .zip(&self.weights)
            .map(|(found, weight)| found.strength * weight);
        let factor = match row.0.field {
            Field::Context => 0.2,
            Field::Paragraph(_) => 0.4,
            Field::Name | Field::Question(_) if self.is_whole_query(row) => 4.0,
            // A name of one word says little about a long question.
            Field::Name if !row.0.asks => {
                0.45 + 1.9 * self.precision(row) * self.shared_words(row)
                    / self.wanted.len().max(1) as f32
            }
            Field::Name | Field::Question(_) => 1.0 + 1.3 * self.precision(row),
        };
        factor * strengths.sum::<f32>()
    }

    fn shared_words(&self, row: &Row) -> f32 {
        self.wanted
            .iter()
            .map(|at| row.1[*at].likelihood.ceil() * self.concepts[*at].share)
            .sum()
    }

    /// How much of a passage the query asks for.
    fn precision(&self, row: &Row) -> f32 {
        let length = if self.has_subject {
            row.0.subjects
        } else {
            row.0.words
        };
        (self.shared_words(row) / length.max(1) as f32).min(1.0)
    }

    /// Whether the query and a passage have the same words, as when someone types an action's name or a declared question.
    fn is_whole_query(&self, row: &Row) -> bool {
        let typed = self.concepts.iter().filter(|it| it.role != Role::Phrase);
        typed.count() == row.0.words && self.exact_words(row) == row.0.words
    }

    fn exact_words(&self, row: &Row) -> usize {
        let found = self.concepts.iter().zip(&row.1);
        found
            .filter(|(concept, found)| concept.role != Role::Phrase && found.likelihood >= 1.0)
            .count()
    }

    /// Whether the query has every word of a question, and only adds details to it.
    fn is_asked(&self, row: &Row) -> bool {
        row.0.asks && self.shared_words(row) > 0.0 && self.exact_words(row) >= row.0.words.max(2)
    }

    /// Whether the query repeats much of a passage word for word, as a pasted line of a log repeats an error message.
    fn is_quoted(&self, row: &Row) -> bool {
        let found = self
            .concepts
            .iter()
            .zip(&row.1)
            .filter(|(_, found)| found.likelihood >= 1.0);
        let phrases = found.filter(|(concept, _)| concept.role == Role::Phrase);
        phrases.map(|(concept, _)| concept.share).sum::<f32>() * self.precision(row) >= 0.95
            && self.shared_words(row) >= 2.0
            && self.wanted.len() > 6
    }
}
