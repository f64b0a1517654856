//! The lines in a story.

use glassraft_base::kubernetes::printed;
use glassraft_explanation::narration::Subject;
use glassraft_explanation::stop::{ReadResult, ReadStep};
use glassraft_explanation::story::{Ahead, Line, StoryEvent, Topic};
use glassraft_world::SystemKind;

use crate::cluster::captions::milestones;
use crate::cluster::kubernetes::condition;
use crate::cluster::rules::entries;
use crate::shared::names::{key, named, value};
use crate::texts::{self, Phrase, Piece, Voice, list, panel, phrase, story_lines as story};

pub fn heading(topic: &Topic) -> Phrase {
    match topic {
        Topic::Write(_, Some(_)) => texts::kubernetes::what_kubectl_did().into(),
        Topic::Write(subject, None) if subject.value().is_some() => story::write(named(subject)),
        Topic::Write(Subject::Delete(of), _) => story::deletion(key(of)),
        Topic::Write(..) => story::change().into(),
        Topic::Election => story::election().into(),
        Topic::Read(of) => story::read(key(of)),
        Topic::Recovery(node) => story::recovery(*node),
        Topic::Members(_) => story::members().into(),
    }
}

pub fn line(voice: Voice, system: SystemKind, topic: &Topic, line: &Line) -> Phrase {
    let nodes = list(line.nodes.iter().copied());
    let count = line.nodes.len();
    let (subject, kubectl) = match topic {
        Topic::Write(subject, command) => (Some(subject), command.as_deref()),
        Topic::Members(subject) => (Some(subject), None),
        Topic::Election | Topic::Read(_) | Topic::Recovery(_) => (None, None),
    };
    let entry = subject.map(named).unwrap_or_default();
    let prints = |text: &str| story::printed(Piece::Strong(text.to_owned()));
    match line.story_event {
        StoryEvent::Asked => match subject {
            Some(Subject::Object(object)) => condition(object, line.nodes[0]),
            None => story::asked_to_read(voice, nodes),
            _ => story::asked(voice, nodes),
        },
        StoryEvent::Forwarded => story::forwarded(voice, nodes),
        StoryEvent::Appended(index) if subject.is_none() => {
            phrase!(story::ReadAppended, nodes, index)
        }
        StoryEvent::Appended(index) => phrase!(story::Appended, voice, nodes, entry, index),
        StoryEvent::Retried(index) => phrase!(story::Retried, voice, nodes, index),
        StoryEvent::Stored => phrase!(story::Stored, nodes, count),
        StoryEvent::Acknowledged => phrase!(story::Acknowledged, voice, nodes, count),
        StoryEvent::Decided => story::decided(voice, nodes),
        StoryEvent::DecidedByDisk => story::decided_by_disk(voice, nodes),
        StoryEvent::Committed => story::committed(voice, nodes),
        StoryEvent::CommittedWith(term) => phrase!(story::CommittedWith, voice, nodes, term),
        StoryEvent::Applied => phrase!(story::Applied, voice, nodes, count),
        StoryEvent::AppliedAndResponded => story::applied_and_responded(voice, nodes),
        StoryEvent::Learned => phrase!(story::Learned, voice, nodes, count),
        StoryEvent::Refused => phrase!(story::Refused, nodes, count),
        StoryEvent::ExecutedFirst | StoryEvent::Executed => phrase!(story::Executed, nodes, count),
        StoryEvent::Responded => kubectl
            .and_then(printed)
            .map_or_else(|| story::responded(voice).into(), prints),
        StoryEvent::Failed(ref error) | StoryEvent::Unanswered(ref error) if kubectl.is_some() => {
            prints(error)
        }
        StoryEvent::Failed(_) => story::failed(voice).into(),
        StoryEvent::Unanswered(_) => story::unanswered(voice).into(),
        StoryEvent::Crashed => story::crashed(nodes),
        StoryEvent::Lost => story::lost(nodes),
        StoryEvent::CutOff(leader) => phrase!(story::CutOff, leader, nodes),
        StoryEvent::Reconnected(leader) => phrase!(story::Reconnected, leader, nodes),
        StoryEvent::Healed => story::healed().into(),
        StoryEvent::SteppedDown => phrase!(story::SteppedDown, nodes, count),
        StoryEvent::Succeeded { has_entry: true } => story::succeeded_with(voice, nodes),
        StoryEvent::Succeeded { .. } => story::succeeded_without(voice, nodes),
        StoryEvent::Overwritten => phrase!(story::Overwritten, nodes, count),
        StoryEvent::Superseded => story::superseded(voice, nodes),
        StoryEvent::Replaced => phrase!(story::Replaced, nodes, count),
        StoryEvent::TimedOut => story::timed_out(nodes),
        StoryEvent::Polled => phrase!(story::Polled, nodes, count),
        StoryEvent::Stood(Some(term)) => phrase!(story::StoodFor, voice, nodes, term),
        StoryEvent::Stood(None) => phrase!(story::Stood, nodes, count),
        StoryEvent::Reached(reached) => milestones::sentence(line.nodes[0], reached),
        StoryEvent::Voted(candidate) => phrase!(story::Voted, nodes, count, candidate),
        StoryEvent::Denied(candidate) => phrase!(story::Denied, nodes, count, candidate),
        StoryEvent::Counted(candidate) => phrase!(story::Counted, nodes, count, candidate),
        StoryEvent::Elected(candidate) => phrase!(story::Elected, nodes, candidate),
        StoryEvent::Won if system == SystemKind::Redis => story::promoted(nodes),
        StoryEvent::Won => story::won(voice, nodes),
        StoryEvent::Followed(leader) => phrase!(story::Followed, nodes, count, leader),
        StoryEvent::Ignored(candidate) => phrase!(story::Ignored, nodes, candidate),
        StoryEvent::Split(term) => story::split(voice, term),
        StoryEvent::Redirected(leader) => story::redirected(leader),
        StoryEvent::Moved(node) => story::moved(node),
        StoryEvent::Read(ref step) => read(voice, step, nodes),
        StoryEvent::Confirmed => story::confirmed(voice, nodes),
        StoryEvent::Convinced => story::convinced(nodes),
        StoryEvent::Found(ref reading) => found(voice, reading),
        StoryEvent::Restarted(0) => story::started_empty(voice, nodes),
        StoryEvent::Restarted(index) => phrase!(story::Restarted, voice, nodes, index),
        StoryEvent::Lagged => story::lagged(voice).into(),
        StoryEvent::Rejected(index) => phrase!(story::Rejected, voice, nodes, index),
        StoryEvent::BackedUp(index) => phrase!(story::BackedUp, voice, nodes, index),
        StoryEvent::Truncated(index) => phrase!(story::Truncated, voice, nodes, index),
        StoryEvent::Received(ref indexes) => {
            phrase!(story::Received, nodes, entries = entries(indexes))
        }
        StoryEvent::AppliedUpTo(index) => phrase!(story::AppliedUpTo, voice, nodes, index),
        StoryEvent::CaughtUp if system == SystemKind::Redis => texts::redis::caught_up(nodes),
        StoryEvent::CaughtUp => story::caught_up(voice, nodes),
        StoryEvent::Configured(Some(of)) => {
            phrase!(story::Configured, nodes, needed = of / 2 + 1, of)
        }
        StoryEvent::Configured(None) => story::joint(nodes),
        StoryEvent::Removed => story::removed(nodes),
    }
}

