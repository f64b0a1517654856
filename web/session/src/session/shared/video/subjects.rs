//! The steps of a write, of an election, and of the last seconds.

use glassraft_base::Micros;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_run::Run;
use glassraft_share::Position;
use glassraft_world::{Action, EventId, SystemKind};

use crate::model::{StepName, VideoSubject};
use crate::session::cluster::time::pace::Pace;

use super::phases::wait_for_captions;
use super::sentences::{CaptionAt, last_told, told_between};
use super::shots::{MAX_MOVING, Shot, Video, motion};

/// How long a write or an election is followed, and how far back its beginning is searched. A client gives up after 5 s.
pub(crate) const AHEAD_US: Micros = 8_000_000;

/// The length of the last seconds, and their maximum number of steps.
const RECENT_US: Micros = 10_000_000;
const RECENT_STEPS: usize = 6;

/// How long a video stands still at a step, and at its end, in ms.
const STEP_MS: u32 = 800;
const END_MS: u32 = 2_000;

type Step = (Position, StepName);

/// The videos about a moment. The run has gone on for [`AHEAD_US`] since.
pub(crate) fn of_run(run: &Run, shown: Position) -> Vec<Video> {
    let pace = Pace::of(run.trace(), run.setup());
    let video = |subject, start: Position, mut steps: Vec<Step>| {
        steps.sort_by_key(|(moment, _)| moment.events);
        steps.dedup_by_key(|(moment, _)| *moment);
        let mut shots = Vec::new();
        if steps.first()?.0 != start {
            shots.push(held(start, None));
        }
        for (moment, name) in steps {
            if let Some(before) = shots.last().map(Shot::moment) {
                shots.extend(motion(run, &pace, before, moment));
            }
            shots.push(held(moment, Some(name)));
        }
        shots.last_mut()?.ms = END_MS;
        let mut made = Video::new(subject, shots, MAX_MOVING / 2);
        if subject != VideoSubject::Recent {
            wait_for_captions(run, &mut made.shots);
        }
        Some(made)
    };
    let of_write = write(run, shown).and_then(|(written, start, steps)| {
        Some(Video {
            written: Some(written),
            ..video(VideoSubject::Write, start, steps)?
        })
    });
    let of_election =
        election(run, shown).and_then(|steps| video(VideoSubject::Election, steps[0].0, steps));
    let of_recent =
        recent(run, shown).and_then(|(start, steps)| video(VideoSubject::Recent, start, steps));
    [of_write, of_election, of_recent]
        .into_iter()
        .flatten()
        .collect()
}

fn held(moment: Position, step: Option<StepName>) -> Shot {
    Shot {
        ms: STEP_MS,
        step,
        ..Shot::at(moment)
    }
}

/// What a client asks to write, or a leader begins to write.
fn begun(caption: &Caption) -> Option<&Subject> {
    let (Caption::Requested { subject, .. } | Caption::Proposed { subject, .. }) = caption else {
        return None;
    };
    subject.written_key().map(|_| subject)
}

