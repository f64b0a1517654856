//! `glassraft soak --program`: random faults for a program on each node, in real time.
//!
//! The first run that breaks a promise ends the search, unless the user wants to know how often that happens.
//! Afterwards, shorter tests with some of the faults are tried, each several times: the same faults do not always have
//! the same effect on a program.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use glassraft_lessons::lesson::Lesson;
use glassraft_run::soak::FaultPlan;
use glassraft_world::{Exercise, SystemKind};

use crate::built_in::{self, Kind, Names};
use crate::interrupt::{self, INTERRUPTED};
use crate::output::Output;
use crate::programs::{Processes, RunReport, TRIES, Trials, no_lesson};
use crate::status::Status;
use crate::{input, save};

use super::plan_options::Plans;

const DEFAULT_NODES: u8 = 3;

/// How many random runs there are, and how often a file is repeated.
const DEFAULT_RUNS: u64 = 20;
const DEFAULT_REPETITIONS: u64 = 5;

/// The default time limit for shortening a failing test line by line.
pub(super) const DEFAULT_LINES_LIMIT: Duration = Duration::from_secs(180);

/// The options of the search.
pub(super) struct ProgramSoak {
    pub(super) program: String,
    /// A test to repeat, in place of random faults.
    pub(super) file: Option<OsString>,
    pub(super) seeds: Option<Range<u64>>,
    /// Whether the search plays the other seeds after a failure, too, and counts all failures.
    pub(super) plays_all: bool,
    pub(super) plan: Plans,
    pub(super) jobs: Option<usize>,
    /// The time limit for shortening a failing test line by line, after whole faults have been left out.
    pub(super) lines_limit: Duration,
}

/// The options with their number of nodes: that of `--node-count`, of `--nodes`, or the default.
///
/// # Errors
/// The number of nodes or of clients is out of bounds.
pub(super) fn with_nodes(mut plans: Plans, nodes: Option<u8>) -> anyhow::Result<Plans> {
    let plan = &mut plans.options;
    if !plan.counts_from_zero {
        plan.nodes = nodes.unwrap_or(DEFAULT_NODES);
    }
    let most = SystemKind::Maelstrom.max_nodes();
    ensure!(
        (1..=most).contains(&plan.nodes),
        "--nodes must be between 1 and {most}"
    );
    plans.check_clients()?;
    Ok(plans)
}

/// Searches for a broken promise.
///
/// # Errors
/// The program cannot run, or a file cannot be read or written.
pub(super) fn soak(options: ProgramSoak) -> anyhow::Result<ExitCode> {
    let processes = Processes::default();
    let interrupted = interrupt::flag()?;
    let trials = Trials::new(&options.program, options.jobs, processes, interrupted)?;
    let search = Search(trials);
    let status = match options.file {
        Some(file) => {
            let (name, source) = match Kind::Exercise.source(&file) {
                Some(text) if built_in::is_no_file(&file) => {
                    (file.display().to_string(), text.to_owned())
                }
                _ => input::read_file(&file)
                    .map_err(|error| Names::EXERCISES.explain(&file, error))?,
            };
            Lesson::parse_on(&source, Some(SystemKind::Maelstrom))
                .with_context(|| no_lesson(&options.program, &name))?;
            search.repeat(
                &name,
                &source,
                options.seeds.unwrap_or(0..DEFAULT_REPETITIONS),
            )?
        }
        None => search.find(&RandomRuns {
            plans: options.plan,
            plays_all: options.plays_all,
            seeds: options.seeds.unwrap_or(0..DEFAULT_RUNS),
            lines_limit: options.lines_limit,
        })?,
    };
    Ok(if search.0.is_interrupted() {
        ExitCode::from(INTERRUPTED)
    } else {
        status.into()
    })
}

/// Runs with random faults.
struct RandomRuns {
    plans: Plans,
    seeds: Range<u64>,
    /// Whether to play the remaining seeds after a failure.
    plays_all: bool,
    lines_limit: Duration,
}

/// Looks for a broken promise in trials of a program.
struct Search(Trials);

impl Search {
    /// Plays a file several times, and says how often a promise broke. Returns the exit status.
    fn repeat(&self, name: &str, source: &str, seeds: Range<u64>) -> anyhow::Result<Status> {
        let mut runs = 0;
        let mut broken = 0;
        let mut doubts = 0;
        self.0.run(
            seeds,
            &|_| source.to_owned(),
            &AtomicBool::new(false),
            |seed, run| {
                runs += 1;
                doubts += u64::from(run.doubt.is_some());
                broken += u64::from(run.broken.is_some());
                print_line(&format!("seed {seed}: {run}"))
            },
        )?;
        print_line(&format!("{name}: {broken} of {runs} runs failed"))?;
        if broken > 0 {
            return Ok(Status::Failed);
        }
        without_failure(doubts, runs)
    }

