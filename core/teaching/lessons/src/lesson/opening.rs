//! How a lesson or a task on the paper's Raft begins: with its settings, and perhaps with a table of logs.

use glassraft_logs::{Table, TableError};
use glassraft_raft::{Settings, load_order};
use glassraft_run::Run;
use glassraft_world::orders::Order;
use glassraft_world::{Setup, SystemKind};

use super::LessonError;

/// The setting that holds a table.
pub(crate) const LOGS: &str = "logs";

/// The orders that a run gets before anything else.
#[derive(Clone, Debug, Default)]
pub(crate) struct Opening {
    pub(crate) settings: Settings,
    /// The order that loads the table, and the number of its rows.
    table: Option<(Order, u8)>,
}

impl Opening {
    /// Reads the table that begins in a line of the file.
    pub(crate) fn read_table(&mut self, line: usize, text: &str) -> Result<(), LessonError> {
        let located = |start: &str, error: TableError| {
            let offset = error.place().map_or(0, |(row, _)| row - 1);
            LessonError::new(line + offset, format!("{start}: {error}"))
        };
        let table: Table = text
            .parse()
            .map_err(|error| located("the table cannot be read", error))?;
        let load = load_order(&table)
            .map_err(|error| located("nodes cannot start from this table", error))?;
        self.table = table.nodes().last().map(|last| (load, last.number()));
        Ok(())
    }

    /// The number of nodes in the table, if there is one.
    pub(crate) fn nodes(&self) -> Option<u8> {
        self.table.as_ref().map(|(_, nodes)| *nodes)
    }

    /// Refuses a number of nodes that contradicts the table.
    pub(crate) fn check_nodes(&self, nodes: u8) -> Result<(), String> {
        match self.nodes() {
            Some(rows) if rows != nodes => Err(format!(
                "the number of nodes is {nodes}, but the table has {rows}"
            )),
            _ => Ok(()),
        }
    }

    /// Refuses systems that cannot start from the table.
    pub(crate) fn check_systems(&self, systems: &[SystemKind]) -> Result<(), String> {
        if self.table.is_some() && systems != [SystemKind::Raft] {
            return Err("only the system Raft can start from a table of logs".to_owned());
        }
        Ok(())
    }

    pub(crate) fn start(&self, setup: Setup, seed: u64) -> Result<Run, LessonError> {
        let mut run =
            Run::new(setup, seed).map_err(|error| LessonError::new(1, error.to_string()))?;
        if run.setup().system == SystemKind::Raft {
            let settings = self.settings.changes().into_iter().map(Order::Set);
            for order in settings.chain(self.table.iter().map(|(load, _)| load.clone())) {
                run.act(order.action())
                    .map_err(|error| LessonError::new(1, error.to_string()))?;
            }
        }
        Ok(run)
    }
}

/// A `name: value` line at the start of a file.
#[derive(Debug)]
pub(crate) struct NamedValue<'a> {
    pub(crate) line: usize,
    pub(crate) name: &'a str,
    pub(crate) value: String,
}

/// Splits the settings that follow the line `first`. After `logs:` or `logs: |`, the lines up to the next of the
/// `known` settings are a table.
pub(crate) fn named_values<'a>(
    first: usize,
    settings: &'a str,
    known: &[&str],
) -> Vec<NamedValue<'a>> {
    let split = |text: &'a str| {
        let (name, value) = text.split_once(':').unwrap_or((text, ""));
        (name.trim(), value.trim())
    };
    let mut lines = (first + 1..).zip(settings.lines()).peekable();
    let mut all = Vec::new();
    while let Some((line, text)) = lines.next() {
        let (name, value) = split(text);
        let mut named = NamedValue {
            line,
            name,
            value: value.to_owned(),
        };
        if name == LOGS && ["", "|"].contains(&value) {
            let next_row = || lines.next_if(|(_, row)| !known.contains(&split(row).0));
            let rows: Vec<&str> = std::iter::from_fn(next_row).map(|(_, row)| row).collect();
            named.line += usize::from(!rows.is_empty());
            named.value = rows.join("\n");
        } else if name == LOGS {
            // YAML needs quotes around a value that begins with `-`, `?` or `[`.
            value.trim_matches(['"', '\'']).clone_into(&mut named.value);
        }
        all.push(named);
    }
    all
}
