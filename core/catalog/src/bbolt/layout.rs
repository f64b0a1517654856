//! The sizes and marks of a file. Its numbers have the byte order of the machine that wrote it.

use std::hash::Hasher as _;

use bytes::Bytes;
use fnv::FnvHasher;

/// A key of a bucket, and its value.
pub type Pair = (Bytes, Bytes);

/// A page begins with its number (8 bytes), its kind (2), its number of elements (2), and the number of further pages
/// that it fills (4).
pub(super) const HEADER_BYTES: usize = 16;

/// The size of an element. Elements follow the header, and their keys and values follow them. A branch element has the offset of its key (4
/// bytes), the key's size (4), and a page (8). A leaf element has flags, the offset, and both sizes (4 each).
pub(super) const ELEMENT_BYTES: usize = 16;

/// The value of a bucket has its root page (8 bytes) and a counter (8). If the page is 0, a leaf follows in its place.
pub(super) const BUCKET_BYTES: usize = 16;

/// The kinds of pages.
pub(super) const BRANCH: u16 = 0x01;
pub(super) const LEAF: u16 = 0x02;
pub(super) const META: u16 = 0x04;
pub(super) const FREELIST: u16 = 0x10;

/// A meta page holds this magic number, the version, the page size and flags (4 bytes each), the root bucket (16), the page of the
/// freelist, the number of pages, the number of the transaction, and a checksum of all that (8 each).
pub(super) const MAGIC: u32 = 0xED0C_DAED;
pub(super) const VERSION: u32 = 2;
pub(super) const CHECKED_BYTES: usize = 56;

pub(super) fn checksum(meta: &[u8]) -> u64 {
    let mut hasher = FnvHasher::default();
    hasher.write(meta);
    hasher.finish()
}
