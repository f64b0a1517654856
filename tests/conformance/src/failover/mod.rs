//! Clients of `etcdctl` whose first endpoint fails, on a real cluster and in the console.
//!
//! A watch, two locks, an election and a lease begin at the first endpoint, which is then killed, paused, cut off or removed, or is
//! a learner from the start. Once a lease that nobody renews has expired, both sides must agree on what has survived.

mod cluster;
mod proxy;
mod real;
mod simulated;

use std::panic::resume_unwind;
use std::process::ExitCode;
use std::thread;

use anyhow::Result;

use cluster::{Cluster, Fault};
use real::RealCluster;
use simulated::SimulatedCluster;

/// The names under which clients hold a key for as long as their lease lasts.
const HOLDERS: [&str; 4] = ["brief", "door", "mayor", "leased"];

/// How often each request is sent after the fault. The real client begins at a random endpoint, so one request would prove little.
const ATTEMPTS: usize = 8;

/// What has become of the clients.
#[derive(Debug, PartialEq)]
struct Survivors {
    /// The values that the watch has printed, in their order.
    watched: Vec<String>,
    is_watch_cancelled: bool,
    /// Those of [`HOLDERS`] that still have their key.
    holders: Vec<&'static str>,
    expired_sessions: usize,
    failed_requests: usize,
}

pub(crate) fn compare() -> Result<ExitCode> {
    // Each real cluster mostly waits, so they run side by side.
    let real = thread::scope(|scope| {
        Fault::ALL
            .map(|fault| scope.spawn(move || play(&mut RealCluster::start(fault)?, fault)))
            .map(|running| running.join().unwrap_or_else(|panic| resume_unwind(panic)))
    });
    let mut different = 0;
    for (fault, there) in Fault::ALL.into_iter().zip(real) {
        let there = there?;
        let here = play(&mut SimulatedCluster::start(fault)?, fault)?;
        println!("{fault:?}: {there:?}");
        if here != there {
            different += 1;
            println!("  but here: {here:?}");
        }
    }
    println!(
        "{} faults of the first endpoint: {different} differ",
        Fault::ALL.len()
    );
    Ok(u8::from(different > 0).into())
}

fn play(cluster: &mut impl Cluster, fault: Fault) -> Result<Survivors> {
    let lease = grant(cluster, 30, "leased")?;
    // A real watch ends if it happens to pick the learner, so it is left to the voters.
    let watched_at = if fault == Fault::Learner {
        "$HEALTHY"
    } else {
        "$ALL"
    };
    cluster.start_job(&format!(
        "etcdctl --endpoints {watched_at} watch shelf --rev 1"
    ))?;
    for job in [
        "lock brief",
        "lock door --ttl 30",
        "elect mayor me",
        &format!("lease keep-alive {lease}"),
    ] {
        cluster.start_job(&format!("etcdctl --endpoints $ALL {job}"))?;
    }
    cluster.ask("put shelf book-before")?;
    cluster.wait_until("all clients have started", |now| {
        let printed = now.output_of_jobs()?;
        let signs = ["book-before", "brief/", "door/", "mayor/", "keepalived"];
        Ok(signs.iter().all(|sign| printed.contains(sign)))
    })?;

    cluster.cause(fault)?;
    cluster.ask("put shelf book-during")?;
    // This lease outlasts that of the election, which has 60 s.
    grant(cluster, 62, "clock")?;
    let failed_requests = send_requests(cluster, fault)?;
    cluster.wait_until("the leases have had time to expire", |now| {
        Ok(!has_key(now, "clock")?)
    })?;

    let mut holders = Vec::new();
    for name in HOLDERS {
        if has_key(cluster, name)? {
            holders.push(name);
        }
    }
    let printed = cluster.output_of_jobs()?;
    let books = printed
        .split_whitespace()
        .filter(|word| word.starts_with("book-"));
    Ok(Survivors {
        watched: books.map(str::to_owned).collect(),
        is_watch_cancelled: printed.contains("watch was canceled"),
        holders,
        expired_sessions: printed.matches("session expired").count(),
        failed_requests,
    })
}

/// Reads and writes with all endpoints, and counts the failures.
fn send_requests(cluster: &mut impl Cluster, fault: Fault) -> Result<usize> {
    let mut requests = vec!["get other --command-timeout 30s"];
    // A member that is cut off still accepts connections, so whether a real write reaches it and times out is a matter of chance.
    if fault != Fault::CutOff {
        requests.push("put other value");
    }
    let mut failed = 0;
    for request in requests.repeat(ATTEMPTS) {
        let (_, status) = cluster.run(&format!("etcdctl --endpoints $ALL {request}"))?;
        failed += usize::from(status != 0);
    }
    Ok(failed)
}

/// Grants a lease with one key, and returns its ID.
fn grant(cluster: &mut impl Cluster, ttl_s: u32, key: &str) -> Result<String> {
    let lease = cluster.ask_for_id(&format!("lease grant {ttl_s} | grep -oE '[0-9a-f]{{16}}'"))?;
    cluster.ask(&format!("put {key} yes --lease {lease}"))?;
    Ok(lease)
}

fn has_key(cluster: &mut impl Cluster, prefix: &str) -> Result<bool> {
    Ok(cluster
        .ask(&format!("get {prefix} --prefix --keys-only"))?
        .contains(prefix))
}
