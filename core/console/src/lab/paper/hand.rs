//! `hand`, which gives a node an AppendEntries or a RequestVote with fields of the user's choice.

use std::collections::BTreeMap;

use glassraft_base::stdio::CommandOutput;
use glassraft_base::{NodeId, Role};
use glassraft_raft::{Order, Request};
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind, RaftMessage};

use super::exchange::HALTS;
use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
use crate::logs::described_log;
use crate::notation;

/// The fields of each request under the paper's names. The first one names the sender.
const APPEND_FIELDS: [&str; 6] = [
    "leaderId",
    "term",
    "prevLogIndex",
    "prevLogTerm",
    "entries",
    "leaderCommit",
];
const VOTE_FIELDS: [&str; 4] = ["candidateId", "term", "lastLogIndex", "lastLogTerm"];

/// The fields that the user has given.
#[derive(Debug, Default)]
struct Fields {
    from: Option<NodeId>,
    entries: Vec<u64>,
    numbers: BTreeMap<&'static str, u64>,
}

/// `hand NODE AppendEntries|RequestVote [FIELD VALUE …]`.
pub(crate) fn hand(args: &mut Arguments<'_>) -> LabResult {
    let (frame, node) = (args.frame(), args.node()?);
    let is_append = args.parse("AppendEntries or RequestVote", |word| {
        let is_append = is_named(word, "AppendEntries");
        (is_append || is_named(word, "RequestVote")).then_some(is_append)
    })?;
    let (names, role) = if is_append {
        (&APPEND_FIELDS[..], Role::Leader)
    } else {
        (&VOTE_FIELDS[..], Role::Candidate)
    };
    let fields = Fields::read(args, names)?;
    let chosen = fields.from.or_else(|| usual_sender(frame, node, role));
    let Some((sender, receiver)) = chosen.and_then(|id| frame.node(id)).zip(frame.node(node))
    else {
        return Err(LabError::failed(
            "the cluster has no other node that could send the message",
        ));
    };
    let request = if is_append {
        fields.append_entries(sender, receiver)
    } else {
        fields.request_vote(sender, receiver)
    };
    let from = sender.node;
    let orders = vec![Order::Hand { from, request }];
    Ok(LabCommand::Orders { node, orders })
}

/// Whether a word is a name, apart from case, hyphens and underscores.
fn is_named(word: &str, name: &str) -> bool {
    word.replace(['-', '_'], "").eq_ignore_ascii_case(name)
}

/// The other node with this role in the highest term, or else the first other node.
fn usual_sender(frame: &Frame, receiver: NodeId, role: Role) -> Option<NodeId> {
    let mut others = frame.nodes.iter().filter(|node| node.node != receiver);
    let fitting = others.clone().filter(|node| node.role() == Some(role));
    let sender = fitting
        .max_by_key(|node| node.term)
        .or_else(|| others.next());
    sender.map(|node| node.node)
}

fn term_at(node: &NodeFrame, index: u64) -> Option<u64> {
    node.entry(index).map(LogEntry::term)
}

