//! Puts clap's errors into one line, like all other errors of the program.

use std::error::Error as _;

use clap::error::{ContextKind, ContextValue, Error, ErrorKind};
use clap::{Arg, Command};
use glassraft_base::stdio::nearest;

/// Says what is wrong with a command line, and which option or subcommand of `command` was probably meant.
pub(crate) fn explain(error: &Error, command: &Command) -> String {
    let context = |kind| match error.get(kind) {
        Some(ContextValue::String(text)) => Some(text.as_str()),
        _ => None,
    };
    let argument = context(ContextKind::InvalidArg).unwrap_or_default();
    // clap appends the name of the value to a known option: `--nodes <N>`.
    let option = argument.split([' ', '[', '=']).next().unwrap_or_default();
    let word = context(ContextKind::InvalidSubcommand).unwrap_or(argument);
    let mistake = match error.kind() {
        ErrorKind::ValueValidation if let Some(reason) = error.source() => {
            return format!("{option}: {reason}");
        }
        ErrorKind::InvalidSubcommand => {
            let subcommands = command.get_subcommands();
            let names = subcommands.map(Command::get_name);
            return match nearest(word, names) {
                Some(known) => format!("there is no subcommand `{word}'; did you mean `{known}'?"),
                None => format!("there is no subcommand `{word}'; `glassraft --help' lists them"),
            };
        }
        ErrorKind::UnknownArgument if let Some(known) = nearest_option(word, command) => {
            return format!("invalid option '{word}'; did you mean `--{known}'?");
        }
        ErrorKind::UnknownArgument if word.len() > 1 && word.starts_with('-') => {
            format!("invalid option '{word}'")
        }
        ErrorKind::UnknownArgument | ErrorKind::ArgumentConflict => {
            format!("unexpected argument {word:?}")
        }
        // The parsers of values report `ValueValidation`, so this value is absent.
        ErrorKind::InvalidValue => format!("option '{option}' needs a value"),
        ErrorKind::TooManyValues => {
            let value = context(ContextKind::InvalidValue).unwrap_or_default();
            format!("unexpected value {value:?} for option '{option}'")
        }
        ErrorKind::InvalidUtf8 => "an argument is not valid UTF-8".to_owned(),
        other => other.to_string(),
    };
    let name = command.get_bin_name().unwrap_or("glassraft");
    format!("{mistake}; `{name} --help' shows the usage")
}

fn nearest_option<'a>(word: &str, command: &'a Command) -> Option<&'a str> {
    let options = command.get_arguments();
    let names = options.filter_map(Arg::get_long_and_visible_aliases);
    nearest(word.strip_prefix("--")?, names.flatten())
}
