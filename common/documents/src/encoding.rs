//! Decodes text and file names whose encoding is not declared.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    BIG5, EUC_KR, Encoding, GBK, IBM866, SHIFT_JIS, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1251,
    WINDOWS_1252, WINDOWS_1253,
};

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
    // Exports with columns of a fixed width leave zeros in a text.
    let is_binary = |byte: &&u8| matches!(byte, 1..=8 | 14..=25);
    if wide.is_none()
        && bytes.contains(&0)
        && 200 * bytes.iter().filter(is_binary).count() > bytes.len()
    {
        return None;
    }
    let known = wide
        .or_else(|| str::from_utf8(bytes).is_ok().then_some(UTF_8))
        .or(chosen);
    let encoding = known.unwrap_or_else(|| guess(bytes));
    let (text, ..) = encoding.decode(bytes);
    Some((
        text.replace(['\0', '\u{1a}'], ""),
        known.is_none().then(|| encoding.name()),
    ))
}

/// Recognises UTF-16 without a byte-order mark. Links are ASCII, so most characters of a hand-in then have one byte that is zero.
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

/// Whether the non-ASCII bytes stand among ASCII letters, as accented Latin letters do.
fn is_latin(words: &[u8]) -> bool {
    let near = |at: usize| &words[at.saturating_sub(2)..words.len().min(at + 3)];
    let is_neighbour = |at: &usize| words[*at].is_ascii_alphabetic() && !near(*at).is_ascii();
    // The second byte of a character in Shift JIS can be a letter, so a bare majority is not enough.
    4 * (0..words.len()).filter(is_neighbour).count() > 5 * count_high(words)
}

fn count_high(words: &[u8]) -> usize {
    words.iter().filter(|byte| !byte.is_ascii()).count()
}

/// The detector is made for prose, and a few names give it little to go on. The encodings of the app's languages therefore
/// get the benefit of the doubt, provided that they give plausible names.
fn guess(bytes: &[u8]) -> &'static Encoding {
    /// The length of about two names.
    const ENOUGH_BYTES: usize = 12;
    let words = sample(bytes);
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(&words, false);
    let detected = detector.guess(None, Utf8Detection::Deny);
    if is_latin(&words) {
        return if is_western(&words) {
            WINDOWS_1252
        } else {
            detected
        };
    }
    if is_western(&words)
        && words
            .iter()
            .filter(|byte| byte.is_ascii_lowercase())
            .count()
            > count_high(&words)
        && detected != GBK
    {
        return WINDOWS_1252;
    }
    let is_other_script = [BIG5, EUC_KR, IBM866, WINDOWS_1251, WINDOWS_1253].contains(&detected);
    if [SHIFT_JIS, GBK].contains(&detected) || is_other_script && count_high(&words) >= ENOUGH_BYTES
    {
        return detected;
    }
    let is_usual =
        |sign: char| sign.is_ascii() || matches!(sign, '·' | '\u{3000}'..='\u{9fff}' | '！'..='～');
    let fits = |encoding: &&'static Encoding| encoding.decode(&words).0.chars().all(is_usual);
    [SHIFT_JIS, GBK].into_iter().find(fits).unwrap_or(detected)
}

/// Misread as Windows-1252, Polish names contain symbols, and Czech or Turkish ones many letters that are rare in the West.
fn is_western(words: &[u8]) -> bool {
    let is_usual = |sign: char| {
        sign.is_ascii() || sign.is_alphabetic() || "’‘“”„«»–—…´°€¿¡\u{a0}".contains(sign)
    };
    let (text, ..) = WINDOWS_1252.decode(words);
    let odd = text
        .chars()
        .filter(|sign| !is_usual(*sign) || "øìþðý".contains(*sign));
    5 * odd.count() < count_high(words)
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
