//! What is known of a student's program: only what it says.

use glassraft_core::base::Role;
use glassraft_core::narration::{Sentence, Subject};
use glassraft_core::systems::maelstrom::line::MessageLine;
use glassraft_core::world::{EventKind, NodeEvent};

use crate::model::Voice;
use crate::texts::{Argument, Phrase, Piece, events, list, phrase, program};
use crate::words::shared::named;
use crate::words::text::readable;
use crate::words::workloads;

/// The longest name of a type or a receiver.
const MAX_CHARS: usize = 24;

/// That a message is sent or received, with the type that the program has given it.
pub(crate) fn message_event(voice: Voice, sentence: &Sentence, kind: &str) -> Option<Phrase> {
    let named = Piece::Code(readable(kind.as_bytes(), MAX_CHARS));
    match sentence {
        Sentence::MessageSent { packet, to } => Some(phrase!(
            events::Sent,
            voice,
            from = packet.from,
            to = list(to.iter().copied()),
            message = named
        )),
        Sentence::Routine(EventKind::Delivered { packet, .. }) => Some(phrase!(
            events::Received,
            voice,
            to = packet.to,
            message = named,
            from = packet.from
        )),
        _ => None,
    }
}

/// A sentence about an event, where that differs from other systems.
pub(super) fn sentence(sentence: &Sentence) -> Option<Phrase> {
    Some(match sentence {
        Sentence::Elected { node, term } => phrase!(program::Leads, node = *node, term = *term),
        Sentence::SteppedDown { node, term, .. } => {
            phrase!(program::Follows, node = *node, term = *term)
        }
        Sentence::StartedElection { node, term, .. } => {
            phrase!(program::IsCandidate, node = *node, term = *term)
        }
        Sentence::Proposed { node, subject, .. } => {
            phrase!(program::Adds, node = *node, entry = named(subject))
        }
        Sentence::TruncatedLog { node, subject } => {
            phrase!(program::Drops, node = *node, entry = named(subject))
        }
        Sentence::Persisted {
            node,
            subject,
            copies,
            ..
        } => {
            let entry = named(subject);
            if copies.count < 2 {
                phrase!(program::Adds, node = *node, entry)
            } else {
                phrase!(
                    program::AddsToo,
                    node = *node,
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
            phrase!(program::Commits, node = *node, entry = named(subject))
        }
        Sentence::Restarted { node, .. } => program::restarted(*node),
        Sentence::MessageLost {
            from, to, reason, ..
        } => phrase!(
            program::MessageLost,
            from = *from,
            to = *to,
            reason = Argument::Choice(reason.name())
        ),
        Sentence::Logged { node, line } => {
            let stray = MessageLine::without_receiver(line)?;
            let code = |text: &str| Piece::Code(readable(text.as_bytes(), MAX_CHARS));
            let receiver = code(&stray.dest.unwrap_or_default());
            phrase!(
                program::NoReceiver,
                node = *node,
                message = code(&stray.body.kind),
                receiver
            )
        }
        Sentence::Routine(EventKind::Node { node, event }) => match event {
            NodeEvent::Became {
                role: Role::Follower,
                term,
                ..
            } => phrase!(program::Follows, node = *node, term = *term),
            NodeEvent::Synced { through } => {
                phrase!(program::LogEnds, node = *node, index = *through)
            }
            NodeEvent::Service(message) => workloads::service(*node, message),
            NodeEvent::LogReset { .. } => program::log_empty(*node),
            _ => return None,
        },
        _ => return None,
    })
}
