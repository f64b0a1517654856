//! `--gradebook`: fills the marks into a platform's own export.

use anyhow::{Context as _, anyhow, ensure};
use clap::ArgMatches;
use glassraft_assignments::homework::{Export, Policy, Results, ScaleError};

use crate::arguments::value;
use crate::hand_ins;

use super::verdicts::printable;

/// A gradebook, the column to fill, and how to fill it.
pub(super) struct Target {
    export: Export,
    column: usize,
    policy: Policy,
}

impl Target {
    /// What the options ask for, if anything. This comes before the marking, so that a mistake in them costs no wait.
    pub(super) fn choose(title: &str, matches: &ArgMatches) -> anyhow::Result<Option<Self>> {
        let named: Option<String> = value(matches, "gradebook-column");
        let out_of = value::<String>(matches, "out-of")
            .map(|typed| {
                Policy::read_points(&typed).map_err(|reason| {
                    anyhow!("--out-of cannot be `{}'. {reason}", printable(&typed))
                })
            })
            .transpose()?;
        let zero_missing = matches.get_flag("zero-missing");
        let Some(path) = value::<String>(matches, "gradebook") else {
            ensure!(named.is_none(), "--gradebook-column needs --gradebook");
            ensure!(out_of.is_none(), "--out-of needs --gradebook");
            ensure!(!zero_missing, "--zero-missing needs --gradebook");
            return Ok(None);
        };
        let export = hand_ins::read_export(&path, matches).context(path.clone())?;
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
        let policy = Policy {
            out_of,
            zero_missing,
        };
        export
            .check_scale(column, policy)
            .map_err(|error| refusal(&error))?;
        Ok(Some(Self {
            export,
            column,
            policy,
        }))
    }

    /// The filled file. What the teacher should know about it goes to standard error.
    pub(super) fn fill(&self, results: &Results) -> anyhow::Result<Vec<u8>> {
        let filled = self
            .export
            .fill(self.column, results, self.policy)
            .map_err(|error| refusal(&error))?;
        for note in &filled.notes {
            eprintln!("glassraft: {}", printable(&note.to_string()));
        }
        if filled.has_gaps {
            eprintln!("glassraft: To enter 0 for missing work, add --zero-missing.");
        }
        // The warning comes last, so that long lists of names do not push it out of sight.
        if let Some(warning) = &filled.warning {
            eprintln!("glassraft: warning: {warning}");
        }
        Ok(filled.bytes)
    }
}

fn refusal(error: &ScaleError) -> anyhow::Error {
    let advice = match error {
        ScaleError::NoPoints(_) => "",
        ScaleError::UnknownMaximum(_) => " To enter it, use --out-of POINTS.",
    };
    anyhow!("{}{advice}", error.wording())
}
