//! Every chore of the project. Continuous integration runs the same commands as a developer.
//!
//! `cargo xtask help` lists them; each chore has its module here.

mod bench;
mod book;
mod build;
mod claims;
mod clients;
mod conformance;
mod fuzz;
mod head_start;
mod help;
mod kubernetes;
mod package;
mod page;
mod programs;
mod readme;
mod run;
mod rustdoc;
mod screenshots;
mod serve;
mod setup;
mod sizes;
mod smoke;
mod soak;
mod test;
mod ui;
mod wasm;

use anyhow::{Result, bail};
use lexopt::{Arg, Parser, ValueExt as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

fn main() -> ExitCode {
    match rustdoc::stand_in().unwrap_or_else(|| dispatch(Parser::from_env())) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            ui::fail(&error);
            ExitCode::FAILURE
        }
    }
}

fn dispatch(mut args: Parser) -> Result<()> {
    // `--help` counts anywhere before `--`.
    if std::env::args()
        .take_while(|word| word != "--")
        .any(|word| word == "--help")
    {
        print!("{}", help::TEXT);
        return Ok(());
    }
    let chore = match args.next()? {
        None | Some(Arg::Short('h')) => "help".to_owned(),
        Some(Arg::Value(value)) => value.string()?,
        Some(other) => return Err(other.unexpected().into()),
    };
    match chore.as_str() {
        "help" => {
            print!("{}", help::TEXT);
            Ok(())
        }
        "setup" => setup::chore(args),
        "build" => build::chore(args),
        "book" => book::chore(args),
        "smoke" => smoke::chore(args),
        "package" => package::chore(args),
        "serve" => serve::chore(args),
        "test" => test::chore(args),
        "screenshots" => screenshots::chore(args),
        "readme" => readme::chore(args),
        "bench" => bench::chore(args),
        "fuzz" => fuzz::chore(args),
        "claims" => claims::chore(args),
        "kubernetes" => kubernetes::chore(args),
        "conformance" => conformance::chore(args),
        unknown => bail!("there is no command {unknown:?}\n\n{}", help::TEXT),
    }
}

/// The root of this clone.
fn root() -> PathBuf {
    // Prefer the path at run time: with a shared target folder, the built-in path can be
    // that of another clone.
    let package = std::env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    package
        .parent()
        .map_or_else(|| PathBuf::from("."), Path::to_path_buf)
}

/// The folder of cargo's output: this program is in a folder of it.
fn target() -> PathBuf {
    let program = std::env::current_exe().unwrap_or_default();
    let folder = program.parent().and_then(Path::parent);
    folder.map_or_else(|| root().join("target"), Path::to_path_buf)
}

/// Refuses further arguments.
fn no_more(mut args: Parser) -> Result<()> {
    match args.next()? {
        None => Ok(()),
        Some(arg) => Err(arg.unexpected().into()),
    }
}
