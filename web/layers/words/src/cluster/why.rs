//! The answers to “Why?”, whose words come from the core.

use glassraft_reasons::{Answer, Mark, NodeReason};

use crate::texts::{self, Phrase, phrase, told, told_phrase};

/// The question that an answer is about: “Why is entry 4 not committed?”
pub fn title(answer: &Answer) -> Phrase {
    told_phrase(&answer.title())
}

/// An answer as a caption.
pub fn caption(answer: &Answer) -> Phrase {
    let sentences = answer.sentences();
    let translated = sentences.iter().map(told_phrase);
    translated.reduce(Phrase::then).unwrap_or_default()
}

/// The question, its answer and the reason of each node, for screen readers.
pub fn spoken(answer: &Answer) -> Phrase {
    let reasons = answer.nodes.iter().map(|reason| {
        let parts = [Some(reason.label()), reason.note()];
        let said = texts::series(parts.iter().flatten().map(told));
        phrase!(texts::why::NodeReason, node = reason.node, reason = said)
    });
    reasons.fold(title(answer).then(caption(answer)), Phrase::then)
}

/// The sign that says whether a node helps or hinders, so that colour is not needed to tell.
pub fn sign(reason: &NodeReason) -> &'static str {
    match reason.mark() {
        Mark::For => "✓",
        Mark::Pending => "…",
        Mark::Against => "✕",
        Mark::Neutral => "",
    }
}

/// The reason of a node after its sign: “✕ is down”.
pub fn label(reason: &NodeReason) -> String {
    let signed = format!("{} {}", sign(reason), told(&reason.label()));
    signed.trim_start().to_owned()
}
