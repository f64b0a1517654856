//! Lets a page name files that have yet to be made.
//!
//! Their hashes are not known, so the page names them without, in the folder [`LATER`]. The server of `cargo run` answers there
//! once the whole app has been built.

use anyhow::Result;
use glassraft_hosting::files::LATER;
use glassraft_hosting::one_file::MANUAL_ELEMENT;

use crate::{documents, search};

/// The page with the elements for the search, the module of `web/documents/` and the manual.
pub(crate) fn announce(html: &str, base: &str) -> Result<String> {
    let folder = format!("{base}{LATER}");
    let mut elements =
        documents::element(&folder, documents::SCRIPT, documents::MODULE) + MANUAL_ELEMENT;
    for language in glassraft_languages::all()? {
        elements += &search::element(&language.tag, &folder, &search::file(&language.tag));
    }
    Ok(html.replacen("</head>", &(elements + "</head>"), 1))
}
