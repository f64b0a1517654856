//! Which of the narrator's sentences a class needs while the run plays towards an outcome. Steps still show all of them.

use std::mem::replace;

use glassraft_base::{Micros, Role};
use glassraft_explanation::narration::{Refusal, Sentence, Subject};
use glassraft_explanation::quorum::has_quorum;
use glassraft_explanation::stop::split_vote;
use glassraft_run::Frame;
use glassraft_world::{Action, LossReason};

/// How much a sentence matters to the story.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Weight {
    /// It is left out.
    Minor,
    Usual,
    /// The run waits until it has been shown.
    Essential,
}

/// What has been told so far.
#[derive(Default)]
pub(super) struct Brevity {
    has_told_minority: bool,
    /// The latest term with a candidate that can win, and the number of such candidates.
    election: (u64, usize),
    /// The last entry that a node has applied or deleted. The other nodes only do the same.
    entry: Option<Subject>,
    /// When a node last joined, and was put on its side of a partition.
    joined_at: Option<Micros>,
}

impl Brevity {
    /// Weighs the sentence about the event between two frames.
    pub(super) fn weigh(&mut self, sentence: &Sentence, before: &Frame, after: &Frame) -> Weight {
        let is_minor = match sentence {
            Sentence::StartedElection { node, .. } | Sentence::StartedPreVote { node, .. }
                if !has_quorum(after, *node) =>
            {
                let is_first = before.nodes[node.index()].role() == Some(Role::Follower)
                    && after.followed_leader().is_none();
                !is_first || replace(&mut self.has_told_minority, true)
            }
            Sentence::StartedElection { term, .. } => {
                let rivals = if self.election.0 == *term {
                    self.election.1
                } else {
                    0
                };
                self.election = self.election.max((*term, rivals + 1));
                if self.election <= (*term, 2) {
                    return Weight::Essential;
                }
                true
            }
            Sentence::Voted { term, .. }
                if split_vote(after, *term).is_some() && split_vote(before, *term).is_none() =>
            {
                return Weight::Essential;
            }
            // The narrator has no routine sentences, so such a one is about a message with which the user has tampered.
            Sentence::Routine(_)
            | Sentence::SteppedDown {
                was_followed: true, ..
            }
            | Sentence::MessageLost {
                reason: LossReason::Dropped,
                ..
            } => return Weight::Essential,
            Sentence::Voted { candidate, .. } => !has_quorum(after, *candidate),
            Sentence::RejectedVote {
                candidate, reason, ..
            } => !has_quorum(after, *candidate) || matches!(reason, None | Some(Refusal::Voted(_))),
            // If a write is committed along with a no-op entry, that write is the subject.
            Sentence::Proposed { subject, .. }
            | Sentence::Persisted { subject, .. }
            | Sentence::Committed { subject, .. } => {
                matches!(subject, Subject::Empty(_) | Subject::Address)
            }
            Sentence::Applied {
                subject,
                hears: true,
                ..
            }
            | Sentence::TruncatedLog { subject, .. } => {
                self.entry.replace(subject.clone()).as_ref() == Some(subject)
            }
            Sentence::SteppedDown { led, .. } => !led,
            Sentence::MessageLost { reason, .. } => *reason == LossReason::Cut,
            // The outcome knows more than the client.
            Sentence::RequestFailed { .. } => true,
            Sentence::Acted { action } => {
                self.has_told_minority &= **action != Action::Heal;
                if matches!(**action, Action::Join { .. }) {
                    self.joined_at = Some(after.at);
                }
                matches!(**action, Action::Link { .. }) && self.joined_at == Some(after.at)
            }
            _ => false,
        };
        if is_minor {
            Weight::Minor
        } else {
            Weight::Usual
        }
    }
}
