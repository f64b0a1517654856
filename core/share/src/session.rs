//! Saved sessions: all branches of a run, with notes and the console's history.
//!
//! The app saves them in the browser and as JSON files. `branches` has the number, name, parent and
//! positions of each branch, `active` the number of the branch that was shown, `shown` the position
//! in it (events and µs), and `typed` the lines typed at the console. `scenario` is a
//! [`super::scenario`] with the actions of the active branch. Each other branch has a scenario of its
//! own. A file without `branches` is a run of one branch. If the run belongs to a lesson or a task, `material`
//! is the link to that.

use std::fmt::{self, Write};

use serde::Deserialize;

use glassraft_base::json::{Object, at_most};
use glassraft_base::stdio::clean_text;
use glassraft_run::{
    Branch, BranchError, BranchId, MAX_BRANCHES, Recording, RunPosition, SavedBranch, SavedBranches,
};

use super::behaviour::may_differ;
use super::limits::{self, Size};
use super::link;
use super::position::Position;
use super::scenario::{self, Scenario, ScenarioError, ScenarioFile, Versions, from_json, to_json};

/// The version of the format.
const FORMAT: u64 = 1;

/// The maximum size of the notes: 64 KiB.
pub const MAX_NOTES_BYTES: usize = 64 * 1024;

/// The maximum length of the session's name, and of the version that saved it.
pub const MAX_NAME_BYTES: usize = 200;

/// The maximum number of typed lines.
pub const MAX_TYPED: usize = 200;

/// The maximum length of a typed line.
pub const MAX_TYPED_BYTES: usize = 4096;

/// The maximum size of the typed lines that [`lines_to_save`] chooses, as a file has them.
pub(super) const MAX_TYPED_JSON_BYTES: usize = 640 * 1024;

/// The name of the branch of a file without branches.
const ONLY_BRANCH: &str = "main";

/// A saved session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    /// The name; at most [`MAX_NAME_BYTES`].
    pub name: String,
    /// The version of Glassraft that saved the session; at most [`MAX_NAME_BYTES`].
    pub created_by: String,
    /// The user's notes; at most [`MAX_NOTES_BYTES`].
    pub notes: String,

    /// All branches. The active branch is the one that was shown.
    pub branches: SavedBranches,
    /// The position that was shown; `None` for the start of the run.
    pub shown: Option<Position>,
    /// The lines typed at the console, oldest first: at most [`MAX_TYPED`], each of at most
    /// [`MAX_TYPED_BYTES`].
    pub typed: Vec<String>,
}

impl Session {
    /// A session of one branch that was not replayed yet.
    #[must_use]
    pub fn of(recording: Recording, name: String) -> Self {
        Self {
            name,
            created_by: String::new(),
            notes: String::new(),

            branches: SavedBranches::single(recording, ONLY_BRANCH),
            shown: None,
            typed: Vec::new(),
        }
    }

    /// Whether the run can take another course than in the version that recorded it, because etcd answers some of
    /// its requests differently now.
    #[must_use]
    pub fn may_differ(&self) -> bool {
        let branches = self.branches.branches.iter();
        let actions = branches.flat_map(|saved| &saved.actions);
        may_differ(self.branches.setup.behaviour, actions)
    }
}

/// The newest lines of a console's history that fit into a session, oldest first.
#[must_use]
pub fn lines_to_save<'a>(history: impl DoubleEndedIterator<Item = &'a String>) -> Vec<String> {
    let mut bytes = 0;
    let mut lines: Vec<String> = history
        .rev()
        .filter(|line| line.len() <= MAX_TYPED_BYTES)
        .take(MAX_TYPED)
        .take_while(|line| {
            bytes += to_json(line).len() + ",".len();
            bytes <= MAX_TYPED_JSON_BYTES
        })
        .cloned()
        .collect();
    lines.reverse();
    lines
}

/// A session is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionError {
    /// The JSON or the scenario of the active branch is invalid.
    Scenario(ScenarioError),
    /// The format has another version.
    Version {
        /// The version found.
        found: u64,
    },
    /// A text is too long.
    TooLong {
        /// The name of the field.
        field: &'static str,
        /// The field's maximum length in bytes.
        limit: usize,
    },
    /// The scenario of a branch is invalid.
    Branch {
        /// The branch's number.
        number: u32,
        error: ScenarioError,
    },
    /// A branch that is not active has no scenario.
    MissingScenario {
        /// The branch's number.
        number: u32,
    },
    /// The setup or the seed of a branch differs from that of the active branch.
    DifferentStart {
        /// The branch's number.
        number: u32,
    },
    /// The branches do not fit together.
    Branches(BranchError),
}

