//! Why a test ends without a leader.

use super::causes;
use super::notes::Strength::{Moderate, Strong, Weak};
use super::notes::{Notes, counted, duration};
use super::run::{Nodes, RECENT_US, Run, SECOND, Step, Streak, followed_term};
use crate::trace::{Call, Event, Reply, Request, Term};
use crate::verdict::Outcome;

/// An upper bound for election timeouts.
const QUIET_US: u64 = 3 * SECOND / 2;
/// The time without a leader after which a cluster counts as stuck. It is shorter than the tester's wait for a leader.
const STUCK_US: u64 = 3 * SECOND;

/// How many refused terms in a row are suspicious. In labs that pass, a node refuses up to four.
const MANY_TERMS: usize = 6;

#[derive(Clone, Copy)]
struct Candidacy {
    term: Term,
    begun: Event,
    asked: Nodes,
    answered: Nodes,
    granted: Nodes,
    won: Option<Event>,
    /// Whether the candidate has heard of a later term, after which votes no longer count.
    is_outdated: bool,
}

#[derive(Clone, Copy, Default)]
struct Node {
    /// The last step that gave the node a reason not to stand; `None` while it is down.
    calmed: Option<Event>,
    is_leader: bool,
    /// The node's election, until it leads, follows or votes for another.
    candidacy: Option<Candidacy>,
    stood_in: Option<Term>,
    refused_in: Option<Term>,
    /// One refusal for each term since the node last had a reason not to stand.
    refusals: Option<Streak>,
    /// The majorities that the node has not used since it last led, apart from that of its candidacy.
    unused: Option<Streak>,
    /// In how many of the elections with an unused majority every node answered.
    complete: usize,
}

impl Node {
    fn calm(&mut self, event: Event, nodes: usize) {
        self.end_candidacy(nodes);
        self.calmed = Some(event);
        self.refusals = None;
        self.is_leader = false;
    }

    fn end_candidacy(&mut self, nodes: usize) {
        if let Some(Candidacy {
            won: Some(won),
            answered,
            ..
        }) = self.candidacy.take()
        {
            Streak::extend(&mut self.unused, won);
            self.complete += usize::from(answered.count() == nodes);
        }
    }

    fn hear(&mut self, term: Option<Term>) {
        if let Some(own) = &mut self.candidacy {
            own.is_outdated |= term > Some(own.term);
        }
    }

    fn send(&mut self, event: Event, call: &Call, nodes: usize) {
        match call.request {
            Request::Vote { term, .. } => {
                if Some(term) > self.stood_in {
                    self.calm(event, nodes);
                    let own = Nodes::default().with(call.from);
                    self.stood_in = Some(term);
                    self.candidacy = Some(Candidacy {
                        term,
                        begun: event,
                        asked: own,
                        answered: own,
                        granted: own,
                        won: None,
                        is_outdated: false,
                    });
                }
                if let Some(candidacy) = &mut self.candidacy {
                    candidacy.asked = candidacy.asked.with(call.to);
                }
            }
            Request::PreVote => self.calm(event, nodes),
            _ if call
                .request
                .term()
                .is_some_and(|term| Some(term) < self.stood_in) => {}
            _ => {
                *self = Self {
                    calmed: Some(event),
                    is_leader: true,
                    stood_in: self.stood_in,
                    ..Self::default()
                }
            }
        }
    }

    fn answer(&mut self, event: Event, call: &Call, reply: Reply, nodes: usize) {
        match call.request {
            // A result that cannot be read may be a granted vote.
            Request::Vote { .. } if reply.is_accepted != Some(false) => self.calm(event, nodes),
            Request::Vote { term, .. }
                if Some(term) > self.refused_in.max(self.stood_in) && reply.term <= Some(term) =>
            {
                self.refused_in = Some(term);
                self.is_leader = false;
                Streak::extend(&mut self.refusals, event);
            }
            _ if followed_term(call, reply).is_some() => self.calm(event, nodes),
            _ => {}
        }
    }
}

