//! `glassraft grade`: plays exercises on all programs of a folder.
//!
//! - `submissions.rs`: the programs of a folder, and their command lines;
//! - `exercise.rs`: one exercise on one program;
//! - `report.rs`: the table, JSON and `JUnit`.

mod exercise;
mod report;
mod submissions;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::channel;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use lexopt::{Arg, Parser, ValueExt as _};

use crate::help;
use crate::input;
use crate::interrupt::{self, INTERRUPTED};
use crate::output::Output;

use exercise::{Examiner, Exercise, Limits};
use report::Graded;
use submissions::Submission;

/// The programs mostly wait, so more clusters than processors can run at once.
const DEFAULT_JOBS: usize = 6;

struct Options {
    folder: Option<PathBuf>,
    exercises: Option<String>,
    command: Option<String>,
    json: Option<PathBuf>,
    junit: Option<PathBuf>,
    jobs: usize,
    seed: u64,
    limits: Limits,
}

/// Grades the programs, and prints a line for each.
///
/// # Errors
/// The options are invalid, or a file cannot be read or written.
pub(crate) fn grade(arguments: &mut Parser) -> anyhow::Result<ExitCode> {
    let Some(options) = parse(arguments)? else {
        return help::print(help::GRADE);
    };
    let folder = options
        .folder
        .as_ref()
        .context("grade needs a FOLDER with programs")?;
    let exercises = Exercise::list(options.exercises.as_deref())?;
    let programs = Submission::all_in(folder, options.command.as_deref())?;
    let examiner = Examiner::new(options.seed, options.limits, interrupt::flag()?);
    let write_files = |graded: &[Graded]| -> anyhow::Result<()> {
        let json = options
            .json
            .iter()
            .map(|file| (file, report::json(graded, options.seed)));
        let junit = options
            .junit
            .iter()
            .map(|file| (file, report::junit(graded)));
        for (file, text) in json.chain(junit) {
            std::fs::write(file, text?).with_context(|| file.display().to_string())?;
        }
        Ok(())
    };
    // A file that cannot be written is better known now than in two hours.
    write_files(&[])?;
    let width = programs
        .iter()
        .map(|one| one.name.chars().count())
        .max()
        .unwrap_or(0);
    let (started, mut output, mut graded) = (Instant::now(), Output::new(), Vec::new());
    writeln!(output, "{}", report::head(&exercises, width));
    output.flush()?;
    play_all(&examiner, (&programs, &exercises), options.jobs, |done| {
        writeln!(output, "{}", report::line(&done, width));
        output.flush()?;
        graded.push(done);
        graded.sort_by(|one: &Graded, other| one.name.cmp(&other.name));
        write_files(&graded)
    })?;
    writeln!(output, "\n{}", report::summary(&graded, started.elapsed()));
    output.flush()?;
    Ok(if examiner.is_interrupted() {
        ExitCode::from(INTERRUPTED)
    } else if graded.iter().any(Graded::has_failed) {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

/// `None` if the user asks for help.
fn parse(arguments: &mut Parser) -> anyhow::Result<Option<Options>> {
    let mut options = Options {
        folder: None,
        exercises: None,
        command: None,
        json: None,
        junit: None,
        jobs: DEFAULT_JOBS,
        seed: 1,
        limits: Limits {
            time: Duration::from_secs(120),
            memory_mb: 512,
        },
    };
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Short('h') | Arg::Long("help") => return Ok(None),
            Arg::Long("exercises") => options.exercises = Some(arguments.value()?.string()?),
            Arg::Long("program") => options.command = Some(arguments.value()?.string()?),
            Arg::Long("json") => options.json = Some(arguments.value()?.into()),
            Arg::Long("junit") => options.junit = Some(arguments.value()?.into()),
            Arg::Long("jobs") => options.jobs = input::value(arguments, "jobs")?,
            Arg::Long("seed") => options.seed = input::value(arguments, "seed")?,
            Arg::Long("memory") => options.limits.memory_mb = input::value(arguments, "memory")?,
            Arg::Long("time-limit") => {
                options.limits.time = Duration::from_secs(input::value(arguments, "time-limit")?);
            }
            Arg::Value(folder) if options.folder.is_none() => options.folder = Some(folder.into()),
            other => return Err(other.unexpected().into()),
        }
    }
    ensure!(options.jobs > 0, "--jobs must be 1 or more");
    Ok(Some(options))
}

/// Plays the exercises of one program after the other, `jobs` at a time. Calls `on_graded` when a program has had all.
fn play_all(
    examiner: &Examiner,
    (programs, exercises): (&[Submission], &[Exercise]),
    jobs: usize,
    mut on_graded: impl FnMut(Graded) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    // Those that need the whole computer follow each other.
    let mut order: Vec<usize> = (0..exercises.len()).collect();
    order.sort_by_key(|place| exercises[*place].runs_alone());
    let tasks: Vec<(usize, usize)> = (0..programs.len())
        .flat_map(|program| order.iter().map(move |place| (program, *place)))
        .collect();
    let (next, (sender, results)) = (AtomicUsize::new(0), channel());
    thread::scope(|scope| {
        for _ in 0..jobs.min(tasks.len()) {
            let (sender, next, tasks) = (sender.clone(), &next, &tasks);
            scope.spawn(move || {
                while let Some(&(program, place)) = tasks.get(next.fetch_add(1, Ordering::Relaxed))
                    && let Some(result) = examiner.play(&programs[program], &exercises[place])
                    && sender.send((program, place, result)).is_ok()
                {}
            });
        }
        drop(sender);
        let mut unfinished = BTreeMap::<usize, BTreeMap<_, _>>::new();
        for (program, place, result) in results {
            let known = unfinished.entry(program).or_default();
            known.insert(place, result);
            if known.len() == exercises.len() {
                let name = programs[program].name.clone();
                on_graded(Graded {
                    name,
                    results: std::mem::take(known).into_values().collect(),
                })?;
            }
        }
        Ok(())
    })
}
