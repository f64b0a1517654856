//! Sentences about elections.

use std::cmp::Ordering;

use glassraft_base::NodeId;
use glassraft_explanation::narration::{Caption, Refusal, Tally};

use crate::texts::{Phrase, Voice, elections, phrase};

pub(crate) fn sentence(voice: Voice, caption: &Caption) -> Phrase {
    match *caption {
        Caption::StartedElection {
            node,
            term,
            timed_out,
        } => phrase!(elections::Started, voice, node, term, timed_out),
        Caption::StartedPreVote { node, term } => {
            phrase!(elections::StartedPreVote, voice, node, term)
        }
        Caption::Voted {
            node,
            candidate,
            term,
            ..
        } => phrase!(elections::Voted, voice, node, candidate, term),
        Caption::GotVote {
            node,
            votes: Some(votes),
            under_way,
            ..
        } => got_votes(voice, node, votes, under_way),
        Caption::GotVote { node, from, .. } => {
            phrase!(elections::GotVote, voice, node, voter = from)
        }
        Caption::RejectedVote {
            node,
            candidate,
            term,
            reason,
        } => refused(voice, [node, candidate], term, reason),
        Caption::Elected { node, term } => phrase!(elections::Elected, voice, node, term),
        Caption::LostQuorum { node } => elections::lost_quorum(voice, node),
        Caption::SteppedDown {
            node,
            led,
            term,
            told_by,
            was_followed,
        } => match told_by {
            Some(other) if was_followed => phrase!(
                elections::HealthyLeaderSteppedDown,
                voice,
                other,
                term,
                node
            ),
            Some(other) => phrase!(elections::SteppedDownFor, voice, node, other, term, led),
            None => phrase!(elections::SteppedDown, voice, node, term, led),
        },
        _ => Phrase::default(),
    }
}

fn got_votes(voice: Voice, node: NodeId, votes: Tally, under_way: usize) -> Phrase {
    let needed = votes.majority();
    let phrase = match votes.count.cmp(&needed) {
        Ordering::Less => phrase!(elections::GotSome, voice, node, votes = votes.count, needed),
        Ordering::Equal => phrase!(elections::GotMajority, voice, node, needed),
        Ordering::Greater => phrase!(elections::GotMore, voice, node, needed),
    };
    let missing = needed.saturating_sub(votes.count);
    if (1..=under_way).contains(&missing) {
        let next = votes.count + 1;
        phrase.then(phrase!(elections::UnderWay, next, missing))
    } else {
        phrase
    }
}

fn refused(
    voice: Voice,
    [node, candidate]: [NodeId; 2],
    term: u64,
    reason: Option<Refusal>,
) -> Phrase {
    match reason {
        None => phrase!(elections::Refused, voice, node, candidate, term),
        Some(Refusal::Voted(other)) if other == node => {
            phrase!(elections::RefusedForItself, voice, node, candidate, term)
        }
        Some(Refusal::Voted(other)) => phrase!(
            elections::RefusedForOther,
            voice,
            node,
            candidate,
            other,
            term
        ),
        Some(Refusal::Follows(leader)) => phrase!(
            elections::RefusedForLeader,
            voice,
            node,
            candidate,
            leader,
            term
        ),
        Some(Refusal::LaterTerm {
            own,
            candidate: last,
        }) => phrase!(elections::RefusedForTerm, voice, node, candidate, own, last),
        Some(Refusal::MoreEntries(more)) => {
            phrase!(elections::RefusedForEntries, voice, node, candidate, more)
        }
    }
}
