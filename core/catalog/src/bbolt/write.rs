//! Writes a new file, with full pages and no free ones.

use bytes::{BufMut as _, Bytes};
use sha2::{Digest as _, Sha256};

use super::layout::{
    BRANCH, BUCKET_BYTES, ELEMENT_BYTES, FREELIST, HEADER_BYTES, LEAF, MAGIC, META, Pair, VERSION,
    checksum,
};

const PAGE_BYTES: usize = 4_096;

/// The page that lists the free ones. It follows the two meta pages.
const FREELIST_PAGE: u64 = 2;

/// The flag of an element whose value is a bucket.
const IS_BUCKET: u32 = 1;

/// A snapshot with these buckets. The keys of a bucket differ, and a pair has less than 4 GiB.
#[must_use]
pub fn snapshot(buckets: Vec<(&'static str, Vec<Pair>)>) -> Vec<u8> {
    let mut file = vec![0; 2 * PAGE_BYTES];
    add_page(&mut file, FREELIST, 0, &[]);
    let trees = buckets.into_iter().map(|(name, pairs)| {
        let mut value = add_tree(&mut file, pairs, 0).to_le_bytes().to_vec();
        value.resize(BUCKET_BYTES, 0);
        (name.into(), value.into())
    });
    let named = trees.collect();
    let root = add_tree(&mut file, named, IS_BUCKET);
    let pages = (file.len() / PAGE_BYTES) as u64;
    let mut start = Vec::new();
    for transaction in 0..2 {
        let mut meta = Vec::new();
        for field in [MAGIC, VERSION, size(PAGE_BYTES), 0] {
            meta.put_u32_le(field);
        }
        for field in [root, 0, FREELIST_PAGE, pages, transaction] {
            meta.put_u64_le(field);
        }
        meta.put_u64_le(checksum(&meta));
        add_page(&mut start, META, 0, &meta);
    }
    file[..start.len()].copy_from_slice(&start);
    let hash = Sha256::digest(&file);
    file.extend(hash);
    file
}

fn size(bytes: usize) -> u32 {
    u32::try_from(bytes).expect("a pair has less than 4 GiB")
}

/// Appends a page to the file, and returns its number.
fn add_page(file: &mut Vec<u8>, kind: u16, elements: usize, content: &[u8]) -> u64 {
    let id = file.len() / PAGE_BYTES;
    let pages = (HEADER_BYTES + content.len()).div_ceil(PAGE_BYTES);
    file.put_u64_le(id as u64);
    file.put_u16_le(kind);
    file.put_u16_le(u16::try_from(elements).expect("a page has room for fewer"));
    file.put_u32_le(size(pages - 1));
    file.extend(content);
    file.resize((id + pages) * PAGE_BYTES, 0);
    id as u64
}

/// Adds the leaves, and then each level of branches. Returns the page of the root.
fn add_tree(file: &mut Vec<u8>, mut pairs: Vec<Pair>, flags: u32) -> u64 {
    pairs.sort();
    let mut level = add_level(file, LEAF, &pairs, |element, place, distance| {
        let (key, value) = &pairs[place];
        for field in [flags, distance, size(key.len()), size(value.len())] {
            element.put_u32_le(field);
        }
    });
    while level.len() > 1 {
        let keys: Vec<Pair> = level
            .iter()
            .map(|(key, _)| (key.clone(), Bytes::new()))
            .collect();
        level = add_level(file, BRANCH, &keys, |element, place, distance| {
            let (key, page) = &level[place];
            element.put_u32_le(distance);
            element.put_u32_le(size(key.len()));
            element.put_u64_le(*page);
        });
    }
    level[0].1
}

/// Fills pages with pairs, and returns the first key and the number of each. `put_element` gets the place of a pair, and
/// the distance from its element to its key.
fn add_level(
    file: &mut Vec<u8>,
    kind: u16,
    pairs: &[Pair],
    put_element: impl Fn(&mut Vec<u8>, usize, u32),
) -> Vec<(Bytes, u64)> {
    let mut pages = Vec::new();
    let mut first = 0;
    while first < pairs.len() || pages.is_empty() {
        let mut used = HEADER_BYTES;
        // A page takes at least two pairs, so that the next level is smaller.
        let fitting = pairs[first..]
            .iter()
            .enumerate()
            .take_while(|(place, (key, value))| {
                used += ELEMENT_BYTES + key.len() + value.len();
                *place < 2 || used <= PAGE_BYTES
            });
        let count = fitting.count();
        let mut content = Vec::new();
        let mut data = Vec::<u8>::new();
        for (place, (key, value)) in pairs[first..first + count].iter().enumerate() {
            put_element(
                &mut content,
                first + place,
                size((count - place) * ELEMENT_BYTES + data.len()),
            );
            data.extend(key.iter().chain(value));
        }
        content.extend(data);
        let key = pairs.get(first).map(|(key, _)| key.clone());
        pages.push((
            key.unwrap_or_default(),
            add_page(file, kind, count, &content),
        ));
        first += count;
    }
    pages
}
