//! Decides which cells form a log: the table may stand on one line, in rows, or in columns.

use std::iter::once;

use glassraft_base::{Wording, wording};

use super::clauses::{Clause, not_understood};
use super::doubts::{Doubt, Doubts};
use super::tokens::{Kind, Token, counts_up};
use crate::error::TableError;

/// The cells of one log, with the clause that labels it.
#[derive(Clone, Debug)]
pub(super) struct Strip {
    pub clause: Clause,
    /// Numbers, `?`, `-`, and the separator after each empty cell.
    pub cells: Vec<Token>,
    /// Whether brackets or separators show that each number is one term.
    pub is_list: bool,
}

impl Strip {
    fn new(clause: &Clause, body: &[Token]) -> Self {
        let mut cells = Vec::new();
        let mut is_open = false;
        for (at, token) in body.iter().enumerate() {
            let next = body.get(at + 1);
            let is_before_number =
                next.is_some_and(|it| it.is_number() || at == 0 && it.is_sign("["));
            // As in `1-1-2`, `1.1.2`, `S1 - 1 1 2` and `- [1,1,2]`.
            let is_joint = token.is_sign("-.")
                && is_before_number
                && if at == 0 {
                    !clause.has_colon && next.is_some_and(|it| it.is_apart)
                } else {
                    let is_digit = |it: &Token| it.is_number() && it.text.len() == 1;
                    let is_between_terms =
                        token.is_sign(".") || is_digit(&body[at - 1]) && next.is_some_and(is_digit);
                    body[at - 1].is_number() && !token.is_apart && is_between_terms
                };
            if token.is_separator() {
                if is_open {
                    cells.push(token.clone());
                }
                is_open = true;
            } else if !is_joint && !token.is_sign("[]()") {
                cells.push(token.clone());
                is_open = false;
            }
        }
        let used = cells
            .iter()
            .rposition(|it| it.is_number() || it.is_sign("?"));
        cells.truncate(used.map_or(0, |last| last + 1));
        let is_list = cells.iter().filter(|it| it.is_number()).count() > 1
            || body.iter().any(|it| it.is_sign("["));
        Self {
            clause: clause.clone(),
            cells,
            is_list,
        }
    }

    /// A whole row, in which a tab or a comma at the very beginning ends an empty cell.
    fn of_row(clause: &Clause) -> Self {
        let mut strip = Self::new(clause, &clause.body);
        if !strip.is_labelled() && !strip.cells.is_empty() {
            let first = clause.body.first().filter(|it| it.is_sign("\t,;"));
            strip.cells.splice(..0, first.cloned());
        }
        strip
    }

    pub(super) fn numbers(&self) -> impl Iterator<Item = &Token> {
        self.cells.iter().filter(|it| it.is_number())
    }

    pub(super) fn is_labelled(&self) -> bool {
        !self.clause.names.is_empty() || !self.clause.facts.is_empty()
    }
}

/// The innermost lists in brackets, and each token outside of them, as the parts of a line.
fn bracketed(body: &[Token]) -> Vec<&[Token]> {
    let mut parts = Vec::new();
    let mut rest = body;
    while let Some(first) = rest.first() {
        let next = rest[1..].iter().position(|it| it.is_sign("[]()"));
        let closing = next.filter(|&at| first.is_sign("[(") && rest[at + 1].is_sign("])"));
        let (part, later) = rest.split_at(closing.map_or(1, |at| at + 2));
        if closing.is_some() || first.is_number() || first.is_sign("-?_") {
            parts.push(part);
        }
        rest = later;
    }
    parts
}

