//! A student's work on an assignment, and the link that hands it in.

use glassraft_lessons::lesson::LessonError;
use glassraft_lessons::task::Judge;
use glassraft_practice::Answer;
use glassraft_run::{Run, RunPosition};
use glassraft_share::{Position, link};
use serde::{Deserialize, Serialize};

use crate::assignment::{Assignment, title_key, unpack};
use crate::review::{MAX_STUDENT_CHARS, Name};

const PARAMETER: &str = "hand-in=";

/// The maximum length of a student's explanation.
pub const MAX_EXPLANATION_CHARS: usize = 1_000;

/// The most parts that a link can have work for, including those that the teacher has since removed.
const MAX_ENTRIES: usize = 200;

/// What a student has done so far. Links and browsers store it as JSON, so the names of its fields must not change.
///
/// Methods that change a text take the time in ms since 1970, by which [`Self::merge`] tells the newer of two.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    title: String,
    student: String,
    /// The assignment without its solutions, so that the work can be opened anywhere.
    assignment: Dated,
    entries: Vec<Entry>,
}

/// The student's work on one part of an assignment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Entry {
    variant: u64,
    /// The link of the best attempt at a task.
    run: String,
    /// The most goals that held at once in the best attempt. Marks do not rely on this.
    held: usize,
    answer: Dated,
    explanation: Dated,
}

/// A text with the time of its last change, in ms since 1970, which tells the newer of two copies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Dated {
    text: String,
    at_ms: u64,
}

impl Dated {
    /// Replaces the text. A change counts as newer than what it replaces, even if the clock of this device is slow.
    fn set(&mut self, text: String, now_ms: u64) {
        self.text = text;
        self.at_ms = now_ms.max(self.at_ms.saturating_add(1));
    }

    fn merge(&mut self, other: &Self) {
        if other.at_ms >= self.at_ms {
            self.clone_from(other);
        }
    }
}

impl Entry {
    fn offer_run(&mut self, run: &str, held: usize) {
        if !run.is_empty() && held >= self.held {
            self.run = run.to_owned();
            self.held = held;
        }
    }
}

impl Work {
    /// The work of a student who is about to begin. `None` if the name has no letter or digit, or is too long.
    #[must_use]
    pub fn new(assignment: &Assignment, student: &str, now_ms: u64) -> Option<Self> {
        let entries = assignment.parts.iter().map(|part| Entry {
            variant: assignment.variant(student, part),
            ..Entry::default()
        });
        let work = Self {
            title: assignment.title.clone(),
            student: student.trim().to_owned(),
            assignment: Dated {
                text: assignment.public_text.clone(),
                at_ms: now_ms,
            },
            entries: entries.collect(),
        };
        work.is_valid().then_some(work)
    }

    /// The title of the assignment.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// The name or number that the student has typed.
    #[must_use]
    pub fn student(&self) -> &str {
        &self.student
    }

    /// The assignment as the student saw it.
    ///
    /// # Errors
    /// The work was altered, or comes from a later release.
    pub fn assignment(&self) -> Result<Assignment, LessonError> {
        Assignment::parse(&self.assignment.text)
    }

    /// Whether the work belongs to the assignment with this title.
    #[must_use]
    pub fn is_on(&self, title: &str) -> bool {
        title_key(&self.title) == title_key(title)
    }

    /// Whether the work is that of this student.
    #[must_use]
    pub fn is_by(&self, student: &str) -> bool {
        Name::new(&self.student).key() == Name::new(student).key()
    }

    /// Whether one of the work's parts has this variant.
    #[must_use]
    pub fn has(&self, variant: u64) -> bool {
        self.entry(variant).is_some()
    }

    /// The link of the best attempt at a task, and the most goals that held at once while the student watched.
    #[must_use]
    pub fn attempt(&self, variant: u64) -> Option<(&str, usize)> {
        let entry = self.entry(variant).filter(|entry| !entry.run.is_empty())?;
        Some((&entry.run, entry.held))
    }

    /// The answer to a question in its textual form; empty if there is none.
    #[must_use]
    pub fn answer(&self, variant: u64) -> &str {
        self.entry(variant).map_or("", |entry| &entry.answer.text)
    }

    /// The explanation for a part; empty if there is none.
    #[must_use]
    pub fn explanation(&self, variant: u64) -> &str {
        self.entry(variant)
            .map_or("", |entry| &entry.explanation.text)
    }

