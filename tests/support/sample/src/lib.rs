//! Chooses the cases that a long test checks.
//!
//! Samples have a fixed seed, so the same sources always check the same cases. A full run checks every case of each list.
//! Some tests also generate their inputs from the seed, so another seed can find a fault that a full run has missed, and a
//! scheduled workflow keeps trying new ones. A case that has failed is then given to [`sample_with`].

use std::env;
use std::fmt::Display;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::io::Write as _;
use std::sync::LazyLock;
use std::thread;

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");

/// The seed of an ordinary run. Its value has no meaning.
const USUAL_SEED: u32 = 515_999_285;

/// The variable that replaces the usual seed.
pub const SEED: &str = "GLASSRAFT_SAMPLE";

/// The variable that makes the tests check every case.
pub const FULL: &str = "GLASSRAFT_FULL";

/// Whether every case is to be checked.
pub fn is_full() -> bool {
    env::var_os(FULL).is_some()
}

/// The seed of all samples: the number in [`SEED`], or else the usual one.
///
/// # Panics
/// [`SEED`] holds something other than a number.
pub fn seed() -> u32 {
    static CHOSEN: LazyLock<u32> = LazyLock::new(|| match env::var(SEED) {
        Ok(given) => given
            .parse()
            .unwrap_or_else(|error| panic!("{SEED}={given}: {error}")),
        Err(_) => USUAL_SEED,
    });
    *CHOSEN
}

/// `count` of the cases in their own order, or all of them in a full run.
pub fn sample<T>(count: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let all = Vec::from_iter(cases);
    if is_full() || count >= all.len() {
        return all;
    }
    report(&format!(
        "checks {count} of {} cases (--seed {})",
        all.len(),
        seed()
    ));
    let mut chosen = shuffled(all.into_iter().enumerate());
    chosen.truncate(count);
    chosen.sort_by_key(|(place, _)| *place);
    chosen.into_iter().map(|(_, case)| case).collect()
}

/// How many of its generated cases a test checks: the first `usual` ones, or `all` in a full run. Unlike a [`sample`], these
/// do not depend on the seed, so the test can also assert what they reach together.
pub fn sample_size<T: Display>(usual: T, all: T) -> T {
    if is_full() {
        return all;
    }
    report(&format!("checks the first {usual} of {all} cases"));
    usual
}

/// The cases in `regular`, which every run checks, followed by a [`sample`] of the others.
pub fn sample_with<T: Clone + PartialEq>(
    regular: &[T],
    count: usize,
    cases: impl IntoIterator<Item = T>,
) -> Vec<T> {
    let others = cases.into_iter().filter(|case| !regular.contains(case));
    [regular, &sample(count, others)].concat()
}

/// All cases, in an order that depends only on the seed and on the name of the running test.
pub fn shuffled<T>(cases: impl IntoIterator<Item = T>) -> Vec<T> {
    shuffle(seed(), &test_name(), cases)
}

fn shuffle<T>(seed: u32, test: &str, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let hasher = BuildHasherDefault::<DefaultHasher>::new();
    let mut numbered = Vec::from_iter((0_u64..).zip(cases));
    numbered.sort_by_cached_key(|(place, _)| hasher.hash_one((seed, test, place)));
    numbered.into_iter().map(|(_, case)| case).collect()
}

/// Says what the running test leaves out, as a sentence that continues its name. Unlike the output of `println!`, this is
/// also shown if the test passes.
pub fn report(what: &str) {
    let line = format!("note: {} {what}\n", test_name());
    let _unread = std::io::stderr().write_all(line.as_bytes());
}

/// The harness gives each test a thread with its name.
fn test_name() -> String {
    thread::current().name().unwrap_or("a test").to_owned()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn a_seed_repeats_its_order_and_loses_no_case() {
        let order = shuffle(7, "a", 0..50);
        assert_eq!(order, shuffle(7, "a", 0..50));
        assert_ne!(order, shuffle(7, "b", 0..50));
        assert!(BTreeSet::from_iter(order).into_iter().eq(0..50));
    }

    #[test]
    fn successive_seeds_reach_every_case() {
        let first = (0..200).map(|seed| shuffle(seed, "a", 0..10)[0]);
        assert_eq!(BTreeSet::from_iter(first).len(), 10);
    }

    #[test]
    fn a_regular_case_is_checked_exactly_once() {
        let chosen = sample_with(&[4, 70], 2, 0..10);
        assert_eq!(chosen[..2], [4, 70]);
        assert_eq!(chosen.len(), if is_full() { 11 } else { 4 });
        assert!(!chosen[2..].contains(&4));
    }

    #[test]
    fn a_sample_has_its_size_unless_the_run_is_full() {
        let chosen = sample(3, 0..10);
        assert_eq!(chosen.len(), if is_full() { 10 } else { 3 });
        assert!(chosen.is_sorted_by(|one, next| one < next), "{chosen:?}");
    }
}
