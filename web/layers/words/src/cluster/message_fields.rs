//! The names and fields of Raft's messages, as the paper calls them.
//!
//! The raft crate has one struct for all messages, so `index`, `log_term` and `commit` mean something else in each kind.

use glassraft_raft::answers_snapshot;
use glassraft_world::{MessageKind, Packet, RaftMessage, SystemKind};

use crate::texts::{logs_view, raft_rules, whole_paper};

/// A message in the paper's terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fields {
    pub name: &'static str,
    /// The message's fields in the paper's order, followed by those that only the raft crate has. Sender and receiver are not among them.
    pub fields: Vec<Field>,
    /// Whether the message is a reply that says no.
    pub is_refusal: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The field's name, which is the same in every language.
    pub name: &'static str,
    pub value: String,
}

/// The fields of a message; `None` if it is not Raft's, such as Consul's gossip or a call about a lease. This is only for systems with a
/// Raft log, since the others use the kinds of messages for their own.
pub fn of(system: SystemKind, message: &RaftMessage) -> Option<Fields> {
    let packet = &message.packet;
    if system == SystemKind::Raft && answers_snapshot(packet) {
        return Some(Fields {
            name: whole_paper::snapshot_reply(),
            fields: vec![field("term", packet.term)],
            is_refusal: packet.reject,
        });
    }
    if packet.label != 0 {
        return None;
    }
    Some(Fields {
        name: name(packet.kind)?,
        fields: fields(system, message),
        is_refusal: packet.reject,
    })
}

/// The paper's name for a kind of message; `None` for the kinds that are not Raft's.
pub fn name(kind: MessageKind) -> Option<&'static str> {
    Some(match kind {
        MessageKind::Append => "AppendEntries",
        MessageKind::AppendResponse => raft_rules::append_reply(),
        MessageKind::VoteRequest => "RequestVote",
        MessageKind::VoteResponse => raft_rules::vote_reply(),
        MessageKind::PreVoteRequest => "PreVote",
        MessageKind::PreVoteResponse => raft_rules::pre_vote_reply(),
        MessageKind::Heartbeat => raft_rules::heartbeat(),
        MessageKind::HeartbeatResponse => raft_rules::heartbeat_reply(),
        MessageKind::Snapshot => "InstallSnapshot",
        MessageKind::ReadIndex => "ReadIndex",
        MessageKind::ReadIndexResponse => raft_rules::read_index_reply(),
        MessageKind::TimeoutNow => "TimeoutNow",
        MessageKind::TransferLeader => "TransferLeader",
        MessageKind::Proposal => raft_rules::proposal(),
        MessageKind::LeaseRequest | MessageKind::LeaseResponse => return None,
    })
}

fn field(name: &'static str, value: impl std::fmt::Display) -> Field {
    let value = value.to_string();
    Field { name, value }
}

fn fields(system: SystemKind, message: &RaftMessage) -> Vec<Field> {
    let packet = &message.packet;
    let Packet {
        index,
        log_term,
        commit,
        reject,
        ..
    } = *packet;
    let term = field("term", packet.term);
    match packet.kind {
        MessageKind::Append => vec![
            term,
            field("prevLogIndex", index),
            field("prevLogTerm", log_term),
            field("entries", entries(packet)),
            field("leaderCommit", commit),
        ],
        MessageKind::AppendResponse if system == SystemKind::Raft => {
            // The fast back-up has the names of MIT's course.
            let conflict = match (message.reject_hint, log_term) {
                (None, _) => Vec::new(),
                (Some(length), 0) => vec![field("XLen", length)],
                (Some(first), _) => vec![field("XTerm", log_term), field("XIndex", first)],
            };
            [vec![term, field("success", !reject)], conflict].concat()
        }
        MessageKind::AppendResponse => match message.reject_hint {
            Some(hint) => vec![
                term,
                field("success", false),
                field("prevLogIndex", index),
                field("hintIndex", hint),
                field("hintTerm", log_term),
            ],
            // The reply to a leader of an earlier term acknowledges nothing, although it is not marked as a rejection.
            None if index == 0 => vec![term],
            None => vec![term, field("success", true), field("matchIndex", index)],
        },
        MessageKind::VoteRequest | MessageKind::PreVoteRequest => {
            let last = [field("lastLogIndex", index), field("lastLogTerm", log_term)];
            let transfer = message.is_transfer.then(|| field("transfer", true));
            [term].into_iter().chain(last).chain(transfer).collect()
        }
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => {
            vec![term, field("voteGranted", !reject)]
        }
        // Not leaderCommit: the leader lowers it to the receiver's matchIndex.
        MessageKind::Heartbeat => vec![term, field("commit", commit)],
        MessageKind::Snapshot => {
            let mut all = vec![
                term,
                field("lastIncludedIndex", index),
                field("lastIncludedTerm", log_term),
            ];
            if system == SystemKind::Raft {
                all.extend([
                    field("offset", 0),
                    field("data", logs_view::snapshot()),
                    field("done", true),
                ]);
            }
            all
        }
        MessageKind::ReadIndexResponse => vec![term, field("readIndex", index)],
        MessageKind::HeartbeatResponse | MessageKind::TimeoutNow | MessageKind::TransferLeader => {
            vec![term]
        }
        // Forwarded requests of clients have no term, and their entries no index yet.
        MessageKind::Proposal
        | MessageKind::ReadIndex
        | MessageKind::LeaseRequest
        | MessageKind::LeaseResponse => Vec::new(),
    }
}

/// The indexes of the entries in an append.
fn entries(append: &Packet) -> String {
    let first = u64::from(append.index) + 1;
    match u64::from(append.entries) {
        0 => raft_rules::no_entries().to_owned(),
        1 => format!("#{first}"),
        count => format!("#{first}–{}", first + count - 1),
    }
}
