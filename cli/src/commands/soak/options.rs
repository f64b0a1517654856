//! The options of `glassraft soak`, and which of them go together.

use std::ffi::OsString;
use std::num::NonZero;
use std::ops::Range;
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_raft::RuleChanges;
use glassraft_run::soak::SoakOptions;
use glassraft_world::{MAX_NODES, SystemKind};

use crate::arguments::{
    self, BaseUrl, ToBreak, format_option, number, option, path_operand, subcommand, switch, value,
    wants_json,
};

use super::plan_options;
use super::programs::{self, DEFAULT_LINES_LIMIT, ProgramSoak};

const DEFAULT_EVENTS: u64 = 10_000;

const USAGE: &str = "\
glassraft soak --seeds A..B [OPTIONS]
       glassraft soak --program COMMAND [OPTIONS]
       glassraft soak --program COMMAND FILE [--seeds A..B] [--jobs J]";

const DESCRIPTION: &str = "\
For each seed, this subcommand starts a randomly configured cluster with clients, injects the kinds of fault that \
Raft tolerates, and checks the run. If a property is violated, it removes the actions that are not needed to \
reproduce the violation and saves the rest as the scenario file soak-SEED.json in the current folder. It also prints \
a link to the violating event, which you can append to the app's URL. Except with Redis or a broken rule, it also \
checks that a connected majority elects a leader and completes a write once the faults stop.

With --program, it injects faults into clusters of your own program, in real time, until a property is violated. It \
then looks for a smaller set of faults that still causes a violation, and saves it as the lesson file soak-SEED.md. \
Pass that file as FILE to rerun it and see how often it fails. Each cluster runs in its own empty working directory.

An earlier file of the same name is kept, for example as soak-0.old-1.json.";

const SEEDS_HELP: &str = "\
Use the seeds from A up to, but not including, B. With --program, the default is 0..20, or 0..5 if you give a FILE.";

const NODES_HELP: &str = "\
Start N nodes, from 1 to 15. By default, the seed picks a number from 1 to 7. With --program, N can be up to 25 and \
defaults to 3.";

const JOBS_HELP: &str = "\
Perform J runs in parallel. The default is the number of processors, or 4 with --program, because programs spend \
most of their time waiting.";

const NOTES: &str = "\
The exit status is 1 if a property was violated or a program exited unexpectedly, otherwise 3 if every run is undecided \
or there was nothing to check, and 0 if not. With --strict or --program, one undecided run is enough for 3. The status \
is 2 if the options are invalid, and 130 if you interrupted --program with Ctrl-C.";

pub(crate) fn command() -> Command {
    let lines_limit = DEFAULT_LINES_LIMIT.as_secs();
    subcommand("soak", "Search for property violations by injecting random faults", DESCRIPTION)
        .override_usage(USAGE)
        .args([
            path_operand("file", "FILE").help("Rerun this lesson file or built-in exercise on the program that --program names."),
            option("seeds", "A..B").value_parser(parse_seeds).help(SEEDS_HELP),
            option("nodes", "N").value_parser(number::<u8>).help(NODES_HELP),
            option("jobs", "J").value_parser(number::<usize>).help(JOBS_HELP),
        ])
        .next_help_heading("Testing a simulated system")
        .args([
            arguments::system(),
            option("events", "E")
                .value_parser(number::<u64>)
                .help(format!("Stop each run after E events. The default is {DEFAULT_EVENTS}.")),
            ToBreak::option(),
            format_option("the findings and the summary"),
            BaseUrl::option(),
        ])
        .next_help_heading("Testing your own program")
        .arg(
            option("program", "COMMAND")
                .help("Run this program on every node. See `glassraft manual your-own-nodes'."),
        )
        .args(plan_options::arguments())
        .args([
            switch("all").help("Try every seed instead of stopping at the first failure, and count the runs that \
                                fail."),
            option("shorten", "SECONDS").value_parser(number::<u32>).help(format!(
                "After removing whole faults from a failing test, spend up to this long removing individual lines. \
                 The default is {lines_limit}."
            )),
        ])
        .next_help_heading(None)
        .after_help(NOTES)
}

