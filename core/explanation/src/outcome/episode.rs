//! What has happened since an action, and the findings that sum it up.

use std::collections::BTreeSet;
use std::rc::Rc;

use glassraft_base::{Configuration, Micros, NodeId, Role};
use glassraft_raft::has_majority;
use glassraft_reasons::failed_elections::{FailedElections, can_be_disturbed, has_rivals_apart};
use glassraft_run::{Frame, News, NodeFrame, NodeState, Trace};
use glassraft_world::{Action, EventId, LinkChange, MessageFault, Packet, SystemKind};

use super::consul::{changed_voters, running_without_vote};
use super::finding::{Fate, Finding};
use super::leadership::Leadership;
use super::requests::Requests;
use super::rest::{is_at_rest, is_level, obstacle, sides};
use crate::fact::{Fact, sets_timeouts};
use crate::narration::{Caption, Tally, describe};
use crate::quorum::{has_broken_link, has_quorum, is_up, reaches, working_leader};
use crate::redis;
use crate::stop::{Tampered, arrival};

/// How long a leader has to last after a change whose effect takes time, such as that of a timeout, in µs.
const PROBATION_US: Micros = 3_000_000;

/// An episode that has not come to rest gets an outcome this long after the last action, in µs.
const MAX_SPAN_US: Micros = 20_000_000;

/// Some clients of Redis, ZooKeeper and Consul never give up, and gossip can stay wrong. An episode waits only this long for them, in µs.
const MAX_PATIENCE_US: Micros = 70_000_000;
/// The longest episode of Redis, ZooKeeper or Consul, in µs. Sentinels that have failed to replace a primary try again after six minutes,
/// and TCP waits for up to two minutes before it sends a message again.
pub const LONGEST_EPISODE_US: Micros = 800_000_000;
/// An episode that has not come to rest gets an outcome after this many terms.
const MAX_TERMS: u64 = 6;

/// The time from an action, or from some news after an outcome, until the cluster is at rest.
#[derive(Clone, Debug, Default)]
pub(super) struct Episode {
    /// The number of events before the episode.
    pub(super) start: u64,
    /// The time of the last action, or else of the episode's beginning.
    acted_at: Micros,
    /// The working leader and its term at the beginning of the episode.
    leader: Option<(NodeId, u64)>,
    /// The members at the beginning of the episode.
    members: Option<Rc<Configuration>>,
    /// Whether the user has acted on the cluster, and not just as a client.
    has_fault: bool,
    /// Whether the user has cut or healed links.
    has_changed_links: bool,
    /// Whether an action takes time to have its effect.
    is_on_probation: bool,
    /// Whether a node has deleted entries.
    has_truncated: bool,
    /// The number of terms for which a node with a quorum has stood since the last action.
    terms: u64,
    /// The latest term for which a node with a quorum has stood.
    term: u64,
    /// The number of events before the first candidacy for `term`.
    pub(super) before_candidacy: u64,
    /// The value of `terms`, and the time, at the last provisional outcome. The next one has to wait as long as the first.
    terms_when_overdue: u64,
    overdue_at: Micros,
    /// The number of terms for which a node with a quorum has stood since the last victory.
    elections: u64,
    /// How many elections the last victory took.
    elections_until_victory: u64,
    failures: FailedElections,
    /// A node that had a higher term than the working leader at the last action, and that leader.
    disruptor: Option<(NodeId, NodeId)>,
    /// The nodes that have timed out with a fast clock since the last action.
    timed_out_early: BTreeSet<NodeId>,
    /// The nodes that have installed a leader's snapshot.
    restored: BTreeSet<NodeId>,
    /// The nodes that have been down, paused or cut off.
    absent: BTreeSet<NodeId>,
    /// The last message that the user has duplicated, while the copy is under way.
    duplicated: Option<Packet>,
    /// The last thing that has become of a message because of the user.
    message: Option<Finding>,
    /// The nodes to which entries were dropped.
    missed_entries: BTreeSet<NodeId>,
    /// The last move of a stream since the last action.
    client_move: Option<Finding>,
}

