//! What one node knows.

use glassraft_base::{Micros, Role};
use glassraft_explanation::knowledge::{Knowledge, Observation, Peer, Source};
use glassraft_explanation::narration::describe;
use glassraft_run::{NodeState, Run};

use crate::cluster::captions::narrated::sentence;
use crate::cluster::rules::plain_sentence;
use crate::texts::{Phrase, Voice, duration, knowledge, phrase};

/// How long an observation is the caption, in µs.
const RECENT_US: Micros = 200_000;

/// The time since a contact is rounded to this, in µs, so that it can be read while it grows.
const ROUNDED_US: Micros = 100_000;

/// What the node has just noticed.
pub fn latest(known: &Knowledge) -> Option<&Observation> {
    known.observations.last().filter(|last| {
        known.now < last.at + RECENT_US && matches!(known.own.state, NodeState::Up(_))
    })
}

/// The words for what a node has noticed; `None` if those events are no longer recorded.
pub fn observation(run: &Run, noticed: &Observation) -> Option<Phrase> {
    Some(match noticed.source {
        Source::Step(events) => plain_sentence(&run.raft_step_at(events)?, run.setup()),
        Source::Event(id) => sentence(
            Voice::Technical,
            run.setup().system,
            &describe(run.trace().get(id)?),
        ),
    })
}

/// What the node has just noticed, or else what it believes. During a lesson, the caption does not say why a leader may be silent,
/// because the lesson's own text does.
pub fn caption(run: &Run, known: &Knowledge, is_lesson: bool) -> Phrase {
    let node = known.own.node;
    let term = known.own.term;
    latest(known)
        .and_then(|last| observation(run, last))
        .unwrap_or_else(|| match (known.own.state, known.own.leader) {
            (NodeState::Down | NodeState::Removed, _) => knowledge::down(node),
            (NodeState::Paused(_), _) => knowledge::paused(node),
            (NodeState::Up(Role::Leader), _) if known.hears_quorum() => {
                phrase!(knowledge::Leads, node, term)
            }
            (NodeState::Up(Role::Leader), _) => knowledge::unheard(node),
            (NodeState::Up(Role::Follower), Some(leader)) if known.hears(leader) => {
                phrase!(knowledge::Follows, node, leader, term)
            }
            (NodeState::Up(Role::Follower), Some(leader)) if is_lesson => {
                phrase!(knowledge::Silent, node, leader)
            }
            (NodeState::Up(Role::Follower), Some(leader)) => {
                phrase!(knowledge::Silence, node, leader)
            }
            (NodeState::Up(Role::Follower), None) => knowledge::leaderless(node),
            (NodeState::Up(_), _) => knowledge::stands(node),
        })
}

/// When a peer was last heard from, in three lengths with the fullest first.
pub fn contact(peer: &Peer, now: Micros) -> [String; 3] {
    let Some(last) = peer.contact else {
        return [knowledge::never(), knowledge::never_short(), "–"].map(str::to_owned);
    };
    let (plain, short): (Phrase, _) = if peer.is_heard {
        (knowledge::just_now().into(), "✓".to_owned())
    } else {
        let since = now - last.at;
        let time = duration(if since < ROUNDED_US {
            since
        } else {
            since / ROUNDED_US * ROUNDED_US
        });
        (knowledge::ago(&time), time)
    };
    let full = match last.claim {
        Some((Role::Leader, term)) => phrase!(knowledge::AsLeader, heard = plain.clone(), term),
        Some((_, term)) => phrase!(knowledge::AsCandidate, heard = plain.clone(), term),
        None => plain.clone(),
    };
    [full.text(), plain.text(), short]
}
