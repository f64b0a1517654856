//! `--gradebook`: fills the marks into a platform's own export.

use anyhow::{Context as _, anyhow, ensure};
use clap::ArgMatches;
use glassraft_core::task::homework::{Export, Results};

use crate::arguments::value;
use crate::roster;

use super::verdicts::printable;

/// A gradebook, and the column to fill.
pub(super) struct Target(Export, usize);

impl Target {
    /// What the options ask for, if anything. This comes before the marking, so that a mistake in them costs no wait.
    pub(super) fn choose(title: &str, matches: &ArgMatches) -> anyhow::Result<Option<Self>> {
        let named: Option<String> = value(matches, "gradebook-column");
        let Some(path) = value::<String>(matches, "gradebook") else {
            ensure!(named.is_none(), "--gradebook-column needs --gradebook");
            return Ok(None);
        };
        let export = roster::read_export(&path, matches).context(path.clone())?;
        let found = named.as_ref().map_or_else(
            || export.column_for(title),
            |name| export.column_named(name),
        );
        let column = found.ok_or_else(|| match export.choices() {
            none if none.is_empty() => anyhow!("{path} has no column for marks; create the assignment on the platform, and export it again"),
            choices => anyhow!(
                "{path} has no single column of marks for `{}'; choose one with --gradebook-column: {choices}",
                printable(named.as_deref().unwrap_or(title))
            ),
        })?;
        Ok(Some(Self(export, column)))
    }

    /// The filled file. What the teacher should know about it goes to standard error.
    pub(super) fn fill(&self, results: &Results) -> anyhow::Result<Vec<u8>> {
        let filled = self
            .0
            .fill(self.1, results)
            .map_err(|reason| anyhow!("{reason}"))?;
        for note in &filled.notes {
            eprintln!("glassraft: {}", printable(&note.to_string()));
        }
        Ok(filled.bytes)
    }
}
