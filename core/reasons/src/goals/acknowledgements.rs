//! Which acknowledgements a leader has for an entry, and what keeps the others from it.

use glassraft_base::NodeId;
use glassraft_raft::has_majority;
use glassraft_run::NodeFrame;
use glassraft_world::{MessageKind, Packet, ProgressState, SystemKind};

use crate::analysis::{Analysis, unstarted};
use crate::answer::{NodeReason, Part, Status};
use crate::entry_id::EntryId;
use crate::obstacle::{Obstacle, absence, held_between, round_trip};
use crate::question::Moment;
use crate::quorum::{is_open, minority_around, shortfall};
use crate::reason::{Reason, Unknown};
use crate::tally::Tally;

/// The acknowledgements that a leader has for an entry of its term.
pub(super) struct Acknowledgements<'a> {
    moment: Moment<'a>,
    leader: &'a NodeFrame,
    entry: EntryId,
}

impl<'a> Acknowledgements<'a> {
    pub(super) fn new(moment: Moment<'a>, leader: &'a NodeFrame, entry: EntryId) -> Self {
        Self {
            moment,
            leader,
            entry,
        }
    }

    pub(super) fn analyse(&self) -> Analysis {
        let moment = self.moment;
        let Some(reason) = self.reason() else {
            return Analysis::unknown(Unknown::NotRecorded);
        };
        let members = moment.nodes().filter_map(|own| self.part_of(own));
        let nodes = Vec::from_iter(members.chain(unstarted(moment, self.leader)));
        let is_unhindered = has_majority(&self.leader.configuration, |voter| {
            nodes.iter().any(|own| {
                own.node == voter
                    && own.obstacles.is_empty()
                    && !matches!(own.part, Part::LaterTerm(_))
            })
        });
        let status = if is_unhindered && absence(self.leader).is_none() {
            Status::UnderWay
        } else {
            Status::Obstructed
        };
        Analysis::new(status, reason).with_nodes(nodes)
    }

    /// What the leader lacks; `None` if it has the acknowledgements of a quorum, and just has not committed yet.
    fn reason(&self) -> Option<Reason> {
        let leader = self.leader.node;
        if let Some(paused) = absence(self.leader) {
            return Some(Reason::Obstacle(paused));
        }
        if let Some(side) = self.minority() {
            return Some(Reason::WithoutQuorum(leader, side));
        }
        if self.moment.system() == SystemKind::ZooKeeper {
            return Some(Reason::AwaitsQuorum(leader));
        }
        let configuration = &self.leader.configuration;
        let has_acknowledged = |voter| self.has_acknowledged(voter);
        let acknowledged = shortfall(configuration, has_acknowledged)?;
        if configuration.outgoing.is_empty() {
            return Some(Reason::TooFewAcknowledgements(leader, acknowledged));
        }
        let new_voters = Tally::of(&configuration.voters, has_acknowledged);
        Some(Reason::JointMajority {
            leader,
            acknowledged,
            of_old_voters: new_voters.count >= new_voters.majority(),
        })
    }

    /// The voters on the leader's side, if broken links keep a majority from it, and those beyond have not acknowledged the entry before.
    fn minority(&self) -> Option<Tally> {
        let (frame, leader) = (self.moment.frame, self.leader);
        let is_linked =
            |voter| is_open(frame, leader.node, voter) && is_open(frame, voter, leader.node);
        shortfall(&leader.configuration, |voter| {
            is_linked(voter) || self.has_acknowledged(voter)
        })?;
        minority_around(frame, leader)
    }

    /// Whether the leader knows that a voter has the entry on its disk. No frame shows that of ZooKeeper, so there the disk has to do.
    fn has_acknowledged(&self, voter: NodeId) -> bool {
        let EntryId { index, term } = self.entry;
        if self.moment.system() == SystemKind::ZooKeeper {
            return self
                .moment
                .node(voter)
                .is_some_and(|own| own.has_on_disk(index, term));
        }
        let progress = self.moment.frame.progress(self.leader.node, voter);
        progress.is_some_and(|known| known.match_index() >= index)
    }

    /// Whether a message acknowledges the entry to the leader.
    fn acknowledges(&self, packet: &Packet) -> bool {
        packet.kind == MessageKind::AppendResponse
            && !packet.reject
            && packet.to == self.leader.node
            && u64::from(packet.term) == self.leader.term
            && u64::from(packet.index) >= self.entry.index
    }

    /// Whether a voter's acknowledgement is in flight, on a link that lets it arrive.
    fn is_under_way(&self, voter: NodeId) -> bool {
        is_open(self.moment.frame, voter, self.leader.node)
            && self.moment.frame.in_flight.iter().any(|flight| {
                flight.packet.from == voter
                    && flight.arrives_at.is_some()
                    && self.acknowledges(&flight.packet)
            })
    }

    /// What a member contributes; `None` for a node that is none.
    fn part_of(&self, own: &NodeFrame) -> Option<NodeReason> {
        let node = own.node;
        let leader = self.leader;
        if leader.configuration.learners.contains(&node) && node != leader.node {
            return Some(NodeReason::new(node, Part::Learner));
        }
        if !leader.configuration.is_voter(node) && node != leader.node {
            return None;
        }
        let mut obstacles = round_trip(self.moment, leader.node, node);
        if self.has_acknowledged(node) {
            let is_by_disk = node == leader.node || self.moment.system() == SystemKind::ZooKeeper;
            // The leader has to run in order to count the others.
            obstacles.retain(|obstacle| node == leader.node && obstacle.is_lasting());
            let part = if is_by_disk {
                Part::OnItsDisk
            } else {
                Part::Acknowledged
            };
            return Some(NodeReason::unless(obstacles, node, part));
        }
        if self.is_under_way(node) {
            obstacles.retain(|it| matches!(it, Obstacle::SlowLink { from, .. } if *from == node));
            return Some(NodeReason::unless(
                obstacles,
                node,
                Part::AcknowledgementUnderWay,
            ));
        }
        obstacles.extend(held_between(self.moment, leader.node, node, |packet| {
            self.acknowledges(packet) || self.moment.frame.carries(packet, self.entry.index)
        }));
        let part = if own.term > leader.term {
            Part::LaterTerm(own.term)
        } else {
            copy_at(self.moment, leader, own, self.entry)
        };
        Some(NodeReason::unless(obstacles, node, part))
    }
}

/// How far a leader has come with copying an entry to a node, which has not acknowledged it.
pub(super) fn copy_at(
    moment: Moment<'_>,
    leader: &NodeFrame,
    node: &NodeFrame,
    entry: EntryId,
) -> Part {
    if entry.is_in(node) {
        return if node.synced < entry.index {
            Part::Writing
        } else {
            Part::HasEntry
        };
    }
    let progress = moment.frame.progress(leader.node, node.node);
    let last = node.last_index().min(leader.last_index());
    if progress.is_some_and(|known| known.state() == ProgressState::Snapshot)
        || node.last_index() + 1 < leader.first_index
    {
        Part::AwaitsSnapshot
    } else if node
        .term_at(last)
        .zip(leader.term_at(last))
        .is_some_and(|(a, b)| a != b)
    {
        Part::LogDiffers
    } else {
        Part::AwaitsEntry
    }
}
