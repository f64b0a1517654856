//! The lines of a test at which stepping stops, and the fate of each call.

use glassraft_diagnosis::{Event, Test, What};

use crate::moment::Tone;

/// The lines at which the two messages of a call left and arrived.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Fate {
    pub(crate) received: Option<u32>,
    pub(crate) replied: Option<(u32, Tone)>,
    pub(crate) returned: Option<u32>,
}

#[derive(Debug)]
pub(crate) struct Steps {
    /// The fate of each call.
    pub(crate) fates: Vec<Fate>,
    /// The lines of the findings.
    pub(crate) findings: Vec<u32>,
    /// The lines at which stepping stops, in ascending order. In a test with a bad network, nine requests in ten never arrive, so these are
    /// left out unless they are findings, and so are the callers that give up.
    pub(crate) lines: Vec<u32>,
}

impl Steps {
    pub(crate) fn of(test: &Test, findings: Vec<u32>) -> Self {
        let fates = fates(test);
        let has_effect = |event: &Event| match event.what {
            What::Send { call } => fates[call].received.is_some(),
            What::Return { has_reply, .. } => has_reply,
            _ => true,
        };
        let lines = (test.events.iter())
            .filter(|event| has_effect(event) || findings.contains(&event.line))
            .map(|event| event.line)
            .collect();
        Self {
            fates,
            findings,
            lines,
        }
    }

    /// The line `by` steps from `line`, or the first or last one if there are fewer steps.
    pub(crate) fn walk(&self, line: u32, by: i32) -> u32 {
        let (before, after) = self.around(line);
        let count = by.unsigned_abs() as usize;
        let reached = if by < 0 {
            before.iter().rev().take(count).next_back()
        } else {
            after.iter().take(count).next_back()
        };
        reached.copied().unwrap_or(line)
    }

    /// The steps before a line, and those after it.
    pub(crate) fn around(&self, line: u32) -> (&[u32], &[u32]) {
        let (before, rest) = self
            .lines
            .split_at(self.lines.partition_point(|it| *it < line));
        (before, rest.strip_prefix(&[line]).unwrap_or(rest))
    }
}

fn fates(test: &Test) -> Vec<Fate> {
    let is_return = |event: &Event| matches!(event.what, What::Return { .. });
    // Without such events, a reply counts as delivered at once.
    let has_returns = test.events.iter().any(is_return);
    let mut all = vec![Fate::default(); test.calls.len()];
    for &Event { line, what, .. } in &test.events {
        match what {
            What::Receive { call: Some(call) } => {
                all[call].received.get_or_insert(line);
            }
            What::Reply {
                call: Some(call),
                reply,
            } => {
                all[call]
                    .replied
                    .get_or_insert((line, Tone::of_reply(reply.is_accepted)));
                if !has_returns {
                    all[call].returned.get_or_insert(line);
                }
            }
            What::Return {
                call: Some(call),
                has_reply: true,
            } => {
                all[call].returned.get_or_insert(line);
            }
            _ => {}
        }
    }
    all
}

pub(crate) fn event_at(test: &Test, line: u32) -> Option<&Event> {
    let place = test.events.binary_search_by_key(&line, |event| event.line);
    test.events.get(place.ok()?)
}

/// The position of the call to which an event belongs.
pub(crate) fn call_of(event: &Event) -> Option<usize> {
    match event.what {
        What::Send { call } => Some(call),
        What::Receive { call } | What::Reply { call, .. } | What::Return { call, .. } => call,
        What::Start
        | What::Crash
        | What::Apply { .. }
        | What::Snapshot { .. }
        | What::Save { .. } => None,
    }
}
