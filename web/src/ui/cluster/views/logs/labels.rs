//! What a cell says beside its term, and how much room that takes.

use glassraft_explanation::narration::Subject;
use glassraft_lessons::visible_data::NamedEntries;
use glassraft_run::Frame;
use glassraft_world::raft_log::LogEntry;

use crate::model::is_made_up;
use crate::texts;
use crate::ui::cluster::entry_texts::{EntryLabel, keyed_value, value};
use crate::words::KnownKeys;

use super::super::entry::EntryText;
use super::super::text_width::text_em;
use super::columns::GAP_EM;

/// The longest value in a cell or a catalog, and the longest one that a text names.
pub(super) const MAX_VALUE_CHARS: usize = 12;
const MAX_NAMED_CHARS: usize = 24;

/// The space after a label, in em.
const PADDING_EM: f64 = 0.05;

/// The most values that are bold at once.
const MAX_BOLD: usize = 3;

/// How much wider bold letters are.
pub(super) const BOLD: f64 = 1.13;

/// The value that an entry writes, or else what it does. `None` for what Kubernetes writes for itself, and
/// for the entries of a table unless a text names them.
pub(super) fn label(
    frame: &Frame,
    entry: &LogEntry,
    named: &NamedEntries,
    known: &KnownKeys,
    key_chars: usize,
) -> Option<EntryLabel> {
    match Subject::of_entry(entry) {
        Subject::Empty(_) => Some(texts::logs_view::no_op().to_owned().into()),
        subject if frame.is_background(&subject) => None,
        _ if is_made_up(entry) && !named.values.contains(&value(entry, known, MAX_NAMED_CHARS)) => {
            None
        }
        // Beside the term, a bare number would read as further digits of it.
        subject
            if is_number(&subject)
                && frame.nodes.iter().any(|node| node.has_paper_raft())
                && !named.values.contains(&value(entry, known, MAX_NAMED_CHARS)) =>
        {
            let key = known.label(subject.written_key()?, MAX_VALUE_CHARS);
            Some(EntryLabel {
                key: Some(key),
                value: value(entry, known, MAX_VALUE_CHARS),
            })
        }
        _ if named.indexes.contains(&entry.index()) => {
            Some(keyed_value(entry, known, key_chars, MAX_NAMED_CHARS))
        }
        _ => Some(keyed_value(entry, known, key_chars, MAX_VALUE_CHARS)),
    }
}

fn is_number(subject: &Subject) -> bool {
    subject
        .value()
        .is_some_and(|written| !written.is_empty() && written.iter().all(u8::is_ascii_digit))
}

/// Whether a label is bold. If a text stresses more than `MAX_BOLD` values, none is bold, and only their rings highlight them.
pub(super) fn is_bold(text: &EntryLabel, named: &NamedEntries) -> bool {
    named.stressed.len() <= MAX_BOLD && is_stressed(text, named)
}

pub(super) fn is_stressed(text: &EntryLabel, named: &NamedEntries) -> bool {
    named.stressed.contains(&text.value)
}

/// The width of a column that shows the values at an index after the numbers of their terms. `None` if no entry there has one.
pub(super) fn label_em(
    frame: &Frame,
    index: u64,
    named: &NamedEntries,
    known: &KnownKeys,
    key_chars: usize,
) -> Option<f64> {
    let entries = frame.nodes.iter().filter_map(|node| node.entry(index));
    let widths = entries.filter_map(|entry| {
        let text = label(frame, entry, named, known, key_chars)?;
        let weight = if is_bold(&text, named) { BOLD } else { 1.0 };
        let term = EntryText {
            term: Some(entry.term().to_string()),
            label: None,
            is_command: true,
            is_stressed: false,
            font: 1.0,
            least: 1.0,
        };
        Some(term.indent() + text_em(&text.to_string()) * weight + PADDING_EM + GAP_EM)
    });
    widths.reduce(f64::max)
}
