//! Which entry the meter of a leader counts, and which nodes have that entry.

use std::rc::Rc;

use glassraft_base::{Configuration, NodeId, Role};
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_explanation::stop::{Highlight, Meter};
use glassraft_explanation::story::Stage;
use glassraft_lessons::paper::configuration_entries;
use glassraft_raft::has_majority;
use glassraft_run::{Asked, NodeFrame};
use glassraft_world::SystemKind;

use crate::session::View;

/// The meter of one entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Replicas {
    pub(crate) index: u64,
    /// In Raft, the nodes that the leader knows to have the entry. The other systems do not report what a leader knows, so
    /// there these are the nodes that have it.
    pub(crate) nodes: Vec<NodeId>,
    /// Whether the leader has committed the entry.
    pub(crate) is_green: bool,
    /// The configuration whose majority counts.
    pub(crate) configuration: Rc<Configuration>,
}

/// The meter of the entry that the caption is about, or else of the newest one. It stays until all running nodes have
/// applied the entry or its story has ended, and while the run is paused at a stop about it.
pub(crate) fn meter_of(view: &View, node: NodeId) -> Option<Replicas> {
    let frame = &view.frame;
    let system = view.setup.system;
    let leader = frame
        .node(node)
        .filter(|own| own.role() == Some(Role::Leader) && system != SystemKind::Redis)?;
    let stop = view.stop();
    // Between two stops, only these captions count copies.
    let caption = view.throttled.caption.as_ref().map(|shown| &shown.sentence);
    let counts = stop.is_some()
        || view.phase().is_some()
        || matches!(
            caption,
            Some(Caption::Persisted { .. } | Caption::Committed { .. })
        );
    let subject = if counts {
        view.throttled.insight.subject.as_ref()
    } else {
        None
    };
    let told = match subject.and_then(|about| about.meter.as_ref()) {
        Some(Meter::Entry(entry)) => Some(entry),
        _ => None,
    };
    let own = told.and_then(|entry| {
        leader
            .entry(entry.index())
            .filter(|held| stop.is_none() || *held == entry)
    });
    // At a stop about something else, only an entry that still waits for its majority keeps its meter.
    let newest = leader
        .entry(leader.last_index())
        .filter(|last| stop.is_none() || told.is_none() && last.index() > leader.commit);
    let entry = own.or(newest)?;
    // A new configuration is committed by a majority of the previous one.
    let counting = stop
        .filter(|at| at.node() == node)
        .and_then(|at| match &at.highlights[0] {
            Highlight::Counted(count) if at.was.configuration != at.is.configuration => {
                Some((&at.was.configuration, count))
            }
            _ => None,
        });
    let index = entry.index();
    let has_entry = |other: &&Rc<NodeFrame>| other.has_on_disk(index, entry.term());
    let configuration = counting.map_or(&leader.configuration, |(previous, _)| previous);
    let is_paper = system == SystemKind::Raft;
    let mut running = frame.nodes.iter().filter(|other| {
        other.role().is_some() && (!is_paper || configuration.is_voter(other.node))
    });
    let is_done =
        stop.is_none() && running.all(|other| has_entry(&other) && other.applied_index() >= index);
    let mut voters = configuration.voters.iter().chain(&configuration.outgoing);
    // Beside the answer to a later read, the meter of a committed entry would seem to be about that read.
    let has_read_since = || {
        frame
            .exchanges()
            .back()
            .is_some_and(|last| last.asked == Asked::Read)
    };
    let has_ended = index <= leader.commit
        && (view.outcome().is_some()
            || stop.is_none() && has_read_since()
            || view.phase().is_some_and(|phase| {
                matches!(phase.stage, Stage::Rest | Stage::Restart | Stage::Repair)
                    && stop.is_none()
            }));
    if is_done
        || has_ended
        || voters.all(|voter| *voter == node)
        || stop.is_none() && Subject::of_entry(entry).is_housekeeping()
        || frame.is_background(&Subject::of_entry(entry))
    {
        return None;
    }
    let nodes: Vec<NodeId> = if let Some((_, count)) = counting {
        count.counted.clone()
    } else if system.has_raft_log() {
        view.acknowledged(node, index)
    } else {
        frame
            .nodes
            .iter()
            .filter(has_entry)
            .map(|other| other.node)
            .collect()
    };
    let is_green = index <= leader.commit;
    // A new leader has no acknowledgements yet for what its predecessor committed, and neither has a new
    // configuration for what the old one committed.
    let is_earlier = entry.term() < leader.term
        || entry.is_conf_change()
        || configuration_entries(leader).any(|(at, _)| at > index);
    let is_inherited =
        is_green && is_earlier && !has_majority(configuration, |voter| nodes.contains(&voter));
    (!is_inherited).then_some(Replicas {
        index,
        nodes,
        is_green,
        configuration: Rc::clone(configuration),
    })
}
