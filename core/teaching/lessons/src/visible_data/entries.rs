//! Where the logs have the named values and indexes.

use glassraft_explanation::narration::Subject;
use glassraft_run::Frame;
use glassraft_world::raft_log::LogEntry;

use crate::lesson::Named;

/// The maximum number of log indexes that are kept in sight for a text.
pub(super) const MAX_NAMED_ENTRIES: usize = 12;

/// Where the logs have what a text names.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NamedEntries {
    /// The indexes of the named entries, the most important first.
    pub indexes: Vec<u64>,
    /// How many of the first indexes it takes to show each named thing once. The others repeat a value.
    essential: usize,
    /// The named values that some log has.
    pub values: Vec<String>,
    /// The values that are highlighted: those in the question if it has any, and otherwise all.
    pub stressed: Vec<String>,
}

impl NamedEntries {
    /// The named entries among the newest 256 of each log.
    #[must_use]
    pub fn of(named: &Named, frame: &Frame) -> Self {
        let mut found: Vec<(u64, &String)> = Vec::new();
        if !named.values.is_empty() {
            for entry in frame.nodes.iter().flat_map(|node| node.newest_entries()) {
                found.extend(value_of(named, entry).map(|value| (entry.index(), value)));
            }
        }
        found.sort_by(|a, b| b.cmp(a));
        found.dedup();
        let newest_of = |value: &String| found.iter().find(|(_, written)| *written == value);
        let newest: Vec<_> = named.values.iter().filter_map(newest_of).collect();
        let exists = |index: &u64| frame.nodes.iter().any(|node| node.entry(*index).is_some());
        let numbered = named.indexes.iter().copied().filter(exists);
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
        if values.iter().any(|value| named.topic.contains(value)) {
            stressed.retain(|value| named.topic.contains(value));
        }
        Self {
            indexes,
            essential,
            values,
            stressed,
        }
    }

    /// The indexes that show each named thing once.
    #[must_use]
    pub fn essential(&self) -> &[u64] {
        &self.indexes[..self.essential]
    }
}

/// Which of the named values an entry writes.
fn value_of<'a>(named: &'a Named, entry: &LogEntry) -> Option<&'a String> {
    let subject = Subject::of_entry(entry);
    let written = match &subject {
        Subject::Object(object) => object.head.name.as_bytes(),
        other => other.value()?,
    };
    named
        .values
        .iter()
        .find(|value| value.as_bytes() == written)
}

/// Adds an item to a list that does not have it yet.
pub(super) fn add<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if !list.contains(&item) {
        list.push(item);
    }
}
