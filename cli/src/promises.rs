//! Reports violated properties.

use std::io::Write as _;

use glassraft_run::check::RunObserver;
use glassraft_world::promises::Verdict;

use crate::status::Status;

/// Prints each violated or undecided property to standard error. Returns the exit status.
pub(crate) fn report(observer: &RunObserver) -> Status {
    let observer = observer.concluded();
    let mut status = Status::Success;
    let promised = observer
        .verdicts()
        .filter(|(promise, _)| promise.is_promised_by(observer.system()));
    for (promise, verdict) in promised {
        let Verdict::Violated { at, evidence, .. } = verdict else {
            continue;
        };
        status = Status::Failed;
        let name = promise.name();
        let at = at.0;
        let _stderr_closed = writeln!(
            std::io::stderr(),
            "glassraft: {name} was violated by event {at}: {evidence}"
        );
    }
    for promise in observer.undecided() {
        status = status.max(Status::Undecided);
        let name = promise.name();
        let _stderr_closed = writeln!(
            std::io::stderr(),
            "glassraft: {name} is undecided, because not everything in this run could be checked"
        );
    }
    status
}
