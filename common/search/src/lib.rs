//! The search of the app and of `glassraft search`.
//!
//! `glassraft-corpus` gathers what can be found as a [`Corpus`] for each language. An [`Index`] cuts its entries into
//! *passages*, such as a title, a declared question or a paragraph, and weighs their stems with BM25 (`passages.rs`).
//! Each word of a query becomes a *concept*: the stems that it may stand for, through a synonym, a typing error or a
//! missing ending (`query.rs`). An entry is a result only if it covers enough of the concepts, where a word that occurs
//! nowhere weighs most, so a question on another subject finds nothing (`rank.rs`).
//!
//! The files in `words/` list the synonyms and rewordings, the words that say little, and those that belong to our subject.
//!
//! A result is an address, so the app and the program share one index. `web/src/ui/shared/search/actions.rs` decides what
//! `#action=NAME` does at the shown moment, and `#mark=ID` points at something that `legend.ftl` explains.

mod entry;
mod index;
mod language;
mod passages;
mod query;
mod rank;
mod rewordings;
mod synonyms;
mod vocabulary;
mod words;

pub use entry::{Corpus, Entry, Hit, Kind};
pub use index::{Index, MAX_RESULTS};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
