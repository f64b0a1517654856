//! Sentences about the state of the cluster as a whole.

use glassraft_base::NodeId;
use glassraft_explanation::narration::{Caption, Situation};
use glassraft_world::{Action, SystemKind};

use crate::cluster::captions::servers;
use crate::shared::names::value;
use crate::texts::{Phrase, Voice, elections, phrase, situations};

/// The sentence of a moment at which nothing happens.
pub(crate) fn quiet(voice: Voice, situation: &Situation) -> Phrase {
    match *situation {
        Situation::Same {
            leader,
            up: 1,
            of: 1,
            ..
        } => situations::only_node(leader),
        Situation::Same {
            leader,
            up,
            of,
            is_empty,
        } => {
            let catalogs = match (up, is_empty) {
                (1, true) => situations::only_catalog_is_empty().into(),
                (1, false) => situations::no_other_node().into(),
                (_, true) if up == of => situations::all_are_empty(up),
                (_, true) => situations::running_are_empty(up),
                (_, false) if up == of => situations::all_are_same(up),
                (_, false) => situations::running_are_same(up),
            };
            situations::leads(voice, leader).then(catalogs)
        }
        Situation::NoLeader => situations::no_leader(voice).into(),
        _ => addition(situation, None).unwrap_or_default(),
    }
}

/// What a sentence leaves open about the rest of the cluster. `has_pre_vote` is whether nodes ask before an election.
pub fn after(
    system: SystemKind,
    caption: &Caption,
    situation: &Situation,
    has_pre_vote: bool,
) -> Option<Phrase> {
    let about = match caption {
        Caption::SteppedDown {
            was_followed: true, ..
        } if system == SystemKind::Etcd && !has_pre_vote => {
            return Some(elections::pre_vote_prevents());
        }
        // A node that leads right after the crash has only just been elected, so it is no fault that few have heard from it.
        Caption::Crashed { led: true, .. } if matches!(situation, Situation::Unheard { .. }) => {
            return None;
        }
        Caption::Crashed { node, .. } | Caption::Halted { node, .. } => Some(*node),
        Caption::Acted { action } => match &**action {
            Action::Pause { node } => Some(*node),
            Action::Partition { .. } | Action::Heal => None,
            _ => return None,
        },
        Caption::SteppedDown { .. } | Caption::LostQuorum { .. }
            if matches!(situation, Situation::NoMajority { .. }) =>
        {
            None
        }
        _ => return None,
    };
    match system {
        SystemKind::Etcd => addition(situation, about),
        _ => servers::addition(system, situation),
    }
}

/// A sentence about what is wrong. `about` is the node of the sentence before.
fn addition(situation: &Situation, about: Option<NodeId>) -> Option<Phrase> {
    Some(match situation {
        Situation::NoMajority { up, all_vote } => {
            let running = if *all_vote {
                phrase!(situations::NodesRun, all = up.of, count = up.count)
            } else {
                phrase!(situations::VotersRun, all = up.of, count = up.count)
            };
            running.then(situations::no_commit())
        }
        Situation::PausedLeader { leader } => situations::paused_leader(*leader),
        Situation::Unheard { leader } => situations::unheard_leader(*leader),
        Situation::OldLeader { old, new } => {
            phrase!(situations::OldLeader, old = *old, new = *new)
        }
        Situation::Behind { nodes, value: old } => match (&nodes[..], old) {
            ([node], Some(old)) if about == Some(*node) => situations::its_catalog_has(value(old)),
            ([node], None) if about == Some(*node) => situations::its_catalog_lacks().into(),
            ([node], Some(old)) => {
                phrase!(situations::CatalogHas, node = *node, value = value(old))
            }
            ([node], None) => situations::catalog_lacks(*node),
            (nodes, Some(old)) => phrase!(
                situations::CatalogsHave,
                count = nodes.len(),
                value = value(old)
            ),
            (nodes, None) => situations::catalogs_lack(nodes.len()),
        },
        Situation::NoLeader | Situation::Same { .. } => return None,
    })
}