/// The last write that began: what it writes, its first moment, and its steps.
fn write(run: &Run, shown: Position) -> Option<(Subject, Position, Vec<Step>)> {
    let (last, sentence) = last_told(run, shown.events, |told| begun(told).is_some())?;
    let written = begun(&sentence)?.clone();
    let around = told_between(run, last.at.saturating_sub(AHEAD_US), last.at + AHEAD_US);
    let is_begin = |(_, told): &CaptionAt| begun(told) == Some(&written);
    let is_request =
        |told: &CaptionAt| is_begin(told) && matches!(told.1, Caption::Requested { .. });
    let up_to_last = around.partition_point(|(moment, _)| moment.events <= last.events);
    let mut first = up_to_last.checked_sub(1)?;
    if let Some(before) = around[..first].iter().rposition(is_begin)
        && is_request(&around[before])
        && !is_request(&around[first])
    {
        first = before;
    }
    let asked = match around[first].1 {
        Caption::Requested { node, .. } => Some(node),
        _ => None,
    };
    let mut steps: Vec<Step> = Vec::new();
    let mut is_answered = false;
    let has_majority = run.setup().system != SystemKind::Redis;
    for told in &around[first..] {
        let has = |wanted: fn(StepName) -> bool| steps.iter().any(|(_, name)| wanted(*name));
        let is_logged = has(|name| name == StepName::Logged);
        if is_begin(told) && (is_logged || is_request(told) && told.0 != around[first].0) {
            // Another write of the same value begins here.
            break;
        }
        let name = match &told.1 {
            Caption::Proposed { subject, .. } if *subject == written => StepName::Logged,
            Caption::Persisted {
                subject, copies, ..
            } if *subject == written && copies.count > 1 => match copies.count {
                count if !has_majority => StepName::Copies(count),
                _ if has(|name| matches!(name, StepName::Majority(_))) => continue,
                count if count >= copies.majority() => StepName::Majority(count),
                _ if has(|name| matches!(name, StepName::Copies(_))) => continue,
                count => StepName::Copies(count),
            },
            Caption::Committed { subject, .. } if *subject == written && has_majority => {
                StepName::Committed
            }
            Caption::Responded { node, .. } if Some(*node) == asked => {
                is_answered = true;
                continue;
            }
            Caption::RequestFailed { node, .. } if Some(*node) == asked && !is_answered => {
                is_answered = true;
                StepName::Failed
            }
            _ => continue,
        };
        steps.push((
            if has_majority {
                told.0
            } else {
                settled(run, told.0)
            },
            name,
        ));
    }
    let committed = steps.iter().find(|(_, name)| *name == StepName::Committed);
    let applied = committed.and_then(|(moment, _)| applications(run, *moment, &written));
    // The first node applies the write as it is committed, so that needs no step of its own.
    let later = applied.iter().flatten().skip(1);
    steps.extend(later.clone().next().into_iter().chain(later.last()));
    // Slides and handouts have only the steps, so these include a fault that comes between two of them.
    steps.sort_by_key(|(moment, _)| moment.events);
    let faults: Vec<Step> = steps
        .windows(2)
        .filter_map(|pair| last_fault(&around, pair[0].0, pair[1].0))
        .collect();
    steps.extend(faults);
    Some((written, around[first].0, steps))
}

fn last_fault(told: &[CaptionAt], from: Position, to: Position) -> Option<Step> {
    let (found, _) = told.iter().rfind(|(moment, sentence)| {
        let is_fault = matches!(sentence, Caption::Crashed { .. })
            || part_in_election(sentence) == Some(StepName::Fault);
        is_fault && (from.events + 1..to.events).contains(&moment.events)
    })?;
    Some((*found, StepName::Fault))
}

/// The moments at which one more node has applied a write that was just committed.
fn applications(run: &Run, committed: Position, written: &Subject) -> Option<Vec<Step>> {
    let mut frame = run.frame_after(committed.events).ok()?;
    let leader = frame.nodes.iter().max_by_key(|node| node.commit)?;
    let index = leader
        .newest_entries()
        .find(|entry| entry.index() <= leader.commit && Subject::of_entry(entry) == *written)?
        .index();
    let mut steps: Vec<Step> = Vec::new();
    let later = run.trace().since(EventId(committed.events));
    for (id, event) in later.take_while(|(_, event)| event.at <= committed.at + AHEAD_US) {
        frame.apply(event);
        let nodes = frame.nodes.iter();
        let count = nodes.filter(|node| node.applied_index() >= index).count();
        if count > steps.len() {
            let events = id.0 + 1;
            let at = event.at;
            steps.resize(
                count,
                (
                    settled(run, Position { events, at }),
                    StepName::Applied(count),
                ),
            );
        }
    }
    Some(steps)
}

/// The moment at which a change is seen. The servers of other systems than etcd report their keys after it.
fn settled(run: &Run, moment: Position) -> Position {
    let reports = run.setup().system != SystemKind::Etcd;
    let later = if reports {
        run.event_count_at(moment.at).ok()
    } else {
        None
    };
    let events = later.unwrap_or(moment.events);
    Position { events, ..moment }
}

