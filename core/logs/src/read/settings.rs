//! Finds the nodes that a setting names, and applies it to their rows.

use glassraft_base::{Role, Wording, shorten, wording};

use super::clauses::{Clause, Fact, Mark, not_understood};
use super::doubts::{Doubt, Doubts};
use super::phrases::Members;
use super::terms::Marked;
use super::tokens::{Token, is_among, is_plain_name};
use crate::error::{Place, TableError};
use crate::membership::Changes;
use crate::rank::length;
use crate::row::{Row, commit_everywhere};
use crate::snapshot_terms;
use crate::table::{
    MAX_FIRST_INDEX, MAX_ROWS, MAX_TERM, first_index_out_of_range, node, snapshot_out_of_range,
    term_out_of_range, too_many_rows,
};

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

/// The [`key`] of a name without its number.
pub(super) fn stem(name: &str) -> String {
    key(name)
        .trim_end_matches(|it: char| it.is_ascii_digit())
        .to_owned()
}

pub(super) fn unnamed() -> Wording {
    wording!("Say which node is meant, as in “n1 leads” or “n2 is down”.")
}

/// A table while its settings are read.
pub(super) struct Draft<'a> {
    pub doubts: &'a Doubts,
    pub rows: Vec<Row>,
    pub labels: Vec<Option<String>>,
    pub first_index: u64,
    /// What is said about configurations, and of which rows. It is applied once the logs are complete.
    pub members: Vec<(Place, Vec<usize>, Members)>,
}

