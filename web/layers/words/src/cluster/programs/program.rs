//! What is known of a student's program: only what it says.

use glassraft_base::Role;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_world::{EventKind, NodeEvent, Remark};

use crate::cluster::programs::workloads;
use crate::shared::names::{code, named};
use crate::texts::{Argument, Phrase, events, list, phrase, program};

/// Says that a message is sent or received, and names it by the type that the program has given it.
pub fn message_event(caption: &Caption, kind: &str) -> Option<Phrase> {
    let message = code(kind);
    match caption {
        Caption::MessageSent { packet, to } => {
            let from = packet.from;
            let to = list(to.iter().copied());
            Some(phrase!(events::Sent, from, to, message))
        }
        Caption::Routine(EventKind::Delivered { packet, .. }) => {
            let from = packet.from;
            let to = packet.to;
            Some(phrase!(events::Received, from, to, message))
        }
        _ => None,
    }
}

/// A sentence about an event, where that differs from other systems.
pub(crate) fn sentence(caption: &Caption) -> Option<Phrase> {
    Some(match caption {
        Caption::Elected { node, term } => phrase!(program::Leads, node, term),
        Caption::SteppedDown { node, term, .. } => phrase!(program::Follows, node, term),
        Caption::StartedElection { node, term, .. } => phrase!(program::IsCandidate, node, term),
        Caption::Proposed { node, subject, .. } => {
            phrase!(program::Adds, node, entry = named(subject))
        }
        Caption::TruncatedLog { node, subject } => {
            phrase!(program::Drops, node, entry = named(subject))
        }
        Caption::Persisted {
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
        Caption::Committed {
            node,
            subject: Subject::Empty(_),
            ..
        } => program::commits_more(*node),
        Caption::Committed { node, subject, .. } => {
            phrase!(program::Commits, node, entry = named(subject))
        }
        Caption::Restarted { node, .. } => program::restarted(*node),
        Caption::MessageLost {
            from, to, reason, ..
        } => phrase!(
            program::MessageLost,
            from,
            to,
            reason = Argument::Choice(reason.name())
        ),
        Caption::Logged { node, line } => {
            let Remark::NoReceiver { receiver, kind } = line.remark()? else {
                return None;
            };
            let message = code(kind);
            let receiver = code(receiver);
            phrase!(program::NoReceiver, node, message, receiver)
        }
        Caption::Routine(EventKind::Node { node, event }) => match event {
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
