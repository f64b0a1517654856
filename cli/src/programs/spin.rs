//! Recognises a program that computes without pause, as it does in an endless loop.
//!
//! Such a program waits for a processor just like one on a busy computer. The difference is that it also gets far more
//! processor time than its messages account for.

use std::ops::Range;

use glassraft_base::Micros;

/// The processor time that a program may need to start, for any other piece of work, and for each message on top of that.
const START_US: Micros = 10_000_000;
const WORK_US: Micros = 1_000_000;
const MESSAGE_US: Micros = 5_000;

/// A program that runs for less than `1 / STARVED_PARTS` of the time is starved, whatever it computes.
const STARVED_PARTS: u64 = 50;

/// The longest plausible interval. A longer one means that Glassraft itself was suspended, which no program is to blame for.
const SUSPENDED_US: Micros = 3_000_000;

/// How long threads have run, and how long they have waited for a processor.
#[derive(Clone, Copy, Default)]
pub(super) struct Usage {
    pub(super) ran_us: Micros,
    pub(super) waited_us: Micros,
}

/// A time in which a program has computed without pause.
#[derive(Clone, Default)]
pub(super) struct Spin {
    pub(super) span: Range<Micros>,
    pub(super) ran_us: Micros,
    /// The part of `ran_us` that no messages account for.
    excess_us: Micros,
}

/// Follows one process with its children.
#[derive(Default)]
pub(super) struct SpinFinder {
    /// How many messages the process has sent in the current interval, and whether it has sent any before.
    pub(super) messages: u64,
    has_started: bool,
    current: Option<Spin>,
}

impl SpinFinder {
    /// Ends an interval. Returns the spin that it belongs to.
    pub(super) fn sample(&mut self, interval: &Range<Micros>, usage: Usage) -> Option<&Spin> {
        let messages = std::mem::take(&mut self.messages);
        let length_us = interval.end - interval.start;
        let is_ready_now = !self.has_started && messages > 0;
        self.has_started |= is_ready_now;
        let has_rested = 2 * (usage.ran_us + usage.waited_us) < length_us;
        let is_starved = usage.ran_us * STARVED_PARTS < length_us || length_us > SUSPENDED_US;
        if is_ready_now || has_rested || is_starved {
            self.current = None;
            return None;
        }
        let spin = self.current.get_or_insert_with(|| Spin {
            span: interval.clone(),
            ..Spin::default()
        });
        spin.span.end = interval.end;
        spin.ran_us += usage.ran_us;
        spin.excess_us = (spin.excess_us + usage.ran_us).saturating_sub(messages * MESSAGE_US);
        let allowed_us = if self.has_started { WORK_US } else { START_US };
        (spin.excess_us > allowed_us).then_some(spin)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_program_that_gets_a_processor_and_wastes_it_spins() {
        // For each second: the milliseconds running and waiting, and the messages.
        for (what, has_started, (ran_ms, waited_ms, messages), spins) in [
            ("alone", true, (1_000, 0, 0), true),
            ("among others", true, (80, 920, 0), true),
            ("polling", true, (400, 600, 20), true),
            ("never starting", false, (1_000, 0, 0), true),
            ("starting slowly", false, (200, 800, 0), false),
            ("starved", true, (10, 990, 0), false),
            ("working hard", true, (400, 600, 200), false),
            ("resting", true, (200, 100, 0), false),
        ] {
            let mut finder = SpinFinder {
                has_started,
                ..SpinFinder::default()
            };
            let usage = Usage {
                ran_us: ran_ms * 1_000,
                waited_us: waited_ms * 1_000,
            };
            let is_found = (0..30).any(|second| {
                finder.messages = messages;
                finder
                    .sample(&(second * 1_000_000..(second + 1) * 1_000_000), usage)
                    .is_some()
            });
            assert_eq!(is_found, spins, "{what}");
        }
    }
}
