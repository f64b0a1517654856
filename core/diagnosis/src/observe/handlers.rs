//! Handlers that end late or never.

use std::collections::BTreeMap;

use super::causes::{self, Causes};
use super::notes::Strength::{Moderate, Strong, Weak};
use super::notes::{Notes, counted, duration};
use super::run::{MILLISECOND, RECENT_US, Run, SECOND, Streak, between};
use crate::trace::{Event, Index, Request, What};

/// The maximum number of unfinished handlers of a node that are timed. Further ones are only counted.
const MAX_OPEN_HANDLERS: usize = 1_000;

/// The time after which a handler counts as slow. Handlers take a tenth of a second even on a busy machine.
const SLOW_US: u64 = SECOND;
const STUCK_US: u64 = 3 * SECOND;

/// How long other goroutines may take to finish what they began before the node stopped.
const AFTERMATH_US: u64 = 30 * MILLISECOND;

/// MIT's tester calls Snapshot before every tenth index.
const SNAPSHOT_INTERVAL: Index = 10;

/// One life of a node.
#[derive(Clone, Default)]
struct Life {
    open: BTreeMap<usize, Event>,
    /// The requests that have arrived since the node's last reply.
    unanswered: Option<Streak>,
    replied: Option<Event>,
    applied: Option<Event>,
    /// The node's last request or the last reply that it got, before the unanswered requests.
    called: Option<Event>,
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    let mut lives = vec![Life::default(); run.test.nodes];
    let mut slowest: Option<(u64, Event)> = None;
    for event in run.events {
        let life = &mut lives[event.node];
        match event.what {
            // The tester's Kill may itself wait for the stuck node's lock, so a crash at the very end does not clear the evidence.
            What::Crash if run.since(event) < SECOND => {}
            What::Start | What::Crash => *life = Life::default(),
            What::Receive { call: Some(call) } => {
                Streak::extend(&mut life.unanswered, *event);
                if life.open.len() < MAX_OPEN_HANDLERS {
                    life.open.insert(call, *event);
                }
            }
            What::Reply {
                call: Some(call), ..
            } => {
                life.unanswered = None;
                life.replied = Some(*event);
                if let Some(begun) = life.open.remove(&call)
                    && between(&begun, event) > slowest.map_or(SLOW_US, |(us, _)| us)
                    && run.since(event) < RECENT_US
                {
                    slowest = Some((between(&begun, event), begun));
                }
            }
            What::Apply { .. } | What::Snapshot { .. } => life.applied = Some(*event),
            What::Send { .. }
            | What::Return {
                has_reply: true, ..
            } if life.unanswered.is_none() => life.called = Some(*event),
            _ => {}
        }
    }
    if let Some((us, begun)) = slowest {
        let text = format!(
            "Node {} took {} to answer the {} that arrived in trace line {}.",
            begun.node,
            duration(us),
            rpc(run, &begun),
            begun.line
        );
        notes.add(Weak, &begun, causes::SLOW_HANDLER, text);
    }
    for life in &lives {
        report(run, life, notes);
    }
    if run.test.end.is_none() && run.is_about("Snapshot") && !notes.has_stuck_node() {
        report_standstill(&lives, notes);
    }
}

/// Reports that all nodes stop at once. No node is then left to send the requests that would show it, so the trace just ends.
fn report_standstill(lives: &[Life], notes: &mut Notes) {
    let stop = |life: &Life| {
        let event = life.applied?;
        let What::Apply { index, .. } = event.what else {
            return None;
        };
        let is_last = life
            .replied
            .is_none_or(|reply| between(&event, &reply) <= AFTERMATH_US);
        (is_last && (index + 1) % SNAPSHOT_INTERVAL == 0).then_some((event, index))
    };
    let stops: Option<Vec<_>> = lives.iter().map(stop).collect();
    if let Some((first, index)) = stops
        .into_iter()
        .flatten()
        .min_by_key(|(event, _)| event.line)
    {
        let text = format!(
            "The trace ends with every node at an index at which the tester calls Snapshot. Node {} was the first, with \
             index {index} in trace line {}.",
            first.node, first.line
        );
        // No test of snapshots ends normally at its first snapshot, so only a stop there is a good sign of a deadlock.
        notes.add(
            Moderate.only_if(index < SNAPSHOT_INTERVAL),
            &first,
            causes::DEADLOCK_AFTER_APPLY,
            text,
        );
    }
}

