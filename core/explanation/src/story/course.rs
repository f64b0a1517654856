//! The recorded course of a write or an election, and how it reads at a given moment.

use glassraft_base::{Micros, NodeId};
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, SystemKind};

/// After this many deeds, a story records only its outcome, to which each node contributes at most a few.
const MAX_DEEDS: usize = 128;

/// How long after its decision a story still draws attention to itself, in µs. A node that catches up much later does
/// not bring it back.
const AFTERMATH_US: Micros = 1_000_000;

/// What a story is about.
#[derive(Clone, Debug, PartialEq)]
pub enum Topic {
    /// A write, with the command of kubectl behind it if there is one.
    Write(Subject, Option<String>),
    /// The choice of a leader, which may take several terms.
    Election,
}

/// What a node does in a story, or what happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Deed {
    /// It receives the client's request.
    Asked,
    /// It passes the request on to the leader.
    Forwarded,
    /// As the leader, it appends the entry at this index.
    Appended(u64),
    /// It already has the entry, and appends the client's retry at this index.
    Retried(u64),
    /// Its disk has the entry.
    Stored,
    /// Its acknowledgement reaches the leader.
    Acknowledged,
    /// Its acknowledgement completes the majority.
    Decided,
    /// It is the leader, and its own disk write completes the majority.
    DecidedByDisk,
    /// It commits the entry, and no single acknowledgement is known to be the reason.
    Committed,
    /// It commits the entry along with one of this later term.
    CommittedWith(u64),
    /// As the leader, it applies the entry.
    Applied,
    /// As the leader, it applies the entry, and its client receives the response.
    AppliedAndResponded,
    /// As a follower, it has learned of the commit and applies the entry.
    Learned,
    /// It applies a write of Kubernetes whose condition does not hold.
    Refused,
    /// As a server of Redis, it executes the command.
    Executed,
    /// Its client receives a response.
    Responded,
    /// Its client receives this error.
    Failed(String),
    /// It crashes, and keeps the entry if it had it.
    Crashed,
    /// It crashes before the entry is on its disk.
    Lost,
    /// A link between it and this leader is cut.
    CutOff(NodeId),
    /// Its links to this leader work again.
    Reconnected(NodeId),
    /// All links work again. The node has no part in this.
    Healed,
    /// It stops acting as the leader.
    SteppedDown,
    /// It becomes the leader, with or without the entry.
    Succeeded { has_entry: bool },
    /// It deletes the entry from its log.
    Overwritten,
    /// It commits an entry that rules this one out.
    Superseded,
    /// It replaces its data with a snapshot of the leader's.
    Replaced,
    /// It asks for pre-votes.
    Polled,
    /// It starts an election, for this term if the story tells the terms apart.
    Stood(Option<u64>),
    /// It votes for this candidate.
    Voted(NodeId),
    /// It refuses to vote for this candidate.
    Denied(NodeId),
    /// Its vote reaches this candidate.
    Counted(NodeId),
    /// Its vote makes this candidate the leader.
    Elected(NodeId),
    /// It becomes the leader, and no single vote is known to be the reason.
    Won,
    /// It recognises this leader.
    Followed(NodeId),
}

impl Deed {
    /// Whether it commits the entry or ends the election.
    #[must_use]
    pub fn is_decision(&self) -> bool {
        matches!(
            self,
            Self::Decided
                | Self::DecidedByDisk
                | Self::Committed
                | Self::CommittedWith(_)
                | Self::Elected(_)
                | Self::Won
        )
    }

    /// Whether later deeds must not join the lines before it.
    fn is_turn(&self) -> bool {
        self.is_decision()
            || matches!(
                self,
                Self::Crashed
                    | Self::Lost
                    | Self::Responded
                    | Self::Healed
                    | Self::Succeeded { .. }
                    | Self::Stood(Some(_))
            )
    }
}

/// What has yet to happen if all goes well.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ahead {
    /// The request is in no log, and has no response.
    Response,
    /// A follower stores the entry.
    Storing,
    /// A majority acknowledges the entry.
    Majority,
    /// The entry has lost its leader, and may be committed or overwritten.
    Fate,
    /// The leader applies the entry.
    Applying,
    /// A follower learns of the commit.
    Learning,
    /// A node starts an election.
    Timeout,
    /// A candidate wins a majority.
    Votes,
}