/// The elections since the last working leader.
#[derive(Default)]
struct Contest {
    term: Option<Term>,
    /// The first answer in each term.
    terms: Option<Streak>,
    in_touch: Nodes,
    refused_by_rivals: usize,
    refused_by_others: usize,
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    let count = run.test.nodes;
    // A single node needs no messages, and heartbeats under another name cannot be told from other RPCs.
    if count == 1 || !run.test.habits.other_rpcs.is_empty() {
        return;
    }
    if run.test.calls.is_empty()
        && let Some(first) = run.events.first()
    {
        let strength = if run.since(first) >= STUCK_US {
            Strong
        } else {
            Moderate
        };
        let text = "No node sent a single request, so there never was an election.";
        return notes.add(strength, first, causes::NO_ELECTION, text.to_owned());
    }
    let mut nodes = vec![Node::default(); count];
    let mut contest = Contest::default();
    for (event, step) in run.steps() {
        let node = &mut nodes[event.node];
        match step {
            Step::Start => {
                *node = Node {
                    calmed: Some(event),
                    ..Node::default()
                }
            }
            Step::Crash => *node = Node::default(),
            Step::Send(call) => node.send(event, call, count),
            Step::Answer(call, reply) => {
                node.hear(call.request.term());
                node.answer(event, call, reply, count);
                if let Request::Vote { term, .. } = call.request
                    && run.last_led.is_none_or(|led| led.line < event.line)
                {
                    if Some(term) > contest.term {
                        contest.term = Some(term);
                        Streak::extend(
                            &mut contest.terms,
                            Event {
                                node: call.from,
                                ..event
                            },
                        );
                    }
                    contest.in_touch = contest.in_touch.with(call.from).with(call.to);
                    match reply.is_accepted {
                        Some(false) if node.stood_in == Some(term) => {
                            contest.refused_by_rivals += 1;
                        }
                        Some(false) => contest.refused_by_others += 1,
                        _ => {}
                    }
                }
            }
            Step::Arrive(call, reply) => {
                node.is_leader &= reply.term <= node.stood_in;
                node.hear(reply.term);
                if let Some(own) = &mut node.candidacy
                    && matches!(call.request, Request::Vote { term, .. } if term == own.term)
                {
                    own.answered = own.answered.with(call.to);
                    if reply.is_accepted == Some(true) && !own.is_outdated {
                        own.granted = own.granted.with(call.to);
                    }
                    own.won = own.won.or(run.is_majority(own.granted).then_some(event));
                }
            }
            Step::Apply(_) | Step::Snapshot(_) => {}
        }
    }
    let mut is_explained = false;
    for node in nodes {
        is_explained |= report_majorities(run, node, notes) || report_silence(run, &node, notes);
    }
    if run.leaderless_us() >= QUIET_US {
        report_contest(run, &contest, is_explained, notes);
    }
}

/// Reports the majorities that a candidate has not used. Returns whether there were any to report.
fn report_majorities(run: &Run<'_>, mut node: Node, notes: &mut Notes) -> bool {
    let waited_us = node
        .candidacy
        .and_then(|own| own.won)
        .map_or(0, |won| run.since(&won));
    if waited_us >= SECOND / 5 {
        node.end_candidacy(run.test.nodes);
    }
    let is_notable = |of: &Streak| {
        (of.count >= 2 || waited_us >= QUIET_US)
            && run.since(&of.last) < RECENT_US.max(run.leaderless_us())
    };
    let Some(Streak { first, count, .. }) = node.unused.filter(is_notable) else {
        return false;
    };
    let (detail, causes) = if node.complete * 2 > count {
        ("", causes::UNUSED_VOTES)
    } else {
        (
            " Meanwhile, some of the other nodes did not answer.",
            causes::AWAITED_VOTES,
        )
    };
    let text = format!(
        "From trace line {} on, node {} was granted the votes of a majority in {}, but sent no AppendEntries as leader.{detail}",
        first.line,
        first.node,
        counted(count, "term")
    );
    // If the trace does not record when replies arrive, the votes may have been lost on their way.
    let strength = if run.has_returns { Strong } else { Moderate };
    notes.add(
        strength.only_if(run.leaderless_us() >= STUCK_US),
        &first,
        causes,
        text,
    );
    true
}

