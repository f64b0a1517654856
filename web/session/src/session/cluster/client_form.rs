//! What the user has typed into the client's form, now and earlier.

use std::collections::VecDeque;

use glassraft_console::EntryId;
use glassraft_run::{Asked, Exchange, Frame};

use crate::model::Draft;

/// How many typed writes can be recalled, and how many sent values are remembered.
const MAX_WRITTEN: usize = 20;

#[derive(Clone, Debug, PartialEq)]
pub enum FormCommand {
    Edit(Draft),
    /// A typed write has been sent.
    Written(SentWrite),
}

/// A typed write, with what is needed to find its request.
#[derive(Clone, Debug, PartialEq)]
pub struct SentWrite {
    pub draft: Draft,
    /// The number of events that were shown when the write was sent.
    pub after_events: u64,
    /// The line of the console before the write's own.
    pub after_line: Option<EntryId>,
}

impl SentWrite {
    /// The write's request, as it stands in a frame. An earlier moment has none, and neither has a branch that left before it.
    pub(crate) fn request<'a>(&self, frame: &'a Frame) -> Option<&'a Exchange> {
        let mut exchanges = frame.exchanges().iter();
        let next = exchanges.find(|exchange| exchange.asked_in.0 >= self.after_events)?;
        let Asked::Write(value) = &next.asked else {
            return None;
        };
        let is_own = next.key == self.draft.key.as_ref()?.as_bytes()
            && *value == self.draft.value.as_ref()?.as_bytes();
        is_own.then_some(next)
    }
}

impl FormCommand {
    pub const CLEAR: Self = Self::Edit(Draft {
        key: None,
        value: None,
        node: None,
    });
}

#[derive(Clone, Default)]
pub struct FormState {
    pub(crate) draft: Draft,
    written: Vec<Draft>,
    /// The last typed write, until the user types again.
    pub(crate) sent: Option<SentWrite>,
    /// The values of the latest writes, typed or proposed, the newest first.
    values: VecDeque<String>,
}

impl FormState {
    /// The typed writes, the newest first.
    pub fn written(&self) -> &[Draft] {
        &self.written
    }

    /// Whether one of the latest writes has had this value.
    pub fn has_sent(&self, value: &str) -> bool {
        self.values.iter().any(|sent| sent == value)
    }

    /// Notes that a write with this value is sent.
    pub(crate) fn note_value(&mut self, value: &str) {
        self.values.push_front(value.to_owned());
        self.values.truncate(MAX_WRITTEN);
    }

    pub(crate) fn execute(&mut self, command: FormCommand) {
        match command {
            FormCommand::Edit(draft) => (self.draft, self.sent) = (draft, None),
            FormCommand::Written(sent) => {
                self.written.retain(|earlier| *earlier != sent.draft);
                self.written.insert(0, sent.draft.clone());
                self.written.truncate(MAX_WRITTEN);
                self.sent = Some(sent);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_that_is_written_again_is_recalled_first_and_only_once() {
        let mut form = FormState::default();
        let draft = |value: &str| Draft {
            value: Some(value.to_owned()),
            ..Draft::default()
        };
        for book in ["dune", "emma", "dune"] {
            form.execute(FormCommand::Written(SentWrite {
                draft: draft(book),
                after_events: 0,
                after_line: None,
            }));
        }
        assert_eq!(form.written(), ["dune", "emma"].map(draft));
    }
}
