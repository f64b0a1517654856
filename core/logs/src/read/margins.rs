//! Finds the text around a row: what a logger puts before it, and a remark after it.

use std::ops::Range;

use super::clauses::{Clause, clauses, is_cell};
use super::tokens::{CAPTIONS, Kind, Token, is_plain_name};
use crate::error::Place;

/// The words that a program prints before the number of a node.
const NODE: &str =
    "server node peer replica raft rf me id nodeid serverid s n p follower leader candidate";

/// The names under which a program prints the log, and other numbers.
const LOG: &str = "log logs entries";
const OTHER: &str = "term currentterm commit commitindex index next nextindex match matchindex applied lastapplied votedfor \
    len length peers state id me node server peer";

/// The number of places in a line at which a log or a remark is tried.
const MAX_CUTS: usize = 8;

/// The only clause of a line, if that is a row with at most one label.
fn as_row(line: &[Token]) -> Option<Clause> {
    let [only] = <[Clause; 1]>::try_from(line.first().and_then(|_| clauses(line).ok())?).ok()?;
    (only.has_log() && only.names.len() <= 1).then_some(only)
}

/// Cuts each line that is no row as it stands down to its label and its log. Returns what was cut off.
pub(super) fn trim(lines: &mut [Vec<Token>]) -> Vec<Range<Place>> {
    let mut skipped = Vec::new();
    let is_alone = lines.len() == 1;
    for line in lines {
        let has_no_log = clauses(line).is_ok_and(|all| !all.iter().any(Clause::has_log));
        if has_no_log
            || line[0].is_word(CAPTIONS)
            || as_row(line).is_some_and(|row| !is_prefixed(line, &row))
        {
            continue;
        }
        let is_clear = |row: &Clause| !is_prefixed(line, row) && (!is_alone || row.has_colon);
        let whole = without_remark(line).filter(|kept| as_row(kept).as_ref().is_some_and(is_clear));
        let Some((kept, used)) = whole
            .map(|kept| (kept.to_vec(), [0..0, 0..kept.len()]))
            .or_else(|| without_prefix(line))
        else {
            continue;
        };
        let last = &line[line.len() - 1];
        let end = (last.place.0, last.place.1 + last.text.chars().count());
        let place = |at: usize| line.get(at).map_or(end, |token| token.place);
        for gap in [
            0..used[0].start,
            used[0].end..used[1].start,
            used[1].end..line.len(),
        ] {
            if line[gap.clone()]
                .iter()
                .any(|token| !token.is_sign(":=[](),") && !token.is_word("log"))
            {
                skipped.push(place(gap.start)..place(gap.end));
            }
        }
        *line = kept;
    }
    skipped
}

/// Whether a row has taken numbers before its list, such as those of a date, for terms.
fn is_prefixed(line: &[Token], row: &Clause) -> bool {
    let first = row
        .body
        .iter()
        .find(|token| token.is_number() || token.is_sign("["));
    log_start(line).zip(first).is_some_and(|(at, token)| {
        line[at].is_sign("[") && token.place < line[at].place && token.text.len() > 1
    })
}

