//! What a message is about: numbers, names and other phrases.

use fluent_bundle::FluentValue;
use glassraft_base::NodeId;
use glassraft_world::SystemKind;

use super::markup;
use super::phrase::{Phrase, Piece};

/// An argument of a message.
#[derive(Clone, Debug, PartialEq)]
pub enum Argument {
    /// A number, which also selects the plural form.
    Number(u64),
    /// A name that selects a variant, and is never shown.
    Choice(&'static str),
    Phrase(Phrase),
}

impl From<Argument> for FluentValue<'static> {
    fn from(argument: Argument) -> Self {
        match argument {
            Argument::Number(number) => Self::from(number),
            Argument::Choice(name) => Self::from(name),
            Argument::Phrase(phrase) => Self::from(markup::write(&phrase)),
        }
    }
}

impl From<bool> for Argument {
    fn from(is_so: bool) -> Self {
        Self::Choice(if is_so { "yes" } else { "no" })
    }
}

impl From<SystemKind> for Argument {
    fn from(system: SystemKind) -> Self {
        Self::Choice(system.id())
    }
}

macro_rules! from_phrases {
    ($($text:ty),+) => {
        $(impl From<$text> for Argument {
            fn from(text: $text) -> Self {
                Self::Phrase(text.into())
            }
        })+
    };
}

from_phrases!(Piece, NodeId, &str, String);

impl From<Phrase> for Argument {
    fn from(phrase: Phrase) -> Self {
        Self::Phrase(phrase)
    }
}

impl<T: Clone + Into<Argument>> From<&T> for Argument {
    fn from(value: &T) -> Self {
        T::clone(value).into()
    }
}

impl Argument {
    /// Fluent computes with floats, and its functions here expect counts, so any other number is passed as its digits.
    fn whole(number: i128) -> Self {
        match u64::try_from(number) {
            Ok(count) if count <= 1 << f64::MANTISSA_DIGITS => Self::Number(count),
            _ => number.to_string().into(),
        }
    }
}

macro_rules! from_numbers {
    ($($number:ty),+) => {
        $(impl From<$number> for Argument {
            fn from(number: $number) -> Self {
                Self::whole(number as i128)
            }
        })+
    };
}

from_numbers!(u8, u16, u32, u64, usize, i64);
