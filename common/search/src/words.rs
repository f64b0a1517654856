//! Cuts a text into words.

use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

/// Replacements for what splitting into words would lose: "won't" would become "won", and the symbols of the app, which people
/// ask about, would vanish.
const SPELLED_OUT: [(&str, &str); 6] = [
    ("won't", "not"),
    ("won’t", "not"),
    ("#", " hashtag "),
    ("♛", " crown "),
    ("✓", " tick "),
    ("✕", " cross "),
];

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Script {
    /// Letters and digits, between which blanks separate the words.
    Spaced,
    /// Chinese characters. Each counts as a word, and pairs of them find the real words without a dictionary.
    Han,
    /// The script in which Japanese writes loanwords.
    Katakana,
}

impl Script {
    fn of_sign(sign: char) -> Option<Self> {
        match sign {
            // Hiragana spell endings and particles.
            '\u{3040}'..='\u{309f}' | '・' => None,
            '\u{30a1}'..='\u{30ff}' => Some(Self::Katakana),
            '\u{3400}'..='\u{9fff}' => Some(Self::Han),
            _ => sign.is_alphanumeric().then_some(Self::Spaced),
        }
    }

    pub(crate) fn of(word: &str) -> Option<Self> {
        word.chars().next().and_then(Self::of_sign)
    }
}

/// The words of a text, in lower case.
pub(crate) fn words(text: &str) -> Vec<String> {
    let lower = if text.is_ascii() {
        text.to_lowercase()
    } else {
        text.nfkc().flat_map(char::to_lowercase).collect()
    };
    let plain = SPELLED_OUT
        .iter()
        .fold(lower, |rest, (signs, word)| rest.replace(signs, word));
    let mut found = Vec::<String>::new();
    let mut before = None;
    for sign in plain.chars() {
        let script = Script::of_sign(sign);
        match (script, found.last_mut()) {
            (None, _) => {}
            (Some(Script::Spaced | Script::Katakana), Some(word)) if script == before => {
                word.push(sign);
            }
            _ => found.push(sign.into()),
        }
        before = script;
    }
    found
}

/// A word without accents, and without the final long vowel that Japanese may leave out.
pub(crate) fn folded(word: &str) -> String {
    if word.is_ascii() || Script::of(word) != Some(Script::Spaced) {
        return word.trim_end_matches('ー').to_owned();
    }
    let bare = word.nfd().filter(|sign| !is_combining_mark(*sign));
    bare.collect::<String>()
        .replace('ß', "ss")
        .replace('œ', "oe")
}

/// The term for two stems that follow each other.
pub(crate) fn pair(first: &str, second: &str) -> String {
    [first, second].join(" ")
}

/// The lines of a file in `words/`, without its comments.
pub(crate) fn listed(file: &str) -> impl Iterator<Item = &str> {
    file.lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
}
