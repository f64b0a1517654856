//! What a message looks like, and what it says.

use glassraft_explanation::narration::Subject;
use glassraft_run::{Asked, Frame, Gist, News, systems};
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{MessageKind, Packet, SystemKind};
use yew::{Classes, classes};

use crate::texts::{self, Phrase, flights};
use crate::ui::cluster::entry_texts::{key_lengths, keyed_value};
use crate::ui::cluster::views::appearance::term_class;
use crate::words::{self, shortened};

/// The most characters of a value on a message.
const MAX_VALUE_CHARS: usize = 9;

/// The length of the longest key that a message names beside its value.
const MAX_KEY_CHARS: usize = 3;

/// The kinds of message that look different.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// Entries, with the term of the last one if that is known.
    Entries(Option<u64>),
    Commit,
    Acknowledgement,
    Vote,
    Refusal,
    Proposal,
    /// A client's request to its node.
    Request,
    /// A question about a read or a lease, any other call, or the answer.
    Question,
    Heartbeat,
    /// Several messages of different kinds, or one whose kind no longer matters.
    Mixed,
}

impl Look {
    pub(crate) fn class(self) -> Classes {
        Classes::from(match self {
            Self::Entries(term) => return classes!("of-entries", term.map(term_class)),
            Self::Commit => "of-commit",
            Self::Acknowledgement => "of-acknowledgement",
            Self::Vote => "of-vote",
            Self::Refusal => "of-refusal",
            Self::Proposal => "of-proposal",
            Self::Request => "of-request",
            Self::Question => "of-question",
            Self::Heartbeat => "of-heartbeat",
            Self::Mixed => "of-mixed",
        })
    }

