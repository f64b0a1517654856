//! What a node got, had and did in a step, from the events and frames of the run.

use std::collections::BTreeMap;
use std::fmt;

use glassraft_base::etcd_api::RestoreConfig;
use glassraft_base::{BrokenRule, Configuration, HaltReason, Micros, NodeId, Role, TimerKind};
use glassraft_lessons::paper::queries;
use glassraft_raft::Settings;
use glassraft_run::{Frame, NodeFrame, RaftStep, Run};
use glassraft_world::orders::PaperRule;
use glassraft_world::raft_log::LogEntry;
use glassraft_world::{
    Action, Event, EventId, EventKind, MessageKind, NodeEvent, PeerProgress, RaftMessage,
    SystemKind, founded_cluster,
};

use crate::claims::moment::is_majority;

use super::held::HeldMessages;

/// Consul puts messages aside for a few ms after a pause or a jump of its clock. It notices the latter at its next input.
const WAKING_US: Micros = 200_000;

/// What frames do not remember.
#[derive(Default)]
pub(super) struct History {
    /// The term of each committed entry, also after it was compacted.
    terms: BTreeMap<u64, u64>,
    /// For each candidate, the first answer of each voter since it last asked.
    answers: BTreeMap<NodeId, BTreeMap<NodeId, bool>>,
    woke_at: BTreeMap<NodeId, Micros>,
    pub(super) messages: HeldMessages,
}

impl History {
    pub(super) fn observe(&mut self, event: &Event, frame: &Frame) {
        match &event.kind {
            EventKind::Node {
                node,
                event: NodeEvent::Committed { index },
            } => {
                let known = self.terms.keys().next_back().copied().unwrap_or(0);
                let log = frame.node(*node).expect("the node exists");
                let entries = (known + 1..=*index).filter_map(|index| log.entry(index));
                self.terms
                    .extend(entries.map(|entry| (entry.index(), entry.term())));
            }
            EventKind::Acted { action, .. } => {
                if let Some(config) = founded_cluster(action) {
                    self.terms = BTreeMap::from([(config.index(), RestoreConfig::TERM)]);
                }
                if let Action::Resume { node } | Action::Clock { node, .. } = **action {
                    self.woke_at.insert(node, event.at);
                }
            }
            _ => {}
        }
    }
}

pub(super) struct Facts<'a> {
    pub(super) run: &'a Run,
    frames: [&'a Frame; 2],
    pub(super) node: NodeId,
    pub(super) was: &'a NodeFrame,
    pub(super) is: &'a NodeFrame,
    events: Vec<&'a Event>,
    /// The message that arrived.
    pub(super) got: Option<RaftMessage>,
    /// The messages that left, and those that wait for the disk.
    pub(super) sent: Vec<RaftMessage>,
    pub(super) waiting: &'a [RaftMessage],
    /// The answers that the node has counted, the one of this step included.
    answers: BTreeMap<NodeId, bool>,
    history: &'a History,
}

