//! Compares the names and numbers by which students are known.

use super::accents::{transliterated, without_accents};

/// The longest name or number of a student. A student cannot type more, and a longer one in a teacher's table is
/// shortened. Variants derive from this many characters of a name, so the number must not change.
pub const MAX_STUDENT_CHARS: usize = 200;

/// A word of this length may have a typing error and still be recognised.
const LONG_WORD_CHARS: usize = 5;

/// The lowest number that counts as a student number by itself. A smaller one may only count the responses to a form.
const LEAST_STUDENT_NUMBER: u64 = 1_000;

/// A name, number or address, without its case and punctuation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    words: Vec<String>,
}

impl Name {
    /// Reads a name as somebody has typed it.
    #[must_use]
    pub fn new(typed: &str) -> Self {
        let signs = typed
            .chars()
            .take(MAX_STUDENT_CHARS)
            .filter_map(|sign| match sign {
                // Combining accents would split a word.
                '\u{300}'..='\u{36f}' => None,
                // East Asian keyboards type these wide forms of ASCII.
                '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(sign) - 0xfee0),
                _ => Some(sign),
            });
        let small = signs.collect::<String>().to_lowercase();
        let pieces = small.split(|sign: char| !sign.is_alphanumeric());
        // A spreadsheet drops the leading zeros of a number.
        let words = pieces.filter(|word| !word.is_empty()).map(|word| {
            word.parse::<u64>()
                .map_or_else(|_| word.to_owned(), |number| number.to_string())
        });
        Self {
            words: words.collect(),
        }
    }

    /// The words in alphabetical order. Students' variants derive from this text, so it must not change.
    #[must_use]
    pub fn key(&self) -> String {
        let mut sorted = self.words.clone();
        sorted.sort();
        sorted.join(" ")
    }

    /// The words without spaces, beginning with each of them in turn. Chinese and Japanese names need no space, and Canvas
    /// makes `vandamjan` of Jan van Dam.
    fn joined(&self) -> impl Iterator<Item = String> {
        (0..self.words.len())
            .map(|first| self.words[first..].concat() + &self.words[..first].concat())
    }

    pub(crate) fn words(&self) -> &[String] {
        &self.words
    }

    /// Two names that are [equal](Self::equals) have one of these texts in common.
    pub(crate) fn forms(&self) -> Vec<String> {
        let reversed = self.words.iter().rev().map(String::as_str).collect();
        self.joined()
            .chain([reversed, self.key()])
            .filter(|form| !form.is_empty())
            .collect()
    }

    /// The name in the two ways in which accents are left out.
    pub(crate) fn in_ascii(&self) -> [Self; 2] {
        [without_accents, transliterated].map(|spell| Self {
            words: self.words.iter().map(|word| spell(word)).collect(),
        })
    }

    pub(crate) fn equals(&self, other: &Self) -> bool {
        let is_spelled = |name: &Self, whole: &Self| name.forms().contains(&whole.words.concat());
        !self.words.is_empty()
            && (self.key() == other.key() || is_spelled(self, other) || is_spelled(other, self))
    }

    /// Whether two names are equal apart from accents.
    pub(crate) fn is_spelled_like(&self, other: &Self) -> bool {
        self.in_ascii()
            .iter()
            .zip(&other.in_ascii())
            .any(|(own, theirs)| own.equals(theirs))
    }

    /// Whether two names differ at most by missing words, accents and typing errors.
    pub(crate) fn resembles(&self, other: &Self) -> bool {
        self.is_part_of(other)
            || other.is_part_of(self)
            || self.is_within(other)
            || other.is_within(self)
            || self.is_spelled_like(other)
    }

    /// Whether a name without spaces has this one's words, and perhaps a middle name after them.
    fn is_within(&self, other: &Self) -> bool {
        let ([_, _, ..], [whole]) = (&self.words[..], &other.words[..]) else {
            return false;
        };
        let begins = |own: String| {
            without_accents(whole).starts_with(&without_accents(&own)) || are_alike(&own, whole)
        };
        !whole.contains(char::is_numeric) && self.joined().any(begins)
    }

    fn is_part_of(&self, other: &Self) -> bool {
        let is_found = |word: &String| other.words.iter().any(|theirs| are_alike(word, theirs));
        !self.words.is_empty() && self.words.iter().all(is_found)
    }
}