    /// Keeps an attempt at a task, unless an earlier one came further. Returns false if it is too long for a link.
    pub fn add_attempt(&mut self, variant: u64, run: &Run, judge: &Judge) -> bool {
        let Ok(fragment) = link::encode(run.recording()) else {
            return false;
        };
        let RunPosition { events, at, .. } = RunPosition::of(run);
        let moment = judge
            .solved()
            .map_or(Position { events, at }, |solved| solved.moment);
        self.entry_mut(variant)
            .offer_run(&link::with_moment(&fragment, moment), judge.credit().held);
        true
    }

    /// Answers a question, or takes the answer back.
    pub fn set_answer(&mut self, variant: u64, answer: Option<&Answer>, now_ms: u64) {
        self.entry_mut(variant)
            .answer
            .set(answer.map(Answer::to_string).unwrap_or_default(), now_ms);
    }

    /// Replaces the explanation for a part with the first [`MAX_EXPLANATION_CHARS`] of a text.
    pub fn set_explanation(&mut self, variant: u64, text: &str, now_ms: u64) {
        self.entry_mut(variant)
            .explanation
            .set(text.chars().take(MAX_EXPLANATION_CHARS).collect(), now_ms);
    }

    /// Takes from another copy of this work each attempt that is at least as good, and each text that is at least as new.
    pub fn merge(&mut self, other: &Self) {
        self.assignment.merge(&other.assignment);
        self.student.clone_from(&other.student);
        for theirs in other.entries.iter().take(MAX_ENTRIES) {
            let own = self.entry_mut(theirs.variant);
            own.offer_run(&theirs.run, theirs.held);
            own.answer.merge(&theirs.answer);
            own.explanation.merge(&theirs.explanation);
        }
    }

    /// The fragment of the URL that the student hands in. `None` if the work is too long for a link.
    #[must_use]
    pub fn to_fragment(&self) -> Option<String> {
        let packed = link::encode_text(&serde_json::to_string(self).ok()?).ok()?;
        Some(format!("{PARAMETER}{packed}"))
    }

    /// Reads the fragment of a URL that a student has handed in. `None` if it is another kind of link.
    ///
    /// # Errors
    /// The link is damaged.
    pub fn from_fragment(fragment: &str) -> Option<Result<Self, String>> {
        Some(unpack(fragment, PARAMETER)?.and_then(|json| {
            let read = serde_json::from_str(&json).ok().filter(Self::is_valid);
            read.ok_or_else(|| {
                "the link cannot be used: it does not contain work on an assignment".to_owned()
            })
        }))
    }

    /// A rank that is greater for a newer copy of the work. Runs carry no time, but a later copy never holds fewer goals.
    pub(crate) fn recency(&self) -> (u64, usize) {
        let times = self
            .entries
            .iter()
            .flat_map(|entry| [entry.answer.at_ms, entry.explanation.at_ms]);
        (
            times.fold(self.assignment.at_ms, u64::max),
            self.entries
                .iter()
                .map(|entry| entry.held)
                .fold(0, usize::saturating_add),
        )
    }

    /// The variants for which the work has a run or an answer.
    pub(crate) fn attempted(&self) -> impl Iterator<Item = u64> {
        let filled = self
            .entries
            .iter()
            .filter(|entry| !entry.run.is_empty() || !entry.answer.text.is_empty());
        filled.map(|entry| entry.variant)
    }

    fn is_valid(&self) -> bool {
        let is_short =
            |entry: &Entry| entry.explanation.text.chars().count() <= MAX_EXPLANATION_CHARS;
        !Name::new(&self.student).key().is_empty()
            && self.student.chars().count() <= MAX_STUDENT_CHARS
            && self.entries.len() <= MAX_ENTRIES
            && self.entries.iter().all(is_short)
    }

    fn entry(&self, variant: u64) -> Option<&Entry> {
        self.entries.iter().find(|entry| entry.variant == variant)
    }

    fn entry_mut(&mut self, variant: u64) -> &mut Entry {
        let found = self
            .entries
            .iter()
            .position(|entry| entry.variant == variant);
        let index = found.unwrap_or_else(|| {
            self.entries.push(Entry {
                variant,
                ..Entry::default()
            });
            self.entries.len() - 1
        });
        &mut self.entries[index]
    }
}
