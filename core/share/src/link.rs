//! A recording as the fragment of a URL.
//!
//! A run without actions on the default setup is `nodes=5&seed=42`. Any other run is `run=1.…`:
//! the version of the format, then in base64url without padding a CRC-32 (big-endian) and the
//! deflated bytes of the module `wire`. If nodes break rules, it is `modified-raft=1.…`.
//! A run can also start from a table, as in `logs=124+12+13` ([`TableStart`]).
//!
//! Either can end with the shown moment, `&at=493.2850000`: after 493 events, at 2.85 s.
//!
//! # Compatibility
//! Links open in all later versions. The version of the format changes with the bytes, and old formats can still
//! be read. A run keeps the [`Behaviour`](glassraft_base::Behaviour) under which it was recorded. A short link starts a run
//! as the current version does.
//!
//! # Untrusted links
//! A link is read in stages, each with a limit: characters, inflated bytes, number of actions,
//! and the actions themselves ([`super::limits`]). Nothing is replayed.

use std::fmt;

use base64::engine::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use crc::{CRC_32_ISO_HDLC, Crc};
use miniz_oxide::deflate::core::{
    CompressorOxide, TDEFLFlush, compress_to_output, create_comp_flags_from_zip_params,
};
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

use glassraft_base::NodeId;
use glassraft_run::Recording;

use super::address::parameters;
use super::limits::{self, LimitError};
use super::position::Position;
use super::start::{Start, StartError, quoted};
use super::table_start::TableStart;
use super::wire::{self, DecodeError};

pub use super::address::unescaped;

/// The maximum length of a link. Browsers allow more, some programs that forward links less.
pub const MAX_CHARS: usize = 262_144;

/// The maximum size of the inflated bytes: 1 MiB.
pub const MAX_INFLATED_BYTES: usize = 1024 * 1024;

/// The version of the format.
const FORMAT: &str = "1";

/// The name of the parameter that holds the run.
const NAME: &str = "run";

/// The name for a run whose nodes break rules, so that a link to it says so.
const MODIFIED_NAME: &str = "modified-raft";

/// The beginning of the parameter for the shown moment, whose value is the number of events, a dot, and the time in µs.
const MOMENT: &str = "&at=";

/// The beginning of the parameter for the language in which the app opens.
const LANGUAGE: &str = "lang=";

/// The beginning of the parameter for the view in which the run is drawn.
const PICTURE: &str = "picture=";

/// The beginning of the parameter for the node whose knowledge is shown.
const SEEN_BY: &str = "seen-by=";

