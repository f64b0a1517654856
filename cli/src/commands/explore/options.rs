//! The options of `glassraft explore`.

use anyhow::{Context as _, ensure};
use clap::{ArgMatches, Command};
use glassraft_explore::{Bounds, Budget, Goal, SearchProblem};
use glassraft_lessons::search::BOUNDS;
use glassraft_logs::Reading;
use glassraft_raft::RuleChanges;

use crate::arguments::{
    BaseUrl, ToBreak, format_option, jobs_option, number, option, read_jobs, subcommand, value,
    values,
};
use crate::commands::logs;

pub(super) const MEGABYTE: u64 = 1_000_000;

const DESCRIPTION: &str = "\
Searches every state that the paper's Raft can reach within small bounds, with timeouts, restarts, and lost, duplicated \
and reordered messages. It prints the shortest run that violates a safety property, as a storyboard and a link, or \
else the number of states in which there is no violation. With --goal, it looks for the shortest way to that goal instead.";

const NOTES: &str = "\
The exit status is 0 if there is no violation, 1 if the printed run has one, 2 if the input is invalid, and 3 if the \
search ran out of memory or states. Reaching a goal is not a violation in itself. With --strict, the status is also 1 \
if the goal cannot be reached within the bounds.";

pub(super) struct Options {
    pub(super) question: SearchProblem,
    /// How the table was read.
    pub(super) remarks: Vec<String>,
    pub(super) budget: Budget,
    pub(super) jobs: usize,
    pub(super) base: BaseUrl,
}

pub(crate) fn command() -> Command {
    let bounds = BOUNDS.iter().map(|bound| {
        let usual = (bound.get)(&Bounds::default());
        option(bound.name, "N")
            .value_parser(number::<u64>)
            .help(format!(
                "{} Without a table or a change, the default is {usual}.",
                bound.help
            ))
    });
    subcommand("explore", "Search all states of a small cluster for a violation or a goal", DESCRIPTION)
        .override_usage("glassraft explore [--logs TABLE] [--break RULE,…] [--goal CONDITION] [OPTIONS]")
        .args([
            option("logs", "TABLE").help("Start from this table of logs, or from the one in this file; `-' reads standard input."),
            ToBreak::option().help(
                "Make every node break this rule. You can repeat the option or separate several rules with commas, and \
                 `--break list' lists them.",
            ),
            option("goal", "CONDITION").help(format!("Ask whether this can happen, such as `{}'.", Goal::EXAMPLES.join("', `"))),
            format_option("the answer"),
            BaseUrl::option(),
        ])
        .next_help_heading("Bounds")
        .args(bounds)
        .next_help_heading("Budget")
        .args([
            option("max-memory", "MB").value_parser(number::<u64>).help(format!(
                "Give up when the states take this many megabytes. The default is {}.",
                Budget::default().bytes / MEGABYTE
            )),
            option("max-states", "N").value_parser(number::<u64>).help("Give up after this many states."),
            jobs_option(),
        ])
        .next_help_heading(None)
        .after_help(NOTES)
}

impl Options {
    /// # Errors
    /// The table, the goal, a rule or a limit is invalid.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let reading = value(matches, "logs")
            .map(|text| logs::read(&[text]))
            .transpose()?;
        let remarks = reading
            .iter()
            .flat_map(Reading::remarks)
            .map(ToString::to_string)
            .chain(reading.iter().filter_map(logs::other_readings))
            .collect();
        let goal = value::<String>(matches, "goal")
            .map(|text| Goal::read(&text))
            .transpose()
            .context("--goal")?;
        let mut question =
            SearchProblem::new(reading.map(Reading::into_table), changes(matches)?, goal);
        for bound in BOUNDS {
            if let Some(given) = value(matches, bound.name) {
                (bound.set)(&mut question.bounds, given);
            }
        }
        let jobs = read_jobs(matches)?;
        Ok(Self {
            question,
            remarks,
            budget: budget(matches)?,
            jobs,
            base: BaseUrl::read(matches),
        })
    }
}

fn changes(matches: &ArgMatches) -> anyhow::Result<RuleChanges> {
    if !ToBreak::is_given(matches) {
        return Ok(RuleChanges::default());
    }
    RuleChanges::read(&values::<&str>(matches, "break").join(",")).map_err(anyhow::Error::msg)
}

fn budget(matches: &ArgMatches) -> anyhow::Result<Budget> {
    let limit = |name: &str| {
        let given: Option<u64> = value(matches, name);
        ensure!(given != Some(0), "--{name} must be at least 1");
        Ok(given)
    };
    let usual = Budget::default();
    Ok(Budget {
        states: limit("max-states")?.unwrap_or(usual.states),
        bytes: limit("max-memory")?.map_or(usual.bytes, |most| most.saturating_mul(MEGABYTE)),
    })
}
