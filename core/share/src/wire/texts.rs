//! Keys, values and other texts, each of which a link holds only once.
//!
//! All texts are in one list, in the order in which actions refer to them. The first reference to
//! a text is 0, for the next text of the list. Later references are its position there, from 1.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::bytes::{put, take};

pub(super) type TextRef = u32;

/// Writes the list of texts.
#[derive(Debug, Default)]
pub(super) struct TextWriter {
    places: BTreeMap<Bytes, TextRef>,
    list: Vec<u8>,
}

impl TextWriter {
    /// The reference to a text, which is added to the list if it is new.
    pub(super) fn add(&mut self, text: &Bytes) -> TextRef {
        if let Some(place) = self.places.get(text) {
            return *place;
        }
        let place = u32::try_from(self.places.len() + 1).unwrap_or(u32::MAX);
        self.places.insert(text.clone(), place);
        put(&mut self.list, &&text[..]);
        0
    }

    /// The bytes of the list.
    pub(super) fn into_list(self) -> Vec<u8> {
        self.list
    }
}

/// Finds texts by their references. They share the memory of the list.
#[derive(Debug)]
pub(super) struct TextReader {
    /// The texts that were referred to.
    known: Vec<Bytes>,
    /// The bytes of all other texts.
    rest: Bytes,
}

impl TextReader {
    /// Reads the texts of a list.
    pub(super) fn new(list: &[u8]) -> Self {
        Self {
            known: Vec::new(),
            rest: Bytes::copy_from_slice(list),
        }
    }

    pub(super) fn get(&mut self, reference: TextRef) -> Option<Bytes> {
        let Some(place) = reference.checked_sub(1) else {
            return self.next();
        };
        self.known.get(usize::try_from(place).ok()?).cloned()
    }

    /// The text of a reference, if it is UTF-8.
    pub(super) fn string(&mut self, reference: TextRef) -> Option<String> {
        String::from_utf8(self.get(reference)?.into()).ok()
    }

    fn next(&mut self) -> Option<Bytes> {
        let mut rest = &self.rest[..];
        let text = self.rest.slice_ref(take(&mut rest)?);
        self.rest = self.rest.slice_ref(rest);
        self.known.push(text.clone());
        Some(text)
    }

    /// The number of bytes after the last text that was referred to.
    pub(super) fn left(&self) -> usize {
        self.rest.len()
    }
}
