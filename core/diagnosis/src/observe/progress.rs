//! Where an entry gets stuck under a working leader: before it is replicated, committed or applied.

use super::causes;
use super::notes::Strength::{Moderate, Strong, Weak};
use super::notes::{Notes, duration};
use super::run::{Nodes, Run, SECOND, Step, Streak, followed_term, span};
use crate::trace::{Call, EntryId, Event, Index, Reply, Request, Term, What};

/// The time after which an entry counts as stuck. Each step needs a heartbeat or two, and the tester may give up after 2 s.
const STUCK_US: u64 = 6 * SECOND / 5;

/// MIT's tester fails a test that takes longer than this, even if nothing else is wrong.
const TIME_LIMIT_US: u64 = 120 * SECOND;

/// How many lines the other nodes may write while the tester stops the process.
const MAX_LINES_AFTER_ABORT: usize = 20;

#[derive(Clone, Copy, Default)]
struct Node {
    applied: Index,
    /// Whether the node may have delivered a snapshot that the trace does not record.
    may_have_snapshot: bool,
    has_started: bool,
    /// The requests that have told the node of a commit since it last applied anything, and the index in the first.
    told: Option<Streak>,
    committed: Index,
    /// The index of an InstallSnapshot after which the node has applied nothing.
    installed: Option<Index>,
}

impl Node {
    fn learn(&mut self, committed: Index, event: Event) {
        if committed > self.applied {
            if self.told.is_none() {
                self.committed = committed;
            }
            Streak::extend(&mut self.told, event);
        }
    }
}

/// What the leader of the latest term has done and heard.
#[derive(Default)]
struct Reign {
    term: Option<Term>,
    /// The end of the leader's log, as far as its requests show.
    last: Index,
    committed: Index,
    /// For each follower, what it has acknowledged, and the heartbeats that it has since accepted while it was behind.
    followers: Vec<(Index, Option<Streak>)>,
    /// An entry of this term that has a majority and is not committed.
    due: Option<(Index, Event)>,
}

impl Reign {
    fn commit(&mut self, index: Index) {
        self.committed = self.committed.max(index);
        self.due = self.due.filter(|(due, _)| *due > self.committed);
    }

    fn acknowledge(&mut self, run: &Run<'_>, call: &Call, last: EntryId, event: Event) {
        let (matched, starved) = &mut self.followers[call.to];
        if last.index > *matched {
            *matched = last.index;
            *starved = None;
        } else if *matched < self.last {
            Streak::extend(starved, event);
        }
        let holders = (0..run.test.nodes)
            .filter(|node| *node == call.from || self.followers[*node].0 >= last.index);
        if Some(last.term) == self.term
            && last.index > self.committed
            && run.is_majority(holders.fold(Nodes::default(), Nodes::with))
        {
            self.due.get_or_insert((last.index, event));
        }
    }
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    report_time_limit(run, notes);
    if run.is_about("Election") || !run.test.habits.other_rpcs.is_empty() {
        return;
    }
    let mut nodes = vec![Node::default(); run.test.nodes];
    let mut reign = Reign::default();
    let hides_snapshots = run.test.version < 2;
    for (event, step) in run.steps() {
        let node = &mut nodes[event.node];
        match step {
            Step::Start | Step::Crash => {
                *node = Node {
                    may_have_snapshot: hides_snapshots && node.has_started,
                    has_started: true,
                    ..Node::default()
                };
            }
            Step::Apply(index) | Step::Snapshot(index) => {
                let is_last = || {
                    run.events
                        .iter()
                        .rev()
                        .take(MAX_LINES_AFTER_ABORT)
                        .find(|of| matches!(of.what, What::Apply { .. }))
                        .is_some_and(|of| of.line == event.line)
                };
                if node.installed.take() == Some(index - 1)
                    && hides_snapshots
                    && node.applied + 1 < index
                    && index < reign.committed
                    && is_last()
                {
                    let text = format!(
                        "The trace ends just after node {} applied index {index} in trace line {}, its first entry after an \
                         InstallSnapshot. A trace of version 1 does not show whether it had delivered that snapshot.",
                        event.node, event.line
                    );
                    notes.add(Moderate, &event, causes::LATE_SNAPSHOT, text);
                }
                node.applied = index;
                node.told = None;
                node.may_have_snapshot = false;
                reign.commit(index);
            }
            Step::Send(call) => {
                let Request::Append {
                    term,
                    last,
                    leader_commit,
                    ..
                } = call.request
                else {
                    continue;
                };
                if Some(term) > reign.term {
                    reign = Reign {
                        term: Some(term),
                        followers: vec![(0, None); run.test.nodes],
                        ..Reign::default()
                    };
                }
                if Some(term) == reign.term {
                    reign.last = reign.last.max(last.map_or(0, |entry| entry.index));
                    reign.commit(leader_commit.unwrap_or(0));
                }
                node.learn(leader_commit.unwrap_or(0), event);
            }
            Step::Answer(call, reply) => match call.request {
                Request::Append {
                    last: Some(last),
                    leader_commit: Some(commit),
                    ..
                } if reply.is_accepted == Some(true) => {
                    node.learn(commit.min(last.index), event);
                }
                Request::Snapshot { last, .. } if followed_term(call, reply).is_some() => {
                    node.installed = last.map(|entry| entry.index);
                    node.may_have_snapshot = hides_snapshots;
                }
                _ => {}
            },
            Step::Arrive(
                call,
                Reply {
                    is_accepted: Some(true),
                    ..
                },
            ) if call.request.term() == reign.term => {
                if let Some((_, Some(last))) = call.request.as_replication() {
                    reign.acknowledge(run, call, last, event);
                }
            }
            Step::Arrive(..) => {}
        }
    }
    if run.leaderless_us() < SECOND / 2 {
        report_leader(run, &reign, notes);
    }
    report_applies(run, &nodes, notes);
}

