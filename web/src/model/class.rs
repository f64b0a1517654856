//! A class that votes with its phones: what the process that serves the page reports, and what it is told.

use glassraft_class_protocol as protocol;

pub(crate) use protocol::{ClassReport, PhoneQuestion, VotePhase};

/// The page knows all languages and all kinds of pieces as constants.
type Tag = &'static str;

pub(crate) type ClassOrder = protocol::ClassOrder<Tag>;
pub(crate) type PhoneResult = protocol::PhoneResult<Tag>;
pub(crate) type PhoneScreen = protocol::PhoneScreen<Tag>;
pub(crate) type PhoneTexts = protocol::PhoneTexts<Tag>;
pub(crate) type PhoneTranslation = protocol::PhoneTranslation<Tag>;
pub(crate) type Pieces = protocol::Pieces<Tag>;
