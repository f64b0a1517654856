//! Where a chart has the values that a text names.

use glassraft_explanation::narration::recent_keys;
use glassraft_explanation::sequence::{Answer, Chart, Remark};
use glassraft_run::Frame;

use crate::ui::cluster::views::lesson_focus::Named;

use super::layout::Layout;

/// How many of the newest notes are searched.
const MAX_SEARCHED: usize = 512;

/// A named value that some note has.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mention {
    pub(super) value: String,
    /// The event of the newest note that has the value.
    pub(super) event: u64,
    /// Whether the value already stands beside a lane, because the node holds it.
    pub(super) is_held: bool,
}

/// The named values in the first `events` events.
pub(super) fn mentions(
    named: &Named,
    chart: &Chart,
    events: u64,
    layout: &Layout,
    frame: &Frame,
) -> Vec<Mention> {
    let mention = |value: &String| {
        let mut newest = chart.notes(0..events).rev().take(MAX_SEARCHED);
        let (event, _) = newest.find(|(_, note)| has_value(&note.remark, value))?;
        let key = if layout.shows_values() {
            recent_keys(frame, 1).pop()
        } else {
            None
        };
        let running = frame.nodes.iter().filter(|node| node.role().is_some());
        let mut held = running.filter_map(|node| node.held(key.as_ref()?));
        Some(Mention {
            value: value.clone(),
            event,
            is_held: held.any(|held| *held == *value.as_bytes()),
        })
    };
    named.values.iter().filter_map(mention).collect()
}

pub(super) fn has_value(remark: &Remark, value: &str) -> bool {
    match remark {
        Remark::Asks(payload)
        | Remark::Commits(payload)
        | Remark::ArrivesLate(payload)
        | Remark::Sends(_, Some(payload), _) => payload.value.as_deref() == Some(value.as_bytes()),
        Remark::Hears(Answer::Value(read)) => read.as_deref() == Some(value.as_bytes()),
        Remark::Hears(Answer::Printed(text, _)) => text.trim() == value,
        Remark::Types(words) => words.iter().skip(1).any(|word| word == value),
        _ => false,
    }
}
