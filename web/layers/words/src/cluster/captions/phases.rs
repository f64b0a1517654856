//! The captions and titles of phases.
//!
//! A *phase* is a part of a story that has one caption. In a write, the leader receives the request and replicates the entry, the
//! followers acknowledge it, the client gets its response, and the followers apply the entry. In an election, the timers run out,
//! a node becomes a candidate, and the others vote. The core finds the phases, and this module chooses their texts.

use glassraft_base::{Micros, NodeId};
use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::story::{Ballots, Conflict, Content, Silence, Stage};
use glassraft_world::SystemKind;

use crate::cluster::captions::{keyed_writes, milestones};
use crate::shared::names;
use crate::texts::{
    Phrase, Voice, duration, list, phases, phrase, redis, stages, stops, zookeeper,
};

/// The caption of a phase, or `None` if the phase borrows the words of a stop or of the narrator.
///
/// `names_keys` says whether a value is shown with its key, as in `x=5`.
pub fn caption(
    voice: Voice,
    system: SystemKind,
    content: &Content,
    names_keys: bool,
) -> Option<Phrase> {
    let entry_name = |subject: &Subject| {
        keyed_writes::writes(
            names::entry(voice, subject),
            names_keys.then(|| subject.clone()).as_slice(),
        )
    };
    Some(match content {
        // The phases of a write.
        Content::Request { leader, subject } => {
            phrase!(phases::Request, voice, leader, entry = entry_name(subject))
        }
        Content::Copies { leader, subject } => {
            replication(voice, system, *leader, entry_name(subject))
        }
        Content::Acknowledgements { leader, quorum } => acknowledgements(voice, *leader, *quorum),
        Content::Success(subject) => phases::success(voice, entry_name(subject)),
        Content::Catalogs(subject) => followers_apply(voice, system, entry_name(subject)),
        Content::News(subject) => phases::news(entry_name(subject)),
        Content::Series => phases::series(voice).into(),

        // The steps of a repair.
        &Content::Conflict(Conflict {
            index,
            node,
            term,
            leader,
            leaders_term,
        }) => {
            phrase!(
                phases::Conflict,
                index,
                node,
                term,
                leader,
                other = leaders_term
            )
        }
        Content::Snapshot { leader, node } => phrase!(phases::Snapshot, leader, node),
        Content::TwoLeaders { old, new } => phrase!(phases::TwoLeaders, old, new),

        // The phases of an election.
        Content::Timers { silence, is_random } => election_timers(voice, *silence, *is_random),
        Content::Rival { node, term } => phrase!(phases::Rival, voice, node, term),
        Content::Votes { candidate, quorum } => votes(*candidate, *quorum),
        Content::Refusal { voter, candidate } => {
            phrase!(phases::RefuseForLog, voice, voter, candidate)
        }
        Content::Split(ballots) => split_vote(voice, ballots),
        Content::Retries => phases::retries(voice).into(),
        Content::StandsInVain(node) => phases::stands_in_vain(voice, *node),

        // The phases that only Redis, ZooKeeper and Consul have.
        Content::Patience(wait_us) => failure_detection(system, *wait_us),
        Content::Milestone(node, reached) => milestones::sentence(*node, *reached),

        Content::Stop | Content::Caption | Content::Rest(_) => return None,
    })
}

/// Says that the leader sends an entry to its followers.
fn replication(voice: Voice, system: SystemKind, leader: NodeId, entry: Phrase) -> Phrase {
    match system {
        SystemKind::Redis => phrase!(redis::Copies, leader, entry),
        SystemKind::ZooKeeper => phrase!(zookeeper::Proposes, leader, entry),
        _ => phrase!(phases::Copies, voice, leader, entry),
    }
}

/// Says that the followers acknowledge an entry, and how many copies the leader needs. During joint consensus, `quorum` is `None`.
fn acknowledgements(voice: Voice, leader: NodeId, quorum: Option<Tally>) -> Phrase {
    let stored = Phrase::from(phases::acknowledge(voice));
    match quorum {
        Some(Tally { count, of }) => stored.then(phrase!(phases::Needs, leader, count, of)),
        None => stored,
    }
}

/// Says that the followers apply an entry to their catalogs.
fn followers_apply(voice: Voice, system: SystemKind, entry: Phrase) -> Phrase {
    match system {
        SystemKind::Redis => redis::catalogs(entry),
        _ => phases::catalogs(voice, entry),
    }
}

/// Says why the followers receive no heartbeats, and that they wait for their election timeouts.
fn election_timers(voice: Voice, silence: Silence, is_random: bool) -> Phrase {
    let cause = match silence {
        Silence::Stopped => phases::no_heartbeats(voice),
        Silence::NoLeader => phases::no_leader(voice),
        Silence::CutOff => return phases::cut_off(voice).into(),
    };
    Phrase::from(cause).then(if is_random {
        phases::random_wait(voice)
    } else {
        phases::wait(voice)
    })
}

/// Says that the votes for a candidate are being cast, and how many it needs. During joint consensus, `quorum` is `None`.
fn votes(candidate: NodeId, quorum: Option<Tally>) -> Phrase {
    match quorum {
        Some(Tally { count, of }) => phrase!(phases::CollectsMajority, candidate, count, of),
        None => phases::collects(candidate),
    }
}

/// Says who has voted for each candidate, and that the vote is split.
fn split_vote(voice: Voice, ballots: &Ballots) -> Phrase {
    let with_votes = ballots
        .granted
        .iter()
        .filter(|(_, voters)| !voters.is_empty());
    let granted = with_votes.map(|(candidate, voters)| {
        phrase!(
            phases::Vote,
            count = voters.len(),
            nodes = list(voters.iter().copied()),
            candidate
        )
    });
    let latecomer = ballots
        .latecomer
        .map(|(node, term)| phrase!(phases::Rival, voice, node, term));
    granted
        .chain(latecomer)
        .chain([stops::split_vote(list(ballots.granted.keys().copied()))])
        .reduce(Phrase::then)
        .unwrap_or_default()
}

/// Says how long the sentinels of Redis or the followers of ZooKeeper wait for a silent leader.
fn failure_detection(system: SystemKind, wait_us: Micros) -> Phrase {
    match system {
        SystemKind::Redis => redis::patience(duration(wait_us)),
        _ => zookeeper::patience(duration(wait_us)),
    }
}

/// The name of a phase in the panel beside the picture.
pub fn title(stage: Stage) -> &'static str {
    match stage {
        Stage::Request => stages::request(),
        Stage::Copies => stages::copies(),
        Stage::Majority => stages::majority(),
        Stage::Confirmation => stages::confirmation(),
        Stage::Answer => stages::answer(),
        Stage::Catalogs => stages::catalogs(),
        Stage::Members => stages::members(),
        Stage::Crash => stages::crash(),
        Stage::Timers => stages::timers(),
        Stage::Detection => stages::detection(),
        Stage::Candidate => stages::candidate(),
        Stage::Votes => stages::votes(),
        Stage::Winner => stages::winner(),
        Stage::Restart => stages::restart(),
        Stage::Repair => stages::repair(),
        Stage::Incident => stages::incident(),
        Stage::Rest => stages::rest(),
    }
}
