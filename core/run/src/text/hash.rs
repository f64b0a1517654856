//! The hash of a whole run.

use std::fmt;
use std::ops::Range;

use crate::Trace;
use glassraft_world::{Event, EventId};

use super::line;

/// The 128-bit FNV-1a hash (RFC 9923) of the lines of a run's events, each with its line feed.
///
/// It is the same on every machine. It detects differences between runs, not forgeries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TraceHash {
    state: u128,
    /// The number of events hashed.
    events: u64,
}

const OFFSET_BASIS: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
const PRIME: u128 = 0x0000_0000_0100_0000_0000_0000_0000_013b;

/// The number of events between two calls of `over_budget`.
const EVENTS_PER_CHECK: usize = 256;

impl Default for TraceHash {
    fn default() -> Self {
        Self::new()
    }
}

impl TraceHash {
    /// The hash of no event.
    #[must_use]
    pub fn new() -> Self {
        Self {
            state: OFFSET_BASIS,
            events: 0,
        }
    }

    /// The hash of some events of a trace that has not dropped them.
    #[must_use]
    pub fn of_events(trace: &Trace, ids: Range<u64>) -> Self {
        let mut hash = Self::new();
        let events = trace.since(EventId(ids.start));
        for (id, event) in events.take_while(|(id, _)| id.0 < ids.end) {
            hash.add(id, event);
        }
        hash
    }

    /// The number of events hashed.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Hashes the new events of a trace. Returns whether all events are hashed; this fails if the
    /// trace has dropped some of the new ones.
    pub fn update(&mut self, trace: &Trace) -> bool {
        self.advance(trace, || false)
    }

    /// Like [`Self::update`], until `over_budget` returns `true`. If the trace has dropped new
    /// events, [`Replay::with_hash`](crate::Replay::with_hash) computes the hash.
    pub fn advance(&mut self, trace: &Trace, mut over_budget: impl FnMut() -> bool) -> bool {
        if self.events < trace.dropped() {
            return false;
        }
        let mut until_check = EVENTS_PER_CHECK;
        for (id, event) in trace.since(EventId(self.events)) {
            self.add(id, event);
            until_check -= 1;
            if until_check == 0 {
                if over_budget() {
                    break;
                }
                until_check = EVENTS_PER_CHECK;
            }
        }
        self.events == trace.len()
    }

    fn add(&mut self, id: EventId, event: &Event) {
        self.write(line(id, event).as_bytes());
        self.write(b"\n");
        self.events += 1;
    }

    fn write(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.state = (self.state ^ u128::from(byte)).wrapping_mul(PRIME);
        }
    }
}

/// Prints the hash as 32 hexadecimal digits.
impl fmt::Display for TraceHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:032x}", self.state)
    }
}

#[cfg(test)]
mod tests {
    use super::TraceHash;

    /// Compares with the test vectors of RFC 9923, appendix B.
    #[test]
    fn it_is_fnv_1a() {
        let hash = |text: &str| {
            let mut hash = TraceHash::new();
            hash.write(text.as_bytes());
            hash.to_string()
        };
        assert_eq!(hash(""), "6c62272e07bb014262b821756295c58d");
        assert_eq!(hash("a"), "d228cb696f1a8caf78912b704e4a8964");
        assert_eq!(hash("foobar"), "343e1662793c64bf6f0d3597ba446f18");
    }
}
