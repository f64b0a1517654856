//! Which phase a step of the world begins. Each of its events can offer one, and the highest rank wins.

use std::mem::{Discriminant, discriminant};

use glassraft_base::{NodeId, Role};
use glassraft_run::{Frame, Trace};
use glassraft_world::{Event, EventId, EventKind, Milestone, SystemKind};

use super::phase::{Content, Rank};
use crate::fact::Fact;
use crate::narration::{Caption, Subject, describe};
use crate::stop::{ReadStep, Tampered};
use crate::story::recorded_story::News;
use crate::story::stage::Stage;
use crate::story::story_event::{StoryEvent, Topic};

/// A phase that could begin with the present step.
#[derive(Clone, Debug)]
pub(super) struct Offer {
    pub(super) stage: Stage,
    pub(super) rank: Rank,
    pub(super) content: Content,
    pub(super) event: EventId,
    /// What the node does, if other nodes that do so after the same action need no phase of their own.
    pub(super) shared: Option<Shared>,
}

/// Something that several nodes usually do one after another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shared {
    Ignoring,
    Refusing,
    Following,
    Rejecting,
    Storing,
    Receiving,
    Deleting,
    Installing,
    CatchingUp,
    Compacting,
    Reaching(Discriminant<Milestone>),
}

impl Offer {
    /// A phase with the caption of its stop.
    pub(super) fn new(stage: Stage, rank: Rank, event: EventId) -> Self {
        Self {
            stage,
            rank,
            content: Content::Stop,
            event,
            shared: None,
        }
    }

    /// This offer with another caption.
    pub(super) fn saying(self, content: Content) -> Self {
        Self { content, ..self }
    }

    /// This offer, marked so that only the first node to do this gets a phase.
    pub(super) fn shared(self, shared: Shared) -> Self {
        Self {
            shared: Some(shared),
            ..self
        }
    }

