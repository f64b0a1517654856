//! Runs random `etcdctl` lines on a real etcd and on the simulated cluster, and compares the output
//! byte for byte.
//!
//! A session is a list of shell lines that starts on new servers. The output and the exit status of
//! each line must be the same, except for values that differ between clusters (`masks.rs`). A
//! session with a difference is reduced to a minimal one, and printed.

mod compare;
mod line;
mod masks;
mod minimize;
mod session;
mod txn;
mod users;

use std::process::ExitCode;
use std::time::Instant;

use anyhow::Result;
use glassraft_tests::recordings::Random;

use line::Line;
use session::session;

/// The number of random lines in a session.
const LINES_PER_SESSION: u64 = 40;

/// Runs this number of lines, prints each with different output, and how many are equal.
pub(crate) fn count(lines: u64, seed: u64) -> Result<ExitCode> {
    let mut line_count = 0;
    let mut different = 0;
    for number in 0..lines.div_ceil(LINES_PER_SESSION) {
        let count = LINES_PER_SESSION.min(lines - number * LINES_PER_SESSION);
        let session = nth_session(seed, number, count);
        line_count += session.len();
        for difference in compare::differences(&session, usize::MAX)? {
            different += 1;
            println!("$ {}\n{difference}", session[difference.index]);
        }
    }
    let equal = line_count - different;
    println!("{equal} of {line_count} lines from seed {seed} have the same output");
    Ok(ExitCode::SUCCESS)
}

/// Runs this number of lines. Returns success if there is no difference.
pub(crate) fn compare(lines: u64, seed: u64) -> Result<ExitCode> {
    let since = Instant::now();
    let mut line_count = 0;
    for number in 0..lines.div_ceil(LINES_PER_SESSION) {
        let count = LINES_PER_SESSION.min(lines - number * LINES_PER_SESSION);
        let session = nth_session(seed, number, count);
        line_count += session.len();
        if let Some(difference) = compare::first_difference(&session)? {
            println!("seed {seed}, session {number}: a line has different output");
            let (session, difference) = minimize::minimize(session, difference)?;
            println!("the minimal session:");
            for line in &session[..=difference.index] {
                println!("$ {line}");
            }
            println!("{difference}");
            return Ok(ExitCode::FAILURE);
        }
    }
    let seconds = since.elapsed().as_secs_f32();
    println!("{line_count} lines of etcdctl from seed {seed}: no difference ({seconds:.1} s)");
    Ok(ExitCode::SUCCESS)
}

/// The session with this number. It has its own random numbers.
fn nth_session(seed: u64, number: u64, lines: u64) -> Vec<Line> {
    let own_seed = Random::new(seed).draw() ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    session(&mut Random::new(own_seed), lines)
}
