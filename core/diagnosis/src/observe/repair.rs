//! What a leader does when a follower rejects its requests.

use super::causes;
use super::notes::Strength::{Moderate, Strong};
use super::notes::{Notes, duration};
use super::run::{RECENT_US, Run, SECOND, Step, Streak, followed_term, span};
use crate::trace::{Call, Event, Index, Request, Term};

/// How many repetitions of a rejected request are suspicious. Labs that pass repeat one up to nine times.
const MANY_ROUNDS: usize = 12;

/// How many single steps backwards are suspicious. Labs that skip whole terms seldom take two in a row.
const MANY_STEPS: usize = 10;

/// What one follower has rejected in one term since it last acknowledged something new.
#[derive(Clone, Copy, Default)]
struct Link {
    term: Option<Term>,
    acknowledged: Option<Index>,
    descent: Option<Descent>,
    /// The rejections since prevLogIndex last reached a new low.
    repeats: Option<Streak>,
    highest: Index,
    /// The end of the rejected entries, and whether a later request began there.
    rejected_end: Option<Index>,
    has_advanced: bool,
    snapshot: Index,
    snapshots: Option<Streak>,
    /// The replies with a later term.
    stale: Option<Streak>,
}

#[derive(Clone, Copy)]
struct Descent {
    /// The steps by which prevLogIndex has fallen.
    steps: Streak,
    single_steps: usize,
    from: Index,
    to: Index,
}

/// Counts a reply only if the leader knew the previous one when it sent the request.
fn count_round(streak: &mut Option<Streak>, call: &Call, event: Event) {
    if streak.is_none_or(|known| known.last.line < call.line) {
        Streak::extend(streak, event);
    }
}

impl Link {
    fn reject(&mut self, call: &Call, event: Event, (previous, last): (Index, Index)) {
        let steps = Streak {
            first: event,
            last: event,
            count: 0,
        };
        let descent = self.descent.get_or_insert(Descent {
            steps,
            single_steps: 0,
            from: previous,
            to: previous,
        });
        if previous < descent.to {
            descent.single_steps += usize::from(previous + 1 == descent.to);
            descent.steps.count += 1;
            descent.to = previous;
            descent.steps.last = event;
            self.repeats = None;
            self.highest = previous;
        }
        self.highest = self.highest.max(previous);
        self.has_advanced |= self.rejected_end == Some(previous);
        // A leader that returns to the rejected entries has only been sending ahead.
        if self.rejected_end.is_some_and(|end| previous < end) {
            self.has_advanced = false;
        }
        if last > previous {
            self.rejected_end = Some(last);
        }
        count_round(&mut self.repeats, call, event);
    }
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    let nodes = run.test.nodes;
    let mut links = vec![Link::default(); nodes * nodes];
    // For each follower, across leaders: its slowest repair, and its rejections since it last accepted a request.
    let mut slowest = vec![None::<Descent>; nodes];
    let mut behind = vec![None::<Streak>; nodes];
    for (event, step) in run.steps() {
        let Step::Arrive(call, reply) = step else {
            continue;
        };
        let link = &mut links[run.link(call)];
        let term = call.request.term();
        if term > link.term {
            *link = Link {
                term,
                ..Link::default()
            };
        }
        if term < link.term || call.request.as_replication().is_none() {
            continue;
        }
        if followed_term(call, reply).is_none() {
            count_round(&mut link.stale, call, event);
        } else if let Request::Snapshot {
            last: Some(last), ..
        } = call.request
        {
            if last.index != link.snapshot {
                *link = Link {
                    term,
                    snapshot: last.index,
                    ..Link::default()
                };
            }
            count_round(&mut link.snapshots, call, event);
        } else if let Some(indexes) = span(call) {
            let acknowledged = Some(indexes.1);
            if reply.is_accepted == Some(true) {
                if acknowledged > link.acknowledged || indexes.1 >= link.highest.max(link.snapshot)
                {
                    *link = Link {
                        term,
                        acknowledged,
                        ..Link::default()
                    };
                    behind[call.to] = None;
                }
            } else if reply.is_accepted.is_some() || link.descent.is_none_or(|of| indexes.0 < of.to)
            {
                // A result that cannot be read was a rejection if the leader backs up.
                link.reject(call, event, indexes);
                Streak::extend(&mut behind[call.to], event);
                let worth = |descent: Option<Descent>| {
                    descent
                        .filter(|of| of.single_steps * 3 >= of.steps.count * 2)
                        .map(|of| of.single_steps)
                };
                if run.since(&event) < RECENT_US && worth(link.descent) > worth(slowest[call.to]) {
                    slowest[call.to] = link.descent;
                }
            }
        }
    }
    for (position, link) in links.iter().enumerate() {
        report_link(run, link, position % nodes, notes);
    }
    report_slow_repairs(run, slowest, &behind, notes);
}

