//! The lines in a story.

use glassraft_base::kubernetes::printed;
use glassraft_explanation::narration::Subject;
use glassraft_explanation::stop::{ReadStep, Reading};
use glassraft_explanation::story::{Ahead, Deed, Line, Topic};
use glassraft_world::SystemKind;

use crate::kubernetes::condition;
use crate::raft::entries;
use crate::shared::{key, named, value};
use crate::texts::{self, Phrase, Piece, list, phrase, write_story as story};

pub fn heading(topic: &Topic) -> Phrase {
    match topic {
        Topic::Write(_, Some(_)) => texts::kubernetes::what_kubectl_did().into(),
        Topic::Write(subject, None) if subject.value().is_some() => {
            texts::panel::spreads(named(subject))
        }
        Topic::Write(..) => story::change().into(),
        Topic::Election => story::election().into(),
        Topic::Read(of) => story::read(key(of)),
        Topic::Recovery(node) => story::recovery(*node),
        Topic::Members(_) => story::members().into(),
    }
}

pub fn line(system: SystemKind, topic: &Topic, line: &Line) -> Phrase {
    let (nodes, count) = (list(line.nodes.iter().copied()), line.nodes.len());
    let (subject, kubectl) = match topic {
        Topic::Write(subject, command) => (Some(subject), command.as_deref()),
        Topic::Members(subject) => (Some(subject), None),
        Topic::Election | Topic::Read(_) | Topic::Recovery(_) => (None, None),
    };
    let entry = subject.map(named).unwrap_or_default();
    let prints = |text: &str| story::printed(Piece::Strong(text.to_owned()));
    match line.deed {
        Deed::Asked => match subject {
            Some(Subject::Object(object)) => condition(object, line.nodes[0]),
            None => story::asked_to_read(nodes),
            _ => story::asked(nodes),
        },
        Deed::Forwarded => story::forwarded(nodes),
        Deed::Appended(index) if subject.is_none() => phrase!(story::ReadAppended, nodes, index),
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
        Deed::Ignored(candidate) => phrase!(story::Ignored, nodes, candidate),
        Deed::Split(term) => story::split(term),
        Deed::Redirected(leader) => story::redirected(leader),
        Deed::Read(ref step) => read(step, nodes),
        Deed::Confirmed => story::confirmed(nodes),
        Deed::Convinced => story::convinced(nodes),
        Deed::Found(ref reading) => found(reading),
        Deed::Restarted(0) => story::started_empty(nodes),
        Deed::Restarted(index) => phrase!(story::Restarted, nodes, index),
        Deed::Lagged => story::lagged().into(),
        Deed::Rejected(index) => phrase!(story::Rejected, nodes, index),
        Deed::BackedUp(index) => phrase!(story::BackedUp, nodes, index),
        Deed::Truncated(index) => phrase!(story::Truncated, nodes, index),
        Deed::Received(ref indexes) => phrase!(story::Received, nodes, entries = entries(indexes)),
        Deed::AppliedUpTo(index) => phrase!(story::AppliedUpTo, nodes, index),
        Deed::CaughtUp => story::caught_up(nodes),
        Deed::Configured(Some(of)) => phrase!(story::Configured, nodes, needed = of / 2 + 1, of),
        Deed::Configured(None) => story::joint(nodes),
        Deed::Removed => story::removed(nodes),
    }
}

fn read(step: &ReadStep, nodes: Phrase) -> Phrase {
    match *step {
        ReadStep::Local => story::read_locally(nodes),
        ReadStep::Asks(leader) => phrase!(story::AskedForIndex, nodes, leader),
        ReadStep::AwaitsCommit => story::awaited_commit(nodes),
        ReadStep::Checks(_) | ReadStep::Logged => story::checked(nodes),
        ReadStep::Confirmed { from, .. } => story::confirmed(from),
        ReadStep::Grants(_, index) => phrase!(story::GrantedIndex, nodes, index),
        ReadStep::Receives { index, waits: true } => phrase!(story::AwaitedIndex, nodes, index),
        ReadStep::Receives { index, .. } => phrase!(story::HadIndex, nodes, index),
    }
}

fn found(reading: &Reading) -> Phrase {
    let result = reading
        .value
        .as_deref()
        .map_or_else(|| texts::views::no_such_key().into(), value);
    if reading.newer.is_some() {
        story::found_stale(result)
    } else {
        story::found(result)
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
        Ahead::Overwriting => story::ahead_overwriting(),
        Ahead::Confirmation => story::ahead_confirmation(),
        Ahead::Result => story::ahead_result(),
        Ahead::Contact => story::ahead_contact(),
        Ahead::CatchingUp => story::ahead_catching_up(),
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
