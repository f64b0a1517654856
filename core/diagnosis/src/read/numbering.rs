//! Tells a lab that numbers its entries differently from one whose nextIndex has fallen too far.

use crate::entries::{EntryId, Index};
use crate::saved_state::Item;
use crate::trace::Test;

/// What the requests with entries have shown about the start of the log.
#[derive(Debug, Default)]
pub(super) struct Numbering {
    /// Whether entries have followed index 0, without an entry being there.
    has_begun_at_one: bool,
    /// Whether the log certainly begins at 1.
    is_settled: bool,
}

impl Numbering {
    /// Takes note of a request with entries, and returns whether they begin before the log does.
    pub(super) fn is_before_log(
        &mut self,
        (previous, first): (EntryId, Item),
        given: Option<Index>,
        test: &mut Test,
    ) -> bool {
        let habits = &mut test.habits;
        let entries = &test.entries;
        let is_dummy = first.term.is_some_and(|term| term < habits.first_term);
        let index = previous.index + 1 + Index::from(is_dummy);
        if let Some(told) = given {
            habits.odd_first_index = if told != 1 { given } else { None };
            return told == 1 && index < 1;
        }
        let follows_nothing = previous.term < habits.first_term;
        match index {
            _ if habits.odd_first_index == Some(0) => {}
            1 if follows_nothing => (self.has_begun_at_one, habits.odd_first_index) = (true, None),
            2 if follows_nothing && entries.all().next().is_none() => {
                habits.odd_first_index = Some(2);
            }
            ..1 if !self.is_settled => {
                // If the log began at 0, its first entry would not have been sent for a higher index.
                let was_sent = entries.all().any(|(id, known)| {
                    Some(id.term) == first.term && known.command == first.command
                });
                self.is_settled = self.has_begun_at_one && was_sent;
                habits.odd_first_index = (!self.is_settled).then_some(0);
            }
            _ => {}
        }
        self.is_settled && index < 1
    }
}
