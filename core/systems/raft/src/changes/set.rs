//! Sets of changes, and the lists of names that users type for them.

use std::fmt;

use glassraft_base::BrokenRule;
use glassraft_world::orders::RuleChange;

/// A set of changes. It is written as their names, with commas between them.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct RuleChanges(u128);

const _: () = assert!(RuleChange::ALL.len() <= u128::BITS as usize);

impl RuleChanges {
    /// Reads names with commas between them.
    ///
    /// # Errors
    /// A message that names the word which is no change. It says so if that is one of etcd's rules.
    pub fn read(names: &str) -> Result<Self, String> {
        let mut words = names.split(',').map(str::trim).filter(|it| !it.is_empty());
        let first = words.next().ok_or("the name of a rule is missing")?;
        let all = [first].into_iter().chain(words);
        all.map(|name| RuleChange::from_name(name).ok_or_else(|| unknown(name)))
            .collect()
    }

    /// Whether no rule is changed.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether the set has this change.
    #[must_use]
    pub fn contains(self, change: RuleChange) -> bool {
        self.0 & bit(change) != 0
    }

    /// The changes, in the order of [`RuleChange::ALL`].
    pub fn iter(self) -> impl Iterator<Item = RuleChange> {
        let all = RuleChange::ALL.iter().copied();
        all.filter(move |change| self.contains(*change))
    }

    /// This set and one more change.
    #[must_use]
    pub fn with(self, change: RuleChange) -> Self {
        Self(self.0 | bit(change))
    }

    /// This set without a change.
    #[must_use]
    pub fn without(self, change: RuleChange) -> Self {
        Self(self.0 & !bit(change))
    }

    /// The changes of both sets.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

fn bit(change: RuleChange) -> u128 {
    1 << change as u32
}

fn unknown(name: &str) -> String {
    if BrokenRule::from_name(name).is_some() {
        return format!("`{name}' can be broken only in the system etcd");
    }
    // A name can come from a link of any length.
    let shown: String = name.chars().take(40).collect();
    format!("Raft has no rule `{shown}' to break")
}

impl FromIterator<RuleChange> for RuleChanges {
    fn from_iter<I: IntoIterator<Item = RuleChange>>(changes: I) -> Self {
        changes.into_iter().fold(Self::default(), Self::with)
    }
}

impl fmt::Display for RuleChanges {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.iter().map(RuleChange::name).collect();
        f.write_str(&names.join(","))
    }
}

impl fmt::Debug for RuleChanges {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_set().entries(self.iter()).finish()
    }
}