/// A line with `-` in each empty cell between two others, as in `112,,1`. Repeated tabs and `||` are one separator.
fn with_empty_cells(body: &[Token]) -> Vec<Token> {
    let is_filled = |it: &Token| !it.is_separator();
    let mut cells = Vec::new();
    for (at, token) in body.iter().enumerate() {
        let is_repeated = cells
            .last()
            .is_some_and(|last: &Token| last.kind == token.kind)
            && (token.is_sign(",;") || token.is_sign("|/") && token.is_apart);
        if is_repeated && cells.iter().any(is_filled) && body[at..].iter().any(is_filled) {
            cells.push(Token {
                kind: Kind::Sign('-'),
                ..token.clone()
            });
        }
        cells.push(token.clone());
    }
    cells
}

/// Whether single spaces separate the terms on a line, and commas or tabs the logs, as in `1 1 2, 1 1, 1`.
fn has_spaced_lists(body: &[Token]) -> bool {
    let numbers = || body.iter().filter(|it| it.is_number());
    let are_terms =
        numbers().all(|it| it.text.len() == 1) || numbers().any(|it| it.text.ends_with('0'));
    let mut spaced = body
        .windows(2)
        .filter(|it| it[0].is_number() && it[1].is_number())
        .peekable();
    are_terms
        && spaced.peek().is_some()
        && spaced.all(|it| it[1].place.1 == it[0].place.1 + it[0].text.len() + 1)
        && body
            .windows(2)
            .all(|it| !it[0].is_sign(",") || it[1].is_apart)
}

/// The logs of a table that is written on one line.
pub(super) fn of_line(clause: &Clause, doubts: &Doubts, remarks: &mut Vec<Wording>) -> Vec<Strip> {
    let body = &with_empty_cells(&clause.body)[..];
    let strips = |parts: Vec<&[Token]>| {
        let shown = parts
            .into_iter()
            .filter(|part| part.iter().any(|it| it.is_number() || it.is_sign("-?_[(")));
        shown
            .map(|part| Strip::new(clause, part))
            .collect::<Vec<_>>()
    };
    let count = |part: &[Token]| part.iter().filter(|it| it.is_number()).count();
    let numbers = || body.iter().filter(|it| it.is_number());
    let are_digits = numbers().all(|it| it.text.len() == 1);
    if body.iter().any(|it| it.is_sign("[(")) {
        let parts = bracketed(body);
        if parts.iter().any(|part| part[0].is_number()) {
            remarks.push(read_as_logs(parts.len()));
        } else if !are_digits && parts.len() == 1 && count(body) > 1 {
            if !doubts.decide(Doubt::OneLog, true) {
                return strips(numbers().map(std::slice::from_ref).collect());
            }
            remarks.push(read_as_one_log());
        }
        return strips(parts);
    }
    // `1 1 2 / 1 1 / 1`
    for signs in once(";|/").chain(has_spaced_lists(body).then_some(",\t")) {
        let divided: Vec<_> = body.split(|it| it.is_sign(signs)).collect();
        if divided.iter().filter(|part| !part.is_empty()).count() > 1
            && divided.iter().any(|part| count(part) > 1)
        {
            return strips(divided);
        }
    }
    // `1,1,2 1,1 1`
    let words: Vec<_> = body
        .chunk_by(|_, next| !next.is_apart && !next.is_sign("\t"))
        .collect();
    if words.len() > 1 && words.iter().any(|word| count(word) > 1) {
        // In `1 1 2,1 1,1`, it is the commas that separate the logs, because the terms would otherwise fall.
        let rises = |part: &&[Token]| {
            let terms = part.iter().filter(|it| it.is_number());
            terms.map(Token::value).is_sorted()
        };
        let between_commas: Vec<_> = body.split(|it| it.is_sign(",")).collect();
        let is_ambiguous =
            are_digits && between_commas.len() > 1 && between_commas.iter().all(rises);
        let logs = strips(
            if is_ambiguous && doubts.decide(Doubt::Commas, !words.iter().all(rises)) {
                between_commas
            } else {
                words
            },
        );
        remarks.extend(is_ambiguous.then(|| read_as_logs(logs.len())));
        return logs;
    }
    let is_plain = count(body) > 1
        && !body
            .iter()
            .any(|it| it.is_sign("?") || it.is_sign("-") && it.is_apart);
    let may_be_terms = numbers().all(|it| it.text.len() <= 2 && it.value() > 0)
        && numbers().map(Token::value).is_sorted();
    let has_ten = may_be_terms && numbers().any(|it| it.text.ends_with('0'));
    let is_joined_by = |signs| body[1..body.len() - 1].iter().any(|it| it.is_sign(signs));
    let is_one_log = is_plain && (has_ten || are_digits && is_joined_by(",|.-"));
    let is_open = is_one_log || is_plain && may_be_terms && is_joined_by(",");
    if is_open && doubts.decide(Doubt::OneLog, is_one_log) {
        remarks.push(read_as_one_log());
        return vec![Strip::new(clause, body)];
    }
    // A sign that touches digits is a cell of their log, so `11_3` has a gap, and is not three logs.
    let is_cell = |pair: &[Token]| {
        !pair[1].is_apart
            && pair.iter().any(Token::is_number)
            && pair.iter().any(|it| it.is_sign("-_?"))
    };
    if body.windows(2).any(is_cell) {
        return strips(words);
    }
    if body.windows(3).any(|three| is_joined(three, ".&")) {
        remarks.push(read_as_logs(count(body)));
    }
    if is_plain && are_digits {
        remarks.push(wording!(
            "Each number was read as the log of a node. For a single log, leave out the spaces."
        ));
    }
    if is_plain && may_be_terms && body.iter().any(|it| it.is_sign(",")) {
        remarks.extend(
            numbers()
                .rfind(|it| it.text.len() == 2)
                .map(read_as_two_entries),
        );
    }
    strips(bracketed(body))
}

