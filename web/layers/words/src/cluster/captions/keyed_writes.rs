//! With several keys, a value alone would not tell what is written. A sentence then says “x = 5”. A book keeps its plain title, and
//! gets its shelf only where a client asks for it.

use glassraft_explanation::narration::{Caption, Situation, Subject, recent_keys};
use glassraft_reasons::{is_book, value_with_key};
use glassraft_run::{Frame, RaftStep};

use crate::shared::key_labels::key_label;
use crate::shared::names::value;
use crate::shared::user_text::isolated;
use crate::texts::{Phrase, Piece, told};

const MAX_KEY_CHARS: usize = 32;

/// A sentence about a step names only entries among this many at the end of a log.
const MAX_ENTRIES: usize = 16;

/// A value with the label of its key: “emma on shelf 5”, or “x = 1”.
pub fn in_full(key: &str, value: &str) -> String {
    told(&value_with_key(&isolated(key), value))
}

/// Like [`in_full`], but a book has only its title.
pub fn briefly(key: &str, value: &str) -> String {
    if is_book(key, value) {
        value.to_owned()
    } else {
        in_full(key, value)
    }
}

/// Names each of these writes [`briefly`].
pub fn writes(phrase: Phrase, subjects: &[Subject]) -> Phrase {
    with_keys(phrase, subjects, briefly)
}

/// Names a write [`in_full`], in the sentence that introduces it.
pub fn introduced(phrase: Phrase, subject: &Subject) -> Phrase {
    with_keys(phrase, std::slice::from_ref(subject), in_full)
}

/// Gives each value of these writes the name that `name` makes of it and its key, unless several keys get the same value.
fn with_keys(mut phrase: Phrase, subjects: &[Subject], name: fn(&str, &str) -> String) -> Phrase {
    for piece in &mut phrase.0 {
        let plain = subjects
            .iter()
            .filter(|subject| !matches!(subject, Subject::Object(_)));
        let mut keys = Vec::from_iter(
            plain
                .filter(|subject| {
                    subject
                        .value()
                        .is_some_and(|written| value(written) == *piece)
                })
                .filter_map(Subject::written_key),
        );
        keys.dedup();
        if let ([key], Piece::Strong(text)) = (&keys[..], piece) {
            *text = name(&key_label(key, MAX_KEY_CHARS), text);
        }
    }
    phrase
}

/// Adds the key to the value of the write that one of the narrator's sentences is about.
pub fn sentence(phrase: Phrase, about: &Caption) -> Phrase {
    match about {
        Caption::Requested { subject, .. } => introduced(phrase, subject),
        Caption::Proposed { subject, .. }
        | Caption::Persisted { subject, .. }
        | Caption::TruncatedLog { subject, .. }
        | Caption::Committed { subject, .. }
        | Caption::Applied { subject, .. } => writes(phrase, std::slice::from_ref(subject)),
        _ => phrase,
    }
}

/// Adds the key to each value of the entries in a step of Raft.
pub fn step(phrase: Phrase, about: &RaftStep) -> Phrase {
    let entries = [&about.before, &about.after]
        .into_iter()
        .flat_map(|node| node.newest_entries().take(MAX_ENTRIES));
    writes(phrase, &Vec::from_iter(entries.map(Subject::of_entry)))
}

/// Adds the key to each of these values that a catalog holds or a client reads.
pub fn held(mut phrase: Phrase, key: &[u8], values: &[&[u8]]) -> Phrase {
    for piece in &mut phrase.0 {
        if values
            .iter()
            .any(|own| !own.is_empty() && value(own) == *piece)
            && let Piece::Strong(text) = piece
        {
            *text = in_full(&key_label(key, MAX_KEY_CHARS), text);
        }
    }
    phrase
}

/// Adds the key to the stale value in a sentence about the situation. The value belongs to the key that was written last.
pub fn situation(phrase: Phrase, about: &Situation, frame: &Frame) -> Phrase {
    if let Situation::Behind {
        nodes,
        value: Some(old),
    } = about
        && let [key] = &recent_keys(frame, 1)[..]
        && frame
            .node(nodes[0])
            .is_some_and(|node| node.held(key).as_deref() == Some(old))
    {
        return held(phrase, key, &[old]);
    }
    phrase
}
