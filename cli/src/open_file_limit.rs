//! The system's limit on open files, against which every connection and every pipe counts.

use std::io;
use std::sync::Once;

#[cfg(unix)]
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the soft limit, which is only 256 in a terminal of macOS, as far as is useful and allowed.
pub(crate) fn raise_limit() {
    // Older versions of macOS refuse more than 10,240, whatever their hard limit says.
    #[cfg(unix)]
    for wanted in [10_240, 32_768] {
        let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
        let allowed = maximum.map_or(wanted, |hard| hard.min(wanted));
        if current.is_some_and(|soft| soft < allowed) {
            let raised = Rlimit {
                current: Some(allowed),
                maximum,
            };
            let _refused = setrlimit(Resource::Nofile, raised);
        }
    }
}

/// Tells the user, once, if a connection could not be accepted because of the limit.
pub(crate) fn report_if_exhausted(error: &io::Error) {
    /// `ENFILE` and `EMFILE`, which have these numbers on every Unix.
    const CODES: [Option<i32>; 2] = [Some(23), Some(24)];
    static REPORTED: Once = Once::new();
    if CODES.contains(&error.raw_os_error()) {
        REPORTED.call_once(|| {
            eprintln!(
                "glassraft: new connections have to wait, because too many files are open; raise the hard limit on \
                 open files (`ulimit -Hn'), and start Glassraft again"
            );
        });
    }
}
