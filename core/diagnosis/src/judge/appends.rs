//! Checks AppendEntries at both ends, and follows what each log must and may contain.

use super::node::Handler;
use super::state::{Answer, Judge};
use crate::entries::{EntryId, Term};
use crate::rule::Rule;
use crate::trace::{Oddity, Reply, Request};
use crate::verdict::Property;

impl Judge<'_> {
    /// A lower bound for a node's log: the node's own log is at least as up-to-date as this one.
    pub(super) fn certain_log(&self, node: usize) -> Option<EntryId> {
        let own = &self.nodes[node];
        // A snapshot in a save is as good as its last entry, which is committed.
        let covered = || {
            let index = own.log.covered;
            if !own.log.is_known {
                return None;
            }
            let (term, _) = self.committed.get(&index)?;
            Some(EntryId { term: *term, index })
        };
        let saved = own.log.last(&self.test.items).or_else(covered);
        if !self.scope.logs {
            return None;
        }
        saved.max(own.has.map(|(log, _)| log))
    }

    /// Whether the node may ever have stored this entry.
    pub(super) fn can_have(&self, node: usize, entry: EntryId) -> bool {
        let own = &self.nodes[node];
        let is_arriving = own.handlers.iter().any(|handler| {
            let request = handler
                .call
                .and_then(|call| self.test.calls[call].request.as_replication());
            request.is_some_and(|(_, last)| last.is_none_or(|log| log.index >= entry.index))
        });
        own.is_obscure
            || is_arriving
            || own.may_have.get(&entry.term) >= Some(&entry.index)
            || own.stood_in.contains(&entry.term)
                && self
                    .leader_of(entry.term)
                    .is_none_or(|_| self.may_have_won(node, entry.term))
            || entry.index <= own.snapshot_end() && entry.term >= self.test.habits.first_term
    }

    /// Checks a request that a leader sends.
    pub(super) fn replicate(&mut self, call: usize) {
        let of = &self.test.calls[call];
        let entries = self.entries();
        if let Some(Oddity::BeforeLog { previous, .. }) = of.oddity {
            let text = format!(
                "Node {} sent node {} entries after prevLogIndex {previous}, although its log begins at index 1, so its nextIndex for that node has fallen below 1.",
                of.from, of.to
            );
            self.blame(of.from, Rule::SendOwnLog, None, text);
        }
        let Request::Append {
            term,
            last: Some(last),
            ..
        } = of.request
        else {
            return;
        };
        let node = of.from;
        if !self.scope.logs {
            return;
        }
        let leadership = self.leadership(term, node);
        leadership.opened_with.get_or_insert(last.index);
        if leadership.log.is_none_or(|log| log.index < last.index) {
            leadership.log = Some(last);
        }
        if let Some(Oddity::Contradicts(entry)) = of.oddity
            && !self.test.habits.has_unclear_commands
        {
            let text = format!(
                "Node {node} sent {entry} with another command or after another entry than an earlier request did."
            );
            // Once there are two versions of an entry, a leader may pass on either in good faith.
            if !self.is_contested(entry.term)
                && !self.test.entries.at(self.line - 1).is_disputed(entry.term)
            {
                self.blame(node, Rule::SendOwnLog, None, text.clone());
            }
            self.violate(self.line, Property::LogMatching, text);
        }
        if let Some((known, _)) = self.nodes[node]
            .has
            .filter(|(_, from)| *from == term && !self.is_contested(term))
        {
            let (short, long) = if known.index < last.index {
                (known, last)
            } else {
                (last, known)
            };
            if short.index > 0 && entries.lacks(long, short) {
                let text = format!(
                    "As leader of term {term}, node {node} has sent both {short} and {long}, which do not belong to the same log."
                );
                self.blame(node, Rule::SendOwnLog, None, text);
                return;
            }
        }
        self.hold(node, last, term);
    }

    /// Records that the node has this log, unless another leader may have overwritten it.
    fn hold(&mut self, node: usize, log: EntryId, term: Term) {
        if self.is_contested(term) {
            return;
        }
        let own = &mut self.nodes[node];
        let is_longer = own
            .has
            .is_none_or(|(known, from)| (from, known.index) < (term, log.index));
        if log.index > 0 && is_longer && own.latest_request.is_none_or(|(latest, _)| latest <= term)
        {
            own.has = Some((log, term));
        }
    }

    /// Records that a request has reached a node, which may act on it at any time from now.
    pub(super) fn offer(&mut self, node: usize, call: Option<usize>) {
        let own = &mut self.nodes[node];
        for doubt in &mut own.log_doubts {
            doubt.calls.push(call);
        }
        if call.is_none_or(|known| self.test.calls[known].is_obscure()) {
            own.is_obscure = true;
            own.has = None;
            own.handlers
                .iter_mut()
                .for_each(|handler| handler.least_log = None);
        }
        let Some(known) = call else {
            // An unrecorded request may come from any recent leader, which may have counted replies that were not recorded either.
            let highest = self
                .leaderships
                .values()
                .rev()
                .take(self.test.nodes)
                .filter_map(|of| Some(of.log?.index))
                .max();
            own.told_commit = own.told_commit.max(highest.unwrap_or(0));
            return;
        };
        let request = &self.test.calls[known].request;
        let Some((term, last)) = request.as_replication() else {
            return;
        };
        own.latest_request = own.latest_request.max(Some((term, known)));
        match *request {
            Request::Append { leader_commit, .. } => {
                own.told_commit = own.told_commit.max(leader_commit.unwrap_or(0));
            }
            _ => {
                let end = last.map_or(i64::from(i32::MAX), |entry| entry.index);
                own.told_commit = own.told_commit.max(end);
                own.snapshots.insert(end, known);
            }
        }
        if self.nodes[node]
            .has
            .is_some_and(|(_, from)| from < term || from == term && self.is_contested(term))
        {
            self.nodes[node].has = None;
            let remaining = self.certain_log(node);
            for handler in &mut self.nodes[node].handlers {
                handler.least_log = handler.least_log.min(remaining);
            }
        }
    }

    pub(super) fn observe_log(&self, node: usize, handler: &mut Handler) {
        let log = &self.nodes[node].log;
        let items = &self.test.items;
        if let Some(Request::Append { previous, last, .. }) =
            handler.call.map(|call| &self.test.calls[call].request)
        {
            // Labs differ in what they do with a request that begins within their snapshot.
            let is_open = !log.is_known || previous.is_none_or(|entry| entry.index < log.covered);
            handler.had_previous |=
                is_open || previous.is_some_and(|entry| log.may_hold(entry, items));
            handler.had_last |= is_open || last.is_none_or(|entry| log.may_hold(entry, items));
        }
    }

    /// Stops following a handler, which may have stored the entries of its request although no reply says so.
    pub(super) fn abandon(&mut self, node: usize, handler: &Handler) {
        let request = handler.call.map(|call| &self.test.calls[call].request);
        let entries = self.entries();
        let own = &mut self.nodes[node];
        match request {
            Some(Request::Append {
                last: Some(last),
                previous,
                ..
            }) => {
                let is_new =
                    |(_, end): &(_, EntryId)| previous.is_none_or(|entry| end.index > entry.index);
                for (_, end) in entries.stretches(*last).take_while(is_new) {
                    own.is_obscure |= entries.is_disputed(end.term);
                    let highest = own.may_have.entry(end.term).or_default();
                    *highest = end.index.max(*highest);
                }
            }
            Some(Request::Append {
                previous: Some(_), ..
            }) => own.is_obscure = true,
            _ => {}
        }
    }

    pub(super) fn answer_leader(&mut self, call: usize, handler: &Handler, reply: Reply) {
        let of = &self.test.calls[call];
        let Some((term, last)) = of.request.as_replication() else {
            return;
        };
        let node = of.to;
        if let Request::Append {
            previous: Some(previous),
            ..
        } = of.request
            && self.scope.logs
            && !of.is_obscure()
        {
            match reply.is_accepted {
                Some(true) => self.check_success(call, handler, previous, last),
                Some(false) if reply.term == Some(term) => {
                    self.check_rejection(call, handler, previous);
                }
                _ => {}
            }
            let own = &mut self.nodes[node];
            let is_held = |entry| own.log.may_hold(entry, &self.test.items);
            if own.log.is_known && !last.is_some_and(is_held) {
                own.mismatches.insert(call);
            }
            let is_stored = reply.is_accepted == Some(true) && handler.had_last;
            let may_be_compacted = previous.index
                < own.told_commit.max(own.most_applied).max(own.log.covered)
                && !(own.log.is_known && previous.index >= own.log.covered);
            if is_stored
                && !may_be_compacted
                && let Some(log) = last
            {
                self.hold(node, log, term);
            }
        }
        let is_possible = reply.is_accepted.unwrap_or(reply.term <= Some(term));
        if is_possible {
            self.abandon(node, handler);
        }
        if reply.is_accepted == Some(true)
            && of.from != node
            && self.nodes[node].active_in <= Some(term)
        {
            self.nodes[node].active_in = None;
        }
        // Through its hints, any reply can tell the leader all that the follower has acknowledged so far.
        let sent_back = self
            .leadership(term, of.from)
            .sent_back
            .entry(node)
            .or_default();
        let reached = match of.oddity {
            Some(Oddity::BeforeLog { count, .. }) => Some(EntryId { term, index: count }),
            _ => last,
        };
        if is_possible && let Some(log) = reached {
            sent_back.any = sent_back.any.max(log.index);
            sent_back.own_term =
                sent_back
                    .own_term
                    .max(if log.term == term { log.index } else { 0 });
        }
        let answer = Answer::Entries(*sent_back);
        self.answers.insert(call, answer);
    }

    fn check_success(
        &mut self,
        call: usize,
        handler: &Handler,
        previous: EntryId,
        last: Option<EntryId>,
    ) {
        let of = &self.test.calls[call];
        let items = &self.test.items;
        let node = of.to;
        let from = of.from;
        let log = &self.nodes[node].log;
        let found = |index| match log.term_at(index, items) {
            Some(term) => format!("its entry {index} has term {term}"),
            None => format!("its log ends at index {}", log.last_index()),
        };
        let is_unsaved =
            |entry: EntryId| entry.index > log.last_index() && self.can_have(node, entry);
        // Like etcd, a lab may answer a request that begins below its commitIndex without looking at the entries.
        let next = previous.index + 1;
        let is_outdated = next <= self.nodes[node].told_commit
            && log.term_at(next, items).is_some_and(|own| {
                last.and_then(|end| self.entries().term_at(end, next)) == Some(own)
            });
        let is_foreign = previous.index > 0 && !self.can_have(node, previous);
        if is_foreign || (!handler.had_previous && !is_unsaved(previous)) {
            let has_other = log.is_known && log.term_at(previous.index, items).is_some();
            let change = match last {
                _ if last == Some(previous) => "skip-heartbeat-check",
                _ if has_other => "skip-prev-log-term",
                _ => "skip-log-check",
            };
            let reason = if handler.had_previous {
                "it has never received that entry".to_owned()
            } else {
                found(previous.index)
            };
            let text = format!(
                "Node {node} accepted an AppendEntries from node {from} whose previous entry is {previous}, although {reason}."
            );
            self.blame(node, Rule::ConsistencyCheck, Some(change), text);
        } else if !handler.had_last
            && !is_outdated
            && let Some(entry) = last
        {
            let differs = |index: &i64| {
                log.term_at(*index, items)
                    .zip(self.entries().term_at(entry, *index))
                    .is_some_and(|(own, theirs)| own != theirs)
            };
            let conflict = Some(entry.index.min(log.last_index())).filter(differs);
            let text = format!(
                "Node {node} acknowledged node {from}'s log up to {entry}, although according to its last save, {}.",
                found(conflict.unwrap_or(entry.index))
            );
            match conflict {
                Some(_) => self.blame(
                    node,
                    Rule::DeleteConflicts,
                    Some("truncate-never"),
                    text + " It has either kept the conflicting entry or not saved the new one.",
                ),
                None => self.blame(
                    node,
                    Rule::PersistLog,
                    Some("acknowledge-unsynced"),
                    text + " It has either not appended the new entries or not saved them.",
                ),
            }
        }
    }

    /// Checks a rejection. A needless one only costs time, but without saves it is the only sign of lost entries.
    fn check_rejection(&mut self, call: usize, handler: &Handler, previous: EntryId) {
        let of = &self.test.calls[call];
        let own = &self.nodes[of.to];
        let is_current = own.latest_request == of.request.term().zip(Some(call));
        let held = own
            .has
            .filter(|(_, from)| Some(*from) == of.request.term())
            .map(|(log, _)| log);
        let was_held = handler
            .least_log
            .zip(held)
            .is_some_and(|(before, now)| before == now && now.index >= previous.index);
        let is_compactable = previous.index <= own.told_commit.max(own.most_applied);
        if was_held && is_current && !is_compactable && !own.log.is_known {
            let text = format!(
                "Node {} rejected an AppendEntries whose previous entry is {previous}, although it had acknowledged that entry to the same leader, so it has lost it.",
                of.to
            );
            let change = if own.life > 0 {
                (Rule::PersistLog, "forget-log")
            } else {
                (Rule::DeleteOnlyConflicts, "truncate-always")
            };
            self.blame(of.to, change.0, Some(change.1), text);
        }
    }
}