impl Episode {
    /// An episode that begins with the next event, at this time.
    pub(super) fn new(at: Micros, leadership: &Leadership, before: &Frame) -> Self {
        Self {
            start: before.events,
            acted_at: at,
            leader: leadership.present,
            term: leadership.last_term,
            members: leadership.members.clone(),
            ..Self::default()
        }
    }

    /// Notes an action of the user, which is the next event.
    pub(super) fn act(
        &mut self,
        at: Micros,
        fact: &Fact<'_>,
        leadership: &Leadership,
        before: &Frame,
    ) {
        self.acted_at = at;
        self.terms = 0;
        self.terms_when_overdue = 0;
        self.failures = FailedElections::default();
        self.client_move = None;
        self.timed_out_early.clear();
        let Fact::Acted(action) = *fact else {
            return;
        };
        let leader = leadership.working(before);
        let is_absent = |node: &NodeId| {
            !is_up(before, *node) || leader.is_some_and(|own| !reaches(before, own.node, *node))
        };
        self.absent
            .extend(before.nodes.iter().map(|own| own.node).filter(is_absent));
        match action {
            Action::Partition { .. }
            | Action::Heal
            | Action::Link {
                change: LinkChange::Cut(_),
                ..
            } => self.has_changed_links = true,
            Action::Link { .. } | Action::Clock { .. } => self.is_on_probation = true,
            _ if sets_timeouts(action) => self.is_on_probation = true,
            Action::Join { node } => self.absent.extend([*node]),
            // TCP repeats what is dropped and discards duplicates.
            Action::Message { .. } if leadership.system.is_alternative() => {}
            Action::Message { sent, fault } if let Some(flight) = before.in_flight.get(*sent) => {
                self.note_message_fault(*fault, flight.packet, before);
            }
            // What a client does ends with its answer, and a stream has captions of its own.
            _ if action.is_by_client() => return,
            _ => {}
        }
        self.has_fault = true;
        self.disruptor = leader
            .filter(|_| leadership.system.has_raft_log())
            .and_then(|own| {
                let ahead = before.nodes.iter().filter(|other| other.term > own.term);
                Some((ahead.max_by_key(|other| other.term)?.node, own.node))
            });
    }

    /// Notes the elections and the changes of logs in the last event of a frame.
    pub(super) fn observe(&mut self, trace: &Trace, node: NodeId, fact: &Fact<'_>, frame: &Frame) {
        let is_raft = trace.system().has_raft_log();
        match *fact {
            Fact::TimedOut => self.failures.note_timeout(node, frame),
            Fact::Stood { .. } => self.failures.note_candidacy(node, frame),
            Fact::Voted { term, .. } | Fact::VotedForItself { term } => {
                self.failures.note_vote(term, frame);
            }
            _ => {}
        }
        match *fact {
            Fact::Stood { term, .. } if is_raft && term > self.term && has_quorum(frame, node) => {
                self.terms += 1;
                self.elections += 1;
                self.term = term;
                self.before_candidacy = frame.events - 1;
            }
            Fact::TimedOut if frame.nodes[node.index()].machine.clock_ppm > 0 => {
                self.timed_out_early.insert(node);
            }
            // Clients outside the app keep an episode going, too.
            Fact::Asked { .. } if self.terms == 0 => self.acted_at = frame.at,
            Fact::Moved { client } if frame.streams.contains_key(&client) => {
                let id = EventId(frame.events - 1);
                self.client_move = trace
                    .get(id)
                    .map(|event| Finding::ClientMoved(describe(event), id));
            }
            Fact::Won { .. } => self.elections_until_victory = std::mem::take(&mut self.elections),
            Fact::Appended { replaces: true, .. } => self.has_truncated = true,
            Fact::Installed(_) => {
                self.has_truncated = true;
                if is_raft {
                    self.restored
                        .extend(arrival(trace, EventId(frame.events - 1)).map(|_| node));
                }
            }
            _ => {}
        }
    }

    /// Whether the cluster is at rest, and no copy of a duplicated message can still arrive.
    pub(super) fn has_ended(&self, system: SystemKind, frame: &Frame) -> bool {
        self.duplicated
            .is_none_or(|packet| !is_up(frame, packet.to))
            && is_at_rest(system, frame)
    }