/// Whether three tokens are two numbers with one of these signs between them, and no space.
fn is_joined(three: &[Token], signs: &str) -> bool {
    three[0].is_number()
        && three[1].is_sign(signs)
        && three[2].is_number()
        && !three[1].is_apart
        && !three[2].is_apart
}

pub(super) fn looks_like_pairs() -> Wording {
    wording!(
        "These numbers look like pairs of index and term. Write pairs like “1:1 2:1 3:2”, with indexes that count up in steps of one, or write only the terms."
    )
}

/// Whether two kinds of gap alternate between the numbers, every second of which counts up, as in `1|1 1|2 2|3`.
fn alternates(body: &[Token]) -> bool {
    let cells: Vec<&[Token]> = body
        .split_inclusive(Token::is_number)
        .filter(|cell| cell[cell.len() - 1].is_number())
        .collect();
    let gap = |at: usize| (cells[at].len(), cells[at][0].is_apart, &cells[at][0].kind);
    let counts = |half: usize| {
        counts_up(&Vec::from_iter(
            cells
                .iter()
                .skip(half)
                .step_by(2)
                .map(|cell| cell[cell.len() - 1].value()),
        ))
    };
    cells.len() >= 4
        && cells.len().is_multiple_of(2)
        && gap(1) != gap(2)
        && (3..cells.len()).all(|at| gap(at) == gap(at - 2))
        && (counts(0) || counts(1))
}

/// Refuses a row such as `1.1 1.2 2`, and remarks on one such as `[1,1] 2`. Neither is clearly a list of terms.
fn check_uniformity(clause: &Clause, remarks: &mut Vec<Wording>) -> Result<(), TableError> {
    let body = &clause.body;
    let is_spaced = body.windows(2).any(|pair| {
        pair[1].is_number() && (pair[0].is_number() || pair[0].is_sign(",") && pair[1].is_apart)
    });
    if let Some(pair) = body
        .windows(3)
        .find(|three| is_spaced && is_joined(three, ".-/"))
    {
        return Err(TableError::at(pair[0].place, looks_like_pairs()));
    }
    remarks.extend(alternates(body).then(looks_like_pairs));
    let parts = bracketed(body);
    let is_list = |part: &&[Token]| part[1..].iter().any(Token::is_number);
    if clause.marks.is_empty()
        && parts.iter().any(is_list)
        && parts.iter().any(|part| part[0].is_number())
    {
        remarks.push(wording!("The numbers inside and outside the brackets of a row were all read as the terms of one log."));
    }
    Ok(())
}

