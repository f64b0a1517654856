//! `glassraft-fuzz --inputs N --seed S`: checks hostile input.

/// The fuzzer does not support wasm.
#[cfg(target_arch = "wasm32")]
fn main() {}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> anyhow::Result<()> {
    native::main()
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use std::time::{Duration, Instant};

    use anyhow::{Result, ensure};
    use glassraft_fuzz::{BackupFuzzer, InputGenerator, Statistics, corpus, panic_with_input};
    use lexopt::{Arg, Parser, ValueExt as _};

    /// The number of inputs between two progress messages.
    const INPUTS_PER_LINE: u64 = 1_000_000;

    /// A backup takes as long as so many other inputs.
    const INPUTS_PER_BACKUP: u64 = 10;

    /// The maximum time for an input, including all checks.
    const TIME_LIMIT: Duration = Duration::from_millis(50);

    /// The number of repetitions of a slow input.
    const RETRIES: u32 = 5;

    fn timed(checking: impl FnOnce()) -> Duration {
        let start = Instant::now();
        checking();
        start.elapsed()
    }

    pub(crate) fn main() -> Result<()> {
        let (inputs, seed) = arguments()?;
        println!("seed {seed}: {inputs} inputs, after the corpus");
        panic_with_input();
        let mut statistics = Statistics::default();
        let mut slowest = Duration::ZERO;
        let mut check = |input: &str| {
            let mut took = timed(|| statistics.check(input));
            // An input can seem slow because the processor was busy, so it is measured again.
            for _ in 0..RETRIES {
                if took <= slowest {
                    break;
                }
                took = took.min(timed(|| {
                    glassraft_fuzz::check(input);
                }));
            }
            slowest = slowest.max(took);
            ensure!(
                slowest <= TIME_LIMIT,
                "an input takes {} ms; at most {} are allowed:\n{input:?}",
                slowest.as_millis(),
                TIME_LIMIT.as_millis()
            );
            Ok((statistics, slowest))
        };
        for (name, input) in corpus()? {
            let start = Instant::now();
            check(&input)?;
            let took = start.elapsed();
            println!("{name}: {} µs", took.as_micros());
        }
        let mut generator = InputGenerator::new(seed);
        for done in 1..=inputs {
            let (so_far, longest) = check(&generator.next_input())?;
            if done % INPUTS_PER_LINE == 0 || done == inputs {
                let Statistics {
                    accepted,
                    refused,
                    most_bytes,
                } = so_far;
                println!(
                    "{done} inputs: {accepted} taken, {refused} refused; the most memory {most_bytes} \
                     bytes, the longest time {} µs",
                    longest.as_micros()
                );
            }
        }
        let fuzzer = BackupFuzzer::default();
        let backups = inputs / INPUTS_PER_BACKUP;
        let taken = (0..backups)
            .filter(|done| fuzzer.check(seed.wrapping_mul(backups).wrapping_add(*done)));
        println!("{backups} damaged backups: {} taken", taken.count());
        Ok(())
    }

    fn arguments() -> Result<(u64, u64)> {
        let mut inputs = 1_000_000;
        let mut seed = 1;
        let mut parser = Parser::from_env();
        while let Some(arg) = parser.next()? {
            match arg {
                Arg::Long("inputs") => inputs = parser.value()?.parse()?,
                Arg::Long("seed") => seed = parser.value()?.parse()?,
                other => return Err(other.unexpected().into()),
            }
        }
        Ok((inputs, seed))
    }
}
