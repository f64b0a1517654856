//! Why the shell refuses a line.

use std::fmt;

use glassraft_base::stdio::{CommandOutput, MAX_LINE_BYTES};

/// The exit status for whatever does not exist here. It fails a lesson, and ends `retry` and a substitution.
pub(crate) const NOT_FOUND: i32 = 127;

/// Why a line cannot run. Places are counted in characters from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShellError {
    UnclosedQuote(char),
    /// The line ends after a backslash.
    UnfinishedEscape,
    /// An operator that the command does not take, and its place.
    Operator(char, usize),
    /// `<<` without a delimiter, and its place.
    NoDelimiter(usize),
    /// A second here-document, and its place.
    SecondDocument(usize),
    /// The delimiter that should have ended the here-document.
    UnterminatedDocument(String),
    /// More lines follow than the here-document has.
    SeveralLines,
    /// The values of variables make the line too long.
    TooLong,
    /// An operator that lacks its command.
    Unexpected(&'static str),
    /// More is nested or joined than this limit allows.
    TooMany(&'static str, usize),
    /// An arithmetic expression, and what is wrong with it.
    Arithmetic(String, &'static str),
    /// A refused block has no clear end, or might have ended the script, so this many lines were left.
    RestLeft {
        has_end: bool,
        left: usize,
    },
    /// A feature of real shells, and what to type instead.
    NotSimulated(String, &'static str),
}

/// Prints the error in the words of a real shell, if that has the same error.
impl fmt::Display for ShellError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnclosedQuote(quote) => {
                write!(f, "unexpected EOF while looking for matching `{quote}'")
            }
            Self::UnfinishedEscape => f.write_str("unexpected EOF after `\\'"),
            Self::Operator(operator, place) => write!(
                f,
                "`{operator}' at character {place}: this console runs one command per line; quote the \
                 character to pass it as an argument"
            ),
            Self::NoDelimiter(place) => write!(
                f,
                "`<<' at character {place} needs a delimiter, as in <<'EOF'"
            ),
            Self::SecondDocument(place) => write!(
                f,
                "`<<' at character {place}: a command can have only one here-document"
            ),
            Self::UnterminatedDocument(delimiter) => write!(
                f,
                "here-document delimited by end-of-file (wanted `{delimiter}')"
            ),
            Self::SeveralLines => {
                f.write_str("got several lines, but this console runs one command at a time")
            }
            Self::TooLong => write!(
                f,
                "the line is longer than {MAX_LINE_BYTES} bytes once its variables are expanded"
            ),
            Self::Unexpected(token) => write!(f, "syntax error near unexpected token `{token}'"),
            Self::TooMany(what, limit) => write!(f, "too many {what}; the limit is {limit}"),
            Self::Arithmetic(expression, why) => write!(f, "{expression}: {why}"),
            Self::RestLeft { has_end, left } => {
                let why = if *has_end {
                    "this one might have ended the script"
                } else {
                    "the first line seems to begin one that never ends"
                };
                write!(
                    f,
                    "a loop, a conditional or a group is not simulated; {why}, so none of the later lines was run \
                     ({left} left). Remove it, or put # before it."
                )
            }
            Self::NotSimulated(what, instead) => write!(f, "{what} is not simulated; {instead}"),
        }
    }
}

impl From<ShellError> for CommandOutput {
    fn from(error: ShellError) -> Self {
        let is_missing = matches!(
            error,
            ShellError::NotSimulated(..) | ShellError::RestLeft { .. }
        );
        Self::failure(
            format!("bash: {error}"),
            if is_missing { NOT_FOUND } else { 2 },
        )
    }
}

/// Refuses something that the real program can do.
pub(super) fn not_simulated(program: &str, what: &str, instead: &str) -> CommandOutput {
    CommandOutput::failure(
        format!("{program}: {what} is not simulated; {instead}"),
        NOT_FOUND,
    )
}