/// The longest beginning of a line that is a row, if the rest is clearly a remark. In `1 1 x 2`, it is not.
fn without_remark(line: &[Token]) -> Option<&[Token]> {
    let mut cuts = Vec::new();
    let mut depth = 0_usize;
    for (at, token) in line.iter().enumerate().skip(1) {
        let last = &line[at - 1];
        let rest = &line[at..];
        let next = rest.get(1);
        let is_arrow = token.is_sign("←⇐%✓✗")
            || token.is_sign("<") && next.is_some_and(|sign| sign.is_sign("-="))
            || token.is_sign("-=→")
                && rest
                    .iter()
                    .find(|other| !other.is_sign("-=>→"))
                    .is_some_and(is_prose);
        let is_closed = line[..at].iter().any(|other| other.is_sign("]"))
            && (at..line.len()).all(|later| {
                list_end(line, later).is_none()
                    || token.is_sign("(")
                    || is_value_of(line, later, OTHER)
            });
        let after = if token.is_sign("(") {
            rest.iter()
                .position(|other| other.is_sign(")"))
                .unwrap_or(0)
        } else {
            0
        };
        let is_aside = (rest[..=after].iter().any(is_prose) || is_closed)
            && (token.is_sign("(") || token.kind == Kind::Word && last.kind != Kind::Word)
            && (is_closed || !rest[after..].iter().any(Token::is_number));
        let is_length = last.is_sign("]") && token.is_number() && next.is_some_and(is_prose);
        if depth == 0
            && (token.is_apart || last.is_separator())
            && !last.is_sign(";")
            && (is_arrow || is_aside || is_length)
        {
            cuts.push(at);
            if (is_arrow || is_length) && as_row(&line[..at]).is_some() || cuts.len() == MAX_CUTS {
                break;
            }
        }
        depth =
            (depth + usize::from(token.is_sign("(["))).saturating_sub(token.is_sign(")]").into());
    }
    // A dash in a logger's prefix is not an empty log with a remark.
    cuts.retain(|&at| {
        log_start(line).is_none_or(|start| {
            start < at || !line[start].is_sign("[") && label(&line[..start]).is_none()
        })
    });
    cuts.push(line.len());
    cuts.iter()
        .rev()
        .map(|&at| &line[..at])
        .find(|kept| as_row(kept).is_some())
}

fn is_prose(token: &Token) -> bool {
    token.kind == Kind::Word && token.text.chars().count() > 1 && !is_cell(token)
}

/// The end of the list of terms that begins with a token.
fn list_end(line: &[Token], at: usize) -> Option<usize> {
    let inside = line[at].is_sign("[").then(|| &line[at + 1..])?;
    let length = inside
        .iter()
        .position(|token| !token.is_number() && !token.is_sign(","))?;
    inside[length].is_sign("]").then_some(at + length + 2)
}

/// Whether a token is the value of a field with one of these names.
fn is_value_of(line: &[Token], at: usize, names: &str) -> bool {
    line[..at]
        .iter()
        .rfind(|token| !token.is_sign(":="))
        .is_some_and(|token| token.is_word(names))
}

/// Splits a line on which a program has printed a map of logs or a list of nodes, as in `{0: [1, 1], 1: [1]}`.
pub(super) fn rows_in(line: &[Token]) -> Vec<Vec<Token>> {
    let has_key = |at: &usize| {
        line[at - 1].is_sign(":=") && (is_value_of(line, *at, LOG) || is_plain_name(&line[at - 2]))
    };
    let ends = (2..line.len()).filter(has_key).filter_map(|at| {
        let end = list_end(line, at)?;
        let rest_of_node = if is_value_of(line, at, LOG) {
            line[end..].iter().position(|token| token.is_sign(")"))
        } else {
            None
        };
        Some(end + rest_of_node.map_or(0, |length| length + 1))
    });
    let mut cuts = Vec::from_iter([0].into_iter().chain(ends));
    cuts.truncate(cuts.len().max(2) - 1);
    cuts.push(line.len());
    let rows = cuts
        .windows(2)
        .filter_map(|pair| line.get(pair[0]..pair[1]));
    rows.filter(|row| !row.is_empty())
        .map(<[Token]>::to_vec)
        .collect()
}

