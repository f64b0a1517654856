//! The options of `glassraft grade`.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::{ArgMatches, Command};

use crate::arguments::{option, parsed, path_operand, path_option, subcommand, value};

use super::exercise::Limits;

/// The programs mostly wait, so more clusters than processors can run at once.
const DEFAULT_JOBS: usize = 6;

const DEFAULT_SEED: u64 = 1;

const DEFAULT_SECONDS: u64 = 120;

const DEFAULT_MEMORY_MB: u64 = 512;

const DESCRIPTION: &str = "\
Plays exercises on each program in FOLDER, and prints a line for it as soon as it is done: ✓ passed, ✕ failed, ? too \
slow on a busy computer, · not run. The programs run with your rights: use a container for those of others.

A program is a file (.py, .js, .rb, .sh, .jar, or one that runs by itself), or a folder. In a folder, the file for \
exercise 3d is the first of 3d, 3, run, main and node, with one of these extensions or none.";

const EXERCISES_HELP: &str = "\
with commas: challenges (3d, or 3 for 3a to 3e), exercise-1 …, or files with scenes; the default is all challenges, 1 \
to 6c";

const NOTES: &str = "Exit status: 0; 1 if a program has failed an exercise; 2 for invalid options; 130 after Ctrl-C.";

pub(crate) fn command() -> Command {
    subcommand("grade", "play exercises on the programs of a class", DESCRIPTION)
        .override_usage("glassraft grade [OPTIONS] FOLDER")
        .args([
            path_operand("folder", "FOLDER").help("the folder with the programs"),
            option("exercises", "LIST").help(EXERCISES_HELP),
            option("program", "COMMAND")
                .help("how to run each; {} is its file or folder, and {exercise} the name of the exercise"),
            path_option("json", "FILE").help("write the grades as JSON, anew after each program"),
            path_option("junit", "FILE").help("write the grades in the XML of JUnit, anew after each program"),
            option("seed", "S").value_parser(parsed::<u64>).help(format!(
                "changes the values that clients send; the default is {DEFAULT_SEED}"
            )),
            option("time-limit", "SECONDS")
                .value_parser(parsed::<u64>)
                .help(format!("for one exercise; the default is {DEFAULT_SECONDS}")),
            option("memory", "MB").value_parser(parsed::<u64>).help(format!(
                "for the processes of one node, measured on Linux only; the default is {DEFAULT_MEMORY_MB}"
            )),
            option("jobs", "J").value_parser(parsed::<usize>).help(format!(
                "exercises at once; the default is {DEFAULT_JOBS}. Those that limit a latency run alone"
            )),
        ])
        .after_help(NOTES)
}

pub(super) struct Options {
    pub(super) folder: PathBuf,
    pub(super) exercises: Option<String>,
    pub(super) command: Option<String>,
    pub(super) json: Option<PathBuf>,
    pub(super) junit: Option<PathBuf>,
    pub(super) jobs: usize,
    pub(super) seed: u64,
    pub(super) limits: Limits,
}

impl Options {
    /// Reads the options, and fills in the defaults.
    ///
    /// # Errors
    /// The folder is missing, or there would be no job.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let path = |id| value::<OsString>(matches, id).map(PathBuf::from);
        let jobs = value(matches, "jobs").unwrap_or(DEFAULT_JOBS);
        ensure!(jobs > 0, "--jobs must be 1 or more");
        Ok(Self {
            folder: path("folder").context("grade needs a FOLDER with programs")?,
            exercises: value(matches, "exercises"),
            command: value(matches, "program"),
            json: path("json"),
            junit: path("junit"),
            jobs,
            seed: value(matches, "seed").unwrap_or(DEFAULT_SEED),
            limits: Limits {
                time: Duration::from_secs(value(matches, "time-limit").unwrap_or(DEFAULT_SECONDS)),
                memory_mb: value(matches, "memory").unwrap_or(DEFAULT_MEMORY_MB),
            },
        })
    }
}
