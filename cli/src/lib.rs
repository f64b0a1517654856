//! The program `glassraft`, which serves the app and runs clusters without a browser.
//!
//! [`main`] parses the command line and calls one of the subcommands in `commands/`. Without a subcommand, `commands/app.rs`
//! serves the app. The modules beside `commands/` support the subcommands:
//!
//! | purpose | modules |
//! |---|---|
//! | the command line | `arguments/`, `list_option`, `help/` |
//! | reading | `input`, `built_in` (lessons and tasks by name), `lecture_file`, `hand_ins`, `backup/` (of a real etcd) |
//! | writing | `output`, `progress`, `promises` (violated properties), `save`, `status` (the exit status) |
//! | serving | `server/`, `app_files`, `embedded`, `token`, `voting/` (the phones of a class) |
//! | processes | `programs/` (students' programs as nodes), `interrupt`, `open_file_limit` |
//!
//! Beside this folder, `cli/recorder/` has the Go code that `glassraft record` adds to a lab, and `cli/fixtures/` starts
//! clusters for test suites.
//!
//! # Exit statuses
//!
//! A subcommand that judges something or answers a question ends with a `Status`, whose variants state the rule. Any error
//! counts as invalid input, and gives the status 2.
//!
//! # Adding a subcommand
//!
//! A subcommand needs a module in `commands/`, a line in `COMMANDS`, and a topic with examples in `help/topics.rs`. It takes
//! the common options from `arguments/`, and writes files with `save`, which tells the user if one is replaced.
#![cfg_attr(doc, doc = concat!("\n", include_str!("../README.md")))]

mod app_files;
mod arguments;
mod backup;
mod built_in;
mod commands;
mod embedded;
mod hand_ins;
mod help;
mod input;
mod interrupt;
mod lecture_file;
mod list_option;
mod open_file_limit;
mod output;
mod programs;
mod progress;
mod promises;
mod save;
mod server;
mod status;
mod token;
mod voting;

use std::ffi::OsString;
use std::io::Write as _;
use std::process::ExitCode;

use anyhow::bail;
use clap::error::ErrorKind;
use clap::{ArgAction, ArgMatches, Command};

use arguments::{effective_words, explain, strict_option, switch, with_help, with_help_subcommand};
use commands::{
    app, check, class, diagnose, exec, experiment, explore, grade, lesson, link, live, logs, man,
    manual, open, practice, record, run, search, soak, task, timing,
};
pub use embedded::{Embedded, Files};

/// The exit status for invalid input.
const INVALID_INPUT: u8 = 2;

/// A subcommand: the function that declares its arguments, and the one that runs it.
type Subcommand = (fn() -> Command, fn(&ArgMatches) -> anyhow::Result<ExitCode>);

const COMMANDS: [Subcommand; 23] = [
    (exec::command, exec::exec),
    (run::command, run::run),
    (lesson::command, lesson::lesson),
    (task::command, task::task),
    (logs::command, logs::logs),
    (timing::command, timing::timing),
    (experiment::command, experiment::experiment),
    (explore::command, explore::explore),
    (practice::command, practice::practice),
    (check::command, check::check),
    (record::command, record::record),
    (diagnose::command, diagnose::diagnose),
    (soak::command, soak::soak),
    (grade::command, grade::grade),
    (class::command, class::class),
    (open::command, open::open),
    (live::command, live::live),
    (link::link_command, link::link),
    (link::unlink_command, link::unlink),
    (search::command, search::search),
    (manual::command, manual::manual),
    (man::completions_command, |matches| {
        man::completions(with_help_subcommand(program()), matches)
    }),
    (man::man_command, |matches| {
        man::man(
            help::with_examples(program()).mut_subcommands(help::with_examples),
            matches,
        )
    }),
];

/// Runs the command line of this process.
pub fn main(embedded: Embedded) -> ExitCode {
    embedded.install();
    open_file_limit::raise_limit();
    run_command().unwrap_or_else(|error| {
        let _stderr_closed = writeln!(std::io::stderr(), "glassraft: {error:#}");
        ExitCode::from(INVALID_INPUT)
    })
}

