//! Splits a line into words and operators, by the rules of a POSIX shell.
//!
//! A word keeps its variables and substitutions, because their values are known only when its command starts. No parser
//! for real shells fits, because `|`, `<` and `>` are arguments to some commands of the lab.

use super::error::ShellError;
use super::variables::{is_assignment, name_len};

/// How many substitutions may lie inside each other.
const MAX_NESTING: usize = 8;

/// The operators that some commands of the lab take as arguments.
pub(super) const SYMBOLS: [char; 3] = ['|', '<', '>'];

const MODIFIER_NOTE: &str = "bash: forms such as ${NAME:-default} and $'…' are not simulated and remain text; write the value or $NAME instead";
const BRACES_NOTE: &str = "bash: braces such as {1..3} and {a,b} are not simulated and remain text; write each word, or quote the braces";
const BACKQUOTES_NOTE: &str =
    "bash: backquotes are not simulated and remain text; write the value or $(COMMAND) instead";

/// A word or an operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Token {
    /// The text without quotes.
    pub(crate) text: String,
    /// The character of an operator; `None` for a word.
    pub(super) operator: Option<char>,
    /// The place in the line, in characters from 1.
    pub(super) place: usize,
    /// Whether the token directly follows the one before, without a blank.
    pub(super) adjacent: bool,
    /// Whether the token is `NAME=VALUE`, with a name outside of quotes.
    pub(crate) is_assignment: bool,
}

impl Token {
    /// A word of a command that another command runs.
    pub(crate) fn word(text: &str) -> Self {
        Self {
            text: text.to_owned(),
            operator: None,
            place: 0,
            adjacent: false,
            is_assignment: false,
        }
    }
}

/// A token as it is written, and what it stands for.
#[derive(Clone, Debug)]
pub(super) struct Lexeme {
    pub(super) token: Token,
    /// The expansions, in the order of their places in the token's text.
    pub(super) expansions: Vec<Expansion>,
    /// The places in the text where quotes or escapes begin. They make a word even if they are empty.
    pub(super) quotes: Vec<usize>,
    /// Whether the token is the text of a here-document.
    pub(super) is_document: bool,
}

impl Lexeme {
    /// The text to compare with keywords and operators. A word with quotes is neither, so it yields `"`, which matches none.
    pub(super) fn bare(&self) -> &str {
        if self.quotes.is_empty() {
            &self.token.text
        } else {
            "\""
        }
    }

    fn note(&mut self, note: &'static str) {
        let end = self.token.text.len();
        self.expansions.push(Expansion {
            range: end..end,
            is_quoted: true,
            source: Source::Unsimulated(note),
        });
    }

    /// Adds text in which bash would run what is between backquotes.
    fn push_quoted(&mut self, text: &str) {
        self.token.text.push_str(text);
        if text.contains('`') {
            self.note(BACKQUOTES_NOTE);
        }
    }

    fn at(place: usize, adjacent: bool) -> Self {
        Self {
            token: Token {
                place,
                adjacent,
                ..Token::word("")
            },
            expansions: Vec::new(),
            quotes: Vec::new(),
            is_document: false,
        }
    }
}

/// A part of a word that begins with `$`.
#[derive(Clone, Debug)]
pub(super) struct Expansion {
    pub(super) range: std::ops::Range<usize>,
    pub(super) is_quoted: bool,
    pub(super) source: Source,
}

/// Where the value of an expansion comes from.
#[derive(Clone, Debug)]
pub(super) enum Source {
    Variable(String),
    /// `$?`.
    Status,
    /// `$(…)`.
    Commands(Vec<Lexeme>),
    /// `$((…))`.
    Arithmetic(String),
    /// A form that bash would expand but that remains text, and the note that says so.
    Unsimulated(&'static str),
}

/// `<<DELIMITER`, which makes the following lines the standard input of the command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct HereDocument {
    delimiter: String,
    /// Whether the delimiter has quotes, so that variables stay as they are.
    is_literal: bool,
    /// Whether leading tabs are removed (`<<-`).
    strip_tabs: bool,
}

