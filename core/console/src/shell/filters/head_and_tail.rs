//! `head` and `tail`. Both cut their input at a place that is counted from its start or its end, and print one side.

use std::collections::VecDeque;

use glassraft_base::stdio::{CommandOutput, displayed};

use crate::shell::options::Usage;

use super::filter::{Filter, Parsed, Written, refuse_files, with_number_as};

#[derive(Debug, Default)]
struct End {
    program: &'static str,
    is_head: bool,
    counts_bytes: bool,
    counts_from_start: bool,
    count: usize,
    /// How many lines or bytes were read.
    seen: usize,
    /// The last `count` lines or bytes, if they are counted from the end.
    held: VecDeque<u8>,
    has_failed: bool,
}

pub(super) fn parse(words: &[String], is_head: bool) -> Parsed {
    let program = if is_head { "head" } else { "tail" };
    let usage = Usage {
        program,
        options: "-n,--lines= -c,--bytes=",
        ends_at_operand: false,
    };
    let arguments = match words {
        [from] if !is_head && from.starts_with('+') => usage.read(&[format!("-n{from}")])?,
        _ => usage.read(&with_number_as("-n", words))?,
    };
    refuse_files(program, &arguments.operands)?;
    let (option, number) = arguments
        .options
        .last()
        .map_or(("-n", "10"), |(name, value)| (name, value));
    let counts_bytes = option == "-c";
    let count: usize = number
        .strip_prefix('-')
        .unwrap_or(number)
        .parse()
        .map_err(|_| {
            let unit = if counts_bytes { "bytes" } else { "lines" };
            CommandOutput::failure(
                format!(
                    "{program}: invalid number of {unit}: ‘{}’",
                    displayed(number)
                ),
                1,
            )
        })?;
    let starts_at = !is_head && number.starts_with('+');
    Ok(Box::new(End {
        program,
        is_head,
        counts_bytes,
        counts_from_start: starts_at || is_head && !number.starts_with('-'),
        count: count.saturating_sub(starts_at.into()),
        ..End::default()
    }))
}

impl Filter for End {
    fn read(&mut self, line: &str, written: &mut Written) -> bool {
        let mut passed = Vec::new();
        for unit in line
            .as_bytes()
            .chunks(if self.counts_bytes { 1 } else { usize::MAX })
        {
            self.seen += 1;
            if self.counts_from_start {
                if (self.seen <= self.count) == self.is_head {
                    passed.extend(unit);
                }
                continue;
            }
            self.held.extend(unit);
            if self.seen > self.count {
                let last = self
                    .held
                    .iter()
                    .position(|it| self.counts_bytes || *it == b'\n');
                let oldest = self.held.drain(..last.map_or(self.held.len(), |it| it + 1));
                if self.is_head {
                    passed.extend(oldest);
                }
            }
        }
        written.out += &String::from_utf8_lossy(&passed);
        self.has_failed = written.overflows(self.program, self.held.len());
        let has_enough = self.is_head && self.counts_from_start && self.seen >= self.count;
        !self.has_failed && !has_enough
    }

    fn finish(&mut self, written: &mut Written) -> i32 {
        if !self.is_head && !self.has_failed {
            written.out += &String::from_utf8_lossy(self.held.make_contiguous());
        }
        self.has_failed.into()
    }
}
