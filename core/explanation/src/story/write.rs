//! Follows one write or membership change from its request until every node has applied it or none has it any more.

use std::collections::BTreeSet;

use glassraft_base::etcd_api::Response;
use glassraft_base::{HaltReason, NodeId, RequestId, Role, kubernetes};
use glassraft_reasons::is_left_behind;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{Action, Event, EventKind, MessageKind, SystemKind};

use super::recorded_story::RecordedStory;
use super::story_event::{StoryEvent, Topic};
use crate::fact::{Fact, rules_out};
use crate::stop::Acknowledgement;

#[derive(Clone, Debug)]
pub(super) struct Write {
    pub(super) recorded_story: RecordedStory,
    system: SystemKind,
    /// The request or the client program that waits for the response.
    pub(super) client: Option<RequestId>,
    /// The request or the client program that has sent the write, even if it has given up since.
    pub(super) sender: Option<RequestId>,
    /// The entry, and the leader that has appended it.
    appended: Option<(LogEntry, NodeId)>,
    /// The nodes that have the entry in their logs.
    holders: BTreeSet<NodeId>,
    /// The nodes from which the entry's leader has been cut off since it appended the entry.
    cut: BTreeSet<NodeId>,
    stored: BTreeSet<NodeId>,
    applied: BTreeSet<NodeId>,
    /// The latest acknowledgement that the entry's own leader has counted.
    counted: Option<Acknowledgement>,
    has_successor: bool,
    is_superseded: bool,
}

impl Write {
    /// A write that reaches a node in the last event of a frame. `None` if it writes nothing, or if Kubernetes writes it
    /// for itself or in response to a user's write, whose place it would take at once. `is_change` says whether it changes the members.
    pub(super) fn new(
        system: SystemKind,
        subject: Subject,
        is_change: bool,
        node: NodeId,
        frame: &Frame,
    ) -> Option<Self> {
        Some(Self {
            recorded_story: RecordedStory::new(topic(subject, is_change, node, frame)?, frame),
            system,
            client: None,
            sender: None,
            appended: None,
            holders: BTreeSet::new(),
            cut: BTreeSet::new(),
            stored: BTreeSet::new(),
            applied: BTreeSet::new(),
            counted: None,
            has_successor: false,
            is_superseded: false,
        })
    }

    /// Whether a leader appends this entry for the write, which has had none so far.
    pub(super) fn asks_for(&self, entry: &LogEntry, subject: &Subject) -> bool {
        self.appended.is_none()
            && self
                .sender
                .is_some_and(|sender| entry.may_belong_to(sender))
            && matches!(&self.recorded_story.topic, Topic::Write(own, _) | Topic::Members(own) if own.has_same_effect(subject))
    }

    /// Whether a leader appends this entry because the write's client, which still waits, has tried again.
    pub(super) fn is_retried_by(&self, entry: &LogEntry, subject: &Subject) -> bool {
        self.client
            .is_some_and(|client| entry.may_belong_to(client))
            && matches!(&self.recorded_story.topic, Topic::Write(own, _) if own == subject)
    }

    pub(super) fn is_held_by(&self, node: NodeId) -> bool {
        self.holders.contains(&node)
    }

    pub(super) fn append(&mut self, entry: &LogEntry, leader: NodeId, frame: &Frame) {
        self.appended = Some((entry.clone(), leader));
        self.holders.insert(leader);
        if self.system != SystemKind::Redis {
            self.recorded_story
                .add(frame, leader, StoryEvent::Appended(entry.index()));
        }
    }

    /// Whether the entry may still be either committed or lost.
    pub(super) fn is_open(&self) -> bool {
        self.appended.is_some() && !self.recorded_story.is_decided() && !self.is_superseded
    }

    /// Whether the next election is a part of this story.
    pub(super) fn awaits_election(&self) -> bool {
        (self.is_open() || self.lacks_leader()) && !self.has_successor
    }

    /// Whether the entry is committed, but only its leader knows.
    fn is_unannounced(&self) -> bool {
        self.system.has_raft_log()
            && self.recorded_story.is_decided()
            && !self.recorded_story.has(&StoryEvent::Learned)
    }

    /// Whether the node still has the entry, although it is lost.
    pub(super) fn is_doomed_at(&self, node: NodeId) -> bool {
        self.is_superseded && self.is_held_by(node)
    }

    /// Whether the client waits, although no leader has appended the write.
    fn lacks_leader(&self) -> bool {
        self.appended.is_none() && self.client.is_some()
    }

    pub(super) fn has_ended(&self, frame: &Frame) -> bool {
        let is_gone = self.is_superseded && self.holders.is_empty();
        // A node can apply the entry before its disk has it, and before its acknowledgement arrives.
        let is_stored = || self.stored == self.applied;
        let is_known = || {
            self.appended.as_ref().is_some_and(|(entry, leader)| {
                frame
                    .progress_of(*leader)
                    .iter()
                    .all(|peer| peer.match_index() >= entry.index())
            })
        };
        self.client.is_none()
            && (is_gone || self.applied.len() == frame.nodes.len() && is_stored() && is_known())
    }