/// The CRC-32 of Ethernet and gzip.
const CHECKSUM: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// A link is invalid, or cannot hold a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LinkError {
    /// The link is longer than [`MAX_CHARS`].
    TooLong {
        /// The length of the link in characters.
        chars: usize,
    },
    /// The short link is invalid.
    Start(StartError),
    /// The format has another version.
    Version {
        /// The version found.
        found: String,
    },
    /// An invalid character.
    Character {
        /// The index of the character after `run=1.`.
        place: usize,
    },
    /// The checksum is wrong, or the link is cut off.
    Damaged,
    /// The inflated bytes are more than [`MAX_INFLATED_BYTES`].
    TooBig,
    /// The bytes cannot be inflated.
    NotDeflated,
    /// The inflated bytes are no recording for this version.
    Content(DecodeError),
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the link cannot be used: ")?;
        match self {
            Self::TooLong { chars } => write!(
                f,
                "it has {chars} characters, but the limit is {MAX_CHARS}; use a file instead"
            ),
            Self::Start(error) => error.fmt(f),
            Self::Version { found } => write!(
                f,
                "it uses format version `{found}', but this version of Glassraft reads only version {FORMAT}"
            ),
            Self::Character { place } => {
                write!(f, "character {place} after `{NAME}={FORMAT}.' is invalid")
            }
            Self::Damaged => f.write_str("it is incomplete or has been altered; copy it again"),
            Self::TooBig => write!(
                f,
                "it decompresses to more than {MAX_INFLATED_BYTES} bytes; use a file instead"
            ),
            Self::NotDeflated => f.write_str("it cannot be decompressed"),
            Self::Content(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for LinkError {}

impl From<DecodeError> for LinkError {
    fn from(error: DecodeError) -> Self {
        Self::Content(error)
    }
}

impl From<LimitError> for LinkError {
    fn from(error: LimitError) -> Self {
        Self::Content(DecodeError::Limit(error))
    }
}

/// The link for a recording: the fragment of a URL, without `#`.
///
/// # Errors
/// The recording is beyond the limits, so the link could not be read.
pub fn encode(recording: &Recording) -> Result<String, LinkError> {
    if let Some(start) = Start::of(recording) {
        return Ok(start.to_fragment());
    }
    limits::check(recording)?;
    let packed = pack(&wire::write(recording)?)?;
    let name = if recording.breaks_rules() {
        MODIFIED_NAME
    } else {
        NAME
    };
    Ok(format!("{name}={packed}"))
}

/// The fragment of an address as it comes out of a chat or a wiki: with `&amp;`, or with the end of a sentence. The parameters `lang`,
/// `picture`, `seen-by` and `catalog=all` are left out, because they do not change what the address opens.
#[must_use]
pub fn fragment_of(address: &str) -> String {
    let mut kept = parameters(address);
    kept.retain(|parameter| {
        ![LANGUAGE, PICTURE, SEEN_BY, WHOLE_CATALOG]
            .iter()
            .any(|name| parameter.starts_with(name))
    });
    kept.join("&")
}

/// A fragment with the language of an address, if that has one: `seed=7&lang=de`.
#[must_use]
pub fn with_language_of(fragment: &str, address: &str) -> String {
    let mut all = parameters(address).into_iter();
    match all.find(|parameter| parameter.starts_with(LANGUAGE)) {
        Some(language) if fragment.is_empty() => language,
        Some(language) => format!("{fragment}&{language}"),
        None => fragment.to_owned(),
    }
}

/// The name of the view that an address asks for: `logs` in `seed=7&picture=logs`.
#[must_use]
pub fn picture_of(address: &str) -> Option<String> {
    let all = parameters(address);
    all.iter()
        .find_map(|it| it.strip_prefix(PICTURE))
        .map(str::to_owned)
}

/// Adds the name of a view, as `picture=`, to a fragment without one.
#[must_use]
pub fn with_picture(fragment: &str, name: &str) -> String {
    format!("{fragment}&{PICTURE}{name}")
}

/// The node whose knowledge an address asks for: n3 in `seed=7&seen-by=n3`.
#[must_use]
pub fn witness_of(address: &str) -> Option<NodeId> {
    parameters(address)
        .iter()
        .find_map(|it| NodeId::parse(it.strip_prefix(SEEN_BY)?))
}

/// Adds the node whose knowledge is shown to a fragment that names none.
#[must_use]
pub fn with_witness(fragment: &str, node: NodeId) -> String {
    format!("{fragment}&{SEEN_BY}{node}")
}

/// The parameter that enlarges the catalogs.
const WHOLE_CATALOG: &str = "catalog=all";

/// Whether an address asks for enlarged catalogs, as `seed=7&catalog=all` does.
#[must_use]
pub fn has_whole_catalog(address: &str) -> bool {
    parameters(address).iter().any(|it| it == WHOLE_CATALOG)
}

/// Lets a fragment ask for enlarged catalogs.
#[must_use]
pub fn with_whole_catalog(fragment: &str) -> String {
    format!("{fragment}&{WHOLE_CATALOG}")
}

/// A fragment without the app's `view` parameter at its end, such as `&view=present`.
#[must_use]
pub fn without_view(fragment: &str) -> &str {
    fragment
        .split_once("&view=")
        .map_or(fragment, |(run, _)| run)
}

/// The link of the run that follows that of its lesson: `run=1.…` in `scene=NAME&pause=2&run=1.…`.
#[must_use]
pub fn run_in(fragment: &str) -> Option<&str> {
    let start = [NAME, MODIFIED_NAME]
        .iter()
        .find_map(|name| fragment.find(&format!("&{name}=")))?;
    Some(&fragment[start + 1..])
}

/// Adds the shown moment to a link.
#[must_use]
pub fn with_moment(fragment: &str, moment: Position) -> String {
    let Position { events, at } = moment;
    format!("{fragment}{MOMENT}{events}.{at}")
}

/// Splits the shown moment from a link. An invalid one is left out, as if there was none.
#[must_use]
pub fn split_moment(fragment: &str) -> (&str, Option<Position>) {
    let Some((run, moment)) = fragment.split_once(MOMENT) else {
        return (fragment, None);
    };
    let numbers = moment.split_once('.');
    let shown = numbers.and_then(|(events, at)| {
        Some(Position {
            events: events.parse().ok()?,
            at: at.parse().ok()?,
        })
    });
    (run, shown)
}

/// A text as characters for the fragment of a URL.
///
/// # Errors
/// The text is too long.
pub fn encode_text(text: &str) -> Result<String, LinkError> {
    pack(&[text.as_bytes().to_vec()])
}

/// The text that [`encode_text`] was called with.
///
/// # Errors
/// The characters are damaged, or unpack to too many.
pub fn decode_text(packed: &str) -> Result<String, LinkError> {
    String::from_utf8(unpack(packed)?).map_err(|_| LinkError::Damaged)
}

/// Reads a link, with or without `#`. Values that a short link does not have are taken from
/// `default`.
///
/// # Errors
/// The link is invalid.
pub fn decode(fragment: &str, default: Start) -> Result<Recording, LinkError> {
    check_length(fragment.len())?;
    let (fragment, _) = split_moment(fragment.strip_prefix('#').unwrap_or(fragment));
    if let Some(start) = TableStart::from_address(fragment) {
        return table_recording(start.ok());
    }
    let named = fragment.split_once('=');
    let Some((_, run)) = named.filter(|(name, _)| [NAME, MODIFIED_NAME].contains(name)) else {
        let start = Start::parse(fragment, default).map_err(LinkError::Start)?;
        let setup = start.setup().map_err(LimitError::Setup)?;
        return Ok(Recording {
            setup,
            seed: start.seed,
            actions: Vec::new(),
        });
    };
    Ok(wire::read(&unpack(run)?)?)
}

/// The recording of a link with a table of logs. A [`LinkError`] has no room for the reason of a failure, which [`TableStart`] gives.
fn table_recording(start: Option<TableStart>) -> Result<Recording, LinkError> {
    let unreadable = DecodeError::Unreadable {
        part: "table of logs, or a parameter beside it,",
        place: None,
    };
    let impossible = LimitError::Action {
        place: 0,
        what: "the table of logs",
        allowed: "one that Raft can reach",
    };
    Ok(start
        .ok_or(unreadable)?
        .recording()
        .map_err(|_| impossible)?)
}

/// Compresses bytes, and writes them with the format and a checksum.
fn pack(pieces: &[Vec<u8>]) -> Result<String, LinkError> {
    if pieces.iter().map(Vec::len).sum::<usize>() > MAX_INFLATED_BYTES {
        return Err(LinkError::TooBig);
    }
    let deflated = deflate(pieces);
    let mut bytes = CHECKSUM.checksum(&deflated).to_be_bytes().to_vec();
    bytes.extend(deflated);
    let packed = format!("{FORMAT}.{}", URL_SAFE_NO_PAD.encode(bytes));
    check_length(packed.len())?;
    Ok(packed)
}

fn unpack(packed: &str) -> Result<Vec<u8>, LinkError> {
    check_length(packed.len())?;
    let (version, text) = packed.split_once('.').ok_or(LinkError::Damaged)?;
    if version != FORMAT {
        let found = quoted(version);
        return Err(LinkError::Version { found });
    }
    let bytes = URL_SAFE_NO_PAD.decode(text).map_err(|error| match error {
        base64::DecodeError::InvalidByte(place, _) => LinkError::Character { place },
        _ => LinkError::Damaged,
    })?;
    let (sum, deflated) = bytes.split_first_chunk().ok_or(LinkError::Damaged)?;
    if u32::from_be_bytes(*sum) != CHECKSUM.checksum(deflated) {
        return Err(LinkError::Damaged);
    }
    inflate(deflated)
}

fn check_length(chars: usize) -> Result<(), LinkError> {
    if chars > MAX_CHARS {
        return Err(LinkError::TooLong { chars });
    }
    Ok(())
}

/// Deflates pieces, each with a Huffman code of its own.
fn deflate(pieces: &[Vec<u8>]) -> Vec<u8> {
    /// The best compression: links are small.
    const LEVEL: i32 = 10;
    /// No zlib header, because the link has its own checksum.
    const RAW: i32 = 0;
    let flags = create_comp_flags_from_zip_params(LEVEL, RAW, 0);
    let mut deflater = CompressorOxide::new(flags);
    let mut deflated = Vec::new();
    for (place, piece) in pieces.iter().enumerate() {
        let flush = if place + 1 == pieces.len() {
            TDEFLFlush::Finish
        } else {
            TDEFLFlush::NoSync
        };
        let _always_okay = compress_to_output(&mut deflater, piece, flush, |bytes| {
            deflated.extend_from_slice(bytes);
            true
        });
    }
    deflated
}

fn inflate(deflated: &[u8]) -> Result<Vec<u8>, LinkError> {
    decompress_to_vec_with_limit(deflated, MAX_INFLATED_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => LinkError::TooBig,
        _ => LinkError::NotDeflated,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The check value in the catalogue of CRC algorithms.
    #[test]
    fn the_checksum_is_crc_32() {
        assert_eq!(CHECKSUM.checksum(b"123456789"), 0xcbf4_3926);
    }

    #[test]
    fn inflated_pieces_equal_the_original() {
        let pieces = [
            b"aaaaaaaaab".to_vec(),
            Vec::new(),
            vec![7; 5_000],
            b"x".to_vec(),
        ];
        assert_eq!(inflate(&deflate(&pieces)), Ok(pieces.concat()));
    }
}