/// Reports a node that should have stood for election long ago. Returns whether it is such a node.
fn report_silence(run: &Run<'_>, node: &Node, notes: &mut Notes) -> bool {
    let Some(calmed) = node.calmed else {
        return false;
    };
    let quiet_us = run.since(&calmed).min(run.leaderless_us());
    if quiet_us < QUIET_US {
        return false;
    }
    let strength = Strong.only_if(quiet_us >= STUCK_US);
    let time = duration(run.since(&calmed));
    let id = calmed.node;
    let line = calmed.line;
    if let Some(Streak { first, count, .. }) = node.refusals.filter(|of| of.count >= MANY_TERMS / 2)
    {
        let text = format!(
            "From trace line {} on, node {id} refused its vote in {count} terms in a row. For {time}, it has neither heard from a \
             leader nor granted a vote, yet it has started no election of its own.",
            first.line
        );
        notes.add(
            strength.only_if(count >= MANY_TERMS),
            &first,
            causes::TIMER_RESET_ON_REFUSAL,
            text,
        );
    } else if let Some(Candidacy {
        term, begun, asked, ..
    }) = node.candidacy
    {
        let (detail, causes) = if asked.count() < run.test.nodes {
            (
                " It has not even asked all the other nodes.",
                causes::SERIAL_VOTES,
            )
        } else {
            ("", causes::SILENT_CANDIDATE)
        };
        let text = format!(
            "Node {id} stood for term {term} in trace line {line}. In the {time} since then, it has neither led nor heard from a \
             leader, yet it has started no new election.{detail}"
        );
        notes.add(strength, &begun, causes, text);
    } else if node.is_leader {
        let text = format!(
            "Node {id} last sent a request as leader in trace line {line}, and has sent none in the {time} since then."
        );
        notes.add(strength, &calmed, causes::MISSING_HEARTBEATS, text);
    } else {
        let text = format!(
            "In the {time} since trace line {line}, node {id} has neither heard from a leader nor granted a vote, yet it has started no election."
        );
        notes.add(strength, &calmed, causes::NO_ELECTION, text);
    }
    quiet_us >= STUCK_US
}

fn report_contest(run: &Run<'_>, contest: &Contest, is_explained: bool, notes: &mut Notes) {
    let Some(since) = run.last_led.as_ref().or(run.events.first()) else {
        return;
    };
    let fact = format!(
        "No leader has reached a majority in the {} since trace line {}.",
        duration(run.leaderless_us()),
        since.line
    );
    let rivals = contest.refused_by_rivals;
    let others = contest.refused_by_others;
    match contest.terms {
        Some(Streak { first, count, .. })
            if count >= MANY_TERMS / 2
                && rivals + others >= count
                && run.is_majority(contest.in_touch) =>
        {
            let text = format!(
                "{fact} In the elections of {count} terms, {} votes were refused, {rivals} of them by candidates of the same term.",
                rivals + others
            );
            let is_clear = !is_explained && count >= MANY_TERMS && run.leaderless_us() >= STUCK_US;
            let causes = if rivals > others {
                causes::SPLIT_VOTES
            } else {
                causes::VOTES_REFUSED
            };
            // On an unreliable network, labs that pass also contend for many seconds, and a trace may break off then.
            let is_final = run.test.outcome() == Outcome::Failed || run.last_led.is_none();
            let strength = if is_final { Strong } else { Moderate };
            notes.add(strength.only_if(is_clear), &first, causes, text);
        }
        _ if is_explained => {}
        _ => notes.add(Weak, since, causes::NO_LEADER, fact),
    }
}
