//! The clause that follows "because".

use glassraft_base::text::shorten;
use glassraft_base::{NodeId, Wording, wording};

use super::arguments::shown;
use super::{obstacles, redis};
use crate::quorum::NoQuorum;
use crate::reason::{Candidacy, ErrorCause, Reason, Unknown};
use crate::refusal::Refusal;
use crate::tally::Tally;

/// The maximum length of an error in a sentence.
const MAX_ERROR_CHARS: usize = 80;

impl Reason {
    /// The reason as a clause that can follow "because".
    #[must_use]
    #[expect(
        clippy::too_many_lines,
        reason = "it is a table with a row for each reason"
    )]
    pub fn clause(&self) -> Wording {
        match self {
            Self::Unknown(_) => wording!("something unknown is in the way"),
            Self::Obstacle(obstacle) => obstacles::clause(*obstacle),

            Self::Elected { candidacy, voters } => elected(*candidacy, voters),
            Self::NewestHistory => wording!(
                "it had the newest history in its quorum, and the highest server ID breaks a tie"
            ),
            Self::Redis(reason) => redis::clause(*reason),

            Self::NoQuorum(NoQuorum::TooFew(up)) => match up.count {
                0 => wording!("none of the voters is running"),
                1 => wording!(
                    "only 1 of the {of} voters is running, and a majority is {needed}",
                    of = up.of,
                    needed = up.majority()
                ),
                count => wording!(
                    "only {count} of the {of} voters are running, and a majority is {needed}",
                    count = count,
                    of = up.of,
                    needed = up.majority()
                ),
            },
            Self::NoQuorum(NoQuorum::Divided) => {
                wording!("no node reaches a majority of the voters")
            }
            Self::OutdatedLogs(nodes) => match nodes[..] {
                [node] => wording!(
                    "only {node} reaches a majority, and its log is not up-to-date enough to win the votes",
                    node = node
                ),
                _ => wording!(
                    "only {nodes} reach a majority, and their logs are not up-to-date enough to win the votes",
                    nodes = &nodes[..]
                ),
            },
            Self::WithoutQuorum(leader, reached) => wording!(
                "the side of {leader} has only {count} of the {needed} voters that it needs",
                leader = *leader,
                count = reached.count,
                needed = reached.majority()
            ),
            Self::Deposed(leader, node) => wording!(
                "{leader} saw the higher term of {node}, and had to step down",
                leader = *leader,
                node = *node
            ),
            Self::Resigned(leader) => wording!(
                "{leader} had not heard from a majority, and stepped down (CheckQuorum)",
                leader = *leader
            ),
            Self::LeaseExpired(leader) => wording!(
                "{leader} had not heard from a majority before its lease ran out, and stepped down",
                leader = *leader
            ),
            Self::NoTimeoutYet => {
                wording!("the voters wait for an election timeout before one of them stands")
            }
            Self::TooFewVotes(node, votes) => wording!(
                "{node} has only {count} of the {needed} votes that it needs",
                node = *node,
                count = votes.count,
                needed = votes.majority()
            ),
            Self::TooFewPreVotes(node, votes) => wording!(
                "{node} has only {count} of the {needed} pre-votes that it needs to start an election",
                node = *node,
                count = votes.count,
                needed = votes.majority()
            ),
            Self::JointVotes(node) => wording!(
                "{node} needs a majority of both the old and the new voters",
                node = *node
            ),
            Self::SplitVote(term, nodes) => wording!(
                "{nodes} have split the votes of term {term}, so none of them can win it",
                nodes = &nodes[..],
                term = *term
            ),
            Self::SpentVotes {
                voters, absence, ..
            } => {
                let absent = obstacles::clause(*absence);
                match voters[..] {
                    [voter] => wording!(
                        "{absent} and has taken the vote of {voter} with it",
                        absent = absent,
                        voter = voter
                    ),
                    _ => wording!(
                        "{absent} and has taken the votes of {voters} with it",
                        absent = absent,
                        voters = &voters[..]
                    ),
                }
            }
            Self::OutdatedCandidate(node, voters) => wording!(
                "the log of the candidate {node} is less up-to-date than that of {voters}",
                node = *node,
                voters = &voters[..]
            ),
            Self::LeaderStillTrusted(node, voters) => match voters[..] {
                [voter] => wording!(
                    "{voter} had recently heard from a leader and so ignored {node} (CheckQuorum)",
                    voter = voter,
                    node = *node
                ),
                _ => wording!(
                    "{voters} had recently heard from a leader and so ignored {node} (CheckQuorum)",
                    voters = &voters[..],
                    node = *node
                ),
            },
            Self::LeaderStillHeard(node, voters) => wording!(
                "the leader's heartbeats still reach {voters}, and a node in that state ignores {node} (CheckQuorum)",
                voters = &voters[..],
                node = *node
            ),
            Self::TermWon(leader, term) => wording!(
                "{leader} has already won term {term}",
                leader = *leader,
                term = *term
            ),
            Self::VotesLost(node, voters) => wording!(
                "the messages that would have brought {node} the vote of {voters} were lost",
                node = *node,
                voters = &voters[..]
            ),
            Self::SameTimeouts => {
                wording!("all nodes have the same timeout, so they keep splitting the votes")
            }
            Self::SuccessorPending => wording!("a majority has yet to agree on a successor"),

            Self::NoElectionYet => wording!("no node is asking for its vote"),
            Self::OwnCandidacy => wording!("every candidate does so when it starts an election"),
            Self::AskedFirst(term) => wording!(
                "that was the first candidate of term {term} to ask with a log at least as up-to-date as its own",
                term = *term
            ),
            Self::OnlyPreVote(node) => wording!(
                "{node} has only asked for pre-votes, which bind no one",
                node = *node
            ),
            Self::Refusal(refusal) => refused(*refusal),
            Self::LogWasAhead => wording!("its own log was more up-to-date"),
            Self::LaterTerm(term) => {
                wording!("it had already moved on to term {term}", term = *term)
            }
            Self::Disregarded(node) => wording!(
                "it had recently heard from a leader, and so ignored {node}",
                node = *node
            ),
            Self::NotAVoter => wording!("it is not one of the candidate's voters"),
            Self::RequestUnderWay(node) => wording!(
                "the RequestVote of {node} has not reached it yet",
                node = *node
            ),
            Self::RequestLost(node) => wording!(
                "the RequestVote of {node} was lost on its way",
                node = *node
            ),
            Self::WasDown(node) => wording!(
                "it was down when the RequestVote of {node} arrived",
                node = *node
            ),
            Self::NotAsked(node) => wording!(
                "no RequestVote of {node} has reached it in that election",
                node = *node
            ),
            Self::VoteNotSynced => wording!("it crashed before its vote was on disk"),

            Self::NoHeartbeat(None) => wording!("no heartbeat has restarted it"),
            Self::NoHeartbeat(Some(obstacle)) => wording!(
                "no heartbeat can restart it while {reason}",
                reason = obstacles::clause(*obstacle)
            ),
            Self::SharedNode(_) => wording!("any two majorities share a node"),

            Self::Acknowledged(leader) => wording!(
                "{leader} learned that a majority had stored it",
                leader = *leader
            ),
            Self::CommittedWithLater(leader, index) => wording!(
                "{leader} committed entry {index} of a later term, and with it all earlier entries",
                leader = *leader,
                index = *index
            ),
            Self::AcknowledgedLongAgo => {
                wording!("a leader learned that a majority had stored it or a later entry")
            }

            Self::NoLeader(None) => wording!("there is no working leader at the moment"),
            Self::NoLeader(Some(inner)) => inner.clause(),
            Self::TooFewAcknowledgements(leader, acknowledged) => too_few(*leader, *acknowledged),
            Self::JointMajority {
                leader,
                acknowledged,
                of_old_voters: true,
            } => wording!(
                "{leader} also needs a majority of the old voters, and has only {count} of those {needed} acknowledgements",
                leader = *leader,
                count = acknowledged.count,
                needed = acknowledged.majority()
            ),
            Self::JointMajority {
                leader,
                acknowledged,
                ..
            } => wording!(
                "{leader} also needs a majority of the new voters, and has only {count} of those {needed} acknowledgements",
                leader = *leader,
                count = acknowledged.count,
                needed = acknowledged.majority()
            ),
            Self::AwaitsQuorum(leader) => wording!(
                "{leader} has no majority of acknowledgements for it yet",
                leader = *leader
            ),
            Self::EarlierTerm(leader, None) => wording!(
                "it is from an earlier term, and {leader} counts replicas only for entries of its own term (Figure 8)",
                leader = *leader
            ),
            Self::EarlierTerm(leader, Some(index)) => wording!(
                "it is from an earlier term, so {leader} first needs a majority for its own entry {index} (Figure 8)",
                leader = *leader,
                index = *index
            ),
            Self::LeaderLacksEntry(leader) => {
                wording!("the leader {leader} does not have it", leader = *leader)
            }
            Self::Overruled(term) => wording!(
                "a conflicting entry of term {term} is committed",
                term = *term
            ),
            Self::Overwritten(nodes) => wording!(
                "a later leader did not have it, and overwrote it at {nodes}",
                nodes = &nodes[..]
            ),
            Self::NotSynced(nodes) => wording!(
                "{nodes} crashed before the entry was on disk",
                nodes = &nodes[..]
            ),
            Self::Wiped(nodes) => wording!("you wiped the data of {nodes}", nodes = &nodes[..]),
            Self::NewCluster(nodes) => wording!(
                "a new cluster with a new log was started at {nodes}",
                nodes = &nodes[..]
            ),
            Self::LaterEpoch(epoch) => wording!(
                "a majority has adopted the history of epoch {epoch}, which lacks it",
                epoch = *epoch
            ),
            Self::Truncated(nodes) => wording!(
                "it was dropped at {nodes} for the history of a later leader",
                nodes = &nodes[..]
            ),

            Self::LastWrite(index) => wording!(
                "entry {index} is the last write of that key that has been applied",
                index = *index
            ),
            Self::ArrivedLast(_) => wording!(
                "that write reached the leader last, and every node applies the entries in the order of the log"
            ),
            Self::DeletedBy(index) => wording!("entry {index} has deleted it", index = *index),
            Self::NeverWritten => wording!("no committed entry writes it"),
            Self::Uncommitted(index, inner) => wording!(
                "entry {index} is not committed, since {reason}",
                index = *index,
                reason = inner.clause()
            ),
            Self::OldEntry(index, inner) => wording!(
                "the old entry {index} was not committed, since {reason}",
                index = *index,
                reason = inner.clause()
            ),
            Self::FromBackup => {
                wording!("that was its value in the backup from which the cluster was restored")
            }
            Self::EntryUnderWay(node, index) => wording!(
                "entry {index} has not reached {node} yet",
                node = *node,
                index = *index
            ),
            Self::CommitUnknown(node, index) => wording!(
                "the leader has not told {node} yet that entry {index} is committed",
                node = *node,
                index = *index
            ),
            Self::NotApplied(node, index) => wording!(
                "{node} has not applied entry {index} yet",
                node = *node,
                index = *index
            ),
            Self::NeedsSnapshot(leader) => wording!(
                "{leader} has compacted the missing entries, and has to send a snapshot instead",
                leader = *leader
            ),
            Self::NoMember(node) => {
                wording!("{node} is not in the leader's configuration", node = *node)
            }
            Self::CutOff(node, leader) => wording!(
                "{node} is cut off from the leader {leader}",
                node = *node,
                leader = *leader
            ),

            Self::LeaderUnknown(node) => {
                wording!("{node} has not heard from the leader yet", node = *node)
            }
            Self::Forwarding(leader) => {
                wording!("its request is on its way to {leader}", leader = *leader)
            }
            Self::ForwardLost => wording!(
                "its write was lost on the way to the leader, and etcd does not send a write again"
            ),
            Self::NotAppended(leader) => wording!(
                "the leader {leader} has not appended the request to its log",
                leader = *leader
            ),
            Self::LearnerRefuses(node) => wording!(
                "{node} is a learner, which does not serve such a request",
                node = *node
            ),
            Self::Reconnecting(node) => wording!(
                "{node} was down, and the client has not tried again yet",
                node = *node
            ),
            Self::Starting(node) => wording!(
                "{node} has just started, and does not serve clients yet",
                node = *node
            ),
            Self::AwaitsOwnCommit(leader) => wording!(
                "{leader} does not know what is committed until it has committed an entry of its own term",
                leader = *leader
            ),
            Self::Unconfirmable(leader, reached) => wording!(
                "{leader} must first confirm that it still leads, and its side has only {count} of the {needed} voters for that",
                leader = *leader,
                count = reached.count,
                needed = reached.majority()
            ),
            Self::Confirming(leader) => wording!(
                "a read needs {leader} to confirm with a majority that it still leads",
                leader = *leader
            ),
            Self::ResponseUnderWay => wording!("the response has not reached it yet"),
            Self::Queued(name) => wording!(
                "another client is ahead of it in the queue for {name}",
                name = shown(name)
            ),

            Self::EntryApplied(index) => wording!(
                "its request was committed as entry {index}, and then applied",
                index = *index
            ),
            Self::ComparisonFailed(index) => wording!(
                "its comparison did not hold when entry {index} was applied",
                index = *index
            ),
            Self::ConfirmedRead => {
                wording!("that was the committed state after a majority had confirmed the leader")
            }
            Self::PastRevision(revision) => wording!(
                "it asked for the state at revision {revision}",
                revision = revision.unsigned_abs()
            ),
            Self::LocalRead(node) => wording!(
                "{node} answered from its own catalog, without asking any other node",
                node = *node
            ),
            Self::NotServing(node) => wording!(
                "{node} had no leader, and without one, a server of ZooKeeper answers not even reads",
                node = *node
            ),
            Self::Handover(leader, node) => wording!(
                "{leader} was trying to hand over to {node}, and a leader drops all writes meanwhile",
                leader = *leader,
                node = *node
            ),
            Self::Refused(cause) => error_cause(*cause),
            Self::Error(error) => wording!(
                "its request failed with “{error}”",
                error = shorten(
                    error
                        .lines()
                        .next()
                        .unwrap_or_default()
                        .trim_end_matches('.'),
                    MAX_ERROR_CHARS
                )
            ),
            Self::CommittedTooLate(index) => wording!(
                "it gave up before entry {index} was committed",
                index = *index
            ),
            Self::GaveUp => wording!("it stopped waiting before a response arrived"),
        }
    }
}

