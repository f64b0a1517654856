//! The option `--list`, which prints the names that a subcommand accepts.

use std::process::ExitCode;

use anyhow::ensure;
use clap::{Arg, ArgMatches};
use serde::Serialize;
use serde_json::json;

use crate::arguments::{format_option, switch, wants_json};
use crate::output;

#[derive(Serialize)]
pub(crate) struct Item {
    pub(crate) name: String,
    pub(crate) kind: &'static str,
    pub(crate) title: String,
}

/// Declares `--list`. Its help says `what` is listed.
pub(crate) fn option(what: &str) -> Arg {
    switch("list").help(format!("List {what}."))
}

/// `--list` and `--format`, for a subcommand that prints nothing else as JSON.
pub(crate) fn options(what: &str) -> [Arg; 2] {
    [option(what), format_option("that list")]
}

/// Reads what [`options`] declares.
///
/// # Errors
/// JSON is wanted, but no list.
pub(crate) fn is_wanted(matches: &ArgMatches) -> anyhow::Result<bool> {
    let is_list = matches.get_flag("list");
    ensure!(
        is_list || !wants_json(matches),
        "--format json can only be used with --list"
    );
    Ok(is_list)
}

/// Prints JSON, or a line for each item, which tells its kind if there are several.
///
/// # Errors
/// Standard output cannot be written to.
pub(crate) fn print(items: &[Item], matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if wants_json(matches) {
        return output::print(&format!("{:#}\n", json!({ "items": items })));
    }
    let width = items.iter().map(|item| item.name.len()).max().unwrap_or(0);
    let is_mixed = items.iter().any(|item| item.kind != items[0].kind);
    let lines = items.iter().map(|Item { name, kind, title }| {
        if is_mixed {
            format!("{name:width$}  {kind:7}  {title}\n")
        } else {
            format!("{name:width$}  {title}\n")
        }
    });
    output::print(&lines.collect::<String>())
}