    /// What a message says where it has room for a single letter.
    pub(crate) fn sign(self, is_reply: bool) -> &'static str {
        match self {
            Self::Refusal => "✕",
            Self::Acknowledgement | Self::Vote | Self::Question if is_reply => "✓",
            Self::Vote | Self::Question => "?",
            _ => "",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Label {
    pub(crate) look: Look,
    pub(crate) full: String,
    /// What the message says where its full text has no room.
    pub(crate) short: String,
    /// What the message says in a lesson that has yet to introduce indexes; `None` if its text has no index.
    unnumbered: Option<String>,
}

impl Label {
    /// The label of a message. The frame only decides how keys are named, so it may be of another moment than the gist.
    pub(crate) fn of(frame: &Frame, system: SystemKind, packet: &Packet, gist: &Gist) -> Self {
        let news = gist.news;
        match packet.kind {
            _ if packet.reject => refusal(system, packet),
            MessageKind::Append
                if packet.entries > 0
                    && let Some(last) = gist.last_index =>
            {
                entries(frame, last, packet.entries, gist.last_entry.as_ref())
            }
            _ if packet.label != 0 => of_other_protocol(packet, gist),
            MessageKind::Append | MessageKind::Heartbeat if news == Some(News::Commit) => {
                commit(packet.commit.into())
            }
            // The consistency check of this AppendEntries is about to fail.
            MessageKind::Append if news.is_some() && gist.lacks_previous => {
                Self::plain(Look::Entries(None), flights::probe(packet.index)).or_unnumbered("?")
            }
            MessageKind::Append if system != SystemKind::Raft && packet.commit > 0 => {
                commit(packet.commit.into())
            }
            MessageKind::Append | MessageKind::Heartbeat => {
                Self::plain(Look::Heartbeat, flights::heartbeat())
            }
            MessageKind::AppendResponse if packet.index > 0 => acknowledgement(packet.index.into()),
            MessageKind::AppendResponse | MessageKind::HeartbeatResponse => {
                Self::plain(Look::Heartbeat, flights::reply())
            }
            MessageKind::VoteRequest => Self::new(
                Look::Vote,
                flights::vote_request(packet.term),
                flights::vote_request_short(),
            ),
            MessageKind::PreVoteRequest => Self::new(
                Look::Vote,
                flights::pre_vote_request(packet.term),
                flights::pre_vote_request_short(),
            ),
            MessageKind::VoteResponse => Self::new(Look::Vote, flights::vote(), granted()),
            MessageKind::PreVoteResponse => Self::new(Look::Vote, flights::pre_vote(), granted()),
            MessageKind::Proposal => Self::plain(Look::Proposal, flights::proposal()),
            MessageKind::Snapshot => Self::new(
                Look::Entries(None),
                flights::snapshot(packet.index),
                format!("#1–{}", packet.index),
            )
            .or_unnumbered(texts::logs_view::snapshot()),
            MessageKind::ReadIndex => Self::new(
                Look::Question,
                flights::read_index_request(),
                flights::read_short(),
            ),
            MessageKind::ReadIndexResponse => Self::new(
                Look::Question,
                flights::read_index(packet.index),
                format!("#{}", packet.index),
            )
            .or_unnumbered(flights::read_short()),
            MessageKind::LeaseRequest => Self::plain(Look::Question, flights::lease_request()),
            MessageKind::LeaseResponse => Self::plain(Look::Question, flights::lease()),
            MessageKind::TimeoutNow => Self::plain(Look::Vote, flights::timeout_now()),
            MessageKind::TransferLeader => Self::plain(Look::Vote, flights::transfer()),
        }
    }

    /// The label of a message to which a student's program has given a type.
    pub(crate) fn of_program(own_type: &str) -> Self {
        let short = shortened(own_type.as_bytes(), MAX_VALUE_CHARS);
        Self::new(
            Look::Question,
            words::views::same_messages(own_type, 1),
            short,
        )
    }

    /// The label of a client's request that a follower forwards.
    pub(crate) fn of_forwarded(key: &[u8], asked: &Asked) -> Self {
        let named = request(key, asked);
        match asked {
            Asked::Write(_) => Self::new(Look::Proposal, flights::forwarded_write(&named), named),
            Asked::Read | Asked::Delete => Self::plain(Look::Proposal, named),
        }
    }

    /// The label for a lesson that has yet to introduce the logs, and so their indexes.
    pub(crate) fn without_index(self) -> Self {
        match self.unnumbered {
            Some(text) => Self::plain(self.look, text),
            None => self,
        }
    }

    /// The same label, with what it says without its index.
    fn or_unnumbered(self, text: &str) -> Self {
        Self {
            unnumbered: Some(text.to_owned()),
            ..self
        }
    }

    fn new(look: Look, full: impl Into<Phrase>, short: impl Into<Phrase>) -> Self {
        Self {
            look,
            full: full.into().text(),
            short: short.into().text(),
            unnumbered: None,
        }
    }

    fn plain(look: Look, text: impl Into<Phrase>) -> Self {
        let text = text.into().text();
        Self::new(look, text.clone(), text)
    }
}

/// A client's request in a word or two: `x←5`, `dune` if the key is long, or `del x`.
pub(crate) fn request(key: &[u8], asked: &Asked) -> String {
    let short_key = (key.len() <= MAX_KEY_CHARS).then(|| shortened(key, MAX_KEY_CHARS));
    match (asked, short_key) {
        (Asked::Write(value), Some(name)) => {
            format!(
                "{}←{}",
                words::isolated(&name),
                shortened(value, MAX_VALUE_CHARS)
            )
        }
        (Asked::Write(value), None) => shortened(value, MAX_VALUE_CHARS),
        (Asked::Read, Some(name)) => format!("get {name}"),
        (Asked::Read, None) => "get".to_owned(),
        (Asked::Delete, Some(name)) => format!("del {name}"),
        (Asked::Delete, None) => "del".to_owned(),
    }
}

fn granted() -> String {
    format!("✓ {}", flights::yes())
}

fn refusal(system: SystemKind, packet: &Packet) -> Label {
    let no = format!("✕ {}", flights::no());
    match packet.kind {
        MessageKind::VoteResponse | MessageKind::PreVoteResponse => {
            Label::new(Look::Refusal, flights::no_vote(), no)
        }
        MessageKind::LeaseResponse => Label::new(Look::Refusal, flights::no_lease(), no),
        // In the paper, a rejection does not say whether the term or the log was the reason.
        MessageKind::AppendResponse if packet.label == 0 && system != SystemKind::Raft => {
            Label::new(
                Look::Refusal,
                flights::no_match(),
                format!("✕ #{}", packet.index),
            )
        }
        _ => Label::new(Look::Refusal, flights::refused(), no),
    }
}

/// `#4 x←7` for one entry, and `#4–6` for several.
fn entries(frame: &Frame, last: u64, count: u16, newest: Option<&LogEntry>) -> Label {
    let first = (last + 1).saturating_sub(count.into());
    let indexes = format!("#{}", words::views::indexes(&(first..=last)));
    let look = Look::Entries(newest.map(LogEntry::term));
    let only = if first == last { newest } else { None };
    match only.and_then(|entry| entry_name(frame, entry)) {
        Some(name) => Label::new(look, format!("{indexes} {name}"), indexes).or_unnumbered(&name),
        None => Label::plain(look, indexes).or_unnumbered(""),
    }
}

fn entry_name(frame: &Frame, entry: &LogEntry) -> Option<String> {
    let subject = Subject::of_entry(entry);
    if matches!(subject, Subject::Empty(_)) {
        return Some(texts::views::first_entry().to_owned());
    }
    if subject.is_housekeeping() || frame.is_background(&subject) {
        return None;
    }
    let is_short = subject
        .written_key()
        .is_some_and(|key| key.len() <= MAX_KEY_CHARS);
    let names_key = is_short && !key_lengths(frame).is_empty();
    let key_chars = if names_key { MAX_KEY_CHARS } else { 0 };
    Some(
        keyed_value(
            entry,
            &words::KnownKeys::of(frame),
            key_chars,
            MAX_VALUE_CHARS,
        )
        .to_string(),
    )
}

fn commit(index: u64) -> Label {
    Label::new(
        Look::Commit,
        flights::commit_up_to(index),
        flights::commit_short(),
    )
    .or_unnumbered(flights::commit_short())
}

fn acknowledgement(index: u64) -> Label {
    Label::new(
        Look::Acknowledgement,
        flights::has_entry(index),
        format!("✓ #{index}"),
    )
    .or_unnumbered("✓")
}

/// A message of Redis or ZooKeeper, or one of Consul's that is not a part of Raft. It has the name that its protocol gives it.
fn of_other_protocol(packet: &Packet, gist: &Gist) -> Label {
    let name = systems::message_name(packet);
    let look = match packet.kind {
        MessageKind::Append if gist.news == Some(News::Commit) => Look::Commit,
        MessageKind::Append | MessageKind::Snapshot => Look::Entries(None),
        MessageKind::AppendResponse => Look::Acknowledgement,
        MessageKind::VoteRequest | MessageKind::VoteResponse | MessageKind::TimeoutNow => {
            Look::Vote
        }
        MessageKind::Proposal => Look::Proposal,
        MessageKind::Heartbeat | MessageKind::HeartbeatResponse => Look::Heartbeat,
        _ => Look::Question,
    };
    match (look, gist.last_index) {
        (Look::Commit, Some(index)) => {
            Label::new(look, format!("{name} #{index}"), name).or_unnumbered(name)
        }
        (Look::Acknowledgement, Some(index)) => {
            Label::new(look, format!("{name} #{index}"), format!("✓ #{index}")).or_unnumbered("✓")
        }
        _ => Label::new(look, name, name.split(' ').next().unwrap_or(name)),
    }
}
