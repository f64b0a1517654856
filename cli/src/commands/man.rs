//! `glassraft completions` and `glassraft man`: describe the command line to shells and to `man`.

use std::ffi::OsString;
use std::fs;
use std::io;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, ensure};
use clap::{Arg, ArgMatches, Command};
use clap_complete::Shell;
use clap_mangen::Man;

use crate::arguments::{one_of, path_option, subcommand, value};
use crate::output;

const SHELLS: [(&str, Shell); 5] = [
    ("bash", Shell::Bash),
    ("elvish", Shell::Elvish),
    ("fish", Shell::Fish),
    ("powershell", Shell::PowerShell),
    ("zsh", Shell::Zsh),
];

pub(crate) fn completions_command() -> Command {
    subcommand(
        "completions",
        "Print a completion script for your shell",
        "Prints a script that lets your shell complete subcommands, options and their values.",
    )
    .override_usage("glassraft completions SHELL")
    .arg(
        Arg::new("shell")
            .value_name("SHELL")
            .value_parser(one_of(SHELLS.to_vec()))
            .help("Print the script for this shell."),
    )
    .after_help(
        "To load the script, add this line to ~/.bashrc:
  source <(glassraft completions bash)
For zsh, add this to ~/.zshrc, after compinit:
  source <(glassraft completions zsh)
For fish, add this to ~/.config/fish/config.fish:
  glassraft completions fish | source",
    )
}

/// Prints the completions of `program` for a shell.
///
/// # Errors
/// The shell is missing, or standard output cannot be written to.
pub(crate) fn completions(mut program: Command, matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let shell: Shell = value(matches, "shell")
        .context("SHELL is missing; name your shell, as in `glassraft completions bash'")?;
    let name = program.get_name().to_owned();
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, name, &mut script);
    output::print(&String::from_utf8(script)?)
}

pub(crate) fn man_command() -> Command {
    subcommand(
        "man",
        "Print a man page, or write all of them to a folder",
        "Prints the man page for glassraft or for one of its subcommands.",
    )
    .override_usage("glassraft man [SUBCOMMAND]\n       glassraft man --folder FOLDER")
    .arg(
        Arg::new("subcommand")
            .value_name("SUBCOMMAND")
            .help("Print the man page for this subcommand."),
    )
    // The man page of `task` also covers `task check`.
    .arg(Arg::new("further").value_name("check").hide(true))
    .arg(path_option("folder", "FOLDER").help("Write all man pages to this folder."))
    .after_help("To read a page without installing it, run `glassraft man live | man -l -'.")
}

/// Prints a man page of `program`, or writes all of them.
///
/// # Errors
/// There is no such subcommand, or a page cannot be written.
pub(crate) fn man(program: Command, matches: &ArgMatches) -> anyhow::Result<ExitCode> {
    let topic: Option<String> = value(matches, "subcommand");
    if let Some(word) = value::<String>(matches, "further") {
        ensure!(
            topic.as_deref() == Some("task") && word == "check",
            "unexpected argument {word:?}; `glassraft man --help' shows the usage"
        );
    }
    let mut documented = program.disable_help_subcommand(true);
    if let Some(folder) = value::<OsString>(matches, "folder") {
        ensure!(
            topic.is_none(),
            "--folder writes all man pages, so it cannot be combined with a SUBCOMMAND"
        );
        write_pages(&documented, folder.as_ref()).with_context(|| folder.display().to_string())?;
        return Ok(ExitCode::SUCCESS);
    }
    // This gives the subcommands their full names, such as `glassraft-live`.
    documented.build();
    let command = match &topic {
        Some(name) => documented.find_subcommand(name).with_context(|| {
            format!("there is no subcommand `{name}'; `glassraft --help' lists them")
        })?,
        None => &documented,
    };
    let mut page = Vec::new();
    Man::new(command.clone()).render(&mut page)?;
    output::print(&String::from_utf8(page)?)
}

/// Writes the man pages of `program`.
fn write_pages(program: &Command, folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let page = |name: &str| folder.join(format!("{}-{name}.1", program.get_name()));
    let names = program.get_subcommands().map(Command::get_name);
    let general = folder.join(format!("{}.1", program.get_name()));
    if names.map(page).chain([general]).any(|path| path.is_file()) {
        eprintln!(
            "glassraft: replacing the man pages of Glassraft that already exist in {}",
            folder.display()
        );
    }
    clap_mangen::generate_to(program.clone(), folder)
}
