//! Picks the important events of a run.

use std::rc::Rc;

use glassraft_base::{MAX_PROGRAM_NODES, Micros, NodeId};
use glassraft_reasons::refusal;
use glassraft_redis::RedisContents;
use glassraft_run::{Frame, NodeFrame};
use glassraft_world::{
    Action, Event, EventKind, LossReason, MessageFault, MessageKind, NodeEvent, Packet,
    ProgramEvent, founded_cluster,
};

use super::background::is_background;
use super::changed_rules::without_reasons;
use super::describe::describe;
use super::elections::{
    is_etcd, narrate_role, narrate_vote, narrate_vote_arrival, reports_candidacy,
};
use super::entries::{last_written, lost_entries, narrate_append, narrate_sync};
use super::{Caption, Refusal, Subject};
use crate::fact::Fact;

/// A node that lacks more than this many entries has restarted, or was cut off. Any other node lacks only the last few, until it hears that
/// they are committed.
const FAR_BEHIND: u64 = 3;

/// Narrates the events of one run in their order.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    /// The highest commit index of the cluster.
    commit: u64,
    /// Whether a new cluster has begun. A follower of the old one may then be ahead of `commit` without any news.
    has_new_cluster: bool,
    /// Whether each node has restarted and not caught up yet, by the index of the node.
    behind: [bool; MAX_PROGRAM_NODES as usize],
    /// The applied index of the last membership change.
    configured_at: u64,
    /// The last message that has arrived, and when.
    heard: Option<(Micros, Packet)>,
    /// Why a node will refuse its vote to a candidate that has asked. It answers once its disk has the term.
    refusals: Vec<([NodeId; 2], u32, Refusal)>,
    /// The term that began because a leader has handed over.
    handed_over: u64,
}

impl Narrator {
    /// A narrator that starts at a frame in the middle of a run.
    #[must_use]
    pub fn at(frame: &Frame) -> Self {
        let commit = frame.max_commit();
        // A leader that crashes can forget its latest commit.
        let known = frame.nodes.iter().map(|node| frame.known_commit(node));
        let mut narrator = Self {
            commit: known.fold(commit, u64::max),
            configured_at: commit,
            ..Self::default()
        };
        for node in &frame.nodes {
            let is_behind = node.role().is_some() && node.applied + FAR_BEHIND < commit;
            narrator.behind[node.node.index()] = is_behind;
        }
        narrator
    }

    /// Takes note of a handover, which may have begun before the narration.
    pub(crate) fn recall_handover(&mut self, event: &Event) {
        if let EventKind::Sent { packet, .. } = &event.kind
            && packet.kind == MessageKind::TimeoutNow
        {
            self.handed_over = self.handed_over.max(u64::from(packet.term) + 1);
        }
    }

    /// Returns a sentence if the event is important. `before` and `after` are the frames around
    /// the event.
    pub fn narrate(&mut self, event: &Event, before: &Frame, after: &Frame) -> Option<Caption> {
        if after.loaded_at().is_some() && event.cause() == after.loaded_at() {
            // These events only report the table of logs from which the run starts, so they are no news.
            self.commit = self.commit.max(after.max_commit());
            return None;
        }
        let sentence = self.narrate_any(event, before, after)?;
        let told = (!is_background(event, &sentence, before)).then_some(sentence)?;
        without_reasons(told, event, before)
    }

    fn narrate_any(&mut self, event: &Event, before: &Frame, after: &Frame) -> Option<Caption> {
        match &event.kind {
            EventKind::Node {
                node,
                event: node_event,
            } => self.narrate_node_event(*node, node_event, event, before, after),
            EventKind::Requested { node, request, .. } => Some(Caption::Requested {
                node: *node,
                subject: Subject::of_request(request),
                down: after.node(*node)?.role().is_none(),
            }),
            // Messages to a crashed node and heartbeats are lost all the time.
            EventKind::Lost { packet, reason, .. }
                if before.is_heartbeat(packet) && packet.kind != MessageKind::HeartbeatResponse
                    || *reason == LossReason::ReceiverDown =>
            {
                None
            }
            EventKind::Sent { packet, .. } => {
                self.recall_handover(event);
                let is_refusal = packet.kind == MessageKind::VoteResponse && packet.reject;
                let reason = is_refusal.then(|| self.refusal_of(packet, before))?;
                // The paper's Raft also refuses candidates of earlier terms, who do not stand in the term of its reply.
                let is_in_term = reason.is_some() || !before.node(packet.from)?.has_paper_raft();
                is_in_term.then_some(Caption::RejectedVote {
                    node: packet.from,
                    candidate: packet.to,
                    term: packet.term.into(),
                    reason,
                })
            }
            EventKind::Acted { action, .. } => {
                if let Some(config) = founded_cluster(action) {
                    // The new cluster starts at the index of the snapshot.
                    self.commit = config.index();
                    self.has_new_cluster = true;
                    self.configured_at = 0;
                    self.behind[action.node().index()] = false;
                }
                (!has_own_event(action)).then(|| describe(event))
            }
            EventKind::Delivered { packet, .. } => {
                self.heard = Some((event.at, *packet));
                if packet.kind == MessageKind::VoteRequest {
                    let asked = [packet.to, packet.from];
                    self.refusals.retain(|(of, ..)| *of != asked);
                    let reason = refusal(before.node(packet.to)?, packet);
                    self.refusals
                        .extend(reason.map(|reason| (asked, packet.term, reason)));
                }
                narrate_vote_arrival(packet, before, after)
            }
            // A client that waits for a line, or ends after its response, is no news.
            EventKind::Rerouted { .. }
            | EventKind::Program {
                event: ProgramEvent::Prompted(_) | ProgramEvent::Ended(_),
                ..
            } => None,
            EventKind::Responded { .. }
            | EventKind::Lost { .. }
            | EventKind::Stream { .. }
            | EventKind::Program { .. } => {
                let sentence = describe(event);
                (!matches!(sentence, Caption::Routine(_))).then_some(sentence)
            }
        }
    }

