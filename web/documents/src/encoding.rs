//! Decodes text and file names whose encoding is not declared.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, GBK, SHIFT_JIS, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

/// The most bytes from which an encoding is guessed.
const MAX_SAMPLE_BYTES: usize = 64 << 10;

/// The upper half of code page 850, which Windows uses for names in archives in Western Europe and Latin America. It is
/// not an encoding of the web, so `encoding_rs` lacks it.
const CODE_PAGE_850: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
    └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶§÷¸°¨·¹³²■\u{a0}";

/// The encoding with a label such as `gbk`, also as Windows and people spell it.
pub(crate) fn named(label: &str) -> Result<&'static Encoding, String> {
    let small = label.trim().to_lowercase().replace(' ', "-");
    let standard = match &*small {
        "cp932" => "shift_jis",
        "cp936" => "gbk",
        "latin-1" => "latin1",
        "macroman" | "mac-roman" => "macintosh",
        other => other,
    };
    Encoding::for_label_no_replacement(standard.as_bytes()).ok_or_else(|| {
        format!("`{label}' is not a known encoding; try utf-8, windows-1252, gbk or shift_jis")
    })
}

/// The text, and the name of its encoding if that was guessed. Returns `None` for a binary file.
///
/// A chosen encoding does not apply to Unicode, because a folder can hold files of both kinds.
pub(crate) fn decode(
    bytes: &[u8],
    chosen: Option<&'static Encoding>,
) -> Option<(String, Option<&'static str>)> {
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let wide = marked.or_else(|| unmarked_utf16(bytes));
    // Padding at the end does not make a file binary.
    if wide.is_none()
        && bytes
            .iter()
            .rev()
            .skip_while(|byte| **byte == 0)
            .any(|byte| *byte == 0)
    {
        return None;
    }
    let known = wide
        .or_else(|| str::from_utf8(bytes).is_ok().then_some(UTF_8))
        .or(chosen);
    let encoding = known.unwrap_or_else(|| guess(bytes));
    let (text, ..) = encoding.decode(bytes);
    Some((
        text.trim_end_matches(['\0', '\u{1a}']).to_owned(),
        known.is_none().then(|| encoding.name()),
    ))
}

/// Links are ASCII, so in UTF-16 most characters of a hand-in have one byte that is zero.
fn unmarked_utf16(bytes: &[u8]) -> Option<&'static Encoding> {
    let (pairs, _) = bytes[..bytes.len().min(MAX_SAMPLE_BYTES)].as_chunks::<2>();
    let is_mostly = |zero: usize| {
        2 * pairs
            .iter()
            .filter(|pair| pair[zero] == 0 && pair[1 - zero] != 0)
            .count()
            > pairs.len()
    };
    [(1, UTF_16LE), (0, UTF_16BE)]
        .into_iter()
        .find(|(zero, _)| is_mostly(*zero))
        .map(|(_, encoding)| encoding)
}

/// The words that are not ASCII, each followed by a space. The second byte of a Chinese or Japanese character is at least `@`.
fn sample(bytes: &[u8]) -> Vec<u8> {
    let words = bytes
        .split(|byte| *byte < b'@')
        .filter(|word| !word.is_ascii());
    words
        .flat_map(|word| word.iter().chain(b" "))
        .copied()
        .take(MAX_SAMPLE_BYTES)
        .collect()
}

/// Whether the words are mostly ASCII, as those with accented Latin letters are.
fn is_latin(words: &[u8]) -> bool {
    words
        .iter()
        .filter(|byte| byte.is_ascii_alphabetic())
        .count()
        > words.iter().filter(|byte| !byte.is_ascii()).count()
}

/// The detector is made for prose, and a few names give it little to go on. So the encodings of the app's languages get the
/// benefit of the doubt, which the detector grants to the encoding that is usual in a top-level domain.
fn guess(bytes: &[u8]) -> &'static Encoding {
    let words = sample(bytes);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&words, false);
    let expecting = |domain: &str| detector.guess(Some(domain.as_bytes()), Utf8Detection::Deny);
    let neutral = expecting("com");
    if is_latin(&words) {
        let is_western = WINDOWS_1252
            .decode(&words)
            .0
            .chars()
            .all(is_in_western_words);
        return if is_western && expecting("fr") == WINDOWS_1252 {
            WINDOWS_1252
        } else {
            neutral
        };
    }
    let usual = [("jp", SHIFT_JIS), ("cn", GBK)].into_iter();
    let mut fitting = usual
        .filter(|(domain, encoding)| expecting(domain) == *encoding)
        .map(|(_, encoding)| encoding);
    if [SHIFT_JIS, GBK].contains(&neutral) {
        neutral
    } else {
        fitting.next().unwrap_or(neutral)
    }
}

fn is_in_western_words(sign: char) -> bool {
    sign.is_ascii() || sign.is_alphabetic() || "’‘“”„«»–—…´°€¿¡\u{a0}".contains(sign)
}

/// The encoding of those names in an archive that are not UTF-8.
pub(crate) enum NameEncoding {
    Standard(&'static Encoding),
    CodePage850,
}

impl NameEncoding {
    pub(crate) fn guess(names: &[Vec<u8>]) -> Self {
        let legacy = names.iter().filter(|name| str::from_utf8(name).is_err());
        let words: Vec<u8> = legacy.flat_map(|name| sample(name)).collect();
        let letters = |encoding: Self| {
            encoding
                .decode(&words)
                .chars()
                .filter(|sign| ('ß'..='ü').contains(sign))
                .count()
        };
        if is_latin(&words) && letters(Self::CodePage850) >= letters(Self::Standard(WINDOWS_1252)) {
            Self::CodePage850
        } else {
            Self::Standard(guess(&words))
        }
    }

    pub(crate) fn decode(&self, name: &[u8]) -> String {
        let upper = |byte: u8| {
            CODE_PAGE_850
                .chars()
                .nth(usize::from(byte.checked_sub(0x80)?))
        };
        match (str::from_utf8(name), self) {
            (Ok(unicode), _) => unicode.to_owned(),
            (_, Self::Standard(encoding)) => encoding.decode(name).0.into_owned(),
            (_, Self::CodePage850) => name
                .iter()
                .map(|byte| upper(*byte).unwrap_or(char::from(*byte)))
                .collect(),
        }
    }
}
