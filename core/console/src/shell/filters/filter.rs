//! What all filters have in common.

use std::fmt;

use glassraft_base::stdio::{CommandOutput, MAX_LINE_BYTES, displayed};

use crate::shell::error::not_simulated;

/// The most that a filter holds back or prints at once, in bytes.
pub(super) const MAX_BYTES: usize = MAX_LINE_BYTES;

pub(super) type Parsed = Result<Box<dyn Filter>, CommandOutput>;

/// What a filter has printed.
#[derive(Debug, Default)]
pub(crate) struct Written {
    pub(crate) out: String,
    pub(crate) error: String,
}

impl Written {
    /// Whether a filter that holds back `held` bytes is over the limit. If so, this also reports the error.
    pub(super) fn overflows(&mut self, program: &str, held: usize) -> bool {
        let overflows = held.max(self.out.len()) > MAX_BYTES;
        if overflows {
            self.out.clear();
            self.error += &format!("{program}: too much data; the limit is {MAX_BYTES} bytes\n");
        }
        overflows
    }
}

/// A program that reads its input line by line, so that it can follow a watch.
pub(crate) trait Filter: fmt::Debug {
    /// Reads a line with its end, which only the last one can lack. Returns whether it needs more.
    fn read(&mut self, line: &str, written: &mut Written) -> bool;

    /// Ends the input, and returns the exit status.
    fn finish(&mut self, written: &mut Written) -> i32;
}

pub(super) fn refuse_files(program: &str, files: &[String]) -> Result<(), CommandOutput> {
    files
        .iter()
        .find(|file| *file != "-")
        .map_or(Ok(()), |file| {
            let what = format!("reading the file `{}'", displayed(file));
            Err(not_simulated(
                program,
                &what,
                "leave it out to read the pipe",
            ))
        })
}

/// Spells out a number such as the one in `head -5` as the value of an option.
pub(super) fn with_number_as(option: &str, words: &[String]) -> Vec<String> {
    let mut spelled = words.to_vec();
    if let Some(first) = spelled.first_mut()
        && first
            .strip_prefix('-')
            .is_some_and(|it| it.parse::<usize>().is_ok())
    {
        first.replace_range(..1, option);
    }
    spelled
}
