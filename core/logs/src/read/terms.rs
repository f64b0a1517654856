//! Turns cells into terms, and recognises a row of indexes above them.

use glassraft_base::{Wording, wording};

use super::clauses::Mark;
use super::doubts::{Doubt, Doubts};
use super::layout::{Strip, read_as_two_entries};
use super::tokens::{Token, counts_up, is_plain_name};
use crate::error::{Place, TableError};
use crate::table::{
    MAX_ENTRIES, MAX_FIRST_INDEX, MAX_TERM, first_index_out_of_range, term_out_of_range,
    too_many_entries,
};

/// Each digit of a number as a number of its own.
fn digits(number: &Token) -> Vec<(u64, Place)> {
    let (line, column) = number.place;
    let bytes = number.text.bytes().enumerate();
    bytes
        .map(|(at, digit)| (u64::from(digit - b'0'), (line, column + at)))
        .collect()
}

fn values(strip: &Strip) -> Vec<u64> {
    match &strip.cells[..] {
        [only] if only.is_number() && only.text.len() > 2 && only.text.starts_with("123") => {
            digits(only).into_iter().map(|(digit, _)| digit).collect()
        }
        _ => strip.numbers().map(Token::value).collect(),
    }
}

/// Whether a first row that counts up, and that nothing else marks, is more likely indexes than a log.
fn resembles_indexes(head: &[u64], rows: &[Strip]) -> bool {
    let logs: Vec<Vec<u64>> = rows.iter().map(values).collect();
    let is_shared = logs.iter().any(|log| log.starts_with(&head[..2]));
    // Read as a log, the first row would have a term begin at another index than the other logs do.
    let conflicts = head.iter().enumerate().any(|(at, term)| {
        let mut starts = logs
            .iter()
            .filter_map(|log| log.iter().position(|it| it == term));
        starts.any(|start| start != at)
    });
    let leaves_usual_size = rows.len() >= 3 && rows.len() % 2 == 1;
    let longest = logs.iter().map(Vec::len).max().unwrap_or(0);
    let is_far_above = head[0] > 9 && logs.iter().flatten().all(|&term| term < head[0] - 1);
    longest <= head.len()
        && if is_far_above || head.len() == 2 {
            is_far_above
        } else if leaves_usual_size {
            conflicts || !is_shared && longest > 1
        } else {
            head.len() > 3 && conflicts && !is_shared
        }
}

pub(super) fn indexes_out_of_step() -> Wording {
    wording!("The indexes must count up in steps of one.")
}

pub(super) fn counted_from_zero() -> Wording {
    wording!("The indexes begin at 0, but Raft counts from 1, so each index is one higher here.")
}

pub(super) fn placeholder_dropped() -> Wording {
    wording!("A first entry that is empty or has term 0 is a placeholder, and was left out.")
}

/// Removes the first cell of each row if all of them are lists that begin with 0.
pub(super) fn drop_placeholders(strips: &mut [Strip], remarks: &mut Vec<Wording>) {
    let has_one = |strip: &Strip| strip.cells.first().is_some_and(|cell| cell.text == "0");
    if strips.iter().any(|strip| strip.is_list) && strips.iter().all(has_one) {
        remarks.push(placeholder_dropped());
        for strip in strips {
            strip.cells.remove(0);
        }
    }
}

