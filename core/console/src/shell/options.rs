//! The options of the programs around `etcdctl`.

use std::ffi::OsString;

use glassraft_base::stdio::{CommandOutput, displayed};
use lexopt::{Arg, Parser};

use super::error::not_simulated;

/// The options of a program.
#[derive(Debug)]
pub(super) struct Usage {
    pub(super) program: &'static str,
    /// The options, separated by blanks. Each lists its spellings, and ends with `=` if it takes a value: `-q -n,--lines=`.
    pub(super) options: &'static str,
    /// Whether the first operand ends the options, because it begins another command.
    pub(super) ends_at_operand: bool,
}

/// The arguments of a command.
#[derive(Debug, Default)]
pub(super) struct Arguments {
    /// The given options, each in its first spelling and with its value.
    pub(super) options: Vec<(&'static str, String)>,
    pub(super) operands: Vec<String>,
}

impl Usage {
    pub(super) fn read(&self, words: &[String]) -> Result<Arguments, CommandOutput> {
        let fail = |error| CommandOutput::failure(format!("{}: {error}", self.program), 2);
        let text = |word: OsString| word.to_string_lossy().into_owned();
        let mut parser = Parser::from_args(words);
        let mut read = Arguments::default();
        parser.set_short_equals(false);
        while let Some(argument) = parser.next().map_err(fail)? {
            let typed = match argument {
                Arg::Short(letter) => format!("-{letter}"),
                Arg::Long(name) => format!("--{name}"),
                Arg::Value(operand) => {
                    read.operands.push(text(operand));
                    if self.ends_at_operand {
                        read.operands
                            .extend(parser.raw_args().map_err(fail)?.map(text));
                    }
                    continue;
                }
            };
            let mut known = self.options.split_whitespace();
            let found = known.find(|it| it.split([',', '=']).any(|name| name == typed));
            let option = found.ok_or_else(|| self.unknown(&typed))?;
            let value = if option.ends_with('=') {
                Some(parser.value().map_err(fail)?)
            } else if typed.starts_with("--") {
                parser.optional_value()
            } else {
                None
            };
            read.options
                .push((first_spelling(option), value.map(text).unwrap_or_default()));
        }
        Ok(read)
    }

    fn unknown(&self, option: &str) -> CommandOutput {
        let known: Vec<&str> = self
            .options
            .split_whitespace()
            .map(first_spelling)
            .collect();
        let what = format!("the option {}", displayed(option));
        not_simulated(
            self.program,
            &what,
            &format!("you can use {}", known.join(" ")),
        )
    }
}

fn first_spelling(option: &str) -> &str {
    option.split([',', '=']).next().unwrap_or(option)
}

impl Arguments {
    pub(super) fn has(&self, option: &'static str) -> bool {
        self.values(option).next().is_some()
    }

    pub(super) fn values(&self, option: &'static str) -> impl DoubleEndedIterator<Item = &str> {
        let given = self.options.iter().filter(move |(name, _)| *name == option);
        given.map(|(_, value)| value.as_str())
    }
}
