//! The exit status of a subcommand that has read its input and reached its end.

use std::process::ExitCode;

/// What a subcommand has found, from the best to the worst. Of several results, the worst one counts, so that a script
/// sees a success only if everything has passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    /// What was judged has passed, or the question has an answer.
    Success,
    /// There is no verdict or no answer.
    Undecided,
    /// What was judged has failed. With `--strict`, the answer "no" counts as a failure too.
    Failed,
}

impl Status {
    /// This status if the condition holds, and otherwise a success.
    pub(crate) fn when(self, holds: bool) -> Self {
        if holds { self } else { Self::Success }
    }
}

impl From<Status> for ExitCode {
    fn from(status: Status) -> Self {
        match status {
            Status::Success => Self::SUCCESS,
            Status::Failed => Self::from(1),
            Status::Undecided => Self::from(3),
        }
    }
}
