//! The few words that stand below each node.

use glassraft_base::{Wording, wording};

use super::arguments::time_left;
use super::obstacles;
use crate::answer::{NodeReason, Part};

impl NodeReason {
    /// What the node contributes, without its name.
    #[must_use]
    pub fn label(&self) -> Wording {
        match self.part {
            Part::Obstructed(obstacle) => obstacles::label(obstacle, self.node),
            Part::Wiped => wording!("down, disk wiped"),
            Part::Running => wording!("is running"),
            Part::Learner => wording!("learner, not counted"),
            Part::NoMember => wording!("is not a member"),
            Part::Leads => wording!("leads"),
            Part::OldLeader(_) => wording!("thinks it leads"),
            Part::Follows => wording!("follows"),
            Part::NoLeader => wording!("does not follow"),
            Part::VotedForItself | Part::StandsItself => wording!("voted for itself"),
            Part::VotedFor(node) | Part::VotedForRival(node) => {
                wording!("voted for {node}", node = node)
            }
            Part::GrantedPreVote => wording!("gave a pre-vote"),
            Part::VoteUnderWay => wording!("vote on its way"),
            Part::NotAskedYet => wording!("has not voted yet"),
            Part::MessageLost => wording!("message was lost"),
            Part::Refused => wording!("refused its vote"),
            Part::Ignored => wording!("ignored the request"),
            Part::LogAhead => wording!("log is ahead"),
            Part::LogBehind => wording!("log is behind"),
            Part::TrustsLeader(node) => wording!("still follows {node}", node = node),
            Part::LaterTerm(term) => wording!("is in term {term}", term = term),
            Part::OnItsDisk => wording!("on its disk"),
            Part::Acknowledged => wording!("acknowledged"),
            Part::Writing => wording!("writing to disk"),
            Part::AcknowledgementUnderWay => wording!("reply on its way"),
            Part::AwaitsEntry => wording!("not received yet"),
            Part::AwaitsSnapshot => wording!("needs a snapshot"),
            Part::LogDiffers => wording!("log differs"),
            Part::HasEntry => wording!("has the entry"),
            Part::LacksEntry => wording!("lacks the entry"),
            Part::OtherEntry => wording!("has another entry"),
            Part::DeletedEntry => wording!("lost the entry"),
            Part::KnowsCommit => wording!("has committed it"),
            Part::AwaitsCommitIndex => wording!("not told yet"),
            Part::Applied(index) => wording!("applied entry {index}", index = index),
            Part::InBothMajorities => wording!("in both majorities"),
            Part::HasRequest => wording!("has the request"),
            Part::Answered => wording!("answered"),
        }
    }

    /// When the node's election timer expires, if that matters.
    #[must_use]
    pub fn note(&self) -> Option<Wording> {
        let left = time_left(self.timeout_in_us?);
        Some(wording!("times out in {time}", time = left))
    }
}
