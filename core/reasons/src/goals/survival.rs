//! Why a committed write is in the log of a later leader: the majority that committed it and the one that elected that leader share a
//! node (Raft §5.4.3).

use bytes::Bytes;
use glassraft_base::NodeId;
use glassraft_raft::{configuration_of, has_majority};
use glassraft_run::NodeFrame;
use glassraft_world::raft_log::Subject;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent};

use super::entry::first_commit;
use crate::analysis::Analysis;
use crate::answer::{Aside, Claim, NodeReason, Part, Status};
use crate::entry_id::EntryId;
use crate::leadership;
use crate::question::{Moment, Question, UnknownSubject};
use crate::reason::{Majorities, Reason, Unknown};

/// The question about the last write that the working leader has inherited, if the two majorities answer it.
#[must_use]
pub fn about_survival(moment: Moment<'_>) -> Option<Question> {
    let leader = leadership::working(moment)?;
    let last = leader.newest_entries().find(|entry| {
        entry.term() < leader.term
            && Subject::of_entry(entry).value().is_some()
            && !moment.frame.is_background(&Subject::of_entry(entry))
    })?;
    // Once the leader has taken a write of its own, the failover is no longer what the class asks about.
    let mut later = leader
        .newest_entries()
        .take_while(|entry| entry.index() > last.index());
    if later.any(|entry| Subject::of_entry(entry).written_key().is_some()) {
        return None;
    }
    majorities(moment, leader, EntryId::of(last)).map(|_| Question::Survival(last.index()))
}

pub(super) fn answer(moment: Moment<'_>, index: u64) -> Result<(Claim, Analysis), UnknownSubject> {
    let unknown = || UnknownSubject::Entry(index);
    let leader = leadership::working(moment).ok_or_else(unknown)?;
    let entry = leader.entry(index).ok_or_else(unknown)?;
    let subject = Subject::of_entry(entry);
    let (key, value) = subject
        .written_key()
        .zip(subject.value())
        .ok_or_else(unknown)?;
    let claim = Claim::Survived(Bytes::copy_from_slice(key), Bytes::copy_from_slice(value));
    let Some(both) = majorities(moment, leader, EntryId::of(entry)) else {
        return Ok((claim, Analysis::unknown(Unknown::NotRecorded)));
    };
    let shared = both.shared;
    let aside = if shared == leader.node {
        Aside::HadItItself(shared)
    } else {
        Aside::WouldHaveRefused(shared)
    };
    let mut found = Analysis::new(Status::Reached, Reason::SharedNode(both))
        .with_aside(aside)
        .with_nodes([NodeReason::new(shared, Part::InBothMajorities)]);
    found.entries = vec![(shared, index), (leader.node, index)];
    Ok((claim, found))
}

/// The nodes whose acknowledgements have committed an entry, and those whose votes have elected a later leader. `None` unless both are
/// recorded and are majorities of the same voters.
fn majorities(moment: Moment<'_>, leader: &NodeFrame, entry: EntryId) -> Option<Majorities> {
    let frame = moment.frame;
    let keeps_rules = frame.broken_rule_names(&moment.setup.options).is_empty()
        && !frame.has_broken_assumptions();
    if !moment.system().has_raft_log() || !keeps_rules || !entry.is_committed(moment) {
        return None;
    }
    let (commit, committer, index) = first_commit(moment, entry)?;
    let term = frame
        .committed_term(index)
        .filter(|term| *term < leader.term)?;
    let has_other_members = moment.reports().any(|(id, _, report)| match report {
        NodeEvent::Configured { configuration } if id > commit => {
            configuration.voters != leader.configuration.voters
                || !configuration.outgoing.is_empty()
        }
        _ => false,
    });
    let mut stored = acknowledgements(moment, committer, EntryId { index, term }, commit);
    stored.retain(|node| leader.configuration.is_voter(*node));
    let mut voters = leader.votes.clone();
    voters.sort();
    let is_majority =
        |nodes: &[NodeId]| has_majority(&leader.configuration, |voter| nodes.contains(&voter));
    let mut later = leader
        .newest_entries()
        .take_while(|own| own.index() > entry.index);
    let changes_members = later.any(|own| own.is_conf_change() || configuration_of(own).is_some());
    if has_other_members || changes_members || !is_majority(&stored) || !is_majority(&voters) {
        return None;
    }
    // A voter makes the point better than the leader itself.
    let shared = stored
        .iter()
        .copied()
        .filter(|node| voters.contains(node))
        .min_by_key(|node| *node == leader.node)?;
    Some(Majorities {
        stored,
        voters,
        shared,
        leader: leader.node,
    })
}

/// The nodes that a leader knew to have stored an entry of its term by the event `commit`, in ascending order.
fn acknowledgements(
    moment: Moment<'_>,
    leader: NodeId,
    entry: EntryId,
    commit: EventId,
) -> Vec<NodeId> {
    let earlier = moment.recent().take_while(|(id, _)| *id < commit);
    let mut nodes = Vec::new();
    let mut is_on_own_disk = false;
    for (_, event) in earlier.filter(|(_, event)| event.node() == leader) {
        match event.kind {
            EventKind::Delivered { packet, .. }
                if packet.kind == MessageKind::AppendResponse
                    && !packet.reject
                    && u64::from(packet.term) == entry.term
                    && u64::from(packet.index) >= entry.index =>
            {
                nodes.push(packet.from);
            }
            EventKind::Node {
                event: NodeEvent::Synced { through },
                ..
            } => is_on_own_disk = through >= entry.index,
            _ => {}
        }
    }
    nodes.extend(is_on_own_disk.then_some(leader));
    nodes.sort();
    nodes.dedup();
    nodes
}
