//! Damaged snapshots of etcd. They have no SHA-256 at their end, as the database of a member has none: it would only
//! take time.

use glassraft_share::backup::Backup;
use glassraft_tests::chaos::Dice;
use glassraft_tests::{Lab, n, put};

use crate::{MAX_BYTES, MEMORY};

const PAGE_BYTES: u64 = 4_096;
const HASH_BYTES: usize = 32;

/// Damages one file in many ways.
pub struct BackupFuzzer {
    file: Vec<u8>,
}

impl Default for BackupFuzzer {
    /// A file with a branch, a value on several pages, deletions, a compaction, a lease and a user.
    fn default() -> Self {
        let mut lab = Lab::with_leader(1, 7);
        for number in 0..24 {
            lab.succeed(
                n(1),
                put(
                    &format!("/registry/pods/{}", number % 7),
                    &"x".repeat(number * number * 9),
                ),
            );
        }
        for line in [
            "del /registry/pods/3",
            "compaction 19",
            "lease grant 60",
            "user add root:pw",
            "role add reader",
        ] {
            assert_eq!(
                lab.type_line(n(1), &format!("etcdctl {line}")).exit,
                Some(0),
                "{line}"
            );
        }
        let mut file = lab
            .run
            .view(n(1))
            .and_then(|view| view.catalog)
            .expect("it runs")
            .to_file();
        file.truncate(file.len() - HASH_BYTES);
        Self { file }
    }
}

impl BackupFuzzer {
    /// Reads the file with the damage of this seed. Returns whether it is still a backup.
    ///
    /// # Panics
    /// The reader panics or needs too much memory, or no cluster starts with what it has taken.
    #[must_use]
    pub fn check(&self, seed: u64) -> bool {
        let mut dice = Dice::new(seed);
        let mut file = self.file.clone();
        for _ in 0..=dice.roll(3) {
            let page = dice.roll(file.len() as u64 / PAGE_BYTES) * PAGE_BYTES;
            // Headers and elements are at the beginning of a page.
            let reach = dice.choose(&[16, 64, 256, PAGE_BYTES - 4]);
            let at = usize::try_from(page + dice.roll(reach)).expect("it is in the file");
            let any = dice.draw().to_le_bytes()[0];
            let size = dice.choose(&[1, 1, 1, 4]);
            file[at..at + size].fill(dice.choose(&[0, 1, 2, 0x7f, 0xff, any, any % 16]));
        }
        let before = MEMORY.current_usage();
        MEMORY.reset_peak_usage();
        let read = std::panic::catch_unwind(|| {
            Backup::read("fuzzed.db", file.into(), seed.is_multiple_of(2)).ok()
        });
        let backup = read.unwrap_or_else(|_| panic!("seed {seed}: the reader has panicked"));
        let bytes = MEMORY.peak_usage().saturating_sub(before);
        assert!(
            bytes <= MAX_BYTES,
            "seed {seed}: reading took {bytes} bytes"
        );
        let starts = backup
            .as_ref()
            .is_none_or(|taken| taken.recording().is_some());
        assert!(starts, "seed {seed}: no cluster starts");
        backup.is_some()
    }
}
