//! Whether a command continues on the next line. Each line is scanned once, however long the command grows.

use std::collections::VecDeque;

use super::lexer::HereDocument;

/// The maximum number of here-documents that one line is searched for. The shell refuses even a second one.
const MAX_DOCUMENTS: usize = 16;

/// Something that a later line must close.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bracket {
    Quote(char),
    Parenthesis,
    /// A loop, a conditional or a function. It is refused as a whole, so that its body does not run regardless.
    Block,
    /// The part of one before `do`, `then` or `{`. If these never follow, it was only a sentence.
    Head,
}

/// What the lines of a command leave open.
#[derive(Debug, Default)]
pub(super) struct Continuation {
    /// The innermost comes last.
    open: Vec<Bracket>,
    /// Whether the outermost block began as code does, unlike the sentence "do not stop it".
    pub(super) is_code: bool,
    /// Whether the present line has had the first word of a loop or a conditional.
    pub(super) has_head: bool,
    /// The here-documents that have not ended, in their order.
    documents: VecDeque<HereDocument>,
    /// Whether a backslash has put the word after `<<` on the next line.
    awaits_delimiter: bool,
    /// The number of open parentheses of `((…))`, in which `<<` is a shift.
    arithmetic: usize,
    /// Whether the last line was an outermost `{`, which may also begin JSON.
    pub(super) follows_brace: bool,
    ends_with_backslash: bool,
    /// Whether the last thing read is `||` or `&&`.
    ends_with_condition: bool,
    pub(super) ends_with_pipe: bool,
}

/// Whether a line is `NAME()` or `function NAME`, so that the body begins on the next.
fn is_function_head(line: &str) -> bool {
    let text = line.trim();
    let name = text
        .trim_start_matches("function ")
        .trim_end_matches("()")
        .trim_end();
    name != text
        && !name.is_empty()
        && name
            .chars()
            .all(|it| it.is_alphanumeric() || "_-".contains(it))
}

/// Whether a command has several lines because a block or a subshell in it never ends.
pub(super) fn lacks_end(command: &str) -> bool {
    let mut open = Continuation::default();
    command.trim_end().contains('\n')
        && command.lines().all(|line| {
            open.read(line, &|_| false);
            open.is_unclosed() || open.is_joined() || open.ends_with_pipe
        })
        && open.is_in_block()
}

pub(super) fn is_json_member(line: &str) -> bool {
    line.trim_start().starts_with('"') && line.contains(':')
}

/// Whether at most a comment is left of a line.
fn is_end(rest: &str) -> bool {
    matches!(rest.trim_start().chars().next(), None | Some('#'))
}

impl Continuation {
    pub(super) fn is_unclosed(&self) -> bool {
        !self.open.is_empty()
    }

    pub(super) fn is_in_block(&self) -> bool {
        self.open.contains(&Bracket::Block) || self.open.first() == Some(&Bracket::Parenthesis)
    }

    pub(super) fn is_in_quote(&self) -> bool {
        matches!(self.open.last(), Some(Bracket::Quote(_)))
    }

    /// Whether something other than quoted text is open, be it only the head of a block.
    pub(super) fn is_in_construct(&self) -> bool {
        self.open
            .first()
            .is_some_and(|it| !matches!(it, Bracket::Quote(_)))
    }

    /// Whether a here-document, a backslash, `&&` or `||` asks for the next line.
    pub(super) fn is_joined(&self) -> bool {
        !self.documents.is_empty() || self.ends_with_backslash || self.ends_with_condition
    }

    /// Whether the next line belongs to a here-document.
    pub(super) fn is_in_document(&self) -> bool {
        !self.documents.is_empty() && !self.ends_with_backslash && !self.is_in_quote()
    }

    /// Forgets the quotes and brackets that are open. A `<<` inside a bracket was a part of a sentence.
    pub(super) fn close_all(&mut self) {
        if self.is_in_construct() {
            self.documents.clear();
        }
        self.open.clear();
    }

    /// Reads a line. `is_command` tells whether a text begins with a known command.
    pub(super) fn read(&mut self, line: &str, is_command: &dyn Fn(&str) -> bool) {
        if self.is_in_document() {
            self.documents
                .pop_front_if(|document| document.is_ended_by(line));
        } else {
            self.read_code(line, is_command);
        }
    }

