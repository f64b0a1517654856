//! Figure 2 of the Raft paper, transcribed into Rust.
//!
//! This is the whole algorithm for one server, without a network, a disk or a clock. Whoever runs it calls a method
//! when a timer expires or a message arrives, saves [`Persistent`] to disk, and only then sends what the method has
//! returned. `lockstep.rs` does that beside Glassraft's real nodes, and checks at every step that both agree.
//!
//! Servers are numbered from 0. Log indexes begin at 1, as in the paper, so the entry at index `i` is `log[i - 1]` until a
//! snapshot shortens the log. `section6.rs`, `figure13.rs` and `section8.rs` add membership changes, snapshots and clients.
//! The figure does not say what to do with a reply that arrives late or twice; comments mark what is added for that.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::figure13::Snapshot;
use super::section6::Members;
use super::section8::{Query, StateMachine};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Entry {
    /// The term in which a leader created the entry.
    pub(crate) term: u64,
    pub(crate) command: Command,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Command {
    OfClient(String),
    Configuration(Members),
}

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Persistent {
    /// The highest term that the server has heard of.
    pub(crate) current_term: u64,
    /// The candidate that has its vote in this term.
    pub(crate) voted_for: Option<usize>,
    pub(crate) log: Vec<Entry>,
    /// How many entries have been removed from the start of the log (§7).
    pub(crate) discarded: usize,
    pub(crate) snapshot: Rc<Snapshot>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Role {
    Follower,
    Candidate,
    Leader,
}

/// Every message carries the term of its sender.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    pub(crate) term: u64,
    pub(crate) body: Body,
    /// How many read-only queries the leader had received when it made this call (§8). A reply repeats it.
    pub(crate) round: usize,
}

#[derive(Clone, Debug)]
pub(crate) enum Body {
    RequestVote {
        last_log_index: usize,
        last_log_term: u64,
    },
    VoteReply {
        granted: bool,
    },
    AppendEntries(AppendEntries),
    /// In the paper, a leader knows which call a reply belongs to. Here, the reply repeats what matters of the call.
    AppendReply {
        success: bool,
        prev_log_index: usize,
        entry_count: usize,
    },
    InstallSnapshot(Rc<Snapshot>),
    SnapshotReply {
        is_refused: bool,
        last_included_index: usize,
    },
}

#[derive(Clone, Debug)]
pub(crate) struct AppendEntries {
    /// The index and the term of the entry just before the new ones.
    pub(crate) prev_log_index: usize,
    pub(crate) prev_log_term: u64,
    /// A heartbeat has none.
    pub(crate) entries: Vec<Entry>,
    pub(crate) leader_commit: usize,
}

#[derive(Debug)]
pub(crate) struct Server {
    pub(super) id: usize,
    cluster_size: usize,
    pub(crate) state: Persistent,
    pub(crate) role: Role,
    /// The server knows that the entries up to here are committed.
    pub(crate) commit_index: usize,
    /// The state machine has executed the entries up to here.
    pub(crate) last_applied: usize,
    pub(crate) machine: StateMachine,
    /// The last term in which it has heard from a leader.
    pub(super) followed_in: Option<u64>,
    /// Of a leader: the queries that await a response, and how many it has received in all.
    pub(crate) queries: Vec<Query>,
    pub(super) round: usize,
    /// What the disk had between the two writes of the last snapshot. Whoever runs the disk takes it.
    pub(crate) between_writes: Option<Persistent>,
    /// Of a candidate: who has voted for it.
    votes: BTreeSet<usize>,
    /// Of a leader, for each server: where the next AppendEntries begins. This is a guess.
    pub(crate) next_index: Vec<usize>,
    /// Of a leader, for each server: how far that server's log equals its own. This is certain.
    pub(crate) match_index: Vec<usize>,
    /// Set when the election timer has to start again. Whoever runs the timer clears it.
    pub(crate) restart_timer: bool,
}

impl Server {
    /// A server starts as a follower that knows only what its disk has.
    pub(crate) fn start(id: usize, cluster_size: usize, state: Persistent) -> Self {
        let mut server = Self {
            id,
            cluster_size,
            state,
            role: Role::Follower,
            commit_index: 0,
            last_applied: 0,
            machine: StateMachine::default(),
            followed_in: None,
            queries: Vec::new(),
            round: 0,
            between_writes: None,
            votes: BTreeSet::new(),
            next_index: Vec::new(),
            match_index: Vec::new(),
            restart_timer: true,
        };
        server.adopt_snapshot();
        server
    }

    pub(super) fn last_index(&self) -> usize {
        self.state.discarded + self.state.log.len()
    }

    pub(super) fn entry(&self, index: usize) -> Option<&Entry> {
        self.state
            .log
            .get(index.checked_sub(self.state.discarded + 1)?)
    }

    /// The term of an entry, if the log has one there. Before its first entry it has the snapshot's term, or 0.
    pub(super) fn term_at(&self, index: usize) -> Option<u64> {
        if index == self.state.discarded {
            return Some(self.state.snapshot.last_included_term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    fn last_term(&self) -> u64 {
        self.term_at(self.last_index()).expect("it is known")
    }

    fn message(&self, body: Body) -> Message {
        let term = self.state.current_term;
        let round = self.round;
        Message { term, body, round }
    }

    // Rules for all servers

    /// Handles a message, and returns the reply if it is a request.
    pub(crate) fn receive(&mut self, from: usize, message: Message) -> Option<Message> {
        // A higher term ends whatever the server was doing (§5.1).
        if message.term > self.state.current_term {
            self.state.current_term = message.term;
            self.state.voted_for = None;
            // A leader had no election timer, so it starts one. That of any other server keeps running.
            self.restart_timer |= self.role == Role::Leader;
            self.role = Role::Follower;
            self.queries.clear();
        }
        let is_current = message.term == self.state.current_term;
        let reply = match message.body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
            } => Body::VoteReply {
                granted: is_current && self.on_request_vote(from, last_log_index, last_log_term),
            },
            Body::AppendEntries(request) => Body::AppendReply {
                prev_log_index: request.prev_log_index,
                entry_count: request.entries.len(),
                success: is_current && self.on_append_entries(request),
            },
            Body::InstallSnapshot(snapshot) => {
                let last_included_index = snapshot.last_included_index;
                if is_current {
                    self.on_install_snapshot(snapshot);
                }
                Body::SnapshotReply {
                    is_refused: !is_current,
                    last_included_index,
                }
            }
            Body::SnapshotReply {
                is_refused,
                last_included_index,
            } => {
                if is_current && !is_refused && self.role == Role::Leader {
                    self.confirm_queries(from, message.round);
                    self.on_success(from, last_included_index);
                }
                return None;
            }
            Body::VoteReply { granted } => {
                // Added: a reply from an earlier term belongs to an election that is over.
                if is_current && granted && self.role == Role::Candidate {
                    self.count_vote(from);
                }
                return None;
            }
            Body::AppendReply {
                success,
                prev_log_index,
                entry_count,
            } => {
                // Added: likewise, a reply from an earlier term says nothing about the present log.
                if is_current && self.role == Role::Leader {
                    self.confirm_queries(from, message.round);
                    if success {
                        self.on_success(from, prev_log_index + entry_count);
                    } else {
                        self.on_rejection(from, prev_log_index);
                    }
                }
                return None;
            }
        };
        // Added: a call from an earlier term was made before all queries of the present leader.
        let round = if is_current { message.round } else { 0 };
        Some(Message {
            round,
            ..self.message(reply)
        })
    }

    /// The state machine executes the committed commands in the order of the log (§5.3).
    pub(crate) fn apply_committed(&mut self) {
        while self.last_applied < self.commit_index {
            self.machine
                .apply(&self.state.log[self.last_applied - self.state.discarded].command);
            self.last_applied += 1;
        }
    }

    /// The sender of a request leads this term, so a candidate has lost, and nobody needs to stand (§5.2).
    pub(super) fn follow(&mut self) {
        self.role = Role::Follower;
        self.restart_timer = true;
        self.followed_in = Some(self.state.current_term);
    }

    // The receiver of RequestVote. A request from an earlier term has already been refused (step 1).

    fn on_request_vote(&mut self, candidate: usize, last_index: usize, last_term: u64) -> bool {
        // Step 2. A server has one vote in each term (§5.2), and keeps it from a candidate whose log is less up-to-date
        // than its own (§5.4.1). The last terms are compared first, and the lengths only if these are equal.
        let is_free = self.state.voted_for.is_none() || self.state.voted_for == Some(candidate);
        let is_up_to_date = (last_term, last_index) >= (self.last_term(), self.last_index());
        if !is_free || !is_up_to_date {
            return false;
        }
        self.state.voted_for = Some(candidate);
        self.restart_timer = true;
        true
    }

    // The receiver of AppendEntries. A request from an earlier term has already been refused (step 1).

    fn on_append_entries(&mut self, request: AppendEntries) -> bool {
        self.follow();

        // Step 2. The consistency check: both logs must have the same entry before the new ones (§5.3).
        // Added: a discarded entry is committed, so the leader has the same.
        if request.prev_log_index >= self.state.discarded
            && self.term_at(request.prev_log_index) != Some(request.prev_log_term)
        {
            return false;
        }

        let mut index = request.prev_log_index;
        for entry in request.entries {
            index += 1;
            // Step 3. Only a conflict cuts the log, because a late request must not remove newer entries (§5.3).
            if self.term_at(index).is_some_and(|term| term != entry.term) {
                self.state.log.truncate(index - 1 - self.state.discarded);
            }
            // Step 4. Add what is missing.
            if index > self.last_index() {
                self.state.log.push(entry);
            }
        }

        // Step 5. Entries beyond this request have not been checked, so they cannot count as committed. A late
        // request may end before commitIndex, which never falls.
        let known = request.leader_commit.min(index);
        self.commit_index = self.commit_index.max(known);
        true
    }

    // Rules for followers and candidates (§5.2)

    /// The election timer has expired. Returns the request for all other members.
    pub(crate) fn on_election_timeout(&mut self) -> Message {
        self.role = Role::Candidate;
        self.state.current_term += 1;
        self.state.voted_for = Some(self.id);
        self.restart_timer = true;
        self.votes.clear();
        self.votes.insert(self.id);
        self.message(Body::RequestVote {
            last_log_index: self.last_index(),
            last_log_term: self.last_term(),
        })
    }

    /// The only member of a cluster calls this for its own vote, once that is on disk.
    pub(crate) fn count_vote(&mut self, voter: usize) {
        self.votes.insert(voter);
        if self.is_majority(|server| self.votes.contains(&server)) {
            self.become_leader();
        }
    }

    // Rules for leaders

    /// A new leader guesses that every log equals its own, but is certain of none except its own.
    pub(crate) fn become_leader(&mut self) {
        self.role = Role::Leader;
        self.next_index = vec![self.last_index() + 1; self.cluster_size];
        self.match_index = vec![0; self.cluster_size];
        self.match_index[self.id] = self.last_index();
    }

    /// A client's command goes to the end of the log. The client gets its response once the entry is applied (§5.3).
    pub(crate) fn append(&mut self, command: Command) {
        let term = self.state.current_term;
        self.state.log.push(Entry { term, command });
    }

    /// The request for a follower, with at most `limit` entries from its nextIndex on. A leader sends one after its
    /// election, whenever a follower lacks entries, and as a heartbeat when there is nothing else to send.
    pub(crate) fn request_for(&self, follower: usize, limit: usize) -> Message {
        let prev_log_index = self.next_index[follower] - 1;
        if prev_log_index < self.state.discarded {
            // The leader no longer has the entries that this follower needs (§7).
            return self.message(Body::InstallSnapshot(Rc::clone(&self.state.snapshot)));
        }
        let missing = &self.state.log[prev_log_index - self.state.discarded..];
        self.message(Body::AppendEntries(AppendEntries {
            prev_log_index,
            prev_log_term: self.term_at(prev_log_index).expect("it is in the log"),
            entries: missing.iter().take(limit).cloned().collect(),
            leader_commit: self.commit_index,
        }))
    }

    /// The leader's own disk has the log up to an index. It may send entries earlier, but only now do they count.
    pub(crate) fn on_saved(&mut self, index: usize) {
        if self.role == Role::Leader {
            self.match_index[self.id] = index;
            self.advance_commit_index();
        }
    }

    /// A follower's log equals the leader's up to an index.
    fn on_success(&mut self, follower: usize, index: usize) {
        if index > self.match_index[follower] {
            self.match_index[follower] = index;
            self.next_index[follower] = index + 1;
            self.advance_commit_index();
        } else {
            // Added: a late reply must not move anything back.
            self.next_index[follower] = self.next_index[follower].max(index + 1);
        }
    }

    /// The consistency check has failed, so the next request begins one entry earlier (§5.3).
    fn on_rejection(&mut self, follower: usize, prev_log_index: usize) {
        // Added: only the rejection of the present guess counts, so that a duplicate does not count twice.
        if prev_log_index > 0 && prev_log_index == self.next_index[follower] - 1 {
            self.next_index[follower] -= 1;
        }
    }

    /// Counting replicas commits only entries of the leader's own term. Earlier ones are committed along with them,
    /// and Figure 8 shows why (§5.4.2).
    pub(super) fn advance_commit_index(&mut self) {
        for index in self.commit_index + 1..=self.last_index() {
            let is_own = self.term_at(index) == Some(self.state.current_term);
            if is_own && self.is_majority(|server| self.match_index[server] >= index) {
                self.commit_index = index;
            }
        }
    }
}
