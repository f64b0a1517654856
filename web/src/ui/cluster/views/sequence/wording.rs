//! The words of the diagram, and the looks of its arrows.

use glassraft_base::Role;
use glassraft_explanation::narration::Subject;
use glassraft_explanation::sequence::{
    Answer, Arrow, Content, Fault, Party, Payload, Remark, as_shown,
};
use glassraft_run::News;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind, SystemKind};
use yew::{Classes, classes};

use crate::model::{DisplayState, members_label};
use crate::texts::{self, Voice, list, phrase, sequence};
use crate::ui::cluster::entry_texts::{EntryLabel, keyed_value, operation_on};
use crate::ui::cluster::views::appearance::term_class;
use crate::ui::cluster::views::message::Look;
use crate::words::{self, KnownKeys, beginning};

/// The longest value in a label, and the longest command.
const MAX_VALUE_CHARS: usize = 12;
const MAX_COMMAND_CHARS: usize = 22;

/// The label of a partition names a side with at most this many nodes.
const MAX_NAMED: usize = 3;

/// The look of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tone {
    Vote,
    /// Entries, with the term of the last one if that is known.
    Entries(Option<u64>),
    Commit,
    Yes,
    No,
    Other,
    Heartbeat,
    Client,
}

impl Tone {
    pub(super) fn of(arrow: &Arrow, system: SystemKind) -> Self {
        let packet = match arrow.content {
            Content::Packet(packet) => as_shown(system, &packet),
            Content::Call { .. } if matches!(arrow.from, Party::Service(_)) => return Self::Yes,
            Content::Call { .. } => return Self::Other,
            Content::Client => return Self::Client,
        };
        match packet.kind {
            _ if packet.reject => Self::No,
            MessageKind::VoteRequest
            | MessageKind::PreVoteRequest
            | MessageKind::VoteResponse
            | MessageKind::PreVoteResponse => Self::Vote,
            _ if packet.entries == 0 && arrow.gist.news == Some(News::Commit) => Self::Commit,
            MessageKind::Append | MessageKind::Snapshot => {
                Self::Entries(arrow.gist.last_entry.as_ref().map(LogEntry::term))
            }
            kind if kind.is_heartbeat() => Self::Heartbeat,
            kind if kind.is_response() => Self::Yes,
            _ => Self::Other,
        }
    }

    pub(super) fn class(self) -> Classes {
        Classes::from(match self {
            Self::Vote => "vote",
            Self::Entries(term) => return classes!("entries", term.map(term_class)),
            Self::Commit => "commit",
            Self::Yes => "yes",
            Self::No => "no",
            Self::Other => "other",
            Self::Heartbeat => "beat",
            Self::Client => "of-client",
        })
    }
}

/// The name at the beginning of a lane.
pub(super) fn party(voice: Voice, party: Party, is_shared: bool) -> String {
    match party {
        Party::User => texts::nodes::client(voice).to_owned(),
        Party::Node(node) => node.to_string(),
        Party::Service(service) => service.name().to_owned(),
        Party::Worker(_) if is_shared => sequence::clients().to_owned(),
        Party::Worker(number) => sequence::numbered_client(number).text(),
    }
}

pub(super) fn class(remark: &Remark) -> &'static str {
    match remark {
        Remark::Leads(_) => "leads",
        Remark::Votes { .. } => "tally",
        Remark::Network(Fault::Partition(_) | Fault::Cut) => "fails",
        _ => "quiet",
    }
}

/// The look of a client's request or of its answer; `None` for any other remark.
pub(super) fn look(remark: &Remark) -> Option<Look> {
    Some(match remark {
        Remark::Asks(_) | Remark::Types(_) | Remark::TurnsTo(_) | Remark::Watches => Look::Request,
        Remark::Hears(
            Answer::TimedOut | Answer::Unknown | Answer::Failed | Answer::Printed(_, true),
        ) => Look::Refusal,
        Remark::Hears(_) => Look::Acknowledgement,
        _ => return None,
    })
}

/// What an entry says, with a key of at most this length. Of a transaction, the value matters most.
pub(super) fn entry(entry: &LogEntry, known: &KnownKeys, key_chars: usize) -> EntryLabel {
    match (Subject::of_entry(entry), Payload::of_entry(entry)) {
        (Subject::Empty(_), _) => texts::views::first_entry().to_owned().into(),
        (Subject::Txn(_), Some(payload)) => written(&payload, known, 0).into(),
        _ => keyed_value(entry, known, key_chars, MAX_VALUE_CHARS),
    }
}

/// The texts that a label can have, the longest first.
pub(super) fn label(
    voice: Voice,
    system: SystemKind,
    remark: &Remark,
    known: &KnownKeys,
    key_lengths: &[usize],
) -> Vec<String> {
    let mut texts = Vec::new();
    for key_chars in key_lengths.iter().chain(&[0]) {
        let mut shorter = forms(voice, system, remark, known, *key_chars);
        shorter.retain(|text| !texts.contains(text));
        texts.append(&mut shorter);
    }
    texts
}

