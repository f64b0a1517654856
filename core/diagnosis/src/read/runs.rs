//! Tells apart the tests that have written to one trace at the same time.

use std::collections::BTreeMap;

/// How the recorder begins each line. This cannot occur within a line, since Go sends only capitalised fields.
const LINE_START: &[u8] = br#"{"t":"#;

/// The unfinished tests of all runs but the one that is being read.
#[derive(Debug, Default)]
pub(super) struct Runs<T> {
    /// The field `run` of the latest line.
    current: Option<u64>,
    waiting: BTreeMap<Option<u64>, T>,
    is_shared: bool,
}

impl<T> Runs<T> {
    /// Sets `draft` aside and replaces it with the unfinished test of `run`, unless that run is already being read.
    pub(super) fn turn_to(&mut self, run: Option<u64>, draft: &mut Option<T>) {
        if run != self.current {
            self.waiting
                .extend(draft.take().map(|it| (self.current, it)));
            *draft = self.waiting.remove(&run);
            self.current = run;
            self.is_shared = true;
        }
    }

    pub(super) fn take_waiting(&mut self) -> Option<T> {
        self.waiting.pop_first().map(|(_, draft)| draft)
    }

    /// The end of an unreadable line, if a run was killed while writing it and another has gone on from there.
    pub(super) fn after_tear<'a>(&self, line: &'a [u8]) -> Option<&'a [u8]> {
        let start = line
            .windows(LINE_START.len())
            .rposition(|it| it == LINE_START)?;
        (self.is_shared && start > 0).then(|| &line[start..])
    }
}