impl<'a> Facts<'a> {
    /// Of `step`, it takes only the node, the numbers of the events, and the messages that no event shows yet.
    pub(super) fn new(
        run: &'a Run,
        frames: [&'a Frame; 2],
        step: &'a RaftStep,
        history: &'a mut History,
    ) -> Self {
        let node = step.node;
        let [was, is] = frames.map(|frame| &**frame.node(node).expect("the node exists"));
        let events: Vec<&Event> = (step.events.clone())
            .map(|id| run.trace().get(EventId(id)).expect("it is recorded"))
            .collect();
        let messages = |is_sent: bool| {
            let chosen = events.iter().filter(move |event| match event.kind {
                EventKind::Sent { .. } => is_sent,
                EventKind::Delivered { .. } => !is_sent,
                _ => false,
            });
            chosen
                .filter_map(|event| event.message())
                .filter(|it| it.packet.label == 0)
        };
        // A hand-made message is sent in the step of its receiver.
        let sent: Vec<_> = messages(true).filter(|it| it.packet.from == node).collect();
        let got = messages(false).next();
        let round = history.answers.entry(node).or_default();
        if let Some(RaftMessage { packet, .. }) = got {
            let is_awaited = match packet.kind {
                MessageKind::VoteResponse => was.role() == Some(Role::Candidate),
                MessageKind::PreVoteResponse => was.role() == Some(Role::PreCandidate),
                _ => false,
            };
            if is_awaited && u64::from(packet.term) >= was.term {
                // In the paper, a refusal changes nothing.
                let is_final = run.setup().system != SystemKind::Raft || !packet.reject;
                if is_final {
                    round.entry(packet.from).or_insert(!packet.reject);
                }
            }
        }
        let answers = round.clone();
        let has_synced = events.iter().any(|event| {
            matches!(
                event.kind,
                EventKind::Node {
                    event: NodeEvent::Synced { .. },
                    ..
                }
            )
        });
        let mut fresh = step
            .waiting
            .iter()
            .chain(sent.iter().filter(|_| !has_synced));
        let asks_again = fresh.any(|it| it.packet.kind == MessageKind::PreVoteRequest);
        if asks_again || is.term > was.term {
            *round = BTreeMap::from([(node, true)]);
        }
        let waiting = &step.waiting;
        Self {
            run,
            frames,
            node,
            was,
            is,
            events,
            got,
            sent,
            waiting,
            answers,
            history,
        }
    }

    /// What the node got and had when it made a message, if it has held that message back until this step.
    pub(super) fn when_made(&self, message: &RaftMessage) -> Option<Self> {
        let mut released = self.history.messages.released.iter();
        let held = released.find(|it| it.message == *message && self.has_synced())?;
        Some(self.at(held.frames.each_ref(), held.got))
    }

    /// The moments at which the node may have made a heartbeat that this sync releases and that no step has noted. When a
    /// stalled leader repeats the heartbeats for a read, it sends and changes nothing, so the trace has no event for that.
    pub(super) fn when_made_unseen(&self, message: &RaftMessage) -> impl Iterator<Item = Self> {
        let is_unseen = message.packet.kind == MessageKind::Heartbeat
            && self.has_synced()
            && self.when_made(message).is_none();
        let frames = self.history.messages.during_sync.iter();
        frames
            .filter(move |_| is_unseen)
            .map(|frame| self.at([frame; 2], None))
    }

    /// What the node got and had in an earlier step.
    fn at(&self, frames: [&'a Frame; 2], got: Option<RaftMessage>) -> Self {
        let [was, is] = frames.map(|frame| &**frame.node(self.node).expect("the node exists"));
        Self {
            frames,
            was,
            is,
            got,
            events: Vec::new(),
            sent: Vec::new(),
            waiting: &[],
            answers: BTreeMap::new(),
            ..*self
        }
    }

    pub(super) fn is_paper(&self) -> bool {
        self.run.setup().system == SystemKind::Raft
    }

    pub(super) fn settings(&self) -> Settings {
        self.frames[1].raft_settings()
    }

    /// Whether the raft crate would accept the append without looking at its log.
    pub(super) fn skips_check(&self) -> bool {
        !self.is_paper() && self.index() < self.was.commit
    }

    pub(super) fn kind(&self) -> Option<MessageKind> {
        self.got.map(|got| got.packet.kind)
    }

    pub(super) fn is(&self, kind: MessageKind) -> bool {
        self.kind() == Some(kind)
    }

    pub(super) fn from(&self) -> Option<NodeId> {
        self.got.map(|got| got.packet.from)
    }

    /// The numbers of the message that arrived; 0 without one.
    pub(super) fn term(&self) -> u64 {
        self.got.map_or(0, |got| got.packet.term.into())
    }

    pub(super) fn index(&self) -> u64 {
        self.got.map_or(0, |got| got.packet.index.into())
    }

    pub(super) fn log_term(&self) -> u64 {
        self.got.map_or(0, |got| got.packet.log_term.into())
    }

    pub(super) fn commit(&self) -> u64 {
        self.got.map_or(0, |got| got.packet.commit.into())
    }

    pub(super) fn last_new(&self) -> u64 {
        self.index() + self.got.map_or(0, |got| u64::from(got.packet.entries))
    }

    pub(super) fn says_no(&self) -> bool {
        self.got.is_some_and(|got| got.packet.reject)
    }

    pub(super) fn asks_for_vote(&self) -> bool {
        self.is(MessageKind::VoteRequest) || self.is(MessageKind::PreVoteRequest)
    }

    pub(super) fn produced(&self) -> impl Iterator<Item = &RaftMessage> {
        self.sent.iter().chain(self.waiting)
    }

    pub(super) fn sends(&self, kind: MessageKind, to: NodeId) -> Option<&RaftMessage> {
        self.produced()
            .find(|it| (it.packet.kind, it.packet.to) == (kind, to))
    }

    /// Like [`Self::sends`], but the message must not wait for the disk.
    pub(super) fn sends_now(&self, kind: MessageKind, to: NodeId) -> Option<&RaftMessage> {
        self.sends(kind, to).filter(|it| self.sent.contains(it))
    }

    pub(super) fn sends_any(&self, kind: MessageKind) -> bool {
        self.produced().any(|it| it.packet.kind == kind)
    }

    /// The answer to an append, a snapshot or a request for a vote.
    pub(super) fn answer(&self) -> Option<&RaftMessage> {
        let kind = match self.kind()? {
            MessageKind::VoteRequest => MessageKind::VoteResponse,
            MessageKind::PreVoteRequest => MessageKind::PreVoteResponse,
            _ => MessageKind::AppendResponse,
        };
        self.sends(kind, self.from()?)
    }

    pub(super) fn refuses(&self) -> bool {
        self.answer().is_some_and(|answer| answer.packet.reject)
    }

    /// The index that the node acknowledges.
    pub(super) fn accepts(&self) -> Option<u64> {
        let answer = self.answer().filter(|answer| !answer.packet.reject)?;
        Some(answer.packet.index.into())
    }

    /// Whether the node has answered a request of this kind from a term that is not earlier than its own.
    pub(super) fn handles(&self, kind: MessageKind) -> bool {
        self.is(kind) && self.term() >= self.was.term && self.answer().is_some()
    }

    fn reports(&self, is_it: impl Fn(&NodeEvent) -> bool) -> bool {
        let mut events = self.events.iter();
        events.any(|it| matches!(&it.kind, EventKind::Node { event, .. } if is_it(event)))
    }

    pub(super) fn timed_out(&self, timer: TimerKind) -> bool {
        self.reports(|event| *event == NodeEvent::TimedOut(timer))
    }

    pub(super) fn has_synced(&self) -> bool {
        self.reports(|event| matches!(event, NodeEvent::Synced { .. }))
    }

    pub(super) fn has_compacted(&self) -> bool {
        self.reports(|event| matches!(event, NodeEvent::Compacted { .. }))
    }

    pub(super) fn has_installed(&self) -> bool {
        self.reports(|event| matches!(event, NodeEvent::Restored(_) | NodeEvent::LogReset { .. }))
    }

    /// The first and the last index that the node has written.
    pub(super) fn written(&self) -> Option<(u64, u64)> {
        let entries = self.events.iter().flat_map(|event| match &event.kind {
            EventKind::Node {
                event: NodeEvent::Appended { entries },
                ..
            } => &entries[..],
            _ => &[],
        });
        let indexes: Vec<u64> = entries.map(LogEntry::index).collect();
        Some((*indexes.first()?, *indexes.last()?))
    }

    /// The first and the last index that the written entries have replaced.
    pub(super) fn deleted(&self) -> Option<(u64, u64)> {
        let (first, _) = self.written()?;
        let last = self.was.last_index();
        (first <= last).then_some((first, last))
    }

    /// Whether the node has stopped rather than let an append cut its log short of its commitIndex.
    pub(super) fn would_delete_committed(&self) -> bool {
        let reason = HaltReason::LogLost;
        self.reports(|event| *event == NodeEvent::Halted { reason })
            && self.is(MessageKind::Append)
            && self.last_new() < self.was.commit
    }

    /// The term of an entry before the step; 0 for the index 0.
    pub(super) fn own_term(&self, index: u64) -> Option<u64> {
        match self.was.entry(index) {
            Some(entry) => Some(entry.term()),
            None if index == 0 => Some(0),
            None if self.is_paper() && index + 1 == self.was.first_index => self.was.term_at(index),
            None if index < self.was.first_index => self.history.terms.get(&index).copied(),
            None => None,
        }
    }

    /// How the candidate's log compares with the node's.
    pub(super) fn is_up_to_date(&self) -> Option<bool> {
        let last = self.was.last_index();
        Some((self.log_term(), self.index()) >= (self.own_term(last)?, last))
    }

    /// The vote and the leader that the node has in the term of the message. The paper's voter ignores the leader.
    pub(super) fn vote_and_leader(&self) -> (Option<NodeId>, Option<NodeId>) {
        if self.term() > self.was.term {
            (None, None)
        } else {
            let leader = if self.is_paper() {
                None
            } else {
                self.was.leader
            };
            (self.was.vote, leader)
        }
    }

    /// The log, the commit index, the term and the vote are as they were.
    pub(super) fn is_unmoved(&self) -> bool {
        let state = |node: &NodeFrame| {
            (
                node.term,
                node.vote,
                node.role(),
                node.commit,
                node.last_index(),
            )
        };
        let [before, after] = self.frames.map(|frame| frame.progress_of(self.node));
        state(self.was) == state(self.is) && self.written().is_none() && before == after
    }

    pub(super) fn led(&self) -> bool {
        self.was.role() == Some(Role::Leader)
    }

    pub(super) fn has_role(&self, role: Role) -> bool {
        self.is.role() == Some(role)
    }

    /// Whether a leader reads without the log. Some changed rules imply that.
    pub(super) fn takes_queries(&self) -> bool {
        let mut changes = self.settings().broken().iter();
        self.led()
            && (self.settings().read_index()
                || !queries(self.was).is_empty()
                || changes.any(|change| change.rule() == PaperRule::Reads))
    }

    /// Whether a leader has become a follower in its own term.
    pub(super) fn has_resigned(&self) -> bool {
        self.led() && self.has_role(Role::Follower) && self.is.term == self.was.term
    }

    /// The term of an entry after the step, which may have put it into a snapshot.
    pub(super) fn final_term(&self, index: u64) -> Option<u64> {
        let committed = if index < self.is.first_index {
            self.history.terms.get(&index)
        } else {
            None
        };
        self.is.term_at(index).or(committed.copied())
    }

    pub(super) fn has_campaigned(&self) -> bool {
        self.is.term > self.was.term && self.is.vote == Some(self.node)
    }

    pub(super) fn progress(&self, peer: NodeId) -> [Option<PeerProgress>; 2] {
        self.frames.map(|frame| frame.progress(self.node, peer))
    }

    pub(super) fn followers(&self) -> impl Iterator<Item = &PeerProgress> {
        let all = self.frames[1].progress_of(self.node).iter();
        all.filter(|progress| progress.peer() != self.node)
    }

    /// What the leader knows after the step. For a node that the step has removed, that is its last reply.
    pub(super) fn matched(&self, peer: NodeId) -> u64 {
        let [before, after] = self.progress(peer).map(|it| it.map(|it| it.match_index()));
        let is_reply = self.is(MessageKind::AppendResponse) && self.from() == Some(peer);
        after
            .or(is_reply.then(|| self.index()))
            .or(before)
            .unwrap_or(0)
    }

    pub(super) fn has_raised(&self, peer: NodeId) -> bool {
        self.progress(peer)[0].is_some_and(|before| self.matched(peer) > before.match_index())
    }

    pub(super) fn has_raised_any(&self) -> bool {
        self.has_raised(self.node) || self.from().is_some_and(|from| self.has_raised(from))
    }

    /// The last entry that the leader knows to be on a majority.
    pub(super) fn on_majority(&self, configuration: &Configuration) -> u64 {
        let voters = configuration.voters.iter().chain(&configuration.outgoing);
        let indexes = voters.map(|voter| self.matched(*voter));
        let shared = indexes
            .filter(|index| is_majority(configuration, |voter| self.matched(voter) >= *index));
        shared.max().unwrap_or(0)
    }

    pub(super) fn has_vote_of(&self, voter: NodeId) -> bool {
        voter == self.node || self.answers.get(&voter) == Some(&true)
    }

    pub(super) fn has_majority(&self) -> bool {
        is_majority(&self.was.configuration, |voter| self.has_vote_of(voter))
    }

    pub(super) fn can_win(&self) -> bool {
        is_majority(&self.was.configuration, |voter| {
            self.answers.get(&voter) != Some(&false)
        })
    }

    pub(super) fn is_waking(&self) -> bool {
        let woke_at = self.history.woke_at.get(&self.node);
        self.run.setup().system == SystemKind::Consul
            && woke_at.is_some_and(|at| self.frames[1].at <= at + WAKING_US)
    }

    pub(super) fn breaks(&self, rule: BrokenRule) -> bool {
        self.frames[1]
            .broken_rules(&self.run.setup().options)
            .contains(rule)
    }
}

impl fmt::Display for Facts<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (node, frame) in [self.was, self.is].into_iter().zip(self.frames) {
            let NodeFrame {
                state,
                term,
                vote,
                leader,
                commit,
                applied,
                first_index,
                ..
            } = node;
            let last = node.last_index();
            let progress = frame.progress_of(self.node);
            write!(
                f,
                "{state:?}, term {term}, vote {vote:?}, leader {leader:?}, log {first_index}..={last}, "
            )?;
            write!(f, "commit {commit}, applied {applied}, {progress:?}\n    ")?;
        }
        write!(f, "got {:?}, answered {:?}", self.got, self.answer())
    }
}