impl HereDocument {
    pub(crate) fn is_ended_by(&self, line: &str) -> bool {
        self.strip(line) == self.delimiter
    }

    fn strip<'a>(&self, line: &'a str) -> &'a str {
        if self.strip_tabs {
            line.trim_start_matches('\t')
        } else {
            line
        }
    }

    /// The text before the delimiter, and the lines after it.
    fn read<'a>(&self, mut rest: &'a str) -> Result<(String, &'a str), ShellError> {
        let mut text = String::new();
        while let Some(line) = rest.lines().next() {
            rest = rest.split_once('\n').map_or("", |(_, after)| after);
            if self.is_ended_by(line) {
                return Ok((text, rest));
            }
            text.push_str(self.strip(line));
            text.push('\n');
        }
        Err(ShellError::UnterminatedDocument(self.delimiter.clone()))
    }
}

/// A command that is ready to start.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ParsedLine {
    pub(crate) tokens: Vec<Token>,
    /// The text of the here-document.
    pub(crate) input: Option<String>,
}

/// Splits a single command outside the shell, where nothing is expanded and a final `&` is ignored.
pub(crate) fn split(typed: &str) -> Result<ParsedLine, ShellError> {
    let mut line = ParsedLine::default();
    for lexeme in read(typed)? {
        let runs_commands = |it: &Expansion| {
            !it.is_quoted && matches!(it.source, Source::Commands(_) | Source::Arithmetic(_))
        };
        if let Some(found) = lexeme.expansions.iter().find(|it| runs_commands(it)) {
            let before = lexeme.token.text[..found.range.start].chars().count();
            return Err(ShellError::Operator('(', lexeme.token.place + before + 1));
        }
        if lexeme.is_document {
            line.input = Some(lexeme.token.text);
        } else {
            line.tokens.push(lexeme.token);
        }
    }
    if line.tokens.len() > 1 {
        line.tokens.pop_if(|last| last.operator == Some('&'));
    }
    let mut operators = line
        .tokens
        .iter()
        .filter_map(|token| Some((token.operator?, token.place)));
    match operators.find(|(operator, _)| !SYMBOLS.contains(operator)) {
        Some((operator, place)) => Err(ShellError::Operator(operator, place)),
        None => Ok(line),
    }
}

/// Reads a line, which may be followed by the lines of its here-document.
pub(super) fn read(typed: &str) -> Result<Vec<Lexeme>, ShellError> {
    let mut lexer = Lexer::new(typed);
    let mut lexemes = Vec::new();
    lexer.read_line(&mut lexemes)?;
    if lexer.read_document(&mut lexemes)? || lexer.rest.trim().is_empty() {
        Ok(lexemes)
    } else {
        Err(ShellError::SeveralLines)
    }
}

/// Reads any number of lines, as if `;` stood between them.
pub(super) fn read_lines(text: &str) -> Result<Vec<Lexeme>, ShellError> {
    let mut lexer = Lexer::new(text);
    let mut lexemes = Vec::new();
    while !lexer.rest.is_empty() {
        lexer.read_line(&mut lexemes)?;
        lexer.read_document(&mut lexemes)?;
        lexer.end_command(&mut lexemes);
    }
    Ok(lexemes)
}

/// One line of a command that may have more.
pub(super) struct Fragment {
    pub(super) lexemes: Vec<Lexeme>,
    pub(super) documents: Vec<HereDocument>,
    /// If the line ends within a word, the text that opens the same quotes again before the next line.
    pub(super) reopening: Option<String>,
}

