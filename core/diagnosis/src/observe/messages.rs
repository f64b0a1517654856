//! Messages that lose fields on their way, and more traffic than a tester allows.

use super::causes;
use super::notes::Strength::{Moderate, Strong, Weak};
use super::notes::{Notes, counted, duration};
use super::run::{MILLISECOND, Run, Step, Streak, between, span};
use crate::observation::Sign;
use crate::trace::{Event, Index, Request, Term, What};

/// The shortest acceptable interval of heartbeats. MIT's handout allows ten a second, and its tester fails an idle leader at about thirty.
const FREQUENT_US: u64 = 45 * MILLISECOND;
const TOO_FREQUENT_US: u64 = 30 * MILLISECOND;

/// The length of the short burst of empty requests that several calls of Start can set off.
const BURST_US: u64 = 50 * MILLISECOND;

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    missing_fields(run, notes);
    reused_replies(run, notes);
    traffic(run, notes);
    if run.is_about("Bytes") && !notes.has(Sign::ResentEntries) {
        overlaps(run, notes);
    }
}

fn missing_fields(run: &Run<'_>, notes: &mut Notes) {
    let has_applied = run
        .events
        .iter()
        .any(|event| matches!(event.what, What::Apply { .. }));
    for &field in &run.test.habits.missing_fields {
        // The first part of a lab needs no log.
        let is_vital = match field {
            "Term" | "VoteGranted" => run.last_led.is_none(),
            _ if run.is_about("Election") => continue,
            _ => !has_applied && run.test.name.is_some(),
        };
        let lacks = |step: Step<'_>| match (step, field) {
            (Step::Answer(call, _), "VoteGranted") => matches!(call.request, Request::Vote { .. }),
            (Step::Answer(call, _), "Success") => matches!(call.request, Request::Append { .. }),
            (Step::Answer(_, reply), "Term") => reply.term.is_none(),
            (Step::Send(call), _) => match call.request {
                Request::Other { .. } => field == "Term",
                Request::Vote { .. } => field.starts_with("LastLog"),
                Request::Snapshot { .. } => field.starts_with("LastIncluded"),
                Request::Append { previous, last, .. }
                    if ["EntryTerm", "Command"].contains(&field) =>
                {
                    previous != last
                }
                Request::Append { .. } => {
                    field.starts_with("PrevLog") || ["Entries", "LeaderCommit"].contains(&field)
                }
                Request::PreVote => false,
            },
            _ => false,
        };
        if let Some((event, step)) = run.steps().find(|(_, step)| lacks(*step)) {
            let message = if matches!(step, Step::Send(_)) {
                "request"
            } else {
                "reply"
            };
            let text = format!(
                "The {message} that node {} sent in trace line {} has no field {field}, and neither has any other of its kind.",
                event.node, event.line
            );
            notes.add(
                Strong.only_if(is_vital),
                &event,
                causes::MISSING_FIELD,
                text,
            );
        }
    }
}

fn reused_replies(run: &Run<'_>, notes: &mut Notes) {
    let mut reused = None;
    let mut has_refusal = false;
    let mut was_accepted = vec![false; run.test.nodes];
    for (event, step) in run.steps() {
        match step {
            Step::Send(call) if call.reuses_reply => Streak::extend(&mut reused, event),
            Step::Arrive(call, reply) => {
                has_refusal |= call.reuses_reply
                    && was_accepted[call.from]
                    && reply.is_accepted == Some(false);
                was_accepted[call.from] |= reply.is_accepted == Some(true);
            }
            _ => {}
        }
    }
    if let Some(Streak { first, count, .. }) = reused {
        let text = format!(
            "In trace line {}, node {} made a call with a reply struct that already held values. The test has {}.",
            first.line,
            first.node,
            counted(count, "such call")
        );
        // A lab that presets the fields of each new reply struct, rather than reusing one, does so in every call of that kind,
        // which is often harmless.
        let calls = &run.test.calls;
        let name = calls
            .iter()
            .find(|call| call.reuses_reply)
            .map(|call| call.request.name());
        let is_preset = calls
            .iter()
            .filter(|call| Some(call.request.name()) == name)
            .all(|call| call.reuses_reply);
        notes.add(
            Strong.only_if(has_refusal && !is_preset),
            &first,
            causes::REUSED_REPLY,
            text,
        );
    }
}

