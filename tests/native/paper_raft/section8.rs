//! Serial numbers and read-only queries, transcribed from §8 of the paper.

use std::collections::{BTreeMap, BTreeSet};

use super::figure2::{Command, Role, Server};

/// The only key of this state machine.
pub(crate) const KEY: &str = "a";

/// A text to which clients append, so that a command that is executed twice shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StateMachine {
    pub(crate) text: String,
    /// The serial number of each client's latest command. It belongs to the state, and therefore to every snapshot.
    latest: BTreeMap<String, u64>,
}

impl StateMachine {
    /// Executes `append a CLIENT.SERIAL;`, unless it has done so before. Other commands leave the text alone.
    pub(super) fn apply(&mut self, command: &Command) {
        if let Command::OfClient(line) = command
            && let ["append", KEY, value] = line.split(' ').collect::<Vec<_>>()[..]
            && let Some((client, number)) = value.trim_end_matches(';').split_once('.')
            && let Ok(serial) = number.parse()
            && self.latest.get(client) < Some(&serial)
        {
            self.latest.insert(client.to_owned(), serial);
            self.text += value;
        }
    }
}

#[derive(Debug)]
pub(crate) struct Query {
    /// The calls with at least this round were made after the query had arrived.
    round: usize,
    /// The servers that have accepted the leader since then.
    pub(crate) confirmed: BTreeSet<usize>,
}

impl Server {
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.term_at(self.commit_index) == Some(self.state.current_term)
    }

    pub(crate) fn on_query(&mut self) {
        assert_eq!(self.role, Role::Leader, "only a leader takes a query");
        self.round += 1;
        self.queries.push(Query {
            round: self.round,
            confirmed: [self.id].into(),
        });
    }

    /// A follower has replied in the leader's term, successfully or not.
    pub(super) fn confirm_queries(&mut self, follower: usize, round: usize) {
        for query in self.queries.iter_mut().filter(|query| query.round <= round) {
            query.confirmed.insert(follower);
        }
    }

    /// The response to the oldest query, if both safeguards allow it.
    pub(crate) fn answer_query(&mut self) -> Option<String> {
        let query = self.queries.first()?;
        // A new leader has every committed entry, but learns which they are only by committing one of its own.
        let is_informed = self.has_committed_in_term();
        // If a majority still followed this leader after the query arrived, no later leader had committed anything by then.
        let still_leads = self.is_majority(|server| query.confirmed.contains(&server));
        (is_informed && still_leads).then(|| {
            self.queries.remove(0);
            self.apply_committed();
            self.machine.text.clone()
        })
    }
}