/// Removes a row of indexes from the top, and returns the first index.
pub(super) fn take_indexes(
    strips: &mut Vec<Strip>,
    doubts: &Doubts,
    remarks: &mut Vec<Wording>,
) -> Result<Option<u64>, TableError> {
    let [head, rows @ ..] = &strips[..] else {
        return Ok(None);
    };
    if !head.clause.marks.is_empty() {
        return Ok(None);
    }
    let indexes = values(head);
    let has_corner = head
        .clause
        .names
        .iter()
        .any(|name| name.is_word("server node peer replica name id i"));
    let is_marked = head.clause.has_indexes
        || has_corner && counts_up(&indexes)
        || !head.is_labelled()
            && counts_up(&indexes)
            && rows
                .first()
                .is_some_and(|row| indexes.len() > 1 || row.clause.place.0 > head.clause.place.0)
            && (rows.iter().all(Strip::is_labelled)
                || rows[0].clause.facts.len() == 1
                || has_empty_corner(head, rows));
    if !is_marked {
        let is_named = head.is_labelled() && !has_odd_label(head, rows);
        if is_named || indexes.len() < 2 || !counts_up(&indexes) || rows.is_empty() {
            return Ok(None);
        }
        // Below a word in the corner, the labels begin with the first node.
        let is_first = |name: &Token| name.text.ends_with(['1', 'a', 'A']) && is_plain_name(name);
        let fits = |row: &Strip| row.cells.len() <= indexes.len();
        let heads_all = head.is_labelled()
            && rows[0].clause.names.iter().any(is_first)
            && rows.iter().all(fits)
            && !head.clause.names.iter().any(is_plain_name);
        let is_likely = head.is_list && (heads_all || resembles_indexes(&indexes, rows));
        if !doubts.decide(Doubt::Indexes, is_likely) {
            remarks.push(wording!(
                "The first row was read as a log. If it holds the indexes, begin it with “index”."
            ));
            return Ok(None);
        }
        remarks.push(wording!("The first row was read as the indexes. If it is a log, give each row a label, such as “n1:”."));
    }
    if !counts_up(&indexes) {
        return Err(TableError::at(head.clause.place, indexes_out_of_step()));
    }
    if indexes[0] > MAX_FIRST_INDEX {
        return Err(TableError::at(
            head.clause.place,
            first_index_out_of_range(),
        ));
    }
    if indexes[0] == 0 {
        remarks.push(counted_from_zero());
    }
    let has_number_column = has_corner
        || has_empty_corner(head, rows)
        || rows.iter().any(|row| row.cells.len() > indexes.len());
    let removed = strips.remove(0);
    if has_number_column {
        take_numbers_as_labels(strips);
    }
    strips
        .iter()
        .try_for_each(|strip| check_alignment(&removed, strip))?;
    Ok(Some(indexes[0].max(1)))
}

/// Whether the label of the first row may be a word in the corner, because it is not clearly that of a node.
fn has_odd_label(head: &Strip, rows: &[Strip]) -> bool {
    let is_numbered = |strip: &Strip| {
        let mut names = strip.clause.names.iter();
        names.any(|name| name.text.contains(|it: char| it.is_ascii_digit()))
    };
    head.clause.facts.is_empty()
        && rows.iter().all(Strip::is_labelled)
        && (!head.clause.names.iter().any(is_plain_name)
            || !is_numbered(head) && rows.iter().all(is_numbered))
}

/// Whether the first row begins with an empty cell that the next row fills.
fn has_empty_corner(head: &Strip, rows: &[Strip]) -> bool {
    let indent = |strip: &Strip| {
        strip
            .clause
            .body
            .iter()
            .take_while(|it| it.is_separator())
            .count()
    };
    rows.first().is_some_and(|row| indent(head) > indent(row))
}

/// Treats a first column of 1, 2, 3 as the numbers of the nodes.
fn take_numbers_as_labels(strips: &mut [Strip]) {
    let firsts: Option<Vec<u64>> = (strips.iter())
        .map(|strip| {
            strip
                .cells
                .first()
                .filter(|it| it.is_number() && !strip.is_labelled())
                .map(Token::value)
        })
        .collect();
    if firsts.is_some_and(|numbers| counts_up(&numbers) && numbers[0] <= 1) {
        for strip in strips {
            strip.clause.names.push(strip.cells.remove(0));
        }
    }
}

fn gap(place: Place) -> TableError {
    let problem =
        wording!("An entry is missing here, but a later one follows. A log in Raft has no gaps.");
    TableError::at(place, problem)
}

/// Finds a gap that only shows as spaces, in a row whose terms all stand below indexes.
fn check_alignment(head: &Strip, strip: &Strip) -> Result<(), TableError> {
    let end = |token: &Token| token.place.1 + token.text.len();
    let below = |token: &Token| {
        head.numbers()
            .position(|index| index.place.1 == token.place.1 || end(index) == end(token))
    };
    let columns: Option<Vec<usize>> = strip.numbers().map(below).collect();
    let is_spaced =
        strip.clause.marks.is_empty() && !strip.clause.body.iter().any(Token::is_separator);
    let skipped = columns
        .filter(|all| is_spaced && all.first() == Some(&0))
        .and_then(|all| all.iter().enumerate().position(|(at, &column)| column > at));
    match skipped.and_then(|at| head.numbers().nth(at)) {
        Some(index) => Err(gap((strip.clause.place.0, index.place.1))),
        None => Ok(()),
    }
}

/// A mark with its row, the position of its entry among the cells, and its place in the text.
pub(super) type Marked = (usize, usize, Place, Mark);

