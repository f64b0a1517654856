//! Replays the hand-ins of a class, one after the other.

use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use crate::task::attempt::AFTERMATH_US;
use crate::task::{Judge, Task, TaskSource};
use glassraft_base::{Behaviour, Micros, shorten};
use glassraft_run::{RecordedAction, Recording, Replay, ReplayTarget};
use glassraft_share::{Start, limits, link};

use super::choice::{self, HandIn};
use super::reading::Roster;
use super::row::{self, Row, Verdict};

/// How long a run is played after its last action if its link names a later moment: an hour, in µs.
const MAX_AFTERMATH_US: Micros = 3_600_000_000;

/// The longest list of deeds in a note.
const MAX_DEEDS_CHARS: usize = 70;

const TOO_LONG: &str = "the run is longer than tasks allow";

/// The check of a class's homework. It works in slices, so that a page stays responsive.
pub struct Marking {
    source: TaskSource,
    task: Task,
    origin: String,
    total: usize,
    /// The first is being replayed, if `playing` has something.
    waiting: VecDeque<HandIn>,
    playing: Option<Playing>,
    rows: Vec<Row>,
    /// The runs that were judged, each with its line. Of a run that solves the task, only that part.
    judged: Vec<(usize, Fingerprint)>,
}

/// A run that is being replayed.
struct Playing {
    replay: Replay,
    judge: Judge,
}

/// The deeds of a run with their exact moments, in little memory: the link of a recording.
type Fingerprint = String;

/// A verdict, the number of deeds, and a note.
type Finding = (Verdict, Option<usize>, String);

/// A replay is too long to print.
impl fmt::Debug for Marking {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Marking")
            .field("total", &self.total)
            .field("rows", &self.rows)
            .finish_non_exhaustive()
    }
}

impl Marking {
    /// Reads a list or a table of hand-ins. Without a task, it takes the one that most links name.
    ///
    /// # Errors
    /// The text has no link or too many, the links do not tell the task, or the task is invalid.
    pub fn new(text: &str, task: Option<TaskSource>) -> Result<Self, String> {
        Self::of(Roster::from_text(text)?, task)
    }

    /// The same for a class that has already been read.
    pub fn of(roster: Roster, task: Option<TaskSource>) -> Result<Self, String> {
        let mut hand_ins = Vec::new();
        for mut student in roster.students {
            student
                .links
                .resize(student.links.len().max(1), String::new());
            hand_ins.extend(student.links.into_iter().map(|link| HandIn {
                line: student.line,
                name: student.name.clone(),
                link,
            }));
        }
        let (source, origin) = match task {
            Some(given) => (given, "as given".to_owned()),
            None => choice::most_named(&hand_ins)?,
        };
        let parsed = Task::parse(source.text()).and_then(|read| read.prepare().map(|_| read));
        Ok(Self {
            task: parsed.map_err(|error| format!("the task is invalid: {error}"))?,
            source,
            origin,
            total: hand_ins.len(),
            waiting: hand_ins.into(),
            playing: None,
            rows: Vec::new(),
            judged: Vec::new(),
        })
    }

    /// Replays links until `over_budget` returns true. Returns whether all rows are done.
    pub fn advance(&mut self, mut over_budget: impl FnMut() -> bool) -> bool {
        while let Some(hand_in) = self.waiting.pop_front() {
            match self.work_on(&hand_in) {
                Some((verdict, actions, note)) => self.rows.push(Row {
                    line: hand_in.line,
                    name: hand_in.name,
                    link: hand_in.link,
                    verdict,
                    actions,
                    // Parts of it come from the link, and a terminal prints it.
                    note: note.replace(char::is_control, " "),
                }),
                None => self.waiting.push_front(hand_in),
            }
            if over_budget() {
                break;
            }
        }
        self.waiting.is_empty()
    }

    /// The number of rows at the end.
    #[must_use]
    pub fn total(&self) -> usize {
        self.total
    }

