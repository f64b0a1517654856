//! The option `--format` of a subcommand that prints text or JSON.

use clap::{Arg, ArgMatches};

use super::declare::option;
use super::values::one_of;

/// Declares `--format`. Its help says `what` is printed, such as "the answer".
pub(crate) fn format_option(what: &str) -> Arg {
    option("format", "FORMAT")
        .value_parser(one_of(vec![("text", ()), ("json", ())]))
        .help(format!("Print {what} in this format. The default is text."))
}

/// Whether `--format json` is in effect, also in a subcommand that has further formats.
pub(crate) fn wants_json(matches: &ArgMatches) -> bool {
    let last = matches.get_raw("format").and_then(Iterator::last);
    last.is_some_and(|name| name == "json")
}