/// Whether two words differ only by accents or a typing error. Numbers have to be equal.
fn are_alike(one: &str, other: &str) -> bool {
    let both = || one.chars().chain(other.chars());
    if both().any(char::is_numeric) {
        return one == other;
    }
    let is_accented = |sign: &char| matches!(sign, '\u{c0}'..='\u{24f}' | '\u{1e00}'..='\u{1eff}');
    let errors =
        both().filter(is_accented).count() + usize::from(one.chars().count() >= LONG_WORD_CHARS);
    strsim::damerau_levenshtein(one, other) <= errors
}

/// How well a typed name fits a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fit {
    /// The name does not fit at all.
    None,
    /// The name fits apart from a missing word, accents or a typing error.
    Near,
    /// The name fits apart from case, punctuation and the order of the words.
    Exact,
}

/// Whether two rows of a table stand for one student.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sameness {
    /// The rows have the same address, or the same name and nothing that tells them apart.
    Same,
    /// The rows have the same name but different addresses or numbers, or similar names and nothing else to go by.
    Unsure,
    /// The rows stand for two students.
    Different,
}

/// A student, as a row of the teacher's table describes them.
#[derive(Debug)]
pub struct Person {
    line: usize,
    name: Name,
    email: Option<Name>,
    /// The cells with a number that stays the same when a student submits twice.
    numbers: Vec<Name>,
    /// The cells that identify the student, with only the part of an address before `@`.
    identifiers: Vec<Name>,
}

impl Person {
    /// The student on a line, with the cells that identify them.
    #[must_use]
    pub fn new(line: usize, name: &str, identity: &[String]) -> Self {
        let cells = identity.iter().map(|cell| cell.trim());
        let email = cells.clone().find(|cell| cell.contains('@'));
        let is_number = |cell: &&str| match cell.parse::<u64>() {
            Ok(number) => number >= LEAST_STUDENT_NUMBER,
            Err(_) => {
                cell.contains(char::is_numeric)
                    && !cell.contains(['@', '.'])
                    && !name.contains(*cell)
            }
        };
        let login = email.and_then(|address| address.split('@').next());
        Self {
            line,
            name: Name::new(name),
            email: email.map(Name::new),
            numbers: cells.clone().filter(is_number).map(Name::new).collect(),
            identifiers: cells
                .filter(|cell| !cell.contains('@'))
                .chain(login)
                .map(Name::new)
                .collect(),
        }
    }

    /// The line of the table.
    #[must_use]
    pub fn line(&self) -> usize {
        self.line
    }

    /// The student's whole name, address and numbers. A first name or a section is left out, because it would fit others too.
    pub fn names(&self) -> impl Iterator<Item = &Name> {
        let all = [&self.name]
            .into_iter()
            .chain(&self.email)
            .chain(&self.numbers);
        all.filter(|name| !name.words.is_empty())
    }

    /// Whether another row stands for the same student.
    #[must_use]
    pub fn sameness(&self, other: &Self) -> Sameness {
        let same_email = self
            .email
            .as_ref()
            .zip(other.email.as_ref())
            .map(|(own, theirs)| own == theirs);
        let is_told_apart = same_email == Some(false)
            || self
                .numbers
                .iter()
                .zip(&other.numbers)
                .any(|(own, theirs)| own != theirs);
        let is_similar = self.name.is_part_of(&other.name) || other.name.is_part_of(&self.name);
        match (self.name.equals(&other.name), is_told_apart) {
            _ if self.line == other.line || same_email == Some(true) => Sameness::Same,
            (true, false) => Sameness::Same,
            (true, true) => Sameness::Unsure,
            (false, false) if is_similar => Sameness::Unsure,
            (false, _) => Sameness::Different,
        }
    }

    /// How well a typed name or number fits this student.
    #[must_use]
    pub fn fit(&self, typed: &Name) -> Fit {
        let mut known = [&self.name].into_iter().chain(&self.identifiers);
        if known
            .clone()
            .chain(&self.email)
            .any(|name| name.equals(typed))
        {
            Fit::Exact
        } else if self.name.resembles(typed) || known.any(|name| typed.is_part_of(name)) {
            Fit::Near
        } else {
            Fit::None
        }
    }
}
