//! The speed of the exhaustive search, beside a plain breadth-first search over the same steps.

use std::num::NonZero;
use std::thread;
use std::time::Instant;

use glassraft_explore::{Bounds, Budget, Job, Search, SearchProblem};
use glassraft_raft::RuleChanges;
use glassraft_tests::plain_search::{Reactions, plain_search};

/// Prints and returns the seconds of a search, which returns its number of states.
fn measure(name: &str, search: impl FnOnce() -> u64) -> f64 {
    let began = Instant::now();
    let states = search();
    let seconds = began.elapsed().as_secs_f64();
    let rate = states as f64 / seconds;
    println!("  {name:<30} {states:>9} states {seconds:>8.3} s {rate:>9.0} states/s");
    seconds
}

fn in_threads(jobs: &mut [Job<'_>]) {
    thread::scope(|scope| {
        if let Some((own, others)) = jobs.split_first_mut() {
            for job in others {
                scope.spawn(|| job.run());
            }
            own.run();
        }
    });
}

/// The seconds and the bytes of a complete search of unchanged Raft.
fn explore(bounds: Bounds, threads: usize) -> (f64, u64) {
    let question = SearchProblem {
        bounds,
        ..SearchProblem::new(None, RuleChanges::default(), None)
    };
    let mut search = Search::new(&question, Budget::default()).expect("the bounds are valid");
    let seconds = measure(&format!("explore, threads: {threads}"), || {
        loop {
            if let Some(outcome) =
                search.advance_with(4 * Search::SLICE * threads, threads, &in_threads)
            {
                assert!(outcome.is_complete(), "{outcome:?}");
                return outcome.states;
            }
        }
    });
    (seconds, search.progress().bytes)
}

fn main() {
    let usual = Bounds::default();
    for (messages, reactions) in [(0, Reactions::Replayed), (1, Reactions::Remembered)] {
        let bounds = Bounds {
            terms: 2,
            entries: 1,
            messages,
            ..usual
        };
        println!("{bounds}");
        let plain = measure(&format!("plain, reactions: {reactions:?}"), || {
            plain_search(bounds, RuleChanges::default(), reactions).len() as u64
        });
        println!("  {:.0} times as fast", plain / explore(bounds, 1).0);
    }
    println!("{usual}");
    let (alone, bytes) = explore(usual, 1);
    let (together, _) = explore(
        usual,
        thread::available_parallelism().map_or(1, NonZero::get),
    );
    println!(
        "  {:.1} times as fast, in {} MB",
        alone / together,
        bytes / 1_000_000
    );
}