/// Reads a line only to find where its command ends, so nothing is refused, and an unquoted `$(` is an ordinary parenthesis.
pub(super) fn read_fragment(line: &str) -> Fragment {
    let mut lexer = Lexer::new(line);
    let mut lexemes = Vec::new();
    lexer.is_fragment = true;
    let innermost = match lexer.read_line(&mut lexemes) {
        Err(ShellError::UnclosedQuote('\'')) => Some("'"),
        Err(ShellError::UnclosedQuote(quote)) if quote == '"' || lexer.nesting == 0 => Some("\""),
        Err(_) if line.trim_end_matches([' ', '\\']).ends_with("<<") => Some("<<"),
        Err(ShellError::UnclosedQuote(_) | ShellError::UnfinishedEscape) => Some(""),
        _ => None,
    };
    let outer = "\"".repeat(lexer.nesting.min(1)) + &"$(".repeat(lexer.nesting);
    Fragment {
        lexemes,
        documents: lexer.documents,
        reopening: innermost.map(|quote| outer + quote),
    }
}

/// Whether a line ends with `|`, `||` or `&&`.
fn awaits_command(lexemes: &[Lexeme]) -> bool {
    let mut operators = lexemes.iter().rev().map(|lexeme| lexeme.token.operator);
    let last = (operators.next().flatten(), operators.next().flatten());
    matches!(last, (Some('|'), _) | (Some('&'), Some('&')))
}

fn has_brace_expansion(word: &str) -> bool {
    let braced = word
        .split_once('{')
        .and_then(|(_, rest)| rest.rsplit_once('}'));
    braced.is_some_and(|(inner, _)| inner.contains(',') || inner.contains(".."))
}

fn is_operator(character: char) -> bool {
    matches!(character, '|' | '&' | ';' | '<' | '>' | '(' | ')' | '`')
}

/// Whether a character ends a word, or starts a quote or an escape in it.
fn is_special(character: char) -> bool {
    match character {
        // The most frequent characters first: lines may have megabytes.
        'a'..='z' | 'A'..='Z' | '0'..='9' | '/' | '-' => false,
        '\'' | '"' | '\\' | '$' => true,
        _ => is_operator(character) || character.is_whitespace(),
    }
}

#[derive(Debug, Default)]
struct Lexer<'a> {
    /// The text that is not read yet.
    rest: &'a str,
    /// How many characters were read.
    position: usize,
    /// How many substitutions are open.
    nesting: usize,
    /// The here-documents that follow the line.
    documents: Vec<HereDocument>,
    /// Whether the lexer reads for [`read_fragment`].
    is_fragment: bool,
}

impl<'a> Lexer<'a> {
    fn new(line: &'a str) -> Self {
        Self {
            rest: line,
            ..Self::default()
        }
    }

    fn peek(&self) -> Option<char> {
        self.rest.chars().next()
    }

    fn next(&mut self) -> Option<char> {
        let next = self.peek()?;
        self.rest = &self.rest[next.len_utf8()..];
        self.position += 1;
        Some(next)
    }

