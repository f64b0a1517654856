//! Matches the tokens that open and close loops, conditionals, groups and parentheses.
//!
//! The console refuses a block as a whole, so it must know where the block ends. Only the token that the innermost block
//! awaits can close it, and a block that is not understood therefore stays open, so that nothing after it runs.

/// The open blocks of a command.
#[derive(Debug, Default)]
pub(super) struct Blocks {
    /// What each open block awaits, the innermost last: a token, [`PATTERN`] or [`ELEMENT`].
    pub(super) awaited: Vec<&'static str>,
    /// Whether the next word is an argument, and so cannot be a keyword.
    pub(super) is_in_command: bool,
    /// Whether the outermost block reads as code, unlike the sentence "do not stop it".
    pub(super) is_code: bool,
    /// Whether the body of the outermost block begins with a known command or a line break.
    pub(super) has_plain_body: bool,
    /// Whether a real shell might end the script in this command.
    pub(super) may_exit: bool,
}

/// Placeholders for the patterns of a `case` and the elements of an array or a calculation, which are not keywords.
const PATTERN: &str = "a pattern";
const ELEMENT: &str = "an element";

impl Blocks {
    /// Reads the tokens of a line. `is_command` tells whether a text begins with a known command. Returns how many
    /// here-documents, whose tokens are empty, were really shifts within `((…))`.
    pub(super) fn read(&mut self, tokens: &[&str], is_command: &dyn Fn(&str) -> bool) -> usize {
        let mut shifts = 0;
        for at in 0..tokens.len() {
            let (before, rest) = tokens.split_at(at);
            shifts += usize::from(rest[0].is_empty() && self.awaited.last() == Some(&ELEMENT));
            let depth = self.awaited.len();
            self.is_in_command = !self.read_token(before, rest);
            let opens_body = matches!(rest[0], "do" | "then" | "in") && !self.is_in_command
                || matches!(rest[0], "{" | "(")
                    && depth == 0
                    && !before.last().is_some_and(|word| word.ends_with('$'));
            if opens_body && self.awaited.len() == 1 {
                let body = rest[1..rest.len().min(3)].join(" ");
                let has_head = depth == 1
                    || matches!(
                        before,
                        ["until" | "select" | "function", ..] | [.., "(", ")"]
                    );
                self.has_plain_body |= body.is_empty() || is_command(&body);
                self.is_code |= self.has_plain_body || has_head;
            }
        }
        shifts
    }

    /// Reads the first token of `rest`. Returns whether a command can begin after it.
    fn read_token(&mut self, before: &[&str], rest: &[&str]) -> bool {
        let previous = before.last().copied().unwrap_or_default();
        let innermost = self.awaited.last().copied().unwrap_or_default();
        match (innermost, rest[0]) {
            ("in", "in") => self.replace(Some(PATTERN)),
            (PATTERN, ")") => self.replace(Some("esac")),
            (PATTERN, "esac") if !matches!(previous, "|" | "(") => self.replace(None),
            (PATTERN, _) => {}
            ("esac", ";" | "&") if previous == ";" => self.replace(Some(PATTERN)),
            (")" | ELEMENT, ")") | ("`", "`") | ("]]", "]]") => {
                self.replace(None);
                return previous == "(" || self.awaited.last() == Some(&"do");
            }
            (_, "(")
                if previous.ends_with('=')
                    || innermost == ELEMENT
                    || (innermost, previous) == (")", "(") =>
            {
                self.awaited.push(ELEMENT);
            }
            // A parenthesis in the middle of a sentence opens nothing.
            ("", "(") if self.is_in_command && !previous.ends_with(['$', '<', '"']) => {
                return false;
            }
            (_, "(") => self.awaited.push(")"),
            (_, "`") => self.awaited.push("`"),
            (ELEMENT | "]]", _) | (_, ";" | "&" | "|" | ")") => {}
            (_, "{") if matches!(before, [.., "function" | "coproc", _]) => self.awaited.push("}"),
            _ => return !self.is_in_command && self.read_keyword(innermost, rest),
        }
        true
    }

    /// Reads the first word of a command. Returns whether it is a keyword after which another command can begin.
    fn read_keyword(&mut self, innermost: &str, rest: &[&str]) -> bool {
        match (innermost, rest) {
            (_, ["if", ..]) => self.awaited.push("then"),
            // `until` is also a command of the console, and `select` one of Redis, so their loops begin with `do`.
            (_, ["while", ..] | ["for", "(", ..] | ["for", _, "in" | ";", ..]) => {
                self.awaited.push("do");
            }
            ("then", ["then", ..]) => self.replace(Some("fi")),
            ("do", ["do", ..]) => self.replace(Some("done")),
            ("", ["then"]) => self.awaited.push("fi"),
            (_, ["do", ..]) => self.awaited.push("done"),
            (_, ["{", ..]) => self.awaited.push("}"),
            (_, ["[[", ..]) => self.awaited.push("]]"),
            (_, ["case", ..]) => self.awaited.push("in"),
            // The comma is that of pasted JSON, whose braces look like those of a group.
            (_, [word, ..]) if word.trim_end_matches(',') == innermost => self.replace(None),
            (
                _,
                [
                    "then" | "elif" | "else" | "until" | "time" | "coproc" | "!",
                    ..,
                ],
            ) => {}
            _ => {
                let exits = matches!(rest, ["exit" | "logout", ..] | ["exec", _, ..])
                    || rest[0] == "return" && !self.awaited.contains(&"}");
                self.may_exit |= exits && !self.awaited.contains(&")");
                return false;
            }
        }
        !matches!(rest[0], "for" | "case")
    }

    /// Lets the innermost block await something else, or closes it.
    fn replace(&mut self, next: Option<&'static str>) {
        self.awaited.pop();
        self.awaited.extend(next);
    }
}
