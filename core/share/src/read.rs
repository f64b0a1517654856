//! Reading a recording from any text.

use std::borrow::Cow;
use std::fmt;

use glassraft_base::stdio::clean_text;
use glassraft_run::Recording;

use super::limits::Size;
use super::link::{self, LinkError};
use super::run_log;
use super::scenario::{self, ScenarioError};
use super::session::{self, Session, SessionError};
use super::start::Start;

/// A text holds no valid recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReadError {
    /// The link is invalid.
    Link(LinkError),
    /// The scenario is invalid.
    Scenario(ScenarioError),
    /// The session is invalid.
    Session(SessionError),
    /// Other text stands before the JSON, which begins in this line.
    Wrapped { line: usize },
    /// The text is empty.
    Empty,
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Link(error) => error.fmt(f),
            Self::Scenario(error) => error.fmt(f),
            Self::Session(error) => error.fmt(f),
            Self::Wrapped { line } => write!(
                f,
                "the text is not plain JSON: remove everything before the `{{' on line {line} and after the \
                 last `}}'"
            ),
            Self::Empty => {
                f.write_str("the text is empty; expected a link, an address or a scenario")
            }
        }
    }
}

impl std::error::Error for ReadError {}

/// Reads a recording from a scenario, a session or a run log (JSON), from a link, or from a URL with a
/// link as its fragment. From a session it takes the branch that was shown. To play a run of an earlier version, use
/// [`read_session`], which tells that it is one.
///
/// # Errors
/// The text is none of these, or invalid.
pub fn read(text: &str) -> Result<Recording, ReadError> {
    read_session(text).map(|session| session.branches.recording())
}

/// Reads a session. Any other text that [`read()`] takes becomes a session with one branch.
///
/// # Errors
/// The text is none of these, or invalid.
pub fn read_session(text: &str) -> Result<Session, ReadError> {
    read_session_of_size(text, Size::Shared)
}

/// Does the same as [`read_session`] for a run that may have this size.
///
/// # Errors
/// The text is none of these, or invalid.
pub fn read_session_of_size(input: &str, size: Size) -> Result<Session, ReadError> {
    let cleaned = clean_text(input);
    let text = cleaned.trim();
    if text.is_empty() {
        return Err(ReadError::Empty);
    }
    // An array is not a scenario, but it is JSON, so the error should be about a scenario.
    let is_markdown_link = text.contains("](") && !text.contains('{');
    if text.starts_with(['{', '[']) && !is_markdown_link {
        let text = &*with_plain_blanks(text);
        let inside = &text[1..];
        // Sessions are written with this field first.
        if inside.trim_start().starts_with("\"glassraft_session\"") {
            return session::read(text).map_err(ReadError::Session);
        }
        if run_log::is_run_log(text) {
            let recording = run_log::read(text, size).map_err(ReadError::Scenario)?;
            return Ok(Session::of(recording, String::new()));
        }
        let scenario = scenario::read_size(text, size).map_err(ReadError::Scenario)?;
        let name = scenario.title.unwrap_or_default();
        return Ok(Session::of(scenario.recording, name));
    }
    if let Some(line) = wrapped_json(text) {
        return Err(ReadError::Wrapped { line });
    }
    let whole = link::fragment_of(text);
    let shown = link::without_view(&whole);
    let fragment = link::run_in(shown).unwrap_or(shown);
    let recording = link::decode(fragment, Start::default()).map_err(ReadError::Link)?;
    Ok(Session {
        shown: link::split_moment(fragment).1,
        ..Session::of(recording, String::new())
    })
}

/// The line at which a saved run begins, if a comment or the fence of a Markdown block stands before it.
#[must_use]
pub fn wrapped_json(text: &str) -> Option<usize> {
    let before = text
        .lines()
        .position(|line| line.trim_start().starts_with('{'))?;
    (before > 0 && text.contains("\"glassraft")).then_some(before + 1)
}

/// JSON with a blank for each no-break space between its values: text that is copied from a web page can have them.
fn with_plain_blanks(json: &str) -> Cow<'_, str> {
    const NO_BREAK_SPACE: char = '\u{a0}';
    if !json.contains(NO_BREAK_SPACE) {
        return json.into();
    }
    let mut is_string = false;
    let mut is_escaped = false;
    let signs = json.chars().map(|sign| {
        is_string ^= sign == '"' && !is_escaped;
        is_escaped = sign == '\\' && !is_escaped;
        match sign {
            NO_BREAK_SPACE if !is_string => ' ',
            sign => sign,
        }
    });
    signs.collect::<String>().into()
}