    pub(super) fn count(&mut self, ack: &Acknowledgement, frame: &Frame) {
        let Some((entry, _)) = &self.appended else {
            return;
        };
        let is_own = frame
            .node(ack.leader)
            .is_some_and(|leader| leader.term == entry.term());
        let is_news = is_own || self.is_open();
        if is_news && ack.entries.contains(&entry.index()) && self.holders.contains(&ack.leader) {
            self.counted = is_own.then(|| ack.clone());
            if ack.from != ack.leader {
                self.recorded_story
                    .add(frame, ack.from, StoryEvent::Acknowledged);
            }
        }
    }

    /// Looks at the last event of a frame.
    pub(super) fn observe(&mut self, event: &Event, fact: &Fact<'_>, frame: &Frame) {
        let story_event = match (fact, &event.kind) {
            (Fact::Moved { client }, _) if self.client == Some(*client) => {
                Some(StoryEvent::Moved(event.node()))
            }
            (Fact::Redirected { client, to }, _) if self.client == Some(*client) => {
                Some(StoryEvent::Redirected(*to))
            }
            (Fact::Answered { client, reply }, kind) if self.client == Some(*client) => {
                self.client = None;
                let is_conflict = matches!(kind, EventKind::Responded { result, .. } if matches!(&**result, Ok(Response::Txn(txn)) if !txn.succeeded));
                (!(is_conflict && self.is_object())).then(|| reply.into())
            }
            (
                Fact::Left {
                    client,
                    has_failed: true,
                },
                _,
            ) if self.client == Some(*client) => {
                self.client = None;
                Some(StoryEvent::Unanswered(String::new()))
            }
            (Fact::Crashed { .. }, _) if self.lacks_leader() => Some(StoryEvent::Crashed),
            (Fact::Stood { .. }, _) if self.lacks_leader() => Some(StoryEvent::Stood(None)),
            (Fact::Won { .. }, _) if self.lacks_leader() => {
                Some(StoryEvent::Succeeded { has_entry: false })
            }
            (Fact::Acted(action), _) if !self.recorded_story.is_decided() => {
                self.on_network(action, frame)
            }
            (_, EventKind::Node { node, .. }) => frame
                .node(*node)
                .and_then(|is| self.at_node(fact, is, frame)),
            (_, EventKind::Sent { packet, .. }) => {
                let is_own = packet.kind == MessageKind::Proposal
                    && event.cause() == Some(self.recorded_story.start);
                is_own.then_some(StoryEvent::Forwarded)
            }
            _ => None,
        };
        if let Some(story_event) = story_event {
            self.recorded_story.add(frame, event.node(), story_event);
        }
    }

    fn is_object(&self) -> bool {
        matches!(
            self.recorded_story.topic,
            Topic::Write(Subject::Object(_), _)
        )
    }

    fn on_network(&mut self, action: &Action, frame: &Frame) -> Option<StoryEvent> {
        let leader = self.appended.as_ref()?.1;
        for node in frame.nodes.iter().map(|other| other.node) {
            let is_cut = frame.links.get(leader, node).cut || frame.links.get(node, leader).cut;
            let cuts = node != leader && (action.cuts(leader, node) || action.cuts(node, leader));
            if cuts && self.awaits_election() && self.cut.insert(node) {
                self.recorded_story
                    .add(frame, node, StoryEvent::CutOff(leader));
            } else if !is_cut && self.cut.remove(&node) && *action != Action::Heal {
                self.recorded_story
                    .add(frame, node, StoryEvent::Reconnected(leader));
            }
        }
        (*action == Action::Heal).then_some(StoryEvent::Healed)
    }

