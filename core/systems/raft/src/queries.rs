//! Read-only queries, which a leader answers without a log entry (§8; dissertation §6.4).

use std::rc::Rc;

use glassraft_base::{NodeContents as _, NodeId};
use glassraft_world::orders::RuleChange::{
    self, CountEarlierHeartbeats, ReadBeforeOwnCommit, ReadWithoutConfirmation,
};
use glassraft_world::{Note, Ruling};

use crate::client::{Answer, ClientRequest};
use crate::configuration::has_majority;
use crate::replication::Occasion;
use crate::server::{Host, Query, Server};
use crate::status::PendingQuery;
use crate::store::{Command, Response};

/// The maximum number of queries that wait at a leader. The oldest makes room, and its client tries again.
const MAX_QUERIES: usize = 256;

/// The rule changes that remove a safeguard of read-only queries.
const CHANGES: [RuleChange; 3] = [
    ReadBeforeOwnCommit,
    ReadWithoutConfirmation,
    CountEarlierHeartbeats,
];

impl Server {
    /// Whether the first safeguard allows a read: a new leader knows which entries are committed only once it has committed one itself.
    fn knows_commit_index(&self) -> bool {
        self.raft.has_committed_in_term() || self.breaks(ReadBeforeOwnCommit)
    }

    /// Whether the second safeguard allows a read: if a majority still followed the leader after the query had arrived, no later leader can
    /// have committed anything before that.
    fn is_confirmed(&self, query: &PendingQuery) -> bool {
        self.breaks(ReadWithoutConfirmation)
            || has_majority(&self.raft.deciding_members(), |node| {
                query.confirmed.contains(&node)
            })
    }

    /// Answers a local read from the node's own copy, without any safeguard. Returns whether the request was such a read.
    pub(crate) fn serve_locally(&self, request: &ClientRequest, host: &mut Host<'_>) -> bool {
        let proposal = &request.proposal;
        if request.is_local
            && let (Command::Get(key), Some((_, serial))) = (&proposal.command, &proposal.origin)
        {
            let response = Response::Value(self.store.value(key).map(Rc::from));
            self.answer(request.program, *serial, Answer::Applied(response), host);
        }
        request.is_local
    }

    /// Returns whether the node has taken a request as a read-only query.
    pub(crate) fn serve_query(&mut self, request: &ClientRequest, host: &mut Host<'_>) -> bool {
        let ClientRequest {
            program, proposal, ..
        } = request;
        let (Command::Get(key), Some((_, serial))) = (&proposal.command, &proposal.origin) else {
            return false;
        };
        // Removing a safeguard of read-only queries also turns these queries on, because the change would otherwise have no effect.
        let skips_log = self.machine.settings.read_index()
            || CHANGES.into_iter().any(|change| self.breaks(change));
        if !skips_log || !self.is_leader() {
            return false;
        }
        // A client that has ended, or has asked again, no longer waits for its earlier query.
        let programs = &host.environment.programs;
        self.queries
            .retain(|query| query.program != *program && programs.get(query.program).is_some());
        if self.queries.len() == MAX_QUERIES {
            self.queries.remove(0);
        }
        self.round += 1;
        let state = PendingQuery {
            key: key.clone(),
            read_index: self.read_index(),
            confirmed: vec![self.machine.node],
        };
        let needs_heartbeats = !self.is_confirmed(&state);
        self.queries.push(Query {
            program: *program,
            serial: *serial,
            round: self.round,
            state,
        });
        self.note_query(Ruling::QueryReceived, host);
        self.report_contents(host);
        let last_term = self.raft.log().term_at(self.raft.last_index());
        if !self.knows_commit_index() && last_term != Some(self.raft.term()) {
            // Without a no-op entry, the query would have to wait for the next write.
            self.raft.propose(Vec::new());
            self.persist_and_apply(host);
            self.replicate_to_all(Occasion::Appended, host);
        } else if needs_heartbeats {
            self.replicate_to_all(Occasion::Urgent, host);
        }
        self.persist_and_apply(host);
        self.answer_queries(host);
        true
    }

    fn note_query(&mut self, ruling: Ruling, host: &mut Host<'_>) {
        self.note(ruling, host);
        self.raft.reach(&CHANGES);
        self.raft.reach_majorities();
    }

    fn read_index(&self) -> Option<u64> {
        self.knows_commit_index().then(|| self.raft.commit_index())
    }

    /// Counts a follower's reply in the leader's term towards the waiting queries. Even a rejection shows that the follower knows of no
    /// later term.
    pub(crate) fn confirm_queries(&mut self, follower: NodeId, round: u64, host: &mut Host<'_>) {
        let mut is_news = false;
        let counts_any = self.breaks(CountEarlierHeartbeats);
        for query in &mut self.queries {
            if (query.round <= round || counts_any) && !query.state.confirmed.contains(&follower) {
                query.state.confirmed.push(follower);
                if !is_news {
                    host.note(Note::Confirmed {
                        reader: self.machine.node,
                        by: query.state.confirmed[..].into(),
                    });
                }
                is_news = true;
            }
        }
        if is_news {
            self.note_query(Ruling::QueryConfirmed, host);
        }
    }

    /// Answers the queries for which a majority has confirmed the leader, and whose read index it has applied.
    pub(crate) fn answer_queries(&mut self, host: &mut Host<'_>) {
        for mut query in std::mem::take(&mut self.queries) {
            let state = &mut query.state;
            state.read_index = state.read_index.or(self.read_index());
            let is_applied = state
                .read_index
                .is_some_and(|index| index <= self.last_applied);
            if is_applied && self.is_confirmed(state) {
                let response = Response::Value(self.store.value(&state.key).map(Rc::from));
                self.note_query(Ruling::QueryAnswered, host);
                self.answer(query.program, query.serial, Answer::Applied(response), host);
            } else {
                self.queries.push(query);
            }
        }
    }
}
