//! Tells the rows of a table from its headings and settings, and finds their labels.

use glassraft_base::{Wording, shorten, wording};

use super::clauses::{self, Clause, DOWN, Fact, is_cell, not_understood};
use super::columns::{Columns, check_numbers};
use super::layout::{self, Strip};
use super::settings::{key, number_in, stem};
use super::subjects;
use super::tokens::{self, CAPTIONS, Kind, Token, is_plain_name};
use crate::error::TableError;
use crate::table::{MAX_ROWS, node, too_many_rows};

/// Words that label a row or a column whose numbers are not terms.
const SUMMARIES: &str =
    "total totals subtotal sum count average mean length len size majority copies";

pub(super) fn rows_and_settings(
    lines: &[Vec<Token>],
    remarks: &mut Vec<Wording>,
) -> Result<(Vec<Clause>, Vec<Clause>), TableError> {
    let mut rows: Vec<Clause> = Vec::new();
    let mut settings = Vec::new();
    let mut columns = None;
    let mut has_node_column = false;
    let mut states: Option<Columns> = None;
    for (at, line) in lines.iter().enumerate() {
        if let Some(head) = states.as_ref().filter(|head| head.has_row(line)) {
            rows.push(head.row(line)?);
            continue;
        }
        if rows.is_empty()
            && at + 1 < lines.len()
            && let Some(head) = Columns::of(line)
        {
            states = Some(head?);
            continue;
        }
        let is_caption = line[0].is_word(CAPTIONS);
        let is_heading = rows.is_empty() && may_be_heading(line);
        let is_title = is_caption || is_heading && !line.iter().any(Token::is_separator);
        if let Some(summary) = line.iter().find(|it| it.is_word(SUMMARIES) && !is_title) {
            let problem = wording!(
                "A table holds only the terms of entries. Leave out “{text}” and its numbers.",
                text = summary.text.as_str()
            );
            return Err(TableError::at(summary.place, problem));
        }
        if rows.is_empty()
            && let Some(next) = lines.get(at + 1)
        {
            check_numbers(line, next)?;
        }
        if lines.len() > 1 && (is_caption || is_heading && at + 1 < lines.len()) {
            has_node_column = line
                .windows(2)
                .any(|it| it[0].is_word("server node peer replica id") && it[1].is_separator());
            remarks.push(wording!(
                "Line {line} was skipped as a heading.",
                line = line[0].place.0
            ));
            continue;
        }
        if let Some(bracket) = tokens::unclosed_bracket(line) {
            return Err(not_understood(bracket));
        }
        // A name without a log labels an empty one only among other labels. Elsewhere it is a slip, as in `11x`.
        let mut may_be_label = lines.len() > 1;
        let all = clauses::clauses(line)?;
        subjects::check(line, &all, &rows)?;
        for mut clause in all {
            check_entry_sentence(&clause, !rows.is_empty())?;
            let is_among_labels = std::mem::replace(&mut may_be_label, !clause.names.is_empty());
            let is_new = |name: &Token| {
                !rows
                    .iter()
                    .flat_map(|row| &row.names)
                    .any(|it| key(&it.text) == key(&name.text))
            };
            // `S3 (down):` among labelled rows has an empty log, but `n3: down` is a setting.
            let is_empty_row = clause.has_colon
                && matches!(&clause.names[..], [name] if is_new(name) && !name.text.starts_with('n'))
                && line.last().is_some_and(|it| it.is_sign(":"));
            if clause.has_log() || is_empty_row {
                rows.push(clause);
            } else if !clause.facts.is_empty() {
                settings.push(clause);
            } else if rows.is_empty()
                && clause.names.len() > 1
                && clause.names.iter().all(is_plain_name)
            {
                columns = Some(clause);
            } else if clause.names.len() == 1
                && (clause.has_colon
                    || is_among_labels
                        && (is_plain_name(&clause.names[0])
                            || line.last().is_some_and(Token::is_separator)))
            {
                clause.body.clear();
                rows.push(clause);
            } else {
                let odd = clause.names.iter().find(|name| !is_plain_name(name));
                return Err(not_understood(odd.unwrap_or(&clause.names[0])));
            }
        }
    }
    if let Some(name) = stray_letter(&rows).or_else(|| stray_word(&rows)) {
        return Err(not_understood(name));
    }
    subjects::check_between_rows(&settings, &rows)?;
    take_rows_without_logs(&mut settings, &mut rows, lines);
    take_numbers_as_labels(&mut rows, has_node_column);
    if let Some(head) = columns {
        remarks.push(wording!("Each column was read as the log of a node."));
        rows = layout::transposed(&head, &rows)?;
    }
    Ok((rows, settings))
}

