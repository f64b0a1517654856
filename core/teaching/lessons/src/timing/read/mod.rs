//! Reads a question. Semicolons separate its clauses, whose order does not matter.
//!
//! A pasted [`grid`] becomes clauses, each clause becomes [`tokens`](mod@tokens), and these add to the [`statements`]. Only then
//! is the [`cluster`] worked out. If several fit, the user has to choose.

mod cluster;
mod grid;
mod numbers;
mod statements;
mod tokens;
mod words;

use std::str::FromStr;

use glassraft_base::{NodeId, Wording, wording};
use glassraft_logs::Names;

use self::cluster::{contradiction, unclear_partition};
use self::statements::Said;
use self::tokens::{Token, keyword, tokens};
use self::words::{Naming, Spot, ambiguous, is_number, is_one_of, not_understood, words};
use super::question::Timing;

/// The longest text, in bytes. A question with nine nodes and all their links needs a third of it.
const MAX_TEXT_BYTES: usize = 6_000;

/// A clause with one of these words is a setting of the table.
const TABLE_WORDS: &str = "term voted commit committed commitindex index nextindex matchindex \
    lastapplied applied candidate candidates members snapshot entry";

/// How a text was understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParsedTiming {
    /// The question, and what the answer should call its nodes.
    Clear(Box<Timing>, Names),
    /// The questions that may be meant, in the plain notation.
    Ambiguous(Vec<String>),
}

fn begins_numbers(word: &str) -> bool {
    matches!(
        keyword(word),
        Some(Token::Timeout | Token::Delay | Token::RoundTrip | Token::Heartbeat)
    )
}

/// The text with a semicolon before and after a table that `logs` introduces.
fn with_logs_apart(text: &str) -> String {
    let mut marked = String::new();
    let mut is_in_logs = false;
    for part in text.split_inclusive([' ', ';', '\n']) {
        let word = words(part).first().copied().unwrap_or_default();
        if is_one_of(word, "logs table") || is_in_logs && begins_numbers(word) {
            is_in_logs = !begins_numbers(word);
            marked.push(';');
        }
        is_in_logs &= !part.ends_with([';', '\n']);
        marked += part;
    }
    marked
}

/// Parses the sides that follow the word `partition`. The word `rest` yields an empty side.
fn sides(text: &str, naming: &Naming) -> Option<Vec<Vec<NodeId>>> {
    let mut all = Vec::new();
    for side in text.replace('{', " ").split(['|', '/', '}', ']', ')']) {
        if is_one_of(side.trim(), "rest") {
            all.push(Vec::new());
            continue;
        }
        let nodes = tokens(side, naming)
            .ok()?
            .into_iter()
            .map(|token| match token {
                Token::Node(node) => Some(node),
                _ => None,
            });
        all.extend(Some(nodes.collect::<Option<Vec<_>>>()?).filter(|named| !named.is_empty()));
    }
    (all.len() > 1).then_some(all)
}

/// Whether the first clause is a heading such as `Delays:`, and the second begins with a link.
fn heads_links(clauses: &[&str], naming: &Naming) -> bool {
    let [heading, next, ..] = clauses else {
        return false;
    };
    matches!(tokens(heading, naming).as_deref(), Ok([Token::Delay]))
        && matches!(
            tokens(next, naming).as_deref(),
            Ok([Token::Node(_), Token::Dash | Token::Arrow, ..])
        )
}