fn forms(
    voice: Voice,
    system: SystemKind,
    remark: &Remark,
    known: &KnownKeys,
    key_chars: usize,
) -> Vec<String> {
    let word = match remark {
        Remark::TimesOut => sequence::times_out(),
        Remark::LosesQuorum => sequence::loses_quorum(),
        Remark::Crashes => sequence::crashes(),
        Remark::Stops => sequence::stops(),
        Remark::Restarts => sequence::restarts(),
        Remark::Pauses => sequence::pauses(),
        Remark::Resumes => sequence::resumes(),
        Remark::Watches => "watch",
        Remark::Configures(configuration) => return vec![members_label(configuration)],
        Remark::Snapshot(last) => {
            return vec![format!("{} ≤ {last}", texts::logs_view::snapshot())];
        }
        Remark::Votes { count, of } => {
            return vec![phrase!(sequence::Votes, votes = *count, of = *of).text()];
        }
        Remark::Leads(term) => return leads(voice, system, *term),
        Remark::Appends { entry: own, .. } | Remark::Commits(own, _) | Remark::Applies(own) => {
            return vec![entry(own, known, key_chars).to_string()];
        }
        Remark::Asks(payload) => return request(payload, known, key_chars),
        Remark::Types(typed) => {
            let start = beginning(typed.join(" ").as_bytes(), MAX_COMMAND_CHARS);
            let line = Vec::from_iter(start.split(' ').map(words::isolated)).join(" ");
            let verb = typed
                .first()
                .map(|verb| beginning(verb.as_bytes(), MAX_VALUE_CHARS));
            return [line].into_iter().chain(verb).collect();
        }
        Remark::TurnsTo(leader) => return vec![texts::flights::redirect(*leader).text()],
        Remark::Hears(heard) => return vec![answer(heard)],
        Remark::Network(Fault::Partition(side)) if (1..=MAX_NAMED).contains(&side.len()) => {
            let named = sequence::cut_off(list(side.iter().copied())).text();
            return vec![named, sequence::partition().to_owned()];
        }
        Remark::Network(Fault::Partition(_)) => sequence::partition(),
        Remark::Network(Fault::Cut) => sequence::cut(),
        Remark::Network(Fault::Repaired) => sequence::repaired(),
        Remark::Network(Fault::Healed) => sequence::healed(),
    };
    vec![word.to_owned()]
}

/// The texts of a label that include a value of its note, down to the value alone.
pub(super) fn naming(
    voice: Voice,
    system: SystemKind,
    remark: &Remark,
    value: &str,
) -> Vec<String> {
    let alone = shown(value.as_bytes());
    let mut texts = forms(voice, system, remark, &KnownKeys::default(), 0);
    texts.retain(|text| text.contains(&alone) && *text != alone);
    texts.push(alone);
    texts
}

fn leads(voice: Voice, system: SystemKind, of: u64) -> Vec<String> {
    let leader = DisplayState::Up(Role::Leader);
    let role = words::views::role(voice, system, leader);
    let term = words::views::term(voice, system, of);
    let long = (of > 0).then(|| phrase!(sequence::Leads, role, term).text());
    long.into_iter().chain([role.to_owned()]).collect()
}

fn written(payload: &Payload, known: &KnownKeys, key_chars: usize) -> String {
    match (&payload.subject, payload.value.as_deref()) {
        (Subject::Object(object), _) => beginning(object.head.name.as_bytes(), MAX_VALUE_CHARS),
        (subject, Some(value)) if subject.value().is_some() && subject.place().is_none() => {
            known.with_key(subject.written_key(), key_chars, &shown(value))
        }
        (_, value) => shown(value.unwrap_or_default()),
    }
}

fn shown(value: &[u8]) -> String {
    match value {
        [] => texts::common::empty_value().to_owned(),
        _ => beginning(value, MAX_VALUE_CHARS),
    }
}

/// A request in the words of `etcdctl`.
fn request(payload: &Payload, known: &KnownKeys, key_chars: usize) -> Vec<String> {
    let value = written(payload, known, key_chars);
    match (&payload.subject, payload.revision) {
        (Subject::Range(_), _) if payload.is_serializable => {
            vec![sequence::serializable_get().to_owned(), "get".to_owned()]
        }
        (Subject::Range(key), _) if key_chars > 0 => {
            vec![format!("get {}", known.label(key, key_chars))]
        }
        (Subject::Range(_), _) => vec!["get".to_owned()],
        (Subject::Put { .. }, _) => vec![format!("put {value}"), value],
        (Subject::Txn(_), revision) if payload.value.is_some() => {
            let condition =
                |revision: i64| phrase!(sequence::Swap, value = &value, revision).text();
            let short = [format!("txn {value}"), value.clone()];
            revision.map(condition).into_iter().chain(short).collect()
        }
        (Subject::Delete(key), _) => vec![
            operation_on("del", key, known, MAX_COMMAND_CHARS),
            "del".to_owned(),
        ],
        (Subject::Txn(key), _) => vec![
            operation_on("txn", key, known, MAX_COMMAND_CHARS),
            "txn".to_owned(),
        ],
        (subject, _) => {
            let whole = words::panel::subject(subject);
            let mut texts = vec![beginning(whole.as_bytes(), MAX_COMMAND_CHARS)];
            if let Subject::Command(command) = subject {
                texts.push(command.verb().to_owned());
            }
            texts
        }
    }
}

/// A response as `etcdctl` or the client program prints it.
fn answer(answer: &Answer) -> String {
    let word = match answer {
        Answer::Value(Some(value)) => return shown(value),
        Answer::Printed(text, _) => return beginning(text.as_bytes(), MAX_VALUE_CHARS + 4),
        Answer::Value(None) => texts::views::no_such_key(),
        Answer::Ok => "OK",
        Answer::Compared(true) => "SUCCESS",
        Answer::Compared(false) => "FAILURE",
        Answer::TimedOut => sequence::timeout(),
        Answer::Unknown => sequence::unknown(),
        Answer::Failed => sequence::error(),
    };
    word.to_owned()
}
