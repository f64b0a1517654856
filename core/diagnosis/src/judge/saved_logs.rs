//! Checks how a node's saved log changes.
//!
//! A handler may save several times, for example after deleting and again after appending. Damage therefore counts only
//! if it is still there when the handlers that were open at the time have ended.

use std::collections::BTreeMap;

use super::node::{LogDoubt, Node};
use super::state::Judge;
use crate::entries::{EntryId, Index, Term};
use crate::rule::Rule;
use crate::saved_state::Item;
use crate::trace::{Call, Request};
use crate::verdict::Property;

/// The maximum number of unsettled doubts of a node. A node with more is stuck in a handler, and further doubts are dropped.
const MAX_DOUBTS: usize = 16;

impl Judge<'_> {
    pub(super) fn save_log(&mut self, node: usize, number: usize) {
        let layout = &self.test.layout;
        let items = &self.test.items;
        let earlier_calls = std::mem::take(&mut self.nodes[node].mismatches);
        let is_first_save = self.nodes[node].life > 0 && !self.nodes[node].has_saved_in_this_life;
        let may_have_compacted =
            self.nodes[node].most_applied > 0 || !self.nodes[node].snapshots.is_empty();
        let Node { log, stood_in, .. } = &mut self.nodes[node];
        let old_first = log.first;
        let old_covered = log.covered;
        let was_known = log.is_known;
        let change = layout
            .log
            .and_then(|place| self.test.saves[number].change(place, &mut log.items));
        let first = if self.scope.logs {
            layout.first_indexes[number]
        } else {
            None
        };
        log.is_known = first.is_some();
        let Some((start, (keep, dropped))) = first.zip(change) else {
            return;
        };
        // Some labs begin with a dummy only after a snapshot. A leader's own entry may never have been sent.
        let is_entry = |item: &Item| {
            item.term.is_some_and(|term| {
                let sent = self.test.entries.get(EntryId { term, index: start });
                sent.map_or(stood_in.contains(&term), |of| of.command == item.command)
            })
        };
        let head = log.items.first().map(|id| &items[*id as usize]);
        let has_dummy =
            start == 0 || layout.has_dummy || start > 1 && head.is_some_and(|item| !is_entry(item));
        log.first = start;
        log.covered = start - Index::from(!has_dummy);
        // A lab may have compacted all of its log, and have saved the index only within the snapshot.
        let is_own_later_entry = |item: Item| {
            item.term.is_some_and(|term| {
                let sent = self.test.entries.get(EntryId { term, index: 1 });
                stood_in.contains(&term) && sent.is_none_or(|of| of.command != item.command)
            })
        };
        let lacks_start =
            log.last_index() < 1 || log.item(1, items).is_some_and(is_own_later_entry);
        if may_have_compacted && lacks_start && !(is_first_save && was_known) {
            log.is_known = false;
            return;
        }
        // If the log begins elsewhere, the kept items have new indexes too.
        let same = if start == old_first && was_known {
            keep
        } else {
            0
        };
        let former = log.items[same.saturating_sub(1)..keep]
            .iter()
            .chain(&dropped);
        let numbered = (old_first + same.saturating_sub(1) as Index..).zip(former);
        let old: BTreeMap<Index, Term> = numbered
            .filter(|(index, _)| was_known && *index > old_covered)
            .filter_map(|(index, id)| Some((index, items[*id as usize].term?)))
            .collect();
        let added = start + same as Index..=log.last_index();
        let own = &self.nodes[node];
        let doubt = LogDoubt {
            line: self.line,
            first_lost: self.first_lost(node, &old).map(|entry| entry.index),
            misplaced: added
                .into_iter()
                .find_map(|index| self.misplaced(node, index)),
            old,
            calls: Vec::new(),
            earlier_calls,
            covered_before: old_covered,
            is_first_save,
        };
        let has_gone_back = was_known && own.log.covered < old_covered;
        if (doubt.first_lost.is_some() || doubt.misplaced.is_some() || has_gone_back)
            && own.log_doubts.len() < MAX_DOUBTS
        {
            let calls = own.handlers.iter().map(|handler| handler.call).collect();
            self.nodes[node]
                .log_doubts
                .push(LogDoubt { calls, ..doubt });
            self.settle_log_doubts(node);
        }
    }

    fn first_lost(&self, node: usize, old: &BTreeMap<Index, Term>) -> Option<EntryId> {
        let mut entries = old.iter().map(|(&index, &term)| EntryId { term, index });
        entries.find(|entry| !self.nodes[node].log.may_hold(*entry, &self.test.items))
    }

    /// The term of the saved entry before an index, or of the leader's snapshot that ends there.
    fn saved_term_before(&self, node: usize, index: Index) -> Option<Term> {
        let own = &self.nodes[node];
        own.log.term_at(index - 1, &self.test.items).or_else(|| {
            let call = own.snapshots.get(&(index - 1))?;
            let (_, last) = self.test.calls[*call].request.as_replication()?;
            Some(last?.term)
        })
    }

    /// The saved entry at an index, if no leader has it at that index, or with the same preceding entry.
    fn misplaced(&self, node: usize, index: Index) -> Option<EntryId> {
        let own = &self.nodes[node];
        let items = &self.test.items;
        if own.is_obscure {
            return None;
        }
        let item = own.log.item(index, items)?;
        let entry = EntryId {
            term: item.term?,
            index,
        };
        let is_wrong = match self.entries().get(entry) {
            _ if self.entries().is_disputed(entry.term) || self.is_contested(entry.term) => false,
            // A leader may have lost an entry that it never sent, or may not be the only leader of its term.
            Some(known) if known.command != item.command => {
                !own.stood_in.contains(&entry.term) && !self.test.habits.has_unclear_commands
            }
            Some(known) => {
                let before = known.before.zip(self.saved_term_before(node, index));
                before.is_some_and(|(theirs, saved)| theirs != saved)
            }
            None => {
                self.test.nodes > 1
                    && !own.stood_in.contains(&entry.term)
                    && index > own.snapshot_end()
            }
        };
        is_wrong.then_some(entry)
    }

    pub(super) fn settle_log_doubts(&mut self, node: usize) {
        while let Some(oldest) = self.nodes[node].log_doubts.first()
            && !self.nodes[node].is_busy_since(oldest.line)
        {
            let doubt = self.nodes[node].log_doubts.remove(0);
            let is_clear = |call: &Option<usize>| {
                call.is_some_and(|known| !self.test.calls[known].is_obscure())
            };
            if self.nodes[node].log.is_known && doubt.calls.iter().all(is_clear) {
                self.settle_misplaced(node, &doubt);
                self.settle_lost(node, &doubt);
            }
        }
    }

    fn requests(&self, doubt: &LogDoubt) -> Vec<(usize, Request)> {
        let calls = doubt
            .calls
            .iter()
            .flatten()
            .map(|call| &self.test.calls[*call]);
        calls.map(|of| (of.from, of.request.clone())).collect()
    }

    fn settle_misplaced(&mut self, node: usize, doubt: &LogDoubt) {
        let Some(entry) = doubt
            .misplaced
            .filter(|entry| self.misplaced(node, entry.index) == Some(*entry))
        else {
            return;
        };
        let log = &self.nodes[node].log;
        let items = &self.test.items;
        let known = self.entries().get(entry).filter(|of| {
            log.item(entry.index, items)
                .is_some_and(|item| item.command == of.command)
        });
        let Some((theirs, saved)) =
            known.and_then(|of| of.before.zip(self.saved_term_before(node, entry.index)))
        else {
            let own = &self.nodes[node];
            if own
                .latest_request
                .is_none_or(|(latest, _)| latest < entry.term)
                && own.saved_term == Some(entry.term)
            {
                let text = format!(
                    "Node {node} created {entry} as if it led that term, although it had not asked for any vote in it."
                );
                self.blame_at(
                    doubt.line,
                    node,
                    (Rule::MajorityOfVotes, Some("lead-in-new-term")),
                    text,
                );
                return;
            }
            let text = format!(
                "Node {node} saved an entry of term {} at index {}, but no leader has sent it that entry for that index.",
                entry.term, entry.index
            );
            self.blame_at(
                doubt.line,
                node,
                (Rule::AppendNewEntries, Some("append-again")),
                text,
            );
            return;
        };
        let text = format!(
            "Node {node} saved {entry} after an entry of term {saved}, but in its leader's log it follows one of term {theirs}."
        );
        let is_previous = |(_, request): &(_, Request)| matches!(request, Request::Append { previous: Some(previous), .. } if previous.index == entry.index - 1 && previous.term == theirs);
        let kind = match doubt.old.get(&entry.index) {
            _ if entry.index - 1 == log.covered => {
                (Rule::DeleteConflicts, Some("keep-tail-on-snapshot"))
            }
            Some(term) if *term == entry.term => (Rule::DeleteConflicts, Some("keep-tail")),
            _ if self.requests(doubt).iter().any(is_previous) => {
                (Rule::ConsistencyCheck, Some("skip-prev-log-term"))
            }
            _ => (Rule::DeleteConflicts, Some("truncate-never")),
        };
        self.blame_at(doubt.line, node, kind, text.clone());
        self.violate(doubt.line, Property::LogMatching, text);
    }

    /// Whether a request allows a follower to delete an entry.
    fn conflicts(&self, node: usize, call: &Call, lost: EntryId, doubt: &LogDoubt) -> bool {
        let entries = self.entries();
        let log = &self.nodes[node].log;
        let Request::Append {
            term,
            previous,
            last,
            ..
        } = call.request
        else {
            return false;
        };
        let Some((start, end)) = previous.zip(last) else {
            return true;
        };
        let old = |index| {
            doubt
                .old
                .get(&index)
                .copied()
                .or_else(|| log.term_at(index, &self.test.items))
        };
        if lost.index < start.index {
            // Some labs delete the whole term of a previous entry that does not match.
            let is_leaders = self.sent_term((term, call.from), lost.index) == Some(lost.term);
            return old(start.index).is_some_and(|own| own != start.term) && !is_leaders;
        }
        let index = lost.index.min(end.index);
        index > 0 && old(index).is_some_and(|own| entries.term_at(end, index) != Some(own))
    }

    fn settle_lost(&mut self, node: usize, doubt: &LogDoubt) {
        let own = &self.nodes[node];
        let requests = self.requests(doubt);
        let covered = own.log.covered;
        // Some labs install a snapshot only after the handler has ended.
        let installed = if covered != doubt.covered_before {
            own.snapshots
                .get(&covered)
                .map(|call| &self.test.calls[*call])
        } else {
            None
        };
        if covered < doubt.covered_before
            && let Some(of) = installed
        {
            let text = format!(
                "Node {node} installed node {}'s snapshot through index {covered}, although its own already reached index {}.",
                of.from, doubt.covered_before
            );
            self.blame_at(
                doubt.line,
                node,
                (Rule::KeepLogAfterSnapshot, Some("install-old-snapshot")),
                text,
            );
            return;
        }
        let Some(lost) = self.first_lost(node, &doubt.old) else {
            return;
        };
        let open = || {
            doubt
                .calls
                .iter()
                .flatten()
                .map(|call| &self.test.calls[*call])
        };
        let earlier = doubt
            .earlier_calls
            .iter()
            .map(|call| &self.test.calls[*call]);
        if open()
            .chain(earlier)
            .any(|call| self.conflicts(node, call, lost, doubt))
        {
            return;
        }
        let what = name_loss(lost, doubt);
        let snapshot = open().find(|of| matches!(of.request, Request::Snapshot { .. }));
        if let Some(leader) = installed
            .or(snapshot)
            .and_then(|of| Some((of.request.term()?, of.from)))
        {
            // Dropping the rest of the log is common, and only harmful if this leader has counted those entries.
            let acknowledged = self
                .leaderships
                .get(&leader)
                .and_then(|of| of.sent_back.get(&node));
            let is_leaders = self.sent_term(leader, lost.index) == Some(lost.term);
            if is_leaders && acknowledged.is_some_and(|of| of.any >= lost.index) {
                let text = format!(
                    "On installing a snapshot through index {covered}, node {node} deleted {what}, which it had acknowledged to the same leader."
                );
                self.blame_at(
                    doubt.line,
                    node,
                    (Rule::KeepLogAfterSnapshot, Some("discard-log-on-snapshot")),
                    text,
                );
            }
            return;
        }
        let append = requests
            .iter()
            .find_map(|(from, request)| Some((from, request.as_replication()?.1?)));
        let (kind, text) = match append {
            _ if doubt.is_first_save
                && append.is_none_or(|(_, end)| end.index + 1 != lost.index) =>
            {
                (
                    (Rule::PersistLog, Some("forget-log")),
                    format!(
                        "After a restart, node {node} saved a log without {what}, which it had saved before its crash."
                    ),
                )
            }
            Some((from, end)) => (
                (Rule::DeleteOnlyConflicts, Some("truncate-always")),
                format!(
                    "Node {node} deleted {what} on an AppendEntries from node {from} that ends at index {} and conflicts with none of its entries.",
                    end.index
                ),
            ),
            None => (
                (Rule::DeleteOnlyConflicts, None),
                format!(
                    "Node {node} deleted {what}, although no AppendEntries since its previous save conflicted with its log."
                ),
            ),
        };
        self.blame_at(doubt.line, node, kind, text);
    }
}

/// Names the removed entries from `lost` onwards.
fn name_loss(lost: EntryId, doubt: &LogDoubt) -> String {
    let last = doubt
        .old
        .last_key_value()
        .map_or(lost.index, |(index, _)| *index);
    if last == lost.index {
        lost.to_string()
    } else {
        format!("entries {} to {last}", lost.index)
    }
}
