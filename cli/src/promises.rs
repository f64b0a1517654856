//! Reports broken promises.

use std::io::{IsTerminal, Write as _};
use std::process::ExitCode;

use glassraft_run::check::RunObserver;
use glassraft_world::promises::Verdict;

/// The exit status if a promise was broken.
const BROKEN: u8 = 1;

/// Returns "violated" for a terminal, as in the app and the manual, and "broken" for a pipe or a file, because scripts search for it.
pub(crate) fn violated(stream: &impl IsTerminal) -> &'static str {
    if stream.is_terminal() {
        "violated"
    } else {
        "broken"
    }
}

/// Whether a check has ended without a verdict.
pub(crate) fn is_undecided(observer: &RunObserver) -> bool {
    !observer.concluded().undecided().is_empty()
}

/// Prints each broken or undecided promise to standard error. Returns the exit status.
pub(crate) fn report(observer: &RunObserver) -> ExitCode {
    let observer = observer.concluded();
    let mut status = ExitCode::SUCCESS;
    let promised = observer
        .verdicts()
        .filter(|(promise, _)| promise.is_promised_by(observer.system_kind()));
    for (promise, verdict) in promised {
        let Verdict::Violated { at, evidence, .. } = verdict else {
            continue;
        };
        status = ExitCode::from(BROKEN);
        let name = promise.name();
        let at = at.0;
        let _stderr_closed = writeln!(
            std::io::stderr(),
            "glassraft: {name} was {} by event {at}: {evidence}",
            violated(&std::io::stderr())
        );
    }
    for promise in observer.undecided() {
        let name = promise.name();
        let _stderr_closed = writeln!(
            std::io::stderr(),
            "glassraft: {name} is undecided, because not everything in this run could be checked"
        );
    }
    status
}