impl fmt::Display for SessionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Scenario(error) => write!(f, "session: {error}"),
            Self::Version { found } => write!(
                f,
                "glassraft_session: the file uses format version {found}, but this version of Glassraft \
                 reads only version {FORMAT}"
            ),
            Self::TooLong { field, limit } => {
                write!(f, "{field}: at most {limit} bytes are allowed")
            }
            Self::Branch { number, error } => write!(f, "session: branch {number}: {error}"),
            Self::MissingScenario { number } => {
                write!(f, "session: branch {number}: its scenario is missing")
            }
            Self::DifferentStart { number } => write!(
                f,
                "session: branch {number}: its setup or seed differs from that of the other branches"
            ),
            Self::Branches(error) => write!(f, "session: {error}"),
        }
    }
}

impl std::error::Error for SessionError {}

impl From<ScenarioError> for SessionError {
    fn from(error: ScenarioError) -> Self {
        Self::Scenario(error)
    }
}

/// The version of a session file. Its other fields are ignored.
#[derive(Debug, Deserialize)]
struct SessionVersion {
    glassraft_session: u64,
}

/// The versions of all scenarios in a session file.
#[derive(Debug, Deserialize)]
struct ScenarioVersions {
    scenario: Versions,
    #[serde(default)]
    branches: Vec<BranchVersions>,
}

#[derive(Debug, Deserialize)]
struct BranchVersions {
    number: u32,
    #[serde(default)]
    scenario: Option<Versions>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct SessionFile {
    #[serde(rename = "glassraft_session")]
    _format: u64,
    name: String,
    created_by: String,
    #[serde(default)]
    notes: String,
    #[serde(default)]
    material: Option<String>,
    #[serde(default)]
    shown: Option<[u64; 2]>,
    #[serde(default = "first_branch")]
    active: u32,
    #[serde(default, deserialize_with = "at_most::<MAX_TYPED, _, _>")]
    typed: Vec<String>,
    #[serde(default, deserialize_with = "at_most::<MAX_BRANCHES, _, _>")]
    branches: Vec<Object<BranchFile>>,
    scenario: Object<ScenarioFile>,
}

fn first_branch() -> u32 {
    1
}

/// A branch. Positions are lists of events, step and time.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct BranchFile {
    number: u32,
    name: String,
    #[serde(default)]
    parent: Option<u32>,
    departure: [u64; 3],
    head: [u64; 3],
    /// The branch's actions. The active branch has none here, because they are in the session's scenario.
    #[serde(default)]
    scenario: Option<Object<ScenarioFile>>,
}

/// Reads a session.
///
/// # Errors
/// The session is invalid, or a scenario is beyond the limits.
pub fn read(text: &str) -> Result<Session, SessionError> {
    scenario::check_length(text, Size::Shared)?;
    // Another version may have other fields, so the versions are read on their own first.
    let SessionVersion {
        glassraft_session: found,
    } = from_json(text)?;
    if found != FORMAT {
        return Err(SessionError::Version { found });
    }
    let versions: ScenarioVersions = from_json(text)?;
    check_versions(&versions)?;
    let file: SessionFile = from_json(text)?;
    check_lengths(&file)?;
    let Scenario { recording, .. } = file.scenario.0.check()?;
    let branches = if file.branches.is_empty() {
        SavedBranches::single(recording, ONLY_BRANCH)
    } else {
        read_branches(file.branches, BranchId(file.active), recording)?
    };
    branches.check().map_err(SessionError::Branches)?;
    Ok(Session {
        name: file.name,
        created_by: file.created_by,
        notes: file.notes,

        branches,
        shown: file.shown.map(|[events, at]| Position { events, at }),
        typed: file.typed,
    })
}

/// The link to the lesson or the task that the text of a session names. `None` if it names none, or is no session.
#[must_use]
pub fn read_material(text: &str) -> Option<String> {
    #[derive(Deserialize)]
    struct Named {
        material: Option<String>,
    }

    from_json::<Named>(&clean_text(text)).ok()?.material
}

fn check_versions(versions: &ScenarioVersions) -> Result<(), SessionError> {
    versions.scenario.check()?;
    for branch in &versions.branches {
        if let Some(scenario) = &branch.scenario {
            let number = branch.number;
            let checked = scenario.check();
            checked.map_err(|error| SessionError::Branch { number, error })?;
        }
    }
    Ok(())
}

fn check_lengths(file: &SessionFile) -> Result<(), SessionError> {
    let named = [
        ("name", &file.name, MAX_NAME_BYTES),
        ("created_by", &file.created_by, MAX_NAME_BYTES),
        ("notes", &file.notes, MAX_NOTES_BYTES),
    ];
    let typed = file
        .typed
        .iter()
        .map(|line| ("typed", line, MAX_TYPED_BYTES));
    let material = file
        .material
        .iter()
        .map(|fragment| ("material", fragment, link::MAX_CHARS));
    for (field, text, limit) in named.into_iter().chain(typed).chain(material) {
        if text.len() > limit {
            return Err(SessionError::TooLong { field, limit });
        }
    }
    Ok(())
}