/// Reports each follower whose slowest repair has backed up entry by entry. `behind` has the rejections since it last accepted a request.
fn report_slow_repairs(
    run: &Run<'_>,
    slowest: Vec<Option<Descent>>,
    behind: &[Option<Streak>],
    notes: &mut Notes,
) {
    for (follower, descent) in slowest.into_iter().enumerate() {
        let is_slow =
            |of: &Descent| of.single_steps >= MANY_STEPS / 2 && of.steps.length_us() >= SECOND / 2;
        let Some(Descent {
            steps,
            single_steps,
            from,
            to,
        }) = descent.filter(is_slow)
        else {
            continue;
        };
        let strength = if single_steps >= MANY_STEPS {
            Strong
        } else {
            Moderate
        };
        let is_behind = behind[follower]
            .is_some_and(|of| of.first.line <= steps.last.line && run.since(&of.last) < 2 * SECOND);
        let text = format!(
            "From trace line {} on, node {} needed {} to lower the prevLogIndex that node {follower} rejected from {from} to {to}, \
             and backed up by a single entry {single_steps} times.{}",
            steps.first.line,
            steps.first.node,
            duration(steps.length_us()),
            if is_behind {
                " The follower had still not caught up when the trace ended."
            } else {
                ""
            }
        );
        notes.add(
            strength.only_if(is_behind),
            &steps.first,
            causes::SLOW_BACKTRACKING,
            text,
        );
    }
}

fn report_link(run: &Run<'_>, link: &Link, follower: usize, notes: &mut Notes) {
    let mut report = |streak: Option<Streak>, causes, what: String| {
        let is_notable = |of: &Streak| {
            of.count >= MANY_ROUNDS / 2
                && of.length_us() >= SECOND / 2
                && run.since(&of.last) < RECENT_US
        };
        if let Some(of) = streak.filter(is_notable) {
            let is_stuck = of.count >= MANY_ROUNDS
                && of.length_us() >= 3 * SECOND / 2
                && run.since(&of.last) < SECOND;
            let text = format!(
                "From trace line {} on, node {} was told at least {} times in {} that node {follower} {what}.",
                of.first.line,
                of.first.node,
                of.count,
                duration(of.length_us())
            );
            notes.add(Strong.only_if(is_stuck), &of.first, causes, text);
        }
    };
    report(
        link.stale,
        causes::STALE_LEADER,
        "had a later term, but went on leading its own".to_owned(),
    );
    let snapshot = format!(
        "had received the snapshot up to index {}, but kept sending it",
        link.snapshot
    );
    report(link.snapshots, causes::REPEATED_SNAPSHOT, snapshot);
    let Some(Descent { to, steps, .. }) = link.descent else {
        return;
    };
    if link.has_advanced && steps.count == 0 {
        let what = format!(
            "had rejected its AppendEntries, but raised prevLogIndex from {to} to {} as if they had succeeded",
            link.highest
        );
        report(link.repeats, causes::REJECTION_IGNORED, what);
    } else if link.snapshots.is_none_or(|of| of.count < MANY_ROUNDS) {
        let what = format!(
            "had rejected its AppendEntries, but the rejected prevLogIndex never fell below {to}"
        );
        report(link.repeats, causes::NO_BACKTRACKING, what);
    }
}