/// The nodes that have done the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub deed: Deed,
    /// In the order in which they did it; never empty.
    pub nodes: Vec<NodeId>,
    /// The event in which the last of them did it.
    pub event: EventId,
}

/// A story as far as it has come at some moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// The event with which it began.
    pub start: EventId,
    pub topic: Topic,
    pub lines: Vec<Line>,
    pub ahead: Vec<Ahead>,
}

/// Whether every node that has sought votes has since gone back to following a leader.
pub(super) fn is_called_off(lines: &[Line]) -> bool {
    let follows = |node: &NodeId, since: EventId| {
        lines.iter().any(|line| {
            matches!(line.deed, Deed::Followed(_))
                && line.event > since
                && line.nodes.contains(node)
        })
    };
    let mut bids = lines
        .iter()
        .filter(|line| matches!(line.deed, Deed::Polled | Deed::Stood(_)))
        .peekable();
    bids.peek().is_some() && bids.all(|bid| bid.nodes.iter().all(|node| follows(node, bid.event)))
}

/// Whether a node of the paper's Raft has a configuration without any other node.
fn is_only_member(own: &NodeFrame) -> bool {
    own.has_paper_raft()
        && own.configuration.voters == [own.node]
        && own.configuration.outgoing.is_empty()
}

#[derive(Debug)]
struct Record {
    event: EventId,
    node: NodeId,
    deed: Deed,
    /// See [`AFTERMATH_US`].
    is_late: bool,
}

/// All that has been recorded of a story. It only grows.
#[derive(Debug)]
pub(super) struct Course {
    pub(super) start: EventId,
    pub(super) topic: Topic,
    records: Vec<Record>,
    decided_at: Option<Micros>,
    has_followers: bool,
}

impl Course {
    /// A story that begins with the last event of a frame.
    pub(super) fn new(topic: Topic, frame: &Frame) -> Self {
        Self {
            start: EventId(frame.events - 1),
            topic,
            records: Vec::new(),
            decided_at: None,
            has_followers: frame.nodes.len() > 1
                && !frame.leader().is_some_and(|leader| is_only_member(leader)),
        }
    }

    /// Records a deed in the last event of a frame, unless the node has done the same since the story's last turn.
    pub(super) fn add(&mut self, frame: &Frame, node: NodeId, deed: Deed) {
        let mut chapter = self
            .records
            .iter()
            .rev()
            .take_while(|record| !record.deed.is_turn());
        let is_outcome = deed.is_decision()
            || matches!(
                deed,
                Deed::Superseded | Deed::Overwritten | Deed::Applied | Deed::Learned
            );
        let is_link = matches!(deed, Deed::CutOff(_) | Deed::Reconnected(_));
        if !is_link && chapter.any(|record| record.node == node && record.deed == deed)
            || self.records.len() >= MAX_DEEDS && !is_outcome
        {
            return;
        }
        // The votes that arrive after an election must not interrupt the story of its leader's first write.
        let is_late = self
            .decided_at
            .is_some_and(|at| self.topic == Topic::Election || frame.at > at + AFTERMATH_US);
        if deed.is_decision() {
            self.decided_at = Some(frame.at);
        }
        self.records.push(Record {
            event: EventId(frame.events - 1),
            node,
            deed,
            is_late,
        });
    }

    pub(super) fn is_decided(&self) -> bool {
        self.decided_at.is_some()
    }

    /// The node of each deed of a kind.
    pub(super) fn doers(&self, is_wanted: impl Fn(&Deed) -> bool) -> impl Iterator<Item = NodeId> {
        self.records
            .iter()
            .filter(move |record| is_wanted(&record.deed))
            .map(|record| record.node)
    }

    /// The last of the first `events` events that has drawn attention to the story.
    pub(super) fn last_news(&self, events: u64) -> Option<EventId> {
        let last = self
            .records
            .iter()
            .rfind(|record| record.event.0 < events && !record.is_late);
        last.map(|record| record.event)
    }