/// The branches; `recording` is that of the active branch.
fn read_branches(
    files: Vec<Object<BranchFile>>,
    active: BranchId,
    recording: Recording,
) -> Result<SavedBranches, SessionError> {
    let mut branches = Vec::with_capacity(files.len());
    for Object(file) in files {
        let number = file.number;
        let actions = if BranchId(number) == active {
            recording.actions.clone()
        } else {
            let Object(unchecked) = file
                .scenario
                .ok_or(SessionError::MissingScenario { number })?;
            let scenario = unchecked
                .check()
                .map_err(|error| SessionError::Branch { number, error })?;
            let other = scenario.recording;
            if (&other.setup, other.seed) != (&recording.setup, recording.seed) {
                return Err(SessionError::DifferentStart { number });
            }
            other.actions
        };
        let position = |[events, step, at]: [u64; 3]| RunPosition { events, step, at };
        let branch = Branch {
            id: BranchId(number),
            name: file.name,
            parent: file.parent.map(BranchId),
            fork_point: position(file.departure),
            head: position(file.head),
        };
        branches.push(SavedBranch { branch, actions });
    }
    Ok(SavedBranches {
        setup: recording.setup,
        seed: recording.seed,
        active,
        branches,
    })
}

/// Checks that a session can be read after it is written. A long run can grow beyond the limits of
/// a file.
///
/// # Errors
/// The first value beyond its limit.
pub fn check(session: &Session) -> Result<(), SessionError> {
    let branches = &session.branches;
    branches.check().map_err(SessionError::Branches)?;
    for saved in &branches.branches {
        let recording = Recording {
            setup: branches.setup.clone(),
            seed: branches.seed,
            actions: saved.actions.clone(),
        };
        limits::check(&recording).map_err(|error| SessionError::Branch {
            number: saved.branch.id.0,
            error: ScenarioError::Limit(error),
        })?;
    }
    Ok(())
}

/// Writes a session.
///
/// # Errors
/// Writing to `out` fails.
pub fn write(out: &mut impl Write, session: &Session) -> fmt::Result {
    write_with_material(out, session, None)
}

/// Writes a session with the link to the lesson or the task in which its run was made, which has at most [`link::MAX_CHARS`].
///
/// # Errors
/// Writing to `out` fails.
pub fn write_with_material(
    out: &mut impl Write,
    session: &Session,
    material: Option<&str>,
) -> fmt::Result {
    let Session {
        name,
        created_by,
        notes,
        branches,
        shown,
        typed,
    } = session;
    writeln!(out, "{{\n\"glassraft_session\": {FORMAT},")?;
    writeln!(out, "\"name\": {},", to_json(name))?;
    writeln!(out, "\"created_by\": {},", to_json(created_by))?;
    writeln!(out, "\"notes\": {},", to_json(notes))?;
    if let Some(fragment) = material {
        writeln!(out, "\"material\": {},", to_json(&fragment))?;
    }
    writeln!(out, "\"typed\": {},", to_json(typed))?;
    if let Some(Position { events, at }) = shown {
        writeln!(out, "\"shown\": [{events}, {at}],")?;
    }
    writeln!(out, "\"active\": {},", branches.active.0)?;
    writeln!(out, "\"branches\": [")?;
    for (place, saved) in branches.branches.iter().enumerate() {
        let comma = if place == 0 { "" } else { "," };
        write!(out, "{comma}")?;
        write_branch(out, branches, saved)?;
    }
    writeln!(out, "],\n\"scenario\":")?;
    write_scenario(out, branches.recording())?;
    writeln!(out, "}}")
}

fn write_branch(out: &mut impl Write, all: &SavedBranches, saved: &SavedBranch) -> fmt::Result {
    let Branch {
        id,
        name,
        parent,
        fork_point: departure,
        head,
    } = &saved.branch;
    write!(out, "{{\"number\": {}, ", id.0)?;
    write!(out, "\"name\": {}", to_json(name))?;
    if let Some(parent) = parent {
        write!(out, ", \"parent\": {}", parent.0)?;
    }
    for (field, RunPosition { events, step, at }) in [("departure", departure), ("head", head)] {
        write!(out, ", \"{field}\": [{events}, {step}, {at}]")?;
    }
    if *id != all.active {
        writeln!(out, ", \"scenario\":")?;
        let recording = Recording {
            setup: all.setup.clone(),
            seed: all.seed,
            actions: saved.actions.clone(),
        };
        write_scenario(out, recording)?;
    }
    writeln!(out, "}}")
}

fn write_scenario(out: &mut impl Write, recording: Recording) -> fmt::Result {
    let scenario = Scenario {
        title: None,
        description: None,
        recording,
    };
    scenario::write(out, &scenario)
}
