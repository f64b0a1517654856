//! What a row says about who its student is.

use crate::review::Name;

use super::roster::{Roster, Student};
use super::vocabulary::{self, Kind};
use super::{links, platforms};

/// A column of numbers that begins below this value only counts its rows.
const LEAST_IDENTIFIER: u64 = 3;

/// The number of digits from which two columns do not share a number by chance.
const LONG_NUMBER_DIGITS: usize = 5;

/// What forms write for a student who has not signed in.
const UNKNOWN: &str = "anonymous,anonym,anonyme,anonimo,none,unknown,n a,na,匿名";

/// The family to which an identifier belongs. A student has only one value in each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Scheme {
    Mail,
    /// Moodle's number for a student in one assignment.
    Participant,
    /// A login or a number under this heading.
    Column(String),
    /// What may be a login or a number in the name of a file. It counts only if a list has it too.
    Name,
}

#[derive(Clone, Debug)]
pub(super) struct Key {
    pub(super) scheme: Scheme,
    /// The identifier in lower case, and without the leading zeros that a spreadsheet drops.
    pub(super) value: String,
}

impl Key {
    fn new(heading: &str, kind: Option<Kind>, cell: &str) -> Option<Self> {
        // Brightspace puts `#` before an identifier, and Excel keeps one as text with `'` or `="…"`.
        let plain = cell.trim_matches(['#', '\'', '=', '"', ' ']).to_lowercase();
        let is_code = !plain.contains(' ') && plain.contains(char::is_numeric);
        let (scheme, value) = match (kind, platforms::participant(&plain)) {
            (Some(Kind::Other | Kind::Group), _) => return None,
            _ if heading.to_lowercase().contains("partner") => return None,
            _ if vocabulary::is_mail(&plain) => (Scheme::Mail, plain),
            (_, Some(number)) => (Scheme::Participant, format!("participant {number}")),
            (Some(Kind::Id), _) => (Scheme::Column(Name::new(heading).words().concat()), plain),
            (None | Some(Kind::Person), _) if is_code => {
                (Scheme::Column(heading.to_owned()), plain)
            }
            _ => return None,
        };
        let is_known = value.contains(char::is_alphanumeric)
            && (is_code || !vocabulary::is_among(&value, UNKNOWN));
        is_known.then(|| Self {
            scheme,
            value: value
                .parse::<u64>()
                .map_or(value, |number| number.to_string()),
        })
    }

    /// The identifiers that a name may contain, such as `abrandt` or the number in `hw3_2026004`.
    fn in_name(name: &str) -> Vec<Self> {
        let numbers = name
            .split(|sign: char| !sign.is_ascii_digit())
            .filter(|digits| digits.len() >= LONG_NUMBER_DIGITS);
        let whole = if name.is_ascii() && !name.contains(' ') {
            Some(name)
        } else {
            None
        };
        let keys = whole
            .into_iter()
            .chain(numbers)
            .filter_map(|part| Self::new("", Some(Kind::Id), part));
        keys.map(|key| Self {
            scheme: Scheme::Name,
            ..key
        })
        .collect()
    }

    fn number(&self) -> Option<u64> {
        self.value.parse().ok()
    }

    /// Whether the same value in another key cannot be a coincidence.
    pub(super) fn proves(&self, other: &Self) -> bool {
        self.number().is_none()
            || self.value.len() >= LONG_NUMBER_DIGITS
            || self.scheme == other.scheme && self.value.len() > 2
    }
}

pub(super) struct Identity {
    pub(super) name: Name,
    pub(super) keys: Vec<Key>,
    /// Where the row comes from. The rows of one table, or the entries of one download, share a source.
    pub(super) source: usize,
    pub(super) has_work: bool,
}

impl Identity {
    /// The identity of each student in a roster.
    pub(super) fn of_all(roster: &Roster) -> Vec<Self> {
        let kinds = Vec::from_iter(
            roster
                .headings
                .iter()
                .map(|heading| vocabulary::meaning(heading).map(|known| known.kind)),
        );
        let identity = |student: &Student| {
            let cells = roster.headings.iter().zip(&kinds).zip(&student.identity);
            let mut keys: Vec<Key> = cells
                .filter_map(|((heading, kind), cell)| Key::new(heading, *kind, cell))
                .collect();
            if keys.is_empty() {
                keys = Key::in_name(&student.name);
            }
            Self {
                name: Name::new(&student.name),
                keys,
                source: student.source,
                has_work: student.links.iter().any(|link| links::has_work(link))
                    || student.problem.is_some(),
            }
        };
        let mut all: Vec<Self> = roster.students.iter().map(identity).collect();
        let mut counters = Vec::new();
        for row in &all {
            let small = row
                .keys
                .iter()
                .filter(|key| key.number().is_some_and(|number| number < LEAST_IDENTIFIER));
            counters.extend(small.map(|key| (row.source, key.scheme.clone())));
        }
        for row in &mut all {
            row.keys.retain(|key| {
                !counters
                    .iter()
                    .any(|(source, scheme)| *source == row.source && *scheme == key.scheme)
            });
        }
        all
    }

    /// Whether the two have different identifiers in schemes that can be compared.
    pub(super) fn contradicts(
        &self,
        other: &Self,
        are_comparable: &dyn Fn(&Scheme, &Scheme) -> bool,
    ) -> bool {
        self.keys.iter().any(|own| {
            let is_rival = |theirs: &Key| {
                own.scheme != Scheme::Name
                    && theirs.scheme != Scheme::Name
                    && are_comparable(&own.scheme, &theirs.scheme)
            };
            other.keys.iter().any(is_rival)
                && other.keys.iter().all(|theirs| theirs.value != own.value)
        })
    }

    /// Whether the row has no name but one of its identifiers.
    pub(super) fn is_nameless(&self) -> bool {
        self.name.words().is_empty()
            || self
                .keys
                .iter()
                .any(|key| Name::new(&key.value) == self.name)
    }
}