fn report(run: &Run<'_>, life: &Life, notes: &mut Notes) {
    if let Some(Streak { first, count, .. }) =
        life.unanswered.filter(|of| run.since(&of.first) >= SLOW_US)
    {
        let (act, causes) = last_act(run, life);
        let text = format!(
            "Node {} has not answered any request for {}, although it has received {} from trace line {} on.{act}",
            first.node,
            duration(run.since(&first)),
            counted(count, "request"),
            first.line
        );
        notes.add(
            Strong.only_if(run.since(&first) >= STUCK_US),
            &first,
            causes,
            text,
        );
    } else if let Some(oldest) = life.open.values().min_by_key(|event| event.line) {
        let text = format!(
            "When the trace ends, node {} has spent {} on the {} that arrived in trace line {}, and has not answered it.",
            oldest.node,
            duration(run.since(oldest)),
            rpc(run, oldest),
            oldest.line
        );
        if run.since(oldest) >= SLOW_US {
            notes.add(Weak, oldest, causes::SLOW_HANDLER, text);
        } else if run.test.end.is_none() {
            notes.add(Weak, oldest, causes::OPEN_HANDLER, text);
        }
    }
}

fn request<'a>(run: &Run<'a>, event: &Event) -> Option<&'a Request> {
    let position = match event.what {
        What::Send { call } => call,
        What::Receive { call } | What::Reply { call, .. } | What::Return { call, .. } => call?,
        _ => return None,
    };
    Some(&run.test.calls[position].request)
}

fn rpc(run: &Run<'_>, event: &Event) -> String {
    request(run, event)
        .map_or("request", Request::name)
        .escape_debug()
        .to_string()
}

/// A sentence on what the node did before it fell silent, and what that suggests.
fn last_act(run: &Run<'_>, life: &Life) -> (String, Causes) {
    // Of acts at about the same time, the first in this list says most about who holds the lock.
    let acts = || {
        [life.applied, life.replied, life.called]
            .into_iter()
            .flatten()
    };
    let Some(latest) = acts().max_by_key(|event| event.line) else {
        return (String::new(), causes::DEADLOCK);
    };
    let is_rejection = |event: &Event| matches!(event.what, What::Reply { reply, .. } if reply.is_accepted == Some(false));
    let rejection = life
        .replied
        .filter(|of| is_rejection(of) && life.applied.is_none_or(|apply| apply.line < of.line));
    let act = rejection
        .into_iter()
        .chain(acts())
        .find(|event| between(event, &latest) <= AFTERMATH_US)
        .unwrap_or(latest);
    let name = rpc(run, &act);
    let (did, causes) = match act.what {
        What::Apply { index, .. } => (format!("apply index {index}"), causes::DEADLOCK_AFTER_APPLY),
        What::Snapshot { index } => (
            format!("deliver the snapshot up to index {index}"),
            causes::DEADLOCK_AFTER_APPLY,
        ),
        What::Reply { reply, .. } => {
            let term = request(run, &act).and_then(Request::term);
            let verb = match reply.is_accepted {
                Some(false) if term.is_some() && reply.term > term => "reject the stale",
                Some(false) => "reject the",
                Some(true) => "accept the",
                None => "answer the",
            };
            (format!("{verb} {name}"), causes::DEADLOCK_AFTER_REPLY)
        }
        What::Send { .. } => (format!("send the {name}"), causes::DEADLOCK_AFTER_CALL),
        _ => (
            format!("receive the reply to its {name}"),
            causes::DEADLOCK_AFTER_CALL,
        ),
    };
    let subject = if act.line == latest.line {
        "Its last act"
    } else {
        "One of its last acts"
    };
    (
        format!(
            " {subject} before falling silent was to {did} in trace line {}.",
            act.line
        ),
        causes,
    )
}
