//! Which messages tell their receiver something new. A leader says most things several times.

use glassraft_base::{NodeId, Role};
use glassraft_redis::RedisContents;
use glassraft_world::orders::RuleChange;
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{MessageKind, Packet, SystemKind};

use super::other_systems::has_own_numbers;
use super::{Frame, NodeFrame};

/// What a message changes at its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// Entries that the receiver does not have.
    Entries,
    /// The receiver learns that entries which it has are committed.
    Commit,
    /// The message brings some other news.
    Other,
}

/// What a frame knows about a message beyond its packet. A picture of the past keeps this in place of the whole frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Gist {
    /// What the message will change when it arrives.
    pub news: Option<News>,
    /// The index of the last entry that the message is about, if that is known.
    pub last_index: Option<u64>,
    /// The last entry that the message carries, unless its sender's log may have changed since.
    pub last_entry: Option<LogEntry>,
    /// Whether the receiver [lacks the previous entry](Frame::lacks_previous_entry).
    pub lacks_previous: bool,
}

impl Frame {
    /// What is known about a message now.
    #[must_use]
    pub fn gist(&self, packet: &Packet) -> Gist {
        Gist {
            news: self.news(packet),
            last_index: self.last_entry_in(packet),
            last_entry: self.sent_entry(packet).cloned(),
            lacks_previous: self.lacks_previous_entry(packet),
        }
    }

    fn sent_entry(&self, packet: &Packet) -> Option<&LogEntry> {
        if packet.entries == 0 {
            return None;
        }
        let sender = self.node(packet.from)?;
        let entry = sender.entry(self.last_entry_in(packet)?)?;
        let term = u64::from(packet.term);
        (packet.label != 0 || sender.term == term || entry.term() == term).then_some(entry)
    }

    /// Whether the receiver of an AppendEntries lacks the entry before the new ones, or has another one at its index.
    #[must_use]
    pub fn lacks_previous_entry(&self, packet: &Packet) -> bool {
        let index = u64::from(packet.index);
        let is_append = packet.kind == MessageKind::Append && packet.label == 0;
        is_append
            && self.node(packet.to).is_some_and(|receiver| {
                index >= receiver.first_index
                    && receiver.term_at(index) != Some(packet.log_term.into())
            })
    }

    /// What a message will change when it arrives; `None` if nothing.
    #[must_use]
    pub fn news(&self, packet: &Packet) -> Option<News> {
        let receiver = self.node(packet.to)?;
        if has_own_numbers(packet) {
            return self.news_by_notes(packet, receiver);
        }
        let is_news = match packet.kind {
            MessageKind::Append | MessageKind::Heartbeat => {
                return self.news_of_leader(packet, receiver);
            }
            MessageKind::AppendResponse if self.is_heartbeat(packet) => self
                .progress(packet.to, packet.from)
                .is_some_and(|known| u64::from(packet.index) > known.match_index()),
            MessageKind::AppendResponse => {
                packet.reject
                    || receiver.role() == Some(Role::Leader)
                        && u64::from(packet.index) > receiver.commit
            }
            MessageKind::VoteRequest => packet.label != 0 || receiver.term <= packet.term.into(),
            MessageKind::VoteResponse => {
                packet.label != 0 || receiver.role() == Some(Role::Candidate)
            }
            MessageKind::PreVoteResponse => receiver.role() == Some(Role::PreCandidate),
            MessageKind::HeartbeatResponse => false,
            _ => true,
        };
        is_news.then_some(News::Other)
    }

    /// What a message of Redis or ZooKeeper will change when it arrives.
    fn news_by_notes(&self, packet: &Packet, receiver: &NodeFrame) -> Option<News> {
        if packet.kind.is_heartbeat() || receiver.role().is_none() {
            return None;
        }
        if !matches!(
            packet.kind,
            MessageKind::Append | MessageKind::AppendResponse
        ) {
            return Some(News::Other);
        }
        let Some(index) = self.last_entry_in(packet) else {
            // Without entries, such a message synchronises a follower in ZooKeeper, but only keeps the replication stream alive in Redis.
            return (!receiver.contents.as_ref()?.is::<RedisContents>()).then_some(News::Other);
        };
        let entry = self.node(packet.from)?.entry(index);
        match packet.kind {
            _ if entry.is_some_and(|own| Subject::of_entry(own).is_housekeeping()) => None,
            MessageKind::AppendResponse => (receiver.role() == Some(Role::Leader)
                && index > receiver.commit)
                .then_some(News::Other),
            _ if packet.entries > 0 => (index > receiver.last_index()).then_some(News::Entries),
            _ => (index > receiver.commit).then_some(News::Commit),
        }
    }