    fn read_code(&mut self, line: &str, is_command: &dyn Fn(&str) -> bool) {
        let mut documents = 0;
        if std::mem::take(&mut self.awaits_delimiter) {
            self.documents.extend(HereDocument::named_by(line));
        }
        self.is_code &= !(self.follows_brace && is_json_member(line));
        self.follows_brace = self.open.is_empty() && line.trim() == "{";
        self.has_head &= self.ends_with_backslash;
        let mut is_command_start = !std::mem::take(&mut self.ends_with_backslash);
        let (mut rest, mut previous) = (line.chars(), ' ');
        let is_function = matches!(line.split_whitespace().next(), Some("function" | "coproc"));
        if line.trim_start().starts_with("```") && self.open.is_empty() {
            // This is a fence of Markdown, and no substitution.
            return;
        }
        if self.open.is_empty() && is_function_head(line) {
            self.is_code = true;
            return self.open.push(Bracket::Head);
        }
        loop {
            let text = rest.as_str();
            let Some(character) = rest.next() else {
                return;
            };
            let depth = self.open.len();
            match (self.open.last().copied(), character) {
                (Some(Bracket::Quote(quote)), _) if quote == character => self.close(),
                (Some(Bracket::Quote('\'')), _) => {}
                (_, '\\') => self.ends_with_backslash = rest.next().is_none(),
                (_, '(') if previous == '$' => self.open.push(Bracket::Parenthesis),
                (Some(Bracket::Quote(_)), _) => {}
                (_, '#') if previous.is_whitespace() || matches!(previous, ';' | '&') => return,
                (_, '\'' | '"' | '`') => self.open.push(Bracket::Quote(character)),
                (_, '<')
                    if previous != '<'
                        && self.arithmetic == 0
                        && documents < MAX_DOCUMENTS
                        && let Some(after) = text.strip_prefix("<<") =>
                {
                    documents += 1;
                    self.awaits_delimiter = after.trim_start() == "\\";
                    self.documents.extend(HereDocument::named_by(after));
                }
                (Some(Bracket::Parenthesis), '(') => self.open.push(Bracket::Parenthesis),
                (Some(Bracket::Parenthesis), ')') => self.close(),
                (None, '(') if is_command_start || matches!(previous, '=' | '<') => {
                    self.is_code |= is_end(rest.as_str()) || is_command(rest.as_str());
                    self.open.push(Bracket::Parenthesis);
                }
                _ if (is_command_start || is_function && character == '{')
                    && let Some(after) = self.read_keyword(text, is_command) =>
                {
                    (rest, previous, is_command_start) = (after.chars(), character, true);
                    (self.ends_with_pipe, self.ends_with_condition) = (false, false);
                    continue;
                }
                _ => {}
            }
            if !character.is_whitespace() {
                is_command_start = matches!(character, ';' | '&' | '|' | '(')
                    || character == ')' && self.open.len() == depth;
                self.ends_with_pipe = character == '|';
                self.ends_with_condition = previous == character && matches!(character, '&' | '|');
                self.count_arithmetic(text);
            }
            previous = character;
        }
    }

    fn count_arithmetic(&mut self, text: &str) {
        if text.starts_with(')') {
            self.arithmetic = self.arithmetic.saturating_sub(1);
        } else if !self.is_in_quote()
            && text.starts_with(if self.arithmetic == 0 { "((" } else { "(" })
        {
            self.arithmetic += 1;
        }
    }

    /// Reads the first word of a command. Returns the text after it if another command begins there.
    fn read_keyword<'a>(
        &mut self,
        text: &'a str,
        is_command: &dyn Fn(&str) -> bool,
    ) -> Option<&'a str> {
        let word = text
            .split([' ', '\t', ';', '&', '|', '(', ')', '<', '>'])
            .next()?;
        let after = text.strip_prefix(word)?;
        let is_alone = is_end(after);
        let begins_with = |marks: &[char]| after.trim_start().starts_with(marks);
        let has_list = || after.split_whitespace().nth(1) == Some("in");
        let is_code = match (word, &self.open[..]) {
            ("do", [Bracket::Head]) => true,
            ("do" | "then", [] | [Bracket::Head]) => is_alone || self.has_head || is_command(after),
            ("if" | "while", []) => begins_with(&['[', '!']) || is_command(after),
            ("for", []) => begins_with(&['(']) || has_list(),
            ("case", []) => begins_with(&['$', '"']) || has_list(),
            ("{", []) => !begins_with(&['"']) && !after.ends_with(" }"),
            _ => false,
        };
        self.is_code |= is_code;
        self.has_head |= matches!(word, "for" | "select" | "while" | "until" | "if");
        match (word, self.open.last_mut()) {
            ("do" | "then", Some(last @ Bracket::Head)) => *last = Bracket::Block,
            ("{", Some(last @ Bracket::Head)) if is_alone => *last = Bracket::Block,
            ("if" | "while", _) => self.open.push(Bracket::Head),
            ("for", _) if is_code => self.open.push(Bracket::Head),
            ("do" | "case" | "{", _) => self.open.push(Bracket::Block),
            ("then", None) if is_alone => self.open.push(Bracket::Block),
            // The comma is that of pasted JSON, whose braces look like those of a group.
            ("done" | "fi" | "esac" | "}" | "},", Some(Bracket::Block)) => self.close(),
            ("then" | "else" | "elif" | "until" | "time" | "!", _) => {}
            _ => return None,
        }
        Some(after)
    }

    fn close(&mut self) {
        self.open.pop();
    }
}