    fn at_node(&mut self, fact: &Fact<'_>, is: &NodeFrame, frame: &Frame) -> Option<StoryEvent> {
        let (entry, _) = self.appended.as_ref()?;
        let node = is.node;
        let index = entry.index();
        let had = self.holders.contains(&node);
        let is_change = matches!(self.recorded_story.topic, Topic::Members(_));
        let has = || {
            is.entry(index)
                .map_or(had && index < is.first_index, |own| own == entry)
        };
        match *fact {
            Fact::Appended { .. } if has() => {
                self.holders.insert(node);
                None
            }
            Fact::Appended { .. } => self.forget(node).then_some(StoryEvent::Overwritten),
            Fact::Crashed { .. } if had && !has() => self.forget(node).then_some(StoryEvent::Lost),
            Fact::Crashed { led } => (self.is_open()
                || self.is_unannounced() && led && frame.nodes.len() > 1)
                .then_some(StoryEvent::Crashed),
            Fact::Halted(HaltReason::Removed)
                if is_change && is.applied <= index && is.commit >= index =>
            {
                Some(StoryEvent::Removed)
            }
            Fact::Configured(new) if is_change && had && self.takes_effect(is, index) => Some(
                StoryEvent::Configured(new.outgoing.is_empty().then_some(new.voters.len())),
            ),
            Fact::Installed(_)
                if !self.recorded_story.is_decided() && is.entry(index).is_none() =>
            {
                self.forget(node).then_some(StoryEvent::Replaced)
            }
            Fact::Stored(through) if had && through >= index => {
                let is_new = self.stored.insert(node);
                match self.system {
                    SystemKind::Redis => self.apply(is),
                    _ => is_new.then_some(StoryEvent::Stored),
                }
            }
            Fact::Committed { .. } => self.on_commit(is, frame),
            Fact::Applied {
                index: last,
                changes_nothing,
            } if had && last >= index => {
                let story_event = self.apply(is)?;
                Some(if self.is_object() && changes_nothing {
                    StoryEvent::Refused
                } else {
                    story_event
                })
            }
            _ if !self.is_open() && !self.is_unannounced() => None,
            Fact::Won { .. } => {
                self.has_successor = true;
                // The log does not tell what a snapshot contains.
                (had || index >= is.first_index).then_some(StoryEvent::Succeeded { has_entry: had })
            }
            Fact::Stood { led: true, .. } | Fact::Followed { led: true, .. } => {
                Some(StoryEvent::SteppedDown)
            }
            Fact::Stood { .. } if !self.has_successor => Some(StoryEvent::Stood(None)),
            _ => None,
        }
    }

    /// Whether the configuration that a node has just taken is that of this entry. Only etcd waits until it applies the entry.
    fn takes_effect(&self, is: &NodeFrame, index: u64) -> bool {
        if is.configures_on_append() {
            is.last_index() == index && !self.stored.contains(&is.node)
        } else {
            is.applied == index
        }
    }

    /// Notes that a node no longer has the entry, and returns whether it had it.
    fn forget(&mut self, node: NodeId) -> bool {
        self.stored.remove(&node);
        self.holders.remove(&node)
    }

    /// Notes that a node applies the entry. `None` if it has applied it before, and does so again after a restart.
    fn apply(&mut self, is: &NodeFrame) -> Option<StoryEvent> {
        self.applied.insert(is.node).then_some(match is.role() {
            Some(Role::Leader) if self.system == SystemKind::Redis => StoryEvent::ExecutedFirst,
            _ if self.system == SystemKind::Redis => StoryEvent::Executed,
            Some(Role::Leader) => StoryEvent::Applied,
            _ => StoryEvent::Learned,
        })
    }

    fn on_commit(&mut self, is: &NodeFrame, frame: &Frame) -> Option<StoryEvent> {
        let (entry, _) = self.appended.as_ref()?;
        let decides = self.is_open() && self.system != SystemKind::Redis;
        if is.commit < entry.index() || !self.holders.contains(&is.node) {
            if !decides {
                return None;
            }
            self.is_superseded = rules_out(is, entry)
                || self.system == SystemKind::ZooKeeper
                    && is_left_behind(is, entry.index(), entry.term());
            return self.is_superseded.then_some(StoryEvent::Superseded);
        }
        if decides {
            let last_term = is.entry(is.commit).map_or(0, LogEntry::term);
            let deciding = self
                .counted
                .as_ref()
                .filter(|ack| frame.events <= ack.events.end && frame.changed_rules().is_empty());
            let (node, story_event) = match deciding {
                Some(ack) if ack.from == is.node => (is.node, StoryEvent::DecidedByDisk),
                Some(ack) => (ack.from, StoryEvent::Decided),
                None if last_term > entry.term() && self.system.has_raft_log() => {
                    (is.node, StoryEvent::CommittedWith(last_term))
                }
                None => (is.node, StoryEvent::Committed),
            };
            self.recorded_story.add(frame, node, story_event);
        }
        // The other systems report no separate event when they apply an entry.
        if self.system.has_raft_log() {
            None
        } else {
            self.apply(is)
        }
    }
}

fn topic(subject: Subject, is_change: bool, node: NodeId, frame: &Frame) -> Option<Topic> {
    if is_change {
        return Some(Topic::Members(subject));
    }
    let key = subject.written_key()?;
    if frame.is_background(&subject) || frame.is_about_owned_object(&subject) {
        return None;
    }
    let mut command = None;
    if let Subject::Object(object) = &subject {
        let held = frame.node(node)?.held(key);
        let previous = if object.revision > 0 { held } else { None };
        if kubernetes::is_by_controller(&object.value, previous.as_deref()) {
            return None;
        }
        if previous.is_some() || object.revision == 0 {
            command = kubernetes::command(&object.value, previous.as_deref());
        }
    }
    Some(Topic::Write(subject, command))
}