/// The declaration of the whole command line.
fn program() -> Command {
    let general = arguments::subcommand(
        "glassraft",
        "Watch the Raft consensus algorithm at work in a simulated etcd cluster",
        "Glassraft simulates an etcd cluster, so that you can watch the Raft consensus algorithm at work. Without a \
         subcommand, it serves the app on this machine and opens it in your browser. To learn about a subcommand and \
         its options, run `glassraft help SUBCOMMAND'.",
    );
    let version = switch("version").short('V').action(ArgAction::Version);
    with_help(general.args(app::options()))
        .bin_name("glassraft")
        .no_binary_name(true)
        .version(env!("CARGO_PKG_VERSION"))
        .disable_version_flag(true)
        .arg(version.help("Print the version."))
        .arg(strict_option())
        .override_usage("glassraft SUBCOMMAND\n       glassraft [OPTIONS]")
        .after_help(
            "The exit status is 1 if something that was judged has failed, otherwise 3 if something is undecided, and \
             otherwise 0. Invalid input gives 2. The answer `no' to a question is not a failure, unless you add --strict.",
        )
        .args_override_self(true)
        .args_conflicts_with_subcommands(true)
        .subcommand_help_heading("Subcommands")
        .subcommand_value_name("SUBCOMMAND")
        .subcommands(COMMANDS.map(|(declare, _)| with_help(declare())))
}

fn run_command() -> anyhow::Result<ExitCode> {
    let mut program = with_help_subcommand(program());
    let words = effective_words(&program, std::env::args_os().skip(1).collect());
    let matches = match program.try_get_matches_from_mut(&words) {
        Ok(matches) => matches,
        Err(error) if error.use_stderr() => {
            let named = words.first().and_then(|name| program.find_subcommand(name));
            bail!(explain(&error, named.unwrap_or(&program)))
        }
        // clap returns the help and the version as errors.
        Err(text) => {
            check_saved_run(&mut program, &words[..words.len() - 1])?;
            return output::print(&match text.kind() {
                ErrorKind::DisplayHelp => help_text(&mut program, &words),
                _ => text.to_string(),
            });
        }
    };
    for (command, (_, run)) in program.get_subcommands().zip(COMMANDS) {
        if let Some(own) = matches.subcommand_matches(command.get_name()) {
            return run(own);
        }
    }
    app::page(&matches)
}

/// The help that the last of these words asks for.
fn help_text(parser: &mut Command, words: &[OsString]) -> String {
    let length = match words.last() {
        Some(word) if word == "-h" => help::Length::Summary,
        _ => help::Length::Whole,
    };
    let before = parser.try_get_matches_from_mut(&words[..words.len() - 1]);
    let is_check = before.is_ok_and(|it| it.subcommand_matches("task").is_some_and(task::is_check));
    let declared = program();
    let command = match declared.find_subcommand(&words[0]) {
        _ if is_check => with_help(task::check_command()),
        Some(named) if named.get_name() == "task" => with_help(task::verify_command()),
        Some(named) => named.clone(),
        None => {
            let all = parser
                .get_subcommands()
                .cloned()
                .chain([task::check_command()]);
            return help::general(declared, &Vec::from_iter(all), length);
        }
    };
    // clap passes a global option on to the subcommands only when it builds the whole program.
    help::of_subcommand(command.arg(strict_option()), length)
}

/// Reads the saved run of `glassraft live`, if the words before a request for help name one. An invalid value is
/// reported before the help, and this is the one value that clap cannot check.
fn check_saved_run(program: &mut Command, words: &[OsString]) -> anyhow::Result<()> {
    if let Ok(matches) = program.try_get_matches_from_mut(words)
        && let Some(own) = matches.subcommand_matches("live")
    {
        live::read_start(own)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    /// clap checks a subcommand only when it is used, and only in a debug build.
    #[test]
    fn the_declarations_are_consistent() {
        super::program().debug_assert();
    }

    /// The main help would omit a subcommand that has no topic.
    #[test]
    fn each_subcommand_has_a_topic() {
        for command in super::program().get_subcommands() {
            assert!(
                crate::help::manual_page(command.get_name()).is_some(),
                "{command}"
            );
        }
    }
}