fn error_cause(cause: ErrorCause) -> Wording {
    match cause {
        ErrorCause::FutureRevision => {
            wording!("it asked for a revision that the catalog has not reached yet")
        }
        ErrorCause::CompactedRevision => {
            wording!("it asked for a revision whose history has been compacted")
        }
        ErrorCause::NoSpace => wording!(
            "the database has exceeded its quota, and takes no writes until that alarm is disarmed"
        ),
        ErrorCause::NoLease => wording!("the lease that it named has ended, or has never existed"),
        ErrorCause::EmptyKey => wording!("its request named no key"),
        ErrorCause::NoPermission => wording!("its user has no role that allows the request"),
        ErrorCause::EndangeredQuorum => {
            wording!("etcd was not sure of a majority after that change of its members")
        }
    }
}

fn elected(candidacy: Candidacy, voters: &[NodeId]) -> Wording {
    match candidacy {
        _ if voters.is_empty() => wording!("its own vote was a majority"),
        Candidacy::TimedOutFirst => wording!(
            "it timed out first, and {voters} voted for it, which made a majority with its own vote",
            voters = voters
        ),
        Candidacy::FirstAfterFailure => wording!(
            "it timed out first after an election without a winner, and {voters} voted for it",
            voters = voters
        ),
        Candidacy::FastClock => wording!(
            "its fast clock made it time out first, and {voters} voted for it, which made a majority with its own vote",
            voters = voters
        ),
        Candidacy::HandedOver(node) => wording!(
            "{node} handed over to it, and {voters} voted for it, which made a majority with its own vote",
            node = node,
            voters = voters
        ),
        Candidacy::Other => wording!(
            "{voters} voted for it, which made a majority with its own vote",
            voters = voters
        ),
    }
}