    /// The rows that are done, in the order of the file.
    #[must_use]
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// The title of the task by which the links are judged.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        Some(self.task.title())
    }

    /// Where the task comes from: `two-crashes, named by 58 of 60 links`.
    #[must_use]
    pub fn origin(&self) -> &str {
        &self.origin
    }

    /// The rows that are done, as a table for a spreadsheet.
    #[must_use]
    pub fn to_csv(&self) -> String {
        row::to_csv(&self.rows)
    }

    /// Does a little of the work for a hand-in. Returns what was found once that is known.
    fn work_on(&mut self, hand_in: &HandIn) -> Option<Finding> {
        let Some(mut playing) = self.playing.take() else {
            let begun = self.begin(&hand_in.link);
            return begun.map(|new| self.playing = Some(new)).err();
        };
        let progress = playing.replay.advance(|| true);
        let (run, judge) = (playing.replay.run(), &mut playing.judge);
        judge.observe(run);
        let is_too_long = judge.has_given_up() || run.steps() > limits::MAX_STEPS;
        Some(match progress {
            _ if judge.solved().is_some() => self.conclude(hand_in.line, &playing),
            _ if is_too_long => error(TOO_LONG),
            Err(reason) => error(format!("the run cannot be replayed: {reason}")),
            Ok(reached) if reached.done => self.conclude(hand_in.line, &playing),
            Ok(_) => {
                self.playing = Some(playing);
                return None;
            }
        })
    }

    /// Starts to replay a link, unless its verdict is clear without that.
    fn begin(&self, fragment: &str) -> Result<Playing, Finding> {
        let run = self.run_fragment(fragment)?;
        let recording = link::decode(run, Start::default()).map_err(error)?;
        let prepared = self.task.prepare_for(&recording);
        let task = prepared.map_err(|refusal| error(refusal.reason))?;
        let last_at = recording
            .actions
            .last()
            .map_or(0, |last| last.at)
            .max(task.start.at);
        let shown_at = link::split_moment(run).1.map_or(0, |shown| shown.at);
        let end = shown_at.clamp(last_at + AFTERMATH_US, last_at + MAX_AFTERMATH_US);
        Ok(Playing {
            replay: Replay::new(Rc::new(recording), ReplayTarget::Time(end)).map_err(error)?,
            judge: Judge::new(Rc::new(task)),
        })
    }

    /// The part of a link that has the run.
    fn run_fragment<'a>(&self, fragment: &'a str) -> Result<&'a str, Finding> {
        let open = |note: &str| (Verdict::Open, None, note.to_owned());
        if fragment.is_empty() {
            return Err(open("no link was handed in"));
        }
        // A run without a task can be one of this task all the same.
        let Some(read) = TaskSource::from_fragment(fragment) else {
            return Ok(fragment);
        };
        let (source, run) = read.map_err(error)?;
        match source {
            _ if choice::is_same(&source, &self.source) => {
                run.ok_or_else(|| open("the link contains the task but no run; use `Hand in'"))
            }
            TaskSource::BuiltIn(other) => Err(error(format!(
                "the link is for a different task: {}",
                other.name
            ))),
            TaskSource::Text(_) => Err(error(
                "the link contains a task whose text differs from the one that was set",
            )),
        }
    }

    fn conclude(&mut self, line: usize, playing: &Playing) -> Finding {
        let judge = &playing.judge;
        let count = judge
            .solved()
            .map_or(judge.deeds().len(), |solved| solved.actions);
        // What is added after the solution does not make a run one's own.
        let end = judge
            .solved()
            .map_or(Micros::MAX, |solved| solved.moment.at);
        if let Some(own) = fingerprint(playing.replay.recording(), end).filter(|_| count > 0) {
            if let Some((first, _)) = self.judged.iter().find(|(_, known)| *known == own) {
                let note = format!("the same run as line {first}, to the microsecond");
                return (Verdict::Copy, None, note);
            }
            self.judged.push((line, own));
        }
        if judge.solved().is_none() {
            return (Verdict::Open, Some(count), judge.missing());
        }
        let deeds = judge.deeds().iter().take(count);
        let texts: Vec<&str> = deeds.map(|deed| deed.text.as_str()).collect();
        let note = shorten(&texts.join(", "), MAX_DEEDS_CHARS);
        (Verdict::Solved, Some(count), note)
    }
}

fn error(reason: impl fmt::Display) -> Finding {
    (Verdict::Error, None, reason.to_string())
}

/// What tells a run up to a time from all others. The behaviour is no part of it.
fn fingerprint(recording: &Recording, end: Micros) -> Option<Fingerprint> {
    let is_early = |recorded: &&RecordedAction| recorded.at <= end;
    let mut part = Recording {
        setup: recording.setup.clone(),
        seed: recording.seed,
        actions: recording
            .actions
            .iter()
            .take_while(is_early)
            .cloned()
            .collect(),
    };
    part.setup.behaviour = Behaviour::PRESENT;
    link::encode(&part).ok()
}
