//! Why an entry that a log has is not committed yet.

use glassraft_run::NodeFrame;
use glassraft_world::SystemKind;

use super::acknowledgements::Acknowledgements;
use super::vacancy;
use crate::analysis::Analysis;
use crate::answer::{NodeReason, Part, Status};
use crate::commit_need::{CommitNeed, commit_need};
use crate::entry_id::EntryId;
use crate::leadership;
use crate::obstacle::Obstacle;
use crate::question::Moment;
use crate::reason::Reason;

pub(super) fn undecided(moment: Moment<'_>, entry: EntryId) -> Analysis {
    let stranded = || leadership::stranded(moment).filter(|own| entry.is_in(own));
    let Some(leader) = leadership::working(moment).or_else(stranded) else {
        return without_leader(moment);
    };
    let need = commit_need(leader, entry.index, entry.term);
    // ZooKeeper commits the whole history of a new leader.
    let counts_directly = entry.term == leader.term || moment.system() == SystemKind::ZooKeeper;
    match (need, first_own_entry(leader)) {
        (CommitNeed::TheEntry, own) => {
            let found = Analysis::new(Status::Obstructed, Reason::LeaderLacksEntry(leader.node));
            let idle = own.is_none().then(|| without_own_entry(moment, leader));
            found
                .with_nodes(idle.flatten())
                .with_others(holders(moment, entry))
        }
        _ if counts_directly => Acknowledgements::new(moment, leader, entry).analyse(),
        (CommitNeed::Quorum, Some(own)) => Analysis {
            reason: Reason::EarlierTerm(leader.node, Some(own.index)),
            entries: vec![(leader.node, own.index)],
            ..Acknowledgements::new(moment, leader, own).analyse()
        },
        _ => {
            let reason = Reason::EarlierTerm(leader.node, None);
            Analysis::open(reason, without_own_entry(moment, leader))
                .with_others(holders(moment, entry))
        }
    }
}

/// Something that needs a leader, while none works.
pub(super) fn without_leader(moment: Moment<'_>) -> Analysis {
    let found = vacancy::missing(moment);
    let reason = match found.status {
        Status::Unknown => return found,
        Status::UnderWay => Reason::NoLeader(None),
        _ => Reason::NoLeader(Some(Box::new(found.reason))),
    };
    Analysis { reason, ..found }
}

/// The first entry that a leader has appended in its term, if its log still has one.
pub(super) fn first_own_entry(leader: &NodeFrame) -> Option<EntryId> {
    let is_own = |index: u64| leader.term_at(index) == Some(leader.term);
    let mut low = leader.first_index;
    let mut high = leader.last_index();
    if !is_own(high) {
        return None;
    }
    while low < high {
        let middle = low.midpoint(high);
        if is_own(middle) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    Some(EntryId {
        index: high,
        term: leader.term,
    })
}

/// A leader that has no entry of its term. Only that of the paper's Raft does not append one at once.
pub(super) fn without_own_entry(moment: Moment<'_>, leader: &NodeFrame) -> Option<NodeReason> {
    let obstacles = vec![Obstacle::NoOwnEntry(leader.node)];
    (moment.system() == SystemKind::Raft)
        .then(|| NodeReason::unless(obstacles, leader.node, Part::Leads))
}

/// Whether each node has an entry, another one in its place, or none.
pub(super) fn holders(moment: Moment<'_>, entry: EntryId) -> Vec<NodeReason> {
    let nodes = moment.nodes().filter(|own| !own.has_empty_disk());
    Vec::from_iter(nodes.map(|own| {
        let part = match own.entry(entry.index) {
            Some(_) if entry.is_in(own) => Part::HasEntry,
            Some(_) => Part::OtherEntry,
            None => Part::LacksEntry,
        };
        NodeReason::new(own.node, part)
    }))
}