    fn news_of_leader(&self, packet: &Packet, receiver: &NodeFrame) -> Option<News> {
        let before = u64::from(packet.index);
        let count = u64::from(packet.entries);
        let sender = self.node(packet.from)?;
        let last = before + count;
        let has_last = last <= receiver.last_index()
            && (receiver.term_at(last) == sender.term_at(last) || last < receiver.first_index);
        if count > 0 && !has_last {
            return Some(News::Entries);
        }
        // A heartbeat names only entries that the receiver is known to have.
        let known = match packet.kind {
            MessageKind::Heartbeat => packet.commit.into(),
            _ => u64::from(packet.commit).min(last),
        };
        // In the paper's Raft, a heartbeat can fail the consistency check, and then starts a repair.
        let is_checked = before + 1 >= receiver.first_index;
        let is_rejected = receiver.has_paper_raft()
            && (is_checked && receiver.term_at(before).unwrap_or(0) != u64::from(packet.log_term)
                || receiver.term > packet.term.into());
        if is_rejected {
            return receiver.role().map(|_| News::Other);
        }
        let hears = receiver.role().is_some() && packet.label == 0;
        (hears && known > receiver.commit).then_some(News::Commit)
    }
}

/// The votes for a candidate, as it counts them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// The voters whose votes have arrived, the candidate first.
    pub arrived: Vec<NodeId>,
    /// The voters whose votes are on their way.
    pub under_way: Vec<NodeId>,
}

impl Frame {
    /// The votes for a candidate, or the pre-votes.
    #[must_use]
    pub fn votes(&self, candidate: NodeId) -> Votes {
        let Some(node) = self.node(candidate) else {
            return Votes::default();
        };
        let is_vote = |kind: MessageKind| match node.role() {
            Some(Role::PreCandidate) => kind == MessageKind::PreVoteResponse,
            _ => kind == MessageKind::VoteResponse,
        };
        let flights = self.in_flight.by_age().into_iter().filter(|flight| {
            let packet = &flight.packet;
            packet.to == candidate
                && !packet.reject
                && is_vote(packet.kind)
                && is_counted(packet, node)
                && !self.links.get(packet.from, candidate).cut
        });
        let mut under_way: Vec<NodeId> = Vec::new();
        for from in flights.map(|flight| flight.packet.from) {
            if !node.votes.contains(&from) && !under_way.contains(&from) {
                under_way.push(from);
            }
        }
        Votes {
            arrived: node.votes.clone(),
            under_way,
        }
    }

    /// Counts a vote that a candidate has received.
    #[cold]
    pub(super) fn count_vote(&mut self, packet: &Packet) {
        let role = match packet.kind {
            MessageKind::VoteResponse => Role::Candidate,
            _ => Role::PreCandidate,
        };
        let counts_old = self.raft_settings.breaks(RuleChange::CountOldVotes);
        let is_new = self.node(packet.to).is_some_and(|node| {
            (counts_old || is_counted(packet, node))
                && node.role() == Some(role)
                && !node.votes.contains(&packet.from)
        });
        if is_new && let Some(node) = self.node_mut(packet.to) {
            node.votes.push(packet.from);
        }
    }
}

/// Whether a message is a vote for its receiver in its present term. Programs of students may send no term. The servers of
/// ZooKeeper tell each other whom they vote for.
fn is_counted(packet: &Packet, receiver: &NodeFrame) -> bool {
    let label = SystemKind::of_message_label(packet.label);
    let is_present = packet.term == 0 || u64::from(packet.term) >= receiver.term;
    is_present && label.is_none_or(|(system, _)| system != SystemKind::ZooKeeper as u8)
}
