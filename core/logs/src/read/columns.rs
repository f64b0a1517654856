//! Reads a table that has columns of state beside its logs, such as `Server | currentTerm | Log`.

use std::ops::Range;

use glassraft_base::{Wording, shorten, wording};

use super::clauses::{Clause, Fact, clauses, not_understood};
use super::tokens::{Kind, Token, is_among};
use crate::error::TableError;

const LABELS: &str = "server node peer replica name id serverid nodeid member process";
const LOGS: &str = "log logs entries logentries logterms terms";
const ROLES: &str = "role state status";
/// The headings of the columns of state. Each is also the word of its setting.
const SETTINGS: &str = "term currentterm vote votedfor commit commitindex applied lastapplied nextindex matchindex snapshot";

/// What stands between two cells.
#[derive(Clone, Copy)]
enum Divider {
    Sign(char),
    /// At least so many spaces.
    Spaces(usize),
}

impl Divider {
    /// Where the cells of a line are.
    fn cells(self, line: &[Token]) -> Vec<Range<usize>> {
        let mut start = usize::from(line[0].is_sign("|"));
        let end = start.max(line.len() - usize::from(line[line.len() - 1].is_sign("|")));
        let mut cells = Vec::new();
        let inner = start..end;
        for at in inner {
            let gap = |last: &Token| {
                line[at]
                    .place
                    .1
                    .saturating_sub(last.place.1 + last.text.chars().count())
            };
            let skipped = match self {
                Self::Sign(sign) if line[at].kind == Kind::Sign(sign) => 1,
                Self::Spaces(least)
                    if at > start
                        && line[at].is_apart
                        && gap(&line[at - 1]) >= least
                        && !line[at - 1].is_word(LABELS) =>
                {
                    0
                }
                Self::Spaces(_) if at == 1 && line[0].is_word(LABELS) && line[1].text.len() > 1 => {
                    0
                }
                _ => continue,
            };
            cells.push(start..at);
            start = at + skipped;
        }
        cells.push(start..end);
        cells
    }
}

/// The head of a table that has columns of state beside its logs.
pub(super) struct Columns {
    divider: Divider,
    /// The headings, without spaces and remarks.
    headings: Vec<String>,
    /// The column of the log, or one for each index.
    log: Range<usize>,
    /// The number of empty columns at the end, which spreadsheets add.
    padding: usize,
}

fn is_state(heading: &str) -> bool {
    is_among(heading, SETTINGS) || is_among(heading, ROLES)
}

fn dividing_sign(line: &[Token]) -> Option<char> {
    "|\t&;,"
        .chars()
        .find(|sign| line.iter().any(|token| token.kind == Kind::Sign(*sign)))
}

fn headings(line: &[Token], cells: &[Range<usize>]) -> Vec<String> {
    Vec::from_iter(cells.iter().map(|cell| {
        let words = line[cell.clone()]
            .iter()
            .take_while(|token| !token.is_sign("(["));
        String::from_iter(words.map(|token| &*token.text))
    }))
}

fn unknown_column(heading: &str) -> Wording {
    wording!(
        "The column “{text}” cannot be read. The possible columns are {known}.",
        text = shorten(heading, 20),
        known = "Server, Log, Role, currentTerm, votedFor, commitIndex, lastApplied, nextIndex, matchIndex, Snapshot"
    )
}

/// Refuses a column such as `Epoch` or `lastLogTerm`, whose numbers would become entries if its head were skipped.
pub(super) fn check_numbers(head: &[Token], row: &[Token]) -> Result<(), TableError> {
    let divider = dividing_sign(head).map_or(Divider::Spaces(2), Divider::Sign);
    let tops = divider.cells(head);
    let cells = divider.cells(row);
    let all = headings(head, &tops);
    if !is_among(&all[0], LABELS) || tops.len() != cells.len() || head.iter().any(Token::is_number)
    {
        return Ok(());
    }
    let has_log = all.iter().any(|own| is_among(own, LOGS));
    let odd = (1..all.len()).find(|&at| {
        let is_other = has_log && !all[at].is_empty() && !is_among(&all[at], LOGS);
        (is_other || all[at].to_lowercase().starts_with("last"))
            && matches!(&row[cells[at].clone()], [only] if only.is_number())
    });
    odd.map_or(Ok(()), |at| {
        Err(TableError::at(
            head[tops[at].start].place,
            unknown_column(&all[at]),
        ))
    })
}

impl Columns {
    /// Reads a line as the head of a table with columns of state; `None` if it is not one.
    pub(super) fn of(line: &[Token]) -> Option<Result<Self, TableError>> {
        match dividing_sign(line) {
            Some(found) => Self::divided(line, Divider::Sign(found)),
            None => [2, 1]
                .into_iter()
                .find_map(|least| Self::divided(line, Divider::Spaces(least))),
        }
    }