impl Fields {
    fn read(args: &mut Arguments<'_>, names: &[&'static str]) -> Result<Self, LabError> {
        // `term=3`, `term = 3` and `term: 3,` all mean `term 3`.
        let parts = std::iter::from_fn(|| args.next()).flat_map(|word| word.split(['=', ':']));
        let trimmed = parts.map(|part| part.trim_end_matches(','));
        let words: Vec<String> = trimmed
            .filter(|part| !part.is_empty())
            .map(str::to_owned)
            .collect();
        let rest = &mut Arguments::new(&words, args.frame());
        let expected = format!("a field of this message (from, {})", names[1..].join(", "));
        let mut fields = Self::default();
        while !rest.is_empty() {
            let name = rest.parse(&expected, |word| {
                let found = names.iter().find(|name| is_named(word, name));
                found.or(names.first().filter(|_| word == "from")).copied()
            })?;
            if name == names[0] {
                fields.from = Some(rest.node()?);
            } else if name == "entries" {
                let terms = "the terms of entries, such as 224, [9,10] or - for none";
                fields.entries = rest.parse(terms, notation::parse_log)?;
            } else {
                let number: u32 = rest.number(&format!("a whole number for {name}"))?;
                fields.numbers.insert(name, number.into());
            }
        }
        Ok(fields)
    }

    fn get(&self, name: &str) -> Option<u64> {
        self.numbers.get(name).copied()
    }

    /// The index and term of the entry that a request names. What the user has left out comes from the logs.
    fn entry(
        &self,
        (index, term): (&str, &str),
        sender: &NodeFrame,
        receiver: &NodeFrame,
    ) -> (u64, u64) {
        let at = self.get(index).unwrap_or_else(|| sender.last_index());
        let known = term_at(sender, at).or_else(|| term_at(receiver, at));
        let beyond = term_at(sender, sender.last_index()).unwrap_or(1);
        let usual = known.unwrap_or(if at == 0 { 0 } else { beyond });
        (at, self.get(term).unwrap_or(usual))
    }

    fn append_entries(self, sender: &NodeFrame, receiver: &NodeFrame) -> Request {
        let (prev_log_index, prev_log_term) =
            self.entry(("prevLogIndex", "prevLogTerm"), sender, receiver);
        let newest = self.entries.iter().copied().fold(prev_log_term, u64::max);
        // A term has only one leader.
        let lowest = match receiver.role() {
            Some(Role::Leader) if sender.role() != Some(Role::Leader) => receiver.term + 1,
            _ => 1,
        };
        Request::AppendEntries {
            term: self
                .get("term")
                .unwrap_or(sender.term.max(newest).max(lowest)),
            prev_log_index,
            prev_log_term,
            leader_commit: self.get("leaderCommit").unwrap_or(sender.commit),
            entries: self.entries,
        }
    }

    fn request_vote(self, sender: &NodeFrame, receiver: &NodeFrame) -> Request {
        let (last_log_index, last_log_term) =
            self.entry(("lastLogIndex", "lastLogTerm"), sender, receiver);
        let usual = match sender.role() {
            Some(Role::Candidate) => sender.term,
            _ => sender.term.max(receiver.term).max(last_log_term) + 1,
        };
        Request::RequestVote {
            term: self.get("term").unwrap_or(usual),
            last_log_index,
            last_log_term,
        }
    }
}

/// The whole message, the answer of the node that has just received it, and the state of that node.
pub(super) fn outcome(run: &Run, node: NodeId, from: NodeId, request: &Request) -> CommandOutput {
    let mut lines = vec![format!("{node} receives {}", described(from, request))];
    let step = run.raft_step_at(run.frame().events);
    let reply = step
        .as_ref()
        .filter(|it| it.node == node)
        .and_then(|it| it.reply());
    lines.extend(reply.map(|message| format!("{node} answers: {}", answer(message))));
    lines.extend(run.frame().node(node).map(|own| match own.role() {
        None if !run.frame().raft_settings().broken().is_empty() => {
            format!("{node} has {}, and {HALTS}", described_log(own))
        }
        None => {
            format!("{node} halts, because the message would remove entries that it has committed")
        }
        Some(role) => format!(
            "{node} is a {} in term {}, has {}, and its commitIndex is {}",
            role.name(),
            own.term,
            described_log(own),
            own.commit
        ),
    }));
    CommandOutput::success(&lines.join("\n"))
}

fn described(from: NodeId, request: &Request) -> String {
    match request {
        Request::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
        } => format!(
            "AppendEntries from {from}: term {term}, prevLogIndex {prev_log_index}, prevLogTerm {prev_log_term}, \
             entries {}, leaderCommit {leader_commit}",
            notation::log(entries)
        ),
        Request::RequestVote {
            term,
            last_log_index,
            last_log_term,
        } => format!(
            "RequestVote from {from}: term {term}, lastLogIndex {last_log_index}, lastLogTerm {last_log_term}"
        ),
        _ => format!("a request from {from}"),
    }
}

fn answer(message: &RaftMessage) -> String {
    let packet = message.packet;
    let field = match packet.kind {
        MessageKind::VoteResponse => "voteGranted",
        _ => "success",
    };
    let hint = match (message.reject_hint, packet.log_term) {
        (None, _) => String::new(),
        (Some(length), 0) => format!(", XLen {length}"),
        (Some(index), term) => format!(", XTerm {term}, XIndex {index}"),
    };
    format!("term {}, {field} {}{hint}", packet.term, !packet.reject)
}
