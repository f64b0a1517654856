//! A protobuf compiler, which the build of the crate `etcd-client` needs. Only tests use that crate.
//!
//! protox takes the place of Google's `protoc`, because cargo can install it on any system and without root.

use super::cache::Cache;
use super::wasm_bindgen::BUILD_FAST;
use crate::run::cargo;
use anyhow::Result;
use std::env;
use std::path::{Path, PathBuf};

/// The variable in which build scripts look for the compiler.
pub(crate) const VARIABLE: &str = "PROTOC";

const VERSION: &str = "0.10.0";

/// The compiler that the user has named, or else protox.
pub(crate) fn find_or_install() -> Result<PathBuf> {
    if let Some(named) = env::var_os(VARIABLE) {
        return Ok(named.into());
    }
    let installer = |folder: &Path| {
        let mut command = cargo();
        command.envs(BUILD_FAST).args(["install", "--locked"]);
        command.args(["--features", "bin", "protox"]);
        command.args(["--version", VERSION, "--root"]).arg(folder);
        command
    };
    let folder =
        Cache::open()?.install(&format!("protox-{VERSION}"), "half a minute", installer)?;
    Ok(folder.join("bin").join("protox"))
}
