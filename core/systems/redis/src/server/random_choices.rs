//! Random choices of a server.

use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use super::state::Server;

/// The maximum number of elements that a command with a negative count returns.
const MAX_REPEATED: usize = 10_000;

impl Server {
    /// Chooses random elements, each at most once. With a negative count, elements can repeat.
    pub(super) fn choose<T: Clone>(&mut self, items: &[T], count: i64) -> Vec<T> {
        let most = usize::try_from(count.unsigned_abs()).unwrap_or(usize::MAX);
        if items.is_empty() {
            return Vec::new();
        }
        let mut random = Pcg32::seed_from_u64(self.run_id.0 ^ self.next_turn());
        if count < 0 {
            let places = (0..most.min(MAX_REPEATED)).map(|_| random.gen_range(0..items.len()));
            return places.map(|place| items[place].clone()).collect();
        }
        let mut left = items.to_vec();
        let chosen = (0..most.min(items.len())).map(|_| {
            let place = random.gen_range(0..left.len());
            left.swap_remove(place)
        });
        chosen.collect()
    }

    /// The next number of a sequence, which orders clients and varies what is drawn.
    pub(super) fn next_turn(&mut self) -> u64 {
        self.turns += 1;
        self.turns
    }
}
