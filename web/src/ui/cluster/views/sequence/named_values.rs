//! Where a chart has the values that a text names.

use glassraft_explanation::narration::Subject;
use glassraft_explanation::sequence::{Answer, Chart, Party, Payload, Remark};
use glassraft_run::NodeFrame;

use crate::session::View;
use crate::texts::Piece;
use crate::ui::cluster::views::lesson_focus::Named;

/// How many of the newest notes are searched.
const MAX_SEARCHED: usize = 512;

/// A named value that some note has.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mention {
    pub(super) value: String,
    /// The event of a note that has the value.
    pub(super) event: u64,
}

/// The values that the lesson or the task names, and those that the caption stresses.
fn named_values(view: &View, named: &Named) -> Vec<String> {
    let mut values = named.values.clone();
    for piece in view.caption().unwrap_or_default().0 {
        if let Piece::Strong(value) = piece {
            values.push(value);
        }
    }
    values
}

/// For each named value, the notes in which the running nodes that still have it have got it, or else its newest note.
pub(super) fn mentions(view: &View, named: &Named, chart: &Chart) -> Vec<Mention> {
    let frame = &view.frame;
    let mut all = Vec::new();
    for value in &named_values(view, named) {
        let notes = chart.notes(0..frame.events).rev().take(MAX_SEARCHED);
        let own = Vec::from_iter(notes.filter(|(_, note)| has_value(&note.remark, value)));
        let holders = frame.nodes.iter().filter(|node| node.role().is_some());
        let mut shown = Vec::from_iter(holders.filter_map(|node| {
            own.iter().find(|(_, note)| {
                note.party == Party::Node(node.node) && holds(node, &note.remark, value)
            })
        }));
        if shown.is_empty() {
            shown.extend(own.first());
        }
        all.extend(shown.into_iter().map(|(event, _)| Mention {
            value: value.clone(),
            event: *event,
        }));
    }
    all
}

/// Whether a remark tells how a node has got a value that it still has, in its catalog or else in an entry that it has yet to apply.
fn holds(node: &NodeFrame, remark: &Remark, value: &str) -> bool {
    let (Remark::Appends { entry, .. } | Remark::Commits(entry, _) | Remark::Applies(entry)) =
        remark
    else {
        return false;
    };
    if entry.index() > node.applied && node.term_at(entry.index()) == Some(entry.term()) {
        return true;
    }
    let subject = Subject::of_entry(entry);
    let held = subject.written_key().and_then(|key| node.held(key));
    held.is_some_and(|own| *own == *value.as_bytes())
}

pub(super) fn has_value(remark: &Remark, value: &str) -> bool {
    match remark {
        Remark::Asks(payload) => payload.value.as_deref() == Some(value.as_bytes()),
        Remark::Appends { entry, .. } | Remark::Commits(entry, _) | Remark::Applies(entry) => {
            Payload::of_entry(entry)
                .is_some_and(|payload| payload.value.as_deref() == Some(value.as_bytes()))
        }
        Remark::Hears(Answer::Value(read)) => read.as_deref() == Some(value.as_bytes()),
        Remark::Hears(Answer::Printed(text, _)) => text.trim() == value,
        Remark::Types(words) => words.iter().skip(1).any(|word| word == value),
        _ => false,
    }
}
