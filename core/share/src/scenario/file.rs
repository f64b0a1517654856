//! Reading and writing scenario files.

use std::fmt::{self, Write};

use serde::{Deserialize, Serialize};
use serde_json::de::StrRead;
use serde_path_to_error::Track;

use crate::limits::{self, LimitError, Size};
use glassraft_base::Behaviour;
use glassraft_base::json;
use glassraft_base::json::Number64;
use glassraft_base::text::shorten;
use glassraft_run::{RecordedAction, Recording};
use glassraft_world::{Setup, SystemKind};

use super::actions::{ActionLine, read_actions};

/// The maximum size of a file that the app reads: 8 MiB.
pub const MAX_FILE_BYTES: usize = 8 * 1024 * 1024;

/// The version of the format.
pub(crate) const FORMAT: u64 = 1;

/// A recording with a title and a description.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub title: Option<String>,
    pub description: Option<String>,
    pub recording: Recording,
}

/// A scenario is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScenarioError {
    /// The text is longer than [`MAX_FILE_BYTES`].
    TooLong {
        /// The length of the text in bytes.
        bytes: usize,
    },
    /// The text is not JSON, or has an invalid value.
    Json {
        /// The path of the value, as `actions[3].crash.node`; empty for the whole text.
        path: String,
        /// The error, with line and column.
        message: String,
    },
    /// The format has another version.
    Version {
        /// The version found.
        found: u64,
    },
    /// The scenario was made by a later version, with another [`Behaviour`].
    Behaviour {
        /// The behaviour found.
        found: Behaviour,
    },
    /// The recording is beyond the limits.
    Limit(LimitError),
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the scenario cannot be used: ")?;
        match self {
            Self::TooLong { bytes } => {
                write!(f, "it has {bytes} bytes, but the limit is {MAX_FILE_BYTES}")
            }
            Self::Json { path, message } if path.is_empty() => f.write_str(message),
            Self::Json { path, message } => write!(f, "{path}: {message}"),
            Self::Version { found } => write!(
                f,
                "glassraft: the file uses format version {found}, but this version of Glassraft reads only \
                 version {FORMAT}"
            ),
            Self::Behaviour { found } => write!(
                f,
                "behaviour: it was recorded with behaviour {found} of the simulation, but this version has \
                 behaviour {}; remove `behaviour` to play it anyway",
                Behaviour::PRESENT
            ),
            Self::Limit(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for ScenarioError {}

/// The versions in a scenario. Its other fields are ignored.
#[derive(Debug, Deserialize)]
pub(crate) struct Versions {
    glassraft: u64,
    #[serde(default)]
    behaviour: Option<u32>,
}

impl Versions {
    /// Checks that this version of Glassraft can play the scenario.
    pub(crate) fn check(&self) -> Result<(), ScenarioError> {
        if self.glassraft != FORMAT {
            let found = self.glassraft;
            return Err(ScenarioError::Version { found });
        }
        match self.behaviour.map(Behaviour) {
            Some(found) if found > Behaviour::PRESENT => Err(ScenarioError::Behaviour { found }),
            _ => Ok(()),
        }
    }
}

/// The JSON of a scenario, which can be as large as a live run.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct ScenarioFile<const IS_LIVE: bool = false> {
    #[serde(rename = "glassraft")]
    _format: u64,
    /// The number of the [`Behaviour`]. A scenario that was written by hand has none, and means the present one.
    #[serde(default)]
    behaviour: Option<u32>,
    #[serde(default)]
    title: Option<String>,
    #[serde(default)]
    description: Option<String>,
    #[serde(default, deserialize_with = "json::object")]
    setup: Setup,
    seed: Number64,
    #[serde(default, deserialize_with = "read_actions::<IS_LIVE, _>")]
    actions: Vec<RecordedAction>,
}

impl<const IS_LIVE: bool> ScenarioFile<IS_LIVE> {
    /// The scenario, if its recording is within the limits.
    pub(crate) fn check(self) -> Result<Scenario, ScenarioError> {
        let size = if IS_LIVE { Size::Live } else { Size::Shared };
        let recording = Recording {
            setup: Setup {
                behaviour: self.behaviour.map_or(Behaviour::PRESENT, Behaviour),
                ..self.setup
            },
            seed: self.seed.0,
            actions: self.actions,
        };
        limits::check_size(&recording, size).map_err(ScenarioError::Limit)?;
        Ok(Scenario {
            title: self.title,
            description: self.description,
            recording,
        })
    }
}

/// Reads a scenario.
///
/// # Errors
/// The first error in the text.
pub fn read(text: &str) -> Result<Scenario, ScenarioError> {
    read_size(text, Size::Shared)
}

/// Reads a scenario that may have this size.
pub(crate) fn read_size(text: &str, size: Size) -> Result<Scenario, ScenarioError> {
    check_length(text, size)?;
    // Another version may have other fields, so the versions are read on their own first.
    from_json::<Versions>(text)?.check()?;
    match size {
        Size::Shared => from_json::<ScenarioFile>(text)?.check(),
        Size::Live => from_json::<ScenarioFile<true>>(text)?.check(),
    }
}

pub(crate) fn check_length(text: &str, size: Size) -> Result<(), ScenarioError> {
    let bytes = text.len();
    if size == Size::Shared && bytes > MAX_FILE_BYTES {
        return Err(ScenarioError::TooLong { bytes });
    }
    Ok(())
}

/// Reads a struct from a JSON object.
pub(crate) fn from_json<'a, T: Deserialize<'a>>(text: &'a str) -> Result<T, ScenarioError> {
    read_json(text, |reader| json::object(reader))
}

/// Reads an action from its line.
pub(crate) fn action_from_json(line: &str) -> Result<ActionLine, ScenarioError> {
    read_json(line, |reader| ActionLine::deserialize(reader))
}

type JsonReader<'r, 'a> =
    serde_path_to_error::Deserializer<'r, 'r, &'r mut serde_json::Deserializer<StrRead<'a>>>;

fn read_json<'a, T>(
    text: &'a str,
    read: impl FnOnce(JsonReader<'_, 'a>) -> Result<T, serde_json::Error>,
) -> Result<T, ScenarioError> {
    let mut reader = serde_json::Deserializer::from_str(text);
    let mut track = Track::new();
    let value = read(serde_path_to_error::Deserializer::new(
        &mut reader,
        &mut track,
    ))
    .map_err(|error| error_at(&track.path().to_string(), &error))?;
    reader.end().map_err(|error| error_at("", &error))?;
    Ok(value)
}

