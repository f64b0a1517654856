//! What the text beside the picture names: values, keys, log indexes, terms and variables. Every picture keeps them in sight.

use std::rc::Rc;

use glassraft_core::narration::Subject;
use glassraft_core::raft_log::LogEntry;
use glassraft_core::scene::{PlayedScene, SpanStyle, Text, Translation};
use glassraft_core::task::PreparedTask;
use glassraft_core::trace::Frame;
use yew::prelude::*;

use crate::session::{View, use_view};
use crate::ui::widgets::PtrEq;

/// The maximum number of log indexes that are kept in sight for a text.
const MAX_NAMED_ENTRIES: usize = 12;

/// How a text can name a variable of a node, and its name in the paper.
const VARIABLES: [(&str, &str); 4] = [
    ("votedFor", "votedFor"),
    ("commitIndex", "commitIndex"),
    ("commit index", "commitIndex"),
    ("lastApplied", "lastApplied"),
];

/// The things that a text names, those of a question first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Named {
    /// Every word in emphasis. Those that are terms, and not values, match nothing.
    pub(super) values: Vec<String>,
    pub(super) keys: Vec<String>,
    pub(super) indexes: Vec<u64>,
    pub(super) terms: Vec<u64>,
    /// The variables of a node, by their names in the paper.
    pub(super) variables: Vec<&'static str>,
    /// Whether the text mentions the catalogs.
    pub(super) has_catalogs: bool,
    /// The values in the question, or in the heading if there is no question.
    topic: Vec<String>,
}

/// The lesson or task whose text is shown.
#[derive(Clone, PartialEq)]
enum Source {
    Lesson {
        played: PtrEq<PlayedScene>,
        step: usize,
        is_answered: bool,
    },
    Task(PtrEq<PreparedTask>),
}

impl Source {
    fn of(view: &View) -> Option<Self> {
        let Some(scene) = &view.throttled.scene else {
            let task = view.throttled.task.as_ref()?;
            return Some(Self::Task(PtrEq(Rc::clone(&task.prepared))));
        };
        let pause = scene.pauses.get(scene.current)?;
        Some(Self::Lesson {
            played: PtrEq(Rc::clone(&scene.played)),
            step: pause.step,
            is_answered: pause.answered,
        })
    }

    /// The texts, the most important one first.
    fn texts(&self) -> Vec<&Text> {
        let (step, is_answered) = match self {
            Self::Task(task) => return task.intro.iter().chain(&task.goals).collect(),
            Self::Lesson {
                played,
                step,
                is_answered,
            } => (&played.steps[*step], *is_answered),
        };
        let told = [&step.heading].into_iter().chain(&step.part.text);
        match &step.question {
            None => told.collect(),
            Some(question) => {
                let asked = [&question.text].into_iter().chain(&question.answers);
                if is_answered {
                    asked.chain(&question.reveal.text).collect()
                } else {
                    asked.chain(told).collect()
                }
            }
        }
    }
}

/// What the current step of a lesson names, or the open task. The texts are read once for each pause.
#[hook]
pub(super) fn use_named() -> Rc<Named> {
    let shown = use_view(Source::of);
    use_memo(shown, |source| {
        Named::in_texts(&source.as_ref().map(Source::texts).unwrap_or_default())
    })
}

impl Named {
    fn in_texts(texts: &[&Text]) -> Self {
        // An empty translation restores the English words, so that the picture is the same in every language.
        let english = Translation::new([], |words| words.join(" "));
        let mut named = Self::default();
        for (place, shown) in texts.iter().enumerate() {
            let mut text = (*shown).clone();
            english.apply(&mut text);
            let marked = text.spans.iter();
            for span in marked.filter(|span| span.style != SpanStyle::Plain) {
                add(&mut named.values, span.text.clone());
            }
            named.read_words(&text.to_string());
            if place == 0 {
                named.topic.clone_from(&named.values);
            }
        }
        named
    }

