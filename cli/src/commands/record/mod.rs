//! `glassraft record`: adds the recorder of `cli/recorder/` to the harness of a Raft lab, or removes it.

mod changes;
mod harness;
mod hooks;
mod processes;
mod recorder;
mod source;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{ArgMatches, Command};

use crate::arguments::{path_operand, path_option, subcommand, switch, value};
use crate::output::{self, wrapped};
use changes::Changes;
use harness::Harness;

const DESCRIPTION: &str = "\
Adds a recorder to the test harness of a Raft lab from MIT's course 6.5840 (formerly 6.824), so that `glassraft \
diagnose' can examine a test. It adds a few files and about twenty lines to the harness, and prints them. Your Raft \
code stays as it is, and nothing is recorded unless the environment variable RAFT_TRACE names a file.

The harnesses of 2020 to 2026 are supported. All runs of the same code share that file, and it is moved aside when \
the code has changed.";

const NOTES: &str = "\
Afterwards, record a test in the folder of your Raft code:
  RAFT_TRACE=trace.jsonl go test -run TestRejoin

With the harness of 2026, use make instead of `go test', which does not rebuild the nodes:
  RAFT_TRACE=trace.jsonl make -C .. RUN=\"-run TestRejoin\" raft1

The exit status is 2 if the harness is not recognised or cannot be changed, and all files then stay as they were.";

pub(crate) fn command() -> Command {
    let summary = "Add a recorder to the tests of your own Raft lab";
    subcommand("record", summary, DESCRIPTION)
        .override_usage("glassraft record [OPTIONS] [FOLDER]")
        .args([
            path_operand("folder", "FOLDER").help(
                "The lab's repository, its folder src, or the folder of your Raft code. The default is the current folder.",
            ),
            switch("dry-run").help("Print the changes without making them."),
            switch("undo").help("Remove the recorder, and keep all other changes to the harness."),
            path_option("copy-to", "PACKAGE").help(
                "Only copy the recorder's Go files into this folder, and explain how to call them by hand.",
            ),
        ])
        .after_help(NOTES)
}

/// Adds, removes or copies the recorder, and prints what has changed.
///
/// # Errors
/// The harness is not recognised, or a file cannot be read or written.
pub(crate) fn record(matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let path = |id| value::<OsString>(matches, id).map(PathBuf::from);
    let is_dry = matches.get_flag("dry-run");
    let is_undo = matches.get_flag("undo");
    if let Some(package) = path("copy-to") {
        anyhow::ensure!(
            !is_undo && path("folder").is_none(),
            "--copy-to cannot be combined with --undo or FOLDER"
        );
        return output::print(&copy(&package, is_dry)?);
    }
    let harness = Harness::find(&path("folder").unwrap_or_else(|| ".".into()))?;
    output::print(&if is_undo {
        undo(&harness, is_dry)?
    } else {
        add(&harness, is_dry)?
    })
}

fn add(harness: &Harness, is_dry: bool) -> anyhow::Result<String> {
    let changes = harness.with_recorder()?;
    let report = carry_out(&changes, is_dry, "The recorder is already in place.")?;
    if is_dry {
        return Ok(report);
    }
    Ok(format!(
        "{report}\nTo record a test and diagnose it, run these commands in {}:\n  \
         RAFT_TRACE=trace.jsonl {}\n  \
         glassraft diagnose trace.jsonl\n\
         To remove the recorder, run `glassraft record --undo' there.\n",
        harness.raft_folder().display(),
        harness.test_command()
    ))
}

fn undo(harness: &Harness, is_dry: bool) -> anyhow::Result<String> {
    let changes = harness.without_recorder()?;
    carry_out(&changes, is_dry, "This lab has no recorder to remove.")
}

fn copy(package: &Path, is_dry: bool) -> anyhow::Result<String> {
    anyhow::ensure!(package.is_dir(), "{} is not a folder", package.display());
    let mut changes = Changes::new(package);
    recorder::add(&mut changes, Path::new(""))?;
    let report = carry_out(&changes, is_dry, "The files are already in place.")?;
    Ok(format!("{report}\n{}\n", recorder::CALLS))
}

/// Makes the changes unless this is a dry run, and returns the report.
fn carry_out(changes: &Changes, is_dry: bool, if_none: &str) -> anyhow::Result<String> {
    if changes.is_empty() {
        return Ok(wrapped("", if_none));
    }
    let folder = changes.folder().display();
    if is_dry {
        return Ok(format!(
            "Without --dry-run, these changes would be made in {folder}:\n{changes}"
        ));
    }
    changes.make()?;
    Ok(format!(
        "These changes have been made in {folder}:\n{changes}"
    ))
}
