//! Asks rustdoc to describe crates in JSON.
//!
//! The format is unstable, so rustdoc writes it only with `RUSTC_BOOTSTRAP=1`. Several build scripts watch that variable,
//! and `cargo doc` would compile everything that depends on them again. So this module starts rustdoc itself, which
//! changes nothing in the target folder.

use crate::cargo::{Library, output};
use anyhow::{Context as _, Result, ensure};
use rustdoc_types::{Crate, FORMAT_VERSION};
use std::env;
use std::process::Command;
use std::thread;

/// Private and hidden items are included, because a new private field breaks a struct literal, too.
const OPTIONS: [&str; 7] = [
    "-Zunstable-options",
    "--output-format=json",
    "--output=-",
    "--crate-type=lib",
    "--document-private-items",
    "--document-hidden-items",
    "--cap-lints=allow",
];

/// Describes several crates at the same time, and keeps their order.
pub(crate) fn describe_all(libraries: &[Library]) -> Result<Vec<Crate>> {
    thread::scope(|scope| {
        let start = |library| scope.spawn(move || describe(library));
        let running: Vec<_> = libraries.iter().map(start).collect();
        running
            .into_iter()
            .map(|thread| thread.join().expect("describing a crate does not panic"))
            .collect()
    })
}

fn describe(library: &Library) -> Result<Crate> {
    let target = &library.target;
    let mut rustdoc = Command::new(env::var_os("RUSTDOC").unwrap_or_else(|| "rustdoc".into()));
    rustdoc
        .env("RUSTC_BOOTSTRAP", "1")
        .env("CARGO_PKG_VERSION", env!("CARGO_PKG_VERSION"))
        .args(OPTIONS)
        .args(["--crate-name", &target.name, "--edition", &target.edition])
        .arg(&target.src_path);
    for feature in &library.features {
        rustdoc.arg(format!("--cfg=feature=\"{feature}\""));
    }
    for (name, file) in &library.dependencies {
        rustdoc.arg(format!("--extern={name}={}", file.display()));
    }
    // The indirect dependencies are in the same folder as the direct ones.
    if let Some(folder) = library
        .dependencies
        .first()
        .and_then(|(_, file)| file.parent())
    {
        rustdoc.arg(format!("-Ldependency={}", folder.display()));
    }
    let json = output(&mut rustdoc).with_context(|| format!("describing {}", target.name))?;
    let advice = "the version of rustdoc-types in Cargo.toml must match the toolchain";
    let described: Crate = serde_json::from_slice(&json).context(advice)?;
    ensure!(
        described.format_version == FORMAT_VERSION,
        "rustdoc writes format {}, and {advice}",
        described.format_version
    );
    Ok(described)
}
