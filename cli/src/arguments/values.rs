//! Parses the values of options, and takes them out of clap's matches.
//!
//! The error of a parser names the value, and [`explain`](super::explain) puts the option before it.

use std::ffi::OsStr;
use std::fmt::Display;
use std::num::{IntErrorKind, ParseIntError};
use std::str::FromStr;

use clap::builder::{PossibleValue, TypedValueParser, ValueParser};
use clap::{Arg, ArgMatches, Command};
use glassraft_run::systems;
use glassraft_world::SystemKind;

use super::declare::option;

/// The value of an argument, if it was given or has a default.
pub(crate) fn value<T: Clone + Send + Sync + 'static>(matches: &ArgMatches, id: &str) -> Option<T> {
    matches.get_one(id).cloned()
}

/// All values of a repeatable argument.
pub(crate) fn values<T: Clone + Send + Sync + 'static>(matches: &ArgMatches, id: &str) -> Vec<T> {
    let given = matches.get_many(id).into_iter().flatten();
    given.cloned().collect()
}

/// The options with their texts in the order of the command line, for options that override or extend each other.
pub(crate) fn in_order<T: Copy>(
    matches: &ArgMatches,
    options: impl IntoIterator<Item = (&'static str, T)>,
) -> Vec<(T, String)> {
    let mut given = Vec::new();
    for (id, option) in options {
        let places = matches.indices_of(id).into_iter().flatten();
        let texts = values::<String>(matches, id);
        given.extend(places.zip(texts).map(|(at, text)| (at, (option, text))));
    }
    given.sort_by_key(|(at, _)| *at);
    given.into_iter().map(|(_, found)| found).collect()
}

/// Parses a value such as an address.
///
/// # Errors
/// The text is not of this type.
pub(crate) fn parsed<T: FromStr<Err: Display>>(text: &str) -> Result<T, String> {
    text.parse().map_err(|error| format!("`{text}': {error}"))
}

/// Parses a whole number.
///
/// # Errors
/// The text is not a whole number, or the number is too large for this type.
pub(crate) fn number<T: FromStr<Err = ParseIntError>>(text: &str) -> Result<T, String> {
    text.parse().map_err(|error| bad_number(text, &error))
}

/// Explains why a text could not be parsed as a whole number.
pub(crate) fn bad_number(text: &str, error: &ParseIntError) -> String {
    match error.kind() {
        IntErrorKind::PosOverflow => format!("`{text}' is too large"),
        _ => format!("`{text}' is not a whole number"),
    }
}

/// Parses the seed of a run.
///
/// # Errors
/// The text is no such number.
pub(crate) fn seed(text: &str) -> Result<u64, String> {
    text.parse()
        .map_err(|_| format!("`{text}' is not a whole number below 2^64"))
}

/// A parser that accepts the names in a table.
pub(crate) fn one_of<T: Copy + Send + Sync + 'static>(
    table: Vec<(&'static str, T)>,
) -> ValueParser {
    let names: Vec<_> = table.iter().map(|(name, _)| *name).collect();
    let list = names.join(", ");
    suggesting(names, move |text: &str| {
        let found = table.iter().find(|(name, _)| *name == text);
        found
            .map(|(_, meaning)| *meaning)
            .ok_or_else(|| format!("`{text}' is not one of {list}"))
    })
}

/// The option `--system`.
pub(crate) fn system() -> Arg {
    let names: Vec<_> = systems::all().map(SystemKind::id).collect();
    let list = names.join(", ");
    let parse = move |text: &str| {
        systems::by_name(text).ok_or_else(|| format!("`{text}' is not one of {list}"))
    };
    option("system", "NAME")
        .value_parser(suggesting(names, parse))
        .help("Simulate this system. The default is etcd.")
}

/// A parser whose usual values appear in the help and in completions. It may accept others, too.
pub(crate) fn suggesting(names: Vec<&'static str>, parser: impl TypedValueParser) -> ValueParser {
    ValueParser::new(Suggesting { names, parser })
}

#[derive(Clone)]
struct Suggesting<P> {
    names: Vec<&'static str>,
    parser: P,
}

impl<P: TypedValueParser> TypedValueParser for Suggesting<P> {
    type Value = P::Value;

    fn parse_ref(
        &self,
        command: &Command,
        argument: Option<&Arg>,
        text: &OsStr,
    ) -> Result<Self::Value, clap::Error> {
        self.parser.parse_ref(command, argument, text)
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let names = self.names.iter().map(|name| PossibleValue::new(*name));
        (!self.names.is_empty()).then(|| Box::new(names) as Box<dyn Iterator<Item = _>>)
    }
}