/// Where the log of a printed line begins: after the word `log`, or else at the first list or colon after its label.
fn log_start(line: &[Token]) -> Option<usize> {
    let follows_colon = |at: usize| {
        line[at - 1].is_sign(":=")
            && line[at].is_apart
            && (line[at].is_number() || line[at].is_sign("-"))
    };
    let all = Vec::from_iter((1..line.len()).filter(|&at| {
        (list_end(line, at).is_some() || follows_colon(at)) && !is_value_of(line, at, OTHER)
    }));
    // In `[0] [1 1]` and `S1[2]: 1 1`, the first brackets hold a node or a term.
    let is_tag = |at: usize| {
        !line[at].is_apart && !line[at - 1].is_sign(":=[") && list_end(line, at) == Some(at + 3)
    };
    let is_labelled = |at: &&usize| !is_tag(**at) && label(&line[..**at]).is_some();
    let called = all.iter().find(|at| is_value_of(line, **at, LOG));
    called
        .or_else(|| all.iter().take(MAX_CUTS).find(is_labelled))
        .or(all.first())
        .copied()
}

/// The tokens of a prefix that name a node: `S1`, `server 0`, `id=2`, `[1]`, or a letter or digit just before the log.
fn label(prefix: &[Token]) -> Option<Range<usize>> {
    let is_short =
        |token: &Token| !matches!(token.kind, Kind::Sign(_)) && token.text.chars().count() == 1;
    let called = (0..prefix.len()).find_map(|at| {
        let stem = Token {
            text: prefix[at]
                .text
                .trim_end_matches(|sign: char| sign.is_ascii_digit())
                .to_owned(),
            ..prefix[at].clone()
        };
        match &prefix[at + 1..] {
            _ if !stem.is_word(NODE) => None,
            _ if stem.text != prefix[at].text => Some(at..at + 1),
            [id, ..] if is_short(id) => Some(at..at + 2),
            [sign, id, ..] if sign.is_sign("=:-[(") && is_short(id) => Some(at..at + 3),
            _ => None,
        }
    });
    let enclosed = prefix
        .windows(3)
        .position(|three| three[0].is_sign("[") && is_short(&three[1]) && three[2].is_sign("]"));
    let last = prefix
        .iter()
        .rposition(|token| !token.is_sign(":=") && !token.is_word(LOG));
    let single = enclosed.map(|at| at + 1).or(last.filter(|&at| {
        is_short(&prefix[at]) && (at == 0 || prefix[at].is_apart || prefix[at - 1].is_sign("[(,"))
    }));
    called.or(single.map(|at| at..at + 1))
}

/// The row in a line that a logger has printed, and the tokens of its label and of the rest.
fn without_prefix(line: &[Token]) -> Option<(Vec<Token>, [Range<usize>; 2])> {
    let start = log_start(line)?;
    let named = label(&line[..start]);
    if line[start - 1].is_sign("[") && line[start].is_sign("[") {
        // The line has the logs of all nodes.
        return if named.is_none() {
            Some((line[start - 1..].to_vec(), [0..0, start - 1..line.len()]))
        } else {
            None
        };
    }
    // A line without a label needs a time to count as printed.
    let has_time = line[..start]
        .windows(3)
        .any(|three| three[0].is_number() && three[1].is_sign(":") && three[2].is_number());
    if !has_time && named.is_none() {
        return None;
    }
    let span = named.unwrap_or(start..start);
    let words = line[span.clone()]
        .iter()
        .filter(|token| !matches!(token.kind, Kind::Sign(_)));
    let name = Token {
        kind: Kind::Word,
        text: Vec::from_iter(words.map(|token| &*token.text)).join(" "),
        ..line[span.start].clone()
    };
    let colon = Token {
        kind: Kind::Sign(':'),
        ..name.clone()
    };
    let head = if span.is_empty() {
        Vec::new()
    } else {
        vec![name, colon]
    };
    // Settings between the label and the log count if all of them are understood.
    [span.end, start].into_iter().find_map(|from| {
        let joined = [&head[..], &line[from..]].concat();
        let kept = without_remark(&joined)?;
        let first = as_row(kept)?
            .body
            .into_iter()
            .find(|token| token.is_number() || token.is_sign("[-"))?;
        (first.place == line[start].place).then(|| {
            (
                kept.to_vec(),
                [span.clone(), from..from + kept.len() - head.len()],
            )
        })
    })
}
