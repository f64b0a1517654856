//! Arguments that stand for something else, and why a command line may make no request.

use glassraft_world::{Outcome, Output};

/// Why a command line makes no request yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    /// A value comes from the standard input.
    NeedsInput,
    /// The program prints this, and ends with this status.
    Ending(Output, i32),
}

impl Stop {
    pub(super) fn new(text: String, status: i32) -> Self {
        Self::Ending(Output::response(text, Outcome::Refused), status)
    }
}

impl From<String> for Stop {
    fn from(text: String) -> Self {
        Self::new(text, 1)
    }
}

impl From<&str> for Stop {
    fn from(text: &str) -> Self {
        Self::new(text.to_owned(), 1)
    }
}

/// The text that an argument stands for: itself, that of a file after `@`, or the input for `-`.
pub(super) fn resolve(argument: &str, input: Option<&str>) -> Result<String, Stop> {
    match (argument, input) {
        ("-", None) => Err(Stop::NeedsInput),
        ("-", Some(input)) => Ok(input.to_owned()),
        _ => match argument.strip_prefix('@') {
            // The simulation has no files.
            Some(file) => Err(Stop::from(format!(
                "Error! Failed to read file: open {file}: no such file or directory"
            ))),
            None => Ok(argument.to_owned()),
        },
    }
}