impl Draft<'_> {
    pub(super) fn find(&self, name: &Token) -> Result<usize, TableError> {
        let wanted = key(&name.text);
        let prefix = stem(&name.text);
        let labelled = |test: &dyn Fn(&str) -> bool| {
            Vec::from_iter(
                (0..self.rows.len()).filter(|&row| self.labels[row].as_deref().is_some_and(test)),
            )
        };
        let number = if prefix.is_empty() || is_among(&prefix, "n s p server node peer replica") {
            number_in(&wanted)
        } else {
            None
        };
        let place = match wanted.as_bytes() {
            [letter @ b'a'..=b'z'] if self.labels.iter().all(Option::is_none) => {
                Some(usize::from(letter - b'a'))
            }
            _ => number.and_then(|it| it.checked_sub(1)),
        };
        let mut found = labelled(&|label| key(label) == wanted);
        if name.is_word("leader") {
            found = self.leaders();
        } else if found.is_empty() {
            found = labelled(&|label| number.is_some() && number_in(label) == number);
            if let Some(row) = place.filter(|&row| self.answers_to(row, &prefix, found.is_empty()))
                && (found.is_empty()
                    || prefix == "n" && found != [row] && self.doubts.decide(Doubt::ByPlace, true))
            {
                found = vec![row];
            }
        }
        let problem = match found[..] {
            [row] => return Ok(row),
            [] if name.is_word("leader") => unnamed(),
            [] if is_plain_name(name) => wording!(
                "The table has no node {node}.",
                node = shorten(&name.text, 20)
            ),
            [] => return Err(not_understood(name)),
            _ => unnamed(),
        };
        Err(TableError::at(name.place, problem))
    }

    /// Whether a name with this prefix can mean a row by its place. It cannot if it may be a label that is missing.
    fn answers_to(&self, row: usize, prefix: &str, is_missing: bool) -> bool {
        let numbers = || self.labels.iter().map(|label| number_in(label.as_deref()?));
        match self.labels.get(row) {
            None => false,
            Some(Some(label)) if key(label) != "follower" => match prefix {
                "" | "node" | "server" => numbers().all(|number| number.is_none()),
                "n" => {
                    stem(label) != "n"
                        && !(is_missing
                            && numbers().all(|number| matches!(number, Some(1..=MAX_ROWS))))
                }
                _ => false,
            },
            Some(_) => true,
        }
    }

    /// The rows that a setting without names refers to. If the list is empty, the setting is for all nodes.
    fn meant_by_role(&self, clause: &Clause, fact: &Fact) -> Result<Vec<usize>, TableError> {
        let with = |test: fn(&Row) -> bool| {
            Vec::from_iter((0..self.rows.len()).filter(|&row| test(&self.rows[row])))
        };
        let is_of_leader = matches!(fact, Fact::MatchIndexes(_) | Fact::NextIndex(..));
        let followers = with(|row| !row.leads && !row.is_candidate);
        let meant = match clause.role {
            _ if clause.facts.iter().any(|own| matches!(own, Fact::Leads)) => self.leaders(),
            _ if is_of_leader => return Ok(Vec::new()),
            Some(Role::Candidate) => with(Row::is_candidate),
            Some(_) if followers.len() < self.rows.len() => return Ok(followers),
            _ => return Ok(Vec::new()),
        };
        if meant.len() == 1 || self.rows.len() == 1 {
            Ok(meant)
        } else {
            Err(TableError::at(clause.place, unnamed()))
        }
    }

    fn leaders(&self) -> Vec<usize> {
        (0..self.rows.len())
            .filter(|&row| self.rows[row].leads)
            .collect()
    }

    /// Applies settings, each either to the row that it stands in or to the nodes that it names.
    pub(super) fn apply(
        &mut self,
        clauses: &[(Option<usize>, &Clause)],
        marked: &[Marked],
    ) -> Result<(), TableError> {
        // Other settings depend on the first index and on who leads, and one for all nodes yields to one for some.
        let turn = |fact: &Fact| match fact {
            Fact::FirstIndex(_) => 0,
            Fact::Leads | Fact::Candidate => 1,
            Fact::MatchIndexes(_) | Fact::Snapshot(..) => 2,
            _ => 3,
        };
        let mut steps = Vec::new();
        for &(row, clause) in clauses {
            let is_named = row.is_some() || !clause.names.is_empty();
            let has_role = clause.role.is_some()
                || clause.facts.iter().any(|fact| matches!(fact, Fact::Leads));
            for fact in &clause.facts {
                let precision = match fact {
                    Fact::Leads => u8::from(!is_named),
                    Fact::NextIndex(Some(_), _) => 3,
                    _ if is_named => 2,
                    _ => u8::from(has_role),
                };
                steps.push(((turn(fact), precision), row, clause, fact));
            }
        }
        if steps.len() > 1 && !self.doubts.decide(Doubt::LastSetting, true) {
            steps.reverse();
        }
        steps.sort_by_key(|step| step.0);
        let (early, late) = steps.split_at(steps.partition_point(|step| step.0.0 == 0));
        early.iter().try_for_each(|&(_, _, clause, fact)| {
            clause.names.iter().try_for_each(|name| {
                if clause.has_log() {
                    Ok(())
                } else {
                    self.find(name).map(drop)
                }
            })?;
            self.set(clause, fact, &[])
        })?;
        self.place_marks(marked)?;
        for &(_, row, clause, fact) in late {
            let named: Vec<usize> = match row {
                Some(row) => vec![row],
                None if clause.names.is_empty() => self.meant_by_role(clause, fact)?,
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

    /// Moves the entries after each snapshot to their indexes, and notes the configuration entries.
    fn place_marks(&mut self, marked: &[Marked]) -> Result<(), TableError> {
        let snapshots =
            Vec::from_iter(
                marked
                    .iter()
                    .filter_map(|&(row, at, place, ref mark)| match *mark {
                        Mark::Snapshot(index, term) => Some((row, at, place, index, term)),
                        Mark::Change(_) => None,
                    }),
            );
        let mut starts = vec![self.first_index; self.rows.len()];
        // If the columns begin just after a snapshot, all nodes have its last entry.
        if let Some(&(.., index, term)) = snapshots
            .iter()
            .find(|own| own.3 > 0 && own.3 == self.first_index - 1)
        {
            self.first_index = index;
            for row in (0..self.rows.len()).filter(|&row| snapshots.iter().all(|own| own.0 != row))
            {
                self.rows[row]
                    .log
                    .iter_mut()
                    .for_each(|log| log.insert(0, term));
            }
        }
        for (row, at, place, index, term) in snapshots {
            if at > 0 {
                return Err(TableError::at(
                    place,
                    wording!(
                        "A snapshot must be at the beginning of its row, as in snapshot(5,2)23."
                    ),
                ));
            }
            self.begin_with_snapshot(row, place, index, term)?;
            starts[row] = index;
        }
        for (row, at, place, mark) in marked {
            if let Mark::Change(change) = mark {
                self.members.push((
                    *place,
                    vec![*row],
                    Members::Entry(Some(starts[*row] + *at as u64), None, change.clone()),
                ));
            }
        }
        Ok(())
    }

    /// Puts a snapshot in the place of a row's first cell, if it has one.
    fn begin_with_snapshot(
        &mut self,
        row: usize,
        place: Place,
        index: u64,
        term: u64,
    ) -> Result<(), TableError> {
        if !(self.first_index..=MAX_FIRST_INDEX).contains(&index) {
            return Err(TableError::at(place, snapshot_out_of_range()));
        } else if !(1..=MAX_TERM).contains(&term) {
            return Err(TableError::at(place, term_out_of_range()));
        }
        let own = &mut self.rows[row];
        let mut log = vec![0; length(index - self.first_index)];
        log.push(term);
        log.extend(own.log.iter().flatten().skip(1));
        own.log = Some(log);
        own.snapshot = index;
        own.is_folded = true;
        snapshot_terms::fill(
            &mut self.rows,
            length(self.first_index - 1),
            &Changes::new(),
        );
        Ok(())
    }

    /// Gives nodes a snapshot. Without names, it is for all nodes that have its last entry.
    fn set_snapshot(
        &mut self,
        place: Place,
        named: &[usize],
        index: u64,
        term: Option<u64>,
    ) -> Result<(), TableError> {
        let column = index.checked_sub(self.first_index).map(length);
        let holders = Vec::from_iter((0..self.rows.len()).filter(|&row| {
            let cell = self.rows[row]
                .log()
                .zip(column)
                .map(|(log, at)| log.get(at));
            cell.map_or(term.is_none(), |entry| {
                entry.is_some_and(|&own| term.is_none_or(|stated| stated == own))
            })
        }));
        let unfit = Err(TableError::at(place, snapshot_out_of_range()));
        if named.is_empty() && holders.is_empty() {
            return unfit;
        }
        for &row in if named.is_empty() { &holders } else { named } {
            match term {
                _ if holders.contains(&row)
                    && index >= self.rows[row].snapshot * u64::from(self.rows[row].is_folded) =>
                {
                    self.rows[row].snapshot = index;
                }
                Some(last) if self.rows[row].log() == Some(&[]) => {
                    self.begin_with_snapshot(row, place, index, last)?;
                }
                _ => return unfit,
            }
        }
        Ok(())
    }

    fn set_match_indexes(
        &mut self,
        place: Place,
        named: &[usize],
        values: &[(Option<Token>, u64)],
    ) -> Result<(), TableError> {
        let unclear = Err(TableError::at(
            place,
            wording!(
                "Name one leader, and give its matchIndex for each follower, as in “n1 leads; matchIndex 4 3” or “n1 matchIndex n2 4”."
            ),
        ));
        let is_list = values.iter().all(|(peer, _)| peer.is_none());
        // In `n2 matchIndex 3`, n2 is the follower that the value is about, unless n2 leads.
        let names_peers =
            is_list && values.len() == 1 && named.iter().all(|&row| !self.rows[row].leads);
        let owner = match (named, &self.leaders()[..]) {
            (&[row], _) if !names_peers => row,
            (_, &[leader]) if named.is_empty() || names_peers => leader,
            ([], []) => 0,
            _ => return unclear,
        };
        self.rows[owner].leads |= self.leaders().is_empty();
        // A question may show only the leader's log.
        if self.rows.len() == 1 {
            if values.len() >= MAX_ROWS {
                return Err(TableError::at(place, too_many_rows()));
            }
            self.rows.resize(values.len() + 1, Row::new(None));
            self.labels.resize(values.len() + 1, None);
        }
        let mut peers = Vec::from_iter(
            (0..self.rows.len()).filter(|&row| row != owner || values.len() == self.rows.len()),
        );
        if !is_list {
            peers = values
                .iter()
                .flat_map(|(peer, _)| peer)
                .map(|name| self.find(name))
                .collect::<Result<_, _>>()?;
        } else if names_peers && !named.is_empty() {
            peers = named.to_vec();
        }
        if values.len() > 1 && values.len() != peers.len() {
            return unclear;
        }
        let pairs = peers
            .into_iter()
            .zip(values.iter().cycle())
            .filter(|&(row, _)| row != owner);
        self.rows[owner]
            .match_indexes
            .extend(pairs.map(|(row, value)| (node(row), value.1)));
        Ok(())
    }

    fn set(&mut self, clause: &Clause, fact: &Fact, named: &[usize]) -> Result<(), TableError> {
        let refuse = |problem| Err(TableError::at(clause.place, problem));
        let all: Vec<usize> = (0..self.rows.len()).collect();
        let rows = if named.is_empty() { &all } else { named };
        match *fact {
            Fact::Usual => {}
            Fact::FirstIndex(index @ 1..=MAX_FIRST_INDEX) => self.first_index = index,
            Fact::FirstIndex(_) => return refuse(first_index_out_of_range()),
            Fact::Term(term) if term > MAX_TERM => return refuse(term_out_of_range()),
            Fact::Leads if all.len() == 1 => self.rows[0].leads = true,
            Fact::Leads | Fact::Down | Fact::Candidate if named.is_empty() => {
                return refuse(unnamed());
            }
            Fact::Leads => rows.iter().for_each(|&row| self.rows[row].leads = true),
            Fact::Down => rows.iter().for_each(|&row| self.rows[row].is_down = true),
            Fact::Candidate => rows
                .iter()
                .for_each(|&row| self.rows[row].is_candidate = true),
            Fact::Applied(index) if named.is_empty() => {
                let mut reached = self.rows.clone();
                commit_everywhere(&mut reached, self.first_index, index);
                rows.iter()
                    .for_each(|&row| self.rows[row].applied = reached[row].commit);
            }
            Fact::Applied(index) => rows
                .iter()
                .for_each(|&row| self.rows[row].applied = Some(index)),
            Fact::Snapshot(index, term) => self.set_snapshot(clause.place, named, index, term)?,
            Fact::MatchIndexes(ref values) => {
                self.set_match_indexes(clause.place, named, values)?;
            }
            Fact::Members(ref said) => {
                self.members
                    .push((clause.place, named.to_vec(), said.clone()));
            }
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
                // In `n2 nextIndex 3`, n2 is the follower that the value is about, unless n2 leads.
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
