//! Puts the events of a trace into words.

use crate::saved_state::VotePlace;
use crate::trace::{Event, Reply, Request, Test, What};

impl Request {
    /// The arguments of the request, under the paper's names.
    #[must_use]
    pub fn arguments(&self) -> String {
        let mut parts: Vec<String> = self
            .term()
            .map(|term| format!("term {term}"))
            .into_iter()
            .collect();
        match *self {
            Self::Vote {
                last: Some(last), ..
            } => parts.push(format!(
                "lastLogIndex {}, lastLogTerm {}",
                last.index, last.term
            )),
            Self::Snapshot {
                last: Some(last), ..
            } => parts.push(format!(
                "lastIncludedIndex {}, lastIncludedTerm {}",
                last.index, last.term
            )),
            Self::Append {
                previous,
                last,
                leader_commit,
                ..
            } => {
                parts.extend(
                    previous
                        .map(|of| format!("prevLogIndex {}, prevLogTerm {}", of.index, of.term)),
                );
                parts.extend(previous.zip(last).map(|(before, end)| {
                    match end.index - before.index {
                        0 => "no entries".to_owned(),
                        1 => format!("entry {}", end.index),
                        _ => format!("entries {} to {}", before.index + 1, end.index),
                    }
                }));
                parts.extend(leader_commit.map(|index| format!("leaderCommit {index}")));
            }
            _ => {}
        }
        parts.join(", ")
    }

    fn with_arguments(&self) -> String {
        match self.arguments() {
            none if none.is_empty() => self.name().to_owned(),
            some => format!("{} ({some})", self.name()),
        }
    }
}

impl Test {
    /// One sentence on an event of this test.
    #[must_use]
    pub fn describe(&self, event: &Event) -> String {
        let did = match event.what {
            What::Start => "starts".to_owned(),
            What::Crash => "crashes".to_owned(),
            What::Send { call } => format!(
                "sends node {} {}",
                self.calls[call].to,
                self.calls[call].request.with_arguments()
            ),
            What::Receive { call: Some(call) } => format!(
                "receives node {}'s {}",
                self.calls[call].from,
                self.calls[call].request.with_arguments()
            ),
            What::Reply {
                call: Some(call),
                reply,
            } => self.describe_reply(call, reply),
            What::Return {
                call: Some(call),
                has_reply,
            } => {
                let verb = if has_reply {
                    "receives"
                } else {
                    "stops waiting for"
                };
                format!(
                    "{verb} node {}'s reply to the {} of trace line {}",
                    self.calls[call].to,
                    self.calls[call].request.name(),
                    self.calls[call].line
                )
            }
            What::Receive { call: None } => "receives a request that was not recorded".to_owned(),
            What::Reply { call: None, .. } => "answers a request that was not recorded".to_owned(),
            What::Return { call: None, .. } => "ends a call that was not recorded".to_owned(),
            What::Apply { index, command } => {
                format!("applies {} at index {index}", self.command(command))
            }
            What::Snapshot { index } => format!("applies a snapshot up to index {index}"),
            What::Save { number } => self.describe_save(number),
        };
        format!("Node {} {did}.", event.node)
    }

    fn describe_reply(&self, call: usize, reply: Reply) -> String {
        let of = &self.calls[call];
        let did = match (&of.request, reply.is_accepted) {
            (Request::Vote { .. }, Some(true)) => format!("grants node {} its vote", of.from),
            (Request::Vote { .. }, Some(false)) => format!("refuses node {} its vote", of.from),
            (
                Request::Append {
                    previous: Some(previous),
                    ..
                },
                Some(false),
            ) => format!(
                "rejects node {}'s AppendEntries (prevLogIndex {})",
                of.from, previous.index
            ),
            (request, Some(true)) => format!("accepts node {}'s {}", of.from, request.name()),
            (request, Some(false)) => format!("rejects node {}'s {}", of.from, request.name()),
            (request, None) => format!("answers node {}'s {}", of.from, request.name()),
        };
        did + &reply
            .term
            .map(|term| format!(", replying with term {term}"))
            .unwrap_or_default()
    }

    fn describe_save(&self, number: usize) -> String {
        let save = &self.saves[number];
        let Some(term) = self.layout.term.and_then(|place| save.number(place)) else {
            return "saves its state".to_owned();
        };
        let vote = match self.layout.vote {
            VotePlace::At { place, offset } => match save.number(place).map(|vote| vote - offset) {
                Some(node) if (0..self.nodes as i64).contains(&node) => {
                    format!(", with a vote for node {node}")
                }
                _ => ", with no vote".to_owned(),
            },
            _ => String::new(),
        };
        format!("saves its state in term {term}{vote}")
    }
}