    fn divided(line: &[Token], divider: Divider) -> Option<Result<Self, TableError>> {
        let mut cells = divider.cells(line);
        let written = cells.len();
        while cells.len() > 1 && cells.pop_if(|last| Range::is_empty(last)).is_some() {}
        let headings = headings(line, &cells);
        let has_corner = is_among(&headings[0], LABELS);
        let first = headings
            .iter()
            .position(|own| is_among(own, LOGS) || has_corner && own == "1")?;
        let indexes = (1_u64..)
            .zip(&headings[first..])
            .take_while(|(index, own)| own.parse() == Ok(*index))
            .count();
        let log = first..first + indexes.max(1);
        let has_values = line.iter().filter(|token| token.is_number()).count() > indexes;
        if has_values || !headings.iter().any(|own| is_state(own)) {
            return None;
        }
        let Some(odd) = (1..cells.len()).find(|at| !log.contains(at) && !is_state(&headings[*at]))
        else {
            return Some(Ok(Self {
                divider,
                headings,
                log,
                padding: written - cells.len(),
            }));
        };
        let place = line.get(cells[odd].start).unwrap_or(&line[0]).place;
        // Other words with single spaces between them are a title.
        (has_corner || !matches!(divider, Divider::Spaces(1)))
            .then(|| Err(TableError::at(place, unknown_column(&headings[odd]))))
    }

    /// Whether a line is a row, and not a setting below the table.
    pub(super) fn has_row(&self, line: &[Token]) -> bool {
        let is_setting = |clause: &Clause| !clause.has_log() && !clause.facts.is_empty();
        line.iter().any(|token| token.is_sign("|\t"))
            || !clauses(line).is_ok_and(|all| all.iter().all(is_setting))
    }

    pub(super) fn row(&self, line: &[Token]) -> Result<Clause, TableError> {
        let mut cells = self.divider.cells(line);
        let count = self.headings.len();
        for _ in 0..self.padding.min(cells.len().saturating_sub(count)) {
            if let Some(unheaded) = cells.pop().filter(|cell| !cell.is_empty()) {
                return Err(TableError::at(
                    line[unheaded.start].place,
                    unknown_column(""),
                ));
            }
        }
        // A row may end where its log does, but between spaces, nothing shows which cell is missing.
        if matches!(self.divider, Divider::Sign(_))
            && self.log.end == count
            && cells.len() < count
            && cells.len() + usize::from(line[line.len() - 1].is_sign("|") && !line[0].is_sign("|"))
                > self.log.start
        {
            cells.resize(count, line.len()..line.len());
        }
        let Some(extra) = cells.len().checked_sub(count) else {
            let problem =
                wording!("This row needs one cell for each column. Write - in an empty one.");
            return Err(TableError::at(line[0].place, problem));
        };
        let log = &line[cells[self.log.start].start..cells[self.log.end - 1 + extra].end];
        let cell = |column: usize| {
            &line[cells[column + if column < self.log.start { 0 } else { extra }].clone()]
        };
        let has_label = self.log.start > 0 && !is_state(&self.headings[0]);
        let mut label = if has_label {
            cell(0).to_vec()
        } else {
            Vec::new()
        };
        if let Some(number) = label.first_mut().filter(|first| first.is_number()) {
            number.kind = Kind::Word;
        }
        label.push(Token {
            kind: Kind::Sign(':'),
            ..line[0].clone()
        });
        let mut row = only_clause(&[&label, log].concat())?;
        for (column, heading) in self
            .headings
            .iter()
            .enumerate()
            .filter(|(_, own)| is_state(own))
        {
            row.facts.extend(facts(heading, cell(column))?);
        }
        if !row.has_log() && row.facts.iter().any(|fact| matches!(fact, Fact::Down)) {
            row = row.with_unknown_log();
        }
        // A leader's index for itself must not become that for all its followers.
        if row.facts.iter().any(|fact| matches!(fact, Fact::Leads)) {
            row.facts.retain(|fact| match fact {
                Fact::NextIndex(peer, _) => peer.is_some(),
                Fact::MatchIndexes(values) => !matches!(values[..], [(None, _)]),
                _ => true,
            });
        }
        Ok(row)
    }
}

fn only_clause(tokens: &[Token]) -> Result<Clause, TableError> {
    let mut all = clauses(tokens)?;
    match all.get(1) {
        Some(second) => Err(not_understood(second.names.first().unwrap_or(&tokens[0]))),
        None => Ok(all.pop().unwrap_or_default()),
    }
}

/// What a cell says about the node of its row.
fn facts(heading: &str, cell: &[Token]) -> Result<Vec<Fact>, TableError> {
    let is_vote = is_among(heading, "vote votedfor");
    let is_silent = |token: &Token| {
        token.is_sign("?")
            || token.is_word("unknown alive running")
            || token.is_sign("-") && !is_vote
    };
    if cell.iter().all(is_silent) {
        return Ok(Vec::new());
    }
    // Programs print -1 to mean no node.
    if is_vote && matches!(cell, [minus, one] if minus.is_sign("-") && one.text == "1") {
        return Ok(vec![Fact::Vote(None)]);
    }
    let word = |text: &str| Token {
        kind: Kind::Word,
        text: text.to_owned(),
        ..cell[0].clone()
    };
    let verb = if is_among(heading, ROLES) {
        "is"
    } else {
        heading
    };
    let setting = only_clause(&[&[word("n1"), word(verb)], cell].concat())?;
    if setting.has_log() || setting.names.len() > 1 {
        return Err(not_understood(&cell[0]));
    }
    Ok(setting.facts)
}