fn read_as_one_log() -> Wording {
    wording!(
        "The line was read as the log of a single node. For several nodes, write each log in brackets, as in [9,10] [9]."
    )
}

fn read_as_logs(count: usize) -> Wording {
    wording!(
        "The text was read as the logs of {count} nodes. To be sure, write each log in brackets, as in [1,1,2] [1,1].",
        count = count
    )
}

pub(super) fn read_as_two_entries(number: &Token) -> Wording {
    wording!(
        "{number} was read as two entries. For a single entry, write [{number}].",
        number = number.text.as_str()
    )
}

/// Makes the first number of each row its label, if these numbers count up from 1.
pub(super) fn number_rows<'a>(rows: impl Iterator<Item = &'a mut Clause>) {
    let first = |row: &Clause| row.body.iter().position(|it| !it.is_separator());
    let rows: Vec<_> = rows.filter_map(|row| Some((first(row)?, row))).collect();
    let mut numbered = (1..).zip(&rows);
    if rows.len() > 1 && numbered.all(|(number, (at, row))| row.body[*at].value() == number) {
        for (at, row) in rows {
            let number = row.body.remove(at);
            row.body.drain(..at);
            match row.names.last_mut() {
                Some(name) => name.text = format!("{} {}", name.text, number.text),
                None => row.names.push(number),
            }
        }
    }
}

/// Makes a number in brackets before each log its label, as in `[1] 1 1 2`, if these numbers count up from 0 or 1.
pub(super) fn take_bracketed_labels(rows: &mut [Clause]) {
    let label = |row: &Clause| match &row.body[..] {
        [open, number, close, ..]
            if open.is_sign("[")
                && number.is_number()
                && close.is_sign("]")
                && row.names.is_empty() =>
        {
            Some(number.value())
        }
        _ => None,
    };
    // The first row may hold the indexes.
    let head = usize::from(rows.first().is_some_and(|row| label(row).is_none()));
    let logs = &mut rows[head..];
    let numbers: Vec<u64> = logs
        .iter()
        .map(label)
        .collect::<Option<_>>()
        .unwrap_or_default();
    // A list that follows a comma is the next log, as in `[1],[2]`.
    let has_log = |row: &Clause| {
        let rest = &row.body[3..];
        rest.iter().any(Token::is_number) && !follows_comma(&row.body)
    };
    if numbers.len() > 1 && numbers[0] <= 1 && counts_up(&numbers) && logs.iter().any(has_log) {
        for row in logs {
            row.names
                .extend(row.body.drain(..3).filter(Token::is_number));
            row.has_colon = true;
        }
    }
}

/// Makes a number before each list its label, as in `0 [1 1 2]`, if no two rows have the same.
pub(super) fn take_numbers_before_lists(rows: &mut [Clause]) {
    let mut seen = Vec::new();
    for row in &*rows {
        match &row.body[..] {
            [number, open, .., close]
                if row.names.is_empty()
                    && number.value() <= 9
                    && open.is_sign("[")
                    && close.is_sign("]")
                    && !seen.contains(&number.value()) =>
            {
                seen.push(number.value());
            }
            _ => return,
        }
    }
    if seen.len() > 1 {
        for row in rows.iter_mut() {
            row.names.push(row.body.remove(0));
            row.has_colon = true;
        }
    }
}

/// Whether one list in brackets follows another after a comma.
fn follows_comma(body: &[Token]) -> bool {
    body.windows(3)
        .any(|it| it[0].is_sign("])") && it[1].is_sign(",;") && it[2].is_sign("[("))
}

