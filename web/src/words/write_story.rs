//! The way of a value to all catalogs.

use crate::texts::{Phrase, Piece, list, phrase, write_story};
use crate::words::WriteStep;

/// A step of the way of a value.
pub(crate) fn write_step(value: &str, step: &WriteStep) -> Phrase {
    let value = Piece::Strong(value.to_owned());
    let names = |nodes: &[_]| list(nodes.iter().copied());
    match step {
        WriteStep::Forwarded(node) => write_story::forwarded(*node),
        WriteStep::Added(leader) => phrase!(write_story::Added, leader = *leader, value),
        WriteStep::Sent(leader) => phrase!(write_story::Sent, leader = *leader, value),
        WriteStep::Stored(nodes) => phrase!(
            write_story::Stored,
            nodes = names(nodes),
            count = nodes.len()
        ),
        WriteStep::Committed(copies) => phrase!(
            write_story::Committed,
            copies = copies.count,
            voters = copies.of
        ),
        WriteStep::Applied(nodes) => phrase!(
            write_story::Applied,
            nodes = names(nodes),
            count = nodes.len()
        ),
        WriteStep::Refused(nodes) => phrase!(
            write_story::Refused,
            nodes = names(nodes),
            count = nodes.len()
        ),
        WriteStep::Printed(text) => write_story::printed(Piece::Strong(text.clone())),
        WriteStep::Unanswered => write_story::unanswered().into(),
        WriteStep::Waiting(nodes) => phrase!(
            write_story::Waiting,
            nodes = names(nodes),
            count = nodes.len()
        ),
    }
}
