//! The options of `glassraft experiment`.

use anyhow::{Context as _, anyhow, ensure};
use clap::{Arg, ArgMatches, Command};
use glassraft_experiments::Experiment;
use glassraft_share::link::fragment_of;

use crate::arguments::{
    BaseUrl, jobs_option, number, one_of, option, parsed, read_jobs, subcommand, suggesting, value,
};
use crate::list_option;

/// The most trials in a series. Their measures take 50 MB.
const MAX_TRIALS: u32 = 1_000_000;

const DESCRIPTION: &str = "\
Runs many trials on nodes of the paper's Raft, and prints their statistics. `failover' measures the time from the \
leader's crash until another node has won an election, `write-cost' the latency and the messages of writes and reads on \
1 to 9 nodes, and `data-centres' a write with nodes in up to three sites, of which one may have failed. Networks and \
disks are modelled, but processors are not.";

const NOTES: &str = "\
Times are in milliseconds. A RANGE is one number, or two such as 150..300, between which each value is drawn uniformly. \
To compare failovers, separate the values of a setting with `/'.

The exit status is 2 if the settings are invalid. Otherwise it is 0, or with --strict 1 if a trial did not finish.";

/// The options that the core reads, each with the name of its value and its help.
const SETTINGS: [(&str, &str, &str); 10] = [
    (
        "nodes",
        "N",
        "Use 3 to 9 nodes in failover or data-centres. The default is 5.",
    ),
    (
        "down",
        "N",
        "Crash this many nodes in a failover, including the leader. The default is 1.",
    ),
    (
        "timeout",
        "RANGE",
        "Set the election timeout of a failover. The default is 150..300.",
    ),
    (
        "start",
        "START",
        "Begin a failover with equal logs and timers that start `together', which is the default, or as in the `paper'.",
    ),
    (
        "delay",
        "RANGE",
        "Set the one-way delay of a message. The default is 10 for failover, 5..15 for write-cost, and 0.5..1 within a data centre.",
    ),
    (
        "disk",
        "RANGE",
        "Set the time of a disk's sync. The default is 0 for failover, 5 for write-cost, and 2 for data-centres.",
    ),
    (
        "slow",
        "MS",
        "Add this to each message to or from a slow node in write-cost. The default is 50.",
    ),
    (
        "distance",
        "MS",
        "Set the one-way delay between data centres. The default is 30.",
    ),
    (
        "trials",
        "N",
        "Run this many trials for each row, up to 1000000. The default is 1000 for failover, and 100 otherwise.",
    ),
    (
        "seed",
        "N",
        "Derive all random numbers from this seed. The default is 1.",
    ),
];

#[derive(Clone, Copy, Debug)]
pub(super) enum Format {
    Text,
    Json,
    Csv,
}

pub(super) struct Options {
    pub(super) experiment: Experiment,
    pub(super) format: Format,
    pub(super) jobs: usize,
    /// The trial whose link is wanted instead of the statistics, counted from 0.
    pub(super) link: Option<u32>,
}

pub(crate) fn command() -> Command {
    let formats = vec![
        ("text", Format::Text),
        ("json", Format::Json),
        ("csv", Format::Csv),
    ];
    let name = Arg::new("name")
        .value_name("NAME")
        .value_parser(suggesting(Experiment::names(), parsed::<String>));
    subcommand(
        "experiment",
        "Measure many failovers or writes",
        DESCRIPTION,
    )
    .override_usage("glassraft experiment NAME [OPTIONS]")
    .arg(name.help("Run this experiment, or the one at this address of the app."))
    .args(
        SETTINGS.map(|(id, value_name, help)| {
            option(id, value_name).help(help).help_heading("Settings")
        }),
    )
    .args([
        option("format", "FORMAT")
            .value_parser(one_of(formats))
            .help("Print this format; CSV lists every trial. The default is text."),
        option("link", "TRIAL")
            .value_parser(number::<u32>)
            .help("Print only the link to this trial, one for each row."),
        BaseUrl::option(),
        list_option::option("the experiments"),
        jobs_option(),
    ])
    .after_help(NOTES)
}

impl Options {
    /// # Errors
    /// The experiment is missing, or a setting is invalid.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let experiment = read_experiment(matches)?;
        let link = value::<u32>(matches, "link");
        let format = value(matches, "format");
        let trials = experiment.trials();
        ensure!(
            link.is_none_or(|trial| (1..=trials).contains(&trial)),
            "--link must be the number of a trial, from 1 to {trials}"
        );
        ensure!(
            link.is_none() || format.is_none(),
            "--link prints only links, so it cannot be used with --format"
        );
        Ok(Self {
            experiment,
            format: format.unwrap_or(Format::Text),
            jobs: read_jobs(matches)?,
            link: link.map(|trial| trial - 1),
        })
    }
}

fn read_experiment(matches: &ArgMatches) -> anyhow::Result<Experiment> {
    let names = Experiment::names().join(", ");
    let name: String =
        value(matches, "name").with_context(|| format!("NAME is missing; give one of {names}"))?;
    let given: Vec<(&str, &str)> = SETTINGS
        .iter()
        .filter_map(|(id, ..)| Some((*id, matches.get_one::<String>(id)?.as_str())))
        .collect();
    let addressed = Experiment::from_fragment(&fragment_of(&name));
    ensure!(
        addressed.is_none() || given.is_empty(),
        "an address has its own settings; to give them as options, name one of {names}"
    );
    addressed
        .unwrap_or_else(|| Experiment::read(&name, &given, MAX_TRIALS))
        .map_err(|reason| anyhow!("{reason}"))
}