    /// Plays random faults, and shortens those of the run that broke a promise soonest. Returns the exit status.
    fn find(&self, random: &RandomRuns) -> anyhow::Result<Status> {
        let RandomRuns {
            plans,
            seeds,
            plays_all,
            lines_limit,
        } = random;
        let exercise = plans.options.exercise;
        let has_leader = exercise.is_none() && self.has_leader(plans.options.nodes)?;
        let mut complete = plans.clone();
        complete.options.has_leader = has_leader;
        let plan = |seed| complete.of_seed(seed);
        let stop = AtomicBool::new(false);
        let mut soonest: Option<(u64, RunReport)> = None;
        let mut failures = BTreeMap::<String, u64>::new();
        let mut runs = 0;
        let mut faults = 0;
        let mut operations = 0;
        let mut doubts = 0;
        let on_run = |seed, run: RunReport| {
            // Other runs may end before they notice that the search has stopped.
            if stop.load(Ordering::Relaxed) {
                return Ok(());
            }
            runs += 1;
            doubts += u64::from(run.doubt.is_some());
            faults += run.faults;
            operations += run.operations;
            print_line(&format!("seed {seed}: {run}"))?;
            if let Some(broken) = &run.broken {
                *failures.entry(broken.what.clone()).or_default() += 1;
                stop.store(!plays_all, Ordering::Relaxed);
                if soonest
                    .as_ref()
                    .is_none_or(|(_, known)| run.steps < known.steps)
                {
                    soonest = Some((seed, run));
                }
            }
            Ok(())
        };
        self.0
            .run(seeds.clone(), &|seed| plan(seed).to_string(), &stop, on_run)?;
        print_line(&format!(
            "{runs} runs, {faults} faults, {operations} operations"
        ))?;
        let Some((seed, run)) = soonest else {
            if operations == 0 && doubts == 0 && !has_leader && !self.0.is_interrupted() {
                eprintln!(
                    "glassraft: there was nothing to check, because the programs did not complete any {} request",
                    exercise.map_or("`read', `write' or `cas'", Exercise::name)
                );
                return Ok(Status::Undecided);
            }
            return without_failure(doubts, runs);
        };
        if *plays_all {
            let failed: u64 = failures.values().sum();
            print_line(&format!("{failed} of {runs} runs failed"))?;
            for (what, times) in &failures {
                print_line(&format!("  {what}: {times}"))?;
            }
        }
        let mut plan = plan(seed);
        // The promise broke in the last of the faults that are kept.
        plan.faults.truncate(run.steps + 1);
        if let Some(broken) = run.broken {
            plan.title = format!("{} (seed {seed})", broken.what);
        }
        self.write_test(seed, plan, *lines_limit)?;
        Ok(Status::Failed)
    }

    /// Writes the shortest test that breaks a promise, too.
    fn write_test(&self, seed: u64, plan: FaultPlan, limit: Duration) -> anyhow::Result<()> {
        eprintln!(
            "glassraft: looking for a shorter test, which can take a few minutes; press Ctrl-C to stop and keep the \
             shortest one so far"
        );
        let (test, times) = self.0.shorten(plan, limit, |shorter, times| {
            let lines = shorter.line_count();
            eprintln!(
                "glassraft: reduced the test to {lines} lines ({times} of {TRIES} runs failed)"
            );
        })?;
        let name = format!("soak-{seed}.md");
        if let Err(error) = save::keeping_old(name.as_ref(), test.to_string().as_bytes()) {
            print_line(&test.to_string())?;
            return Err(error).context(name);
        }
        let names: Vec<&str> = test.faults.iter().map(|fault| fault.name).collect();
        let faults = names.join("; ");
        print_line(&if self.0.is_interrupted() {
            format!("{name}: {faults} (fewer faults may do the same)")
        } else {
            format!("{name}: {faults} ({times} of {TRIES} further runs failed)")
        })
    }

    /// Whether the programs report who leads. Else, faults hit any node.
    fn has_leader(&self, nodes: u8) -> anyhow::Result<bool> {
        let source = format!(
            "---\ntitle: The first leader\nsystem: your program\nnodes: {nodes}\n---\n\n\
             ## A leader\n\n```console\nuntil leader within 10s\nexpect leader\n```\n"
        );
        let mut player = self.0.start(0, &source)?;
        while !self.0.is_interrupted() {
            match player.advance() {
                Ok(false) => {}
                Ok(true) => return Ok(true),
                Err(_) => break,
            }
            player.check_start()?;
            if let Some(obstacle) = player.obstacle() {
                ensure!(
                    !obstacle.is_certain,
                    "the program cannot be tested, because {obstacle}"
                );
                break;
            }
        }
        if !self.0.is_interrupted() {
            eprintln!(
                "glassraft: no node reports being the leader, so the faults will target arbitrary nodes"
            );
        }
        Ok(false)
    }
}

/// The exit status of runs of which none has failed.
fn without_failure(doubts: u64, runs: u64) -> anyhow::Result<Status> {
    if doubts == 0 {
        return Ok(Status::Success);
    }
    print_line(&format!("{doubts} of {runs} runs were inconclusive"))?;
    Ok(Status::Undecided)
}

fn print_line(line: &str) -> anyhow::Result<()> {
    let mut output = Output::new();
    writeln!(output, "{line}");
    output.flush()?;
    Ok(())
}