fn refused(refusal: Refusal) -> Wording {
    match refusal {
        Refusal::Voted(node) => {
            wording!("it had already voted for {node} in that term", node = node)
        }
        Refusal::Follows(node) => wording!("it already followed {node} in that term", node = node),
        Refusal::LaterTerm { own, candidate } => wording!(
            "its own log is more up-to-date: it ends in term {own}, and the candidate's in term {candidate}",
            own = own,
            candidate = candidate
        ),
        Refusal::MoreEntries(_) => wording!(
            "its own log is more up-to-date: both end in the same term, but its own is longer"
        ),
    }
}

fn too_few(leader: NodeId, acknowledged: Tally) -> Wording {
    let needed = acknowledged.majority();
    match acknowledged.count {
        _ if needed == 1 => wording!("the only voter has not stored it yet"),
        0 => wording!(
            "{leader} has none of the {needed} acknowledgements that it needs",
            leader = leader,
            needed = needed
        ),
        count => wording!(
            "{leader} has only {count} of the {needed} acknowledgements that it needs",
            leader = leader,
            count = count,
            needed = needed
        ),
    }
}

/// Says that there is no reason to give, and why not.
pub(super) fn unknown(unknown: Unknown) -> Wording {
    match unknown {
        Unknown::ChangedRules => wording!(
            "Glassraft cannot tell why, because a rule has been changed and the usual reasons may not hold."
        ),
        Unknown::Program => wording!(
            "Glassraft cannot tell why, because it does not know the rules of this program."
        ),
        Unknown::NoConcept => wording!(
            "Glassraft cannot tell why, because this system has no such step, or does not show it."
        ),
        Unknown::BrokenAssumptions => wording!(
            "Glassraft cannot tell why, because data has been lost or changed in a way that Raft does not allow for."
        ),
        Unknown::Membership => wording!(
            "Glassraft cannot tell why, because the nodes disagree about the members, or too many have been removed."
        ),
        Unknown::NotRecorded => {
            wording!("Glassraft cannot tell why from the current state and the recent events.")
        }
    }
}
