//! Recognises compressed files and archives, and takes a backup out of simple ones.
//!
//! The command line streams archives of any size through libraries. The app has no room for those in its download, so
//! it uses [`unpack`], which knows only the common layouts.

use crc::{CRC_32_ISO_HDLC, Crc};
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use glassraft_catalog::bbolt::is_database;

/// A tar archive consists of blocks of this size, and each file begins with one that describes it.
const TAR_BLOCK_BYTES: usize = 512;

/// How a file is packed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Packing {
    /// Compressed with gzip.
    Gzip,
    /// A ZIP archive.
    Zip,
    /// A tar archive.
    Tar,
    /// A format that Glassraft cannot read, with the name of its program.
    Other(&'static str),
}

impl Packing {
    /// The format of a file that starts with these bytes, if it is packed.
    #[must_use]
    pub fn of(start: &[u8]) -> Option<Self> {
        let marks: [(usize, &[u8], Self); 10] = [
            (0, b"\x1f\x8b", Self::Gzip),
            (0, b"PK\x03\x04", Self::Zip),
            (0, b"PK\x05\x06", Self::Zip),
            (257, b"ustar\0", Self::Tar),
            (257, b"ustar  \0", Self::Tar),
            (0, b"\x28\xb5\x2f\xfd", Self::Other("zstd")),
            (0, b"\xfd7zXZ", Self::Other("xz")),
            (4, b"1AY&SY", Self::Other("bzip2")),
            (0, b"\x04\x22\x4d\x18", Self::Other("lz4")),
            (0, b"7z\xbc\xaf", Self::Other("7z")),
        ];
        let found = marks
            .into_iter()
            .find(|(at, mark, _)| start.get(*at..at + mark.len()) == Some(mark));
        found.map(|(.., packing)| packing)
    }
}

/// The backup in a gzip, ZIP, tar or tar.gz file. Returns `None` unless the file is intact, unpacks to at most `most`
/// bytes, and contains exactly one backup.
#[must_use]
pub fn unpack(file: &[u8], most: usize) -> Option<Vec<u8>> {
    let mut files = match Packing::of(file)? {
        Packing::Gzip => match gunzip(file, most)? {
            inner if Packing::of(&inner) == Some(Packing::Tar) => untar(&inner)?,
            inner => vec![inner],
        },
        Packing::Zip => unzip(file, most)?,
        Packing::Tar => untar(file)?,
        Packing::Other(_) => return None,
    };
    files.retain(|inner| Packing::of(inner).is_none() && is_database(inner));
    if files.len() == 1 { files.pop() } else { None }
}

/// The little-endian number of at most four bytes at a place.
fn number(bytes: &[u8], at: usize, size: usize) -> Option<usize> {
    let digits = bytes.get(at..)?.get(..size)?.iter();
    Some(digits.rfold(0, |high, low| high << 8 | usize::from(*low)))
}

/// The content, if it has this CRC-32.
fn checked(content: Vec<u8>, crc: usize) -> Option<Vec<u8>> {
    (Crc::<u32>::new(&CRC_32_ISO_HDLC).checksum(&content) as usize == crc).then_some(content)
}

/// Reads a single member whose header has no optional field other than the name (RFC 1952).
fn gunzip(file: &[u8], most: usize) -> Option<Vec<u8>> {
    const NAMED: u8 = 8;
    let (body, trailer) = file.get(10..)?.split_last_chunk::<8>()?;
    let deflated = match file[3] {
        0 => body,
        NAMED => body.splitn(2, |byte| *byte == 0).nth(1)?,
        _ => return None,
    };
    let size = number(trailer, 4, 4).filter(|size| *size <= most)?;
    checked(
        decompress_to_vec_with_limit(deflated, size).ok()?,
        number(trailer, 0, 4)?,
    )
}

/// Reads the files that the central directory lists (PKWARE's APPNOTE, 4.3.7, 4.3.12 and 4.3.16).
fn unzip(file: &[u8], mut room: usize) -> Option<Vec<Vec<u8>>> {
    const STORED: usize = 0;
    let end = &file[file.windows(4).rposition(|mark| mark == b"PK\x05\x06")?..];
    let mut entry = file.get(number(end, 16, 4)?..)?;
    let mut files = Vec::new();
    for _ in 0..number(end, 10, 2)? {
        let packed_size = number(entry, 20, 4)?;
        let size = number(entry, 24, 4)?;
        room = room.checked_sub(size.max(packed_size))?;
        let local = file.get(number(entry, 42, 4)?..)?;
        let header_size = 30 + number(local, 26, 2)? + number(local, 28, 2)?;
        let packed = local.get(header_size..)?.get(..packed_size)?;
        let content = match number(entry, 10, 2)? {
            STORED => packed.to_vec(),
            _ => decompress_to_vec_with_limit(packed, size).ok()?,
        };
        files.push(checked(content, number(entry, 16, 4)?)?);
        let texts_size = number(entry, 28, 2)? + number(entry, 30, 2)? + number(entry, 32, 2)?;
        entry = entry.get(46 + texts_size..)?;
    }
    Some(files)
}

/// Copies the databases out of a tar archive, which ends with an empty block.
fn untar(mut rest: &[u8]) -> Option<Vec<Vec<u8>>> {
    let mut files = Vec::new();
    while *rest.first()? != 0 {
        let (header, body) = rest.split_at_checked(TAR_BLOCK_BYTES)?;
        let digits = str::from_utf8(&header[124..136]).ok()?;
        let size = usize::from_str_radix(digits.trim_matches([' ', '\0']), 8).ok()?;
        let content = body.get(..size)?;
        files.extend(is_database(content).then(|| content.to_vec()));
        rest = body.get(size.next_multiple_of(TAR_BLOCK_BYTES)..)?;
    }
    Some(files)
}
