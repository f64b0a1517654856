//! Runs of a program, several at once, each with its own processes and folder.

use std::fmt;
use std::io;
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::channel;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::ensure;
use glassraft_base::Micros;
use glassraft_lessons::lesson::Lesson;
use glassraft_run::soak::{FaultPlan, PlannedFault};
use glassraft_world::SystemKind;
use glassraft_world::promises::Verdict;

use super::channel::ProgramCommand;
use super::{Failure, Processes, ProgramPlayer};

/// How many clusters run at once by default. The programs mostly wait, so this may exceed the number of processors.
const DEFAULT_JOBS: usize = 4;

/// How often a test is tried.
pub(crate) const TRIES: u64 = 4;

/// Starts clusters with a program.
pub(crate) struct Trials {
    command: ProgramCommand,
    jobs: usize,
    processes: Processes,
    interrupted: Arc<AtomicBool>,
}

/// What happened in a run.
#[derive(Debug, Default)]
pub(crate) struct RunReport {
    /// The number of steps that were played.
    pub(crate) steps: usize,
    /// The number of played steps that had a fault.
    pub(crate) faults: usize,
    /// How often a step, or the preparation, was impossible when its time came.
    left_out: usize,
    /// Why the first step that was left out was impossible.
    reason: Option<String>,
    pub(crate) operations: u64,
    pub(crate) broken: Option<Broken>,
    /// Why the run has neither passed nor failed.
    pub(crate) doubt: Option<Failure>,
}

/// A broken promise, or the end of a program.
#[derive(Debug)]
pub(crate) struct Broken {
    /// What went wrong, such as `Linearizability is violated`.
    pub(crate) what: String,
    evidence: Vec<String>,
    /// The time since the start of the run.
    at: Micros,
}

impl Trials {
    /// Trials of this command line. They end when `interrupted` becomes true.
    ///
    /// # Errors
    /// The current folder is unknown.
    pub(crate) fn new(
        command: &str,
        jobs: Option<usize>,
        processes: Processes,
        interrupted: Arc<AtomicBool>,
    ) -> io::Result<Self> {
        Ok(Self {
            command: ProgramCommand::typed(command)?,
            jobs: jobs.unwrap_or(DEFAULT_JOBS),
            processes,
            interrupted,
        })
    }

    pub(crate) fn is_interrupted(&self) -> bool {
        self.interrupted.load(Ordering::Relaxed)
    }

    /// Looks for fewer faults that break a promise, too, and then for fewer of their console lines, until `limit` is over.
    /// Returns them, and in how many of [`TRIES`] runs they did. `on_shorter` hears of each success.
    ///
    /// # Errors
    /// The program cannot start.
    pub(crate) fn shorten(
        &self,
        plan: FaultPlan,
        limit: Duration,
        mut on_shorter: impl FnMut(&FaultPlan, u64),
    ) -> anyhow::Result<(FaultPlan, u64)> {
        let (plan, times) = self.leave_out_faults(plan)?;
        if times == 0 {
            return Ok((plan, times));
        }
        on_shorter(&plan, times);
        self.leave_out_lines((plan, times), Instant::now() + limit, on_shorter)
    }

    fn leave_out_faults(&self, mut plan: FaultPlan) -> anyhow::Result<(FaultPlan, u64)> {
        let mut times = 0;
        // The last faults alone are often enough.
        for length in [1, 2, 4, usize::MAX] {
            let skipped = plan.faults.len().saturating_sub(length);
            let mut shorter = plan.clone();
            shorter.faults.drain(..skipped);
            times = self.count_broken(&shorter, &plan, usize::MAX)?;
            if times > 0 {
                plan = shorter;
                break;
            }
            if skipped == 0 {
                return Ok((plan, 0));
            }
        }
        let mut place = 0;
        while plan.faults.len() > 1 && place < plan.faults.len() {
            let mut shorter = plan.clone();
            shorter.faults.remove(place);
            match self.count_broken(&shorter, &plan, usize::MAX)? {
                // A test that seldom fails is of little use.
                broken if broken >= times.min(TRIES / 2) => (plan, times) = (shorter, broken),
                _ => place += 1,
            }
        }
        Ok((plan, times))
    }

