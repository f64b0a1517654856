//! Sentences about the state of the servers in systems other than etcd.

use glassraft_base::NodeId;
use glassraft_explanation::narration::Situation;
use glassraft_world::SystemKind;

use crate::shared::names::value;
use crate::texts::{Phrase, phrase, servers, situations};

/// The sentence of a moment at which nothing happens.
pub(crate) fn quiet(system: SystemKind, situation: &Situation) -> Phrase {
    match *situation {
        Situation::NoLeader if system == SystemKind::Redis => servers::no_primary().into(),
        Situation::NoLeader => servers::no_leader().into(),
        Situation::Same {
            leader,
            up,
            of,
            is_empty,
        } => {
            let leads = leads(system, leader);
            let has_znodes = system == SystemKind::ZooKeeper;
            let others: Phrase = match up {
                // It is not known what a program keeps.
                _ if system == SystemKind::Maelstrom => return leads,
                1 if of == 1 => return leads,
                1 => servers::no_other().into(),
                _ if is_empty && has_znodes => servers::no_znodes().into(),
                _ if is_empty => servers::no_keys().into(),
                _ if up == of && has_znodes => servers::all_have_same_znodes(up),
                _ if up == of => servers::all_have_same_keys(up),
                _ if has_znodes => servers::running_have_same_znodes(up),
                _ => servers::running_have_same_keys(up),
            };
            leads.then(others)
        }
        _ => addition(system, situation).unwrap_or_default(),
    }
}

fn leads(system: SystemKind, leader: NodeId) -> Phrase {
    match system {
        SystemKind::Redis => servers::is_primary(leader),
        _ => servers::leads(leader),
    }
}

/// A sentence about what is wrong.
pub(crate) fn addition(system: SystemKind, situation: &Situation) -> Option<Phrase> {
    // It is not known what a program needs the others for.
    let commits = system != SystemKind::Maelstrom;
    Some(match situation {
        Situation::NoMajority { up, all_vote } => {
            let running = if system.has_raft_log() && !all_vote {
                phrase!(situations::VotersRun, all = up.of, count = up.count)
            } else {
                phrase!(situations::NodesRun, all = up.of, count = up.count)
            };
            if commits {
                running.then(situations::no_commit())
            } else {
                running
            }
        }
        Situation::PausedLeader { leader } if commits => situations::paused_leader(*leader),
        Situation::PausedLeader { leader } => servers::paused(*leader),
        Situation::Unheard { leader } if commits => situations::unheard_leader(*leader),
        Situation::Unheard { leader } => servers::unheard(*leader),
        Situation::OldLeader { old, new } => match system {
            SystemKind::Redis => servers::old_primary(*old),
            SystemKind::Maelstrom => servers::old_program(*old),
            _ => phrase!(servers::OldLeader, old, new),
        },
        Situation::Behind { nodes, value: old } => match (&nodes[..], old) {
            ([node], Some(old)) => phrase!(servers::HasOld, node, value = value(old)),
            ([node], None) => servers::lacks_newest(*node),
            (nodes, Some(old)) => {
                phrase!(servers::HaveOld, count = nodes.len(), value = value(old))
            }
            (nodes, None) => servers::lack_newest(nodes.len()),
        },
        Situation::NoLeader | Situation::Same { .. } => return None,
    })
}
