//! What the app holds and does, apart from its components.
//!
//! - [`session`]: the run, its branches and its console, and the store that drives them;
//! - [`storage`]: sessions in the browser's database;
//! - [`browser`]: the browser's functions, each behind one small function.
//!
//! Each of these imports only those after it, and the crates in `web/layers/`.

#![allow(
    rustdoc::private_intra_doc_links,
    reason = "only our own code uses this crate, and reads its documentation with the private items"
)]

pub mod browser;
pub mod session;
pub mod storage;

use glassraft_formats as formats;
use glassraft_model as model;
use glassraft_texts as texts;
use glassraft_words as words;
