//! A run in a few lines.

use std::fmt;

use glassraft_base::text::seconds;
use glassraft_base::{Micros, NodeId, Role};
use glassraft_world::{Event, EventId, EventKind, NodeEvent, Outcome, ProgramEvent};

/// The maximum number of leaders in the list. Older ones are only counted.
const MAX_LED: usize = 1_000;

/// A node that became leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Led {
    /// The time, in µs.
    pub at: Micros,
    pub term: u64,
    pub node: NodeId,
}

/// The number of requests by their result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requests {
    /// Requests with a response.
    pub ok: u64,
    /// Requests with an error that had no effect.
    pub failed: u64,
    /// Requests with an error that may have been applied.
    pub unknown: u64,
    /// Requests without a result so far.
    pub open: u64,
}

/// The number of messages between nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Messages {
    /// Messages sent.
    pub sent: u64,
    /// Messages delivered.
    pub delivered: u64,
    /// Messages lost.
    pub lost: u64,
}

/// The result of a checker for one safety property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// The name of the property.
    pub promise: String,
    /// The event that violated it, if any.
    pub broken_by: Option<EventId>,
}

/// A run in a few lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    /// The number of events.
    pub events: u64,
    /// The time of the last event, in µs.
    pub until: Micros,
    /// The last thousand leaders, oldest first.
    pub leaders: Vec<Led>,
    /// The number of earlier leaders that the list leaves out.
    pub leaders_before: u64,
    /// The highest term.
    pub term: u64,
    /// The highest commit index.
    pub commit: u64,
    /// The number of crashes of nodes.
    pub crashes: u64,
    /// Actions of the user, except for requests.
    pub actions: u64,
    /// The number of requests, by their result.
    pub requests: Requests,
    /// The number of messages that were sent, delivered and lost.
    pub messages: Messages,
    /// The results of the checkers. [`Summary::of`] leaves them empty for the caller.
    pub verdicts: Vec<Verdict>,
}

impl Summary {
    /// The summary of events.
    #[must_use]
    pub fn of<'a>(events: impl IntoIterator<Item = (EventId, &'a Event)>) -> Self {
        let mut summary = Self::default();
        for (_, event) in events {
            summary.add(event);
        }
        summary
    }

    /// Adds the next event.
    pub fn add(&mut self, event: &Event) {
        self.events += 1;
        self.until = event.at;
        match &event.kind {
            EventKind::Node { node, event: inner } => self.add_node_event(event.at, *node, inner),
            EventKind::Acted { .. } => self.actions += 1,
            EventKind::Rerouted { .. } | EventKind::Stream { .. } => {}
            EventKind::Program { event, .. } => self.add_program_event(event),
            EventKind::Sent { .. } => self.messages.sent += 1,
            EventKind::Delivered { .. } => self.messages.delivered += 1,
            EventKind::Lost { .. } => self.messages.lost += 1,
            EventKind::Requested { .. } => self.requests.open += 1,
            EventKind::Responded {
                result, unknown, ..
            } => {
                self.requests.open = self.requests.open.saturating_sub(1);
                match (&**result, unknown) {
                    (Ok(_), _) => self.requests.ok += 1,
                    (Err(_), true) => self.requests.unknown += 1,
                    (Err(_), false) => self.requests.failed += 1,
                }
            }
        }
    }

    /// Counts an event of a client program. A command that is typed at such a program counts as a request.
    fn add_program_event(&mut self, event: &ProgramEvent) {
        let outcome = match event {
            ProgramEvent::Typed(_) => {
                self.requests.open += 1;
                return;
            }
            ProgramEvent::Printed(output) => output.outcome,
            _ => None,
        };
        let Some(outcome) = outcome else {
            return;
        };
        self.requests.open = self.requests.open.saturating_sub(1);
        match outcome {
            Outcome::Done => self.requests.ok += 1,
            Outcome::Refused => self.requests.failed += 1,
            Outcome::Unknown => self.requests.unknown += 1,
        }
    }

    fn add_node_event(&mut self, at: Micros, node: NodeId, event: &NodeEvent) {
        match event {
            NodeEvent::Became { role, term, .. } => {
                self.term = self.term.max(*term);
                let led = Led {
                    at,
                    term: *term,
                    node,
                };
                let last = self.leaders.last();
                let is_known = last.is_some_and(|last| (last.term, last.node) == (*term, node));
                if *role == Role::Leader && !is_known {
                    self.add_leader(led);
                }
            }
            NodeEvent::Committed { index } => self.commit = self.commit.max(*index),
            NodeEvent::Crashed(_) => self.crashes += 1,
            _ => {}
        }
    }

    fn add_leader(&mut self, led: Led) {
        if self.leaders.len() == MAX_LED {
            self.leaders.remove(0);
            self.leaders_before += 1;
        }
        self.leaders.push(led);
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write(f, &[])
    }
}

impl Summary {
    /// Writes the summary, in which the properties with these names are undecided unless they are violated.
    ///
    /// # Errors
    /// The output has failed.
    pub fn write(&self, f: &mut dyn fmt::Write, undecided: &[&str]) -> fmt::Result {
        let Requests {
            ok,
            failed,
            unknown,
            open,
        } = self.requests;
        let Messages {
            sent,
            delivered,
            lost,
        } = self.messages;
        writeln!(f, "time       {}", seconds(self.until))?;
        writeln!(f, "events     {}", self.events)?;
        writeln!(f, "term       {}", self.term)?;
        writeln!(f, "committed  through index {}", self.commit)?;
        writeln!(
            f,
            "actions    {}, of them {} crashes",
            self.actions, self.crashes
        )?;
        writeln!(
            f,
            "requests   {ok} ok, {failed} failed, {unknown} unknown, {open} open"
        )?;
        writeln!(
            f,
            "messages   {sent} sent, {delivered} delivered, {lost} lost"
        )?;
        if self.leaders_before > 0 {
            writeln!(f, "leaders    {} more before", self.leaders_before)?;
        }
        for Led { at, term, node } in &self.leaders {
            writeln!(f, "leader     {node} in term {term} from {}", seconds(*at))?;
        }
        for Verdict { promise, broken_by } in &self.verdicts {
            match broken_by {
                None if undecided.contains(&promise.as_str()) => {
                    writeln!(f, "promise    {promise}: undecided")?;
                }
                None => writeln!(f, "promise    {promise}: kept")?,
                Some(EventId(id)) => writeln!(f, "promise    {promise}: broken by event {id}")?,
            }
        }
        Ok(())
    }
}
