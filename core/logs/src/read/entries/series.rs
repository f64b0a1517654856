//! Finds the series of entries in a text, each of which is the log of a node.

use std::ops::Range;

use super::syntax::{Entry, Shape, Text, closer, number};
use crate::read::tokens::{CAPTIONS, is_among};

/// The words after which pairs and lists belong to a setting.
const SETTINGS: &str = "members membership voters config configuration conf cfg joint cold cnew snapshot snap compacted \
    match matchindex matchindexes next nextindex";

/// Entries of one shape that follow each other.
pub(super) struct Series {
    /// Where the series stands in the text, including the brackets of a list.
    pub span: Range<usize>,
    /// The entries; never empty.
    pub entries: Vec<Entry>,
    /// Whether brackets enclose all the entries.
    pub is_list: bool,
    /// Whether the list in brackets begins with `None` or `null`, so that its entries count from 1.
    pub has_placeholder: bool,
}

impl Series {
    pub(super) fn shape(&self) -> Shape {
        self.entries[0].shape
    }

    pub(super) fn has_only_numbers(&self) -> bool {
        self.entries
            .iter()
            .flat_map(|entry| &entry.fields)
            .all(|field| number(field).is_some())
    }

    /// Whether the series is more than a single pair, which could as well be a log of two terms or a setting.
    pub(super) fn is_telling(&self) -> bool {
        let first = &self.entries[0];
        self.entries.len() > 1
            || match first.shape {
                Shape::Named => self.is_list || !first.fields[2].is_empty(),
                Shape::Tuple(opener) => self.is_list || opener == '<',
                Shape::Joined(joint) => ":@".contains(joint),
            }
    }
}

/// The series that have the shape of the clearest one.
pub(super) fn find(text: Text<'_>) -> Vec<Series> {
    let mut all = Vec::new();
    let mut at = 0;
    let mut is_setting = false;
    while at < text.0.len() {
        let is_first = text.before(at) == '\n';
        let found = (!is_setting)
            .then(|| list(text, at).or_else(|| bare(text, at)))
            .flatten();
        if let Some(series) = found {
            at = series.span.end;
            all.extend((!is_prefix(text, &series)).then_some(series));
            continue;
        }
        let end = if text.at(at).is_ascii_digit() {
            text.skip(at, &|sign| sign.is_ascii_digit() || ".-:/,".contains(sign))
        } else {
            text.skip(at, &|sign| sign.is_alphanumeric() || sign == '_')
                .max(at + 1)
        };
        let word = text.string(at..end).replace('_', "");
        let is_comment =
            word == "#" && !text.at(end).is_ascii_digit() || word == "/" && text.at(end) == '/';
        let is_remark = word == "←" || word == "<" && text.at(end) == '-';
        let names_entry =
            is_among(&word, "entry index") && text.at(text.after_spaces(end)).is_ascii_digit();
        is_setting = names_entry
            || is_among(&word, SETTINGS)
            || is_setting && !is_among(&word, "; \n log logs entries");
        at = if is_comment || is_remark || is_first && is_among(&word, CAPTIONS) {
            text.skip(at, &|sign| sign != '\n')
        } else {
            end
        };
    }
    let clearest = all
        .iter()
        .max_by_key(|series| (series.is_telling(), series.entries.len(), series.is_list));
    let shape = clearest.map(Series::shape);
    all.retain(|series| Some(series.shape()) == shape);
    all
}

/// Whether a single pair stands before the label of a row, where it is a time or a place in the source: `[10:15] S1: 1 1`.
fn is_prefix(text: Text<'_>, series: &Series) -> bool {
    let rest = text.string(series.span.end..text.skip(series.span.end, &|sign| sign != '\n'));
    let has_row = rest
        .split_once(char::is_alphabetic)
        .is_some_and(|(_, later)| later.contains([':', '[']));
    let before = text.before(series.span.start);
    series.entries.len() == 1
        && matches!(series.shape(), Shape::Joined(_))
        && has_row
        && (before == '\n' || series.is_list && !":=[,]".contains(before))
}

/// The entries from an offset on, with spaces or one separator between them.
fn entries(text: Text<'_>, from: usize, is_listed: bool) -> Vec<Entry> {
    let is_blank = |sign: char| " \"'`*".contains(sign) || is_listed && sign.is_whitespace();
    let mut found = Vec::<Entry>::new();
    let mut at = from;
    while let Some(entry) = text
        .entry(at, is_listed)
        .filter(|next| found.first().is_none_or(|first| first.shape == next.shape))
    {
        let after = text.skip(entry.span.end, &is_blank);
        // Without a label, a semicolon and a space begin the next log of a line. A spreadsheet writes no space.
        let is_separator = ",|\t→".contains(text.at(after))
            || text.at(after) == ';'
                && (is_listed || text.at(after + 1) != ' ' || text.before(from) == ':');
        let is_arrow = text.at(after) == '-' && text.at(after + 1) == '>';
        at = text.skip(
            after + usize::from(is_separator) + 2 * usize::from(is_arrow),
            &is_blank,
        );
        found.push(entry);
    }
    found
}

fn list(text: Text<'_>, from: usize) -> Option<Series> {
    // Go's `%#v` begins with the type: `[]raft.Entry{…}`.
    let is_typed =
        text.at(from) == '[' && text.at(from + 1) == ']' && text.at(from + 2).is_alphabetic();
    let open = if is_typed {
        text.after_name(from + 2)
    } else {
        from
    };
    let last = closer(text.at(open))?;
    let skip = |at| text.skip(at, &|sign| sign.is_whitespace() || ",\"'".contains(sign));
    let first = skip(open + 1);
    let word_end = text.skip(first, &|sign| sign.is_alphabetic() || "<>".contains(sign));
    let has_placeholder = is_among(&text.string(first..word_end), "none null nil <nil>")
        && ", ".contains(text.at(word_end));
    let found = entries(
        text,
        if has_placeholder {
            skip(word_end)
        } else {
            first
        },
        true,
    );
    let end = skip(found.last()?.span.end);
    // `{1 add}` and `(1:add)` are single entries.
    let is_entry = last != ']' && found.len() == 1 && matches!(found[0].shape, Shape::Joined(_));
    (text.at(end) == last && !is_entry).then(|| Series {
        span: from..end + 1,
        entries: found,
        is_list: true,
        has_placeholder,
    })
}

fn bare(text: Text<'_>, from: usize) -> Option<Series> {
    let found = entries(text, from, false);
    Some(Series {
        span: from..found.last()?.span.end,
        entries: found,
        is_list: false,
        has_placeholder: false,
    })
}