/// The logs; `None` for an unknown one.
pub(super) fn logs(
    strips: &[Strip],
    doubts: &Doubts,
    marked: &mut Vec<Marked>,
    remarks: &mut Vec<Wording>,
) -> Result<Vec<Option<Vec<u64>>>, TableError> {
    let lists = strips.iter().filter(|strip| strip.is_list);
    let highest = lists.flat_map(Strip::numbers).map(Token::value).max();
    let are_all_short = strips
        .iter()
        .flat_map(Strip::numbers)
        .all(|it| it.text.len() <= 2);
    let has_ten = strips
        .iter()
        .flat_map(Strip::numbers)
        .any(|it| it.text.ends_with('0'));
    let has_own_lines = strips.iter().all(Strip::is_labelled)
        || strips
            .windows(2)
            .any(|it| it[0].clause.place != it[1].clause.place);
    let mut logs = Vec::new();
    for strip in strips {
        if !strip.cells.is_empty() && strip.cells.iter().all(|it| it.is_sign("?")) {
            logs.push(None);
            continue;
        }
        let mut terms = Vec::new();
        let marks = |cell: &Token| {
            let place = cell.place;
            strip
                .clause
                .marks
                .iter()
                .filter(move |mark| mark.0 == place)
        };
        let is_snapshot =
            |cell: &Token| marks(cell).any(|mark| matches!(mark.2, Mark::Snapshot(..)));
        // The cells that a snapshot covers may be left empty.
        let covered = strip
            .cells
            .iter()
            .position(Token::is_number)
            .filter(|&at| is_snapshot(&strip.cells[at]));
        for cell in &strip.cells[covered.unwrap_or(0)..] {
            if cell.is_sign("?") {
                let problem = wording!(
                    "“?” stands for a whole log that is unknown, and not for a single entry."
                );
                return Err(TableError::at(cell.place, problem));
            } else if !cell.is_number() {
                return Err(gap(cell.place));
            }
            // A lone number among lists of terms above 9 is one of these terms.
            let is_split =
                is_snapshot(cell) || marks(cell).any(|mark| mark.1 + 1 < cell.text.len());
            let mut is_one_term = !is_split
                && (strip.is_list
                    || highest.is_some_and(|it| it > 9 && cell.text.len() <= it.to_string().len())
                    || has_own_lines && has_ten && are_all_short);
            // Each number of `[112] [11]` is in doubt, because these may have been meant as two logs.
            let is_doubtful = if strip.is_list {
                cell.text.len() > 1 && strips.iter().all(|it| it.cells.len() < 2)
            } else {
                cell.text.len() == 2 && (is_one_term || highest.is_some())
            };
            if is_doubtful && !is_split {
                is_one_term = doubts.decide(Doubt::OneTerm, is_one_term);
                remarks.push(if is_one_term {
                    wording!(
                        "{number} was read as a single entry of that term.",
                        number = cell.text.as_str()
                    )
                } else {
                    read_as_two_entries(cell)
                });
            }
            marked.extend(marks(cell).map(|(place, digit, mark)| {
                (
                    logs.len(),
                    terms.len() + if is_one_term { 0 } else { *digit },
                    *place,
                    mark.clone(),
                )
            }));
            terms.extend(if is_one_term {
                vec![(cell.value(), cell.place)]
            } else {
                digits(cell)
            });
        }
        check_limits(&terms)?;
        logs.push(Some(
            terms.into_iter().map(|(term, _)| term).collect::<Vec<_>>(),
        ));
    }
    remarks.extend(remark_on_bare_lists(strips));
    Ok(logs)
}

fn remark_on_bare_lists(strips: &[Strip]) -> Option<Wording> {
    let is_bare = |strip: &&Strip| {
        strip.is_list
            && !strip
                .clause
                .body
                .iter()
                .any(|token| token.is_separator() || token.is_sign("["))
    };
    let mut numbers = strips.iter().filter(is_bare).flat_map(Strip::numbers);
    numbers.any(|number| number.text.len() > 1).then(|| {
        wording!("Each row was read as one log, and each number in it as the term of one entry.")
    })
}

fn check_limits(terms: &[(u64, Place)]) -> Result<(), TableError> {
    if let Some(&(term, place)) = terms
        .iter()
        .find(|(term, _)| !(1..=MAX_TERM).contains(term))
    {
        let problem = if term == 0 {
            wording!(
                "No entry has term 0. Write - for an empty log, and terms above 9 in brackets, as in [9,10]."
            )
        } else {
            term_out_of_range()
        };
        return Err(TableError::at(place, problem));
    }
    if let Some(&(_, place)) = terms.get(MAX_ENTRIES) {
        return Err(TableError::at(place, too_many_entries()));
    }
    Ok(())
}