    /// Finds keys, variables, and the numbers in “term 2”, “entry 2”, “index 2”, “entries 3 and 4” or “entries 6 to 9”.
    fn read_words(&mut self, text: &str) {
        for (_, variable) in VARIABLES.iter().filter(|(said, _)| text.contains(said)) {
            add(&mut self.variables, variable);
        }
        self.has_catalogs |= text.contains("catalog");
        let (mut follows_noun, mut last_index) = (false, None);
        let mut previous = String::new();
        for written in text.replace('–', " to ").split(' ') {
            let word = written.trim_matches(|letter: char| "(),.:;?!\"“”".contains(letter));
            if word.len() > 1 && word.starts_with('/') {
                add(&mut self.keys, word.to_owned());
            }
            let lower = word.to_lowercase();
            follows_noun = match (lower.as_str(), word.parse::<u64>()) {
                (_, Ok(term)) if previous == "term" => {
                    add(&mut self.terms, term);
                    false
                }
                (_, Ok(index)) if follows_noun => {
                    let start = last_index.replace(index).filter(|_| previous == "to");
                    let between = (start.unwrap_or(index)..index).take(MAX_NAMED_ENTRIES);
                    for each in between.chain([index]) {
                        add(&mut self.indexes, each);
                    }
                    true
                }
                ("entry" | "entries" | "index" | "indexes", _) => true,
                ("and" | "to", _) => follows_noun,
                _ => false,
            } && !written.ends_with(['.', '?', ':']);
            previous = lower;
        }
    }

    /// Which of the named values an entry writes.
    fn value_of(&self, entry: &LogEntry) -> Option<&String> {
        let subject = Subject::of_entry(entry);
        let written = match &subject {
            Subject::Object(object) => object.head.name.as_bytes(),
            other => other.value()?,
        };
        self.values.iter().find(|value| value.as_bytes() == written)
    }

    /// The named entries among the newest 256 of each log.
    pub(super) fn entries(&self, frame: &Frame) -> NamedEntries {
        let mut found: Vec<(u64, &String)> = Vec::new();
        if !self.values.is_empty() {
            for entry in frame.nodes.iter().flat_map(|node| node.newest_entries()) {
                found.extend(self.value_of(entry).map(|value| (entry.index(), value)));
            }
        }
        found.sort_unstable_by(|a, b| b.cmp(a));
        found.dedup();
        let newest_of = |value: &String| found.iter().find(|(_, written)| *written == value);
        let newest: Vec<_> = self.values.iter().filter_map(newest_of).collect();
        let exists = |index: &u64| frame.nodes.iter().any(|node| node.entry(*index).is_some());
        let numbered = self.indexes.iter().copied().filter(exists);
        let mut indexes = Vec::new();
        for index in newest.iter().map(|(index, _)| *index).chain(numbered) {
            add(&mut indexes, index);
        }
        let essential = indexes.len().min(MAX_NAMED_ENTRIES);
        for (index, _) in &found {
            add(&mut indexes, *index);
        }
        indexes.truncate(MAX_NAMED_ENTRIES);
        let values: Vec<String> = newest.iter().map(|(_, value)| (*value).clone()).collect();
        let mut stressed = values.clone();
        if values.iter().any(|value| self.topic.contains(value)) {
            stressed.retain(|value| self.topic.contains(value));
        }
        NamedEntries {
            indexes,
            essential,
            values,
            stressed,
        }
    }
}

/// Where the logs have what a text names.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct NamedEntries {
    /// The most important first.
    pub(super) indexes: Vec<u64>,
    /// How many of the first indexes it takes to show each named thing once. The others repeat a value.
    essential: usize,
    /// The named values that some log has.
    pub(super) values: Vec<String>,
    /// Those that are highlighted: the ones in the question if it has any, and otherwise all.
    pub(super) stressed: Vec<String>,
}

impl NamedEntries {
    pub(super) fn essential(&self) -> &[u64] {
        &self.indexes[..self.essential]
    }
}

/// Adds an item to a list that does not have it yet.
pub(super) fn add<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Named {
        let mut named = Named::default();
        named.read_words(text);
        named
    }

    #[test]
    fn a_number_is_an_index_only_after_its_noun() {
        assert_eq!(read("It sends emma (entry 2) to n3.").indexes, [2]);
        assert_eq!(read("Entries 3, 4 and 7 of term 5").indexes, [3, 4, 7]);
        assert_eq!(read("entries 6–9, then index 1").indexes, [6, 7, 8, 9, 1]);
        assert_eq!(read("Entry 3 of term 5").terms, [5]);
        assert!(read("It has 6 entries. 2 are new.").indexes.is_empty());
    }

    #[test]
    fn a_key_is_read_without_its_punctuation() {
        assert_eq!(read("Who has /shelf/4? Yes / no.").keys, ["/shelf/4"]);
    }
}