/// What a sentence is in an election.
fn part_in_election(caption: &Caption) -> Option<StepName> {
    Some(match caption {
        Caption::Crashed { led: true, .. } => StepName::Fault,
        Caption::Acted { action } => match **action {
            Action::Partition { .. } | Action::Pause { .. } => StepName::Fault,
            _ => return None,
        },
        Caption::StartedPreVote { node, .. } | Caption::StartedElection { node, .. } => {
            StepName::Asks(*node)
        }
        Caption::Voted { node, .. } => StepName::Votes(*node),
        Caption::RejectedVote { node, .. } => StepName::Refuses(*node),
        Caption::Elected { node, .. } => StepName::Leads(*node),
        _ => return None,
    })
}

/// The steps of the last election that began, or of the one that the last fault causes. There are at least two.
fn election(run: &Run, shown: Position) -> Option<Vec<Step>> {
    let is_fault = |sentence: &Caption| part_in_election(sentence) == Some(StepName::Fault);
    let is_part = |sentence: &Caption| part_in_election(sentence).is_some();
    // Not every fault causes an election.
    let newest = last_told(run, shown.events, is_part)?;
    election_at(run, newest.0).or_else(|| {
        let before = last_told(run, shown.events, |told| is_part(told) && !is_fault(told))?;
        election_at(run, before.0)
    })
}

/// The steps of the election that a moment belongs to.
fn election_at(run: &Run, moment: Position) -> Option<Vec<Step>> {
    let around = told_between(
        run,
        moment.at.saturating_sub(AHEAD_US),
        moment.at + AHEAD_US,
    );
    let all: Vec<Step> = around
        .iter()
        .filter_map(|(at, sentence)| Some((*at, part_in_election(sentence)?)))
        .collect();
    // Votes can come after the majority.
    let ends = |(_, name): &Step| matches!(name, StepName::Leads(_));
    let begins = |(_, name): &Step| matches!(name, StepName::Fault | StepName::Asks(_));
    let begin = all
        .iter()
        .rfind(|step| step.0.events <= moment.events && begins(step))?;
    let mut elections = all.split_inclusive(ends);
    let parts = elections.find(|parts| parts.contains(begin))?;
    let asks = |(_, name): &Step| matches!(name, StepName::Asks(_));
    let first = parts.iter().position(asks)?;
    let last = parts.iter().rposition(asks)?;
    let fault = parts[..first].iter().rfind(|step| begins(step));
    let is_answer = |step: &&Step| matches!(step.1, StepName::Votes(_) | StepName::Refuses(_));
    let answers = parts[last..].iter().filter(is_answer).take(2);
    let steps = [fault, parts.get(first), parts.get(last), parts.last()];
    let mut all_steps: Vec<Step> = steps
        .into_iter()
        .flatten()
        .chain(answers)
        .copied()
        .collect();
    all_steps.sort_by_key(|(at, _)| at.events);
    all_steps.dedup();
    (all_steps.len() > 1).then_some(all_steps)
}

/// The beginning of the last seconds, and the most important moments in them.
fn recent(run: &Run, shown: Position) -> Option<(Position, Vec<Step>)> {
    let at = shown.at.saturating_sub(RECENT_US);
    if at >= shown.at {
        return None;
    }
    let events = run.event_count_at(at).ok()?;
    let is_important = |(moment, sentence): &CaptionAt| {
        let is_news = matches!(
            sentence,
            Caption::Acted { .. }
                | Caption::Crashed { .. }
                | Caption::Restarted { .. }
                | Caption::Elected { .. }
                | Caption::Committed { .. }
                | Caption::TruncatedLog { .. }
        );
        is_news && (events + 1..shown.events).contains(&moment.events)
    };
    let told = told_between(run, at, shown.at).into_iter();
    let all: Vec<Position> = told
        .filter(is_important)
        .map(|(moment, _)| moment)
        .collect();
    let every = all.len().div_ceil(RECENT_STEPS - 1).max(1);
    let moments = all.into_iter().step_by(every).chain([shown]);
    let steps = moments.map(|moment| (moment, StepName::Time(moment.at)));
    Some((Position { events, at }, steps.collect()))
}
