//! The option `--jobs` of a computation whose result does not depend on it.

use std::num::NonZero;
use std::thread;

use anyhow::ensure;
use clap::{Arg, ArgMatches};

use super::declare::option;
use super::values::{number, value};

/// The most threads that are started.
const MAX_JOBS: usize = 256;

pub(crate) fn jobs_option() -> Arg {
    option("jobs", "J")
        .value_parser(number::<usize>)
        .help("Use this many threads. The default is one for each core.")
}

/// Reads the number of threads from `--jobs`.
///
/// # Errors
/// The number is out of bounds.
pub(crate) fn read_jobs(matches: &ArgMatches) -> anyhow::Result<usize> {
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    let jobs = value(matches, "jobs").unwrap_or(cores.min(MAX_JOBS));
    ensure!(
        (1..=MAX_JOBS).contains(&jobs),
        "--jobs must be from 1 to {MAX_JOBS}"
    );
    Ok(jobs)
}
