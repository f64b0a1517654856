//! The option `--strict`, which every subcommand accepts.

use clap::{Arg, ArgMatches};

use super::declare::switch;

const HELP: &str = "\
Also exit with status 1 if `logs', `timing', `explore', `experiment' or `search' answers `no', or if any command of `exec' \
fails, and with status 3 if any run of `soak' is undecided. Other subcommands are not affected.";

pub(crate) fn strict_option() -> Arg {
    switch("strict")
        .global(true)
        .help_heading("Global options")
        .help(HELP)
}

pub(crate) fn is_strict(matches: &ArgMatches) -> bool {
    matches.get_flag("strict")
}
