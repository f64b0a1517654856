//! The two committed files: the released facts, and the page that teaches the API.

use anyhow::{Context as _, Result};
use std::collections::BTreeSet;
use std::fmt;
use std::fs;

/// The file with the facts that programs may rely on.
pub(crate) const RELEASED: &str = "tests/api/released.txt";

/// The page that has to name each new item.
pub(crate) const MANUAL: &str = "docs/library.md";

/// Something that a program can rely on.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Fact {
    /// The item, such as `world::Setup::nodes`.
    pub(crate) path: String,
    /// One word, such as `field`.
    pub(crate) kind: String,
    /// The rest, such as `u8`. It can be empty.
    pub(crate) details: String,
}

impl Fact {
    pub(crate) fn new(path: &str, kind: &str, details: &str) -> Self {
        Self {
            path: path.to_owned(),
            kind: kind.to_owned(),
            details: details.trim().to_owned(),
        }
    }

    fn parse(line: &str) -> Self {
        let mut parts = line.splitn(3, ' ');
        let mut next = || parts.next().unwrap_or_default();
        Self::new(next(), next(), next())
    }
}

impl fmt::Display for Fact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = format!("{} {} {}", self.path, self.kind, self.details);
        f.write_str(line.trim_end())
    }
}

/// The released facts.
pub(crate) struct Released {
    pub(crate) facts: BTreeSet<Fact>,
}

impl Released {
    pub(crate) fn read() -> Result<Self> {
        let facts = lines(&read(RELEASED)?).map(Fact::parse).collect();
        Ok(Self { facts })
    }

    /// Whether there is a fact of this kind about an item.
    pub(crate) fn has(&self, path: &str, kind: &str) -> bool {
        let first = self.facts.range(Fact::new(path, kind, "")..).next();
        first.is_some_and(|fact| fact.path == path && fact.kind == kind)
    }

    /// Whether the facts know a type or trait by this name.
    pub(crate) fn defines_type(&self, path: &str) -> bool {
        ["struct", "enum", "trait"]
            .iter()
            .any(|kind| self.has(path, kind))
    }
}

/// Adds facts to the end of the released ones, which keep their lines because a hash pins them.
pub(crate) fn append(additions: &[Fact]) -> Result<()> {
    let added: String = additions.iter().map(|fact| format!("{fact}\n")).collect();
    let text = format!("{}\n\n{added}", read(RELEASED)?.trim_end());
    fs::write(RELEASED, text).with_context(|| format!("writing {RELEASED}"))
}

pub(crate) fn read(file: &str) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("reading {file}"))
}

/// The lines that are neither empty nor comments.
fn lines(text: &str) -> impl Iterator<Item = &str> {
    let all = text.lines().map(str::trim);
    all.filter(|line| !line.is_empty() && !line.starts_with('#'))
}
