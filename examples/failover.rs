//! Measures how long a cluster of etcd has no leader after its leader has crashed.
//!
//! The program tries a hundred seeds, and prints a link with which you can watch the slowest failover on the page:
//!
//! ```sh
//! cargo run -p glassraft-examples --example failover
//! ```

use glassraft_core::prelude::*;
use std::error::Error;

const SEEDS: u64 = 100;

/// The virtual time by which the cluster must have recovered.
const DEADLINE_US: Micros = 60_000_000;

fn main() -> Result<(), Box<dyn Error>> {
    let mut failovers = (0..SEEDS).map(fail_over).collect::<Result<Vec<_>, _>>()?;
    failovers.sort_by_key(|(duration_us, _)| *duration_us);
    let last = failovers.len() - 1;
    for (label, index) in [("fastest", 0), ("median", last / 2), ("slowest", last)] {
        let (duration_us, recording) = &failovers[index];
        println!(
            "{label}: {} ms (seed {})",
            duration_us / 1_000,
            recording.seed
        );
    }
    let (_, slowest) = &failovers[last];
    println!("#{}", link::encode(slowest)?);
    Ok(())
}

/// Crashes the first leader. Returns the time until there is another one, and the inputs that repeat the run.
fn fail_over(seed: u64) -> Result<(Micros, Recording), Box<dyn Error>> {
    let mut run = Run::new(Setup::default(), seed)?;
    let node = wait_for_leader(&mut run)?;
    run.act(Action::Crash { node })?;
    let crashed_at = run.now();
    wait_for_leader(&mut run)?;
    Ok((run.now() - crashed_at, run.recording().clone()))
}

/// Steps from event to event until a node leads.
fn wait_for_leader(run: &mut Run) -> Result<NodeId, Box<dyn Error>> {
    loop {
        if let Some(leader) = run.frame().leader() {
            return Ok(leader.node);
        }
        run.step_until(DEADLINE_US)
            .ok_or("no node became the leader")?;
    }
}