    /// What a story's news offers. `step` has all news of the same step. With changed rules, no caption gives a rule as its reason.
    #[expect(
        clippy::match_same_arms,
        clippy::too_many_lines,
        reason = "it is a table in the order of the stories"
    )]
    pub(super) fn of_news(
        news: &News<'_>,
        step: &[News<'_>],
        system: SystemKind,
        frame: &Frame,
    ) -> Option<Self> {
        use StoryEvent as E;
        let keeps_rules = frame.changed_rules().is_empty();
        let offer = |rank| Self::new(Stage::of(news.topic, news.story_event), rank, news.event);
        let comes_with = |other: &E| {
            step.iter()
                .any(|it| it.story == news.story && it.story_event == other)
        };
        let is_command = |index: u64| {
            frame.nodes[news.node.index()]
                .entry(index)
                .map(Subject::of_entry)
                .is_some_and(|subject| {
                    !matches!(subject, Subject::Empty(_)) && !subject.is_housekeeping()
                })
        };
        let plain_write = match news.topic {
            Topic::Write(subject, _)
                if keeps_rules && !matches!(subject, Subject::Txn(_) | Subject::Object(_)) =>
            {
                Some(subject.clone())
            }
            _ => None,
        };
        Some(match (news.topic, news.story_event, plain_write) {
            // An election.
            (Topic::Election, E::Stood(_) | E::Polled | E::Split(_), _) => offer(Rank::Detail),
            (Topic::Election, E::Voted(_), _) if news.is_first && !keeps_rules => {
                offer(Rank::Detail).saying(Content::Caption)
            }
            (Topic::Election, E::Ignored(_), _) => offer(Rank::Detail).shared(Shared::Ignoring),
            (Topic::Election, E::Elected(_) | E::Won, _) => {
                offer(Rank::Election).saying(Content::Caption)
            }

            // A node catches up.
            (Topic::Recovery(_), E::Followed(_), _) if news.is_first => {
                offer(Rank::Detail).shared(Shared::Following)
            }
            (Topic::Recovery(_), E::Rejected(_), _) => {
                offer(Rank::Detail).shared(Shared::Rejecting)
            }
            (Topic::Recovery(_), E::Received(indexes), _) if indexes.clone().any(is_command) => {
                offer(Rank::Detail).shared(Shared::Receiving)
            }
            (Topic::Recovery(_), E::AppliedUpTo(index), _)
                if is_command(*index) && !comes_with(&E::CaughtUp) =>
            {
                offer(Rank::Detail).shared(Shared::CatchingUp)
            }

            // A write, a read or a membership change, from its request to its response.
            (_, E::Appended(_), Some(subject)) if comes_with(&E::Asked) => offer(Rank::Result)
                .saying(Content::Request {
                    leader: news.node,
                    subject,
                }),
            (_, E::Appended(_) | E::Retried(_) | E::Redirected(_), _) if news.is_first => {
                offer(Rank::Detail)
            }
            (
                _,
                E::Read(ReadStep::Checks(_) | ReadStep::AwaitsCommit | ReadStep::Grants(..)),
                _,
            ) => offer(Rank::Detail),
            (_, E::Decided | E::DecidedByDisk | E::Committed, Some(subject))
                if comes_with(&E::Responded) =>
            {
                Self::new(Stage::Answer, Rank::Result, news.event).saying(Content::Success(subject))
            }
            (
                Topic::Write(..),
                E::Decided | E::DecidedByDisk | E::Committed | E::CommittedWith(_),
                _,
            ) if !comes_with(&E::Responded) => {
                // Only the stop says that a leader has committed without waiting for its own disk. In Consul, the answer always
                // takes a phase of its own, which leaves no time for that longer caption.
                let is_early = keeps_rules
                    && system != SystemKind::Consul
                    && system.has_raft_log()
                    && frame
                        .leader()
                        .is_some_and(|leader| leader.synced < leader.commit);
                offer(Rank::Result).saying(if is_early {
                    Content::Stop
                } else {
                    Content::Caption
                })
            }
            (Topic::Members(_), E::Decided | E::DecidedByDisk | E::Committed, _) => {
                Self::new(Stage::Members, Rank::Result, news.event)
            }
            (_, E::Learned | E::Executed, Some(subject)) if news.is_first => {
                offer(Rank::Detail).saying(Content::Catalogs(subject))
            }
            (Topic::Write(..), E::Learned | E::Refused, None) if news.is_first => {
                offer(Rank::Detail)
            }
            (_, E::Stored, Some(_)) if frame.leader().is_none() => {
                offer(Rank::Detail).shared(Shared::Storing)
            }
            (_, E::Responded, Some(_)) if !step.iter().any(|it| it.story_event.is_decision()) => {
                offer(Rank::Result).saying(Content::Caption)
            }
            (_, E::Responded | E::Failed(_) | E::Unanswered(_) | E::Found(_), _) => {
                offer(Rank::Result)
            }
            _ => return None,
        })
    }

    /// What a milestone offers. Other nodes that reach the same one share its phase.
    pub(super) fn of_milestone(node: NodeId, milestone: Milestone, event: EventId) -> Self {
        use Milestone as M;
        let rank = match milestone {
            M::Promoted
            | M::Demoted(_)
            | M::Established(_)
            | M::FollowersLost
            | M::ServerRemoved(_)
            | M::ServerAdded(_)
            | M::ServerPromoted(_) => Rank::Election,
            M::FailoverUnauthorised(_)
            | M::NoSuitableReplica
            | M::FullyResynchronised(_)
            | M::Truncated(_)
            | M::ReceivedSnapshot(_) => Rank::Result,
            _ => Rank::Detail,
        };
        Self {
            content: Content::Milestone(node, milestone),
            shared: (rank != Rank::Election).then(|| Shared::Reaching(discriminant(&milestone))),
            ..Self::new(Stage::of_milestone(milestone), rank, event)
        }
    }

    /// What the next event after a frame offers, whatever story it belongs to.
    pub(super) fn of_fact(
        trace: &Trace,
        event: &Event,
        fact: &Fact<'_>,
        before: &Frame,
    ) -> Option<Self> {
        let offer = |stage, rank| Self::new(stage, rank, EventId(before.events));
        let is_busy = before.workload.clients > 0 || before.has_kubernetes();
        let was_follower = || {
            before
                .node(event.node())
                .is_some_and(|node| node.role() == Some(Role::Follower))
        };
        Some(match fact {
            Fact::Started if event.at == 0 => {
                offer(Stage::Restart, Rank::Result).saying(Content::Caption)
            }
            Fact::Started => offer(Stage::Restart, Rank::Election),
            Fact::Crashed { .. } | Fact::Halted(_) => offer(Stage::Crash, Rank::Election),
            Fact::Followed { led: true, .. } => offer(Stage::Incident, Rank::Election),
            Fact::Appended { replaces: true, .. } => {
                offer(Stage::Repair, Rank::Result).shared(Shared::Deleting)
            }
            Fact::Installed(_) if was_follower() && trace.system().has_raft_log() => {
                offer(Stage::Repair, Rank::Result).shared(Shared::Installing)
            }
            Fact::Moved { .. } => offer(Stage::Incident, Rank::Result),
            _ if Tampered::of(trace, event, before).is_some() => {
                offer(Stage::Incident, Rank::Result)
            }
            _ if is_busy => return None,
            Fact::Answered { .. } => offer(Stage::Answer, Rank::Result),
            Fact::Compacted { .. } => {
                offer(Stage::Incident, Rank::Detail).shared(Shared::Compacting)
            }
            Fact::Appended {
                entries: [entry],
                leads: true,
                ..
            } if matches!(Subject::of_entry(entry), Subject::Revoke(_)) => {
                offer(Stage::Request, Rank::Result)
            }
            _ if matches!(event.kind, EventKind::Stream { .. })
                && !matches!(describe(event), Caption::Routine(_)) =>
            {
                offer(Stage::Answer, Rank::Result)
            }
            _ => return None,
        })
    }
}
