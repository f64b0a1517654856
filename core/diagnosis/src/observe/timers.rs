//! Why followers depose a leader that is alive.

use super::causes;
use super::notes::Strength::{Moderate, Strong};
use super::notes::{Notes, counted, duration};
use super::run::{MILLISECOND, Run, Step, Streak, between, followed_term};
use crate::trace::{Event, Request, Term};

/// Heartbeats that are further apart may let a reasonable election timeout expire.
const PAUSE_US: u64 = 220 * MILLISECOND;

/// The shortest election timeout that the paper suggests.
const TIMEOUT_US: u64 = 150 * MILLISECOND;

#[derive(Clone, Copy, Default)]
struct Node {
    /// The latest term that the node has seen.
    term: Option<Term>,
    stood_in: Option<Term>,
    led_in: Option<Term>,
    /// The leader that the node last heard from, with its term.
    leader: Option<(usize, Term)>,
    /// The requests from the node's leader since the last pause.
    heard: Option<Streak>,
}

/// Elections of one kind, one for each term.
#[derive(Default)]
struct Elections {
    term: Option<Term>,
    count: usize,
    /// The first election, with the deposed leader and the length of its silence.
    first: Option<(Event, usize, u64)>,
}

impl Elections {
    fn add(&mut self, term: Term, election: (Event, usize, u64)) {
        self.count += usize::from(Some(term) > self.term);
        self.term = self.term.max(Some(term));
        self.first.get_or_insert(election);
    }
}

pub(super) fn observe(run: &Run<'_>, notes: &mut Notes) {
    let count = run.test.nodes;
    let mut nodes = vec![Node::default(); count];
    let mut sent = vec![None::<Event>; count * count];
    let mut hasty = Elections::default();
    let mut neglected = Elections::default();
    let mut reigns = 0;
    for (event, step) in run.steps() {
        let node = &mut nodes[event.node];
        match step {
            Step::Start | Step::Crash => *node = Node::default(),
            Step::Send(call) => match call.request {
                Request::Append { term, .. } | Request::Snapshot { term, .. } => {
                    reigns += usize::from(Some(term) > node.led_in);
                    node.led_in = node.led_in.max(Some(term));
                    sent[run.link(call)] = Some(event);
                }
                Request::Vote { term, .. } if Some(term) > node.stood_in => {
                    node.stood_in = Some(term);
                    node.term = node.term.max(Some(term));
                    let deposed = node.leader.filter(|(_, led)| led + 1 == term);
                    let Some(((leader, led), heard)) = deposed.zip(node.heard) else {
                        continue;
                    };
                    let silence_us = between(&heard.last, &event);
                    let idle_us =
                        sent[leader * count + event.node].map_or(0, |last| between(&last, &event));
                    // A single heartbeat may have crossed a timeout that had already expired.
                    if silence_us < TIMEOUT_US && heard.length_us() >= TIMEOUT_US / 2 {
                        hasty.add(term, (event, leader, silence_us));
                    } else if idle_us >= TIMEOUT_US && nodes[leader].term == Some(led) {
                        neglected.add(term, (event, leader, idle_us));
                    }
                }
                _ => {}
            },
            Step::Answer(call, reply) => {
                node.term = node.term.max(call.request.term());
                if let Some(term) = followed_term(call, reply) {
                    let is_same = node.leader.replace((call.from, term)) == Some((call.from, term));
                    node.heard = node
                        .heard
                        .filter(|heard| is_same && between(&heard.last, &event) < PAUSE_US);
                    Streak::extend(&mut node.heard, event);
                }
            }
            Step::Arrive(_, reply) if node.term.is_some() => node.term = node.term.max(reply.term),
            _ => {}
        }
    }
    // A busy machine deposes a leader now and then, but not most leaders. Even so, many tests pass.
    let most = if run.has_failed { Strong } else { Moderate };
    let strength = |of: &Elections| most.only_if(of.count >= 3 && of.count * 2 >= reigns);
    let is_notable = |of: &Elections| of.count * 5 >= reigns;
    let share = |of: &Elections| {
        format!(
            "The test had {} with a leader, and {} ended in this way.",
            counted(reigns, "term"),
            of.count
        )
    };
    if let Some((first, leader, us)) = hasty.first
        && is_notable(&hasty)
    {
        let text = format!(
            "In trace line {}, node {} started an election {} after the latest of a steady series of requests from its leader, node {leader}. {}",
            first.line,
            first.node,
            duration(us),
            share(&hasty)
        );
        notes.add(strength(&hasty), &first, causes::TIMER_NOT_RESET, text);
    }
    if let Some((first, leader, us)) = neglected.first
        && is_notable(&neglected)
    {
        let text = format!(
            "In trace line {}, node {} started an election after its leader, node {leader}, had sent it nothing for {}. {}",
            first.line,
            first.node,
            duration(us),
            share(&neglected)
        );
        notes.add(
            strength(&neglected),
            &Event {
                node: leader,
                ..first
            },
            causes::MISSING_HEARTBEATS,
            text,
        );
    }
}
