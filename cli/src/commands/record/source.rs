//! A Go file as lines and functions, which is enough to find the places for the recorder's calls.
//!
//! Files are kept as bytes, because students' comments are not always UTF-8.

/// The comment that ends each added line, so that the line can be removed whatever else has changed in the file.
const MARK: &str = "// added by glassraft record";

/// The lines of a file with their ends.
fn lines(file: &[u8]) -> impl Iterator<Item = &[u8]> {
    file.split_inclusive(|byte| *byte == b'\n')
}

fn is_marked(line: &[u8]) -> bool {
    line.trim_ascii_end().ends_with(MARK.as_bytes())
}

/// The file as it would be without the added lines.
pub(super) fn unmarked(file: &[u8]) -> Vec<u8> {
    let kept = lines(file).filter(|line| !is_marked(line));
    kept.flatten().copied().collect()
}

/// The added lines without their marks, and their numbers from 1.
pub(super) fn marked(file: &[u8]) -> impl Iterator<Item = (usize, String)> {
    let found = (1..).zip(lines(file)).filter(|(_, line)| is_marked(line));
    found.map(|(number, line)| {
        let text = String::from_utf8_lossy(line).replace(MARK, "");
        (number, text.trim().to_owned())
    })
}

/// A line without comments, and with spaces only between two words.
#[derive(Debug)]
pub(super) struct Line {
    index: usize,
    pub(super) code: String,
}

impl Line {
    /// Whether the line closes each bracket that it opens, so that a statement can follow it.
    pub(super) fn is_whole(&self) -> bool {
        self.code.matches(['(', '[', '{']).count() == self.code.matches([')', ']', '}']).count()
    }

    pub(super) fn before(&self, code: String) -> Addition {
        Addition {
            beside: self.index,
            is_after: false,
            is_deeper: false,
            code,
        }
    }

    pub(super) fn after(&self, code: String) -> Addition {
        Addition {
            is_after: true,
            is_deeper: self.code.ends_with('{'),
            ..self.before(code)
        }
    }
}

/// A line to be added.
#[derive(Debug)]
pub(super) struct Addition {
    /// The index of the line whose indentation and end it takes.
    beside: usize,
    is_after: bool,
    is_deeper: bool,
    code: String,
}

/// A function or method, up to the beginning of the next.
#[derive(Clone, Copy, Debug)]
pub(super) struct Function<'a> {
    pub(super) header: &'a Line,
    pub(super) body: &'a [Line],
}

impl<'a> Function<'a> {
    /// The name of the receiver, or else of the first parameter.
    pub(super) fn subject(self) -> Option<&'a str> {
        let (_, rest) = self.header.code.split_once('(')?;
        Some(first_name(rest)).filter(|name| !name.is_empty())
    }

    /// The names of the parameters, without the receiver.
    pub(super) fn parameters(self) -> Vec<&'a str> {
        let is_method = self.header.code.starts_with("func(");
        let mut lists = self.header.code.split('(').skip(1);
        let list = lists.nth(usize::from(is_method)).unwrap_or_default();
        list.split(',').map(first_name).collect()
    }

    /// A new first statement, unless the header shares its line with the body or takes several.
    pub(super) fn first(self, code: String) -> Option<Addition> {
        self.header
            .code
            .ends_with('{')
            .then(|| self.header.after(code))
    }

    pub(super) fn mentions(self, code: &str) -> bool {
        self.body.iter().any(|line| line.code.contains(code))
    }

    /// What `read` finds in a line, provided that it finds something in only one.
    pub(super) fn only<T>(self, read: impl Fn(&'a str) -> Option<T>) -> Option<(&'a Line, T)> {
        let whole = self.body.iter().filter(|line| line.is_whole());
        only(whole.filter_map(|line| Some((line, read(&line.code)?))))
    }
}

/// The item, if there is exactly one.
pub(super) fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