    /// Sums up an episode that has ended: who leads, which nodes are with the leader, and what has become of the requests.
    pub(super) fn findings(
        &self,
        leadership: &Leadership,
        requests: &Requests,
        frame: &Frame,
    ) -> Vec<Finding> {
        let fates = requests.fates(frame);
        let mut answers = requests.answers(frame);
        let Some(leader) = working_leader(frame) else {
            return self.findings_without_leader(fates, answers, frame);
        };
        let has_new_leader = self.leader != leadership.present;
        let is_healed = self.has_changed_links && !has_broken_link(frame);
        // What Autopilot changes is a side effect, which does not replace the other findings.
        let (new_members, by_autopilot) = match (&self.members, &leadership.members) {
            (Some(before), Some(now)) if leader.has_consul() => (None, changed_voters(before, now)),
            (Some(before), Some(now)) if before != now => (Some(now), Vec::new()),
            _ => (None, Vec::new()),
        };
        let sides = if new_members.is_none() && self.should_name_sides(&answers) {
            sides(frame, leader)
        } else {
            Vec::new()
        };
        let mut findings = Vec::new();

        // Who leads.
        if has_new_leader {
            findings.push(leadership.takeover(leader.node));
            findings.extend(self.deposition(frame));
            if leadership.system.has_raft_log()
                && self.timed_out_early.contains(&leader.node)
                && leader.machine.clock_ppm > 0
            {
                findings.push(Finding::HeadStart(leader.node));
            }
        }
        if has_new_leader && sides.is_empty() && new_members.is_none() && !is_healed {
            findings.extend(self.detail_of_failover(frame));
            if !requests.is_unsound {
                findings.extend(leadership.survivors(leader));
            }
        }

        // Which nodes are with the leader.
        if let Some(new) = new_members {
            findings.push(Finding::Members(new.voters.clone(), new.learners.clone()));
            findings.extend(
                new.learners
                    .contains(&leader.node)
                    .then_some(Finding::LeadsWithoutVote(leader.node)),
            );
            answers.retain(|finding| {
                !matches!(
                    finding,
                    Finding::Response(Caption::Responded { .. } | Caption::ListedMembers { .. }, _)
                )
            });
        }
        if !fates.iter().any(is_discarded_write)
            && (!has_new_leader || is_healed)
            && let Some(nodes) = caught_up(&self.absent, leader, frame)
        {
            let has_snapshot = nodes.iter().any(|node| self.restored.contains(node));
            findings.push(Finding::CaughtUp(nodes, leader.node));
            findings.extend(has_snapshot.then_some(Finding::Snapshot));
        }
        findings.extend(sides);

        // What has become of writes, messages and other requests.
        findings.extend(fates);
        findings.extend(self.fate_of_message(has_new_leader, leader, frame));
        if self.has_fault {
            add_ability_to_commit(&mut findings, leader, frame);
        }
        if is_healed && !self.has_truncated && !requests.has_writes() {
            findings.push(Finding::NothingDiscarded);
        }
        findings.extend(answers);
        findings.extend(self.client_move.clone());
        findings.extend(by_autopilot);
        findings
    }

    /// Sums up an episode after which no leader works: why none can, and what has become of the requests.
    fn findings_without_leader(
        &self,
        fates: Vec<Finding>,
        answers: Vec<Finding>,
        frame: &Frame,
    ) -> Vec<Finding> {
        let has_news =
            self.has_fault || self.leader.is_some() || !fates.is_empty() || !answers.is_empty();
        let mut findings = Vec::new();
        if has_news && let Some(found) = obstacle(frame) {
            findings.push(found);
            findings.extend(running_without_vote(frame));
        }
        findings
            .into_iter()
            .chain(fates)
            .chain(self.message())
            .chain(answers)
            .collect()
    }

    /// Whether to say which nodes the leader reaches: after a change of the links, or if a read at a running node has failed.
    fn should_name_sides(&self, answers: &[Finding]) -> bool {
        self.has_changed_links
            || answers
                .iter()
                .any(|answer| matches!(answer, Finding::Unanswered(_, false)))
    }

    /// Finds that a returning node has deposed a healthy leader with its higher term.
    fn deposition(&self, frame: &Frame) -> Option<Finding> {
        let (node, leader) = self.disruptor?;
        (self.absent.contains(&node) && has_quorum(frame, leader) && reaches(frame, leader, node))
            .then_some(Finding::Deposed { node, leader })
    }

