//! `glassraft grade`: plays exercises on all programs of a folder.
//!
//! - `options.rs`: the command line;
//! - `submissions.rs`: the students in a folder, with `archives.rs` to unpack and `candidates.rs` to find their programs;
//! - `exercise.rs`: one exercise on one program, which `launch.rs` copies first;
//! - `report.rs`: the table, JSON and `JUnit`.

mod archives;
mod attachments;
mod candidates;
mod exercise;
mod launch;
mod options;
mod report;
mod submissions;

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::channel;
use std::thread;
use std::time::Instant;

use anyhow::Context as _;
use clap::ArgMatches;

use crate::arguments::wants_json;
use crate::built_in::Names;
use crate::interrupt::{self, INTERRUPTED};
use crate::output::Output;
use crate::status::Status;
use crate::{list_option, save};

use exercise::{Examiner, Exercise};
use options::Options;
pub(crate) use options::command;
use report::Graded;
use submissions::Submission;

/// Grades the programs, and prints a line for each.
///
/// # Errors
/// The options are invalid, or a file cannot be read or written.
pub(crate) fn grade(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    if matches.get_flag("list") {
        return list_option::print(&Names::EXERCISES.items()?, matches);
    }
    let is_json = wants_json(matches);
    let options = Options::read(matches)?;
    let exercises = Exercise::list(options.exercises.as_deref())?;
    let mut unpacked = archives::Archives::new(options.decoding.clone());
    let programs = Submission::all_in(&options.folder, options.command.as_deref(), &mut unpacked)?;
    if !matches.contains_id("seed") {
        let seed = options.seed;
        eprintln!(
            "glassraft: The seed is {seed}. To grade with the same values again, add `--seed {seed}'."
        );
    }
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
            // Only the first write can replace a file of the user's, so only that one says so. Later writes replace our own report.
            let written = if graded.is_empty() {
                save::replacing(file, text?.as_bytes())
            } else {
                std::fs::write(file, text?)
            };
            written.with_context(|| file.display().to_string())?;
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
    let started = Instant::now();
    let mut output = Output::new();
    let mut graded = Vec::new();
    if !is_json {
        writeln!(output, "{}", report::head(&exercises, width));
        output.flush()?;
    }
    play_all(&examiner, (&programs, &exercises), options.jobs, |done| {
        if !is_json {
            writeln!(output, "{}", report::line(&done, width));
            output.flush()?;
        }
        graded.push(done);
        graded.sort_by(|one: &Graded, other| one.name.cmp(&other.name));
        write_files(&graded)
    })?;
    if is_json {
        write!(output, "{}", report::json(&graded, options.seed)?);
    } else {
        writeln!(output, "\n{}", report::summary(&graded, started.elapsed()));
    }
    output.flush()?;
    if examiner.is_interrupted() {
        return Ok(ExitCode::from(INTERRUPTED));
    }
    let status = if graded.iter().any(Graded::has_failed) {
        Status::Failed
    } else {
        Status::Undecided.when(graded.iter().any(Graded::is_uncertain))
    };
    Ok(status.into())
}

/// Plays the exercises of one program after the other, `jobs` at a time. Calls `on_graded` when a program has had all.
fn play_all(
    examiner: &Examiner,
    (programs, exercises): (&[Submission], &[Exercise]),
    jobs: usize,
    mut on_graded: impl FnMut(Graded) -> anyhow::Result<()>,
) -> anyhow::Result<()> {
    // The exercises that need the whole computer come last, one after the other.
    let mut order: Vec<usize> = (0..exercises.len()).collect();
    order.sort_by_key(|place| exercises[*place].runs_alone);
    let tasks: Vec<(usize, usize)> = (0..programs.len())
        .flat_map(|program| order.iter().map(move |place| (program, *place)))
        .collect();
    let next = AtomicUsize::new(0);
    let (sender, results) = channel();
    thread::scope(|scope| {
        for _ in 0..jobs.min(tasks.len()) {
            let sender = sender.clone();
            let next = &next;
            let tasks = &tasks;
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