/// The logs of a table with a row for each node.
pub(super) fn of_rows(
    rows: &[Clause],
    remarks: &mut Vec<Wording>,
) -> Result<Vec<Strip>, TableError> {
    let mut strips = Vec::new();
    for clause in rows {
        let parts = bracketed(&clause.body);
        let lists: Vec<_> = parts
            .iter()
            .filter(|part| part.iter().filter(|it| it.is_number()).count() > 1)
            .collect();
        // Brackets around single terms may also be the boxes of one log, as in `[1][1][2]`.
        let are_logs = follows_comma(&clause.body)
            || (clause.body.windows(2)).any(|it| it[0].is_sign("[]") && it[0].kind == it[1].kind)
            || lists.len() > 1
            || !lists.is_empty() && parts.iter().all(|part| part[0].is_sign("[("));
        match lists[..] {
            _ if are_logs && clause.names.is_empty() && parts.len() > 1 => {
                strips.extend(parts.iter().map(|part| Strip::new(clause, part)));
            }
            [_, second, ..] => {
                let problem = wording!("A row holds one log, with only the term of each entry.");
                return Err(TableError::at(second[0].place, problem));
            }
            _ => {
                check_uniformity(clause, remarks)?;
                strips.push(Strip::of_row(clause));
            }
        }
    }
    if strips.len() > rows.len() {
        remarks.push(read_as_logs(strips.len()));
    }
    // Empty columns may precede the table, and tabs after a label only align it.
    let indent = |strip: &Strip| {
        strip
            .cells
            .iter()
            .take_while(|it| it.is_separator())
            .count()
    };
    let filled = strips.iter().filter(|strip| {
        !strip.cells.is_empty() && strip.is_labelled() == strips[strips.len() - 1].is_labelled()
    });
    let common = filled.map(indent).min().unwrap_or(0);
    let is_in_cells = rows.iter().any(|row| {
        row.body
            .windows(3)
            .any(|it| it[0].is_number() && it[1].is_separator() && it[2].is_number())
    });
    for (at, strip) in strips.iter_mut().enumerate() {
        let is_aligned = strip.clause.has_colon || !is_in_cells;
        let own = indent(strip);
        let numbers: Vec<u64> = strip.numbers().map(Token::value).collect();
        let is_head = at == 0 && !strip.is_labelled() && counts_up(&numbers);
        strip.cells.drain(
            ..if is_aligned || is_head {
                own
            } else {
                own.min(common)
            },
        );
    }
    Ok(strips)
}

/// Turns a table with a column for each node, whose head is `head`, into one with a row for each.
pub(super) fn transposed(head: &Clause, lines: &[Clause]) -> Result<Vec<Clause>, TableError> {
    let strips: Vec<Strip> = lines.iter().map(Strip::of_row).collect();
    let has_indexes = head.has_indexes
        || strips
            .iter()
            .any(|strip| strip.cells.len() > head.names.len());
    let labelled = |name: &Token| Clause {
        place: name.place,
        names: vec![name.clone()],
        marks: lines.iter().flat_map(|line| line.marks.clone()).collect(),
        has_colon: true,
        ..Clause::default()
    };
    let indexes = Clause {
        place: head.place,
        has_indexes: true,
        ..Clause::default()
    };
    let mut rows: Vec<Clause> = has_indexes.then_some(indexes).into_iter().collect();
    rows.extend(head.names.iter().map(labelled));
    for strip in strips {
        if let Some(extra) = strip.clause.names.first().or(strip.cells.get(rows.len())) {
            return Err(not_understood(extra));
        }
        for (column, row) in rows.iter_mut().enumerate() {
            let cell = strip.cells.get(column).filter(|it| !it.is_separator());
            row.body.push(cell.cloned().unwrap_or(Token {
                kind: Kind::Sign('_'),
                text: String::new(),
                place: strip.clause.place,
                is_apart: true,
            }));
        }
    }
    Ok(rows)
}
