//! Hostile input for the readers of links and files.
//!
//! The inputs are generated from a seed: valid links and files of random recordings, corrupted in
//! their text, in their compressed bytes, or in their contents with a valid checksum, and random
//! bytes. For each input, the readers must not panic, and must need at most [`MAX_BYTES`] of
//! memory. The result is a recording that is within the limits and survives encoding and decoding,
//! or an error with a message of limited length. The tests ignore the time; `cargo xtask fuzz` also
//! limits it to 50 ms per input.
#![cfg(not(target_arch = "wasm32"))]

mod backups;
mod check;
mod generate;

pub use backups::BackupFuzzer;
pub use check::{MAX_BYTES, check, panic_with_input};
pub use generate::InputGenerator;

use peak_alloc::PeakAlloc;

/// Measures the allocated memory.
#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

/// The results of many inputs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Statistics {
    /// The number of inputs that were recordings.
    pub accepted: u64,
    /// The number of inputs that were refused.
    pub refused: u64,
    /// The maximum memory for one input, in bytes.
    pub most_bytes: usize,
}

impl Statistics {
    /// Checks an input.
    pub fn check(&mut self, input: &str) {
        let (is_accepted, bytes) = check(input);
        self.accepted += u64::from(is_accepted);
        self.refused += u64::from(!is_accepted);
        self.most_bytes = self.most_bytes.max(bytes);
    }
}

/// The saved inputs, with the names of their files.
///
/// # Errors
/// The folder cannot be read.
pub fn corpus() -> anyhow::Result<Vec<(String, String)>> {
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus");
    let mut corpus = Vec::new();
    for path in glassraft_sources::entries(&folder)? {
        let input = std::fs::read(&path)?;
        let name = path.display().to_string();
        corpus.push((name, String::from_utf8_lossy(&input).into_owned()));
    }
    Ok(corpus)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// These inputs caused problems once, or are typical.
    #[test]
    fn the_corpus_passes_the_checks() {
        panic_with_input();
        let mut statistics = Statistics::default();
        for (_, input) in corpus().expect("the corpus is readable") {
            statistics.check(&input);
        }
        assert!(
            statistics.accepted >= 3 && statistics.refused >= 8,
            "{statistics:?}"
        );
    }

    #[test]
    fn a_damaged_backup_is_refused_or_starts_a_cluster() {
        let fuzzer = BackupFuzzer::default();
        let taken = (0..5_000).filter(|seed| fuzzer.check(*seed)).count();
        assert!((500..4_500).contains(&taken), "{taken}");
    }

    #[test]
    fn twenty_thousand_random_inputs_pass_the_checks() {
        const SEED: u64 = 3;
        panic_with_input();
        let mut generator = InputGenerator::new(SEED);
        let mut statistics = Statistics::default();
        for _ in 0..20_000 {
            statistics.check(&generator.next_input());
        }
        // Both kinds must be frequent enough to be meaningful.
        assert!(
            statistics.accepted > 500 && statistics.refused > 5_000,
            "{statistics:?}"
        );
    }
}
