//! What a node of Redis, ZooKeeper or Consul has decided, as the caption of a phase or a stop, and as a line in the panel.

use glassraft_base::NodeId;
use glassraft_world::Milestone;

use crate::texts::{Phrase, consul, duration, phrase, redis, zookeeper};

pub(crate) fn sentence(node: NodeId, milestone: Milestone) -> Phrase {
    use Milestone as M;
    match milestone {
        M::PrimarySuspected(primary) => phrase!(redis::Suspected, node, primary),
        M::PrimaryConfirmedDown(primary) => phrase!(redis::Confirmed, node, primary),
        M::FailoverAuthorised => redis::authorised(node),
        M::FailoverUnauthorised(pause_us) => {
            phrase!(redis::Unauthorised, node, time = duration(pause_us))
        }
        M::NoSuitableReplica => redis::no_replica(node),
        M::ReplicaSelected(replica) => phrase!(redis::Selected, node, replica),
        M::Tilted => redis::tilted(node),
        M::StartedAsPrimary(0) => redis::started_empty(node),
        M::StartedAsPrimary(_) => redis::started_saved(node),
        M::Promoted => redis::promoted(node),
        M::Demoted(primary) => phrase!(redis::Demoted, node, primary),
        M::PartiallyResynchronised(primary) => phrase!(redis::Continues, node, primary),
        M::FullCopyNeeded(replica) | M::FullCopySent(replica) => {
            phrase!(redis::NeedsAll, node, replica)
        }
        M::FullyResynchronised(primary) => phrase!(redis::Replaced, node, primary),
        M::StartedLooking => zookeeper::looks(node),
        M::LeaderDisconnected(leader) => phrase!(zookeeper::Disconnected, node, leader),
        M::LeaderTimedOut(leader) => phrase!(zookeeper::TimedOut, node, leader),
        M::FollowersLost => zookeeper::abandoned(node),
        M::VotedForNewer(candidate) => phrase!(zookeeper::Newer, node, candidate),
        M::VotedForHigher(candidate) => phrase!(zookeeper::Higher, node, candidate),
        M::Chosen => zookeeper::chosen(node),
        M::Joined(leader) => phrase!(zookeeper::Joins, node, leader),
        M::ReceivedDiff(leader) => phrase!(zookeeper::Diff, node, leader),
        M::Truncated(leader) => phrase!(zookeeper::Truncated, node, leader),
        M::ReceivedSnapshot(leader) => phrase!(zookeeper::Snapshot, node, leader),
        M::Established(epoch) => phrase!(zookeeper::Established, node, epoch),
        M::MemberFailed(member) => phrase!(consul::Failed, node, member),
        M::MemberReturned(member) => phrase!(consul::Returned, node, member),
        M::ServerRemoved(member) => phrase!(consul::Removes, node, member),
        M::ServerAdded(member) => phrase!(consul::Adds, node, member),
        M::ServerPromoted(member) => phrase!(consul::Promotes, node, member),
    }
}
