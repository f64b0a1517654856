//! Splits a text into lines of numbers, words and signs, and removes what only decorates a table.

use super::source::Source;
use crate::error::Place;

/// The words with which the caption of a table begins.
pub(super) const CAPTIONS: &str = "figure fig table question exercise example problem quiz";

/// Whether a word is in a list that is separated by spaces, whatever its case.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ')
        .any(|known| known.eq_ignore_ascii_case(word))
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Digits, which may stand for one term or for one term each.
    Number,
    Word,
    Sign(char),
}

#[derive(Clone, Debug)]
pub(super) struct Token {
    pub kind: Kind,
    pub text: String,
    pub place: Place,
    /// Whether a space precedes the token.
    pub is_apart: bool,
}

impl Token {
    pub(super) fn is_number(&self) -> bool {
        self.kind == Kind::Number
    }

    pub(super) fn is_sign(&self, signs: &str) -> bool {
        matches!(self.kind, Kind::Sign(sign) if signs.contains(sign))
    }

    /// Whether the token is `{`, which otherwise counts as `(`.
    pub(super) fn is_brace(&self) -> bool {
        self.text == "{"
    }

    pub(super) fn is_word(&self, words: &str) -> bool {
        self.kind == Kind::Word && is_among(&self.text, words)
    }

    /// Whether the token ends a cell of a spreadsheet, of Markdown or of a list.
    pub(super) fn is_separator(&self) -> bool {
        self.is_sign("\t,;|/&")
    }

    /// The token's number. One that is too large for its type is too large for every limit, too.
    pub(super) fn value(&self) -> u64 {
        self.text.parse().unwrap_or(u64::MAX)
    }
}

/// The plain character that a word processor or an Asian keyboard has replaced; `None` for one without meaning.
pub(super) fn plain(character: char) -> Option<char> {
    let shifted = |from: char, to: char| {
        char::from_u32(u32::from(character) - u32::from(from) + u32::from(to))
    };
    match character {
        '\u{feff}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{ad}' => None,
        '\t' => Some('\t'),
        '"' | '\'' | '`' | '*' | '$' | '\\' | '‘'..='„' | '•' => Some(' '),
        '！'..='～' => shifted('！', '!').and_then(plain),
        '₀'..='₉' => shifted('₀', '0'),
        '‐'..='―' | '−' | '∅' | 'Ø' | 'ø' | 'ε' | '─' | '━' | '═' => Some('-'),
        '│' | '┃' | '║' => Some('|'),
        '┌'..='╬' => Some('+'),
        '、' => Some(','),
        '·' | '。' | '…' => Some('.'),
        '{' => Some('('),
        '}' => Some(')'),
        '⟨' | '【' => Some('['),
        '⟩' | '】' => Some(']'),
        _ if character.is_whitespace() => Some(' '),
        _ => Some(character),
    }
}

fn split(line: &str, places: &[Place]) -> Vec<Token> {
    let mut tokens: Vec<Token> = Vec::new();
    let mut is_apart = true;
    for (written, &place) in line.chars().zip(places) {
        let Some(character) = plain(written) else {
            continue;
        };
        let kind = match character {
            ' ' => {
                is_apart = true;
                continue;
            }
            '0'..='9' => Kind::Number,
            _ if character.is_alphabetic() => Kind::Word,
            _ => Kind::Sign(character),
        };
        let open = if is_apart { None } else { tokens.last_mut() };
        match (open, kind) {
            // As in `commit_index` and `S_1`.
            (Some(last), Kind::Sign('_')) if last.kind == Kind::Word => {}
            (Some(last), Kind::Word | Kind::Number) if last.kind == Kind::Word => {
                last.text.push(character);
            }
            (Some(last), Kind::Number) if last.is_number() => last.text.push(character),
            (_, kind) => tokens.push(Token {
                kind,
                text: if matches!(written, '{' | '｛') {
                    '{'
                } else {
                    character
                }
                .to_string(),
                place,
                is_apart,
            }),
        }
        is_apart = false;
    }
    tokens
}

/// Whether a line is a border, such as the one below the head of a table in Markdown.
fn is_border(line: &[Token], before: &[Vec<Token>]) -> bool {
    let has = |signs| line.iter().any(|token| token.is_sign(signs));
    let is_long =
        (line.windows(2)).any(|it| it[0].is_sign("-=") && it[1].is_sign("-=") && !it[1].is_apart);
    // `| - | - |` is an empty log, but in the second line it is Markdown if it has no spaces or follows indexes.
    let is_tight = || line[1..].iter().all(|token| !token.is_apart);
    let ends_head =
        has("|") && matches!(before, [head] if is_tight() || has("-") && has_indexes(head));
    line.iter().all(|token| token.is_sign("-=+|:\t")) && (is_long || ends_head || has("+:"))
}

/// Whether a line ends within a list of terms in brackets, as JSON that is printed with a number on each line.
fn is_continued(line: &[Token], next: &[Token]) -> bool {
    let bracket = line.iter().rfind(|token| token.is_sign("[]"));
    bracket.is_some_and(|token| token.is_sign("["))
        && (line.last().is_some_and(|token| token.is_sign("[,")) && next[0].is_number()
            || next[0].is_sign("]"))
}

/// The bracket before a list of terms that does not end. Without it, each term would be read as a log.
pub(super) fn unclosed_bracket(line: &[Token]) -> Option<&Token> {
    let last = line.iter().rposition(|token| token.is_sign("[]"))?;
    let has_terms = line[last..].iter().any(Token::is_number);
    Some(&line[last]).filter(|bracket| bracket.is_sign("[") && has_terms)
}

