//! Whether a command continues on the next line. Each line is scanned once, however long the command grows.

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
    pub(super) ends_with_backslash: bool,
    /// Whether the last thing read is `|`, `||` or `&&`.
    pub(super) ends_with_operator: bool,
}

/// Whether a line is `NAME()` or `function NAME`, so that the body begins on the next.
pub(super) fn is_function_head(line: &str) -> bool {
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

impl Continuation {
    pub(super) fn is_unclosed(&self) -> bool {
        !self.open.is_empty()
    }

    pub(super) fn is_in_block(&self) -> bool {
        self.open.contains(&Bracket::Block)
    }

    pub(super) fn read(&mut self, line: &str) {
        let mut is_command_start = !std::mem::take(&mut self.ends_with_backslash);
        let (mut rest, mut previous) = (line.chars(), ' ');
        let is_function = line.trim_start().starts_with("function ");
        if line.trim_start().starts_with("```") && self.open.is_empty() {
            // This is a fence of Markdown, and no substitution.
            return;
        }
        if self.open.is_empty() && is_function_head(line) {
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
                (Some(Bracket::Parenthesis), '(') => self.open.push(Bracket::Parenthesis),
                (Some(Bracket::Parenthesis), ')') => self.close(),
                (None, '(') if is_command_start || matches!(previous, '=' | '<') => {
                    self.open.push(Bracket::Parenthesis);
                }
                _ if (is_command_start || is_function && character == '{')
                    && let Some(after) = self.read_keyword(text) =>
                {
                    (rest, previous, is_command_start) = (after.chars(), character, true);
                    self.ends_with_operator = false;
                    continue;
                }
                _ => {}
            }
            if !character.is_whitespace() {
                is_command_start = matches!(character, ';' | '&' | '|' | '(')
                    || character == ')' && self.open.len() == depth;
                self.ends_with_operator = character == '|' || (previous, character) == ('&', '&');
            }
            previous = character;
        }
    }

    /// Reads the first word of a command. Returns the text after it if another command begins there.
    fn read_keyword<'a>(&mut self, text: &'a str) -> Option<&'a str> {
        let word = text
            .split([' ', '\t', ';', '&', '|', '(', ')', '<', '>'])
            .next()?;
        let is_alone = text.trim_end() == word;
        match (word, self.open.last_mut()) {
            ("do" | "then", Some(last @ Bracket::Head)) => *last = Bracket::Block,
            ("{", Some(last @ Bracket::Head)) if is_alone => *last = Bracket::Block,
            ("if" | "while", _) => self.open.push(Bracket::Head),
            ("do" | "case" | "{", _) => self.open.push(Bracket::Block),
            ("then", None) if is_alone => self.open.push(Bracket::Block),
            ("done" | "fi" | "esac" | "}", Some(Bracket::Block)) => self.close(),
            ("then" | "else" | "elif" | "until" | "time" | "!", _) => {}
            _ => return None,
        }
        text.strip_prefix(word)
    }

    fn close(&mut self) {
        self.open.pop();
    }
}
