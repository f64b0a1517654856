//! The verdicts, the scripts and the further facts of `runs.txt`.

use std::fmt;

use glassraft_world::SystemKind;
use glassraft_world::orders::RuleChange;
use glassraft_world::promises::Promise;

use super::script::Script;

const RUNS: &str = include_str!("runs.txt");

/// How a line with a [`Fact`] begins.
const STAR: &str = "* ";

/// The worst that a change is known to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeVerdict {
    /// A run violates this property. Other runs may violate others.
    Safety(Promise),
    /// After a script, no [write](Script::WRITE) succeeds, although it does with the correct rule.
    Progress,
    /// After a script, a [write](Script::WRITE) takes longer on average.
    Time,
    /// No harm has been found, which does not prove that there is none.
    NotFound,
}

impl ChangeVerdict {
    /// The verdict on a change.
    #[must_use]
    pub fn of(change: RuleChange) -> Self {
        match section(change).next().unwrap_or_default() {
            "progress" => Self::Progress,
            "time" => Self::Time,
            name => {
                let mut all = Promise::of_system(SystemKind::Raft).iter();
                let named = all.find(|promise| promise.name() == name);
                named.map_or(Self::NotFound, |promise| Self::Safety(*promise))
            }
        }
    }
}

impl fmt::Display for ChangeVerdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Safety(promise) => write!(f, "violates {}", promise.name()),
            Self::Progress => f.write_str("can stop progress"),
            Self::Time => f.write_str("only costs time"),
            Self::NotFound => f.write_str("no harm found"),
        }
    }
}

impl Script {
    /// The shortest script that we found for the harm of a change; `None` if no harm was found.
    #[must_use]
    pub fn of(change: RuleChange) -> Option<Self> {
        let mut lines = section(change)
            .skip(1)
            .filter(|line| !line.starts_with(STAR));
        let start = lines.next()?.strip_prefix("logs: ")?.parse().ok()?;
        let write = matches!(
            ChangeVerdict::of(change),
            ChangeVerdict::Progress | ChangeVerdict::Time
        )
        .then_some(Self::WRITE);
        Some(Self::new(
            start,
            lines.chain(write).map(str::to_owned).collect(),
        ))
    }
}

/// What else can be recorded about a change. The heading of `runs.txt` explains each.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Fact {
    NoTask,
    Distant,
    HeadStart,
}

impl Fact {
    /// The details of this fact, which may be empty; `None` if it does not hold for the change.
    pub(crate) fn about(self, change: RuleChange) -> Option<&'static str> {
        let wanted = match self {
            Self::NoTask => "no task",
            Self::Distant => "distant",
            Self::HeadStart => "head start",
        };
        section(change).find_map(|line| {
            let fact = line.strip_prefix(STAR)?;
            let (name, details) = fact.split_once(": ").unwrap_or((fact, ""));
            (name == wanted).then_some(details)
        })
    }
}

/// The verdict on a change, and the lines below it.
fn section(change: RuleChange) -> impl Iterator<Item = &'static str> {
    let verdict = move |line: &'static str| line.strip_prefix(change.name())?.strip_prefix(": ");
    let lines = RUNS.lines().filter(|line| !line.starts_with('#'));
    let own = lines.skip_while(move |line| verdict(line).is_none());
    own.take_while(|line| !line.is_empty())
        .map(move |line| verdict(line).unwrap_or(line))
}
