//! The options of `glassraft soak`, and which of them go together.

use std::ffi::OsString;
use std::num::NonZero;
use std::ops::Range;
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use clap::{ArgMatches, Command};
use glassraft_core::base::{BrokenRule, BrokenRules};
use glassraft_core::soak::SoakOptions;
use glassraft_core::world::{MAX_NODES, SystemId};

use crate::arguments::{
    self, option, parsed, path_operand, repeatable, subcommand, suggesting, switch, value, values,
};

use super::plan_options;
use super::programs::{self, DEFAULT_LINES_LIMIT, ProgramSoak};

const DEFAULT_EVENTS: u64 = 10_000;

const USAGE: &str = "\
glassraft soak --seeds A..B [OPTIONS]
       glassraft soak --program COMMAND [OPTIONS]
       glassraft soak --program COMMAND FILE [--seeds A..B] [--jobs J]";

const DESCRIPTION: &str = "\
Starts a random cluster with clients for each seed, disturbs it with every fault that Raft tolerates, and holds it to \
all promises. If one is broken, it removes the actions that are not needed, writes the rest as a scenario file \
soak-SEED.json into the current folder, and prints a link that opens at the event: the part of the page's address after \
`#'.

With --program, it disturbs clusters of your own program in real time, until a promise breaks. Then it looks for fewer \
faults that do the same, and writes them as a scene: soak-SEED.md. With FILE, it repeats such a scene, and says how \
often a promise broke. Each cluster has an empty folder of its own as its working directory.";

const SEEDS_HELP: &str =
    "the seeds from A on, without B. With --program, the default is 0..20, or 0..5 with a FILE";

const NODES_HELP: &str = "\
number of nodes, 1 to 15; without it, 1 to 7 depending on the seed. With --program, 1 to 25, and the default is 3";

const JOBS_HELP: &str = "\
number of runs at once; the default is the number of processors. With --program it is 4, because programs mostly wait";

const NOTES: &str = "\
Exit status: 0; 1 if a promise was broken or a program ended by itself; 2 for invalid options, or if there was nothing \
to judge; 130 after Ctrl-C with --program.";

pub(crate) fn command() -> Command {
    let rules = [&BrokenRule::ALL.map(BrokenRule::name)[..], &["list"]].concat();
    let lines_limit = DEFAULT_LINES_LIMIT.as_secs();
    subcommand("soak", "search for broken promises in random runs", DESCRIPTION)
        .override_usage(USAGE)
        .args([
            path_operand("file", "FILE").help("a scene to repeat with --program"),
            option("seeds", "A..B").value_parser(parse_seeds).help(SEEDS_HELP),
            option("nodes", "N").value_parser(parsed::<u8>).help(NODES_HELP),
            option("jobs", "J").value_parser(parsed::<usize>).help(JOBS_HELP),
        ])
        .next_help_heading("A simulated system")
        .args([
            arguments::system(),
            option("events", "E")
                .value_parser(parsed::<u64>)
                .help(format!("end each run after E events; the default is {DEFAULT_EVENTS}")),
            repeatable(option("break", "RULE"))
                .value_parser(suggesting(rules, parse_rule))
                .hide_possible_values(true)
                .help("let all nodes break this rule; can be repeated. `--break list' lists the rules"),
        ])
        .next_help_heading("Your own program")
        .arg(
            option("program", "COMMAND")
                .help("the program on each node; docs/your-own-nodes.md describes it"),
        )
        .args(plan_options::arguments())
        .args([
            switch("all").help("play all seeds, and count the runs that failed"),
            option("shorten", "SECONDS").value_parser(parsed::<u32>).help(format!(
                "how long to leave single lines out of the test, after whole faults; the default is {lines_limit}"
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
    seeds.with_context(|| format!("`{text}' is not a range like `0..1000'"))
}

/// A rule, or `None` for `list`.
fn parse_rule(name: &str) -> anyhow::Result<Option<BrokenRule>> {
    let rule = BrokenRule::from_name(name);
    ensure!(
        rule.is_some() || name == "list",
        "there is no rule `{name}'; `--break list' lists them"
    );
    Ok(rule)
}

/// What a command line asks for.
pub(super) enum Request {
    ListRules,
    /// Random runs of a simulated system.
    Simulation {
        seeds: Range<u64>,
        jobs: usize,
        options: SoakOptions,
    },
    Program(Box<ProgramSoak>),
}

impl Request {
    /// Reads the options, and fills in the defaults.
    ///
    /// # Errors
    /// An option is missing or out of bounds, or does not go with another.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let typed: Vec<Option<BrokenRule>> = values(matches, "break");
        let Some(rules) = typed.into_iter().collect::<Option<Vec<_>>>() else {
            return Ok(Self::ListRules);
        };
        let (seeds, jobs) = (value(matches, "seeds"), value(matches, "jobs"));
        let nodes: Option<u8> = value(matches, "nodes");
        let system = value(matches, "system").unwrap_or(SystemId::Etcd);
        let events = value(matches, "events");
        let file: Option<OsString> = value(matches, "file");
        let plays_all = matches.get_flag("all");
        let lines_limit =
            value(matches, "shorten").map(|seconds: u32| Duration::from_secs(seconds.into()));
        let (plan, shaped_by) = plan_options::read(matches)?;
        ensure!(jobs != Some(0), "--jobs must be 1 or more");
        if let Some(program) = value(matches, "program") {
            ensure!(
                system == SystemId::Etcd && rules.is_empty() && events.is_none(),
                "--program runs your own program: it takes no --system, --events or --break"
            );
            ensure!(
                file.is_none() || nodes.is_none(),
                "--nodes: a FILE has its own number of nodes"
            );
            if let Some(name) = shaped_by.filter(|_| file.is_some()) {
                bail!("--{name}: a FILE has its own clients, nodes and faults");
            }
            ensure!(
                file.is_none() || lines_limit.is_none(),
                "--shorten: a FILE is repeated as it is"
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
            "a FILE, --{}, --all and --shorten are for a program: --program is missing",
            shaped_by.unwrap_or("workload")
        );
        ensure!(
            nodes.is_none_or(|count| (1..=MAX_NODES).contains(&count)),
            "--nodes must be 1 to 15"
        );
        let broken_rules: BrokenRules = rules.into();
        ensure!(
            system == SystemId::Etcd || broken_rules == BrokenRules::default(),
            "--break needs the system etcd: its rules are those of Raft"
        );
        Ok(Self::Simulation {
            seeds: seeds.context("--seeds is missing, as in `--seeds 0..1000'")?,
            jobs: jobs.unwrap_or_else(|| thread::available_parallelism().map_or(1, NonZero::get)),
            options: SoakOptions {
                system,
                nodes,
                events: events.unwrap_or(DEFAULT_EVENTS),
                broken_rules,
            },
        })
    }
}
