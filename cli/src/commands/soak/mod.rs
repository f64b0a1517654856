//! `glassraft soak`: searches for broken promises in random runs.

mod options;
mod plan_options;
mod programs;

use std::collections::BTreeMap;
use std::io::Write as _;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Context as _;
use clap::ArgMatches;
use glassraft_raft::RuleChanges;
use glassraft_run::Recording;
use glassraft_run::soak::{
    RecoveryReport, SoakOptions, SoakReport, Standstill, check_recovery, extend_to_violation,
    shrink, soak_with_changes,
};
use glassraft_share::{Position, Scenario, link, scenario};
use serde::Serialize;
use serde_json::{Value, json};

use options::Request;
pub(crate) use options::command;

use crate::arguments::{BaseUrl, is_strict, wants_json};
use crate::output::{self, Output};
use crate::save;
use crate::status::Status;

/// The time between two lines of progress.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);

/// The numbers of all runs.
#[derive(Debug, Default, Serialize)]
struct Summary {
    runs: u64,
    events: u64,
    elections: u64,
    operations: u64,
    watched: u64,
    undecided: u64,
    anomalies: u64,
    recovered: u64,
    excused: u64,
    #[serde(rename = "violations")]
    broken: u64,
    disturbances: BTreeMap<&'static str, u64>,
    /// The findings, which are collected only for JSON, since the text output prints each at once.
    findings: Vec<Value>,
}

/// A run with a broken promise, or with a majority that makes no progress.
#[derive(Debug)]
struct Finding {
    text: String,
    /// The scenario file.
    file: String,
    actions: usize,
    actions_before: usize,
    /// The part of the app's address after `#`, or why there is none.
    link: Result<String, String>,
}

/// A seed with the numbers of its run, and what was found.
type SeedResult = (u64, Summary, Option<Finding>);

/// Disturbs random clusters until all seeds are done.
///
/// # Errors
/// The options are invalid, or a file cannot be written.
pub(crate) fn soak(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let summary = match Request::read(matches)? {
        Request::ListRules(names) => return output::print(&names),
        Request::Program(options) => return programs::soak(*options),
        Request::Simulation {
            seeds,
            jobs,
            options,
            changes,
        } => play_seeds(&seeds, jobs, options, changes, matches)?,
    };
    if wants_json(matches) {
        output::write(&format!("{:#}\n", json!(summary)))?;
    } else {
        print(&summary)?;
    }
    // Among thousands of random runs, a few always reach the limit of a check, and the others have passed all the same.
    let has_decided_nothing = summary.undecided == summary.runs;
    let status = match summary.broken {
        0 => Status::Undecided
            .when(summary.undecided > 0 && (has_decided_nothing || is_strict(matches))),
        _ => Status::Failed,
    };
    Ok(status.into())
}

/// Disturbs a cluster for each seed, `jobs` at a time.
fn play_seeds(
    seeds: &Range<u64>,
    jobs: usize,
    options: SoakOptions,
    changes: RuleChanges,
    matches: &ArgMatches,
) -> anyhow::Result<Summary> {
    let next = AtomicU64::new(seeds.start);
    let (sender, results) = channel();
    thread::scope(|scope| {
        for _ in 0..jobs {
            let sender = sender.clone();
            let next = &next;
            scope.spawn(move || run_seeds(next, seeds, options, changes, &sender));
        }
        drop(sender);
        let summary = collect(&results, seeds.end - seeds.start, matches);
        // After an error, the other seeds are not needed.
        next.store(seeds.end, Ordering::Relaxed);
        summary
    })
}

fn run_seeds(
    next: &AtomicU64,
    seeds: &Range<u64>,
    options: SoakOptions,
    changes: RuleChanges,
    results: &Sender<SeedResult>,
) {
    loop {
        let seed = next.fetch_add(1, Ordering::Relaxed);
        if !seeds.contains(&seed) {
            return;
        }
        let report = soak_with_changes(seed, options, changes);
        let recovery = match report.broken {
            Some(_) => RecoveryReport::default(),
            None => check_recovery(&report.recording),
        };
        let finding = match recovery.standstill {
            Some(standstill) => Some(Finding::of_standstill(seed, standstill)),
            None => find(seed, &report),
        };
        let summary = Summary {
            runs: 1,
            events: report.events,
            elections: report.elections,
            operations: report.operations,
            watched: report.watched,
            undecided: report.is_undecided.into(),
            anomalies: report.has_anomaly.into(),
            recovered: recovery.recovered,
            excused: recovery.excused,
            broken: finding.is_some().into(),
            disturbances: report.disturbances,
            findings: Vec::new(),
        };
        if results.send((seed, summary, finding)).is_err() {
            return;
        }
    }
}

/// Shrinks a run that broke a promise.
fn find(seed: u64, report: &SoakReport) -> Option<Finding> {
    let broken = report.broken.as_ref()?;
    let shrunk = shrink(&report.recording, broken.promise);
    let (recording, broken) = shrunk.unwrap_or_else(|| (report.recording.clone(), broken.clone()));
    let text = format!(
        "{} was violated by event {}: {}",
        broken.promise.name(),
        broken.at.0,
        broken.evidence
    );
    let title = format!("{} is violated (seed {seed})", broken.promise.name());
    let shown = Position {
        events: broken.at.0 + 1,
        at: broken.time,
    };
    Some(Finding {
        actions_before: report.recording.actions.len(),
        ..Finding::new(title, text, extend_to_violation(&recording, &broken), shown)
    })
}

