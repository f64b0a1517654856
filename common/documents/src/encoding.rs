//! Decodes text and file names whose encoding is not declared.

use std::fmt;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8};
use oem_cp::code_table::DECODING_TABLE_CP_MAP;

/// The code page of DOS for Western Europe and Latin America. It has all the accented letters of 437, which the ZIP format names as its
/// default, at the same places.
const WESTERN_DOS: u16 = 850;

/// An encoding of the web, or the number of a code page of DOS, which Windows uses for the names in a ZIP archive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Charset {
    Web(&'static Encoding),
    Dos(u16),
}

impl Charset {
    /// The encoding with a label such as `gbk`, or with a number such as `cp850`.
    fn named(label: &str) -> Option<Self> {
        if let Some(encoding) = Encoding::for_label_no_replacement(label.as_bytes()) {
            return Some(Self::Web(encoding));
        }
        let small = label.trim().to_lowercase();
        let mut prefixes = ["cp", "ibm", "oem", "windows", ""].into_iter();
        let digits = prefixes.find_map(|prefix| small.strip_prefix(prefix))?;
        let number = digits.trim_start_matches(['-', ' ']).parse().ok()?;
        let of_dos = DECODING_TABLE_CP_MAP
            .contains_key(&number)
            .then_some(Self::Dos(number));
        of_dos.or(codepage::to_encoding_no_replacement(number).map(Self::Web))
    }

    pub(crate) fn decode(self, bytes: &[u8]) -> String {
        match self {
            Self::Web(encoding) => encoding.decode(bytes).0.into_owned(),
            Self::Dos(number) => DECODING_TABLE_CP_MAP[&number].decode_string_lossy(bytes),
        }
    }
}

impl fmt::Display for Charset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Web(encoding) => f.write_str(encoding.name()),
            Self::Dos(number) => write!(f, "cp{number}"),
        }
    }
}

/// What is known about the encodings of a teacher's files.
#[derive(Clone, Debug, Default)]
pub struct Decoding {
    chosen: Option<Charset>,
    /// The teacher's country as a top-level domain, which is the hint that the detector accepts.
    domain: Option<String>,
}

impl Decoding {
    /// `chosen` is the label of an encoding, which applies to whatever is not Unicode. Without it, the encoding is guessed with the
    /// help of the user's `locale`, such as `pt-BR`.
    ///
    /// # Errors
    /// The encoding is unknown.
    pub fn new(chosen: Option<&str>, locale: Option<&str>) -> Result<Self, String> {
        let named = |label: &str| {
            Charset::named(label).ok_or_else(|| {
                format!("`{label}' is not a known encoding; try utf-8, windows-1252, cp850, gbk or shift_jis")
            })
        };
        let is_region =
            |part: &&str| part.len() == 2 && part.bytes().all(|it| it.is_ascii_alphabetic());
        let region = locale.and_then(|tag| tag.split('-').skip(1).find(is_region));
        Ok(Self {
            chosen: chosen.map(named).transpose()?,
            domain: region.map(str::to_ascii_lowercase),
        })
    }

    /// A text, and its encoding if that was guessed. The chosen one does not apply to Unicode, because a folder can hold both kinds.
    pub(crate) fn text(&self, bytes: &[u8]) -> (String, Option<Charset>) {
        let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
        let detected = marked.unwrap_or_else(|| self.guess(bytes, Utf8Detection::Allow));
        let charset = Charset::Web(detected);
        if marked.is_some() || detected == UTF_8 {
            return (charset.decode(bytes), None);
        }
        match self.chosen {
            Some(chosen) => (chosen.decode(bytes), None),
            None => (charset.decode(bytes), Some(charset)),
        }
    }

    /// The encoding of all the names that an archive does not mark as UTF-8, and whether it is a guess. They are taken together,
    /// because a single Chinese name is often valid UTF-8 by accident.
    pub(crate) fn of_names(&self, all: &[u8]) -> (Charset, bool) {
        let is_valid = |encoding: &'static Encoding| !encoding.decode_without_bom_handling(all).1;
        match self.chosen {
            // Any bytes are valid in a single-byte encoding, so only another one can outweigh valid UTF-8.
            Some(Charset::Web(chosen))
                if !chosen.is_single_byte() && chosen.is_ascii_compatible() && is_valid(chosen) =>
            {
                (Charset::Web(chosen), false)
            }
            // macOS and Linux do not mark their names.
            _ if is_valid(UTF_8) => (Charset::Web(UTF_8), false),
            Some(chosen) => (chosen, false),
            None => (self.usual_in_archives(), true),
        }
    }

    /// The code page in which the region's Windows names the files in an archive. In East Asia, it is the same as for texts. The
    /// detector does not know those of DOS, so it is only asked what it expects in the region.
    fn usual_in_archives(&self) -> Charset {
        let expected = self.guess(&[], Utf8Detection::Deny);
        if expected.is_single_byte() {
            Charset::Dos(WESTERN_DOS)
        } else {
            Charset::Web(expected)
        }
    }

    fn guess(&self, bytes: &[u8], utf8: Utf8Detection) -> &'static Encoding {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(bytes, true);
        detector.guess(self.domain.as_deref().map(str::as_bytes), utf8)
    }
}
