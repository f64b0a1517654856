//! The cost of a trial of `glassraft experiment` on one thread, beside one call of `glassraft timing`.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// A line for `glassraft timing` with the election that a trial has by default.
const TIMING: &str = "timing 5 nodes; n1 down; timeouts n2=180 n3=210 n4=240 n5=270; delay 10";

/// The fastest of several calls, which is the one that other programs have disturbed least.
fn time(line: &str, calls: u32) -> Duration {
    let call = |_| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_glassraft"));
        command
            .args(line.split(' '))
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        let start = Instant::now();
        assert!(
            command.status().expect("the program starts").success(),
            "{line}"
        );
        start.elapsed()
    };
    (0..calls).map(call).min().unwrap_or_default()
}

fn main() {
    let timing = time(TIMING, 50);
    let [few, many] = [2_000, 20_000].map(|trials| {
        time(
            &format!("experiment failover --jobs 1 --trials {trials}"),
            5,
        )
    });
    let trial = many / 20_000;
    let trials_per_call = timing.div_duration_f64(trial);
    let growth = many.div_duration_f64(few);
    println!("one call of `glassraft timing': {timing:.2?}");
    println!("one failover: {trial:.1?}, or 1/{trials_per_call:.0} of that");
    println!("ten times the trials: {growth:.1} times as long");
    for name in [
        "figure-16-top",
        "figure-16-bottom",
        "write-cost",
        "data-centres",
    ] {
        println!(
            "{name}: {:.2?}",
            time(&format!("experiment {name} --jobs 1"), 2)
        );
    }
    assert!(
        trials_per_call >= 10.0,
        "a trial should cost at most a tenth of a call"
    );
    assert!(
        growth <= 12.0,
        "the time should grow in proportion to the trials"
    );
}
