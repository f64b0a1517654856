//! Splits a text into words, and recognises those that name nodes.

use glassraft_base::{NodeId, Wording, shorten, wording};
use glassraft_logs::Names;

/// The words that can stand before the number of a node.
pub(super) const NODE: &str = "node server process";
pub(super) const DOWN: &str = "down crash crashed crashes dead dies died failed fails fail offline";

pub(super) fn is_one_of(word: &str, list: &str) -> bool {
    list.split(' ')
        .any(|known| known.eq_ignore_ascii_case(word))
}

pub(super) fn not_understood(text: &str) -> Wording {
    wording!(
        "“{text}” cannot be read. Write a line like “timeouts 160 190 240; delay 15; n1-n2 40; n3 down”.",
        text = shorten(&text.trim().escape_debug().to_string(), 40)
    )
}

pub(super) fn ambiguous(readings: &[String]) -> Wording {
    wording!(
        "The text has several readings. Write the one that you mean: {readings}.",
        readings = format!("“{}”", readings.join("”, “"))
    )
}

/// Splits a text into names, numbers and single signs.
pub(super) fn words(text: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut rest = text.trim_start();
    while let Some(first) = rest.chars().next() {
        let ends = |sign: char| match first {
            '0'..='9' | '.' => !sign.is_ascii_digit() && sign != '.',
            _ => !first.is_alphabetic() || !sign.is_alphanumeric(),
        };
        let length = rest.find(ends).unwrap_or(rest.len()).max(first.len_utf8());
        found.push(&rest[..length]);
        rest = rest[length..].trim_start();
    }
    found
}

pub(super) fn is_number(word: &str) -> bool {
    word.starts_with(|sign: char| sign.is_ascii_digit())
}

/// A word among its neighbours.
#[derive(Clone, Copy)]
pub(super) struct Spot<'a> {
    pub(super) all: &'a [&'a str],
    pub(super) at: usize,
}

impl<'a> Spot<'a> {
    /// The word so many places further on; empty beyond the ends.
    pub(super) fn near(self, offset: isize) -> &'a str {
        self.all
            .get(self.at.wrapping_add_signed(offset))
            .copied()
            .unwrap_or_default()
    }

    pub(super) fn has(self, offset: isize, list: &str) -> bool {
        is_one_of(self.near(offset), list)
    }

    /// The next word in a direction that is not in a list.
    pub(super) fn beyond(mut self, direction: isize, list: &str) -> Self {
        loop {
            self.at = self.at.wrapping_add_signed(direction);
            if !self.has(0, list) {
                return self;
            }
        }
    }

    /// The letters and the number of a name such as `S2`, `node 2`, `2:` or either end of `1-2`.
    fn numbered(self) -> Option<(&'a str, u8)> {
        let word = self.near(0);
        let stem = word.trim_end_matches(|sign: char| sign.is_ascii_digit());
        let is_end = [-1, 1].iter().any(|side| {
            self.has(*side, "- – >")
                && is_number(self.near(2 * side))
                && self.near(2 * side).len() == 1
        });
        let is_label = word.len() == 1
            && (is_end
                || self.has(-1, NODE)
                || self.has(1, ": =") && !self.has(-1, "entry index term"));
        let number = word[stem.len()..].parse().ok()?;
        (is_label || is_one_of(stem, "n s p node server")).then_some((stem, number))
    }
}

/// How a question names its nodes.
#[derive(Default)]
pub(super) struct Naming {
    /// Whether a small `a` can be a node.
    has_small_letters: bool,
    /// The letters before the numbers, if these count from 0.
    from_zero: Option<String>,
}

impl Naming {
    pub(super) fn of(text: &str) -> Result<Self, Wording> {
        let all = words(text);
        let names =
            Vec::from_iter((0..all.len()).filter_map(|at| Spot { all: &all, at }.numbered()));
        let mut stems = names
            .iter()
            .map(|name| name.0)
            .filter(|stem| !stem.is_empty());
        let from_zero = names
            .iter()
            .any(|name| name.1 == 0)
            .then(|| stems.next().unwrap_or("node").to_owned());
        if from_zero
            .as_ref()
            .is_some_and(|first| stems.any(|other| !other.eq_ignore_ascii_case(first)))
        {
            return Err(mixed_names());
        }
        Ok(Self {
            has_small_letters: all.contains(&"b"),
            from_zero,
        })
    }

    pub(super) fn node(&self, spot: Spot<'_>) -> Option<NodeId> {
        let is_article = spot.near(0) == "a" && !self.has_small_letters
            || spot.has(0, "a")
                && (spot.has(1, "follower candidate node server process message cluster link heartbeat snapshot joint new round")
                    || spot.has(1, "leader") && spot.beyond(1, "leader is has").has(0, DOWN));
        match spot.near(0).to_ascii_lowercase().as_bytes() {
            _ if is_article || spot.has(1, "_") => None,
            [letter @ b'a'..=b'i'] => NodeId::new(letter - b'a' + 1),
            _ => NodeId::new(
                spot.numbered()?
                    .1
                    .checked_add(self.from_zero.is_some().into())?,
            ),
        }
    }

    /// A part of a table with n1, n2 and so on for its names, so that they mean the same nodes as in the other parts.
    pub(super) fn in_table(&self, text: &str, is_setting: bool) -> Result<String, Wording> {
        let all = words(text);
        let mut rest = text;
        let mut plain = String::new();
        for (at, word) in all.iter().enumerate() {
            let spot = Spot { all: &all, at };
            let node = if !is_number(word) || spot.has(-1, NODE) {
                self.node(spot)
            } else {
                None
            };
            let may_be_node = is_setting
                && is_number(word)
                && node.is_none()
                && !spot.has(-1, "term entry index commit snapshot");
            if self.from_zero.is_some() && (may_be_node || spot.has(-1, "{ +") && is_number(word)) {
                return Err(mixed_names());
            }
            let (gap, later) = rest.split_once(word).unwrap_or_default();
            plain += gap;
            if !spot.has(0, NODE) || self.node(Spot { at: at + 1, ..spot }).is_none() {
                plain += &node.map_or_else(|| (*word).to_owned(), |own| own.to_string());
            }
            rest = later;
        }
        Ok(plain)
    }

    /// What the answer calls the nodes. Only names that count from 0 could be confused with n1, n2 and so on.
    pub(super) fn names(&self, count: usize) -> Names {
        let labels = self
            .from_zero
            .iter()
            .flat_map(|stem| (0..count).map(move |number| Some(format!("{stem}{number}"))));
        Names::of(&Vec::from_iter(labels)).with_numbers()
    }
}

fn mixed_names() -> Wording {
    wording!(
        "If the nodes are numbered from 0, name them in the same way everywhere, such as S0, S1 and S2."
    )
}
