//! What can be asked about the futures of a moment.

use glassraft_base::{Micros, NodeId, RequestId, Role};
use glassraft_explanation::story::{Story, StoryEvent, Topic};
use glassraft_run::{Frame, NodeState, Run};
use glassraft_world::raft_log::{LogEntry, Subject};
use glassraft_world::{EventKind, NodeEvent, SystemKind};

/// A question that each future answers.
#[derive(Clone, Debug, PartialEq)]
pub enum FuturesQuestion {
    /// Whether a write survives if the leader crashes now.
    Survival(Box<Write>),
    /// Which node is elected next.
    Winner,
}

/// The state of a write at the moment of the question.
#[derive(Clone, Debug, PartialEq)]
pub struct Write {
    /// What is written.
    pub subject: Subject,
    /// The leader that is to crash, unless there is none already.
    pub leader: Option<NodeId>,
    /// The write's entry; `None` until a leader has appended it.
    pub entry: Option<LogEntry>,
    /// The client, if it is known to be waiting for the response.
    pub client: Option<RequestId>,
    pub(super) is_answered: bool,
    pub(super) is_committed: bool,
    pub(super) began_at: Micros,
}

impl FuturesQuestion {
    /// The questions that fit a frame of a run, and the story that is told there.
    #[must_use]
    pub fn offered(run: &Run, frame: &Frame, story: Option<&Story>) -> Vec<Self> {
        let is_raft = matches!(run.setup().system, SystemKind::Etcd | SystemKind::Raft);
        if !is_raft || !frame.raft_settings().timers() {
            return Vec::new();
        }
        let has = |role| frame.nodes.iter().any(|it| it.state == NodeState::Up(role));
        let is_electing = has(Role::Candidate)
            || has(Role::PreCandidate)
            || has(Role::Follower) && !has(Role::Leader);
        // The loser of an election is a candidate until it hears from the winner.
        let is_won = frame.leader().is_some_and(|leader| {
            leader.state == NodeState::Up(Role::Leader)
                && frame.nodes.iter().all(|it| it.term <= leader.term)
                && story.is_none_or(|it| it.topic != Topic::Election || it.ahead.is_empty())
        });
        let write = story.and_then(|told| Write::of(run, frame, told));
        let survival = write.map(|it| Self::Survival(Box::new(it)));
        let winner = (is_electing && !is_won).then_some(Self::Winner);
        survival.into_iter().chain(winner).collect()
    }

    /// The write that the question is about.
    #[must_use]
    pub fn write(&self) -> Option<&Write> {
        match self {
            Self::Survival(write) => Some(write),
            Self::Winner => None,
        }
    }
}

impl Write {
    /// The write that a story tells of; `None` if the story is about something else, or the write has come to nothing.
    fn of(run: &Run, frame: &Frame, story: &Story) -> Option<Self> {
        let Topic::Write(subject, _) = &story.topic else {
            return None;
        };
        let has =
            |fits: fn(&StoryEvent) -> bool| story.lines.iter().any(|line| fits(&line.story_event));
        let first = run.trace().get(story.start)?;
        let appended = story.lines.iter().find_map(|line| {
            match (&line.story_event, &run.trace().get(line.event)?.kind) {
                (
                    StoryEvent::Appended(index),
                    EventKind::Node {
                        node,
                        event: NodeEvent::Appended { entries },
                    },
                ) => Some((
                    *node,
                    entries.iter().find(|it| it.index() == *index)?.clone(),
                )),
                _ => None,
            }
        });
        let is_answered = has(|story_event| {
            matches!(
                story_event,
                StoryEvent::Responded | StoryEvent::AppliedAndResponded | StoryEvent::Failed(_)
            )
        });
        if has(|story_event| matches!(story_event, StoryEvent::Superseded | StoryEvent::Refused))
            || appended.is_none() && is_answered
        {
            return None;
        }
        let (author, entry) = appended.unzip();
        let is_committed = has(StoryEvent::is_decision);
        // If a partition has left two leaders, an open write depends on the one that has appended it.
        let own_leader = author
            .and_then(|node| frame.node(node))
            .filter(|node| !is_committed && node.role() == Some(Role::Leader));
        Some(Self {
            subject: subject.clone(),
            leader: own_leader.or(frame.leader()).map(|leader| leader.node),
            entry,
            client: match first.kind {
                EventKind::Requested { id, .. } | EventKind::Program { id, .. } if !is_answered => {
                    Some(id)
                }
                _ => None,
            },
            is_answered,
            is_committed,
            began_at: first.at,
        })
    }
}