/// An error with its path. An error that starts with `.` or `[` continues the path itself.
fn error_at(path: &str, error: &serde_json::Error) -> ScenarioError {
    /// The longest path or message in an error, because names and values in the file can be as long as the file.
    const MAX_CHARS: usize = 600;
    // A question mark stands for a name that is not valid JSON.
    let mut path = path.trim_end_matches(['.', '?']).to_owned();
    let mut message = error.to_string();
    if message.starts_with(['.', '['])
        && let Some((rest_of_path, rest)) = message.split_once(": ")
    {
        path.push_str(rest_of_path);
        message = rest.to_owned();
    }
    ScenarioError::Json {
        path: shorten(path.trim_start_matches('.'), MAX_CHARS),
        message: shorten(&message, MAX_CHARS),
    }
}

/// Writes a scenario: JSON, one action a line.
///
/// # Errors
/// Writing to `out` fails.
pub fn write(out: &mut impl Write, scenario: &Scenario) -> fmt::Result {
    let actions = scenario
        .recording
        .actions
        .iter()
        .map(|recorded| to_json(&ActionLine::from(recorded.clone())));
    write_with_actions(out, scenario, actions)
}

/// Writes a scenario with these actions, each of them an [`ActionLine`] as JSON.
pub(crate) fn write_with_actions(
    out: &mut impl Write,
    scenario: &Scenario,
    actions: impl Iterator<Item = String>,
) -> fmt::Result {
    let Scenario {
        title,
        description,
        recording,
    } = scenario;
    let Setup {
        system: _,
        nodes,
        network,
        disk,
        options,
        behaviour,
    } = &recording.setup;
    writeln!(
        out,
        "{{\n  \"glassraft\": {FORMAT},\n  \"behaviour\": {behaviour},"
    )?;
    for (name, text) in [("title", title), ("description", description)] {
        if let Some(text) = text {
            writeln!(out, "  \"{name}\": {},", to_json(text))?;
        }
    }
    writeln!(out, "  \"setup\": {{")?;
    let system = recording.setup.system;
    if system != SystemKind::Etcd {
        writeln!(out, "    \"system\": {},", to_json(&system))?;
    }
    writeln!(out, "    \"nodes\": {nodes},")?;
    writeln!(out, "    \"network\": {},", to_json(network))?;
    writeln!(out, "    \"disk\": {},", to_json(disk))?;
    writeln!(out, "    \"options\": {}\n  }},", to_json(options))?;
    write!(
        out,
        "  \"seed\": {},\n  \"actions\": [",
        to_json(&Number64(recording.seed))
    )?;
    let mut end = "";
    for action in actions {
        let comma = if end.is_empty() { "" } else { "," };
        write!(out, "{comma}\n    {action}")?;
        end = "\n  ";
    }
    writeln!(out, "{end}]\n}}")
}

pub(crate) fn to_json(value: &(impl Serialize + ?Sized)) -> String {
    serde_json::to_string(value).expect("all keys are strings")
}
