//! A class that votes with its phones: what the process that serves the app reports, and what it is told.

use glassraft_class_protocol as protocol;

pub use protocol::{ClassReport, PhoneQuestion, VotePhase};

/// The app knows all languages and all kinds of pieces as constants.
type Tag = &'static str;

pub type ClassOrder = protocol::ClassOrder<Tag>;
pub type PhoneResult = protocol::PhoneResult<Tag>;
pub type PhoneScreen = protocol::PhoneScreen<Tag>;
pub type PhoneTexts = protocol::PhoneTexts<Tag>;
pub type PhoneTranslation = protocol::PhoneTranslation<Tag>;
pub type Pieces = protocol::Pieces<Tag>;
