//! The columns and arrows of the sequence diagram around a line.

use std::collections::BTreeSet;

use glassraft_diagnosis::{Event, Request, Test, What};

use crate::moment::{Arrow, Column, Role, Sign, Tone};
use crate::steps::{Steps, call_of, event_at};

/// The diagram with at most so many columns. The line has one even if it is no step, and two thirds of the others come
/// before it, because they explain it.
pub(crate) fn diagram(
    test: &Test,
    steps: &Steps,
    line: u32,
    room: usize,
) -> (Vec<Column>, Vec<Arrow>) {
    let (before, after) = steps.around(line);
    let others = room.saturating_sub(1);
    let earlier = before.len().min(others - after.len().min(others / 3));
    let lines = before[before.len() - earlier..]
        .iter()
        .chain([&line])
        .chain(after);
    let events: Vec<&Event> = lines
        .take(others + 1)
        .filter_map(|it| event_at(test, *it))
        .collect();
    (columns(test, steps, &events), arrows(test, steps, &events))
}

/// A node's number as a byte, which suffices because the reader allows at most 15 nodes.
fn number(node: usize) -> u8 {
    u8::try_from(node).unwrap_or(u8::MAX)
}

fn columns(test: &Test, steps: &Steps, events: &[&Event]) -> Vec<Column> {
    let start = events.first().map(|first| first.line - 1);
    let lines: Vec<u32> = start
        .into_iter()
        .chain(events.iter().map(|event| event.line))
        .collect();
    let lane_states = test.lane_states(&lines);
    let changes = events.iter().zip(lane_states.windows(2));
    changes
        .map(|(event, pair)| {
            let old = pair[0][event.node].term;
            let new = pair[1][event.node].term;
            let entered = if new != old {
                new.and_then(|term| u64::try_from(term).ok())
            } else {
                None
            };
            Column {
                line: event.line,
                node: number(event.node),
                sign: match (event.what, entered) {
                    (What::Crash, _) => Sign::Crash,
                    (_, Some(term)) => Sign::Term(term),
                    (What::Save { .. }, _) => Sign::Save,
                    (What::Apply { .. } | What::Snapshot { .. }, _) => Sign::Apply,
                    _ => Sign::Plain,
                },
                is_finding: steps.findings.contains(&event.line),
                roles: pair[1]
                    .iter()
                    .map(|node| Role::of(node.role, node.is_down))
                    .collect(),
            }
        })
        .collect()
}

/// The messages that leave or arrive in one of the columns. Any other end lies just beyond the edge.
fn arrows(test: &Test, steps: &Steps, events: &[&Event]) -> Vec<Arrow> {
    let search = |line: u32| events.binary_search_by_key(&line, |event| event.line);
    let place = |line: u32| match search(line) {
        Err(0) => -1,
        Ok(at) | Err(at) => i32::try_from(at).unwrap_or(i32::MAX),
    };
    let arrow = |(from, to), sent: u32, arrival: Option<u32>, tone, previous| {
        let is_shown = arrival
            .into_iter()
            .chain([sent])
            .any(|line| search(line).is_ok());
        is_shown.then(|| Arrow {
            from: number(from),
            to: number(to),
            start: place(sent),
            end: arrival.map(place),
            tone,
            previous,
        })
    };
    let calls: BTreeSet<usize> = events.iter().copied().filter_map(call_of).collect();
    let mut all = Vec::new();
    for position in calls {
        let call = &test.calls[position];
        let fate = steps.fates[position];
        let previous = match call.request {
            Request::Append { previous, .. } => previous.map(|entry| entry.index),
            _ => None,
        };
        all.extend(arrow(
            (call.from, call.to),
            call.line,
            fate.received,
            Tone::of_request(&call.request),
            previous,
        ));
        if let Some((line, tone)) = fate.replied {
            all.extend(arrow((call.to, call.from), line, fate.returned, tone, None));
        }
    }
    all
}