fn is_in_name(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// The identifier with which the code begins.
pub(super) fn first_name(code: &str) -> &str {
    code.split(|it| !is_in_name(it)).next().unwrap_or_default()
}

/// The code, if it is a single identifier.
pub(super) fn whole_name(code: &str) -> Option<&str> {
    if code.is_empty() || first_name(code) != code {
        return None;
    }
    Some(code)
}

/// A file without the lines that were added earlier.
#[derive(Debug)]
pub(super) struct Source {
    bytes: Vec<u8>,
    pub(super) lines: Vec<Line>,
}

impl Source {
    pub(super) fn new(file: &[u8]) -> Self {
        let bytes = unmarked(file);
        let mut open = None;
        let read = lines(&bytes).enumerate().map(|(index, line)| Line {
            index,
            code: code_of(&String::from_utf8_lossy(line), &mut open),
        });
        Self {
            lines: read.collect(),
            bytes,
        }
    }

    pub(super) fn functions(&self) -> impl Iterator<Item = Function<'_>> {
        // A function literal begins in the same way, but is indented.
        let indented: Vec<bool> = lines(&self.bytes)
            .map(|it| !indent(it).is_empty())
            .collect();
        let is_header =
            move |line: &Line| first_name(&line.code) == "func" && !indented[line.index];
        self.lines
            .chunk_by(move |_, next| !is_header(next))
            .filter_map(<[Line]>::split_first)
            .filter(|(header, _)| first_name(&header.code) == "func")
            .map(|(header, body)| Function { header, body })
    }

    /// The method whose header contains `part`, such as `*Service)dispatch(`.
    pub(super) fn method(&self, part: &str) -> Option<Function<'_>> {
        only(self.functions().filter(|it| it.header.code.contains(part)))
    }

    /// The file with these lines added.
    pub(super) fn with(&self, additions: &[Addition]) -> Vec<u8> {
        let mut file = Vec::new();
        for (index, line) in lines(&self.bytes).enumerate() {
            let end = if line.ends_with(b"\r\n") {
                "\r\n"
            } else {
                "\n"
            };
            let added = |is_after| {
                let here = additions
                    .iter()
                    .filter(move |it| it.beside == index && it.is_after == is_after);
                here.flat_map(|it| {
                    let deeper = if it.is_deeper { "\t" } else { "" };
                    let text = format!("{deeper}{} {MARK}{end}", it.code);
                    [indent(line), text.as_bytes()].concat()
                })
            };
            file.extend(added(false));
            file.extend(line);
            // Only a file that is cut off can end in such a line, and an addition would become part of it.
            if line.ends_with(b"\n") {
                file.extend(added(true));
            }
        }
        file
    }
}

fn indent(line: &[u8]) -> &[u8] {
    let blanks = line.iter().take_while(|byte| matches!(byte, b' ' | b'\t'));
    &line[..blanks.count()]
}

/// The code of a line. `open` is the text that will end the present comment or literal, which may span lines.
fn code_of(line: &str, open: &mut Option<&'static str>) -> String {
    let mut code = String::new();
    let mut rest = line;
    let mut has_gap = false;
    while let Some(character) = rest.chars().next() {
        let mut length = character.len_utf8();
        match (*open, character) {
            (Some("*/"), _) if rest.starts_with("*/") => (*open, length, has_gap) = (None, 2, true),
            (Some("`"), '`') => *open = None,
            (Some("*/" | "`"), _) => {}
            (Some(_), '\\') => length += rest[1..].chars().next().map_or(0, char::len_utf8),
            (Some(quote), _) => {
                code.push(character);
                *open = if !rest.starts_with(quote) && character != '\n' {
                    Some(quote)
                } else {
                    None
                };
            }
            (None, '/') if rest.starts_with("//") => break,
            (None, '/') if rest.starts_with("/*") => (*open, length) = (Some("*/"), 2),
            (None, '`') => *open = Some("`"),
            (None, _) if character.is_whitespace() || character == '\u{feff}' => has_gap = true,
            (None, _) => {
                if has_gap && is_in_name(character) && code.ends_with(is_in_name) {
                    code.push(' ');
                }
                code.push(character);
                has_gap = false;
                *open = ["\"", "'"].into_iter().find(|it| rest.starts_with(it));
            }
        }
        rest = &rest[length..];
    }
    code
}
