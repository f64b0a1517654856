//! The interface that the app calls (`web/session/src/browser/documents.rs`).

#![cfg(target_family = "wasm")]

pub mod trace;

use glassraft_documents::{Decoding, Opener};
use wasm_bindgen::prelude::wasm_bindgen;

/// An [`Opener`] for JavaScript.
#[wasm_bindgen]
pub struct Files(Opener);

/// See [`Decoding::new`].
#[wasm_bindgen]
pub fn begin(encoding: Option<String>, locale: &str) -> Result<Files, String> {
    let decoding = encoding.map_or_else(
        || Decoding::new(None, Some(locale)),
        |label| Decoding::new(Some(&label), Some(locale)),
    )?;
    Ok(Files(Opener::new(decoding)))
}

#[wasm_bindgen]
impl Files {
    /// Adds a file with its content.
    pub fn add(&mut self, path: &str, bytes: &[u8]) -> Result<(), String> {
        self.0.add(path, Ok(bytes))
    }

    /// Adds a file that the browser could not read.
    pub fn add_unreadable(&mut self, path: &str, reason: &str) -> Result<(), String> {
        self.0.add(path, Err(reason))
    }

    /// The documents as JSON.
    pub fn finish(self) -> Result<String, String> {
        serde_json::to_string(&self.0.finish()).map_err(|error| error.to_string())
    }
}
