//! What a story still lacks.

use glassraft_base::NodeId;
use glassraft_world::{EventId, SystemKind};

use super::story_event::{Line, StoryEvent, Topic};
use crate::stop::ReadStep;

/// What has yet to happen if all goes well.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ahead {
    /// The request is in no log, and has no response.
    Response,
    /// A follower stores the entry.
    Storing,
    /// A majority acknowledges the entry.
    Majority,
    /// The entry has lost its leader, and may be committed or overwritten.
    Fate,
    /// The leader applies the entry.
    Applying,
    /// A follower learns of the commit.
    Learning,
    /// A node starts an election.
    Timeout,
    /// A candidate wins a majority.
    Votes,
    /// The nodes that have stored a lost entry replace it.
    Overwriting,
    /// A majority confirms the leader for a read.
    Confirmation,
    /// The client of a read receives a value or an error.
    Result,
    /// A recovering node hears from a leader.
    Contact,
    /// The recovering node gets what it lacks, and applies it.
    CatchingUp,
}

/// Whether every node that has sought votes has since gone back to following a leader.
pub(super) fn is_called_off(lines: &[Line]) -> bool {
    let follows = |node: &NodeId, since: EventId| {
        lines.iter().any(|line| {
            matches!(line.story_event, StoryEvent::Followed(_))
                && line.event > since
                && line.nodes.contains(node)
        })
    };
    let mut bids = lines
        .iter()
        .filter(|line| matches!(line.story_event, StoryEvent::Polled | StoryEvent::Stood(_)))
        .peekable();
    bids.peek().is_some() && bids.all(|bid| bid.nodes.iter().all(|node| follows(node, bid.event)))
}

fn lacks(lines: &[Line], is_wanted: impl Fn(&StoryEvent) -> bool) -> bool {
    !lines.iter().any(|line| is_wanted(&line.story_event))
}

/// What has yet to happen in a story; empty once it has ended.
pub(super) fn ahead(
    system: SystemKind,
    topic: &Topic,
    lines: &[Line],
    has_followers: bool,
) -> Vec<Ahead> {
    let has_quorums = system.has_raft_log() || system == SystemKind::ZooKeeper;
    let is_open = lacks(lines, StoryEvent::is_decision);
    let steps = match topic {
        _ if !has_quorums => Vec::new(),
        Topic::Election => {
            let last = lines.iter().rfind(|line| {
                matches!(
                    line.story_event,
                    StoryEvent::Stood(_) | StoryEvent::Polled | StoryEvent::Split(_)
                )
            });
            let is_quiet = last.is_none_or(|line| matches!(line.story_event, StoryEvent::Split(_)));
            vec![
                (Ahead::Timeout, is_open && is_quiet && system.has_raft_log()),
                (Ahead::Votes, is_open && !is_called_off(lines)),
            ]
        }
        Topic::Read(_)
            if lacks(lines, |story_event| {
                matches!(
                    story_event,
                    StoryEvent::Found(_)
                        | StoryEvent::Failed(_)
                        | StoryEvent::Unanswered(_)
                        | StoryEvent::Responded
                )
            }) =>
        {
            let is_unconfirmed = lacks(lines, |story_event| {
                matches!(
                    story_event,
                    StoryEvent::Convinced
                        | StoryEvent::Committed
                        | StoryEvent::Read(ReadStep::Grants(..))
                )
            });
            vec![
                (
                    Ahead::Confirmation,
                    is_unconfirmed && has_followers && !system.is_alternative(),
                ),
                (Ahead::Result, true),
            ]
        }
        Topic::Recovery(_)
            if lacks(lines, |story_event| {
                matches!(
                    story_event,
                    StoryEvent::CaughtUp | StoryEvent::Crashed | StoryEvent::Won
                )
            }) =>
        {
            vec![
                (
                    Ahead::Contact,
                    lacks(lines, |story_event| {
                        !matches!(
                            story_event,
                            StoryEvent::Restarted(_)
                                | StoryEvent::Lagged
                                | StoryEvent::Stood(_)
                                | StoryEvent::Voted(_)
                        )
                    }),
                ),
                (Ahead::CatchingUp, true),
            ]
        }
        Topic::Write(..) | Topic::Members(_)
            if lacks(lines, |story_event| {
                matches!(story_event, StoryEvent::Superseded | StoryEvent::Refused)
            }) =>
        {
            of_entry(lines, has_followers)
        }
        Topic::Write(..) => vec![(Ahead::Overwriting, is_open && is_being_overwritten(lines))],
        _ => Vec::new(),
    };
    steps
        .into_iter()
        .filter_map(|(step, is_ahead)| is_ahead.then_some(step))
        .collect()
}

fn of_entry(lines: &[Line], has_followers: bool) -> Vec<(Ahead, bool)> {
    let Some(appended) = lines
        .iter()
        .find(|line| matches!(line.story_event, StoryEvent::Appended(_)))
    else {
        return vec![(
            Ahead::Response,
            lacks(lines, |story_event| {
                matches!(
                    story_event,
                    StoryEvent::Responded | StoryEvent::Failed(_) | StoryEvent::Unanswered(_)
                )
            }),
        )];
    };
    let is_open = lacks(lines, StoryEvent::is_decision);
    let mut since = lines.iter().filter(|line| line.event > appended.event);
    let is_orphaned = since.any(|line| match line.story_event {
        StoryEvent::Crashed | StoryEvent::Lost | StoryEvent::SteppedDown => {
            line.nodes == appended.nodes
        }
        StoryEvent::Succeeded { .. } => true,
        _ => false,
    });
    if is_open && is_orphaned {
        return vec![(Ahead::Fate, true)];
    }
    let is_stored = lines
        .iter()
        .any(|line| line.story_event == StoryEvent::Stored && line.nodes != appended.nodes);
    vec![
        (Ahead::Storing, is_open && has_followers && !is_stored),
        (Ahead::Majority, is_open),
        (
            Ahead::Applying,
            !is_orphaned
                && lacks(lines, |story_event| {
                    matches!(
                        story_event,
                        StoryEvent::Applied | StoryEvent::AppliedAndResponded | StoryEvent::Removed
                    )
                }),
        ),
        (
            Ahead::Learning,
            has_followers && lacks(lines, |story_event| *story_event == StoryEvent::Learned),
        ),
    ]
}

/// Whether the network has healed, and a node still has the entry on its disk.
fn is_being_overwritten(lines: &[Line]) -> bool {
    let is_rid = |node: &NodeId| {
        lines.iter().any(|line| {
            matches!(
                line.story_event,
                StoryEvent::Overwritten | StoryEvent::Replaced | StoryEvent::Crashed
            ) && line.nodes.contains(node)
        })
    };
    let mut holders = lines
        .iter()
        .filter(|line| line.story_event == StoryEvent::Stored)
        .flat_map(|line| &line.nodes);
    !lacks(lines, |story_event| *story_event == StoryEvent::Healed) && !holders.all(is_rid)
}
