//! A run that grows, as lines of JSON.
//!
//! `glassraft live` appends the lines to a file, and sends them to its pages, which repeat the run from
//! them. The first line has the setup and the seed, as a [`super::scenario`] without actions. Each
//! other line is an action, as in a scenario, or a [`Mark`]:
//!
//! ```json
//! {"glassraft":1,"behaviour":1,"setup":{"nodes":3},"seed":42}
//! {"step":120,"at_us":2500000,"crash":{"node":"n1"}}
//! {"until_us":3000000,"checkpoint":{"events":950,"hash":"6c62272e07bb014262b821756295c58d"}}
//! ```
//!
//! Because each page replays the run (`core/run/src/follow.rs`), stepping back, branches and checks work there without
//! further code, and 100 requests a second are a stream of 14 kB/s. Every second, the pages compare a hash.

use std::fmt;

use serde::{Deserialize, Serialize};

use glassraft_base::Micros;
use glassraft_base::json::Number64;
use glassraft_run::{Checkpoint, Follower, MAX_ACTIONS, RecordedAction, Recording};
use glassraft_world::{Action, ActionError, Setup};

use super::limits::{self, LimitChecker, Size};
use super::scenario::{
    self, ActionLine, FORMAT, FileAction, ScenarioError, action_from_json, check_length, from_json,
    to_json,
};

/// How far a run has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mark {
    /// The log has all actions before this time, in µs.
    #[serde(rename = "until_us")]
    pub until: Micros,
    /// The events up to this point; not in every mark.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub checkpoint: Option<Checkpoint>,
}

/// A line after the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// The next action.
    Action(RecordedAction),
    /// How far the run has come.
    Mark(Mark),
}

impl Line {
    /// Tells a follower of the run what the line says.
    pub fn add_to(self, follower: &mut Follower) {
        match self {
            Self::Action(action) => {
                let at = action.at;
                follower.extend([action], at);
            }
            Self::Mark(mark) => {
                follower.extend([], mark.until);
                if let Some(point) = mark.checkpoint {
                    follower.expect(point);
                }
            }
        }
    }
}

#[derive(Debug, Serialize)]
struct FirstLine<'a> {
    glassraft: u64,
    behaviour: u32,
    setup: &'a Setup,
    seed: Number64,
}

/// The first line of a run.
#[must_use]
pub fn first_line(setup: &Setup, seed: u64) -> String {
    to_json(&FirstLine {
        glassraft: FORMAT,
        behaviour: setup.behaviour.0,
        setup,
        seed: Number64(seed),
    })
}

/// The line of an action.
#[must_use]
pub fn action_line(action: &RecordedAction) -> String {
    to_json(&ActionLine::from(action.clone()))
}

/// The line of a mark.
#[must_use]
pub fn mark_line(mark: &Mark) -> String {
    to_json(mark)
}

/// Actions without their steps and times, as a JSON list. The process that runs the cluster takes them.
#[must_use]
pub fn actions_json(actions: &[Action]) -> String {
    let actions = actions.iter().cloned().map(FileAction::from);
    to_json(&actions.collect::<Vec<_>>())
}

/// Reads what [`actions_json`] has written.
///
/// # Errors
/// The text is invalid.
pub fn read_actions(text: &str) -> Result<Vec<Action>, ScenarioError> {
    let in_file: Vec<FileAction> = serde_json::from_str(text).map_err(|error| invalid(&error))?;
    let actions = in_file.into_iter().map(Action::try_from);
    actions
        .collect::<Result<_, _>>()
        .map_err(|error| invalid(&error))
}

fn invalid(error: &impl fmt::Display) -> ScenarioError {
    ScenarioError::Json {
        path: String::new(),
        message: error.to_string(),
    }
}

/// Checks the actions of a run that is being logged, so that the log can be read.
#[derive(Debug)]
pub struct Checker(LimitChecker);

impl Checker {
    /// A checker for a run with this setup.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        Self(LimitChecker::for_run_log(Some(setup)))
    }

    /// Checks the next action.
    ///
    /// # Errors
    /// The action is beyond the limits.
    pub fn check(&mut self, action: &RecordedAction) -> Result<(), ActionError> {
        let checked = self.0.check(action);
        checked.map_err(|(what, allowed)| ActionError::OutOfBounds { what, allowed })
    }
}

/// Reads a run log line by line.
///
/// It does not check the limits of a [`Recording`]: the process that writes the log does so for its
/// clients.
#[derive(Debug)]
pub struct Reader {
    setup: Setup,
    seed: u64,
    lines: usize,
    actions: usize,
}

impl Reader {
    /// Starts with the first line.
    ///
    /// # Errors
    /// The line is invalid, or the log was made for another version.
    pub fn new(first_line: &str) -> Result<Self, ScenarioError> {
        let Recording { setup, seed, .. } = scenario::read(first_line)?.recording;
        Ok(Self {
            setup,
            seed,
            lines: 1,
            actions: 0,
        })
    }

    /// The setup of the run.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The seed of the run.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// Reads the next line.
    ///
    /// # Errors
    /// The line is invalid, or there are too many actions.
    pub fn read(&mut self, line: &str) -> Result<Line, ScenarioError> {
        self.lines += 1;
        self.read_line(line).map_err(|error| match error {
            ScenarioError::Json { path, message } => ScenarioError::Json {
                path: format!("line {}: {path}", self.lines),
                message,
            },
            error => error,
        })
    }

    fn read_line(&mut self, line: &str) -> Result<Line, ScenarioError> {
        if is_mark(line) {
            return from_json(line).map(Line::Mark);
        }
        let action =
            RecordedAction::try_from(action_from_json(line)?).map_err(|error| invalid(&error))?;
        if self.actions == MAX_ACTIONS {
            return Err(invalid(&format!(
                "a run can have at most {MAX_ACTIONS} actions"
            )));
        }
        self.actions += 1;
        Ok(Line::Action(action))
    }
}

/// Whether a line after the first is a [`Mark`].
pub(super) fn is_mark(line: &str) -> bool {
    line.starts_with("{\"until_us\"")
}

/// Whether a text is a run log: its first line is complete, and others follow.
pub(super) fn is_run_log(text: &str) -> bool {
    let first = text.split_once('\n').map(|(first, _)| first.trim_end());
    first.is_some_and(|first| first.starts_with("{\"glassraft\"") && first.ends_with('}'))
}

/// Reads a whole run log that may have this size.
pub(super) fn read(text: &str, size: Size) -> Result<Recording, ScenarioError> {
    check_length(text, size)?;
    let recording = read_lines(text.lines())?;
    limits::check_size(&recording, size).map_err(ScenarioError::Limit)?;
    Ok(recording)
}

/// Reads the lines of a run log, from the first on.
pub(super) fn read_lines(
    lines: impl IntoIterator<Item = impl AsRef<str>>,
) -> Result<Recording, ScenarioError> {
    let mut lines = lines.into_iter();
    let first = lines.next();
    let mut reader = Reader::new(first.as_ref().map_or("", AsRef::as_ref))?;
    let mut actions = Vec::new();
    for line in lines {
        if let Line::Action(action) = reader.read(line.as_ref())? {
            actions.push(action);
        }
    }
    Ok(Recording {
        setup: reader.setup,
        seed: reader.seed,
        actions,
    })
}
