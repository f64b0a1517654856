//! `cargo xtask package`: what people download. An archive with the program, which npm installs, too, and a wheel. Both
//! have the fixtures for test suites. The app comes as an archive for web hosts and installations, and as a single file.

use crate::build;
use crate::page::dist;
use crate::run::{check, command, copy_folder, output};
use crate::setup::{Tool, python, set_up};
use crate::ui::say;
use anyhow::{Context, Result};
use lexopt::Parser;
use std::fs;
use std::path::Path;

/// What is in the archive beside the program. The last three make it a package for npm.
const FILES: [&str; 7] = [
    "README.md",
    "CHANGELOG.md",
    "LICENSE-APACHE",
    "LICENSE-MIT",
    "cli/fixtures/glassraft/glassraft.mjs",
    "cli/fixtures/glassraft/glassraft.d.mts",
    "cli/fixtures/glassraft/package.json",
];

/// The cargo profile of what is downloaded: small, and slow to build.
const PROFILE: &str = "archive";

pub(crate) fn chore(args: Parser) -> Result<()> {
    crate::no_more(args)?;
    set_up(&[Tool::WasmTarget, Tool::Python])?;
    build::build_page()?;
    let program = build::build_program(PROFILE)?;
    let folder = crate::target().join("package");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    fs::create_dir_all(&folder)?;
    archive(&program, &folder)?;
    wheel(&folder)?;
    app(&folder)?;
    fs::copy(dist().join("glassraft.html"), folder.join("glassraft.html"))?;
    for entry in fs::read_dir(&folder)? {
        say(entry?.path().display());
    }
    Ok(())
}

/// Packs the program. The archive's name says for which system it is.
fn archive(program: &Path, folder: &Path) -> Result<()> {
    let name = format!("glassraft-{}-{}", env!("CARGO_PKG_VERSION"), host()?);
    let inside = folder.join(&name);
    fs::create_dir(&inside)?;
    let files = FILES.map(|file| crate::root().join(file));
    for file in files.into_iter().chain([program.to_owned()]) {
        let file_name = file.file_name().context("the path has no file name")?;
        fs::copy(&file, inside.join(file_name))?;
    }
    pack(folder, &name)
}

/// Packs the static files of the app.
fn app(folder: &Path) -> Result<()> {
    let name = format!("glassraft-{}-app", env!("CARGO_PKG_VERSION"));
    copy_folder(&dist(), &folder.join(&name))?;
    for licence in FILES.iter().filter(|file| file.starts_with("LICENSE")) {
        fs::copy(
            crate::root().join(licence),
            folder.join(&name).join(licence),
        )?;
    }
    pack(folder, &name)
}

/// Replaces the subfolder with this name by an archive of it.
fn pack(folder: &Path, name: &str) -> Result<()> {
    // Windows comes with a tar that writes zip files.
    let ending = if cfg!(windows) { "zip" } else { "tar.gz" };
    let mut tar = command("tar");
    tar.args(["-a", "-c", "-f"])
        .arg(folder.join(format!("{name}.{ending}")));
    check(tar.arg("-C").arg(folder).arg(name))?;
    fs::remove_dir_all(folder.join(name))?;
    Ok(())
}

/// The system that the program runs on, as Rust names it.
fn host() -> Result<String> {
    let version = output(command("rustc").arg("-vV")).context("cannot run `rustc -vV'")?;
    let host = version.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host
        .context("`rustc -vV' did not report a host")?
        .to_owned())
}

/// Packs the program for pip.
fn wheel(folder: &Path) -> Result<()> {
    let mut maturin = command(python::maturin()?);
    maturin
        .args([
            "build",
            "--profile",
            PROFILE,
            "--locked",
            "--manifest-path",
            "cli/Cargo.toml",
            "--out",
        ])
        .arg(folder)
        .env("GLASSRAFT_PAGE", dist());
    check(&mut maturin)
}