    /// Finds that a paused leader is unaware of its successor, or else that it took several elections to find one.
    fn detail_of_failover(&self, frame: &Frame) -> Option<Finding> {
        let paused = frame
            .nodes
            .iter()
            .find(|own| own.state == NodeState::Paused(Role::Leader));
        paused
            .map(|old| Finding::Unaware(old.node))
            .or((self.elections_until_victory > 1)
                .then_some(Finding::Elections(self.elections_until_victory)))
    }

    /// Whether the leader has yet to show that it lasts.
    pub(super) fn is_probing(&self, leadership: &Leadership, frame: &Frame) -> bool {
        leadership.present.is_some()
            && frame.at < self.acted_at.max(leadership.gained_at) + PROBATION_US
            && (self.is_on_probation
                || self.terms >= MAX_TERMS
                || (self.has_fault || self.terms > 0)
                    && working_leader(frame).is_some_and(|leader| can_be_disturbed(frame, leader)))
    }

    /// Whether to wait for clients and gossip. Without a running node, no later event might end that wait.
    pub(super) fn has_patience(&self, system: SystemKind, frame: &Frame) -> bool {
        !system.is_alternative()
            || frame.at < self.acted_at + MAX_PATIENCE_US
                && frame.nodes.iter().any(|own| is_up(frame, own.node))
    }

    /// What to say if the episode has gone on for too long; `None` if it has not.
    pub(super) fn overdue(&self, leadership: &Leadership, frame: &Frame) -> Option<Finding> {
        let span_us = frame.at - self.acted_at;
        let is_lasting =
            leadership.present.is_some() && frame.at >= leadership.gained_at + PROBATION_US;
        // After a partition, Consul's elections fail only until TCP has resumed, which says nothing about its timeouts.
        let may_be_unstable = leadership.system != SystemKind::Consul || has_rivals_apart(frame);
        if !is_lasting && self.terms >= self.terms_when_overdue + MAX_TERMS && may_be_unstable {
            return Some(Finding::Unstable {
                terms: self.terms,
                span_us,
                causes: self.failures.causes(self.terms, frame),
            });
        }
        let max_span_us = if leadership.system.is_alternative() {
            LONGEST_EPISODE_US
        } else {
            MAX_SPAN_US
        };
        let waits_since = self.acted_at.max(self.overdue_at);
        (frame.at >= waits_since + max_span_us).then_some(Finding::Unsettled(span_us))
    }

    /// Notes that a provisional outcome has been told, so that the next piece of news does not bring it back.
    pub(super) fn note_overdue(&mut self, at: Micros) {
        self.terms_when_overdue = self.terms;
        self.overdue_at = at;
    }

    /// Notes that the user has duplicated, held or dropped a message.
    fn note_message_fault(&mut self, fault: MessageFault, packet: Packet, before: &Frame) {
        match fault {
            MessageFault::Duplicate => self.duplicated = Some(packet),
            MessageFault::Hold => {
                self.message = Some(Finding::Held(packet));
                self.duplicated = None;
            }
            MessageFault::Drop => {
                self.message = Some(Finding::Dropped);
                if before.news(&packet) == Some(News::Entries) {
                    self.missed_entries.insert(packet.to);
                }
            }
            _ => {}
        }
    }

    /// What has become of the last message that the user has held, delayed or duplicated, for a cluster that has not carried on.
    pub(super) fn message(&self) -> Option<Finding> {
        self.message.clone().filter(|it| *it != Finding::Dropped)
    }

    /// Notes that a message which the user has delayed or duplicated has arrived or is lost.
    pub(super) fn end_message(&mut self, tampered: Tampered) {
        self.message = Some(Finding::Tampered(tampered));
        self.duplicated
            .take_if(|packet| tampered.is_copy && *packet == tampered.packet);
    }

