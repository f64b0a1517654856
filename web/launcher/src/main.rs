//! `cargo run`: builds the app, serves it on this machine and opens it.

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;

use anyhow::{Context as _, Result, bail};
use glassraft_hosting::local::PORT;
use glassraft_launcher::{App, Purpose, launch};
use lexopt::{Arg, Parser};

const PROGRAM: &str = "\
Class voting and the command line need the program `glassraft', which
`cargo install --locked --profile installation --path cli' installs.";

/// The exit status for a mistake on the command line, as in the program.
const MISUSED: u8 = 2;

enum Wish {
    Help,
    Launch { port: Option<u16>, opens: bool },
}

fn main() -> ExitCode {
    let (error, status) = match read(Parser::from_env()) {
        Ok(Wish::Help) => {
            println!("{}", help());
            return ExitCode::SUCCESS;
        }
        Ok(Wish::Launch { port, opens }) => {
            match app().and_then(|app| launch(&app, port, opens, tell)) {
                Ok(_server) => loop {
                    thread::park();
                },
                Err(error) => (format!("{error:#}"), ExitCode::FAILURE),
            }
        }
        Err(error) => (format!("{error}\n\n{}", help()), MISUSED.into()),
    };
    tell(&error);
    status
}

fn help() -> String {
    format!(
        "\
usage: cargo run [-- OPTIONS]

Builds the app, serves it on this machine and opens it in your browser.

  --port P   Serve the app on this port. The default is {PORT}, or any free port
             if that one is taken.
  --no-open  Print the app's URL without opening a browser.

{PROGRAM}"
    )
}

fn read(mut arguments: Parser) -> Result<Wish> {
    let (mut port, mut opens) = (None, true);
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Short('h') | Arg::Long("help") => return Ok(Wish::Help),
            Arg::Long("no-open") => opens = false,
            Arg::Long("port" | "app-port") => {
                let given = arguments.value()?;
                match given.to_str().and_then(|text| text.parse().ok()) {
                    Some(number) => port = Some(number),
                    None => bail!("--port needs a number from 0 to 65535, not {given:?}"),
                }
            }
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(Wish::Launch { port, opens })
}

fn app() -> Result<App> {
    // Prefer the path at run time: with a shared target folder, the built-in path can be that of another clone.
    let package = env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| env!("CARGO_MANIFEST_DIR").into(), PathBuf::from);
    let program = env::current_exe()?;
    let above = |path: &Path| path.ancestors().nth(2).map(Path::to_path_buf);
    Ok(App {
        root: above(&package).context("this package is not in a clone")?,
        target: above(&program).context("this program is not in cargo's output")?,
        purpose: Purpose::Run,
        bundler: None,
    })
}

fn tell(what: &str) {
    eprintln!("glassraft: {what}");
}
