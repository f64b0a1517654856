//! The steps of a write, of an election, and of the last seconds. Those of the first two are the app's own.

use glassraft_base::Micros;
use glassraft_explanation::narration::{Caption, Subject};
use glassraft_explanation::story::{Phase, PlannedStep, Rank, Stage, Stories};
use glassraft_run::Run;
use glassraft_share::Position;
use glassraft_world::Action;

use crate::model::{StepName, VideoSubject};
use crate::session::cluster::time::pace::Pace;

use super::phases::{reading_time_ms, wait_for_captions};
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

/// The videos about a moment. The run has gone on for [`AHEAD_US`] since.
pub(crate) fn of_run(run: &Run, shown: Position) -> Vec<Video> {
    let pace = Pace::of(run.trace(), run.setup());
    let mut stories = Stories::new(run);
    stories.read(run, run.trace().len());
    let video = |subject, start: Position, steps: Vec<Shot>| {
        let mut shots = Vec::new();
        // A write's first step is its request, but that of an election may follow further faults of the same instant.
        let first = steps.first()?.moment;
        if first.at > start.at || first != start && subject != VideoSubject::Write {
            shots.push(held(start, None));
        }
        for step in steps {
            if let Some(before) = shots.last().map(Shot::moment) {
                shots.extend(motion(run, &pace, before, step.moment));
            }
            shots.push(step);
        }
        let last = shots.last_mut()?;
        last.ms = last.ms.max(END_MS);
        let mut made = Video::new(subject, shots, MAX_MOVING / 2);
        if subject != VideoSubject::Recent {
            wait_for_captions(run, &stories, &mut made.shots);
        }
        Some(made)
    };
    let of_story = |subject, (start, end): (Position, Position)| {
        let stills = Vec::from_iter(
            stills(run, &stories, subject, start)
                .into_iter()
                .map(|phase| at_still(run, phase)),
        );
        // Simulated clients and students' programs have no phases.
        let steps = if stills.len() > 1 {
            stills
        } else {
            Vec::from([start, end].map(at_time))
        };
        video(subject, start, steps)
    };
    let of_write = write(run, shown).and_then(|(written, ends)| {
        Some(Video {
            written: Some(written),
            ..of_story(VideoSubject::Write, ends)?
        })
    });
    let of_election = election(run, shown).and_then(|ends| of_story(VideoSubject::Election, ends));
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

fn at_time(moment: Position) -> Shot {
    held(moment, Some(StepName::Time(moment.at)))
}

fn at_still(run: &Run, phase: Phase) -> Shot {
    let moment = Position {
        events: phase.events,
        at: phase.at,
    };
    Shot {
        ms: reading_time_ms(run, &phase).max(STEP_MS),
        step: Some(StepName::Stage(phase.stage)),
        still: Some(phase),
        ..Shot::at(moment)
    }
}

/// The app's steps of the write or the election that begins at a moment, with the faults in between.
fn stills(run: &Run, stories: &Stories, subject: VideoSubject, start: Position) -> Vec<Phase> {
    let is_write = subject == VideoSubject::Write;
    let planned = stories
        .phases()
        .steps(run.trace())
        .filter(|step| step.may_follow(start.at));
    let all = planned
        .map(PlannedStep::at_still)
        .skip_while(|step| step.events < start.events);
    let mut found: Vec<Phase> = Vec::new();
    for step in all.take_while(|step| step.at <= start.at + AHEAD_US) {
        let has = |stage: Stage| found.iter().any(|earlier| earlier.stage == stage);
        let is_next_write = is_write
            && step.stage == Stage::Request
            && !found.is_empty()
            && (step.rank == Rank::Action || has(Stage::Answer));
        if is_next_write || !is_write && has(Stage::Winner) && step.stage != Stage::Winner {
            break;
        }
        let is_end =
            is_write && step.stage == Stage::Rest && (has(Stage::Catalogs) || has(Stage::Answer));
        let is_own = if is_write {
            matches!(
                step.stage,
                Stage::Request | Stage::Copies | Stage::Majority | Stage::Answer | Stage::Catalogs
            )
        } else {
            step.stage.is_of_election()
        };
        if is_own || is_end || step.rank == Rank::Action && step.stage != Stage::Request {
            found.push(step);
        }
        if is_end {
            break;
        }
    }
    found
}

/// What a client asks to write, or a leader begins to write.
fn begun(caption: &Caption) -> Option<&Subject> {
    let (Caption::Requested { subject, .. } | Caption::Proposed { subject, .. }) = caption else {
        return None;
    };
    subject.written_key().map(|_| subject)
}

/// The last write that began: what it writes, its first moment, and the last one that is told of it.
fn write(run: &Run, shown: Position) -> Option<(Subject, (Position, Position))> {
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
    let start = around[first].0;
    let is_end = |(_, told): &&CaptionAt| matches!(told, Caption::Committed { subject, .. } if *subject == written);
    let end = around[first..].iter().find(is_end).or(around.last())?.0;
    Some((written, (start, end)))
}

/// What a sentence is in an election.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Fault,
    Candidacy,
    Victory,
}

fn part_in_election(caption: &Caption) -> Option<Part> {
    Some(match caption {
        Caption::Crashed { led: true, .. } => Part::Fault,
        Caption::Acted { action }
            if matches!(**action, Action::Partition { .. } | Action::Pause { .. }) =>
        {
            Part::Fault
        }
        Caption::StartedPreVote { .. } | Caption::StartedElection { .. } => Part::Candidacy,
        Caption::Elected { .. } => Part::Victory,
        _ => return None,
    })
}

/// The first and the last moment of the last election that began, or of the one that the last fault causes.
fn election(run: &Run, shown: Position) -> Option<(Position, Position)> {
    let (newest, _) = last_told(run, shown.events, |told| part_in_election(told).is_some())?;
    // Not every fault causes an election.
    election_at(run, newest).or_else(|| {
        let (before, _) = last_told(run, shown.events, |told| {
            part_in_election(told).is_some_and(|part| part != Part::Fault)
        })?;
        election_at(run, before)
    })
}

/// The first and the last moment of the election that a moment belongs to. It begins with its fault, if it has one.
fn election_at(run: &Run, moment: Position) -> Option<(Position, Position)> {
    let around = told_between(
        run,
        moment.at.saturating_sub(AHEAD_US),
        moment.at + AHEAD_US,
    );
    let all = Vec::from_iter(
        around
            .iter()
            .filter_map(|(at, sentence)| Some((*at, part_in_election(sentence)?))),
    );
    let begin = all
        .iter()
        .rfind(|(at, part)| at.events <= moment.events && *part != Part::Victory)?;
    let mut elections = all.split_inclusive(|(_, part)| *part == Part::Victory);
    let parts = elections.find(|parts| parts.contains(begin))?;
    let first = parts
        .iter()
        .position(|(_, part)| *part == Part::Candidacy)?;
    let (start, _) = parts[first.saturating_sub(1)];
    let (end, _) = *parts.last()?;
    (start != end).then_some((start, end))
}

/// The beginning of the last seconds, and the most important moments in them.
fn recent(run: &Run, shown: Position) -> Option<(Position, Vec<Shot>)> {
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

    Some((Position { events, at }, moments.map(at_time).collect()))
}
