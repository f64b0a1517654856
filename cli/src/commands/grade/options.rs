//! The options of `glassraft grade`.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use clap::{ArgMatches, Command};
use glassraft_documents::Decoding;

use crate::arguments::{
    format_option, number, option, path_operand, path_option, subcommand, value,
};
use crate::token::random_seed;
use crate::{hand_ins, list_option};

use super::exercise::Limits;

/// How many clusters run at once by default. The programs mostly wait, so this may exceed the number of processors.
const DEFAULT_JOBS: usize = 6;

const DEFAULT_SECONDS: u64 = 120;

const DEFAULT_MEMORY_MB: u64 = 512;

const DESCRIPTION: &str = "\
Runs exercises against every program in FOLDER and prints one line per program as soon as it has been graded. The \
marks are ✓ (passed), ✕ (failed), ? (cannot tell, as when the computer was busy) and · (not run). The programs run \
with your privileges, so use a container when you grade other people's code.

Each program is a file (.py, .js, .rb, .sh, .jar or an executable), a folder or a ZIP archive. Within a folder and \
its subfolders, the file is chosen by its name, with one of those extensions or none. For exercise 3d, for example, \
the first of 3d, 3, run, main and node that exists is used, or else the student's only program.";

const EXERCISES_HELP: &str = "\
Run these exercises: a comma-separated list of challenges (such as 3d, or 3 for 3a to 3e), built-in exercises (such \
as exercise-1) or lesson files. The default is all challenges, from 1 to 6c.";

const NOTES: &str = "\
The exit status is 1 if any program failed an exercise, otherwise 3 if any has the mark ?, and 0 if all passed. It is 2 \
if the options are invalid, and 130 if you pressed Ctrl-C.";

pub(crate) fn command() -> Command {
    subcommand("grade", "Grade students' programs by running exercises against them", DESCRIPTION)
        .override_usage("glassraft grade [OPTIONS] FOLDER")
        .args([
            path_operand("folder", "FOLDER").help("Grade the programs in this folder or ZIP archive."),
            option("exercises", "LIST").help(EXERCISES_HELP),
            option("program", "COMMAND")
                .help("Start each program with this command, in which {} stands for its file or folder and \
                       {exercise} for the name of the exercise."),
            hand_ins::encoding_option(),
            list_option::option("the built-in exercises"),
            format_option("the grades"),
            path_option("json", "FILE").help("Write the grades to FILE as JSON, updating it after each program."),
            path_option("junit", "FILE").help("Write the grades to FILE as JUnit XML, updating it after each program."),
        ])
        .next_help_heading("Running the programs")
        .args([
            option("seed", "S").value_parser(number::<u64>).help(
                "Use this seed, which determines the values that clients send. By default, a random one is drawn and \
                 reported on standard error.",
            ),
            option("time-limit", "SECONDS")
                .value_parser(number::<u64>)
                .help(format!("Fail an exercise that takes longer than this. The default is {DEFAULT_SECONDS}.")),
            option("memory", "MB").value_parser(number::<u64>).help(format!(
                "Fail an exercise if one node's processes use more memory than this (on Linux only). The default is \
                 {DEFAULT_MEMORY_MB}."
            )),
            option("jobs", "J").value_parser(number::<usize>).help(format!(
                "Run J exercises in parallel. The default is {DEFAULT_JOBS}. Exercises with a latency limit always \
                 run alone."
            )),
        ])
        .next_help_heading(None)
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
    /// How the names in archives are read.
    pub(super) decoding: Decoding,
    pub(super) limits: Limits,
}

impl Options {
    /// Reads the options, and fills in the defaults.
    ///
    /// # Errors
    /// The folder is missing, the encoding is unknown, or there would be no job.
    pub(super) fn read(matches: &ArgMatches) -> anyhow::Result<Self> {
        let path = |id| value::<OsString>(matches, id).map(PathBuf::from);
        let jobs = value(matches, "jobs").unwrap_or(DEFAULT_JOBS);
        ensure!(jobs > 0, "--jobs must be at least 1");
        Ok(Self {
            folder: path("folder")
                .context("grade needs a FOLDER that contains the students' programs")?,
            exercises: value(matches, "exercises"),
            command: value(matches, "program"),
            json: path("json"),
            junit: path("junit"),
            jobs,
            seed: value(matches, "seed").map_or_else(random_seed, Ok)?,
            decoding: hand_ins::decoding(matches)?,
            limits: Limits {
                time: Duration::from_secs(value(matches, "time-limit").unwrap_or(DEFAULT_SECONDS)),
                memory_mb: value(matches, "memory").unwrap_or(DEFAULT_MEMORY_MB),
            },
        })
    }
}
