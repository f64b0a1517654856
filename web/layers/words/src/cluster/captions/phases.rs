//! The captions and titles of phases.

use glassraft_explanation::narration::{Subject, Tally};
use glassraft_explanation::story::{Ballots, Content, Silence, Stage};
use glassraft_world::SystemKind;

use crate::cluster::captions::{keyed_writes, milestones};
use crate::shared::names;
use crate::texts::{
    Phrase, Voice, duration, list, phases, phrase, redis, stages, stops, zookeeper,
};

/// The caption of a phase that has words of its own. `names_keys` is whether a value needs its key beside it.
pub fn caption(
    voice: Voice,
    system: SystemKind,
    content: &Content,
    names_keys: bool,
) -> Option<Phrase> {
    let named = |subject: &Subject| {
        keyed_writes::writes(
            names::entry(voice, subject),
            names_keys.then(|| subject.clone()).as_slice(),
        )
    };
    Some(match content {
        Content::Stop | Content::Sentence | Content::Rest(_) => return None,
        Content::Request { leader, subject } => {
            phrase!(phases::Request, voice, leader, entry = named(subject))
        }
        Content::Copies { leader, subject } => match system {
            SystemKind::Redis => phrase!(redis::Copies, leader, entry = named(subject)),
            SystemKind::ZooKeeper => phrase!(zookeeper::Proposes, leader, entry = named(subject)),
            _ => phrase!(phases::Copies, voice, leader, entry = named(subject)),
        },
        Content::Acknowledgements { leader, quorum } => {
            let stored = Phrase::from(phases::acknowledge(voice));
            match *quorum {
                Some(Tally { count, of }) => stored.then(phrase!(phases::Needs, leader, count, of)),
                None => stored,
            }
        }
        Content::Success(subject) => phases::success(voice, named(subject)),
        Content::Catalogs(subject) if system == SystemKind::Redis => {
            redis::catalogs(named(subject))
        }
        Content::Catalogs(subject) => phases::catalogs(voice, named(subject)),
        Content::Timers {
            silence: Silence::CutOff,
            ..
        } => phases::cut_off(voice).into(),
        Content::Timers { silence, is_random } => {
            let cause = if *silence == Silence::Stopped {
                phases::no_heartbeats(voice)
            } else {
                phases::no_leader(voice)
            };
            Phrase::from(cause).then(if *is_random {
                phases::random_wait(voice)
            } else {
                phases::wait(voice)
            })
        }
        Content::Patience(wait_us) if system == SystemKind::Redis => {
            redis::patience(duration(*wait_us))
        }
        Content::Patience(wait_us) => zookeeper::patience(duration(*wait_us)),
        Content::Milestone(node, reached) => milestones::sentence(*node, *reached),
        Content::Rival { node, term } => phrase!(phases::Rival, voice, node, term),
        Content::Votes(ballots) => votes(voice, ballots),
    })
}

fn votes(voice: Voice, ballots: &Ballots) -> Phrase {
    let granted = ballots.granted.iter().map(|(candidate, voters)| {
        phrase!(
            phases::Vote,
            count = voters.len(),
            nodes = list(voters.iter().copied()),
            candidate
        )
    });
    let refused = ballots.refused.iter().map(|(candidate, voters)| {
        phrase!(
            phases::RefuseForLog,
            voice,
            count = voters.len(),
            nodes = list(voters.iter().copied()),
            candidate
        )
    });
    let latecomer = ballots
        .latecomer
        .map(|(node, term)| phrase!(phases::Rival, voice, node, term));
    let split = ballots
        .split
        .iter()
        .map(|candidates| stops::split_vote(list(candidates.iter().copied())));
    granted
        .chain(refused)
        .chain(latecomer)
        .chain(split)
        .reduce(Phrase::then)
        .unwrap_or_default()
}

/// The name of a phase in the panel.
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