fn may_be_heading(line: &[Token]) -> bool {
    let words = Vec::from_iter(line.iter().filter(|it| it.kind == Kind::Word));
    // `Alice: crashed` is a row, whereas `Network partitioned` is a title.
    let is_row = match words[..] {
        [only] => only.is_word(DOWN),
        [_, last] => last.is_word(DOWN) && line[1].place != last.place,
        _ => false,
    };
    !words.is_empty()
        && !is_row
        && !line.iter().any(|it| {
            it.is_number()
                || it.is_sign("-[")
                || line.len() == 1 && is_cell(it)
                || it.kind == Kind::Word && is_plain_name(it)
                || it.is_word("term commit commitindex currentterm committed leader")
        })
}

fn take_numbers_as_labels(rows: &mut [Clause], has_node_column: bool) {
    layout::take_bracketed_labels(rows);
    layout::take_numbers_before_lists(rows);
    if has_node_column {
        layout::number_rows(
            rows.iter_mut()
                .filter(|row| row.names.is_empty() && !row.has_indexes),
        );
    }
    // Only the other rows show whether `follower 1 1 2` begins with a term or with the number of the follower.
    let is_follower = |row: &&mut Clause| {
        !row.has_colon && matches!(&row.names[..], [name] if name.is_word("follower"))
    };
    layout::number_rows(rows.iter_mut().filter(is_follower));
}

/// Refuses a sentence such as `entry 2 is committed`, whose number would pass for a row.
fn check_entry_sentence(clause: &Clause, follows_rows: bool) -> Result<(), TableError> {
    let numbers = Vec::from_iter(clause.body.iter().filter(|token| token.is_number()));
    let is_about_entries =
        clause.has_indexes || clause.names.iter().any(|name| name.is_word("entries"));
    let problem = match numbers[..] {
        _ if !is_about_entries || clause.has_colon => return Ok(()),
        [.., last]
            if clause
                .facts
                .iter()
                .any(|fact| matches!(fact, Fact::Commit(None))) =>
        {
            wording!(
                "To say that entry {index} is committed, write “commit {index}”, or “n1 commit {index}” if only n1 knows it.",
                index = last.value()
            )
        }
        [_] if follows_rows && clause.names.is_empty() => wording!(
            "A setting about an entry must give its configuration, as in “entry 2 adds n4” or “entry 2 is n1 n2 n4”."
        ),
        _ => return Ok(()),
    };
    Err(TableError::at(clause.place, problem))
}

fn take_rows_without_logs(
    settings: &mut Vec<Clause>,
    rows: &mut Vec<Clause>,
    lines: &[Vec<Token>],
) {
    settings.retain(|setting| {
        let is_row = is_row_without_log(setting, rows, lines);
        if is_row {
            let at = rows.partition_point(|row| row.place < setting.place);
            rows.insert(at, setting.clone().with_unknown_log());
        }
        !is_row
    });
}

/// Whether a setting such as `S1: crashed` is written like the rows, and names a node that has none.
fn is_row_without_log(setting: &Clause, rows: &[Clause], lines: &[Vec<Token>]) -> bool {
    let [name] = &setting.names[..] else {
        return false;
    };
    let labels = || rows.iter().filter_map(|row| row.names.last());
    let form = |label: &Token| match number_in(&label.text) {
        Some(_) => (Some(stem(&label.text)), true),
        None => (None, is_plain_name(label)),
    };
    // In `leader: S1`, the colon belongs to the setting.
    let mut words = lines
        .iter()
        .flatten()
        .filter(|token| token.place >= setting.place && token.kind == Kind::Word);
    let is_subject = words.next().is_some_and(|first| first.place >= name.place);
    let is_like_row = setting.has_colon
        || setting.body.iter().any(|token| token.is_sign("|\t,("))
        || lines.len() > 1
            && is_plain_name(name)
            && rows.iter().all(|row| !row.has_colon)
            && rows.iter().any(|row| row.place > setting.place);
    is_subject
        && is_like_row
        && setting
            .facts
            .iter()
            .any(|fact| matches!(fact, Fact::Down | Fact::Leads))
        && labels().any(|label| form(label) == form(name))
        && (name.is_word("follower") || labels().all(|label| key(&label.text) != key(&name.text)))
}

