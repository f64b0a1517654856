//! Reads in the three consistency modes, and blocking queries.

use crate::call::{Mode, Query, Read};
use crate::effects::Effects;
use crate::http::{Peer, Peers, Response, read_response};
use crate::{address, uuid};
use glassraft_base::NodeId;

use super::state::{Caller, OpenRead, Server};

/// A blocking query waits longer by a random time of at most its wait time divided by this number.
const JITTER: u64 = 16;

impl Server {
    /// Begins a read that this server answers.
    pub(super) fn read(&mut self, caller: Caller, read: Read, effects: &mut Effects<'_>) {
        let jitter_ms = match read.after {
            0 => 0,
            _ => effects.draw_ms(0, read.wait_ms / JITTER),
        };
        let open = OpenRead {
            caller,
            until_ms: effects.now_ms + read.wait_ms + jitter_ms,
            read,
        };
        self.continue_read(open, effects);
    }

    /// Answers a read, or lets it wait for a majority.
    fn continue_read(&mut self, open: OpenRead, effects: &mut Effects<'_>) {
        if open.read.mode != Mode::Consistent {
            self.respond_or_block(open, effects);
            return;
        }
        let Some(leadership) = &mut self.leadership else {
            let problem = Response::error("node is not the leader");
            self.respond(open.caller, problem, effects);
            return;
        };
        leadership.checks += 1;
        let number = leadership.checks;
        leadership.unchecked.insert(number, open);
        self.raft.read_index(number);
    }

    /// Continues the read for which a majority has confirmed that this server leads.
    pub(super) fn on_leader_checked(&mut self, number: u64, effects: &mut Effects<'_>) {
        let leadership = self.leadership.as_mut();
        if let Some(open) = leadership.and_then(|leadership| leadership.unchecked.remove(&number)) {
            self.respond_or_block(open, effects);
        }
    }

    fn respond_or_block(&mut self, open: OpenRead, effects: &mut Effects<'_>) {
        let response = self.response(&open.read.query, effects.now_ms);
        let is_news = response.index.is_none_or(|index| index > open.read.after);
        if open.read.after == 0 || is_news || effects.now_ms >= open.until_ms {
            self.respond(open.caller, response, effects);
        } else {
            self.calls.blocked.push(open);
        }
    }

    /// Continues the blocking queries whose responses have changed.
    pub(super) fn wake_blocked(&mut self, effects: &mut Effects<'_>) {
        for open in std::mem::take(&mut self.calls.blocked) {
            let response = self.response(&open.read.query, effects.now_ms);
            if response.index.is_some_and(|index| index > open.read.after) {
                self.continue_read(open, effects);
            } else {
                self.calls.blocked.push(open);
            }
        }
    }

    /// Answers the blocking queries that have waited long enough.
    pub(super) fn end_blocked(&mut self, effects: &mut Effects<'_>) {
        let now_ms = effects.now_ms;
        let due: Vec<OpenRead> = self
            .calls
            .blocked
            .extract_if(.., |open| open.until_ms <= now_ms)
            .collect();
        for open in due {
            let response = self.response(&open.read.query, now_ms);
            self.respond(open.caller, response, effects);
        }
    }

    /// The response from this server's own state.
    fn response(&self, query: &Query, now_ms: u64) -> Response {
        let response = read_response(query, &self.state, || self.peers());
        Response {
            known_leader: Some(self.reported.leader.is_some()),
            last_contact_ms: if self.is_leader() {
                0
            } else {
                self.last_contact_ms
                    .map_or(0, |at| now_ms.saturating_sub(at))
            },
            ..response
        }
    }

    fn peers(&self) -> Peers {
        let peer = |node: NodeId| Peer {
            id: uuid::of_node(self.seed, node),
            node: node.to_string(),
            address: address::rpc(node),
            leader: self.reported.leader == Some(node),
            protocol_version: "3".to_owned(),
            voter: self.configurations.latest().is_voter(node),
        };
        Peers {
            servers: self.configurations.servers().map(peer).collect(),
            index: 0,
        }
    }
}
