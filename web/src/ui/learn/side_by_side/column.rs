//! The columns of the table: one for each step.

use glassraft_base::Micros;
use glassraft_lessons::lesson::Text;
use std::rc::Rc;

use crate::session::Lane;

/// What a column shows of each system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ColumnKind {
    /// The nodes with the value of a key.
    Nodes,
    /// The commands of the clients.
    Commands,
    /// How long the fault lasted. The number is the longest time of all systems.
    Gap(Micros),
    /// The judgement.
    Verdict,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Column {
    pub(super) kind: ColumnKind,
    pub(super) heading: Text,
    /// The texts that hold for all systems.
    pub(super) notes: Vec<Text>,
}

impl Column {
    pub(super) fn is_verdict(&self) -> bool {
        self.kind == ColumnKind::Verdict
    }

    pub(super) fn class(&self) -> &'static str {
        match self.kind {
            ColumnKind::Nodes | ColumnKind::Commands => "moment",
            ColumnKind::Gap(_) => "gap",
            ColumnKind::Verdict => "verdict",
        }
    }
}

/// The columns. The second step is the fault, unless it judges the systems.
pub(super) fn columns(lanes: &[Rc<Lane>]) -> Vec<Column> {
    let Some(first) = lanes.first() else {
        return Vec::new();
    };
    let columns = first.steps.iter().enumerate().map(|(index, step)| {
        let in_lanes = || lanes.iter().filter_map(|lane| lane.steps.get(index));
        let longest = in_lanes().map(|each| each.duration).max().unwrap_or(0);
        let kind = match index {
            _ if step.verdict().is_some() => ColumnKind::Verdict,
            1 => ColumnKind::Gap(longest),
            _ if in_lanes().any(|each| each.has_key) => ColumnKind::Nodes,
            _ => ColumnKind::Commands,
        };
        let is_common = |text: &&Text| {
            Some(*text) != step.verdict() && in_lanes().all(|each| each.texts.contains(text))
        };
        Column {
            kind,
            heading: step.heading.clone(),
            notes: step.texts.iter().filter(is_common).cloned().collect(),
        }
    });
    columns.collect()
}
