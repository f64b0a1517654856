//! The texts of the app, from the Fluent files in `web/texts/`.
//!
//! `build.rs` makes a function for each message with at most one argument: `present = Present` in `header.ftl` is
//! `texts::header::present()`, and `all = All { $count } lessons` in `lessons.ftl` is `texts::lessons::all(count)`. A message
//! without arguments is a string, and any other one a [`Phrase`], in which names of nodes and values stay marked.
//!
//! A message with several arguments is a struct with a field for each, so that they cannot be swapped unnoticed.
//! [`phrase!`] fills it in: `side = { $voters } of { $of }` in `views.ftl` is
//! `phrase!(views::Side, voters = up.count, of = up.of)`.
//!
//! A file in `web/texts/en/library/` tells the same as the file with its name, as the story of a library. What it lacks is
//! told in the terms of Raft. A message that is in both files takes the arguments of both, and the [`Voice`]: as the
//! first parameter of a function, or as the field `voice` of a struct.
//!
//! The program has the English files inside. The app loads any other language when it is chosen (`language.rs`).
//!
//! The compiler reports a missing message and a missing or misnamed argument, and a test reports an unused message. The
//! core describes goals and the data of nodes with `wording!` templates, which are translated in `core.po`.

mod argument;
mod bundle;
mod duration;
mod language;
pub mod lessons;
mod lines;
mod list;
mod markup;
pub mod numbers;
mod phrase;
#[cfg(all(test, not(target_family = "wasm")))]
mod tests;
mod voice;
mod wording;

pub use argument::Argument;
pub use duration::duration;
pub use language::{add_language, language, loaded_language, set_language};
pub use lines::{graphemes, unbreakable, width};
pub use list::{list, series};
pub use phrase::{Phrase, Piece};
pub use voice::Voice;
pub use wording::{told, told_phrase};

use language::{File, filled, fixed, voiced};

include!(concat!(env!("OUT_DIR"), "/texts.rs"));