    fn refusal_of(&self, vote: &Packet, before: &Frame) -> Option<Refusal> {
        let mut refusals = self.refusals.iter();
        let asked = ([vote.from, vote.to], vote.term);
        let found = refusals.find(|(of, term, _)| (*of, *term) == asked);
        let known = found.map(|(.., reason)| *reason);
        // The request may have arrived before the narrator began.
        known.or_else(|| {
            // The paper's Raft also answers the requests of older terms, for which this would be the wrong reason.
            let voter = before.node(vote.from).filter(|it| !it.has_paper_raft())?;
            let voted = if voter.term == u64::from(vote.term) {
                voter.vote.filter(|other| *other != vote.to)
            } else {
                None
            };
            voted.map(Refusal::Voted)
        })
    }

    fn narrate_node_event(
        &mut self,
        node: NodeId,
        node_event: &NodeEvent,
        event: &Event,
        before: &Frame,
        after: &Frame,
    ) -> Option<Caption> {
        let was = before.node(node)?;
        let is = after.node(node)?;
        let fact = Fact::of_node(node_event, was);
        match fact {
            Fact::Started => self.narrate_start(is, before, after),
            // A node that has stopped by itself has a sentence already.
            Fact::Crashed { .. } => was.role().map(|_| Caption::Crashed {
                node,
                led: before.leader().is_some_and(|leader| leader.node == node),
                lost_entries: lost_entries(was, is),
            }),
            // The servers of other systems report their new role later, or not at all.
            Fact::TimedOut if !reports_candidacy(is) => Some(Caption::StartedElection {
                node,
                term: was.term + 1,
                timed_out: true,
            }),
            Fact::Polled | Fact::Stood { .. } | Fact::Won { .. } | Fact::Followed { .. } => {
                let term = fact.term().unwrap_or(was.term);
                let mut sentence = narrate_role(was, &fact, self.heard, before);
                if let Some(Caption::SteppedDown { was_followed, .. }) = &mut sentence {
                    *was_followed &= term != self.handed_over;
                }
                if !is_first_start(before) && !is_configured(was, term) {
                    sentence
                } else {
                    None
                }
            }
            Fact::Voted { term, candidate } => narrate_vote(node, candidate, term, after),
            Fact::Appended { entries, .. } => narrate_append(entries.first()?, was, is, after.at),
            Fact::Stored(through) if through > was.synced => narrate_sync(is, through, after),
            Fact::Committed { .. } if self.has_new_cluster && is.leader != Some(node) => None,
            Fact::Committed { index, .. } if index > self.commit => {
                self.narrate_commit(was, is, index)
            }
            Fact::Applied { index, .. } if self.behind[node.index()] => {
                self.narrate_catch_up(node, index, before)
            }
            Fact::Applied {
                index,
                changes_nothing,
            } => self.narrate_applied(is, index, changes_nothing, event.at),
            // A configuration counts as soon as a node has appended it.
            Fact::Configured(_) if is.configures_on_append() => {
                let is_new = is.synced < is.last_index()
                    && !is.log.is_empty()
                    && was.configuration != is.configuration;
                is_new.then(|| describe(event))
            }
            // The rest of installing a snapshot is no news.
            Fact::Compacted { snapshot, .. }
                if is.has_paper_raft() && snapshot == was.snapshot_index =>
            {
                None
            }
            Fact::Configured(configuration) => {
                // The first node that applies a change is narrated. Other nodes follow, and a
                // restarted node applies the old changes again.
                let mut others = before.nodes.iter();
                let is_known = others.any(|other| other.configuration == *configuration);
                if is_known || is.applied < self.configured_at || is_first_start(before) {
                    return None;
                }
                self.configured_at = is.applied;
                Some(describe(event))
            }
            Fact::Installed(index) if matches!(node_event, NodeEvent::Restored(_)) => {
                Some(Caption::RestoredSnapshot {
                    node,
                    index,
                    own: index <= was.snapshot_index,
                    is_needed: after
                        .leader()
                        .is_some_and(|leader| leader.first_index > was.last_index() + 1),
                })
            }
            Fact::LostQuorum | Fact::Compacted { .. } | Fact::Halted(_) => Some(describe(event)),
            _ => is_worth_quoting(node, node_event, before).then(|| describe(event)),
        }
    }

