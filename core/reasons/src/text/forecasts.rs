//! The words of a forecast, and of the button that makes its repairs.

use glassraft_base::{Micros, NodeId, Wording, wording};

use super::arguments::time_left;
use crate::forecast::{Ending, Forecast, RepairKind};

/// A forecast says how long its end takes if that is at least this long, in µs.
const LONG_US: Micros = 5_000_000;

impl Forecast {
    /// What would happen, in one or two sentences.
    #[must_use]
    pub fn sentences(&self) -> Vec<Wording> {
        let ending = ending(self.ending);
        let student_actions = self
            .groups()
            .map(|(kind, nodes)| student_action(kind, &nodes));
        let joined = student_actions.reduce(|first, second| {
            wording!("{first} and {second}", first = first, second = second)
        });
        let first = match joined {
            Some(repairs) => wording!(
                "If you {repairs} now, {ending}.",
                repairs = repairs,
                ending = ending
            ),
            None => wording!("If nothing changed, {ending}.", ending = ending),
        };
        let loss = self.forgetful_leader.map(|node| {
            wording!(
                "However, earlier writes would be lost, because {node} would not have them.",
                node = node
            )
        });
        let otherwise = self
            .is_lost_otherwise
            .then(|| wording!("Otherwise, the write would be lost."));
        let is_late = self.ending.is_success() && self.took_us >= LONG_US;
        let delay =
            is_late.then(|| wording!("That would take {time}.", time = time_left(self.took_us)));
        let second = loss.or(otherwise).or(delay);
        [first].into_iter().chain(second).collect()
    }

    /// What the button of its repairs says; `None` if it needs none.
    #[must_use]
    pub fn label(&self) -> Option<Wording> {
        let mut groups = self.groups();
        let (kind, nodes) = groups.next()?;
        Some(match kind {
            _ if groups.next().is_some() => wording!("Make these repairs"),
            RepairKind::Heal => wording!("Heal the network"),
            RepairKind::Link(..) => wording!("Repair the link"),
            RepairKind::Links => wording!("Repair the links"),
            RepairKind::Release => wording!("Release the messages"),
            RepairKind::Disk(_) => wording!("Repair the disk"),
            RepairKind::Timing(_) => wording!("Reset the timing"),
            RepairKind::Restart(_) => wording!("Restart {node}", node = &nodes[..]),
            RepairKind::Resume(_) => wording!("Resume {node}", node = &nodes[..]),
            RepairKind::Start(_) => wording!("Start {nodes}", nodes = &nodes[..]),
            RepairKind::Append(_) => wording!("Append an entry"),
            RepairKind::Client => wording!("Resume the client"),
        })
    }

    /// The kinds of the repairs. Those that do the same at several nodes are named once, with all these nodes.
    fn groups(&self) -> impl Iterator<Item = (RepairKind, Vec<NodeId>)> {
        let mut groups: Vec<(RepairKind, Vec<NodeId>)> = Vec::new();
        for kind in self.repairs.iter().map(|repair| repair.kind) {
            let is_alike =
                |other: &RepairKind| std::mem::discriminant(other) == std::mem::discriminant(&kind);
            match (
                groups.iter_mut().find(|(other, _)| is_alike(other)),
                node_of(kind),
            ) {
                (Some((_, nodes)), Some(node)) => {
                    nodes.push(node);
                    nodes.sort();
                }
                (_, node) => groups.push((kind, Vec::from_iter(node))),
            }
        }
        groups.into_iter()
    }
}

fn node_of(kind: RepairKind) -> Option<NodeId> {
    match kind {
        RepairKind::Disk(node)
        | RepairKind::Timing(node)
        | RepairKind::Restart(node)
        | RepairKind::Resume(node)
        | RepairKind::Start(node)
        | RepairKind::Append(node) => Some(node),
        _ => None,
    }
}

/// A repair as it follows “If you”.
fn student_action(kind: RepairKind, nodes: &[NodeId]) -> Wording {
    match kind {
        RepairKind::Heal => wording!("healed the network"),
        RepairKind::Link(one, other) => wording!(
            "repaired the link between {one} and {other}",
            one = one,
            other = other
        ),
        RepairKind::Links => wording!("repaired the links"),
        RepairKind::Release => wording!("released the held messages"),
        RepairKind::Disk(_) => wording!("repaired the disk of {nodes}", nodes = nodes),
        RepairKind::Timing(_) => wording!("reset the timing of {nodes}", nodes = nodes),
        RepairKind::Restart(_) => wording!("restarted {nodes}", nodes = nodes),
        RepairKind::Resume(_) => wording!("resumed {nodes}", nodes = nodes),
        RepairKind::Start(_) => wording!("started {nodes}", nodes = nodes),
        RepairKind::Append(_) => wording!("had {nodes} append an entry", nodes = nodes),
        RepairKind::Client => wording!("resumed the client"),
    }
}

fn ending(ending: Ending) -> Wording {
    match ending {
        Ending::Leads(node) => wording!("{node} would lead", node = node),
        Ending::IsPrimary(node) => wording!("{node} would be the primary", node = node),
        Ending::Follows { node, leader } => {
            wording!("{node} would follow {leader}", node = node, leader = leader)
        }
        Ending::Votes { voter, candidate } if voter == candidate => {
            wording!("{voter} would vote for itself", voter = voter)
        }
        Ending::Votes { voter, candidate } => wording!(
            "{voter} would vote for {candidate}",
            voter = voter,
            candidate = candidate
        ),
        Ending::Committed(index) => wording!("entry {index} would be committed", index = index),
        Ending::Lost(index) => wording!("entry {index} would be lost", index = index),
        Ending::Overwritten => wording!("it would be overwritten"),
        Ending::CatchesUp(node) => wording!("{node} would catch up", node = node),
        Ending::Erased(node) => wording!("{node} would lose its value", node = node),
        Ending::Response => wording!("the client would get its response"),
        Ending::Error => wording!("the client would get an error"),
        Ending::NoAnswer => wording!("the client would get no answer"),
        Ending::CommittedUnanswered => {
            wording!("the client would get no answer, but its write would be committed")
        }
        Ending::LostUnanswered => {
            wording!("the client would get no answer, and its write would be lost")
        }
    }
}
