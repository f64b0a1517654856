//! Removes the solution from the text of a task.

use glassraft_base::stdio::clean_text;
use pulldown_cmark::{Event, HeadingLevel, Tag};

use crate::lesson::{Reader, with_plain_blanks};

use super::parse::section_name;

/// The text of a task as students get it. It need not be valid.
#[must_use]
pub fn without_solution(text: &str) -> String {
    let clean = clean_text(text);
    let source = with_plain_blanks(&clean);
    let mut reader = Reader::new(&source, "task");
    let mut kept = String::new();
    let mut kept_from = Some(0);
    while let Some((event, range)) = reader.events.next() {
        if let Event::Start(Tag::Heading {
            level: HeadingLevel::H2,
            ..
        }) = event
        {
            let heading = reader
                .text(&range)
                .map(|read| section_name(&read.text.to_string()));
            kept.extend(kept_from.map(|start| &source[start..range.start]));
            kept_from = (heading.as_deref() != Ok("solution")).then_some(range.start);
        }
    }
    kept.extend(kept_from.map(|start| &source[start..]));
    if kept.len() == source.len() {
        text.to_owned()
    } else {
        kept
    }
}