/// A word with one number below labels such as `S1`. It is a setting that does not exist, such as `quorum: 2`.
fn stray_word(rows: &[Clause]) -> Option<&Token> {
    let is_plain = |row: &&Clause| row.names.last().is_some_and(is_plain_name);
    let logs = rows.iter().filter(|row| !row.names.is_empty());
    let count = logs.clone().take_while(is_plain).count();
    let mut odd = logs.skip(count).filter(|row| {
        count > 1
            && !is_plain(row)
            && row.body.iter().filter(|token| token.is_number()).count() == 1
    });
    odd.find_map(|row| row.names.last().filter(|name| !name.is_word("follower")))
}

/// A letter that would become a node, although it stands in the middle of a row, or alone among labels such as `S1`.
fn stray_letter(rows: &[Clause]) -> Option<&Token> {
    let letter = |row: &Clause| match row.names.last()?.text.as_bytes() {
        [only] => Some(*only),
        _ => None,
    };
    let has_lines = rows.first()?.place.0 != rows.last()?.place.0;
    let is_only_one = rows.iter().filter_map(letter).count() == 1;
    let stray = rows.windows(2).find(|pair| {
        let is_within_row = has_lines
            && pair[0].place.0 == pair[1].place.0
            && letter(&pair[0]).map(|before| before + 1) != letter(&pair[1]);
        let is_alone = is_only_one && !pair[1].has_log() && pair[0].names.iter().any(is_plain_name);
        letter(&pair[1]).is_some() && !pair[1].has_colon && (is_within_row || is_alone)
    });
    stray?[1].names.last()
}

/// The label of each row. Rows that are numbered from 1 are put in that order.
pub(super) fn labels(
    strips: &mut [Strip],
    remarks: &mut Vec<Wording>,
) -> Result<Vec<Option<String>>, TableError> {
    if let Some(extra) = strips.get(MAX_ROWS) {
        let place = extra
            .cells
            .first()
            .map_or(extra.clause.place, |cell| cell.place);
        return Err(TableError::at(place, too_many_rows()));
    }
    let has_bare_rows = strips.iter().any(|strip| !strip.is_labelled());
    let mut seen = Vec::new();
    for Strip { clause, .. } in strips.iter() {
        if clause.has_indexes && clause.names.is_empty() {
            return Err(TableError::at(
                clause.place,
                wording!("The row of indexes must be the first one."),
            ));
        }
        let Some(name) = clause.names.last().filter(|name| !name.is_word("follower")) else {
            continue;
        };
        // A misspelt setting, such as `comit 2`, must not become a node.
        if has_bare_rows
            || clause.names.len() > 1
                && !(clause.has_colon && is_plain_name(name)
                    || clause.names[0].is_word("server node"))
        {
            return Err(not_understood(name));
        }
        if seen.contains(&key(&name.text)) {
            let problem = wording!(
                "Two rows have the label {label}.",
                label = shorten(&name.text, 20)
            );
            return Err(TableError::at(name.place, problem));
        }
        seen.push(key(&name.text));
    }
    let label = |strip: &Strip| {
        strip
            .clause
            .names
            .last()
            .map(|name| shorten(&name.text, 40))
    };
    let number = |strip: &Strip| number_in(&label(strip)?);
    let is_numbered =
        (1..=strips.len()).all(|wanted| strips.iter().any(|strip| number(strip) == Some(wanted)));
    if is_numbered {
        strips.sort_by_key(number);
    } else if !seen.is_empty() {
        let pairs = strips
            .iter()
            .enumerate()
            .filter_map(|(row, strip)| Some(format!("{} = {}", label(strip)?, node(row))));
        remarks.push(wording!(
            "The nodes are numbered in the order of their rows: {names}.",
            names = pairs.collect::<Vec<_>>().join(", ")
        ));
    }
    Ok(strips.iter().map(label).collect())
}
