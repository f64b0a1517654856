//! The manual beside the app.

use std::path::Path;

use anyhow::Result;
use glassraft_hosting::one_file::MANUAL_ELEMENT;
use glassraft_manual::Manual;

/// Writes the manual into the folder. Returns the page with an element that tells the app that it can link there.
pub(crate) fn add(html: &str, root: &Path, folder: &Path) -> Result<String> {
    Manual::render(root, None)?.write(folder)?;
    Ok(html.replacen("</head>", &[MANUAL_ELEMENT, "</head>"].concat(), 1))
}
