//! Which events belong to the story of an election.

use glassraft_base::{NodeId, Role};
use glassraft_reasons::split_vote;
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, MessageKind, Packet, SystemKind};

use super::recorded_story::RecordedStory;
use super::story_event::StoryEvent;
use crate::fact::Fact;
use crate::quorum::has_quorum;
use crate::stop::{answer_to, arrival};

/// Elections may fail again and again, so the story starts over after this many terms.
const MAX_TERMS: u64 = 4;

/// What the last event of a frame contributes to an election, and the node to which the story attributes it.
pub(super) fn story_event(
    trace: &Trace,
    event: &Event,
    fact: &Fact<'_>,
    frame: &Frame,
) -> Option<(NodeId, StoryEvent)> {
    let system = trace.system();
    let node = event.node();
    if system.has_raft_log()
        && let EventKind::Delivered { packet, .. } = &event.kind
    {
        match packet.kind {
            MessageKind::VoteRequest | MessageKind::PreVoteRequest => {
                return Some((node, withheld_vote(trace, packet, frame)?));
            }
            MessageKind::VoteResponse if !packet.reject => {
                let is_current = frame.node(node)?.term == u64::from(packet.term);
                return is_current.then_some((packet.from, StoryEvent::Counted(node)));
            }
            _ => {}
        }
    }
    let is_raft = system.has_raft_log();
    let story_event = match *fact {
        Fact::Crashed { led: true } if frame.leader().is_none() => StoryEvent::Crashed,
        // Redis and ZooKeeper tell their elections by milestones.
        _ if system.is_alternative() && !is_raft => return None,
        Fact::TimedOut if is_raft => StoryEvent::TimedOut,
        Fact::Polled => StoryEvent::Polled,
        Fact::Stood { term, .. } => StoryEvent::Stood(is_raft.then_some(term)),
        // A late vote for an earlier term would be listed under the candidate's new candidacy, and displace the vote that counts there.
        Fact::Voted { candidate, term } if is_raft && stands_again(frame, candidate, term) => {
            return None;
        }
        Fact::Voted { candidate, .. } => StoryEvent::Voted(candidate),
        Fact::Won { .. } => return Some(victory(trace, node, frame)),
        Fact::Followed {
            leader: None,
            led: true,
            ..
        } if is_raft => StoryEvent::SteppedDown,
        Fact::Followed { leader, .. } => StoryEvent::Followed(leader?),
        _ => return None,
    };
    Some((node, story_event))
}

/// Whether a node has become a candidate for a later term than this one.
fn stands_again(frame: &Frame, node: NodeId, term: u64) -> bool {
    frame
        .node(node)
        .is_some_and(|own| own.role() == Some(Role::Candidate) && own.term > term)
}

/// The story event of a node that denies or ignores the request for a vote that has just arrived; `None` if it grants the request.
fn withheld_vote(trace: &Trace, request: &Packet, frame: &Frame) -> Option<StoryEvent> {
    match answer_to(trace, EventId(frame.events - 1), request) {
        None => Some(StoryEvent::Ignored(request.from)),
        Some(reply) => reply.reject.then_some(StoryEvent::Denied(request.from)),
    }
}

/// Attributes a victory to the voter whose vote has completed the majority, or to the winner if no such vote is known.
fn victory(trace: &Trace, winner: NodeId, frame: &Frame) -> (NodeId, StoryEvent) {
    let deciding_vote = arrival(trace, EventId(frame.events - 1)).filter(|message| {
        trace.system().has_raft_log()
            && message.packet.kind == MessageKind::VoteResponse
            && frame.changed_rules().is_empty()
    });
    match deciding_vote {
        Some(vote) => (vote.packet.from, StoryEvent::Elected(winner)),
        None => (winner, StoryEvent::Won),
    }
}

/// Whether an event begins a new story, instead of continuing the latest one.
pub(super) fn begins(story_event: &StoryEvent, latest: Option<&RecordedStory>) -> bool {
    match story_event {
        StoryEvent::Crashed => true,
        StoryEvent::Polled | StoryEvent::Stood(_) => latest.is_none_or(|recorded_story| {
            let is_much_earlier = |earlier: &StoryEvent| match (earlier, story_event) {
                (StoryEvent::Stood(Some(first)), StoryEvent::Stood(Some(term))) => {
                    first + MAX_TERMS <= *term
                }
                _ => false,
            };
            recorded_story.is_decided() || recorded_story.story_events().any(is_much_earlier)
        }),
        _ => story_event.is_decision() && latest.is_none_or(RecordedStory::is_decided),
    }
}

/// The story event for the last event of a frame, if that is a vote in a term whose votes are split.
pub(super) fn split(system: SystemKind, fact: &Fact<'_>, frame: &Frame) -> Option<StoryEvent> {
    match *fact {
        Fact::Voted { term, .. } | Fact::VotedForItself { term }
            if system.has_raft_log() && frame.changed_rules().is_empty() =>
        {
            split_vote(frame, term).map(|_| StoryEvent::Split(term))
        }
        _ => None,
    }
}

/// Whether an event belongs to the election of a candidate that reaches no majority.
pub(super) fn is_hopeless(node: NodeId, story_event: &StoryEvent, frame: &Frame) -> bool {
    match *story_event {
        StoryEvent::Polled | StoryEvent::Stood(_) => !has_quorum(frame, node),
        StoryEvent::Voted(candidate)
        | StoryEvent::Denied(candidate)
        | StoryEvent::Ignored(candidate)
        | StoryEvent::Counted(candidate) => !has_quorum(frame, candidate),
        _ => false,
    }
}
