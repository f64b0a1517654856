//! The patterns of `grep`, translated from POSIX's notations into that of the regex crates.

use std::ops::Range;

use glassraft_base::stdio::CommandOutput;
use regex_lite::{Regex, RegexBuilder, escape};

use crate::shell::error::not_simulated;

/// The size of the largest compiled pattern, in bytes. It limits the work for each character of the input.
const MAX_COMPILED_BYTES: usize = 64 * 1024;

/// By how many bytes a later alternative can lengthen a match.
const MAX_LENGTHENING: usize = 256;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Dialect {
    Basic,
    Extended,
    Fixed,
}

#[derive(Debug)]
pub(super) struct Pattern {
    regex: Regex,
    /// A copy of the pattern that matches only whole texts. POSIX chooses the longest alternative, whereas `regex` stops at the first.
    whole: Option<Regex>,
}

impl Pattern {
    /// Compiles a pattern that matches any of `patterns` between the assertions `before` and `after`.
    pub(super) fn new(
        patterns: &[&str],
        dialect: Dialect,
        ignores_case: bool,
        (before, after): (&str, &str),
    ) -> Result<Self, CommandOutput> {
        let translated = patterns
            .iter()
            .map(|it| translate(it, dialect, ignores_case));
        let any = translated.collect::<Result<Vec<_>, _>>()?.join("|");
        let compile = |text: String| {
            let built = RegexBuilder::new(&text)
                .case_insensitive(ignores_case)
                .size_limit(MAX_COMPILED_BYTES)
                .build();
            built.map_err(|error| invalid(&error.to_string()))
        };
        // `whole` is tried on parts of the line, at whose ends an anchor or a word boundary would wrongly match.
        let has_assertions = !before.is_empty()
            || [r"\A", r"\z", r"\b", r"\B"]
                .iter()
                .any(|it| any.contains(it));
        let whole = (any.contains('|') && !has_assertions).then(|| compile(format!("^(?:{any})$")));
        Ok(Self {
            regex: compile(format!("{before}(?:{any}){after}"))?,
            whole: whole.transpose()?,
        })
    }

    pub(super) fn is_in(&self, line: &str) -> bool {
        self.regex.is_match(line)
    }

    /// The first match from a place on.
    pub(super) fn find(&self, line: &str, from: usize) -> Option<Range<usize>> {
        let Range { start, end } = self.regex.find_at(line, from)?.range();
        let longer = self.whole.as_ref().and_then(|whole| {
            let mut ends = end + 1..=line.len().min(end + MAX_LENGTHENING);
            ends.rfind(|it| {
                line.get(start..*it)
                    .is_some_and(|part| whole.is_match(part))
            })
        });
        Some(start..longer.unwrap_or(end))
    }
}

fn invalid(why: &str) -> CommandOutput {
    CommandOutput::failure(format!("grep: {why}"), 2)
}

fn translate(pattern: &str, dialect: Dialect, ignores_case: bool) -> Result<String, CommandOutput> {
    let is_extended = dialect == Dialect::Extended;
    let mut regex = String::new();
    let mut rest = pattern.chars();
    // The operator before the next character, if any. A pattern begins like an alternative.
    let mut previous = Some('|');
    while let Some(first) = rest.next() {
        let is_escaped = first == '\\' && dialect != Dialect::Fixed;
        let character = if is_escaped {
            rest.next().ok_or_else(|| invalid("Trailing backslash"))?
        } else {
            first
        };
        let after = rest.as_str();
        let is_start = matches!(previous, Some('|' | '(' | '^'));
        let is_operator = match character {
            _ if dialect == Dialect::Fixed => false,
            '(' | ')' | '|' => is_escaped != is_extended,
            '+' | '?' => is_escaped != is_extended && (is_extended || !is_start),
            '{' => {
                is_escaped != is_extended
                    && !is_start
                    && after.starts_with(|c: char| c.is_ascii_digit() || c == ',')
            }
            'w' | 'W' | 's' | 'S' | 'b' | 'B' | '<' | '>' | '1'..='9' => is_escaped,
            _ if is_escaped => false,
            '*' => is_extended || !is_start,
            '^' => is_extended || matches!(previous, Some('|' | '(')),
            '$' => {
                is_extended
                    || after.is_empty()
                    || after.starts_with(r"\)")
                    || after.starts_with(r"\|")
            }
            _ => matches!(character, '.' | '['),
        };
        let operator = is_operator.then_some(character);
        match operator {
            None => regex += &literal(character, ignores_case),
            Some('1'..='9') => {
                return Err(not_simulated(
                    "grep",
                    "a back-reference",
                    "repeat the text in the pattern",
                ));
            }
            Some('*' | '+' | '?') if is_start => continue,
            // POSIX has no lazy repetition.
            Some('?') if matches!(previous, Some('*' | '+' | '?' | '{')) => regex += "{0,1}",
            Some('[') => rest = bracket(after, &mut regex)?.chars(),
            Some('{') => {
                let end = after.split_once(if is_extended { "}" } else { r"\}" });
                let (counts, later) = end.ok_or_else(|| invalid(r"Unmatched \{"))?;
                regex += &format!("{{0{counts}}}");
                rest = later.chars();
            }
            Some('(') => regex += "(?:",
            Some('^') => regex += r"\A",
            Some('$') => regex += r"\z",
            Some('<') => regex += r"\b{start}",
            Some('>') => regex += r"\b{end}",
            Some(class) if class.is_ascii_alphabetic() => regex.extend(['\\', class]),
            Some(other) => regex.push(other),
        }
        previous = operator;
    }
    Ok(regex)
}

/// The regular expression for one character. It spells out both cases where needed, because the library folds only ASCII letters.
fn literal(character: char, ignores_case: bool) -> String {
    let lower = character.to_lowercase();
    let upper = character.to_uppercase();
    if ignores_case && !character.is_ascii() && lower.len() == 1 && upper.len() == 1 {
        format!("[{character}{lower}{upper}]")
    } else {
        escape(&character.to_string())
    }
}

/// Translates what follows a `[`, where a backslash is an ordinary character. Returns what follows the `]`.
fn bracket<'a>(text: &'a str, regex: &mut String) -> Result<&'a str, CommandOutput> {
    let unmatched = || invalid("Unmatched [, [^, [:, [., or [=");
    let members = text.strip_prefix('^').unwrap_or(text);
    regex.push_str(if text.starts_with('^') { "[^" } else { "[" });
    let mut rest = members.chars();
    loop {
        let is_first = rest.as_str().len() == members.len();
        match rest.next().ok_or_else(unmatched)? {
            ']' if !is_first => {
                regex.push(']');
                return Ok(rest.as_str());
            }
            '[' if rest.as_str().starts_with(':') => {
                let (class, after) = rest.as_str().split_once(']').ok_or_else(unmatched)?;
                regex.extend(["[", class, "]"]);
                rest = after.chars();
            }
            '-' if !is_first && !rest.as_str().starts_with(']') => regex.push('-'),
            member => regex.push_str(&literal(member, false)),
        }
    }
}