    /// The story after the first `events` events.
    pub(super) fn story(&self, system: SystemKind, events: u64) -> Story {
        let shown = self
            .records
            .iter()
            .take_while(|record| record.event.0 < events);
        let (mut records, mut lines) = (shown.peekable(), Vec::<Line>::new());
        while let Some(first) = records.next() {
            let joined = records.peek().and_then(|next| self.joined(first, next));
            let Record { event, node, .. } =
                *records.next_if(|_| joined.is_some()).unwrap_or(first);
            let deed = joined.unwrap_or_else(|| first.deed.clone());
            let mut chapter = lines
                .iter_mut()
                .rev()
                .take_while(|line| !line.deed.is_turn());
            if let Some(line) = chapter
                .find(|line| line.deed == deed)
                .filter(|line| !line.nodes.contains(&node))
            {
                line.nodes.push(node);
                line.event = event;
            } else {
                lines.push(Line {
                    deed,
                    nodes: vec![node],
                    event,
                });
            }
        }
        Story {
            start: self.start,
            topic: self.topic.clone(),
            ahead: self.ahead(system, &lines),
            lines,
        }
    }

    /// The deed that tells two successive ones in a single line.
    fn joined(&self, first: &Record, next: &Record) -> Option<Deed> {
        // The request of kube-apiserver has a condition to tell, and kubectl prints the response.
        let is_plain = !matches!(self.topic, Topic::Write(Subject::Object(_), _));
        match (&first.deed, &next.deed) {
            _ if first.node != next.node => None,
            (Deed::Asked, Deed::Appended(_)) if is_plain => Some(next.deed.clone()),
            (Deed::Applied, Deed::Responded) if is_plain => Some(Deed::AppliedAndResponded),
            (Deed::Acknowledged, Deed::Decided)
            | (Deed::Stored, Deed::DecidedByDisk)
            | (Deed::Counted(_), Deed::Elected(_)) => Some(next.deed.clone()),
            _ => None,
        }
    }

    fn ahead(&self, system: SystemKind, lines: &[Line]) -> Vec<Ahead> {
        let find = |is_wanted: fn(&Deed) -> bool| lines.iter().find(|line| is_wanted(&line.deed));
        let lacks = |is_wanted| find(is_wanted).is_none();
        let is_open = lacks(Deed::is_decision);
        let has_quorums = system.has_raft_log() || system == SystemKind::ZooKeeper;
        let steps =
            if !has_quorums || !lacks(|deed| matches!(deed, Deed::Superseded | Deed::Refused)) {
                Vec::new()
            } else if self.topic == Topic::Election {
                let is_quiet = lacks(|deed| matches!(deed, Deed::Stood(_) | Deed::Polled));
                vec![
                    (Ahead::Timeout, is_open && is_quiet),
                    (Ahead::Votes, is_open && !is_called_off(lines)),
                ]
            } else if let Some(appended) = find(|deed| matches!(deed, Deed::Appended(_))) {
                let mut since = lines.iter().filter(|line| line.event > appended.event);
                let is_orphaned = since.any(|line| match line.deed {
                    Deed::Crashed | Deed::Lost | Deed::SteppedDown => line.nodes == appended.nodes,
                    Deed::Succeeded { .. } => true,
                    _ => false,
                });
                if is_open && is_orphaned {
                    return vec![Ahead::Fate];
                }
                let is_stored = lines
                    .iter()
                    .any(|line| line.deed == Deed::Stored && line.nodes != appended.nodes);
                vec![
                    (Ahead::Storing, is_open && self.has_followers && !is_stored),
                    (Ahead::Majority, is_open),
                    (
                        Ahead::Applying,
                        lacks(|deed| matches!(deed, Deed::Applied | Deed::AppliedAndResponded)),
                    ),
                    (
                        Ahead::Learning,
                        self.has_followers && lacks(|deed| *deed == Deed::Learned),
                    ),
                ]
            } else {
                vec![(
                    Ahead::Response,
                    lacks(|deed| matches!(deed, Deed::Responded | Deed::Failed(_))),
                )]
            };
        steps
            .into_iter()
            .filter_map(|(step, is_ahead)| is_ahead.then_some(step))
            .collect()
    }
}
