//! The fields of a message in protobuf.

use prost::encoding::{WireType, decode_key, decode_varint};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Raw<'a> {
    /// A number or a truth value.
    Number(u64),
    /// A text, bytes or another message.
    Bytes(&'a [u8]),
}

impl<'a> Raw<'a> {
    pub(super) fn bytes(self) -> Option<&'a [u8]> {
        match self {
            Self::Bytes(bytes) => Some(bytes),
            Self::Number(_) => None,
        }
    }

    pub(super) fn text(self) -> Option<&'a str> {
        std::str::from_utf8(self.bytes()?).ok()
    }
}

/// The fields of a message in their order, with their numbers. The iterator ends at the first bytes that cannot be parsed. If a long
/// value has been truncated, its last field is returned as far as it goes.
pub(super) fn fields(mut message: &[u8]) -> impl Iterator<Item = (u32, Raw<'_>)> {
    std::iter::from_fn(move || {
        let (number, wire_type) = decode_key(&mut message).ok()?;
        let raw = match wire_type {
            WireType::Varint => Raw::Number(decode_varint(&mut message).ok()?),
            WireType::LengthDelimited => {
                let length = usize::try_from(decode_varint(&mut message).ok()?).ok()?;
                Raw::Bytes(message.split_off(..length.min(message.len()))?)
            }
            WireType::SixtyFourBit => {
                let bytes = message.split_off(..8)?;
                Raw::Number(u64::from_le_bytes(bytes.try_into().ok()?))
            }
            WireType::ThirtyTwoBit => {
                let bytes = message.split_off(..4)?;
                Raw::Number(u32::from_le_bytes(bytes.try_into().ok()?).into())
            }
            WireType::StartGroup | WireType::EndGroup => return None,
        };
        Some((number, raw))
    })
}

/// The first field with this number.
pub(super) fn field(message: &[u8], number: u32) -> Option<Raw<'_>> {
    let mut fields = fields(message);
    fields.find_map(|(found, raw)| (found == number).then_some(raw))
}
