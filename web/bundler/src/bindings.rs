//! The JavaScript through which a browser loads a module.

use std::path::Path;

use anyhow::Result;
use wasm_bindgen_cli_support::Bindgen;

/// Writes `NAME.js` and `NAME_bg.wasm` into the folder.
pub(crate) fn generate(compiled: &Path, name: &str, folder: &Path) -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.input_path(compiled).out_name(name);
    // The names of the functions would be a third of the module, and only a debugger reads them.
    bindgen.remove_name_section(true).demangle(false);
    bindgen.web(true)?.typescript(false).generate(folder)
}
