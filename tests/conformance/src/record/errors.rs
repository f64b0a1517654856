//! The errors of etcd's API, from its source.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context as _, Result, ensure};
use serde_json::{Value, json};

use super::file;

/// The module that pins the version of etcd.
const MODULE: &str = "tools/reference";

/// Writes the gRPC code and the text of each error.
pub(super) fn record() -> Result<()> {
    let mut list = Command::new("go");
    list.args(["list", "-m", "-f", "{{.Dir}}", "go.etcd.io/etcd/api/v3"]);
    let folder = list
        .current_dir(file(MODULE))
        .output()
        .context("go cannot be started")?;
    ensure!(folder.status.success(), "{folder:?}");
    let folder = String::from_utf8(folder.stdout)?;
    let source = Path::new(folder.trim()).join("v3rpc/rpctypes/error.go");
    let source = fs::read_to_string(&source).with_context(|| source.display().to_string())?;
    let errors: Vec<Value> = source
        .split("status.Error(codes.")
        .skip(1)
        .filter_map(|rest| {
            let (code, rest) = rest.split_once(", \"")?;
            let (text, _) = rest.split_once("\")")?;
            Some(json!({"grpc": code, "text": text}))
        })
        .collect();
    let path = file("native/etcd/recordings/errors.json");
    println!("{}", path.display());
    Ok(fs::write(
        path,
        serde_json::to_string_pretty(&errors)? + "\n",
    )?)
}
