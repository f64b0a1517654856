//! The lines in the story of a write or an election.

use glassraft_core::kubernetes::printed;
use glassraft_core::narration::Subject;
use glassraft_core::world::SystemKind;
use glassraft_explanation::story::{Ahead, Deed, Line, Topic};

use crate::kubernetes::condition;
use crate::shared::named;
use crate::texts::{self, Phrase, Piece, list, phrase, write_story as story};

pub fn heading(topic: &Topic) -> Phrase {
    match topic {
        Topic::Write(_, Some(_)) => texts::kubernetes::what_kubectl_did().into(),
        Topic::Write(subject, None) if subject.value().is_some() => {
            texts::panel::spreads(named(subject))
        }
        Topic::Write(..) => story::change().into(),
        Topic::Election => story::election().into(),
    }
}

pub fn line(system: SystemKind, topic: &Topic, line: &Line) -> Phrase {
    let (nodes, count) = (list(line.nodes.iter().copied()), line.nodes.len());
    let (subject, kubectl) = match topic {
        Topic::Write(subject, command) => (Some(subject), command.as_deref()),
        Topic::Election => (None, None),
    };
    let entry = subject.map(named).unwrap_or_default();
    let prints = |text: &str| story::printed(Piece::Strong(text.to_owned()));
    match line.deed {
        Deed::Asked => match subject {
            Some(Subject::Object(object)) => condition(object, line.nodes[0]),
            _ => story::asked(nodes),
        },
        Deed::Forwarded => story::forwarded(nodes),
        Deed::Appended(index) => phrase!(story::Appended, nodes, entry, index),
        Deed::Retried(index) => phrase!(story::Retried, nodes, index),
        Deed::Stored => phrase!(story::Stored, nodes, count),
        Deed::Acknowledged => phrase!(story::Acknowledged, nodes, count),
        Deed::Decided => story::decided(nodes),
        Deed::DecidedByDisk => story::decided_by_disk(nodes),
        Deed::Committed => story::committed(nodes),
        Deed::CommittedWith(term) => phrase!(story::CommittedWith, nodes, term),
        Deed::Applied => phrase!(story::Applied, nodes, count),
        Deed::AppliedAndResponded => story::applied_and_responded(nodes),
        Deed::Learned => phrase!(story::Learned, nodes, count),
        Deed::Refused => phrase!(story::Refused, nodes, count),
        Deed::Executed => phrase!(story::Executed, nodes, count),
        Deed::Responded => kubectl
            .and_then(printed)
            .map_or_else(|| story::responded().into(), prints),
        Deed::Failed(ref error) if kubectl.is_some() => prints(error),
        Deed::Failed(_) => story::failed().into(),
        Deed::Crashed => story::crashed(nodes),
        Deed::Lost => story::lost(nodes),
        Deed::CutOff(leader) => phrase!(story::CutOff, leader, nodes),
        Deed::Reconnected(leader) => phrase!(story::Reconnected, leader, nodes),
        Deed::Healed => story::healed().into(),
        Deed::SteppedDown => phrase!(story::SteppedDown, nodes, count),
        Deed::Succeeded { has_entry: true } => story::succeeded_with(nodes),
        Deed::Succeeded { .. } => story::succeeded_without(nodes),
        Deed::Overwritten => phrase!(story::Overwritten, nodes, count),
        Deed::Superseded => story::superseded(nodes),
        Deed::Replaced => phrase!(story::Replaced, nodes, count),
        Deed::Polled => phrase!(story::Polled, nodes, count),
        Deed::Stood(Some(term)) => phrase!(story::StoodFor, nodes, term),
        Deed::Stood(None) => phrase!(story::Stood, nodes, count),
        Deed::Voted(_) if system == SystemKind::Redis => phrase!(story::Sentinels, nodes, count),
        Deed::Voted(candidate) => phrase!(story::Voted, nodes, count, candidate),
        Deed::Denied(candidate) => phrase!(story::Denied, nodes, count, candidate),
        Deed::Counted(candidate) => phrase!(story::Counted, nodes, count, candidate),
        Deed::Elected(candidate) => phrase!(story::Elected, nodes, candidate),
        Deed::Won if system == SystemKind::Redis => story::promoted(nodes),
        Deed::Won => story::won(nodes),
        Deed::Followed(leader) => phrase!(story::Followed, nodes, count, leader),
    }
}

pub fn ahead(step: Ahead) -> &'static str {
    match step {
        Ahead::Response => story::ahead_response(),
        Ahead::Storing => story::ahead_storing(),
        Ahead::Majority => story::ahead_majority(),
        Ahead::Fate => story::ahead_fate(),
        Ahead::Applying => story::ahead_applying(),
        Ahead::Learning => story::ahead_learning(),
        Ahead::Timeout => story::ahead_timeout(),
        Ahead::Votes => story::ahead_votes(),
    }
}

/// What a cluster of this system and size does.
pub fn welcome(system: SystemKind, nodes: u8) -> &'static str {
    match (system, nodes) {
        (SystemKind::Maelstrom, _) => story::welcome_program(),
        (_, 1) => story::welcome_one(),
        (_, 2) => story::welcome_two(),
        (SystemKind::Redis, _) => story::welcome_redis(),
        _ => story::welcome(),
    }
}
