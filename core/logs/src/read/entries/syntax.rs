//! Recognises a single entry that has more than a term: a pair of numbers, a term with a command, or a printed record.

use std::ops::Range;

use crate::read::tokens::is_among;

/// The names of fields, without case and underscores.
const TERM: &str = "term t logterm entryterm termid termnum termnumber termreceived receivedterm commandterm epoch";
const INDEX: &str = "index i idx logindex entryindex commandindex";
const COMMAND: &str = "command cmd op operation data value";

/// Words that describe a node, and are no command.
const ROLES: &str = "leader leads follower candidate down crashed committed";

/// The deepest nesting of brackets within an entry.
const MAX_DEPTH: usize = 8;

/// How the parts of an entry are held together. All entries of a table have the same shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    /// This sign joins the parts, as in `2.3` or `1:add`.
    Joined(char),
    /// The parts stand in brackets, of which this is the opening one, as in `{1 100}` or `(1, 'x')`.
    Tuple(char),
    /// The entry is a record with named fields, which are then the term, the index and the command.
    Named,
}

pub(super) struct Entry {
    pub span: Range<usize>,
    pub shape: Shape,
    pub fields: Vec<String>,
}

/// The value of a field such as `2` or `T2`. Some programs give their placeholder the term -1.
pub(super) fn number(field: &str) -> Option<u64> {
    let digits = field.strip_prefix(['t', 'T', 'i']).unwrap_or(field);
    match digits.parse() {
        Ok(number) if !digits.starts_with('+') => Some(number),
        _ => (field == "-1").then_some(0),
    }
}

pub(super) fn closer(opener: char) -> Option<char> {
    "([{<".find(opener).and_then(|at| ")]}>".chars().nth(at))
}

/// The characters of a table in their plain forms.
#[derive(Clone, Copy)]
pub(super) struct Text<'a>(pub &'a [char]);