/// A single list of strings, such as `["112","11",""]`, holds a log in each. Its brackets are blanked and its commas
/// become semicolons, so that every character keeps its place.
fn without_list_of_strings(text: &str) -> String {
    let is_quote = |it: char| matches!(it, '"' | '\'' | '‘'..='„');
    let [before, list, after] = text.split(['[', ']']).collect::<Vec<_>>()[..] else {
        return text.to_owned();
    };
    let parts: Vec<&str> = list.split(is_quote).collect();
    let is_between = |part: &&str| matches!(part.trim(), "" | ",");
    if parts.len() < 5 || !parts.iter().step_by(2).all(is_between) {
        return text.to_owned();
    }
    let plain = parts.iter().enumerate().map(|(at, part)| match *part {
        _ if at % 2 == 0 => part.replace(',', ";") + " ",
        "" => "-".to_owned(),
        _ => format!("{part} "),
    });
    format!("{before} {}{after}", plain.collect::<String>())
}

/// The lines that say something.
pub(super) fn lines(source: &Source) -> Vec<Vec<Token>> {
    let mut lines: Vec<Vec<Token>> = Vec::new();
    let mut later = &source.places[..];
    for written in without_list_of_strings(&String::from_iter(&source.chars)).split('\n') {
        let places = later;
        later = later.get(written.chars().count() + 1..).unwrap_or_default();
        let start = written.trim_start_matches(['\u{feff}', ' ', '\t']);
        let is_fence = (start.starts_with("```") || start.starts_with("~~~"))
            && !start.contains(|it: char| it.is_ascii_digit());
        let mut line = split(written.split("//").next().unwrap_or_default(), places);
        let quotes = line.iter().take_while(|token| token.is_sign(">")).count();
        line.drain(..quotes);
        if matches!(&line[..], [word, hash, next, ..]
            if word.kind == Kind::Word && hash.is_sign("#") && next.is_number() && !next.is_apart)
        {
            // As in `Server #1`.
            line.remove(1);
        }
        if let Some(hash) = line.iter().position(|token| token.is_sign("#")) {
            // In the corner of a table, `#` heads the indexes. Elsewhere it begins a comment.
            let is_corner = lines.is_empty()
                && line.iter().any(Token::is_number)
                && line[..hash].iter().all(Token::is_separator)
                && line.iter().all(|token| token.kind != Kind::Word);
            if is_corner {
                line[hash].kind = Kind::Word;
                "index".clone_into(&mut line[hash].text);
            } else {
                line.truncate(hash);
            }
        }
        if is_fence || line.is_empty() {
            continue;
        }
        if !line.iter().all(Token::is_separator) && is_border(&line, &lines) {
            match &mut lines[..] {
                // Markdown requires a head, so a table without one has an empty head.
                [head] if head.iter().all(Token::is_separator) => lines.clear(),
                [head] => mark_indexes(head),
                _ => {}
            }
            continue;
        }
        if matches!(&line[..], [only] if only.is_sign("_"))
            || matches!(&line[..], [open, close] if open.is_sign("(") && close.is_sign(")"))
        {
            line[0].kind = Kind::Sign('-');
        }
        match lines.last_mut() {
            Some(last) if is_continued(last, &line) => last.append(&mut line),
            _ => lines.push(line),
        }
    }
    lines.retain(|line| !matches!(&line[..], [only] if only.is_sign("[")));
    with_empty_rows(lines)
}

/// Whether the numbers in the head of a table in Markdown count up.
fn has_indexes(head: &[Token]) -> bool {
    let numbers: Vec<u64> = head
        .iter()
        .filter(|it| it.is_number())
        .map(Token::value)
        .collect();
    numbers == [1] || numbers.len() > 1 && counts_up(&numbers)
}

/// Marks the head of a table in Markdown as its indexes, if it has nothing else.
fn mark_indexes(head: &mut Vec<Token>) {
    if has_indexes(head) && head.iter().all(|it| it.is_number() || it.is_sign("|")) {
        head.push(Token {
            kind: Kind::Word,
            text: "index".to_owned(),
            ..head[0].clone()
        });
    }
}

pub(super) fn counts_up(numbers: &[u64]) -> bool {
    !numbers.is_empty()
        && numbers
            .windows(2)
            .all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

/// Among cells without labels, a row of empty cells is an empty log. Elsewhere it is only a blank line.
fn with_empty_rows(mut lines: Vec<Vec<Token>>) -> Vec<Vec<Token>> {
    let width = |line: &[Token]| line.iter().filter(|it| it.is_separator()).count();
    let has = |line: &[Token], kind| line.iter().any(|it| it.kind == kind);
    let last = lines
        .iter()
        .rfind(|line| has(line, Kind::Number) && width(line) > 0);
    let usual = last
        .filter(|line| !has(line, Kind::Word))
        .map(|line| width(line));
    lines.retain(|line| width(line) < line.len() || Some(line.len()) == usual);
    for line in lines.iter_mut().filter(|line| width(line) == line.len()) {
        line.push(Token {
            kind: Kind::Sign('-'),
            ..line[0].clone()
        });
    }
    lines
}

/// Whether a name can only be a node's, such as `S1`, `b` or `Server 2`.
pub(super) fn is_plain_name(name: &Token) -> bool {
    name.text.chars().count() == 1
        || name
            .text
            .contains(|it: char| it == ' ' || it.is_ascii_digit())
}
