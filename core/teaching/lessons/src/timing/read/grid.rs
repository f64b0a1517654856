//! Turns a pasted table of timeouts or delays into clauses.

use glassraft_base::{Wording, shorten, wording};

use super::numbers::{SECONDS, unclear_unit};
use super::tokens::{Token, keyword};
use super::words::{is_number, is_one_of, words};

const CORNERS: &str = "node nodes server servers process name id follower link links";

fn cells(line: &str, divider: char) -> Vec<&str> {
    let inner = line
        .trim_matches(' ')
        .strip_prefix('|')
        .map_or(line, |rest| rest.strip_suffix('|').unwrap_or(rest));
    let all = inner
        .split(divider)
        .map(|cell| cell.trim_matches([' ', '*', '"', '`']));
    all.filter(|cell| divider != ' ' || !cell.is_empty())
        .collect()
}

/// What the cells of a column are, in the word that a clause uses for it.
fn topic(heading: &str) -> Option<&'static str> {
    let has = |token| {
        words(heading)
            .into_iter()
            .any(|word| keyword(word) == Some(token))
    };
    let found = words(heading)
        .into_iter()
        .find_map(|word| match keyword(word) {
            Some(Token::Timeout) => Some("timeout"),
            Some(Token::Then) if !has(Token::Heartbeat) => Some("then"),
            Some(Token::Delay) if !has(Token::RoundTrip) => Some("delay"),
            Some(Token::RoundTrip) => Some("rtt"),
            Some(Token::Heartbeat) => Some("heartbeat"),
            _ if is_one_of(word, "term currentterm") && words(heading).len() == 1 => Some("term"),
            _ => is_one_of(word, "state status role").then_some("is"),
        });
    if heading.contains(|sign: char| sign.is_ascii_digit()) {
        return None;
    }
    found
}

/// The table with which some lines begin, with its headings in the first row, and the number of its lines.
fn grid<'a>(lines: &[&'a str]) -> Option<(Vec<Vec<&'a str>>, usize)> {
    let divider = "|\t;, ".chars().find(|sign| lines[0].contains(*sign))?;
    let head = cells(lines[0], divider);
    if head.len() < 2 || !head[0].is_empty() && !is_one_of(head[0], CORNERS) {
        return None;
    }
    let is_upright = head[1..].iter().any(|heading| topic(heading).is_some());
    let is_row = |row: &Vec<&str>| {
        row.len() == head.len()
            && topic(row[0]).is_some() != is_upright
            && !is_one_of(row[0], CORNERS)
    };
    let body = Vec::from_iter(
        lines[1..]
            .iter()
            .map(|line| cells(line, divider))
            .take_while(is_row),
    );
    // Ordinary clauses also have spaces between their words.
    let is_plain = if is_upright {
        head.len() == 2
    } else {
        head.len() > 2
            && head[1..]
                .iter()
                .all(|name| name.len() <= 2 && name.chars().all(char::is_alphanumeric))
    };
    if body.is_empty() || divider == ' ' && !is_plain {
        return None;
    }
    let rows = [vec![head], body].concat();
    let count = rows.len();
    let column = |at: usize| rows.iter().map(|row| row[at]).collect();
    Some((
        if is_upright {
            rows
        } else {
            (0..rows[0].len()).map(column).collect()
        },
        count,
    ))
}

fn clause(label: &str, heading: &str, cell: &str) -> Result<String, Wording> {
    let verb = topic(heading).ok_or_else(|| {
        wording!(
            "The column “{text}” cannot be read. The possible columns are {known}.",
            text = shorten(heading, 20),
            known = "Node, Timeout, Next timeout, State, Term; Link, Delay, RTT"
        )
    })?;
    if words(heading)
        .iter()
        .any(|word| is_one_of(word, "µs μs us ns microseconds min minutes"))
    {
        return Err(unclear_unit(heading));
    }
    let has_seconds = words(heading).iter().any(|word| is_one_of(word, SECONDS));
    let unit = if has_seconds && cell.ends_with(|sign: char| sign.is_ascii_digit()) {
        " s"
    } else {
        ""
    };
    let noun = if is_number(label) { "node " } else { "" };
    Ok(match cell {
        // A node without a number in its cell still belongs to the cluster. The question is refused later if that node needs a timeout.
        _ if cell.is_empty() || is_one_of(cell, "- – — up alive running follower") => {
            format!("{noun}{label} is listed")
        }
        _ if is_number(cell) => format!("{noun}{label} {verb} {cell}{unit}"),
        _ => format!("{noun}{label} is {cell}"),
    })
}

/// A line without its bullet. Before a number or a snapshot, a dash is an empty log instead.
fn without_bullet(line: &str) -> &str {
    let text = line.trim_start();
    let numbered = text
        .strip_prefix(|sign: char| sign.is_ascii_digit())
        .and_then(|rest| rest.strip_prefix(['.', ')']));
    // In `2. down`, the number may be that of a node.
    let item = text
        .strip_prefix(['-', '*', '•'])
        .or(numbered.filter(|rest| {
            !words(rest)
                .first()
                .is_some_and(|word| is_one_of(word, "down timeout leads leader"))
        }))
        .map(str::trim_start);
    item.filter(|rest| rest.starts_with(char::is_alphabetic) && !rest.starts_with("snap"))
        .unwrap_or(line)
}

/// The text with a clause for each cell of its tables.
pub(super) fn without_grids(text: &str) -> Result<String, Wording> {
    let is_border = |line: &str| {
        line.chars().all(|sign| "|-+=:` ".contains(sign))
            && (line.contains(['|', '`']) || line.contains("--"))
    };
    let lines = Vec::from_iter(text.lines().filter(|line| !is_border(line)));
    let mut plain = Vec::new();
    let mut at = 0;
    while at < lines.len() {
        let Some((rows, count)) = grid(&lines[at..]) else {
            plain.push(without_bullet(lines[at]).to_owned());
            at += 1;
            continue;
        };
        for row in rows[1..].iter().filter(|row| !row.concat().is_empty()) {
            for (heading, cell) in rows[0].iter().zip(row).skip(1) {
                // A spreadsheet may end every row with its divider.
                if !heading.is_empty() || !cell.is_empty() {
                    plain.push(clause(row[0], heading, cell)?);
                }
            }
        }
        at += count;
    }
    Ok(plain.join("\n"))
}
