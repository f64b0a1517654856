//! What a run shows about the programs apart from its verdicts: their last lines, their errors and how much they send.

use std::collections::{BTreeMap, VecDeque};

use glassraft_base::{Micros, NodeId, shorten};
use glassraft_maelstrom::{HostNote, Report};
use glassraft_world::{Action, Event, EventKind, LogLine, NodeEvent, Remark};

use super::cause::CauseFinder;
use super::requests::Requests;

/// How many lines of each program explain a failure, how many hints precede them, and how long each can be.
const LAST_LINES: usize = 10;
const MAX_HINTS: usize = 2;
const MAX_CHARS: usize = 500;

/// A run ends when all programs together have sent this much in messages and reports, before its record is full.
const MAX_SENT: Volume = Volume {
    lines: 800_000,
    bytes: 512 << 20,
};

/// How much is recorded of the programs' lines that are neither messages nor reports. After that, only the last ones are kept.
const MAX_LOGGED: Volume = Volume {
    lines: 100_000,
    bytes: 32 << 20,
};

/// Programs flood the network if they exceed all three of these numbers of messages. Each kB counts as one more.
const FLOOD_IN_ALL: u64 = 30_000;
const FLOOD_PER_REQUEST: u64 = 200;
const FLOOD_PER_SECOND: u64 = 1_000;

#[derive(Default)]
struct Volume {
    lines: u64,
    bytes: u64,
}

impl Volume {
    fn add(&mut self, line: &str) {
        self.lines += 1;
        self.bytes += line.len() as u64;
    }

    fn exceeds(&self, limit: &Self) -> bool {
        self.lines > limit.lines || self.bytes > limit.bytes
    }
}

#[derive(Default)]
pub(super) struct Symptoms {
    sent: Volume,
    logged: Volume,
    /// The last lines of each node, numbered across all nodes.
    tails: BTreeMap<NodeId, VecDeque<(u64, String)>>,
    noted: u64,
    /// What Glassraft has said first about mistakes of the programs. A traceback must not push it out of sight.
    hints: Vec<(NodeId, String)>,
    causes: BTreeMap<NodeId, CauseFinder>,
    /// The latest exception, which may have ended only one thread.
    exception: Option<String>,
    /// The first node that sent more messages than are passed on, and the first that sent more reports.
    lost_messages: Option<NodeId>,
    pub(super) lost_reports: Option<NodeId>,
    pub(super) requests: Requests,
}

impl Symptoms {
    /// Counts a line of a program. Returns whether the run is to record it.
    pub(super) fn admit(&mut self, action: &Action) -> bool {
        let Action::Output {
            node,
            line,
            is_error,
        } = action
        else {
            return true;
        };
        if !is_error || Report::is_report(line) {
            self.sent.add(line);
            return true;
        }
        self.logged.add(line);
        let has_room = !self.logged.exceeds(&MAX_LOGGED);
        if !has_room {
            self.note(*node, &HostNote::log_line(line));
        }
        has_room
    }

    pub(super) fn observe(&mut self, event: &Event) {
        self.requests.observe(event);
        match &event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Logged(line),
            } => self.note(*node, line),
            // A short request can make a service send a long reply.
            EventKind::Node {
                event: NodeEvent::Service(message),
                ..
            } if message.is_reply => {
                self.sent.bytes += message.line.len() as u64;
            }
            _ => {}
        }
    }

    fn note(&mut self, node: NodeId, whole: &LogLine) {
        let line = shorten(whole, MAX_CHARS);
        if whole.is_about_mistake() && self.hints.len() < MAX_HINTS {
            self.hints.push((node, line.clone()));
        }
        match whole.remark() {
            Some(Remark::MessagesLeftOut) => _ = self.lost_messages.get_or_insert(node),
            Some(Remark::ReportsLeftOut) => _ = self.lost_reports.get_or_insert(node),
            _ => {}
        }
        let causes = self.causes.entry(node).or_default();
        causes.read(&line);
        if let Some(cause) = causes.cause() {
            self.exception = Some(format!("{node}: {cause}"));
        }
        self.noted += 1;
        let tail = self.tails.entry(node).or_default();
        tail.push_back((self.noted, line));
        if tail.len() > LAST_LINES {
            tail.pop_front();
        }
    }

    /// The line that best explains why programs that are still running do not answer properly.
    pub(super) fn clue(&self) -> Option<String> {
        let hint = || {
            self.hints
                .first()
                .map(|(node, line)| format!("{node}: {line}"))
        };
        self.exception.clone().or_else(hint)
    }

    /// The hints, and the last lines that the programs, or the one on a node, have written to standard error.
    pub(super) fn last_lines(&self, of: Option<NodeId>) -> Vec<(NodeId, String)> {
        let is_wanted = |node: NodeId| of.is_none_or(|wanted| wanted == node);
        let mut all = BTreeMap::new();
        for (node, tail) in self.tails.iter().filter(|(node, _)| is_wanted(**node)) {
            all.extend(
                tail.iter()
                    .map(|(number, line)| (number, (*node, line.clone()))),
            );
        }
        let earlier = all.len().saturating_sub(LAST_LINES);
        let last: Vec<_> = all.into_values().skip(earlier).collect();
        let hints = self
            .hints
            .iter()
            .filter(|hint| is_wanted(hint.0) && !last.contains(hint));
        hints.chain(&last).cloned().collect()
    }

    /// Whether the programs have sent more than a run can hold.
    pub(super) fn is_full(&self) -> bool {
        self.sent.exceeds(&MAX_SENT)
    }

    /// Says that the programs send too much, if they have done so up to this time.
    pub(super) fn flood(&self, now: Micros) -> Option<String> {
        let Volume { lines, bytes } = &self.sent;
        let seconds = now.div_ceil(1_000_000);
        let most = FLOOD_IN_ALL
            .max(FLOOD_PER_REQUEST * self.requests.count)
            .max(FLOOD_PER_SECOND * seconds);
        let amount = if self.is_full() || lines + bytes / 1_000 > most {
            format!("{lines} lines and {} MB in {seconds} s", bytes / 1_000_000)
        } else {
            format!("some from {} had to be dropped", self.lost_messages?)
        };
        Some(format!("it sends too many messages ({amount})"))
    }
}
