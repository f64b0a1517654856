//! Collects observations, and decides which are shown in what order.

use std::collections::BTreeSet;

use super::causes::Causes;
use crate::observation::{Observation, Sign};
use crate::trace::Event;

/// How well a sign tells a failing lab from one that passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Strength {
    /// Tests that pass do not show the sign.
    Strong,
    /// The trace itself suggests that the test did not pass, but this is only a possible reason.
    Moderate,
    /// The sign is worth a look only if the test is known to have failed.
    Weak,
}

impl Strength {
    pub(super) fn only_if(self, is_clear: bool) -> Self {
        if is_clear { self } else { Self::Weak }
    }
}

#[derive(Default)]
pub(super) struct Notes(Vec<(Strength, Observation)>);

impl Notes {
    pub(super) fn add(
        &mut self,
        strength: Strength,
        at: &Event,
        (kind, causes): Causes,
        text: String,
    ) {
        let is_possibility = strength != Strength::Strong;
        self.0.push((
            strength,
            Observation {
                line: at.line,
                node: at.node,
                kind,
                text,
                causes,
                is_possibility,
            },
        ));
    }

    pub(super) fn has(&self, kind: Sign) -> bool {
        self.0.iter().any(|(_, of)| of.kind == kind)
    }

    pub(super) fn has_stuck_node(&self) -> bool {
        self.0.iter().any(|(_, of)| {
            matches!(of.kind, Sign::Deadlock | Sign::NotStarted) && !of.is_possibility
        })
    }

    /// One observation for each kind and node. Weak signs would only distract from a strong one.
    pub(super) fn ranked(mut self, has_failed: bool) -> Vec<Observation> {
        let wants_weak = has_failed && self.0.iter().all(|(_, of)| of.is_possibility);
        self.0
            .sort_by_key(|(strength, of)| (*strength, of.kind, of.line));
        let mut seen = BTreeSet::new();
        self.0.retain(|(strength, of)| {
            (wants_weak || *strength != Strength::Weak) && seen.insert((of.kind, of.node))
        });
        self.0.into_iter().map(|(_, of)| of).collect()
    }
}

/// A span of time, as in "120 ms" or "4.7 s".
pub(super) fn duration(us: u64) -> String {
    match us / 1_000 {
        0 => "less than 1 ms".to_owned(),
        ms @ ..1_000 => format!("{ms} ms"),
        ms @ ..10_000 => format!("{}.{} s", ms / 1_000, ms % 1_000 / 100),
        ms => format!("{} s", ms / 1_000),
    }
}

/// A number with a noun whose plural is regular.
pub fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
