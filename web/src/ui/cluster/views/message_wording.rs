//! What a message says in words: an acknowledgement, a vote, or the news of a commit.

use glassraft_base::Role;
use glassraft_run::{InFlightMessage, News};
use glassraft_world::{MessageKind, Packet, SystemKind};

use crate::session::View;
use crate::texts::{flights, phrase};

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Saying {
    /// An acknowledgement, and whether its receiver has committed the entry.
    Has(bool),
    Vote,
    PreVote,
    /// The entries up to this index are committed.
    Committed(u32),
}

impl Saying {
    /// What a reply says, if its receiver counts such replies.
    pub(super) fn of_reply(view: &View, packet: &Packet) -> Option<Self> {
        let is_consent =
            view.setup.system_kind().has_raft_log() && packet.label == 0 && !packet.reject;
        let receiver = view
            .frame
            .node(packet.to)
            .filter(|node| is_consent && node.term <= packet.term.into())?;
        match (packet.kind, receiver.role()?) {
            (MessageKind::AppendResponse, Role::Leader) if packet.index > 0 => {
                Some(Self::Has(receiver.commit >= packet.index.into()))
            }
            (MessageKind::VoteResponse, Role::Candidate | Role::Leader) => Some(Self::Vote),
            (MessageKind::PreVoteResponse, Role::PreCandidate | Role::Candidate) => {
                Some(Self::PreVote)
            }
            _ => None,
        }
    }

    pub(super) fn text(self, packet: &Packet) -> String {
        let said = match self {
            Self::Has(_) => phrase!(flights::HasEntry, node = packet.from, index = packet.index),
            Self::Vote => flights::vote_from(packet.from),
            Self::PreVote => flights::pre_vote_from(packet.from),
            Self::Committed(index) => flights::entry_committed(index),
        };
        said.text()
    }

    /// The CSS class for the colour of the message. Only a committed entry makes it green.
    pub(super) fn class(self) -> &'static str {
        match self {
            Self::Has(false) => "of-entry",
            Self::Vote | Self::PreVote => "of-vote",
            Self::Has(true) | Self::Committed(_) => "of-commit",
        }
    }
}

/// What a message will change at its receiver, and what it says about that.
pub(super) fn news(view: &View, flight: &InFlightMessage) -> (Option<News>, Option<Saying>) {
    let (frame, packet) = (&view.frame, &flight.packet);
    let sender = frame.node(packet.from);
    // A leader that has crashed may have forgotten the commit of which it has told.
    let has_newer =
        sender.is_some_and(|leader| leader.last_index() > leader.commit.max(packet.commit.into()));
    let is_repeated = || {
        let arrival = |of: &InFlightMessage| (of.arrives_at.unwrap_or(u64::MAX), of.sent);
        let says = |of: &Packet| match of.kind {
            MessageKind::AppendResponse => (of.from, of.to, Some(of.reject), of.index),
            _ => (of.from, of.to, None, of.commit),
        };
        let mut others = frame.in_flight.iter();
        others.any(|other| says(&other.packet) == says(packet) && arrival(other) < arrival(flight))
    };
    match (frame.news(packet), Saying::of_reply(view, packet)) {
        // A member that has restarted reads for itself, which is no news to a class.
        _ if matches!(
            packet.kind,
            MessageKind::ReadIndex | MessageKind::ReadIndexResponse
        ) && view.setup.system_kind() == SystemKind::Etcd
            && frame.requests.is_empty() =>
        {
            (None, None)
        }
        // An acknowledgement fills a box of the meter even after the commit.
        (_, saying @ Some(Saying::Has(_))) => {
            let known = view.acknowledged(packet.to, packet.index.into());
            let is_news = flight.is_copy || !known.contains(&packet.from) && !is_repeated();
            is_news.then_some(News::Other).zip(saying).unzip()
        }
        // Beside a newer entry, the news of a commit would seem to be about that one.
        (Some(News::Commit), _)
            if has_newer && sender.is_some_and(|leader| leader.role().is_some())
                || is_repeated() =>
        {
            (None, None)
        }
        // The words about a commit would crowd out the acknowledgement that has just decided it.
        (news @ Some(News::Commit), _)
            if flight.sent_at == view.now || has_newer || packet.label != 0 =>
        {
            (news, None)
        }
        (news @ Some(News::Commit), _) => (news, Some(Saying::Committed(packet.commit))),
        (news, saying) => (news, news.and(saying)),
    }
}
