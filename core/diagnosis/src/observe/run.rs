//! A test as all observers see it: its steps with their calls and replies, and when it last had a working leader.

use crate::trace::{Call, Event, Index, Reply, Request, Term, Test, What};

pub(super) const MILLISECOND: u64 = 1_000;
pub(super) const SECOND: u64 = 1_000_000;

/// MIT's tester waits at most 10 s for progress, so what ended before this cannot be why it gave up.
pub(super) const RECENT_US: u64 = 12 * SECOND;

#[derive(Clone, Copy)]
pub(super) enum Step<'a> {
    Start,
    Crash,
    Send(&'a Call),
    /// A handler ends.
    Answer(&'a Call, Reply),
    /// The reply reaches the caller.
    Arrive(&'a Call, Reply),
    Apply(Index),
    Snapshot(Index),
}

pub(super) struct Run<'a> {
    pub(super) test: &'a Test,
    pub(super) has_failed: bool,
    /// The events before the tester shuts the cluster down.
    pub(super) events: &'a [Event],
    /// The last reply that completed a round between a leader and a majority.
    pub(super) last_led: Option<Event>,
    end_us: u64,
    replies: Vec<Reply>,
    pub(super) has_returns: bool,
}

impl<'a> Run<'a> {
    pub(super) fn of(test: &'a Test, has_failed: bool) -> Self {
        let (events, shutdown) = test.events.split_at(shutdown_of(test));
        let last_us = test
            .end
            .map(|end| end.at_us)
            .or(events.last().map(|last| last.at_us));
        let mut run = Self {
            test,
            has_failed,
            events,
            last_led: None,
            end_us: shutdown
                .first()
                .map(|first| first.at_us)
                .or(last_us)
                .unwrap_or(0),
            replies: vec![Reply::default(); test.calls.len()],
            has_returns: false,
        };
        for event in events {
            match event.what {
                What::Reply {
                    call: Some(call),
                    reply,
                } => run.replies[call] = reply,
                What::Return { .. } => run.has_returns = true,
                _ => {}
            }
        }
        let mut rounds = vec![(Term::MIN, Nodes::default()); test.nodes];
        let mut last_led = None;
        for (event, step) in run.steps() {
            if let Step::Arrive(call, reply) = step
                && let Some(term) = followed_term(call, reply)
            {
                let round = &mut rounds[call.from];
                if round.0 < term {
                    *round = (term, Nodes::default());
                }
                round.1 = round.1.with(call.to).with(call.from);
                if run.is_majority(round.1) {
                    last_led = Some(event);
                    round.1 = Nodes::default();
                }
            }
        }
        Self { last_led, ..run }
    }

    /// The steps of the test with their events. In a trace without returns, each reply arrives at once.
    pub(super) fn steps(&self) -> impl Iterator<Item = (Event, Step<'a>)> {
        let calls = &self.test.calls;
        self.events.iter().flat_map(move |&event| {
            let step = match event.what {
                What::Start => Some(Step::Start),
                What::Crash => Some(Step::Crash),
                What::Send { call } => Some(Step::Send(&calls[call])),
                What::Reply {
                    call: Some(call),
                    reply,
                } => Some(Step::Answer(&calls[call], reply)),
                What::Return {
                    call: Some(call),
                    has_reply: true,
                } => Some(Step::Arrive(&calls[call], self.replies[call])),
                What::Apply { index, .. } => Some(Step::Apply(index)),
                What::Snapshot { index } => Some(Step::Snapshot(index)),
                _ => None,
            };
            let arrival = match step {
                Some(Step::Answer(call, reply)) if !self.has_returns => Some((
                    Event {
                        node: call.from,
                        ..event
                    },
                    Step::Arrive(call, reply),
                )),
                _ => None,
            };
            step.map(|own| (event, own)).into_iter().chain(arrival)
        })
    }

    /// The time from an event to the end of the test.
    pub(super) fn since(&self, event: &Event) -> u64 {
        self.end_us.saturating_sub(event.at_us)
    }

    /// For how long no leader has been in touch with a majority when the test ends.
    pub(super) fn leaderless_us(&self) -> u64 {
        self.last_led
            .as_ref()
            .or(self.events.first())
            .map_or(0, |event| self.since(event))
    }

    pub(super) fn is_majority(&self, nodes: Nodes) -> bool {
        nodes.count() * 2 > self.test.nodes
    }

    /// The index of the link from a call's sender to its receiver, among all ordered pairs of nodes.
    pub(super) fn link(&self, call: &Call) -> usize {
        call.from * self.test.nodes + call.to
    }

    /// Whether the test's name mentions a subject. The name is all that a trace knows about what the tester demands.
    pub(super) fn is_about(&self, subject: &str) -> bool {
        self.test
            .name
            .as_ref()
            .is_some_and(|name| name.contains(subject))
    }
}

/// The position at which the tester begins to stop all nodes, as some harnesses do after each test.
fn shutdown_of(test: &Test) -> usize {
    let mut is_up = vec![false; test.nodes];
    let mut first = None::<usize>;
    for (position, event) in test.events.iter().enumerate() {
        match event.what {
            What::Start => (is_up[event.node], first) = (true, None),
            What::Crash => {
                is_up[event.node] = false;
                first = first
                    .filter(|at| between(&test.events[*at], event) < SECOND)
                    .or(Some(position));
            }
            _ => {}
        }
    }
    match first {
        Some(place) if !is_up.contains(&true) => place,
        _ => test.events.len(),
    }
}

pub(super) fn between(earlier: &Event, later: &Event) -> u64 {
    later.at_us.saturating_sub(earlier.at_us)
}

/// The term of a leader's request, unless the reply calls it stale.
pub(super) fn followed_term(call: &Call, reply: Reply) -> Option<Term> {
    let (term, _) = call.request.as_replication()?;
    (reply.term <= Some(term)).then_some(term)
}

/// The prevLogIndex of an AppendEntries, and the index at which its entries end.
pub(super) fn span(call: &Call) -> Option<(Index, Index)> {
    match call.request {
        Request::Append {
            previous: Some(previous),
            last,
            ..
        } => Some((previous.index, last.unwrap_or(previous).index)),
        _ => None,
    }
}

#[derive(Clone, Copy, Default)]
pub(super) struct Nodes(u32);

impl Nodes {
    pub(super) fn with(self, node: usize) -> Self {
        Self(self.0 | 1 << node)
    }

    pub(super) fn count(self) -> usize {
        self.0.count_ones() as usize
    }
}

/// Something that has happened repeatedly.
#[derive(Clone, Copy)]
pub(super) struct Streak {
    pub(super) first: Event,
    pub(super) last: Event,
    pub(super) count: usize,
}

impl Streak {
    pub(super) fn extend(streak: &mut Option<Self>, last: Event) {
        let (first, count) = streak.map_or((last, 1), |old| (old.first, old.count + 1));
        *streak = Some(Self { first, last, count });
    }

    pub(super) fn length_us(&self) -> u64 {
        between(&self.first, &self.last)
    }
}
