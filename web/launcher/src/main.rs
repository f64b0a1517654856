//! `cargo run`: builds the app, serves it on this machine and opens it.

use std::env;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;

use anyhow::{Context as _, Result, bail};
use glassraft_hosting::local::PORT;
use glassraft_launcher::{App, Purpose, launch};
use lexopt::{Arg, Parser};

const INSTALLATION_HINT: &str = "\
Class voting and the command line need the program `glassraft', which
`cargo install --locked --profile installation --path cli' installs.";

/// The exit status for a mistake on the command line, as in the program.
const USAGE_ERROR: u8 = 2;

/// What the command line asks for.
enum Arguments {
    Help,
    Launch {
        port: Option<u16>,
        opens_browser: bool,
    },
}

fn main() -> ExitCode {
    let (error, status) = match parse_arguments(Parser::from_env()) {
        Ok(Arguments::Help) => {
            match writeln!(io::stdout(), "{}", help()) {
                // A reader such as `head` may close the pipe before the end.
                Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
                    (error.to_string(), ExitCode::FAILURE)
                }
                _ => return ExitCode::SUCCESS,
            }
        }
        Ok(Arguments::Launch {
            port,
            opens_browser,
        }) => {
            match app_of_this_clone()
                .and_then(|app| launch(&app, port, opens_browser, print_message))
            {
                Ok(_server) => loop {
                    thread::park();
                },
                Err(error) => (format!("{error:#}"), ExitCode::FAILURE),
            }
        }
        Err(error) => (format!("{error}\n\n{}", help()), USAGE_ERROR.into()),
    };
    print_message(&error);
    status
}

fn help() -> String {
    format!(
        "\
usage: cargo run [-- OPTIONS]

Builds the app, serves it on this machine and opens it in your browser.

  --port P   Serve the app on this port. The default is {PORT}, or a spare port
             if that one is taken.
  --no-open  Print the app's URL without opening a browser.

{INSTALLATION_HINT}"
    )
}

fn parse_arguments(mut parser: Parser) -> Result<Arguments> {
    let mut port = None;
    let mut opens_browser = true;
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Short('h') | Arg::Long("help") => return Ok(Arguments::Help),
            Arg::Long("no-open") => opens_browser = false,
            Arg::Long("port" | "app-port") => {
                let given = parser.value()?;
                match given.to_str().and_then(|text| text.parse().ok()) {
                    Some(number) => port = Some(number),
                    None => bail!("--port needs a number from 0 to 65535, not {given:?}"),
                }
            }
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(Arguments::Launch {
        port,
        opens_browser,
    })
}

fn app_of_this_clone() -> Result<App> {
    // Prefer the path at run time: with a shared target folder, the built-in path can be that of another clone.
    let package = env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| env!("CARGO_MANIFEST_DIR").into(), PathBuf::from);
    let program = env::current_exe()?;
    let grandparent = |path: &Path| path.ancestors().nth(2).map(Path::to_path_buf);
    Ok(App {
        root: grandparent(&package).context("this package is not in a clone")?,
        target: grandparent(&program).context("this program is not in cargo's output")?,
        purpose: Purpose::Run,
        bundler: None,
    })
}

fn print_message(message: &str) {
    eprintln!("glassraft: {message}");
}
