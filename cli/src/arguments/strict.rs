//! The option `--strict`. Scripts rely on the status 0 after some failures, so the status tells of these only on request.

use std::process::ExitCode;

use clap::{Arg, ArgMatches};

use super::declare::switch;

/// How a subcommand has ended, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Strict {
    Passed,
    Undecided,
    Failed,
}

impl Strict {
    /// Declares `--strict`. Its help names the `statuses`, as in "1 if a command failed".
    pub(crate) fn option(statuses: &str) -> Arg {
        switch("strict").help(format!("Exit with status {statuses}."))
    }

    /// This outcome if the condition holds, and otherwise a success.
    pub(crate) fn when(self, holds: bool) -> Self {
        if holds { self } else { Self::Passed }
    }

    /// The exit status, which is always 0 without `--strict`.
    pub(crate) fn status(self, matches: &ArgMatches) -> ExitCode {
        match self.when(matches.get_flag("strict")) {
            Self::Passed => ExitCode::SUCCESS,
            Self::Undecided => ExitCode::from(3),
            Self::Failed => ExitCode::FAILURE,
        }
    }
}
