//! The stages through which stories pass. They name the phases in the panel.

use super::remaining_steps::Ahead;
use super::story_event::{StoryEvent, Topic};
use crate::stop::ReadStep;
use glassraft_world::Milestone;

/// The part that a phase plays in its story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    /// A client's request reaches the cluster.
    Request,
    /// The leader sends an entry to its followers.
    Copies,
    /// The leader counts acknowledgements.
    Majority,
    /// The leader makes sure that it still leads before it answers a read.
    Confirmation,
    /// The client receives OK, a value or an error.
    Answer,
    /// The followers apply an entry.
    Catalogs,
    /// A new configuration takes effect.
    Members,
    /// A node goes down.
    Crash,
    /// The followers wait for their election timeouts.
    Timers,
    /// Sentinels or gossip find out whether a node is alive.
    Detection,
    /// A node asks for votes.
    Candidate,
    /// The voters answer a candidate.
    Votes,
    /// A candidate becomes the leader.
    Winner,
    /// A node starts from its disk.
    Restart,
    /// A node's log is brought into line with the leader's.
    Repair,
    /// Something else changes the course of a story, such as a partition or a leader that steps down.
    Incident,
    /// Nothing is under way.
    Rest,
}

impl Stage {
    /// Whether the stage is a part of an election.
    #[must_use]
    pub fn is_of_election(self) -> bool {
        matches!(
            self,
            Self::Timers | Self::Detection | Self::Candidate | Self::Votes | Self::Winner
        )
    }

    pub(super) fn of(topic: &Topic, event: &StoryEvent) -> Self {
        use StoryEvent as E;
        match event {
            E::Asked
            | E::ExecutedFirst
            | E::Forwarded
            | E::Redirected(_)
            | E::Moved(_)
            | E::Appended(_)
            | E::Retried(_) => Self::Request,
            E::Reached(milestone) => Self::of_milestone(*milestone),
            E::Stored => Self::Copies,
            E::Acknowledged
            | E::Decided
            | E::DecidedByDisk
            | E::Committed
            | E::CommittedWith(_) => Self::Majority,
            E::Read(ReadStep::Local)
            | E::AppliedAndResponded
            | E::Responded
            | E::Failed(_)
            | E::Unanswered(_)
            | E::Found(_) => Self::Answer,
            E::Read(_) | E::Confirmed | E::Convinced => Self::Confirmation,
            E::Applied
            | E::Learned
            | E::Refused
            | E::Executed
            | E::AppliedUpTo(_)
            | E::CaughtUp => Self::Catalogs,
            E::Configured(_) | E::Removed => Self::Members,
            E::Crashed | E::Lost => Self::Crash,
            E::TimedOut => Self::Timers,
            E::Polled | E::Stood(_) => Self::Candidate,
            E::Voted(_) | E::Denied(_) | E::Ignored(_) | E::Counted(_) | E::Split(_) => Self::Votes,
            E::Followed(_) if *topic == Topic::Election => Self::Winner,
            E::Elected(_) | E::Won | E::Succeeded { .. } => Self::Winner,
            E::Restarted(_) | E::Lagged => Self::Restart,
            E::Followed(_)
            | E::Rejected(_)
            | E::BackedUp(_)
            | E::Truncated(_)
            | E::Received(_)
            | E::Overwritten
            | E::Replaced => Self::Repair,
            E::CutOff(_) | E::Reconnected(_) | E::Healed | E::SteppedDown | E::Superseded => {
                Self::Incident
            }
        }
    }

    pub(super) fn of_milestone(milestone: Milestone) -> Self {
        use Milestone as M;
        match milestone {
            M::PrimarySuspected(_)
            | M::PrimaryConfirmedDown(_)
            | M::MemberFailed(_)
            | M::MemberReturned(_) => Self::Detection,
            M::StartedLooking | M::LeaderDisconnected(_) | M::LeaderTimedOut(_) => Self::Candidate,
            M::FailoverAuthorised
            | M::FailoverUnauthorised(_)
            | M::VotedForNewer(_)
            | M::VotedForHigher(_)
            | M::Chosen => Self::Votes,
            M::ReplicaSelected(_) | M::Promoted | M::Established(_) => Self::Winner,
            M::ServerRemoved(_) | M::ServerAdded(_) | M::ServerPromoted(_) => Self::Members,
            M::StartedAsPrimary(_) => Self::Restart,
            M::NoSuitableReplica | M::Tilted | M::FollowersLost => Self::Incident,
            M::Demoted(_)
            | M::PartiallyResynchronised(_)
            | M::FullCopyNeeded(_)
            | M::FullCopySent(_)
            | M::FullyResynchronised(_)
            | M::Joined(_)
            | M::ReceivedDiff(_)
            | M::Truncated(_)
            | M::ReceivedSnapshot(_) => Self::Repair,
        }
    }

    pub(super) fn of_ahead(step: Ahead) -> Self {
        match step {
            Ahead::Response => Self::Request,
            Ahead::Storing => Self::Copies,
            Ahead::Majority => Self::Majority,
            Ahead::Confirmation => Self::Confirmation,
            Ahead::Applying | Ahead::Result => Self::Answer,
            Ahead::Learning | Ahead::CatchingUp => Self::Catalogs,
            Ahead::Timeout => Self::Timers,
            Ahead::Votes => Self::Votes,
            Ahead::Fate => Self::Winner,
            Ahead::Overwriting | Ahead::Contact => Self::Repair,
        }
    }

    /// Whether earlier stages can occur again after this one.
    pub(super) fn starts_over(self) -> bool {
        matches!(
            self,
            Self::Crash | Self::Candidate | Self::Restart | Self::Incident
        )
    }
}
