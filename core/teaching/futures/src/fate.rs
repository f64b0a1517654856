//! Follows a write through one future.

use glassraft_base::{Micros, NodeId, Role};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Event, EventKind, NodeEvent, ProgramEvent, Setup, SystemKind};

use super::question::Write;
use super::tally::Outcome;

pub(super) struct Fate<'a> {
    write: &'a Write,
    /// Whether the original entry has been kept, once that is settled.
    is_kept: Option<bool>,
    /// Until `is_kept` is settled, the outcome under a later leader that has nothing of its own to commit.
    idle: Option<Outcome>,
    /// The leader that is the reason for `is_kept` or `idle`, and its term.
    pub(super) settled_by: Option<(NodeId, u64)>,
    /// An entry for the same write that was appended in this future and has not been ruled out.
    later: Option<LogEntry>,
    is_later_kept: bool,
    /// Until when the write may yet be appended, unless its client receives a response first.
    tries_until: Option<Micros>,
    is_client_waiting: bool,
    pub(super) is_acknowledged: bool,
}

/// Whether a leader's committed entries include an entry or rule it out; `None` if they do neither.
fn keeps(leader: &NodeFrame, entry: &LogEntry) -> Option<bool> {
    let own = leader.entry(leader.commit.min(entry.index()))?;
    // Terms never decrease along a log, so a later term at a lower index rules the entry out as well.
    (own.index() == entry.index() || own.term() > entry.term()).then(|| own == entry)
}

impl<'a> Fate<'a> {
    pub(super) fn new(write: &'a Write, setup: &Setup) -> Self {
        // The clients of etcd never repeat a write that may have been appended.
        let tries = write.entry.is_none() || setup.system == SystemKind::Raft;
        let deadline = match write.client {
            Some(_) => Micros::MAX,
            None => write.began_at + setup.options.request_timeout_us(),
        };
        Self {
            write,
            is_kept: None,
            idle: None,
            settled_by: None,
            later: None,
            is_later_kept: false,
            tries_until: (tries && !write.is_answered).then_some(deadline),
            is_client_waiting: write.client.is_some(),
            is_acknowledged: false,
        }
    }

    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, event: &Event, frame: &Frame) {
        let is_client = |id| self.is_client_waiting && self.write.client == Some(id);
        match &event.kind {
            EventKind::Responded { id, result, .. } if is_client(*id) => {
                self.respond(result.is_ok());
            }
            EventKind::Program {
                id,
                event: ProgramEvent::Printed(output),
                ..
            } if is_client(*id) => {
                if let Some(outcome) = output.outcome {
                    self.respond(!outcome.is_failure());
                }
            }
            EventKind::Node { node, event: inner } => {
                if let Some(leader) = frame
                    .node(*node)
                    .filter(|it| it.role() == Some(Role::Leader))
                {
                    self.at_leader(leader, inner, frame);
                }
            }
            _ => {}
        }
    }

    fn respond(&mut self, is_success: bool) {
        self.is_acknowledged = is_success;
        self.is_client_waiting = false;
        self.tries_until = None;
    }

    fn at_leader(&mut self, leader: &NodeFrame, event: &NodeEvent, frame: &Frame) {
        let write = self.write;
        if let NodeEvent::Appended { entries } = event {
            let is_same = |entry: &&LogEntry| match &write.entry {
                Some(original) => original.data() == entry.data(),
                None => Subject::of_entry(entry) == write.subject,
            };
            if let Some(entry) = entries.iter().find(is_same) {
                self.later = Some(entry.clone());
            }
        }
        if let Some(is_kept) = self.later.as_ref().and_then(|entry| keeps(leader, entry)) {
            self.is_later_kept |= is_kept;
            self.later = None;
            if write.entry.is_none() {
                self.settled_by = Some((leader.node, leader.term));
            }
        }
        if self.is_kept.is_some() {
            return;
        }
        // Without a no-op entry, a new leader may never learn what its predecessor has committed.
        let holds = |entry: &LogEntry| {
            entry.index() < leader.first_index
                || !frame.raft_settings().no_op() && leader.entry(entry.index()) == Some(entry)
        };
        self.is_kept = match &write.entry {
            Some(entry) if write.is_committed && holds(entry) => Some(true),
            // Had this entry been committed before it was compacted, that would be known.
            Some(entry) if entry.index() < leader.first_index => Some(false),
            Some(entry) => keeps(leader, entry),
            None => Some(false),
        };
        let is_idle = !frame.raft_settings().no_op()
            && frame.workload.clients == 0
            && leader.term_at(leader.last_index()) != Some(leader.term);
        self.idle = match &write.entry {
            Some(entry) if is_idle && holds(entry) => Some(Outcome::Held),
            Some(entry) if is_idle && leader.term > entry.term() => Some(Outcome::Doomed),
            _ => None,
        };
        let has_answer = self.is_kept.is_some() || self.idle.is_some();
        self.settled_by = has_answer.then_some((leader.node, leader.term));
    }

    pub(super) fn outcome(&self, now: Micros) -> Outcome {
        let may_return = self.later.is_some() || self.tries_until.is_some_and(|until| now <= until);
        match self.is_kept {
            Some(true) => Outcome::Survived,
            _ if self.is_later_kept && self.write.entry.is_none() => Outcome::Survived,
            Some(false) if self.is_later_kept => Outcome::Resent,
            Some(false) if !may_return => Outcome::Lost,
            None if !may_return => self.idle.unwrap_or(Outcome::Undecided),
            _ => Outcome::Undecided,
        }
    }

    /// Whether nothing is left to learn. The client of a lost write can only fail.
    pub(super) fn is_over(&self, now: Micros) -> bool {
        match self.outcome(now) {
            Outcome::Undecided => false,
            outcome => outcome == Outcome::Lost || !self.is_client_waiting,
        }
    }
}
