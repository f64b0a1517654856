//! Reads the buckets of a file, which may be damaged. Keys and values share the memory of the file.

use std::collections::BTreeSet;
use std::fmt;

use bytes::Bytes;
use sha2::{Digest as _, Sha256};

use super::layout::{
    BRANCH, BUCKET_BYTES, CHECKED_BYTES, ELEMENT_BYTES, HEADER_BYTES, LEAF, MAGIC, Pair, VERSION,
    checksum,
};

/// The size of a disk sector. The size of a page is a multiple of it, so any bytes beyond a file's last sector are its hash.
const SECTOR_BYTES: usize = 512;
const HASH_BYTES: usize = 32;

/// The page sizes to try, because a damaged first page does not tell its size.
const PAGE_SIZES: [usize; 7] = [
    1 << 10,
    1 << 11,
    1 << 12,
    1 << 13,
    1 << 14,
    1 << 15,
    1 << 16,
];

/// How many bytes at the start of a file contain both meta pages, whatever their size.
pub const START_BYTES: usize = 2 << 16;

/// The pages that belong to no bucket: both meta pages, and the list of free pages.
const FIXED_PAGES: usize = 3;

/// Why a file cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileError {
    /// The file has no valid meta page.
    NoDatabase,
    /// The file is shorter than its meta page says.
    CutOff,
    /// The page with this number is invalid.
    Page(usize),
    /// The bucket with this name is missing, or has a record that etcd does not write.
    Bucket(&'static str),
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoDatabase => f.write_str("it is not an etcd snapshot, or its header is damaged"),
            Self::CutOff => f.write_str("the snapshot is incomplete; copy it again"),
            Self::Page(page) => write!(f, "page {page} of the snapshot is damaged"),
            Self::Bucket(name) => write!(
                f,
                "it is a bbolt file, but its `{name}' bucket is missing or not in etcd's format"
            ),
        }
    }
}

impl std::error::Error for FileError {}

/// Whether a file begins as one of bbolt. Given [`START_BYTES`], it also recognises a file whose first page is damaged.
#[must_use]
pub fn is_database(start: &[u8]) -> bool {
    Order::of(start).is_some() || Meta::newest(start).is_some()
}

/// The total size of the pages of a file, according to the meta pages at its start.
#[must_use]
pub fn stated_bytes(start: &[u8]) -> Option<u64> {
    Meta::newest(start).map(|meta| (meta.pages as u64).saturating_mul(meta.page_bytes as u64))
}

/// The order of the bytes in a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Order {
    Little,
    Big,
}

impl Order {
    /// The order in which a meta page has its magic number.
    fn of(page: &[u8]) -> Option<Self> {
        let mut both = [Self::Little, Self::Big].into_iter();
        both.find(|order| order.number(page, HEADER_BYTES, 4) == Some(MAGIC.into()))
    }

    /// Reads an integer of `size` bytes at the offset `at`.
    fn number(self, bytes: &[u8], at: usize, size: usize) -> Option<u64> {
        let digits = bytes.get(at..)?.get(..size)?.iter();
        let append = |high: u64, low: &u8| high << 8 | u64::from(*low);
        Some(match self {
            Self::Little => digits.rfold(0, append),
            Self::Big => digits.fold(0, append),
        })
    }

    fn index(self, bytes: &[u8], at: usize, size: usize) -> Option<usize> {
        self.number(bytes, at, size)?.try_into().ok()
    }
}

struct Meta {
    order: Order,
    page_bytes: usize,
    root: usize,
    pages: usize,
    transaction: u64,
}

impl Meta {
    fn read(page: &[u8]) -> Option<Self> {
        let order = Order::of(page)?;
        let meta = page.get(HEADER_BYTES..)?;
        let is_valid = order.number(meta, 4, 4)? == u64::from(VERSION)
            && order.number(meta, CHECKED_BYTES, 8)? == checksum(&meta[..CHECKED_BYTES]);
        is_valid.then_some(Self {
            order,
            page_bytes: order
                .index(meta, 8, 4)
                .filter(|size| PAGE_SIZES.contains(size))?,
            root: order.index(meta, 16, 8)?,
            pages: order.index(meta, 40, 8)?,
            transaction: order.number(meta, 48, 8)?,
        })
    }

    /// The newer of the valid meta pages, which transactions write in turn.
    fn newest(file: &[u8]) -> Option<Self> {
        let first = Self::read(file);
        let sizes = first
            .as_ref()
            .map_or(PAGE_SIZES.to_vec(), |known| vec![known.page_bytes]);
        let second = sizes
            .into_iter()
            .find_map(|size| Self::read(file.get(size..)?).filter(|meta| meta.page_bytes == size));
        first
            .into_iter()
            .chain(second)
            .max_by_key(|one| one.transaction)
    }
}

/// A snapshot, or the file `member/snap/db` of a member.
#[derive(Debug)]
pub struct Database {
    file: Bytes,
    order: Order,
    page_bytes: usize,
    root: usize,
    /// The names of the buckets, with their values.
    buckets: Vec<Pair>,
}

impl Database {
    /// Reads the names of the buckets.
    ///
    /// # Errors
    /// The file is none of bbolt, or is damaged.
    pub fn open(file: Bytes) -> Result<Self, FileError> {
        let meta = Meta::newest(&file).ok_or(FileError::NoDatabase)?;
        if meta.pages > file.len() / meta.page_bytes {
            return Err(FileError::CutOff);
        }
        let mut database = Self {
            file,
            order: meta.order,
            page_bytes: meta.page_bytes,
            root: meta.root,
            buckets: Vec::new(),
        };
        database.buckets = database.tree(meta.root)?;
        Ok(database)
    }

