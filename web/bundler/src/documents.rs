//! The module of `web/documents/`, which the app loads only to open hand-ins or the trace of a lab.

use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;

use crate::bindings;
use crate::files::rename_by_content;

/// The name of the documents module's crate, and of its compiled file.
pub(crate) const CRATE: &str = "glassraft_documents_module";

/// The names of the module's two files, before they get their hashes.
pub(crate) const SCRIPT: &str = "documents.js";
pub(crate) const MODULE: &str = "documents_bg.wasm";

/// Writes the module and its script into the app's folder. Returns the page with an element that names both.
pub(crate) fn add(html: &str, base: &str, folder: &Path, compiled: &Path) -> Result<String> {
    bindings::generate(compiled, "documents", folder)?;
    let script = rename_by_content(folder, SCRIPT)?;
    let module = rename_by_content(folder, MODULE)?;
    Ok(html.replacen("</head>", &(element(base, &script, &module) + "</head>"), 1))
}

pub(crate) fn element(base: &str, script: &str, module: &str) -> String {
    format!(
        r#"<meta name="glassraft-documents" data-script="{base}{script}" data-module="{base}{module}" />"#
    )
}

/// Compiles the module for trunk, which knows only of the app.
pub(crate) fn compile(root: &Path, profile: &str) -> Result<PathBuf> {
    let output = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .current_dir(root)
        .args(["build", "--quiet", "--locked"])
        .args(["--package", "glassraft-documents-module"])
        .args(["--target", "wasm32-unknown-unknown", "--profile", profile])
        .args(["--message-format", "json-render-diagnostics"])
        .stderr(Stdio::inherit())
        .output()
        .context("starting cargo")?;
    ensure!(
        output.status.success(),
        "glassraft-documents could not be compiled"
    );
    let messages = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>();
    let mut own = messages
        .flatten()
        .filter(|message| message["target"]["name"] == CRATE);
    own.find_map(|message| message["filenames"][0].as_str().map(PathBuf::from))
        .context("cargo did not name the module of glassraft-documents")
}
