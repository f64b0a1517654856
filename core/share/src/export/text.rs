//! The text trace.

use std::fmt::{self, Write};

use glassraft_run::text::line;
use glassraft_world::{Event, EventId};

/// Writes one line for each event; [`glassraft_run::text`] describes the columns.
///
/// # Errors
/// Writing to `out` fails.
pub fn text<'a>(
    out: &mut impl Write,
    events: impl IntoIterator<Item = (EventId, &'a Event)>,
) -> fmt::Result {
    for (id, event) in events {
        writeln!(out, "{}", line(id, event))?;
    }
    Ok(())
}

/// The description of an event: its line in the text trace, without the first columns.
pub(super) fn description(id: EventId, event: &Event) -> String {
    let line = line(id, event);
    // Number, time, cause and node.
    line.splitn(5, ' ').nth(4).unwrap_or_default().to_owned()
}
