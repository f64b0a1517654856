//! Checks that a snapshot removes no entry beyond its end.
//!
//! The two saved lists are compared item by item, because a log that is cut at the wrong place no longer fits the index
//! at which it claims to begin.

use super::state::Judge;
use crate::entries::{Index, NULL_COMMAND};
use crate::rule::Rule;
use crate::saved_state::{Item, ItemId, MAX_ITEM_NUMBERS};

/// A save that has only removed the front of a log.
struct Compaction<'a> {
    removed: &'a [ItemId],
    /// A new item before those that remain.
    dummy: Option<ItemId>,
    kept: &'a [ItemId],
}

impl<'a> Compaction<'a> {
    fn of(old: &'a [ItemId], new: &[ItemId]) -> Option<Self> {
        let has_dummy = !old.ends_with(new);
        let rest = &new[usize::from(has_dummy)..];
        let (removed, kept) = old.split_at(old.len() - rest.len());
        let is_truncation = !rest.is_empty() && old.starts_with(new);
        (kept == rest && !is_truncation).then(|| Self {
            removed,
            dummy: has_dummy.then(|| new[0]),
            kept,
        })
    }

    /// The indexes of the dummy and of the next entry, if the items carry their indexes and these leave a gap.
    fn gap(&self, items: &[Item]) -> Option<(Index, Index)> {
        let dummy = self.dummy.filter(|id| self.removed.first() != Some(id))?;
        (0..MAX_ITEM_NUMBERS).find_map(|place| {
            let number = |id: &ItemId| items[*id as usize].numbers[place].map(Index::from);
            let end = number(&dummy)?;
            let next = number(self.kept.first()?)?;
            let first = next - self.removed.len() as Index;
            let is_index = (first..)
                .zip(self.removed)
                .skip(1)
                .all(|(index, id)| number(id) == Some(index));
            (is_index && end > first.max(0) && end + 1 < next).then_some((end, next))
        })
    }
}

impl Judge<'_> {
    /// Checks what a save removes from the front of a log. Call it before the save is applied to the node's log.
    pub(super) fn check_compaction(&mut self, node: usize, number: usize) {
        let own = &self.nodes[node];
        let save = &self.test.saves[number];
        let old = &own.log.items;
        let list = self
            .test
            .layout
            .log
            .and_then(|place| save.lists.get(place)?.as_ref());
        let Some(change) = list.filter(|of| of.keep <= 1 && of.keep + of.add.len() < old.len())
        else {
            return;
        };
        let new = [&old[..change.keep], &change.add].concat();
        if !self.scope.logs || !own.has_saved_in_this_life {
            return;
        }
        let Some(compaction) = Compaction::of(old, &new) else {
            return;
        };
        let (lost, text) = if let Some((end, next)) = compaction.gap(&self.test.items) {
            (
                end + 1,
                format!(
                    "After a snapshot through index {end}, node {node} saved a log that continues with index {next}, so it has lost entry {}.",
                    end + 1
                ),
            )
        } else if let Some(applied) = own.applied
            && self.removes_unapplied(node, &compaction)
        {
            (
                applied + 1,
                format!(
                    "On compacting its log, node {node} also removed entry {}, although it had applied only up to index {applied}, so its snapshot cannot contain that entry.",
                    applied + 1
                ),
            )
        } else {
            return;
        };
        let alike = (lost > self.committable).then_some("snapshot-uncommitted");
        self.blame(node, Rule::KeepLogAfterSnapshot, alike, text);
    }

    /// Whether an entry is gone that neither the node's own snapshot nor a leader's can contain.
    fn removes_unapplied(&self, node: usize, compaction: &Compaction<'_>) -> bool {
        let own = &self.nodes[node];
        let command = |id: &ItemId| self.test.items[*id as usize].command;
        let is_last_applied = |id: &ItemId| command(id) == own.applied_command;
        let may_have_more = own.is_obscure
            || self.scope.skips_entries
            || own.applied < Some(own.most_applied.max(own.snapshot_end()));
        // If nothing remains, a request may have removed the end of the log.
        let may_be_truncated = compaction.kept.is_empty()
            && !(own.handlers.is_empty()
                && own.mismatches.is_empty()
                && own.snapshots.is_empty()
                && own.log.is_known);
        if may_have_more
            || may_be_truncated
            || own.applied_command == NULL_COMMAND
            || compaction.kept.iter().any(is_last_applied)
        {
            return false;
        }
        let position = compaction.removed.iter().rposition(is_last_applied);
        // A command may occur twice, and the applied one may not have been saved yet.
        let is_same_entry = |at: &usize| {
            if own.log.is_known {
                own.applied == Some(own.log.first + *at as Index)
            } else {
                own.handlers.is_empty()
            }
        };
        let next = position
            .filter(is_same_entry)
            .and_then(|at| compaction.removed.get(at + 1));
        next.is_some_and(|id| {
            command(id) != NULL_COMMAND
                && compaction.dummy.as_ref().map(command) != Some(command(id))
        })
    }
}
