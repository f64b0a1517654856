//! What the host of a student's program notes about its process.
//!
//! A recording has these notes among the lines of the program's standard error, so their wording belongs to its format. This module is
//! the only one that writes or reads it.

use std::fmt;

use glassraft_world::{LogLine, Remark};

const ENDED: &str = "the program has ended: ";
const LAST_ERROR: &str = "last error: ";
const TOO_LONG: &str = "a line is longer than the limit of 1 MiB: ";
const MESSAGES_LEFT_OUT: &str = " messages in a second: the others are left out";
const REPORTS_LEFT_OUT: &str = " reports in a second: the others are left out";
const MORE_THAN: &str = "more than ";

/// A note of the host.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostNote<'a> {
    /// The process has ended by itself, with this status.
    Ended(&'a str),
    /// The last error of a program that has ended, which later lines have buried.
    LastError(&'a str),
    /// A line that begins with this text was too long to be passed on.
    TooLong(&'a str),
    /// The program has sent more than this many messages in a second.
    MessagesLeftOut(usize),
    /// The program has made more than this many reports in a second.
    ReportsLeftOut(usize),
}

impl<'a> HostNote<'a> {
    /// The note that a recorded line of standard error stands for, if any.
    #[must_use]
    pub fn read(line: &'a str) -> Option<Self> {
        let limit = |end| {
            line.strip_prefix(MORE_THAN)?
                .strip_suffix(end)?
                .parse()
                .ok()
        };
        (line.strip_prefix(ENDED).map(Self::Ended))
            .or_else(|| line.strip_prefix(LAST_ERROR).map(Self::LastError))
            .or_else(|| line.strip_prefix(TOO_LONG).map(Self::TooLong))
            .or_else(|| limit(MESSAGES_LEFT_OUT).map(Self::MessagesLeftOut))
            .or_else(|| limit(REPORTS_LEFT_OUT).map(Self::ReportsLeftOut))
    }

    /// A recorded line of standard error, with the remark that it stands for.
    #[must_use]
    pub fn log_line(line: &'a str) -> LogLine {
        let remark = match Self::read(line) {
            Some(Self::Ended(status)) => Remark::Ended(status.to_owned()),
            Some(Self::TooLong(_)) => Remark::Mistake,
            Some(Self::MessagesLeftOut(_)) => Remark::MessagesLeftOut,
            Some(Self::ReportsLeftOut(_)) => Remark::ReportsLeftOut,
            Some(Self::LastError(_)) | None => return line.into(),
        };
        LogLine::of_remark(line, remark)
    }
}

impl fmt::Display for HostNote<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ended(status) => write!(f, "{ENDED}{status}"),
            Self::LastError(error) => write!(f, "{LAST_ERROR}{error}"),
            Self::TooLong(start) => write!(f, "{TOO_LONG}{start}"),
            Self::MessagesLeftOut(limit) => write!(f, "{MORE_THAN}{limit}{MESSAGES_LEFT_OUT}"),
            Self::ReportsLeftOut(limit) => write!(f, "{MORE_THAN}{limit}{REPORTS_LEFT_OUT}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_notes_in_recordings_keep_their_wording() {
        for (line, note) in [
            (
                "the program has ended: exit status: 1",
                HostNote::Ended("exit status: 1"),
            ),
            ("last error: oops", HostNote::LastError("oops")),
            (
                "a line is longer than the limit of 1 MiB: {",
                HostNote::TooLong("{"),
            ),
            (
                "more than 5 messages in a second: the others are left out",
                HostNote::MessagesLeftOut(5),
            ),
            (
                "more than 5 reports in a second: the others are left out",
                HostNote::ReportsLeftOut(5),
            ),
        ] {
            assert_eq!(HostNote::read(line), Some(note));
            assert_eq!(note.to_string(), line);
        }
        assert_eq!(HostNote::read("the program has ended its turn"), None);
    }
}