fn is_lasting(run: &Run<'_>, streak: &Streak) -> bool {
    streak.count >= 4 && streak.length_us() >= STUCK_US && run.since(&streak.last) < SECOND
}

fn report_leader(run: &Run<'_>, reign: &Reign, notes: &mut Notes) {
    if let Some((index, at)) = reign.due.filter(|(_, at)| run.since(at) >= STUCK_US) {
        let text = format!(
            "In trace line {}, node {} learnt that a majority has entry {index}, which is from its own term. In the {} since then, \
             it has neither applied that entry nor announced it in leaderCommit.",
            at.line,
            at.node,
            duration(run.since(&at))
        );
        notes.add(Strong, &at, causes::NOT_COMMITTED, text);
    }
    for (follower, (matched, starved)) in reign.followers.iter().enumerate() {
        if let Some(of) = starved.filter(|of| is_lasting(run, of)) {
            let text = format!(
                "From trace line {} on, node {follower} accepted {} requests from node {} in {}, but none went beyond index {matched}, \
                 although the leader's log reaches index {}.",
                of.first.line,
                of.count,
                of.first.node,
                duration(of.length_us()),
                reign.last
            );
            notes.add(Weak, &of.first, causes::NOT_REPLICATED, text);
        }
    }
    let is_empty = |call: &Call| !matches!(call.request, Request::Append { previous, last, .. } if previous != last);
    if let Some(led) = run
        .last_led
        .filter(|led| led.at_us >= STUCK_US && run.test.calls.iter().all(is_empty))
    {
        let text = format!(
            "Node {} still leads in trace line {}, but no request in the whole test has carried an entry.",
            led.node, led.line
        );
        notes.add(Weak, &led, causes::NOT_REPLICATED, text);
    }
}

fn report_applies(run: &Run<'_>, nodes: &[Node], notes: &mut Notes) {
    let furthest = nodes.iter().map(|node| node.applied).max().unwrap_or(0);
    // No-op entries are committed without being applied. A lab that has them sends one in its first request.
    let may_skip = run
        .test
        .calls
        .iter()
        .find_map(span)
        .is_some_and(|(_, last)| last > 0);
    for node in nodes.iter().filter(|node| !node.may_have_snapshot) {
        if let Some(Streak { first, .. }) = node.told.filter(|of| is_lasting(run, of)) {
            let text = format!(
                "Since trace line {}, node {} has had entry {} and a leaderCommit that covers it, but it has applied nothing in the {} since then.",
                first.line,
                first.node,
                node.committed,
                duration(run.since(&first))
            );
            notes.add(
                Strong.only_if(node.applied < furthest || !may_skip),
                &first,
                causes::NOT_APPLIED,
                text,
            );
        }
    }
}

fn report_time_limit(run: &Run<'_>, notes: &mut Notes) {
    if let Some(end) = run.test.end
        && let Some(late) = run.events.iter().find(|event| event.at_us > TIME_LIMIT_US)
    {
        let text = format!(
            "The test took {}, and had been running for two minutes by trace line {}.",
            duration(end.at_us),
            late.line
        );
        notes.add(Weak, late, causes::TIME_LIMIT, text);
    }
}
