//! What is known of a student's program: only what it says.

use glassraft_base::Role;
use glassraft_explanation::narration::{Sentence, Subject};
use glassraft_maelstrom::line::MessageLine;
use glassraft_world::{EventKind, NodeEvent};

use crate::cluster::programs::workloads;
use crate::shared::names::{code, named};
use crate::texts::{Argument, Phrase, events, list, phrase, program};

/// Says that a message is sent or received, and names it by the type that the program has given it.
pub fn message_event(sentence: &Sentence, kind: &str) -> Option<Phrase> {
    let message = code(kind);
    match sentence {
        Sentence::MessageSent { packet, to } => {
            let from = packet.from;
            let to = list(to.iter().copied());
            Some(phrase!(events::Sent, from, to, message))
        }
        Sentence::Routine(EventKind::Delivered { packet, .. }) => {
            let from = packet.from;
            let to = packet.to;
            Some(phrase!(events::Received, from, to, message))
        }
        _ => None,
    }
}

/// A sentence about an event, where that differs from other systems.
pub(crate) fn sentence(sentence: &Sentence) -> Option<Phrase> {
    Some(match sentence {
        Sentence::Elected { node, term } => phrase!(program::Leads, node, term),
        Sentence::SteppedDown { node, term, .. } => phrase!(program::Follows, node, term),
        Sentence::StartedElection { node, term, .. } => phrase!(program::IsCandidate, node, term),
        Sentence::Proposed { node, subject, .. } => {
            phrase!(program::Adds, node, entry = named(subject))
        }
        Sentence::TruncatedLog { node, subject } => {
            phrase!(program::Drops, node, entry = named(subject))
        }
        Sentence::Persisted {
            node,
            subject,
            copies,
            ..
        } => {
            let entry = named(subject);
            if copies.count < 2 {
                phrase!(program::Adds, node, entry)
            } else {
                phrase!(
                    program::AddsToo,
                    node,
                    entry,
                    copies = copies.count,
                    of = copies.of
                )
            }
        }
        Sentence::Committed {
            node,
            subject: Subject::Empty(_),
            ..
        } => program::commits_more(*node),
        Sentence::Committed { node, subject, .. } => {
            phrase!(program::Commits, node, entry = named(subject))
        }
        Sentence::Restarted { node, .. } => program::restarted(*node),
        Sentence::MessageLost {
            from, to, reason, ..
        } => phrase!(
            program::MessageLost,
            from,
            to,
            reason = Argument::Choice(reason.name())
        ),
        Sentence::Logged { node, line } => {
            let stray = MessageLine::without_receiver(line)?;
            let receiver = code(&stray.dest.unwrap_or_default());
            phrase!(
                program::NoReceiver,
                node,
                message = code(&stray.body.kind),
                receiver
            )
        }
        Sentence::Routine(EventKind::Node { node, event }) => match event {
            NodeEvent::Became {
                role: Role::Follower,
                term,
                ..
            } => phrase!(program::Follows, node, term),
            NodeEvent::Synced { through } => phrase!(program::LogEnds, node, index = through),
            NodeEvent::Service(message) => workloads::service(*node, message),
            NodeEvent::LogReset { .. } => program::log_empty(*node),
            _ => return None,
        },
        _ => return None,
    })
}