fn read(voice: Voice, step: &ReadStep, nodes: Phrase) -> Phrase {
    match *step {
        ReadStep::Local => story::read_locally(nodes),
        ReadStep::Asks(leader) => phrase!(story::AskedForIndex, voice, nodes, leader),
        ReadStep::AwaitsCommit => story::awaited_commit(voice, nodes),
        ReadStep::Checks(_) | ReadStep::Logged => story::checked(nodes),
        ReadStep::Confirmed { from, .. } => story::confirmed(voice, from),
        ReadStep::Grants(_, index) => phrase!(story::GrantedIndex, voice, nodes, index),
        ReadStep::Receives { index, waits: true } => {
            phrase!(story::AwaitedIndex, voice, nodes, index)
        }
        ReadStep::Receives { index, .. } => phrase!(story::HadIndex, voice, nodes, index),
    }
}

fn found(voice: Voice, reading: &ReadResult) -> Phrase {
    let result = reading
        .value
        .as_deref()
        .map_or_else(|| texts::views::no_such_key().into(), value);
    if reading.newer.is_some() {
        story::found_stale(voice, result)
    } else {
        story::found(voice, result)
    }
}

pub fn ahead(voice: Voice, step: Ahead) -> &'static str {
    match step {
        Ahead::Response => story::ahead_response(voice),
        Ahead::Storing => story::ahead_storing(voice),
        Ahead::Majority => story::ahead_majority(voice),
        Ahead::Fate => story::ahead_fate(voice),
        Ahead::Applying => story::ahead_applying(voice),
        Ahead::Learning => story::ahead_learning(voice),
        Ahead::Timeout => story::ahead_timeout(voice),
        Ahead::Votes => story::ahead_votes(voice),
        Ahead::Overwriting => story::ahead_overwriting(),
        Ahead::Confirmation => story::ahead_confirmation(voice),
        Ahead::Result => story::ahead_result(voice),
        Ahead::Contact => story::ahead_contact(voice),
        Ahead::CatchingUp => story::ahead_catching_up(voice),
    }
}

/// Two sentences that say what the first screen shows.
pub fn welcome(system: SystemKind, nodes: u8) -> Phrase {
    let shown = match system {
        SystemKind::Maelstrom => return panel::welcome_program().into(),
        SystemKind::Raft => panel::welcome_paper(nodes),
        _ => phrase!(panel::Welcome, nodes, system = system.name()),
    };
    shown.then(match (system, nodes) {
        (_, 1) => panel::welcome_one(),
        (SystemKind::Redis, _) => panel::welcome_redis(),
        (SystemKind::ZooKeeper, _) => panel::welcome_zab(),
        _ => panel::welcome_raft(),
    })
}