    /// Whether the file ends with a SHA-256 that does not match it. A program that opens a snapshot as a database changes it.
    #[must_use]
    pub fn is_changed(&self) -> bool {
        self.differing_hashes().is_some()
    }

    /// The SHA-256 at the end of the file and that of its content, if the file [is changed](Self::is_changed).
    #[must_use]
    pub fn differing_hashes(&self) -> Option<[Vec<u8>; 2]> {
        let (pages, stored) = self.file.split_at(self.file.len() - HASH_BYTES);
        let computed = self.has_hash().then(|| Sha256::digest(pages).to_vec())?;
        (computed != stored).then(|| [stored.to_vec(), computed])
    }

    /// Whether etcd finds a hash at the end of the file (`etcdutl/snapshot/v3_snapshot.go`, `hasChecksum`).
    #[must_use]
    pub fn has_hash(&self) -> bool {
        self.file.len() % SECTOR_BYTES == HASH_BYTES
    }

    /// Whether a big-endian machine wrote the file. bbolt reads only files in the byte order of its own machine.
    #[must_use]
    pub fn is_big_endian(&self) -> bool {
        self.order == Order::Big
    }

    /// The size of the pages that no bucket uses. They have to be counted, because etcd saves no list of them.
    ///
    /// # Errors
    /// A page of any bucket is damaged.
    pub fn free_bytes(&self) -> Result<u64, FileError> {
        let roots = self
            .buckets
            .iter()
            .filter_map(|(_, value)| self.order.index(value, 0, 8));
        let trees = roots.filter(|root| *root != 0).chain([self.root]);
        let used = self.walk(trees.collect(), drop)? + FIXED_PAGES;
        let free = (self.file.len() / self.page_bytes).saturating_sub(used);
        Ok((free * self.page_bytes) as u64)
    }

    /// The pairs of a bucket, in the order of their keys; `None` if there is no such bucket.
    ///
    /// # Errors
    /// A page is damaged.
    pub fn bucket(&self, name: &'static str) -> Result<Option<Vec<Pair>>, FileError> {
        let Some((_, value)) = self.buckets.iter().find(|(key, _)| key == name) else {
            return Ok(None);
        };
        let root = if value.len() >= BUCKET_BYTES {
            self.order.index(value, 0, 8)
        } else {
            None
        };
        let pairs = match root.ok_or(FileError::Bucket(name))? {
            0 => leaf(self.order, &value.slice(BUCKET_BYTES..)).ok_or(FileError::Bucket(name))?,
            page => self.tree(page)?,
        };
        Ok(Some(pairs))
    }

    fn tree(&self, root: usize) -> Result<Vec<Pair>, FileError> {
        let mut pairs = Vec::new();
        self.walk(vec![root], |more| pairs.extend(more))?;
        Ok(pairs)
    }

    /// Visits the leaves below some pages, and counts the pages. No page is read twice, so the time is limited by the
    /// size of the file.
    fn walk(
        &self,
        mut waiting: Vec<usize>,
        mut visit: impl FnMut(Vec<Pair>),
    ) -> Result<usize, FileError> {
        let order = self.order;
        let mut seen = BTreeSet::new();
        while let Some(id) = waiting.pop() {
            let damaged = FileError::Page(id);
            let page = self.page(id).ok_or(damaged)?;
            if !(id..id + page.len() / self.page_bytes).all(|part| seen.insert(part)) {
                return Err(damaged);
            }
            if order.number(&page, 8, 2) == Some(BRANCH.into()) {
                for at in elements(order, &page).ok_or(damaged)?.rev() {
                    waiting.push(order.index(&page, at + 8, 8).ok_or(damaged)?);
                }
            } else {
                visit(leaf(order, &page).ok_or(damaged)?);
            }
        }
        Ok(seen.len())
    }

    /// The bytes of a page, including its overflow pages.
    fn page(&self, id: usize) -> Option<Bytes> {
        let rest = self.file.get(id.checked_mul(self.page_bytes)?..)?;
        let size = self
            .order
            .index(rest, 12, 4)?
            .checked_add(1)?
            .checked_mul(self.page_bytes)?;
        let page = rest.get(..size)?;
        if self.order.index(rest, 0, 8) != Some(id) {
            return None;
        }
        Some(self.file.slice_ref(page))
    }
}

/// The offsets of the elements of a page.
fn elements(order: Order, page: &[u8]) -> Option<impl DoubleEndedIterator<Item = usize> + use<>> {
    let places = 0..order.index(page, 10, 2)?;
    Some(places.map(|place| HEADER_BYTES + place * ELEMENT_BYTES))
}

/// The pairs of a leaf. They follow each other, so together they are no larger than the page.
fn leaf(order: Order, page: &Bytes) -> Option<Vec<Pair>> {
    order
        .number(page, 8, 2)
        .filter(|kind| *kind == u64::from(LEAF))?;
    let mut end = 0;
    let pair = |at: usize| {
        let key = at
            .checked_add(order.index(page, at + 4, 4)?)
            .filter(|start| *start >= end)?;
        let value = key.checked_add(order.index(page, at + 8, 4)?)?;
        end = value
            .checked_add(order.index(page, at + 12, 4)?)
            .filter(|last| *last <= page.len())?;
        Some((page.slice(key..value), page.slice(value..end)))
    };
    elements(order, page)?.map(pair).collect()
}