    fn take_until(&mut self, is_end: impl Fn(char) -> bool) -> &'a str {
        let end = self.rest.find(is_end).unwrap_or(self.rest.len());
        let (taken, rest) = self.rest.split_at(end);
        self.rest = rest;
        self.position += taken.chars().count();
        taken
    }

    /// Reads a text if it comes next.
    fn take(&mut self, text: &str) -> bool {
        let Some(rest) = self.rest.strip_prefix(text) else {
            return false;
        };
        self.rest = rest;
        self.position += text.chars().count();
        true
    }

    /// Reads up to the end of the line, or of the open substitution.
    fn read_line(&mut self, lexemes: &mut Vec<Lexeme>) -> Result<(), ShellError> {
        let mut adjacent = false;
        while let Some(character) = self.peek() {
            let mut lexeme = Lexeme::at(self.position + 1, adjacent);
            match character {
                '\n' if !awaits_command(lexemes) => {
                    self.next();
                    break;
                }
                '\n' if !self.documents.is_empty() && self.nesting == 0 => {
                    let what = "a command that continues after its here-document".to_owned();
                    return Err(ShellError::NotSimulated(
                        what,
                        "write all of it on the line with `<<'",
                    ));
                }
                ')' if self.nesting > 0 => break,
                '#' if !adjacent
                    || lexemes
                        .last()
                        .is_some_and(|it| matches!(it.token.operator, Some(';' | '&'))) =>
                {
                    self.take_until(|c| c == '\n');
                    continue;
                }
                _ if character.is_whitespace() => {
                    self.next();
                    adjacent = false;
                    continue;
                }
                // A backslash at the end continues the command on the next line.
                '\\' if self.take("\\\n") => continue,
                '<' if self.is_fragment && self.take("<<<") => {}
                '<' if self.take("<<") => {
                    self.read_delimiter(lexeme.token.place)?;
                    lexeme.is_document = true;
                }
                _ if is_operator(character) => {
                    lexeme.token.operator = self.next();
                    lexeme.token.text.push(character);
                }
                _ => {
                    lexeme.token.is_assignment = is_assignment(self.rest);
                    self.read_word(&mut lexeme)?;
                }
            }
            lexemes.push(lexeme);
            adjacent = true;
        }
        Ok(())
    }

    fn end_command(&self, lexemes: &mut Vec<Lexeme>) {
        if lexemes
            .last()
            .is_some_and(|last| last.token.operator.is_none())
        {
            let mut end = Lexeme::at(self.position, false);
            end.token.operator = Some(';');
            lexemes.push(end);
        }
    }

    fn read_delimiter(&mut self, place: usize) -> Result<(), ShellError> {
        if self.take("<") {
            let instead = "use a here-document, as in <<'EOF'";
            return Err(ShellError::NotSimulated("`<<<'".to_owned(), instead));
        }
        if self.nesting > 0 && !self.is_fragment {
            let what = "a here-document inside $(…)".to_owned();
            return Err(ShellError::NotSimulated(
                what,
                "run its command on a line of its own",
            ));
        }
        let strip_tabs = self.take("-");
        self.take_until(|c| !matches!(c, ' ' | '\t'));
        let is_literal = self.rest.starts_with(['\'', '"', '\\']);
        let mut word = Lexeme::at(place, false);
        self.read_word(&mut word)?;
        let delimiter = word.token.text;
        match (delimiter.is_empty(), self.is_fragment) {
            (true, true) => {}
            (true, false) => return Err(ShellError::NoDelimiter(place)),
            (false, false) if !self.documents.is_empty() => {
                return Err(ShellError::SecondDocument(place));
            }
            (false, _) => self.documents.push(HereDocument {
                delimiter,
                is_literal,
                strip_tabs,
            }),
        }
        Ok(())
    }

    /// Reads the here-document of the line. Returns whether it has one.
    fn read_document(&mut self, lexemes: &mut [Lexeme]) -> Result<bool, ShellError> {
        let Some(document) = self.documents.pop() else {
            return Ok(false);
        };
        let (text, rest) = document.read(self.rest)?;
        self.rest = rest;
        if let Some(lexeme) = lexemes.iter_mut().rfind(|it| it.is_document) {
            let mut lexer = Lexer::new(&text);
            while !lexer.rest.is_empty() {
                let plain = lexer.take_until(|c| matches!(c, '$' | '\\') && !document.is_literal);
                if document.is_literal {
                    lexeme.token.text.push_str(plain);
                } else {
                    lexeme.push_quoted(plain);
                }
                if lexer.take("\\$") {
                    lexeme.token.text.push('$');
                } else if lexer.take("$") {
                    lexer.read_expansion(lexeme, true)?;
                } else {
                    lexeme.token.text.extend(lexer.next());
                }
            }
        }
        Ok(true)
    }

    fn read_word(&mut self, word: &mut Lexeme) -> Result<(), ShellError> {
        let mut unquoted = self.take_until(is_special).to_owned();
        word.token.text.push_str(&unquoted);
        while let Some(character @ ('\'' | '"' | '\\' | '$')) = self.peek() {
            self.next();
            if character != '$' && (character != '\\' || self.peek() != Some('\n')) {
                word.quotes.push(word.token.text.len());
            }
            match character {
                '\'' => {
                    word.token.text.push_str(self.take_until(|c| c == '\''));
                    self.next().ok_or(ShellError::UnclosedQuote('\''))?;
                }
                '"' => self.read_double_quoted(word)?,
                '$' => self.read_expansion(word, false)?,
                _ => match self.next() {
                    Some('\n') => {}
                    Some(escaped) => word.token.text.push(escaped),
                    None => return Err(ShellError::UnfinishedEscape),
                },
            }
            let plain = self.take_until(is_special);
            word.token.text.push_str(plain);
            unquoted.push_str(plain);
        }
        if !word.token.is_assignment && has_brace_expansion(&unquoted) {
            word.note(BRACES_NOTE);
        }
        Ok(())
    }

    /// Reads what follows a `$`.
    fn read_expansion(&mut self, word: &mut Lexeme, is_quoted: bool) -> Result<(), ShellError> {
        let written = self.rest;
        let start = word.token.text.len();
        let found = if self.is_fragment && !is_quoted && self.nesting == 0 {
            None
        } else if self.take("((") {
            Some(self.read_arithmetic()?)
        } else if self.take("(") {
            Some(self.read_commands()?)
        } else if self.take("?") {
            Some(Source::Status)
        } else if !is_quoted && self.peek() == Some('\'') {
            Some(Source::Unsimulated(MODIFIER_NOTE))
        } else {
            self.read_variable()
        };
        word.token.text.push('$');
        word.token
            .text
            .push_str(&written[..written.len() - self.rest.len()]);
        let range = start..word.token.text.len();
        word.expansions.extend(found.map(|source| Expansion {
            range,
            is_quoted,
            source,
        }));
        Ok(())
    }

    fn read_variable(&mut self) -> Option<Source> {
        let has_braces = self.take("{");
        let name = &self.rest[..name_len(self.rest)];
        self.take(name);
        if has_braces && !self.take("}") {
            let is_modified = self.rest.starts_with([':', '#', '%', '/', '[', '^', ',']);
            return is_modified.then_some(Source::Unsimulated(MODIFIER_NOTE));
        }
        (!name.is_empty()).then(|| Source::Variable(name.to_owned()))
    }

    fn read_commands(&mut self) -> Result<Source, ShellError> {
        if self.nesting == MAX_NESTING {
            return Err(ShellError::TooMany("nested substitutions", MAX_NESTING));
        }
        self.nesting += 1;
        let mut lexemes = Vec::new();
        while !self.take(")") {
            self.peek().ok_or(ShellError::UnclosedQuote(')'))?;
            self.read_line(&mut lexemes)?;
            self.end_command(&mut lexemes);
        }
        self.nesting -= 1;
        Ok(Source::Commands(lexemes))
    }

    fn read_arithmetic(&mut self) -> Result<Source, ShellError> {
        let mut expression = String::new();
        let mut open = 0;
        while open > 0 || !self.take("))") {
            let character = self.next().ok_or(ShellError::UnclosedQuote(')'))?;
            open += i32::from(character == '(') - i32::from(character == ')');
            expression.push(character);
        }
        Ok(Source::Arithmetic(expression))
    }

    /// Reads the rest of a text in double quotes, where a backslash escapes only the characters that are special there.
    fn read_double_quoted(&mut self, word: &mut Lexeme) -> Result<(), ShellError> {
        const UNCLOSED: ShellError = ShellError::UnclosedQuote('"');
        loop {
            word.push_quoted(self.take_until(|c| matches!(c, '"' | '\\' | '$')));
            match self.next().ok_or(UNCLOSED)? {
                '"' => return Ok(()),
                '$' => self.read_expansion(word, true)?,
                _ => match self.next().ok_or(UNCLOSED)? {
                    '\n' => {}
                    escaped @ ('$' | '`' | '"' | '\\') => word.token.text.push(escaped),
                    other => word.token.text.extend(['\\', other]),
                },
            }
        }
    }
}