/// What a leader has sent to one follower in one term.
#[derive(Clone, Copy, Default)]
struct Link {
    term: Option<Term>,
    sent: Index,
    /// The latest requests, as long as they are all the same heartbeat.
    idle: Option<Streak>,
    news: Option<(Index, Index)>,
    acknowledged: Index,
}

fn traffic(run: &Run<'_>, notes: &mut Notes) {
    let mut links = vec![Link::default(); run.test.nodes.pow(2)];
    let mut longest = None::<(Streak, usize)>;
    let mut resent = None::<(Event, usize, Index)>;
    let mut new: Index = 0;
    let mut again: Index = 0;
    for (event, step) in run.steps() {
        let (Step::Send(call) | Step::Arrive(call, _)) = step else {
            continue;
        };
        let link = &mut links[run.link(call)];
        let term = call.request.term();
        if term < link.term || !matches!(call.request, Request::Append { .. }) {
            continue;
        }
        if term > link.term {
            *link = Link {
                term,
                ..Link::default()
            };
        }
        let (previous, last) = span(call).unwrap_or_default();
        if let Step::Arrive(_, reply) = step {
            match reply.is_accepted {
                Some(true) => link.acknowledged = link.acknowledged.max(last),
                Some(false) => link.idle = None,
                None => {}
            }
            continue;
        }
        if last > previous || link.news != span(call) {
            link.idle = None;
            link.news = span(call);
        }
        Streak::extend(&mut link.idle, event);
        if let Some(idle) = link
            .idle
            .filter(|idle| longest.is_none_or(|(best, _)| idle.count > best.count))
        {
            longest = Some((idle, call.to));
        }
        let repeated = (last.min(link.acknowledged) - previous).max(0);
        new += (last - link.sent.max(previous)).max(0);
        again += repeated;
        link.sent = link.sent.max(last);
        if repeated > 0 {
            resent.get_or_insert((event, call.to, previous + 1));
        }
    }
    // Only these tests count RPCs or bytes, so the traffic does not explain the failure of another test unless it is extreme.
    let counts_calls = run.is_about("Count");
    let counts_bytes = run.is_about("Bytes");
    let may_count = counts_calls || counts_bytes || run.test.name.is_none();
    if let Some((Streak { first, last, count }, to)) =
        longest.filter(|(idle, _)| idle.count >= if may_count { 8 } else { 200 })
    {
        let gap_us = between(&first, &last) / (count as u64 - 1);
        if between(&first, &last) > BURST_US
            && gap_us
                < if may_count {
                    FREQUENT_US
                } else {
                    5 * MILLISECOND
                }
        {
            let text = format!(
                "From trace line {} on, node {} sent {count} heartbeats in a row to node {to}, on average {} apart.",
                first.line,
                first.node,
                duration(gap_us)
            );
            notes.add(
                Moderate.only_if(counts_calls && gap_us < TOO_FREQUENT_US),
                &first,
                causes::FREQUENT_HEARTBEATS,
                text,
            );
        }
    }
    if let Some((first, to, index)) = resent
        && again >= 10
        && again > if may_count { new / 2 } else { new * 10 }
    {
        let text = format!(
            "In trace line {}, node {} sent entry {index} to node {to} again, although it had received the acknowledgement. \
             In all, leaders sent {again} entries that were already acknowledged, and {new} for the first time.",
            first.line, first.node
        );
        notes.add(
            Moderate.only_if(counts_bytes && again > 2 * new),
            &first,
            causes::RESENT_ENTRIES,
            text,
        );
    }
}

/// Reports entries that travel twice, which cost bytes even if their acknowledgements had not yet arrived.
fn overlaps(run: &Run<'_>, notes: &mut Notes) {
    let mut sent = vec![0; run.test.nodes];
    let mut repeats = None;
    let mut all = 0;
    for (event, step) in run.steps() {
        if let Step::Send(call) = step
            && let Some((previous, last)) = span(call).filter(|(from, to)| from < to)
        {
            if previous < sent[call.to] {
                Streak::extend(&mut repeats, event);
            }
            sent[call.to] = last.max(sent[call.to]);
            all += 1;
        }
    }
    if let Some(Streak { first, count, .. }) =
        repeats.filter(|of| of.count >= 10 && of.count * 3 >= all)
    {
        let text = format!(
            "Of {all} requests with entries, {count} repeated an index that had already been sent to the same node. The first is in trace line {}.",
            first.line
        );
        notes.add(Weak, &first, causes::OVERLAPPING_ENTRIES, text);
    }
}
