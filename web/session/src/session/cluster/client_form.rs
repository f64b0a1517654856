//! What the user has typed into the client's form, now and earlier.

use glassraft_console::EntryId;

use crate::model::Draft;

/// How many typed writes can be recalled.
const MAX_WRITTEN: usize = 20;

#[derive(Clone, Debug, PartialEq)]
pub enum FormCommand {
    Edit(Draft),
    /// A typed write has been sent as the line of the console that follows after this one.
    Written(Draft, Option<EntryId>),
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
    /// The last typed write and the line before it, until the user types again.
    pub(crate) sent: Option<(Draft, Option<EntryId>)>,
}

impl FormState {
    /// The typed writes, the newest first.
    pub fn written(&self) -> &[Draft] {
        &self.written
    }

    pub(crate) fn execute(&mut self, command: FormCommand) {
        match command {
            FormCommand::Edit(draft) => (self.draft, self.sent) = (draft, None),
            FormCommand::Written(draft, after) => {
                self.written.retain(|earlier| *earlier != draft);
                self.written.insert(0, draft.clone());
                self.written.truncate(MAX_WRITTEN);
                self.sent = Some((draft, after));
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
            form.execute(FormCommand::Written(draft(book), None));
        }
        assert_eq!(form.written(), ["dune", "emma"].map(draft));
    }
}
