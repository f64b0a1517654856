//! Finds the nodes that a setting names, and applies it to their rows.

use glassraft_base::wording;

use super::clauses::{Clause, Fact, not_understood};
use super::tokens::Token;
use crate::error::TableError;
use crate::row::{Row, commit_everywhere};
use crate::table::{MAX_FIRST_INDEX, MAX_TERM, first_index_out_of_range, node, term_out_of_range};

/// The number in a name such as `S2`, `n2` or `Server 2`.
pub(super) fn number_in(name: &str) -> Option<usize> {
    name.trim_start_matches(|it: char| !it.is_ascii_digit())
        .parse()
        .ok()
}

/// What tells a name from others: `Server A` and `a` are the same node.
pub(super) fn key(name: &str) -> String {
    let last = name.rsplit(' ').next().unwrap_or_default();
    if last.starts_with(|it: char| it.is_ascii_digit()) {
        name.replace(' ', "")
    } else {
        last.to_owned()
    }
    .to_lowercase()
}

/// A table while its settings are read.
pub(super) struct Draft {
    pub rows: Vec<Row>,
    pub labels: Vec<Option<String>>,
    pub first_index: u64,
}

impl Draft {
    fn find(&self, name: &Token) -> Result<usize, TableError> {
        let wanted = key(&name.text);
        let labelled = |test: &dyn Fn(&str) -> bool| {
            (self.labels.iter()).position(|label| label.as_deref().is_some_and(test))
        };
        let prefix = wanted.trim_end_matches(|it: char| it.is_ascii_digit());
        let number = number_in(&wanted)
            .filter(|_| ["", "n", "s", "server", "node", "peer", "replica"].contains(&prefix));
        let by_place = match wanted.as_bytes() {
            [letter @ b'a'..=b'z'] if self.labels.iter().all(Option::is_none) => {
                Some(usize::from(letter - b'a'))
            }
            _ => number.and_then(|it| it.checked_sub(1)),
        };
        let found = labelled(&|label| key(label) == wanted)
            .or_else(|| {
                labelled(&|label| prefix != "n" && number.is_some() && number_in(label) == number)
            })
            .or_else(|| {
                self.leaders()
                    .first()
                    .copied()
                    .filter(|_| name.is_word("leader"))
            })
            .or(by_place);
        match found {
            Some(row) if row < self.rows.len() => Ok(row),
            Some(_) => Err(TableError::at(
                name.place,
                wording!("The table has no node {node}.", node = name.text.as_str()),
            )),
            None => Err(not_understood(name)),
        }
    }

    fn leaders(&self) -> Vec<usize> {
        (0..self.rows.len())
            .filter(|&row| self.rows[row].leads)
            .collect()
    }

    /// Applies settings, each either to the row that it stands in or to the nodes that it names.
    pub(super) fn apply(&mut self, clauses: &[(Option<usize>, &Clause)]) -> Result<(), TableError> {
        // Other settings depend on the first index and on who leads, and one for all nodes yields to one for some.
        let turn = |fact: &Fact, is_general: bool| match fact {
            Fact::FirstIndex(_) => 0,
            Fact::Leads => 1 + u8::from(is_general),
            _ => 4 - u8::from(is_general),
        };
        let mut steps = Vec::new();
        for &(row, clause) in clauses {
            let is_general = row.is_none() && clause.names.is_empty();
            let about_leader = clause.facts.iter().any(|fact| matches!(fact, Fact::Leads));
            steps.extend(
                clause
                    .facts
                    .iter()
                    .map(|fact| (turn(fact, is_general), row, clause, fact, about_leader)),
            );
        }
        steps.sort_by_key(|step| step.0);
        for (_, row, clause, fact, about_leader) in steps {
            let named: Vec<usize> = match row {
                Some(row) => vec![row],
                None if about_leader && clause.names.is_empty() => self.leaders(),
                None => clause
                    .names
                    .iter()
                    .map(|name| self.find(name))
                    .collect::<Result<_, _>>()?,
            };
            self.set(clause, fact, &named)?;
        }
        Ok(())
    }

    fn set(&mut self, clause: &Clause, fact: &Fact, named: &[usize]) -> Result<(), TableError> {
        let refuse = |problem| Err(TableError::at(clause.place, problem));
        let all: Vec<usize> = (0..self.rows.len()).collect();
        let rows = if named.is_empty() { &all } else { named };
        match *fact {
            Fact::FirstIndex(index @ 1..=MAX_FIRST_INDEX) => self.first_index = index,
            Fact::FirstIndex(_) => return refuse(first_index_out_of_range()),
            Fact::Term(term) if term > MAX_TERM => return refuse(term_out_of_range()),
            Fact::Leads | Fact::Down if named.is_empty() => {
                return refuse(wording!(
                    "Say which node is meant, as in “n1 leads” or “n2 is down”."
                ));
            }
            Fact::Leads => rows.iter().for_each(|&row| self.rows[row].leads = true),
            Fact::Down => rows.iter().for_each(|&row| self.rows[row].is_down = true),
            Fact::Term(term) => rows
                .iter()
                .for_each(|&row| self.rows[row].term = Some(term)),
            Fact::Commit(Some(index)) if named.is_empty() => {
                commit_everywhere(&mut self.rows, self.first_index, index);
            }
            Fact::Commit(index) => {
                for &row in rows {
                    let last = self.rows[row]
                        .log()
                        .map(|log| self.first_index - 1 + log.len() as u64);
                    self.rows[row].commit = index.or(last);
                }
            }
            Fact::Vote(ref candidate) => {
                for &row in rows {
                    let chosen = match candidate {
                        Some(name) if name.is_word("itself self") => Some(row),
                        Some(name) => Some(self.find(name)?),
                        None => None,
                    };
                    self.rows[row].vote = Some(chosen.map(node));
                }
            }
            Fact::NextIndex(ref name, index) => {
                let peer = name.as_ref().map(|it| self.find(it)).transpose()?;
                // In `n2 nextIndex 3`, a follower is the peer.
                let names_peers = peer.is_none() && !named.iter().any(|&row| self.rows[row].leads);
                let owners = if named.is_empty() || names_peers {
                    self.leaders()
                } else {
                    named.to_vec()
                };
                let [owner] = owners[..] else {
                    return refuse(wording!(
                        "A nextIndex belongs to one leader, as in “n1 leads; n1 nextIndex n2 3”."
                    ));
                };
                let others = if names_peers { rows } else { &all }
                    .iter()
                    .copied()
                    .filter(|&row| row != owner);
                for row in peer.map_or_else(|| others.collect(), |it| vec![it]) {
                    self.rows[owner].next_indexes.insert(node(row), index);
                }
            }
        }
        Ok(())
    }
}
