//! `hand`, which gives a node a request of Figure 2 or Figure 13 with fields of the user's choice.

use std::collections::BTreeMap;

use glassraft_base::stdio::CommandOutput;
use glassraft_base::{NodeId, Role};
use glassraft_raft::answers_snapshot;
use glassraft_run::{Frame, NodeFrame, Run};
use glassraft_world::orders::{Order, Request};
use glassraft_world::{MessageKind, RaftMessage, Ruling};

use super::exchange::HALTS;
use super::state::holdings;
use crate::lab::arguments::{Arguments, LabError};
use crate::lab::command::{LabCommand, LabResult};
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
const SNAPSHOT_FIELDS: [&str; 6] = [
    "leaderId",
    "term",
    "lastIncludedIndex",
    "lastIncludedTerm",
    "offset",
    "done",
];

/// Makes a request of the given fields, its sender and its receiver.
type Complete = fn(Fields, &NodeFrame, &NodeFrame) -> Request;

/// Each request with its fields and the role of its sender.
const KINDS: [(&str, &[&str], Role, Complete); 3] = [
    (
        "AppendEntries",
        &APPEND_FIELDS,
        Role::Leader,
        Fields::append_entries,
    ),
    (
        "RequestVote",
        &VOTE_FIELDS,
        Role::Candidate,
        Fields::request_vote,
    ),
    (
        "InstallSnapshot",
        &SNAPSHOT_FIELDS,
        Role::Leader,
        Fields::install_snapshot,
    ),
];

/// The fields that the user has given.
#[derive(Debug, Default)]
struct Fields {
    from: Option<NodeId>,
    entries: Vec<u64>,
    numbers: BTreeMap<&'static str, u64>,
}

/// `hand NODE AppendEntries|RequestVote|InstallSnapshot [FIELD VALUE …]`.
pub(crate) fn hand(args: &mut Arguments<'_>) -> LabResult {
    let frame = args.frame();
    let node = args.node()?;
    let (_, names, role, complete) = args
        .parse("AppendEntries, RequestVote or InstallSnapshot", |word| {
            KINDS.into_iter().find(|(name, ..)| is_named(word, name))
        })?;
    let fields = Fields::read(args, names)?;
    let chosen = fields.from.or_else(|| usual_sender(frame, node, role));
    let Some((sender, receiver)) = chosen.and_then(|id| frame.node(id)).zip(frame.node(node))
    else {
        return Err(LabError::failed(
            "the cluster has no other node that could send the message",
        ));
    };
    let request = complete(fields, sender, receiver);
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
                match found {
                    None if word == "from" => names.first().copied(),
                    _ => found.copied(),
                }
            })?;
            if name == names[0] {
                fields.from = Some(rest.node()?);
            } else if name == "entries" {
                let terms = "the terms of entries, such as 224, [9,10] or - for none";
                fields.entries = rest.parse(terms, notation::parse_log)?;
            } else if let "offset" | "done" = name {
                if !rest.take(if name == "done" { "true" } else { "0" }) {
                    return Err(LabError::usage(
                        "a snapshot travels in one chunk, so offset is always 0 and done is always true",
                    ));
                }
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
        let known = sender.term_at(at).or_else(|| receiver.term_at(at));
        let beyond = sender.term_at(sender.last_index()).unwrap_or(1);
        let usual = known.unwrap_or(if at == 0 { 0 } else { beyond });
        (at, self.get(term).unwrap_or(usual))
    }

    /// The term of a leader's request whose newest entry is from this term.
    fn leader_term(&self, newest: u64, sender: &NodeFrame, receiver: &NodeFrame) -> u64 {
        // A term has only one leader.
        let lowest = match receiver.role() {
            Some(Role::Leader) if sender.role() != Some(Role::Leader) => receiver.term + 1,
            _ => 1,
        };
        self.get("term")
            .unwrap_or(sender.term.max(newest).max(lowest))
    }

    fn install_snapshot(mut self, sender: &NodeFrame, receiver: &NodeFrame) -> Request {
        if let Some(usual) = [sender.snapshot_index, sender.commit]
            .into_iter()
            .find(|index| *index > 0)
        {
            self.numbers.entry("lastIncludedIndex").or_insert(usual);
        }
        let (index, term) = self.entry(("lastIncludedIndex", "lastIncludedTerm"), sender, receiver);
        Request::InstallSnapshot {
            term: self.leader_term(term, sender, receiver),
            last_included_index: index,
            last_included_term: term,
        }
    }

    fn append_entries(self, sender: &NodeFrame, receiver: &NodeFrame) -> Request {
        let (prev_log_index, prev_log_term) =
            self.entry(("prevLogIndex", "prevLogTerm"), sender, receiver);
        let newest = self.entries.iter().copied().fold(prev_log_term, u64::max);
        Request::AppendEntries {
            term: self.leader_term(newest, sender, receiver),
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
    lines.extend(run.frame().node(node).map(|own| {
        match own.role() {
            None if step
                .iter()
                .any(|last| last.rulings.contains(&Ruling::SnapshotInterrupted)) =>
            {
                format!("{node} has crashed with {}", holdings(own))
            }
            None if !run.frame().raft_settings().broken().is_empty() => {
                format!("{node} has {}, and {HALTS}", holdings(own))
            }
            None => {
                format!(
                    "{node} halts, because the message would remove entries that it has committed"
                )
            }
            Some(role) => format!(
                "{node} is a {} in term {}, has {}, and its commitIndex is {}",
                role.name(),
                own.term,
                holdings(own),
                own.commit
            ),
        }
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
        Request::InstallSnapshot {
            term,
            last_included_index,
            last_included_term,
            ..
        } => format!(
            "InstallSnapshot from {from}: term {term}, lastIncludedIndex {last_included_index}, \
             lastIncludedTerm {last_included_term}"
        ),
    }
}

fn answer(message: &RaftMessage) -> String {
    let packet = message.packet;
    if answers_snapshot(&packet) {
        return format!("term {}", packet.term);
    }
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
