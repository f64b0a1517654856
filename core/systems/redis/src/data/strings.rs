//! Strings and counters.

use bytes::Bytes;

use super::numbers::parse;
use super::{Data, Keyspace, Stored, WrongType};

/// Why a number cannot be changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IncrementError {
    WrongType,
    NotANumber,
    Overflow,
}

impl Keyspace {
    /// The string at a key.
    pub(crate) fn string(&self, key: &[u8], now_ms: u64) -> Result<Option<&Bytes>, WrongType> {
        match self.stored(key, now_ms).map(|entry| &entry.value) {
            None => Ok(None),
            Some(Data::String(text)) => Ok(Some(text)),
            Some(_) => Err(WrongType),
        }
    }

    /// Adds to the number at a key, which begins with 0. The key keeps its expiry.
    pub(crate) fn increment(
        &mut self,
        key: &Bytes,
        by: i64,
        now_ms: u64,
    ) -> Result<i64, IncrementError> {
        let text = self
            .string(key, now_ms)
            .map_err(|WrongType| IncrementError::WrongType)?;
        let number = match text {
            None => 0,
            Some(text) => parse(text).ok_or(IncrementError::NotANumber)?,
        };
        let sum = number.checked_add(by).ok_or(IncrementError::Overflow)?;
        self.replace_string(key, sum.to_string().into(), now_ms);
        Ok(sum)
    }

    /// Appends to the string at a key. Returns its new length.
    pub(crate) fn append(
        &mut self,
        key: &Bytes,
        more: &[u8],
        now_ms: u64,
    ) -> Result<usize, WrongType> {
        let text = self.string(key, now_ms)?;
        let text = [text.map_or(&[][..], |text| text), more].concat();
        let length = text.len();
        self.replace_string(key, text.into(), now_ms);
        Ok(length)
    }

    /// Replaces the string at a key, which keeps its expiry.
    pub(crate) fn replace_string(&mut self, key: &Bytes, text: Bytes, now_ms: u64) {
        let expires_at_ms = self
            .stored(key, now_ms)
            .and_then(|entry| entry.expires_at_ms);
        let value = Data::String(text);
        self.set(
            key.clone(),
            Stored {
                value,
                expires_at_ms,
            },
        );
    }
}
