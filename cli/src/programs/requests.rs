//! Which requests have failed, so that a delay excuses only the failure that it can have caused.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use glassraft_base::{Micros, RequestId};
use glassraft_maelstrom::is_worker;
use glassraft_world::{Action, Event, EventKind, ProgramEvent};

/// A request that fails sooner than this has not run into a timeout.
const SHORTEST_TIMEOUT_US: Micros = 400_000;

/// Whether a request is among the final ones of a test, and its first word.
type Kind = (bool, String);

/// The requests of one kind.
#[derive(Default)]
struct Tally {
    all: u64,
    succeeded: u64,
    timeouts: Vec<Range<Micros>>,
}

/// The requests of one run, whose length is limited.
#[derive(Default)]
pub(super) struct Requests {
    pub(super) count: u64,
    open: BTreeMap<RequestId, (Micros, Kind)>,
    workers: BTreeSet<RequestId>,
    /// The requests of the current test's workload, by kind. `availability_ppm` and `is_final` describe that workload, too.
    tallies: BTreeMap<Kind, Tally>,
    availability_ppm: u32,
    is_final: bool,
    /// The timeouts of the lesson's own requests, and whether its last request is among them.
    typed_timeouts: Vec<Range<Micros>>,
    has_last_timed_out: bool,
}

impl Requests {
    pub(super) fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Acted { action, .. } => {
                if let Action::Workload { workload } = &**action {
                    self.is_final = workload.maelstrom.is_final;
                    if !self.is_final && workload.clients > 0 {
                        self.tallies.clear();
                        self.availability_ppm = workload.maelstrom.availability_ppm;
                    }
                }
            }
            EventKind::Program {
                id, event: step, ..
            } => match step {
                ProgramEvent::Started(words) if is_worker(words) => {
                    self.workers.insert(*id);
                }
                ProgramEvent::Typed(words) => {
                    self.count += 1;
                    let kind = (self.is_final, words.first().cloned().unwrap_or_default());
                    self.open.insert(*id, (event.at, kind));
                }
                ProgramEvent::Printed(output) => {
                    if let Some(outcome) = output.outcome
                        && let Some((at, kind)) = self.open.remove(id)
                    {
                        self.end(
                            self.workers.contains(id).then_some(kind),
                            at..event.at,
                            outcome.is_failure(),
                        );
                    }
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn end(&mut self, of_workload: Option<Kind>, span: Range<Micros>, has_failed: bool) {
        let timeout = (has_failed && span.end - span.start >= SHORTEST_TIMEOUT_US).then_some(span);
        if let Some(kind) = of_workload {
            let tally = self.tallies.entry(kind).or_default();
            tally.all += 1;
            tally.succeeded += u64::from(!has_failed);
            tally.timeouts.extend(timeout);
        } else {
            self.has_last_timed_out = timeout.is_some();
            self.typed_timeouts.extend(timeout);
        }
    }

    /// The timeouts that a failed line can be about: that of the last request, or else the earlier ones of its step,
    /// because a write that has timed out can make a later read disappoint.
    pub(super) fn behind_line(
        &self,
        step_began_at: Micros,
    ) -> impl Iterator<Item = &Range<Micros>> {
        let most = if self.has_last_timed_out {
            1
        } else {
            usize::MAX
        };
        let newest = self.typed_timeouts.iter().rev().take(most);
        newest.take_while(move |span| span.end > step_began_at)
    }

    /// The longest delay of a request, if the test would have had enough successes without such delays.
    pub(super) fn excuse_for_test(
        &self,
        delay_in: impl Fn(&Range<Micros>) -> Option<Micros>,
    ) -> Option<Micros> {
        let mut all = 0;
        let mut possible = 0;
        let mut longest_us = None;
        for ((_, name), tally) in &self.tallies {
            let delays = Vec::from_iter(tally.timeouts.iter().filter_map(&delay_in));
            // Every kind has to succeed once, except that a `cas` rightly fails whenever another client was faster.
            if tally.succeeded == 0 && delays.is_empty() && name != "cas" {
                return None;
            }
            all += tally.all;
            possible += tally.succeeded + delays.len() as u64;
            longest_us = longest_us.max(delays.into_iter().max());
        }
        let longest_us = longest_us?;
        (possible * 1_000_000 >= all * u64::from(self.availability_ppm)).then_some(longest_us)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BUSY: Range<Micros> = 0..5_000_000;
    const QUIET: Range<Micros> = 6_000_000..11_000_000;

    #[test]
    fn a_delay_excuses_a_test_only_if_it_explains_the_whole_shortfall() {
        for (percent, other, has_failed, is_excused) in [
            (100, "read", false, true),
            (100, "add", true, false),
            (50, "add", true, true),
            (0, "read", true, false),
            (0, "cas", true, true),
        ] {
            let mut requests = Requests {
                availability_ppm: percent * 10_000,
                ..Requests::default()
            };
            requests.end(Some((false, "add".to_owned())), BUSY, true);
            requests.end(Some((false, other.to_owned())), QUIET, has_failed);
            let excuse = requests.excuse_for_test(|span| (*span == BUSY).then_some(1));
            assert_eq!(excuse.is_some(), is_excused, "{percent}% with {other}");
        }
    }

    #[test]
    fn a_line_is_excused_only_by_its_own_requests() {
        let mut requests = Requests::default();
        requests.end(Some(Kind::default()), BUSY, true);
        assert_eq!(requests.behind_line(0).next(), None);
        requests.end(None, BUSY, true);
        requests.end(None, QUIET, false);
        assert!(requests.behind_line(0).eq([&BUSY]));
        assert_eq!(requests.behind_line(BUSY.end).next(), None);
        requests.end(None, QUIET, true);
        assert!(requests.behind_line(0).eq([&QUIET]));
    }
}
