//! With several keys, a sentence names a write as `x←5`, because its value alone would not tell.

use glassraft_explanation::narration::{Sentence, Situation, Subject, recent_keys};
use glassraft_run::{Frame, RaftStep};

use crate::shared::key_labels::key_label;
use crate::shared::known_keys::KnownKeys;
use crate::shared::names::value;
use crate::texts::{Phrase, Piece};

const MAX_KEY_CHARS: usize = 32;

/// A sentence about a step names only entries among this many at the end of a log.
const MAX_ENTRIES: usize = 16;

/// Puts the key before each value of these writes, unless several keys get the same value.
pub fn writes(mut phrase: Phrase, subjects: &[Subject]) -> Phrase {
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
            *text = KnownKeys::default().with_key(Some(key), MAX_KEY_CHARS, text);
        }
    }
    phrase
}

/// Puts the key before the value of the write that one of the narrator's sentences is about.
pub fn sentence(phrase: Phrase, about: &Sentence) -> Phrase {
    match about {
        Sentence::Requested { subject, .. }
        | Sentence::Proposed { subject, .. }
        | Sentence::Persisted { subject, .. }
        | Sentence::TruncatedLog { subject, .. }
        | Sentence::Committed { subject, .. }
        | Sentence::Applied { subject, .. } => writes(phrase, std::slice::from_ref(subject)),
        _ => phrase,
    }
}

/// Puts the key before each value of the entries in a step of Raft.
pub fn step(phrase: Phrase, about: &RaftStep) -> Phrase {
    let entries = [&about.before, &about.after]
        .into_iter()
        .flat_map(|node| node.newest_entries().take(MAX_ENTRIES));
    writes(phrase, &Vec::from_iter(entries.map(Subject::of_entry)))
}

/// Puts the key before each of these values that a catalog holds or a client reads, as in `x=5`.
pub fn held(mut phrase: Phrase, key: &[u8], values: &[&[u8]]) -> Phrase {
    for piece in &mut phrase.0 {
        if values
            .iter()
            .any(|own| !own.is_empty() && value(own) == *piece)
            && let Piece::Strong(text) = piece
        {
            *text = format!("{}={text}", key_label(key, MAX_KEY_CHARS));
        }
    }
    phrase
}

/// Puts the key before the stale value in a sentence about the situation. The value belongs to the key that was written last.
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