fn gather(text: &str, naming: &Naming) -> Result<Said, Wording> {
    let clauses = Vec::from_iter(
        text.split([';', '\n'])
            .map(|part| part.trim().trim_end_matches(',')),
    );
    let has_timeouts = clauses
        .iter()
        .any(|clause| Timing::is_meant_by(clause) && words(clause).into_iter().any(is_number));
    let mut said = Said::default();
    let mut spoken = Vec::new();
    for (place, &clause) in clauses.iter().enumerate() {
        let own = words(clause);
        let Some(first) = own.first() else { continue };
        let read = tokens(clause, naming);
        let rest = clause[first.len()..].trim_start_matches([' ', ':', '=']);
        let has_numbers = own.iter().any(|word| begins_numbers(word));
        let is_bare = !first.starts_with(char::is_alphabetic)
            && !clause
                .split_whitespace()
                .any(|word| word.starts_with(char::is_alphabetic) && !word.starts_with("snap"))
            && (clause.contains(" - ")
                || read
                    .iter()
                    .flatten()
                    .all(|token| matches!(token, Token::Time(_) | Token::Dash)));
        if heads_links(&clauses[place..], naming) {
            // A heading above the links adds nothing to their meaning.
        } else if is_one_of(first, "logs table") || is_bare && has_timeouts && !has_numbers {
            let logs = naming.in_table(if is_bare { clause } else { rest }, false)?;
            if said.logs.replace(logs).is_some() {
                return Err(contradiction(clause));
            }
        } else if is_one_of(first, "partition") {
            said.sides
                .extend(sides(rest, naming).ok_or_else(unclear_partition)?);
            said.highest = said.highest.max(said.sides.concat().len());
        } else if !has_numbers
            && read.is_err()
            && own.iter().any(|word| is_one_of(word, TABLE_WORDS))
        {
            // A table knows no times, and takes an isolated node for one that is down.
            if own.iter().any(|word| {
                matches!(keyword(word), Some(Token::Isolated | Token::Cut))
                    || is_one_of(word, "crash crashes dies fails")
            }) {
                return Err(wording!(
                    "Put a semicolon between two statements, and name the nodes in each, as in “n1 leads term 2; n3 is down”."
                ));
            }
            said.settings.push(naming.in_table(clause, true)?);
            let named = (0..own.len()).filter_map(|at| naming.node(Spot { all: &own, at }));
            said.highest = named.fold(said.highest, |most, node| most.max(node.number().into()));
        } else {
            spoken.push((clause, read?));
        }
    }
    // Later timeouts follow the first ones, wherever those are given.
    spoken.sort_by_key(|(_, all)| {
        all.iter()
            .position(|token| *token == Token::Then)
            .map(|at| {
                !all[..at]
                    .iter()
                    .any(|token| matches!(token, Token::Time(_)))
            })
    });
    for (clause, all) in spoken {
        let isolates = all.contains(&Token::Isolated);
        said.clause(all).ok_or_else(|| {
            if isolates {
                unclear_partition()
            } else {
                not_understood(clause)
            }
        })?;
        if said.is_contradictory {
            return Err(contradiction(clause));
        }
    }
    if said.may_delay_node && !said.rounds.is_empty() && said.group.is_none() {
        return Err(wording!(
            "A number after a node may be its timeout or a delay here. Write “n3 timeout 50”, or name a link, as in “n1-n3 50”."
        ));
    }
    Ok(said)
}

impl FromStr for Timing {
    type Err = Wording;

    fn from_str(text: &str) -> Result<Self, Wording> {
        match Self::read(text)? {
            ParsedTiming::Clear(timing, _) => Ok(*timing),
            ParsedTiming::Ambiguous(all) => Err(ambiguous(&all)),
        }
    }
}

impl Timing {
    /// Reads a question as people type or paste it.
    ///
    /// # Errors
    /// No question fits the text.
    pub fn read(text: &str) -> Result<ParsedTiming, Wording> {
        if text.len() > MAX_TEXT_BYTES {
            return Err(wording!(
                "A question on timing can have at most {most} bytes.",
                most = MAX_TEXT_BYTES
            ));
        }
        let plain = with_logs_apart(&grid::without_grids(text)?);
        let naming = Naming::of(&plain.replace('\n', ";"))?;
        Ok(
            match <[Self; 1]>::try_from(gather(&plain, &naming)?.readings()?) {
                Ok([only]) => {
                    let names = naming.names(only.timeouts.len());
                    ParsedTiming::Clear(Box::new(only), names)
                }
                Err(all) => ParsedTiming::Ambiguous(all.iter().map(Self::to_string).collect()),
            },
        )
    }

    /// The line for the text in an address. Older addresses list the timeouts of all nodes without giving their number.
    #[must_use]
    pub fn line_in_address(text: &str) -> String {
        match Self::read(text) {
            Ok(ParsedTiming::Ambiguous(mut all))
                if all[0].ends_with(&format!(" nodes; {text}")) =>
            {
                all.remove(0)
            }
            _ => text.to_owned(),
        }
    }

    /// Whether a text speaks of timeouts, which a table of logs never does.
    #[must_use]
    pub fn is_meant_by(text: &str) -> bool {
        words(text)
            .into_iter()
            .any(|word| keyword(word) == Some(Token::Timeout))
    }

    /// The question with a node up or down, or with other numbers, as a form changes it.
    ///
    /// # Errors
    /// The clause cannot be read.
    pub fn with_clause(&self, clause: &str) -> Result<Self, Wording> {
        let mut earlier = self.clone();
        let said = gather(clause, &Naming::default())?;
        // What the clause gives replaces what was given, and a timeout brings its node up.
        for (&node, row) in said
            .first
            .keys()
            .filter_map(|node| Some((node, self.table.row(*node)?)))
        {
            let revived = earlier.table.with_row(node, row.clone().with_down(false));
            earlier.table = revived.map_err(|error| error.wording().clone())?;
            earlier.timeouts[node.index()].clear();
        }
        earlier
            .crashes
            .retain(|node, _| !said.crashes.contains_key(&Some(*node)));
        earlier
            .links
            .retain(|link, _| said.links.keys().all(|(given, _)| given != link));
        format!("{} nodes; {earlier}; {clause}", self.timeouts.len()).parse()
    }
}