    /// What has become of the last message that the user has dropped, held, delayed or duplicated, now that a leader works.
    fn fate_of_message(
        &self,
        has_new_leader: bool,
        leader: &NodeFrame,
        frame: &Frame,
    ) -> Option<Finding> {
        match &self.message {
            Some(Finding::Dropped) if has_new_leader => None,
            Some(Finding::Dropped)
                if let Some(nodes) = caught_up(&self.missed_entries, leader, frame) =>
            {
                Some(Finding::Resent(leader.node, nodes))
            }
            other => other.clone(),
        }
    }

    /// Sums up an episode among simulated clients, which never let the cluster rest. `None` until a leader has committed in its
    /// own term, or no leader can.
    pub(super) fn findings_under_load(
        &self,
        leadership: &Leadership,
        is_sound: bool,
        frame: &Frame,
    ) -> Option<Vec<Finding>> {
        let Some(leader) = working_leader(frame) else {
            return obstacle(frame)
                .or_else(|| self.overdue(leadership, frame))
                .map(|finding| vec![finding]);
        };
        if self.leader == leadership.present {
            return Some(Vec::new());
        }
        (leadership.system == SystemKind::ZooKeeper
            || leader.term_at(leader.commit) == Some(leader.term))
        .then(|| {
            let survivors = if is_sound {
                leadership
                    .survivors(leader)
                    .map(|_| Finding::Survived(Vec::new()))
            } else {
                None
            };
            [leadership.takeover(leader.node)]
                .into_iter()
                .chain(survivors)
                .collect()
        })
    }

    /// Sums up the roles of Redis's servers.
    pub(super) fn findings_in_redis(&self, leadership: &Leadership, frame: &Frame) -> Vec<Finding> {
        let Some(primary) = leadership.working(frame) else {
            return Vec::from_iter(
                (self.has_fault || self.leader.is_some()).then_some(Finding::NoPrimary),
            );
        };
        let others = || frame.nodes.iter().filter(|own| own.node != primary.node);
        let reached = || others().filter(|own| reaches(frame, primary.node, own.node));
        let returned = Vec::from_iter(
            reached()
                .filter(|own| self.absent.contains(&own.node) && redis::is_level(primary, own))
                .map(|own| own.node),
        );
        let role = if self.leader.is_none_or(|(node, _)| node != primary.node) {
            leadership.takeover(primary.node)
        } else if !returned.is_empty() {
            Finding::CaughtUp(returned, primary.node)
        } else if self.has_fault {
            Finding::StillPrimary(
                primary.node,
                Tally {
                    count: reached().count(),
                    of: others().count(),
                },
            )
        } else {
            return Vec::new();
        };
        let rival = others().find(|own| own.role() == Some(Role::Leader));
        [role]
            .into_iter()
            .chain(rival.map(|own| Finding::Unaware(own.node)))
            .collect()
    }
}

/// Says whether the leader can commit, if it cannot or there is nothing else to say.
fn add_ability_to_commit(findings: &mut Vec<Finding>, leader: &NodeFrame, frame: &Frame) {
    let can_store = |voter: NodeId| {
        reaches(frame, leader.node, voter) && !frame.nodes[voter.index()].machine.disk_full
    };
    let storing = Tally::of(&leader.configuration.voters, can_store);
    if leader.machine.disk_full || !has_majority(&leader.configuration, can_store) {
        findings
            .retain(|finding| !matches!(finding, Finding::Majority(_) | Finding::Unreached(..)));
        findings.push(if leader.machine.disk_full {
            Finding::FullDisk(leader.node)
        } else {
            Finding::TooFewDisks(leader.node, storing)
        });
    } else if findings.is_empty() {
        findings.push(Finding::StillLeads(leader.node, storing));
    }
}

fn is_discarded_write(finding: &Finding) -> bool {
    matches!(
        finding,
        Finding::Writes {
            fate: Fate::Discarded(_),
            ..
        }
    )
}

/// The nodes of a set that a leader reaches and has brought up to date; `None` if there are none, or if its log is empty.
fn caught_up(nodes: &BTreeSet<NodeId>, leader: &NodeFrame, frame: &Frame) -> Option<Vec<NodeId>> {
    if leader.last_index() == 0 {
        return None;
    }
    let found = nodes
        .iter()
        .copied()
        .filter(|node| reaches(frame, leader.node, *node) && is_level(frame, leader, *node));
    Some(Vec::from_iter(found)).filter(|all| !all.is_empty())
}
