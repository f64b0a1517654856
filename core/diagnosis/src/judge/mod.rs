//! Goes through the events of a test, and hands each to the checks that it concerns.

mod appends;
mod apply_order;
mod caveats;
mod commits;
mod compaction;
mod elections;
mod false_crashes;
mod node;
mod readings;
mod saved_logs;
mod state;
mod terms;

use crate::saved_state::Interpretation;
use crate::trace::{Event, Reply, Request, Test, What};
use crate::verdict::Verdict;
use node::Handler;
pub(crate) use node::Node;
pub(crate) use state::Judge;

/// The maximum number of unfinished handlers of a node. A node with more is stuck, and its oldest handler is no longer followed.
const MAX_OPEN_HANDLERS: usize = 1_000;

impl Test {
    /// Checks the whole test.
    #[must_use]
    pub fn judge(&self) -> Verdict {
        let mut judge = Judge::finished(self, self.likeliest_reading());
        judge.verdict.caveats = judge.caveats();
        judge.keep_agreed(|reading| Judge::finished(self, reading).verdict);
        judge.excuse_false_crashes();
        judge.verdict.outcome = self.outcome();
        judge.verdict.observations = self.observations();
        judge.verdict
    }

    fn likeliest_reading(&self) -> Interpretation {
        self.layout.readings.first().copied().unwrap_or_default()
    }
}

impl<'a> Judge<'a> {
    fn finished(test: &'a Test, reading: Interpretation) -> Self {
        let mut judge = Self::new(test, reading);
        for event in &test.events {
            judge.take(event);
        }
        for node in 0..test.nodes {
            judge.settle_old_vote_doubt(node);
        }
        judge.excuse_saves_of_unset_votes();
        judge
    }

    /// What is known after a line.
    pub(crate) fn through(test: &'a Test, line: u32) -> Self {
        let mut judge = Self::new(test, test.likeliest_reading());
        for event in test.events.iter().take_while(|event| event.line <= line) {
            judge.take(event);
        }
        judge
    }

    pub(crate) fn take(&mut self, event: &Event) {
        let node = event.node;
        self.line = event.line;
        self.at_us = event.at_us;
        match event.what {
            What::Start => {
                if self.nodes[node].is_up {
                    self.crash(node);
                }
                self.nodes[node].is_up = true;
            }
            What::Crash => self.crash(node),
            What::Send { call } => match self.test.calls[call].request {
                Request::Vote { term, last } => self.stand(node, term, last),
                Request::Append { term, .. } | Request::Snapshot { term, .. } => {
                    self.lead(node, term);
                    self.replicate(call);
                    self.announce_commit(call);
                }
                Request::PreVote | Request::Other { .. } => {}
            },
            What::Receive { call } => self.receive(node, call),
            What::Reply { call, reply } => self.reply(node, call, reply),
            What::Return {
                call: Some(call),
                has_reply: true,
            } => self.arrive(call),
            What::Return { .. } => {}
            What::Snapshot { index } => self.apply_snapshot(node, index),
            What::Apply { index, command } => self.apply(node, index, command),
            What::Save { number } => {
                self.save_term_and_vote(node, number);
                self.check_compaction(node, number);
                self.save_log(node, number);
                self.nodes[node].has_saved_in_this_life = true;
                self.observe(node, 0);
            }
        }
    }

    fn receive(&mut self, node: usize, call: Option<usize>) {
        if self.nodes[node].handlers.len() == MAX_OPEN_HANDLERS {
            let oldest = self.nodes[node].handlers.remove(0);
            self.abandon(node, &oldest);
        }
        let least_log = self.certain_log(node);
        let own = &mut self.nodes[node];
        own.handlers.push(Handler {
            line: self.line,
            call,
            term_before: own.stated,
            least_log,
            had_vote: false,
            had_previous: false,
            had_last: false,
        });
        let newest = own.handlers.len() - 1;
        self.offer(node, call);
        self.observe(node, newest);
    }

    /// Lets the open handlers, from one on, see the node's saved state.
    fn observe(&mut self, node: usize, first: usize) {
        let mut handlers = std::mem::take(&mut self.nodes[node].handlers);
        for handler in &mut handlers[first..] {
            self.observe_vote(node, handler);
            self.observe_log(node, handler);
        }
        self.nodes[node].handlers = handlers;
    }

    fn reply(&mut self, node: usize, call: Option<usize>, reply: Reply) {
        // If a request is being handled twice, the older handler has seen more, and is kept for the later reply.
        let handlers = &mut self.nodes[node].handlers;
        let Some(newest) = handlers.iter().rposition(|handler| handler.call == call) else {
            return;
        };
        let oldest = handlers
            .iter()
            .find(|handler| handler.call == call)
            .cloned();
        let ended = handlers.remove(newest);
        let handler = oldest.unwrap_or(ended);
        if let Some(known) = call.filter(|at| self.test.calls[*at].request.term().is_some()) {
            let is_vote = matches!(self.test.calls[known].request, Request::Vote { .. });
            if self.scope.votes || !is_vote {
                self.settle_vote_doubt(node, &handler);
                self.check_terms_of_reply(known, &handler, reply);
            }
            if is_vote {
                self.answer_candidate(known, &handler, reply);
            } else {
                self.answer_leader(known, &handler, reply);
            }
            if !self.scope.returns {
                self.arrive(known);
            }
        }
        self.settle_log_doubts(node);
    }

    fn arrive(&mut self, call: usize) {
        match self.test.calls[call].request {
            Request::Vote { term, .. } => self.count_vote(call, term),
            Request::Append { term, .. } | Request::Snapshot { term, .. } => {
                self.count_acknowledgement(call, term);
            }
            Request::PreVote | Request::Other { .. } => {}
        }
    }

    fn crash(&mut self, node: usize) {
        self.settle_old_vote_doubt(node);
        for handler in std::mem::take(&mut self.nodes[node].handlers) {
            self.abandon(node, &handler);
        }
        self.settle_log_doubts(node);
        let has_own_log = self.nodes[node]
            .has
            .is_some_and(|(_, term)| self.has_led(node, term));
        let own = &mut self.nodes[node];
        // A candidacy and a leader's own entries may be lost as long as nobody has relied on them.
        if own.durable.map(|stated| stated.term) < own.stated.map(|stated| stated.term)
            && let Some(lost) = own.stated
        {
            own.votes.retain(|term, _| {
                *term < lost.term && Some(*term) <= own.durable.map(|kept| kept.term)
            });
        }
        if has_own_log {
            own.has = None;
        }
        own.stated = own.durable;
        own.before_crash = own.durable;
        own.is_up = false;
        own.has_saved_in_this_life = false;
        own.active_in = None;
        own.applied = None;
        own.vote_doubt = None;
        let as_leader = if own.stood_in.is_empty() {
            0
        } else {
            self.committable
        };
        own.restorable = own.most_applied.max(own.told_commit).max(as_leader);
        own.applied_snapshot = None;
        own.life += 1;
    }
}
