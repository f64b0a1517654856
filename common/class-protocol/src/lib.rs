//! The messages of a class that votes with its phones. Each is JSON on a WebSocket.
//!
//! ```text
//! projector ── ClassOrder ──► glassraft ── PhoneView ──► phone
//!           ◄─ ClassReport ──           ◄──── Vote ─────
//! ```
//!
//! The parameter `Tag` is the type of the short names in a screen: the tags of languages, and the kinds of pieces of a
//! text. The app sends constants (`&'static str`), and the process reads them into a `String`.

mod phone;
mod projector;
mod screen;

pub use phone::{BallotView, PhoneView, ScreenUpdate, Vote};
pub use projector::{ClassOrder, ClassReport, VotePhase};
pub use screen::{PhoneQuestion, PhoneResult, PhoneScreen, PhoneTexts, PhoneTranslation, Pieces};

// Ties the compiled crate to this clone, as `.cargo/config.toml` explains.
const _: Option<&str> = option_env!("GLASSRAFT_CLONE");