impl Text<'_> {
    /// The character at an offset. Beyond its ends, the text consists of line breaks.
    pub(super) fn at(self, offset: usize) -> char {
        self.0.get(offset).copied().unwrap_or('\n')
    }

    pub(super) fn skip(self, from: usize, test: &dyn Fn(char) -> bool) -> usize {
        (from..self.0.len())
            .find(|&at| !test(self.0[at]))
            .unwrap_or(self.0.len())
    }

    pub(super) fn after_spaces(self, from: usize) -> usize {
        self.skip(from, &|sign| sign == ' ')
    }

    /// The last character before an offset that is not a space.
    pub(super) fn before(self, offset: usize) -> char {
        self.0[..offset]
            .iter()
            .copied()
            .rfind(|sign| *sign != ' ')
            .unwrap_or('\n')
    }

    pub(super) fn string(self, span: Range<usize>) -> String {
        String::from_iter(&self.0[span])
    }

    /// The end of a name such as `Entry` or `&raft.LogEntry`, which may be missing.
    pub(super) fn after_name(self, from: usize) -> usize {
        if self.at(from).is_ascii_digit() {
            return from;
        }
        self.skip(from, &|sign| sign.is_alphanumeric() || "_.&".contains(sign))
    }

    /// The end of a string, of a part in brackets, or else of a single character.
    fn after_unit(self, from: usize, depth: usize) -> Option<usize> {
        let first = self.at(from);
        let mut at = from + 1;
        if "'\"".contains(first) {
            while ![first, '\n'].contains(&self.at(at)) {
                at += 1 + usize::from(self.at(at) == '\\');
            }
            // A quotation mark that is not closed on its line is an apostrophe, and counts as a single character.
            return Some(if self.at(at) == first {
                at + 1
            } else {
                from + 1
            });
        }
        // Within an entry, `<` is more likely part of an arrow.
        if first == '<' && depth != 0 {
            return Some(at);
        }
        let Some(last) = closer(first) else {
            return Some(at);
        };
        if depth >= MAX_DEPTH {
            return None;
        }
        while *self.0.get(at)? != last {
            at = self.after_unit(at, depth + 1)?;
        }
        Some(at + 1)
    }

    /// The offset of the first of some signs that is outside strings and brackets.
    fn until(self, mut at: usize, signs: &str) -> Option<usize> {
        while at < self.0.len() && !signs.contains(self.at(at)) {
            at = self.after_unit(at, 1)?;
        }
        Some(at)
    }

    fn parts(self, signs: &str) -> Option<Vec<String>> {
        let mut parts = Vec::new();
        let mut at = 0;
        while at < self.0.len() {
            let end = self.until(at, signs)?;
            parts.extend(
                Some(self.string(at..end).trim().to_owned()).filter(|part| !part.is_empty()),
            );
            at = end + 1;
        }
        Some(parts)
    }

    /// The entry that begins at an offset. In a list, more forms can be told from labels and settings.
    pub(super) fn entry(self, from: usize, is_listed: bool) -> Option<Entry> {
        let joined = self.joined(from, is_listed);
        joined
            .or_else(|| self.record(from, is_listed))
            .or_else(|| is_listed.then(|| self.command_first(from))?)
    }

    fn after_number(self, from: usize) -> Option<usize> {
        let end = self.skip(from, &char::is_alphanumeric);
        number(&self.string(from..end)).map(|_| end)
    }

    /// Reads an entry such as `2.3`, `3:2:add`, `2:add`, `2(x←1)` or `2 x←1`.
    fn joined(self, from: usize, is_listed: bool) -> Option<Entry> {
        let mut end = self.after_number(from)?;
        let mut fields = vec![self.string(from..end)];
        let mut joint = self.at(end);
        let next = self.after_spaces(end);
        let second = if is_listed && joint == ':' {
            self.after_spaces(end + 1)
        } else {
            end + 1
        };
        if ".-:/@=,".contains(joint)
            && let Some(after) = self.after_number(second)
        {
            fields.push(self.string(second..after));
            end = after;
            if self.at(end) == ':'
                && let Some(last) = self.after_command(end + 1, joint)
            {
                fields.push(self.string(end + 1..last));
                end = last;
            }
            // In `1,1,2` and `[1,1]`, the comma separates terms.
            if joint == ',' && !self.at(end).is_whitespace() && self.at(end) != ';' {
                return None;
            }
        } else {
            let start = if self.at(next) == '(' || joint == ' ' {
                next
            } else {
                second
            };
            if self.at(next) == '(' {
                joint = '(';
                end = self.after_unit(next, 1)?;
            } else {
                if !" -:/@".contains(joint) {
                    return None;
                }
                end = self.after_command(start, joint)?;
            }
            let command = self.string(start..end);
            // A mere word after a space is a setting or a remark, unless both fill a cell.
            let is_apart = joint == ' '
                && !is_listed
                && self.before(from) != '|'
                && !command.replace("<-", "←").contains(['←', '=']);
            // In `server 0 log=[…]`, the log is still to come.
            let has_log = command.contains('[')
                || command
                    .split(|sign: char| !sign.is_alphabetic())
                    .any(|word| is_among(word, "log logs entries"));
            if is_apart
                || is_among(command.trim_matches(['(', ')']), ROLES)
                || has_log && joint == ' '
                || start == next
                    && joint == '('
                    && self.at(next - 1) == ' '
                    && !self.at(next + 1).is_alphabetic()
            {
                return None;
            }
            fields.push(command.trim().to_owned());
        }
        let ends_sentence = self.at(end) == '.' && self.at(end + 1) == '\n';
        (ends_sentence || " \t\n,;|)]}\"'`*→".contains(self.at(end))).then_some(Entry {
            span: from..end,
            shape: Shape::Joined(joint),
            fields,
        })
    }

    /// A command ends at a space, unless commas, bars or a bracket show that it has several words.
    fn after_command(self, from: usize, joint: char) -> Option<usize> {
        if !self.at(from).is_alphabetic() && !"'\"<".contains(self.at(from)) {
            return None;
        }
        let stop = self.until(from, "\t\n,;|)]}")?;
        let mut earlier = self.0[..from].iter();
        let has_cells = !"\n;".contains(self.at(stop)) || earlier.any(|sign| ",|".contains(*sign));
        let mut end = from;
        loop {
            end = self.until(end, " \t\n,;|)]}")?;
            let next = self.after_spaces(end);
            let begins_entry = self
                .after_number(next)
                .is_some_and(|after| self.at(after) == joint && self.after_spaces(after) < stop);
            let is_remark = is_among(&self.string(next..self.after_name(next)), ROLES)
                || self.at(next) == '<' && self.at(self.after_spaces(next + 2)).is_alphabetic();
            if !has_cells
                || next >= stop
                || begins_entry
                || is_remark
                || "(#".contains(self.at(next))
            {
                return Some(end);
            }
            end = next;
        }
    }

    /// Reads an entry that begins with its command, such as `add:2` or `x=1@2`.
    fn command_first(self, from: usize) -> Option<Entry> {
        let joint = self
            .until(from, ":@ \t\n,;|)]}")
            .filter(|&at| ":@".contains(self.at(at)))?;
        let command = self.string(from..joint);
        let end = self.after_number(joint + 1)?;
        let is_command = self.at(from).is_alphabetic()
            && !is_among(
                &command,
                "term currentterm commit commitindex node server id",
            );
        is_command.then(|| Entry {
            span: from..end,
            shape: Shape::Joined(self.at(joint)),
            fields: vec![command, self.string(joint + 1..end)],
        })
    }

    /// Reads an entry in brackets, such as `{1 100}`, `(1, 'x')`, `{'term': 1}` or `Entry[term=1, command=x]`.
    fn record(self, from: usize, is_listed: bool) -> Option<Entry> {
        let name = self.string(from..self.after_name(from));
        let open = if is_listed {
            self.after_spaces(self.after_name(from))
        } else {
            self.after_name(from)
        };
        if is_among(&name, "snapshot snap") {
            return None;
        }
        closer(self.at(open))?;
        let end = self
            .after_unit(open, 0)
            .filter(|&last| is_listed || !self.0[open..last].contains(&'\n'))?;
        let inside = Self(&self.0[open + 1..end - 1]);
        let words = inside.parts(" \t\n,;:=")?;
        let value = |keys: &str| {
            let is_key = |word: &String| is_among(&word.replace(['_', '"', '\''], ""), keys);
            words
                .windows(2)
                .find(|pair| is_key(&pair[0]))
                .map(|pair| pair[1].trim_matches(['"', '\'']).to_owned())
        };
        // This is the state of a node, with its log inside.
        if value("log logs entries").is_some_and(|list| list.starts_with('[')) {
            return None;
        }
        let (shape, fields) = match value(TERM).filter(|term| number(term).is_some()) {
            Some(term) if inside.until(0, ":=")? < inside.0.len() || value("term").is_some() => {
                let index = value(INDEX).filter(|index| number(index).is_some());
                (
                    Shape::Named,
                    vec![
                        term,
                        index.unwrap_or_default(),
                        value(COMMAND).unwrap_or_default(),
                    ],
                )
            }
            _ if name.is_empty() || is_listed => {
                let by_commas = inside.parts(",;")?;
                let fields = if by_commas.len() > 1 {
                    by_commas
                } else {
                    inside.parts(" \t")?
                };
                (Shape::Tuple(self.at(open)), fields)
            }
            _ => return None,
        };
        // Go prints an empty command as nothing: `{0 }`.
        let has_parts =
            fields.len() > 1 || shape == Shape::Tuple('{') && is_listed && inside.0.contains(&' ');
        (has_parts && fields.iter().any(|field| number(field).is_some())).then_some(Entry {
            span: from..end,
            shape,
            fields,
        })
    }
}
