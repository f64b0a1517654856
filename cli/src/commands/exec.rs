//! `glassraft exec`: runs console lines.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_console::BlockingConsole;
use glassraft_raft::Settings;
use glassraft_run::Run;
use glassraft_share::TableStart;
use glassraft_world::orders::{Order, Setting};
use glassraft_world::{Setup, SystemKind};

use crate::arguments::{self, ToBreak, is_strict, option, path_operand, subcommand, switch, value};
use crate::commands::logs;
use crate::input::{BadLine, Lines};
use crate::output::Output;
use crate::promises;
use crate::status::Status;

const DEFAULT_SEED: u64 = 1;

const DESCRIPTION: &str = "\
Starts a new cluster, waits until it has elected a leader, and runs console commands from FILE or standard input. \
The cluster runs in simulated time, which advances only as far as each command requires.

For each command, it prints `$ LINE', then the command's standard output and standard error in the order they were \
written, and finally `[exit N]'. The output is flushed after every command, so another program can read it before \
sending the next one.";

const NOTES: &str = "\
The commands are the same as in the app's console, and `help' lists them all. For example:
  etcdctl put KEY VALUE         Send a request to the first running node.
  kill leader                   Crash the leader.
  sleep 3                       Let 3 seconds of simulated time pass.
  timeout 2 etcdctl get KEY     Give up after 2 seconds, with exit status 124.
  etcdctl put KEY <<'EOF'       Use the lines up to EOF as standard input.
  COMMAND &                     Start a background job, whose output appears later.
  wait                          Wait for all background jobs to finish.
  help shell                    Explain pipes, variables, && and $(…).

A command that does not end by itself, such as `etcdctl watch', is stopped unless its line ends with `&'.

As in a shell, a failed command does not stop the script. The exit status is 1 if the last command or any `expect' failed, or a checked \
property was violated, otherwise 3 if a property is undecided, and 2 if an option or the file is invalid. With --strict, \
any failed command gives the status 1, unless you write `|| true' after it.";

pub(crate) fn command() -> Command {
    subcommand("exec", "Run console commands on a new cluster", DESCRIPTION)
        .args([
            path_operand("file", "FILE").help("Read the commands from this file instead of standard input."),
            arguments::system(),
            option("nodes", "N").value_parser(parse_nodes).help(
                "Start N nodes, from 1 to 15. The default is 5 for etcd and Raft, and 3 for the other systems.",
            ),
            option("logs", "TABLE").help(
                "Start the paper's Raft from this table of logs, without waiting for a leader. `glassraft logs --help' \
                 explains the notation.",
            ),
            switch("manual").help(
                "Start the paper's Raft as after `set manual on', so that even a leader in the table sends nothing until \
                 it is told to.",
            ),
            ToBreak::option(),
            option("seed", "S")
                .value_parser(arguments::seed)
                .help(format!(
                    "Use this random seed, a whole number below 2^64. The default is {DEFAULT_SEED}."
                )),
        ])
        .after_help(NOTES)
}

fn parse_nodes(text: &str) -> Result<u8, String> {
    text.parse()
        .map_err(|_| format!("`{text}' is not a number from 1 to 15"))
}

fn system_of(matches: &ArgMatches) -> SystemKind {
    let usual = if matches.contains_id("logs") || matches.get_flag("manual") {
        SystemKind::Raft
    } else {
        SystemKind::Etcd
    };
    value(matches, "system").unwrap_or(usual)
}

/// Starts the cluster that the options describe.
fn start(matches: &ArgMatches) -> anyhow::Result<BlockingConsole> {
    let system = system_of(matches);
    let nodes = value::<u8>(matches, "nodes");
    let broken = ToBreak::read(matches, system)?;
    let is_manual = matches.get_flag("manual");
    ensure!(
        !is_manual || system == SystemKind::Raft,
        "--manual can only be used with --system raft"
    );
    let settings = Settings::default()
        .with_broken(broken.of_raft)
        .with(Setting::Timers(!is_manual))
        .with(Setting::Sending(!is_manual));
    let seed = value(matches, "seed").unwrap_or(DEFAULT_SEED);
    let Some(text) = value::<String>(matches, "logs") else {
        let mut setup = Setup::of_system(system);
        setup.nodes = nodes.unwrap_or(setup.nodes);
        for rule in broken.of_etcd.iter() {
            setup.options.set_broken(rule, true);
        }
        let mut run = Run::new(setup, seed).context("cannot start the cluster")?;
        for setting in settings.changes() {
            run.act(Order::Set(setting).action())?;
        }
        return Ok(if is_manual {
            BlockingConsole::with_run(run)
        } else {
            BlockingConsole::when_ready(run)
        });
    };
    ensure!(
        system == SystemKind::Raft,
        "--logs can only be used with --system raft"
    );
    let table = logs::read_text_or_file(&text)
        .context("--logs")?
        .into_table();
    let rows = table.rows().len();
    if let Some(count) = nodes.filter(|count| usize::from(*count) != rows) {
        bail!("--nodes is {count}, but the table has {rows} nodes");
    }
    let run = TableStart::new(table, seed).with_settings(settings).run();
    Ok(BlockingConsole::with_run(
        run.context("--logs: nodes cannot start from this table")?,
    ))
}

/// Runs lines one after the other, and prints the output of each before it reads the next.
///
/// # Errors
/// The options are invalid, or a file cannot be read or written.
pub(crate) fn exec(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let mut output = Output::new();
    if let Some(names) = ToBreak::list(matches, system_of(matches))? {
        write!(output, "{names}");
        output.flush()?;
        return Ok(ExitCode::SUCCESS);
    }
    let mut lines = Lines::open(matches.get_one::<OsString>("file").map(Path::new))?;
    let mut console = start(matches)?;
    let mut unreadable = None;
    let mut has_last_failed = false;
    while let Some(line) = lines.next()? {
        match line {
            Ok(line) => {
                let has_command = console.is_command_open() || !is_blank_or_comment(&line);
                if let Some((transcript, exit)) = console.run_line_with_status(&line) {
                    write!(output, "{transcript}");
                    if has_command {
                        has_last_failed = exit != 0;
                    }
                }
            }
            Err(BadLine { shown, error }) => {
                writeln!(
                    output,
                    "$ {shown}\nbash: the line cannot be read: {error}\n[exit 2]"
                );
                has_last_failed = true;
                if console.first_failure().is_none() {
                    unreadable.get_or_insert(shown);
                }
            }
        }
        if !output.flush()? {
            break;
        }
    }
    if let Some((transcript, exit)) = console.finish_with_status() {
        write!(output, "{transcript}");
        has_last_failed = exit != 0;
    }
    output.flush()?;
    let status = promises::report(console.observer());
    if is_strict(matches)
        && let Some(line) = unreadable.as_deref().or(console.first_failure())
    {
        eprintln!("glassraft: the first line that failed is `{line}'");
        return Ok(Status::Failed.into());
    }
    if let Some(line) = console.first_unmet_expectation() {
        eprintln!("glassraft: the first expectation that failed is in `{line}'");
        return Ok(Status::Failed.into());
    }
    Ok(status.max(Status::Failed.when(has_last_failed)).into())
}

fn is_blank_or_comment(line: &str) -> bool {
    let text = line.trim_start();
    text.is_empty() || text.starts_with('#')
}
