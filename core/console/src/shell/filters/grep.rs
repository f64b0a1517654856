//! `grep`, `egrep` and `fgrep`.

use std::collections::VecDeque;

use glassraft_base::stdio::{CommandOutput, displayed};

use crate::shell::options::{Arguments, Usage};

use super::filter::{Filter, Parsed, Written, refuse_files, with_number_as};
use super::pattern::{Dialect, Pattern};

const USAGE: Usage = Usage {
    program: "grep",
    options: "-E,--extended-regexp -F,--fixed-strings -e,--regexp= -i,--ignore-case -v,--invert-match \
        -w,--word-regexp -x,--line-regexp -o,--only-matching -c,--count -n,--line-number -q,--quiet,--silent \
        -m,--max-count= -A,--after-context= -B,--before-context= -C,--context= -a,--text -s,--no-messages \
        --color,--colour --line-buffered",
    ends_at_operand: false,
};

#[derive(Debug)]
struct Grep {
    pattern: Pattern,
    arguments: Arguments,
    max_count: usize,
    /// How many lines to print before a selected one.
    before: Option<usize>,
    after: Option<usize>,
    progress: Progress,
}

#[derive(Debug, Default)]
struct Progress {
    lines: usize,
    selected: usize,
    last_printed: Option<usize>,
    /// The number of the last line in the context of a selected one.
    context_end: usize,
    /// The lines that may turn out to precede a selected one.
    held: VecDeque<String>,
    held_bytes: usize,
    has_failed: bool,
}

pub(super) fn parse(words: &[String], usual: Dialect) -> Parsed {
    let arguments = USAGE.read(&with_number_as("-C", words))?;
    let mut given: Vec<&str> = arguments.values("-e").collect();
    let mut files = &arguments.operands[..];
    if given.is_empty() {
        let missing = || CommandOutput::failure("Usage: grep [OPTION]... PATTERNS [FILE]...", 2);
        given.push(files.split_off_first().ok_or_else(missing)?);
    }
    refuse_files("grep", files)?;
    let dialect = match (arguments.has("-F"), arguments.has("-E")) {
        (true, _) => Dialect::Fixed,
        (_, true) => Dialect::Extended,
        _ => usual,
    };
    let around = match (arguments.has("-x"), arguments.has("-w")) {
        (true, _) => ("^", "$"),
        (_, true) => (r"\b{start-half}", r"\b{end-half}"),
        _ => ("", ""),
    };
    let number = |option| {
        let invalid = |text| {
            CommandOutput::failure(
                format!("grep: {option} needs a number, not `{}'", displayed(text)),
                2,
            )
        };
        let last = arguments.values(option).next_back();
        last.map(|text| text.parse::<usize>().map_err(|_| invalid(text)))
            .transpose()
    };
    let patterns: Vec<&str> = given.iter().flat_map(|it| it.split('\n')).collect();
    Ok(Box::new(Grep {
        pattern: Pattern::new(&patterns, dialect, arguments.has("-i"), around)?,
        max_count: number("-m")?.unwrap_or(usize::MAX),
        before: number("-B")?.or(number("-C")?),
        after: number("-A")?.or(number("-C")?),
        arguments,
        progress: Progress::default(),
    }))
}

impl Grep {
    /// Prints a line, whose mark says whether it is selected or only context.
    fn print(&mut self, number: usize, mark: char, line: &str, out: &mut String) {
        if self.arguments.has("-c") || self.arguments.has("-q") {
            return;
        }
        let has_gap = self
            .progress
            .last_printed
            .replace(number)
            .is_some_and(|last| last + 1 < number);
        if has_gap && self.before.or(self.after).is_some() {
            out.push_str("--\n");
        }
        let prefix = if self.arguments.has("-n") {
            format!("{number}{mark}")
        } else {
            String::new()
        };
        if !self.arguments.has("-o") {
            out.extend([&prefix, line, "\n"]);
            return;
        }
        let mut from = 0;
        while from < line.len()
            && let Some(found) = self.pattern.find(line, from)
        {
            from = found.end;
            if found.is_empty() {
                from += line[from..].chars().next().map_or(1, char::len_utf8);
            } else {
                out.extend([&prefix, &line[found], "\n"]);
            }
        }
    }
}

impl Filter for Grep {
    fn read(&mut self, line: &str, written: &mut Written) -> bool {
        let text = line.trim_end_matches('\n');
        self.progress.lines += 1;
        let number = self.progress.lines;
        if self.progress.selected < self.max_count
            && self.pattern.is_in(text) != self.arguments.has("-v")
        {
            while let Some(earlier) = self.progress.held.pop_front() {
                self.print(
                    number - self.progress.held.len() - 1,
                    '-',
                    &earlier,
                    &mut written.out,
                );
            }
            self.print(number, ':', text, &mut written.out);
            self.progress.held_bytes = 0;
            self.progress.selected += 1;
            self.progress.context_end = number.saturating_add(self.after.unwrap_or(0));
        } else if number <= self.progress.context_end {
            self.print(number, '-', text, &mut written.out);
        } else if let Some(before) = self.before {
            let Progress {
                held, held_bytes, ..
            } = &mut self.progress;
            held.push_back(text.to_owned());
            *held_bytes += text.len() + 1;
            if held.len() > before {
                *held_bytes -= held.pop_front().map_or(0, |it| it.len() + 1);
            }
        }
        let progress = &mut self.progress;
        progress.has_failed = written.overflows("grep", progress.held_bytes);
        let has_enough = progress.selected == self.max_count && number >= progress.context_end
            || progress.selected > 0 && self.arguments.has("-q");
        !progress.has_failed && !has_enough
    }

    fn finish(&mut self, written: &mut Written) -> i32 {
        if self.progress.has_failed {
            return 2;
        }
        if self.arguments.has("-c") && !self.arguments.has("-q") {
            written.out += &format!("{}\n", self.progress.selected);
        }
        (self.progress.selected == 0).into()
    }
}