/// `A..B`: the seeds from A on, without B.
fn parse_seeds(text: &str) -> anyhow::Result<Range<u64>> {
    let seeds = text.split_once("..").and_then(|(first, end)| {
        let seeds = first.parse().ok()?..end.parse().ok()?;
        (!seeds.is_empty()).then_some(seeds)
    });
    seeds.with_context(|| format!("`{text}' is not a range such as `0..1000'"))
}

/// What a command line asks for.
pub(super) enum Request {
    /// The names to print.
    ListRules(String),
    /// Random runs of a simulated system.
    Simulation {
        seeds: Range<u64>,
        jobs: usize,
        options: SoakOptions,
        changes: RuleChanges,
    },
    Program(Box<ProgramSoak>),
}

impl Request {
    /// Reads the options, and fills in the defaults.
    ///
    /// # Errors
    /// An option is missing or out of bounds, or does not go with another.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let system = value(matches, "system").unwrap_or(SystemKind::Etcd);
        if let Some(names) = ToBreak::list(matches, system)? {
            return Ok(Self::ListRules(names));
        }
        let seeds = value(matches, "seeds");
        let jobs = value(matches, "jobs");
        let nodes: Option<u8> = value(matches, "nodes");
        let events = value(matches, "events");
        let file: Option<OsString> = value(matches, "file");
        let plays_all = matches.get_flag("all");
        let lines_limit =
            value(matches, "shorten").map(|seconds: u32| Duration::from_secs(seconds.into()));
        let (plan, shaped_by) = plan_options::read(matches)?;
        ensure!(jobs != Some(0), "--jobs must be at least 1");
        if let Some(program) = value(matches, "program") {
            ensure!(
                system == SystemKind::Etcd && !ToBreak::is_given(matches) && events.is_none(),
                "--program cannot be combined with --system, --events or --break, which apply only to simulated \
                 systems"
            );
            ensure!(
                !wants_json(matches) && !BaseUrl::read(matches).is_given(),
                "--program cannot be combined with --format json or --base-url, because it saves its finding as a lesson"
            );
            ensure!(
                file.is_none() || nodes.is_none(),
                "--nodes cannot be combined with a FILE, because the file sets the number of nodes"
            );
            if file.is_some()
                && let Some(name) = shaped_by
            {
                bail!(
                    "--{name} cannot be combined with a FILE, because the file sets the clients, nodes and faults"
                );
            }
            ensure!(
                file.is_none() || lines_limit.is_none(),
                "--shorten cannot be combined with a FILE, because the file is rerun unchanged"
            );
            return Ok(Self::Program(Box::new(ProgramSoak {
                program,
                file,
                seeds,
                plays_all,
                plan: programs::with_nodes(plan, nodes)?,
                jobs,
                lines_limit: lines_limit.unwrap_or(DEFAULT_LINES_LIMIT),
            })));
        }
        ensure!(
            file.is_none() && shaped_by.is_none() && !plays_all && lines_limit.is_none(),
            "a FILE, --{}, --all and --shorten can only be used with --program",
            shaped_by.unwrap_or("workload")
        );
        ensure!(
            nodes.is_none_or(|count| (1..=MAX_NODES).contains(&count)),
            "--nodes must be between 1 and 15"
        );
        let broken = ToBreak::read(matches, system)?;
        Ok(Self::Simulation {
            seeds: seeds.context("--seeds is missing; give a range, as in `--seeds 0..1000'")?,
            jobs: jobs.unwrap_or_else(|| thread::available_parallelism().map_or(1, NonZero::get)),
            options: SoakOptions {
                system,
                nodes,
                events: events.unwrap_or(DEFAULT_EVENTS),
                broken_rules: broken.of_etcd,
            },
            changes: broken.of_raft,
        })
    }
}
