//! The scripts that give a test control over its pages' time and randomness.

use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

/// The speaker's window has no program of its own, so waiting there has to advance the clock of the page that opened it.
const SHARE_CLOCK: &str = "const open = window.open;
    window.open = (...given) => {
        const opened = open(...given);
        if (opened) opened.testClock = testClock;
        return opened;
    };";

/// How time passes in a page.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Clock {
    /// Time passes only while the test waits for something.
    Owned,
    /// Time passes by itself, as it has to beside a video encoder, a live cluster or the phones of a class.
    Real,
}

/// The seed of a test's window, which depends only on the test's name and on how many windows it has opened before.
pub(crate) fn seed(test: &str, window: u32) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one((test, window)) >> 32
}

/// The script that has to run before those of each page.
pub(crate) fn script(clock: Clock, seed: u64) -> String {
    let clock = match clock {
        Clock::Owned => include_str!("owned_clock.js"),
        Clock::Real => include_str!("real_clock.js"),
    };
    [
        clock,
        SHARE_CLOCK,
        include_str!("restart.js"),
        include_str!("random.js"),
    ]
    .map(|part| format!("(seed => {{ {part} }})({seed});\n"))
    .concat()
}