    /// Leaves out half of the lines, a quarter, and so on to single ones, as long as the rest fails as often.
    fn leave_out_lines(
        &self,
        (mut plan, mut times): (FaultPlan, u64),
        ends_at: Instant,
        mut on_shorter: impl FnMut(&FaultPlan, u64),
    ) -> anyhow::Result<(FaultPlan, u64)> {
        let mut length = plan.line_count() / 2;
        while length > 0 {
            let mut first = 0;
            while first < plan.line_count() {
                if Instant::now() >= ends_at || self.is_interrupted() {
                    return Ok((plan, times));
                }
                let shorter = plan.without_lines(first..first + length);
                if shorter == plan {
                    first += length;
                    continue;
                }
                // No line may be impossible here: the rest of its step would be skipped, which would end that fault too early.
                match self.count_broken(&shorter, &plan, 0)? {
                    broken if broken >= times.max(TRIES / 2) => {
                        plan = shorter;
                        times = broken;
                        on_shorter(&plan, times);
                    }
                    _ => first += length,
                }
            }
            length /= 2;
        }
        Ok((plan, times))
    }

    /// In how many of [`TRIES`] runs the faults break a promise, while at most `left_out` lines are impossible. Returns 0 if
    /// they need names from a part of `whole` that was left out.
    fn count_broken(
        &self,
        plan: &FaultPlan,
        whole: &FaultPlan,
        left_out: usize,
    ) -> anyhow::Result<u64> {
        if plan.faults.is_empty() || plan.lacks_names(whole) {
            return Ok(0);
        }
        let source = plan.to_string();
        let mut broken = 0;
        self.run(
            0..TRIES,
            &|_| source.clone(),
            &AtomicBool::new(false),
            |_, run| {
                broken += u64::from(run.broken.is_some() && run.left_out <= left_out);
                Ok(())
            },
        )?;
        Ok(broken)
    }

    /// Starts a cluster for a test.
    ///
    /// # Errors
    /// The test is not a valid lesson, or the program cannot start.
    pub(crate) fn start(&self, seed: u64, source: &str) -> anyhow::Result<ProgramPlayer> {
        let lesson = Lesson::parse_on(source, Some(SystemKind::Maelstrom))?.with_seed(seed);
        ProgramPlayer::new(lesson, &self.command, self.processes.clone())
    }

    /// Plays a test for each seed, several at once, until all are done or `stop` is set.
    ///
    /// # Errors
    /// The test is not a valid lesson, the program cannot start, or `on_run` fails.
    pub(crate) fn run(
        &self,
        seeds: Range<u64>,
        source: &(dyn Fn(u64) -> String + Sync),
        stop: &AtomicBool,
        mut on_run: impl FnMut(u64, RunReport) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let next = AtomicU64::new(seeds.start);
        let (sender, reports) = channel();
        thread::scope(|scope| {
            for _ in 0..self.jobs {
                let sender = sender.clone();
                let next = &next;
                let seeds = &seeds;
                scope.spawn(move || {
                    loop {
                        let seed = next.fetch_add(1, Ordering::Relaxed);
                        let is_over = stop.load(Ordering::Relaxed) || self.is_interrupted();
                        if is_over || !seeds.contains(&seed) {
                            return;
                        }
                        let report = self.play(seed, &source(seed), stop);
                        if sender.send((seed, report)).is_err() {
                            return;
                        }
                    }
                });
            }
            drop(sender);
            let mut reports = reports.into_iter();
            let result = reports.try_for_each(|(seed, report)| match report? {
                Some(report) => on_run(seed, report),
                None => Ok(()),
            });
            // After an error, the other runs are not needed.
            if result.is_err() {
                stop.store(true, Ordering::Relaxed);
            }
            result
        })
    }

