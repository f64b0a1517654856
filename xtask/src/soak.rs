//! Random runs with every fault, beside the other steps of `cargo xtask test`.
//!
//! Those steps often wait or use one processor, so the random runs cost little time there.

use crate::programs;
use crate::run::{expect_success, low_priority_command};
use anyhow::{Context, Result};
use std::fs::{self, File};
use std::ops::Range;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

/// The random runs of each half, and how many of them a sample has.
const SEEDS: u64 = 300;
const SAMPLED_SEEDS: u64 = 10;

/// Both halves of the random runs, which stop when this is dropped.
#[derive(Debug)]
pub(crate) struct Soak(Vec<Half>);

/// A process with some of the runs.
#[derive(Debug)]
struct Half {
    process: Child,
    command: Command,
    log: PathBuf,
}

impl Soak {
    /// Starts the runs. Half of their seeds come from a fixed range, and the others are new with each `seed`.
    pub(crate) fn start(seed: u32, is_full: bool) -> Result<Self> {
        programs::build(&["glassraft"])?;
        let count = if is_full { SEEDS } else { SAMPLED_SEEDS };
        let firsts = [u64::from(seed) * count % SEEDS, SEEDS + u64::from(seed)];
        let halves = firsts.map(|first| Half::start(first..first + count));
        halves.into_iter().collect::<Result<_>>().map(Self)
    }

    /// Waits for the end of all runs, and shows their results.
    pub(crate) fn finish(mut self) -> Result<()> {
        let mut results = Vec::new();
        for half in &mut self.0 {
            let status = half.process.wait()?;
            print!("{}", fs::read_to_string(&half.log)?);
            results.push(expect_success(status, &half.command));
        }
        results.into_iter().collect()
    }
}

impl Half {
    fn start(seeds: Range<u64>) -> Result<Self> {
        // The runs that break a promise are written into the current folder.
        let folder = crate::root().join("target");
        fs::create_dir_all(&folder)?;
        let log = folder.join(format!("soak-{}.log", seeds.start));
        let mut soak = low_priority_command(programs::file("glassraft"));
        soak.args([
            "soak",
            "--seeds",
            &format!("{}..{}", seeds.start, seeds.end),
        ]);
        let file = File::create(&log)?;
        soak.current_dir(&folder).stdout(file.try_clone()?);
        soak.stderr(file).stdin(Stdio::null());
        let process = soak.spawn().context("cannot start the random runs")?;
        Ok(Self {
            process,
            command: soak,
            log,
        })
    }
}

impl Drop for Half {
    fn drop(&mut self) {
        // Both fail only if the process has exited already.
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