impl Finding {
    /// The finding for a standstill. Its link opens at the moment when the faults have stopped.
    fn of_standstill(seed: u64, standstill: Standstill) -> Self {
        let title = format!("A majority makes no progress (seed {seed})");
        let shown = Position {
            events: standstill.events,
            at: standstill.time,
        };
        Self::new(title, standstill.evidence, standstill.recording, shown)
    }

    fn print(&self, seed: u64, saved_as: Option<&str>, base: &BaseUrl) -> anyhow::Result<()> {
        let mut output = Output::new();
        writeln!(output, "seed {seed}: {}", self.text);
        if let Some(name) = saved_as {
            writeln!(
                output,
                "  {name}: {} of {} actions",
                self.actions, self.actions_before
            );
        }
        match &self.link {
            Ok(link) => writeln!(output, "  {}", base.or_hash(link)),
            Err(error) => writeln!(output, "  no link: {error}"),
        }
        output.flush().map(drop)
    }

    fn new(title: String, text: String, recording: Recording, shown: Position) -> Self {
        let link = link::encode(&recording).map(|link| link::with_moment(&link, shown));
        let actions = recording.actions.len();
        let scenario = Scenario {
            title: Some(title),
            description: Some(text.clone()),
            recording,
        };
        let mut file = String::new();
        scenario::write(&mut file, &scenario).expect("writing to a string cannot fail");
        Self {
            text,
            file,
            actions,
            actions_before: actions,
            link: link.map_err(|error| error.to_string()),
        }
    }
}

/// Adds the results up. Writes a file for each finding, and prints the progress.
fn collect(
    results: &Receiver<SeedResult>,
    all: u64,
    matches: &ArgMatches,
) -> anyhow::Result<Summary> {
    let mut summary = Summary::default();
    let mut printed_at = Instant::now();
    for (seed, run, finding) in results {
        summary.add(&run);
        if let Some(finding) = finding {
            let name = format!("soak-{seed}.json");
            let written = save::keeping_old(name.as_ref(), finding.file.as_bytes());
            let base = BaseUrl::read(matches);
            if wants_json(matches) {
                summary.findings.push(json!({
                    "seed": seed,
                    "text": finding.text,
                    "file": name,
                    "link": finding.link.ok().map(|link| base.or_bare(&link)),
                }));
            } else {
                finding.print(seed, written.is_ok().then_some(&name), &base)?;
            }
            written.context(name)?;
        }
        if printed_at.elapsed() >= PROGRESS_INTERVAL {
            printed_at = Instant::now();
            let Summary { runs, events, .. } = summary;
            let _stderr_closed = writeln!(
                std::io::stderr(),
                "glassraft: finished {runs} of {all} runs ({events} events so far)"
            );
        }
    }
    summary.findings.sort_by_key(|it| it["seed"].as_u64());
    Ok(summary)
}

impl Summary {
    fn add(&mut self, run: &Self) {
        self.runs += run.runs;
        self.events += run.events;
        self.elections += run.elections;
        self.operations += run.operations;
        self.watched += run.watched;
        self.undecided += run.undecided;
        self.anomalies += run.anomalies;
        self.recovered += run.recovered;
        self.excused += run.excused;
        self.broken += run.broken;
        for (kind, count) in &run.disturbances {
            *self.disturbances.entry(kind).or_insert(0) += count;
        }
    }
}

fn print(summary: &Summary) -> anyhow::Result<()> {
    let mut output = Output::new();
    let mut line = |name: &str, count: u64| {
        writeln!(output, "{name:24} {count:>12}");
    };
    line("runs", summary.runs);
    line("events", summary.events);
    line("leaders", summary.elections);
    line("judged operations", summary.operations);
    line("watched changes", summary.watched);
    for (kind, count) in &summary.disturbances {
        line(kind, *count);
    }
    if summary.recovered + summary.excused > 0 {
        line("recoveries", summary.recovered);
        line("excused standstills", summary.excused);
    }
    line("undecided runs", summary.undecided);
    if summary.anomalies > 0 {
        line("not linearizable", summary.anomalies);
    }
    line("violations", summary.broken);
    output.flush()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use glassraft_world::SystemKind;

    use super::*;

    /// No seed is known to end in a standstill, so the program cannot be asked for one.
    #[test]
    fn a_standstill_is_saved_and_opens_where_the_faults_stopped() {
        let options = SoakOptions::of_system(SystemKind::Raft, 500);
        let recording = soak_with_changes(7, options, RuleChanges::default()).recording;
        let standstill = Standstill {
            recording: recording.clone(),
            events: 40,
            time: 900_000,
            evidence: "no leader was elected".to_owned(),
        };
        let finding = Finding::of_standstill(7, standstill);
        assert_eq!(finding.text, "no leader was elected");
        let saved = scenario::read(&finding.file).unwrap();
        assert_eq!(saved.recording.actions, recording.actions);
        let title = saved.title.unwrap();
        assert_eq!(title, "A majority makes no progress (seed 7)");
        let moment = link::split_moment(&finding.link.unwrap()).1.unwrap();
        assert_eq!((moment.events, moment.at), (40, 900_000));
    }
}
