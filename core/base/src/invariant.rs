//! Assertions that only debug builds check.
//!
//! `debug_assert!` would need the setting `debug-assertions` in every crate, which also adds checks for unsafe code to each
//! copy of the standard library's generic functions. Those make the tests much slower to compile and to run, and the core
//! has no unsafe code. So the workspace has that setting only for this crate, and the others follow it.

/// Whether [`invariant!`](crate::invariant!) checks anything.
pub const CHECKS_INVARIANTS: bool = cfg!(debug_assertions);

/// Like `debug_assert!`, but enabled by the setting of this crate.
#[macro_export]
macro_rules! invariant {
    ($($assertion:tt)+) => {
        if $crate::CHECKS_INVARIANTS {
            assert!($($assertion)+);
        }
    };
}

// `cargo test --release` does not check invariants.
#[cfg(all(test, debug_assertions))]
mod tests {
    #[test]
    #[should_panic(expected = "it does not hold")]
    fn the_tests_check_invariants() {
        invariant!("".contains('a'), "it does not hold");
    }
}