    /// Narrates a restart. Of the first start, only that of the last node is narrated.
    fn narrate_start(&mut self, is: &NodeFrame, before: &Frame, after: &Frame) -> Option<Caption> {
        if is_first_start(before) {
            let have_started = after.nodes.iter().all(|other| other.role().is_some());
            return have_started.then_some(Caption::ClusterStarted {
                nodes: after.nodes.len(),
            });
        }
        self.behind[is.node.index()] |= is.commit < self.commit;
        Some(Caption::Restarted {
            node: is.node,
            last: is.last_index(),
            has_catalog: is.has_database,
        })
    }

    /// Narrates that the commit index of the cluster has risen to `index`.
    fn narrate_commit(&mut self, was: &NodeFrame, is: &NodeFrame, index: u64) -> Option<Caption> {
        self.commit = index;
        if is.leader.is_some_and(|leader| leader != is.node) {
            // The node's leader committed this before the narration began.
            return None;
        }
        let named = last_written(is, was.commit + 1, index)?;
        let last = is.entry(index)?;
        let newest = last.term();
        // In the paper's Raft, a read can be what commits the entries of earlier terms.
        let is_no_op = |entry| Subject::of_entry(entry) == Subject::Empty(newest);
        let mut entries = (was.commit + 1..=index).filter_map(|index| is.entry(index));
        let is_by_read = is.has_paper_raft() && named.term() < newest && !entries.any(is_no_op);
        let named = if is_by_read { last } else { named };
        Some(Caption::Committed {
            node: is.node,
            subject: Subject::of_entry(named),
            with: (named.term() < newest).then_some(newest),
            by: Vec::new(),
        })
    }

    /// Narrates that a node that was behind has all that others have applied.
    fn narrate_catch_up(&mut self, node: NodeId, index: u64, before: &Frame) -> Option<Caption> {
        let is_current = index >= self.commit;
        self.behind[node.index()] = !is_current;
        let mut others = before.nodes.iter().filter(|other| other.node != node);
        let is_known =
            |other: &Rc<NodeFrame>| other.role().is_some() && other.applied_index() >= index;
        (is_current && others.any(is_known)).then_some(Caption::CaughtUp { node })
    }

    fn narrate_applied(
        &self,
        is: &NodeFrame,
        index: u64,
        changes_nothing: bool,
        at: Micros,
    ) -> Option<Caption> {
        let node = is.node;
        let subject = Subject::of_entry(is.entry(index)?);
        subject.written_key()?;
        Some(match subject {
            // There was nothing to delete, a comparison has failed, or an alarm has refused the write.
            Subject::Delete(_) | Subject::Put { .. } | Subject::Txn(_) if changes_nothing => {
                return None;
            }
            // The write has failed because the object has changed since Kubernetes read it, unless the revision still matches.
            Subject::Object(object) if changes_nothing => {
                let found = is.keyspace.get(&object.key);
                let revision = found.map_or(0, |version| version.kv.mod_revision);
                if revision == object.revision {
                    // An alarm has refused the write.
                    return None;
                }
                Caption::Conflict { node, object }
            }
            subject => Caption::Applied {
                node,
                subject,
                hears: self.heard.is_some_and(|(heard_at, packet)| {
                    (heard_at, packet.to) == (at, node) && packet.kind.is_from_leader()
                }),
            },
        })
    }
}

/// Whether a report that means nothing to Raft is worth a sentence.
fn is_worth_quoting(node: NodeId, event: &NodeEvent, before: &Frame) -> bool {
    match event {
        // Unless a client has been waiting for it, this would only hide how the node has caught up.
        NodeEvent::ServesClients(true) => {
            before.requests.values().any(|request| request.node == node)
        }
        NodeEvent::Service(message) => message.stale.is_some(),
        NodeEvent::Logged(_) => true,
        _ => false,
    }
}

/// Whether the effect of an action has an event of its own, which is narrated instead.
fn has_own_event(action: &Action) -> bool {
    action.is_by_client()
        || matches!(
            action,
            Action::Output { .. }
                | Action::Crash { .. }
                | Action::Restart { .. }
                | Action::Message {
                    fault: MessageFault::Drop,
                    ..
                }
        )
}

/// Whether the nodes start for the first time. Each has three events then in etcd, four in the paper's Raft,
/// and up to ten in other systems.
fn is_first_start(before: &Frame) -> bool {
    let is_etcd = before.nodes.iter().all(|node| is_etcd(node));
    let is_paper = before.nodes.iter().any(|node| node.has_paper_raft());
    let events = match (is_etcd, is_paper) {
        (true, _) => 3,
        (_, true) => 4,
        _ => 10,
    };
    before.events < events * before.nodes.len() as u64 && before.at == 0
}

/// Whether a server of Redis has its role from its configuration, or from a client. The sentinels promote a primary in a
/// new epoch.
fn is_configured(was: &NodeFrame, term: u64) -> bool {
    let contents = was.contents.as_ref();
    let is_redis = contents.is_some_and(|contents| contents.get::<RedisContents>().is_some());
    is_redis && term == was.term
}
