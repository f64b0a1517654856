//! The changes of what a node applies, and of what it tells its clients.

use std::rc::Rc;

use glassraft_base::{NodeContents as _, Role};
use glassraft_world::orders::RuleChange::{
    AnswerByIndex, AnswerEarly, ApplyTwice, ApplyUncommitted, FilterOnArrival, ForgetSessions,
    KeepLastApplied, NoDuplicateFilter, NumberAtLeader, ReadAtLeader, ReadLocally,
};

use crate::client::{Answer, ClientRequest};
use crate::server::{Host, Server};
use crate::store::{Command, Proposal, RaftContents, Response};

/// The client in whose name leaders number requests.
const LEADER: &str = "leader";

impl Server {
    /// Returns whether a change has dealt with a request, so that it does not take its usual course.
    pub(crate) fn serve_changed(&mut self, request: &ClientRequest, host: &mut Host<'_>) -> bool {
        let settings = self.machine.settings;
        let leads = self.is_leader();
        let Proposal { origin, command } = &request.proposal;
        let reads = matches!(command, Command::Get(_));
        let filters = leads && settings.breaks(FilterOnArrival);
        let known = if filters { origin.as_ref() } else { None };
        let response = if let Some(response) =
            known.and_then(|(client, serial)| self.store.response_to(client, *serial))
        {
            response
        } else if reads && (settings.breaks(ReadLocally) || leads && settings.breaks(ReadAtLeader))
        {
            self.present_response(command)
        } else if leads && !reads && settings.breaks(AnswerEarly) {
            self.append_and_foresee(&request.proposal, host)
        } else if leads && settings.breaks(NumberAtLeader) && !(reads && settings.read_index()) {
            self.append_numbered(request, host);
            return true;
        } else {
            if leads && settings.breaks(AnswerByIndex) {
                let index = self.raft.last_index() + 1;
                self.changed.requests.insert(index, request.clone());
            }
            return false;
        };
        self.respond(request, response, host);
        true
    }

    /// Appends a command, and returns the response that it will have if the whole log is committed.
    fn append_and_foresee(&mut self, proposal: &Proposal, host: &mut Host<'_>) -> Response {
        let mut future = self.store.clone();
        let log = self.raft.log();
        let pending = (self.last_applied + 1..=log.last()).filter_map(|index| log.entry(index));
        for earlier in pending.filter_map(Proposal::of) {
            future.apply(&earlier);
        }
        self.append([proposal.clone()], host);
        future.apply(proposal).unwrap_or(Response::Done)
    }

    /// Appends a request with the leader's next number, or with the one that it has already got in this term.
    fn append_numbered(&mut self, request: &ClientRequest, host: &mut Host<'_>) {
        let term = self.raft.term();
        let numbers = &mut self.changed.numbers;
        if numbers.keys().next().is_some_and(|(of, ..)| *of != term) {
            numbers.clear();
        }
        let mut proposal = request.proposal.clone();
        let next = numbers.len() as u64;
        proposal.origin = proposal.origin.map(|(client, serial)| {
            (
                LEADER.to_owned(),
                *numbers.entry((term, client, serial)).or_insert(next),
            )
        });
        self.changed
            .numbered
            .insert((self.raft.last_index() + 1, term), request.clone());
        self.append([proposal], host);
    }

    /// Answers the request whose numbered entry is about to be applied, even if the filter takes it for a duplicate.
    fn answer_numbered(&mut self, index: u64, proposal: &Proposal, host: &mut Host<'_>) {
        let term = self.raft.log().term_at(index).unwrap_or(0);
        if let Some(request) = self.changed.numbered.remove(&(index, term)) {
            let mut future = self.store.clone();
            let result = future.apply(proposal);
            let is_duplicate = future.duplicates() != self.store.duplicates();
            let executed = if is_duplicate { None } else { result };
            let response = executed.unwrap_or_else(|| self.present_response(&proposal.command));
            self.respond(&request, response, host);
        }
    }

    /// What a node responds if it looks at its store, and executes nothing.
    fn present_response(&self, command: &Command) -> Response {
        match command {
            Command::Get(key) | Command::Append(key, _) => {
                Response::Value(self.store.value(key).map(Rc::from))
            }
            Command::Put(..) | Command::Del(_) => Response::Done,
        }
    }

    fn respond(&self, request: &ClientRequest, response: Response, host: &mut Host<'_>) {
        if let Some((_, serial)) = request.proposal.origin {
            self.answer(request.program, serial, Answer::Applied(response), host);
        }
    }

    /// The index up to which the node applies its log.
    pub(crate) fn last_to_apply(&self) -> u64 {
        let is_eager = self.machine.settings.breaks(ApplyUncommitted);
        if is_eager && self.raft.role() == Role::Follower {
            self.raft.last_index()
        } else {
            self.raft.commit_index().min(self.raft.last_index())
        }
    }

    /// Lets the changed rules act just before the node applies the entry at an index.
    pub(crate) fn before_applying(
        &mut self,
        index: u64,
        proposal: Option<&Proposal>,
        host: &mut Host<'_>,
    ) {
        if !self.is_leader() {
            self.raft.reach(&[ApplyUncommitted]);
        }
        let settings = self.machine.settings;
        let origin = proposal.and_then(|it| it.origin.as_ref());
        if let Some((client, _)) = origin
            && (settings.breaks(NoDuplicateFilter) || settings.breaks(FilterOnArrival))
        {
            self.store.forget_client(client);
        }
        let log = self.raft.log();
        if settings.breaks(ForgetSessions) && log.term_at(index) != log.term_at(index - 1) {
            self.store = self.store.only_keys();
        }
        if !self.changed.numbered.is_empty()
            && let Some(numbered) = proposal
        {
            self.answer_numbered(index, numbered, host);
        }
        let waiting = self.changed.requests.remove(&index);
        let Some(request) = waiting else {
            return;
        };
        if !settings.breaks(AnswerByIndex) {
            return;
        }
        match origin {
            // The entry is the request's own, so the response is the usual one, even from a deposed leader.
            Some((client, serial)) if origin == request.proposal.origin.as_ref() => {
                let caller = self.callers.entry(client.clone());
                caller.or_insert((*serial, request.program));
            }
            _ => {
                let response = self.present_response(&request.proposal.command);
                self.respond(&request, response, host);
            }
        }
    }

    /// The index up to which the node will skip entries after a crash.
    pub(crate) fn executed_after_crash(&self) -> u64 {
        if self.breaks(KeepLastApplied) {
            self.last_applied.max(self.machine.executed)
        } else {
            0
        }
    }

    /// What is left of the state machine after a crash.
    pub(crate) fn store_after_crash(&self) -> RaftContents {
        if self.machine.settings.breaks(ApplyTwice) {
            self.store.only_keys()
        } else {
            RaftContents::default()
        }
    }
}
