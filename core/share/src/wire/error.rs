//! Errors in the bytes of a link.

use std::fmt;

use crate::limits::LimitError;
use glassraft_base::Behaviour;

/// The inflated bytes of a link are no recording.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DecodeError {
    /// A part is cut off or invalid.
    Unreadable {
        /// The name of the part.
        part: &'static str,
        /// The index of the action, if it is part of one.
        place: Option<usize>,
    },
    /// The link was made by a version whose runs have other events.
    Behaviour {
        /// The behaviour that the link was made for.
        found: Behaviour,
    },
    /// An unknown setting, or an invalid value.
    Setting {
        /// The number of the setting.
        number: u8,
    },
    /// Bytes follow the last action.
    Trailing {
        /// The number of bytes after the last action.
        bytes: usize,
    },
    /// The recording is beyond the limits.
    Limit(LimitError),
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unreadable { part, place } => {
                if let Some(place) = place {
                    write!(f, "actions[{place}]: ")?;
                }
                write!(f, "the {part} cannot be read")
            }
            Self::Behaviour { found } => write!(
                f,
                "it was recorded with behaviour {found} of the simulation, but this version has behaviour \
                 {}, so the run would differ",
                Behaviour::PRESENT
            ),
            Self::Setting { number } => write!(
                f,
                "setup: setting {number} is unknown or has an invalid value"
            ),
            Self::Trailing { bytes } => write!(f, "it has {bytes} B of trailing data"),
            Self::Limit(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for DecodeError {}

pub(super) fn unreadable(part: &'static str, place: Option<usize>) -> DecodeError {
    DecodeError::Unreadable { part, place }
}