    /// Plays a test until a promise breaks. `None` if it was stopped.
    fn play(
        &self,
        seed: u64,
        source: &str,
        stop: &AtomicBool,
    ) -> anyhow::Result<Option<RunReport>> {
        let mut player = self.start(seed, source)?;
        let mut has_fault: Vec<bool> = source
            .split("\n## ")
            .skip(1)
            .map(|step| {
                step.lines()
                    .any(|line| PlannedFault::name_of(line).is_some())
            })
            .collect();
        let mut report = RunReport::default();
        loop {
            if stop.load(Ordering::Relaxed) || self.is_interrupted() {
                return Ok(None);
            }
            let result = player.advance();
            player.check_start()?;
            let has_ended = matches!(result, Ok(true));
            let failure = player.failure().or_else(|| match &result {
                Ok(true) => player.conclusion(),
                // Without its end, a test lacks its final checks.
                Err(error)
                    if source
                        .lines()
                        .nth(error.line.saturating_sub(1))
                        .is_some_and(|line| line.starts_with("until finished")) =>
                {
                    Some(Failure::uncertain(error.reason.clone()))
                }
                _ => None,
            });
            if failure.is_some() || has_ended {
                match failure {
                    Some(found) if found.is_certain => {
                        // No fault is needed to show this, so there is no test to shorten.
                        ensure!(
                            player.began_at.is_some() || player.ended().is_some(),
                            "the program cannot be tested, because {found}"
                        );
                        report.broken = Some(Broken::of(&player, &found));
                    }
                    doubt => report.doubt = doubt,
                }
                report.steps = player.player.steps().len();
                report.faults = has_fault
                    .iter()
                    .take(report.steps)
                    .filter(|has| **has)
                    .count();
                report.operations = player.player.observer().judged_answers();
                return Ok(Some(report));
            }
            if let Err(error) = result {
                report.left_out += 1;
                report.reason.get_or_insert(error.reason);
                let step = player.player.step_number().checked_sub(1);
                if let Some(has) = step.and_then(|place| has_fault.get_mut(place)) {
                    *has = false;
                }
                player.skip_step();
            }
        }
    }
}

impl Broken {
    fn of(player: &ProgramPlayer, failure: &Failure) -> Self {
        let run = player.player.run();
        let observer = player.player.observer();
        if let Some((promise, event)) = observer.first_violation()
            && let Verdict::Violated { evidence, .. } = observer.verdict(promise)
        {
            return Self {
                what: format!("{} is violated", promise.name()),
                evidence: [evidence.to_string()]
                    .into_iter()
                    .chain(player.symptoms.flood(run.now()))
                    .collect(),
                at: run.trace().get(event).map_or(0, |found| found.at),
            };
        }
        match player.ended() {
            Some(end) => Self {
                what: "A program has ended".to_owned(),
                evidence: end.last_lines(),
                at: end.at,
            },
            None => Self {
                what: "The program has failed".to_owned(),
                evidence: vec![failure.to_string()],
                at: run.now(),
            },
        }
    }
}

impl fmt::Display for RunReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let faults = self.faults;
        let operations = self.operations;
        let mut separator = "; ";
        match &self.broken {
            None => match &self.doubt {
                Some(doubt) => write!(f, "{doubt}")?,
                None => write!(f, "ok, {faults} faults, {operations} operations")?,
            },
            Some(Broken { what, evidence, at }) => {
                let seconds = *at as f64 / 1e6;
                write!(f, "{what} after {seconds:.1} s:")?;
                match &evidence[..] {
                    [evidence] => write!(f, " {evidence}")?,
                    lines => {
                        lines.iter().try_for_each(|line| write!(f, "\n  {line}"))?;
                        separator = "\n";
                    }
                }
            }
        }
        match &self.reason {
            None => Ok(()),
            Some(reason) => {
                let count = self.left_out;
                write!(f, "{separator}{count} faults were impossible: {reason}")
            }
        }
    }
}
