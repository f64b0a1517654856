//! `glassraft exec`: runs console lines.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use anyhow::Context as _;
use clap::{ArgMatches, Command};
use glassraft_core::console::BlockingConsole;
use glassraft_core::world::Setup;

use crate::arguments::{self, option, path_operand, subcommand, value};
use crate::input::{BadLine, Lines};
use crate::output::Output;
use crate::promises;

const DEFAULT_SEED: u64 = 1;

const DESCRIPTION: &str = "\
Runs the console lines of FILE, or of standard input, on a new cluster with a leader. Time is virtual, and advances as \
far as each line needs.

For each line it prints `$ LINE', standard output and error of the command in their order, and `[exit N]'. It flushes \
after each line, so another program can wait for the output before it sends the next line.";

const NOTES: &str = "\
The lines are those of the page's console. `help' lists the commands:
  etcdctl put KEY VALUE         the first running node receives the request
  kill leader                   a command of the lab
  sleep 3                       wait 3 seconds in virtual time
  timeout 2 etcdctl get KEY     end the command after 2 seconds, with status 124
  etcdctl put KEY <<'EOF'       use the lines up to EOF as standard input
  COMMAND &                     run a job; its output appears after later lines
  wait                          wait for all jobs

Exit status: 0; 1 if a promise was broken; 2 for invalid options or files.";

pub(crate) fn command() -> Command {
    subcommand("exec", "run console lines on a new cluster", DESCRIPTION)
        .args([
            path_operand("file", "FILE").help("the console lines; the default is standard input"),
            arguments::system(),
            option("nodes", "N").value_parser(parse_nodes).help(
                "number of nodes, 1 to 15; the default is 5, and 3 for other systems than etcd",
            ),
            option("seed", "S")
                .value_parser(arguments::seed)
                .help(format!(
                    "seed of the random numbers, below 2^64; the default is {DEFAULT_SEED}"
                )),
        ])
        .after_help(NOTES)
}

fn parse_nodes(text: &str) -> Result<u8, String> {
    text.parse()
        .map_err(|_| format!("`{text}' is not a number from 1 to 15"))
}

/// Runs lines one after the other, and prints the output of each before it reads the next.
///
/// # Errors
/// The options are invalid, or a file cannot be read or written.
pub(crate) fn exec(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let mut setup = value(matches, "system").map_or_else(Setup::default, Setup::of);
    setup.nodes = value(matches, "nodes").unwrap_or(setup.nodes);
    let seed = value(matches, "seed").unwrap_or(DEFAULT_SEED);
    let mut lines = Lines::open(matches.get_one::<OsString>("file").map(Path::new))?;
    let mut console = BlockingConsole::new(setup, seed).context("the cluster cannot start")?;
    let mut output = Output::new();
    while let Some(line) = lines.next()? {
        let printed = match line {
            Ok(line) => console.run_line(&line),
            Err(BadLine { shown, error }) => Some(format!(
                "$ {shown}\nbash: the line cannot be read: {error}\n[exit 2]\n"
            )),
        };
        write!(output, "{}", printed.unwrap_or_default());
        if !output.flush()? {
            break;
        }
    }
    write!(output, "{}", console.finish().unwrap_or_default());
    output.flush()?;
    Ok(promises::report(console.observer()))
}
