//! Repairs links that a mail program has broken into lines. Their checksums show which pieces belong together.

use std::ops::Range;

use glassraft_share::link::MAX_CHARS;

use super::links::{self, KEYS};

/// The maximum number of possible ends that are tried for one link.
const MAX_ATTEMPTS: usize = 128;

/// A word of this length is hardly ever part of a name or a sentence.
const LONG_WORD_CHARS: usize = 24;

/// The digits of the time that a link shows, which is less than three hours in µs.
const MAX_TIME_DIGITS: usize = 10;

/// A text in which each link is on one line.
pub(super) struct Unwrapped {
    pub(super) text: String,
    /// For each line, its number in the original.
    numbers: Vec<usize>,
}

impl Unwrapped {
    pub(super) fn new(original: &str) -> Self {
        let source = Self::from_quoted_printable(original);
        let whole = &source.text;
        let words = links::words(&source.text);
        let mut old_numbers = source.numbers.iter().copied();
        let mut numbers = Vec::from_iter(old_numbers.next());
        let mut text = String::new();
        let mut copied = 0;
        let mut next = 0;
        while let Some(first) = words.get(next) {
            if marks(&whole[first.clone()]) == 0 {
                next += 1;
                continue;
            }
            let pieces = &words[next..next + count_pieces(whole, &words[next..])];
            let before = &whole[copied..first.start];
            numbers.extend(old_numbers.by_ref().take(before.matches('\n').count()));
            text.push_str(before);
            // The semicolon of `&amp;` would look like the end of a cell.
            text.push_str(&joined(whole, pieces).replace("&amp;", "&"));
            copied = pieces.last().map_or(first.end, |last| last.end);
            for _ in whole[first.start..copied].matches('\n') {
                old_numbers.next();
            }
            next += pieces.len();
        }
        text.push_str(&whole[copied..]);
        numbers.extend(old_numbers);
        Self { text, numbers }
    }

    /// Decodes the lines that come from the source of a mail, where `=` is `=3D` and a final `=` continues the line.
    fn from_quoted_printable(original: &str) -> Self {
        let has_key =
            |text: &str, end: &str| KEYS.iter().any(|key| text.contains(&format!("{key}{end}")));
        let is_mail = has_key(&original.replace("=\n", ""), "3D");
        let mut text = String::new();
        let mut numbers = Vec::new();
        let mut lines = (1..).zip(original.lines());
        while let Some((number, first)) = lines.next() {
            let mut line = first.to_owned();
            while is_mail
                && line.ends_with('=')
                && let Some((_, more)) = lines.next()
            {
                line.pop();
                line.push_str(more);
            }
            if is_mail && (has_key(&line, "3D") || !has_key(&line, "")) {
                line = unquoted(&line);
            }
            text.extend([&line, "\n"]);
            numbers.push(number);
        }
        Self { text, numbers }
    }

    /// The original number of the line with this index.
    pub(super) fn number(&self, index: usize) -> usize {
        self.numbers.get(index).copied().unwrap_or(index + 1)
    }

    /// The trimmed lines with their original numbers, except for empty ones.
    pub(super) fn lines(&self) -> impl Iterator<Item = (usize, &str)> {
        let all = self
            .numbers
            .iter()
            .copied()
            .zip(self.text.lines().map(str::trim));
        all.filter(|(_, line)| !line.is_empty())
    }
}

fn unquoted(line: &str) -> String {
    let mut parts = line.split('=');
    let mut bytes = Vec::from(parts.next().unwrap_or_default());
    for part in parts {
        let code = part
            .get(..2)
            .and_then(|digits| u8::from_str_radix(digits, 16).ok());
        let (byte, rest) = code.map_or((b'=', part), |it| (it.max(b' '), &part[2..]));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    String::from_utf8(bytes)
        .unwrap_or_else(|latin| latin.as_bytes().iter().copied().map(char::from).collect())
}

/// One bit for each landmark of an address that a word contains. Later landmarks have higher bits.
fn marks(word: &str) -> u8 {
    if !word.contains([':', '=']) {
        return 0;
    }
    let all = ["://"].iter().chain(&KEYS).enumerate();
    all.map(|(bit, mark)| u8::from(word.contains(mark)) << bit)
        .sum()
}

fn joined(text: &str, pieces: &[Range<usize>]) -> String {
    pieces.iter().map(|piece| &text[piece.clone()]).collect()
}

fn intact_parameters(address: &str) -> usize {
    let found = links::find(address);
    found
        .iter()
        .flat_map(|link| link.split('&'))
        .filter(|it| links::is_intact(it))
        .count()
}

/// The words that could continue the address in the first one. They end before the next address, or where prose begins.
fn candidates<'a>(text: &str, words: &'a [Range<usize>]) -> &'a [Range<usize>] {
    let mut seen = marks(&text[words[0].clone()]);
    let mut short_words = 0;
    let continues = |pair: &&[Range<usize>]| {
        let gap = &text[pair[0].end..pair[1].start];
        let word = &text[pair[1].clone()];
        let (line_end, indent) = gap.split_once('\n').unwrap_or((gap, ""));
        let is_break = line_end.chars().all(|sign| sign == ' ')
            && indent.chars().all(|sign| " \n>".contains(sign));
        let found = marks(word);
        let is_in_order = found == 0 || seen >> found.trailing_zeros() == 0;
        seen |= found;
        short_words = if word.len() < LONG_WORD_CHARS {
            short_words + 1
        } else {
            0
        };
        is_break && is_in_order && short_words <= 2 && pair[1].end - words[0].start <= MAX_CHARS
    };
    &words[..=words.windows(2).take_while(continues).count()]
}

/// How many words make up the address that begins with the first.
fn count_pieces(text: &str, words: &[Range<usize>]) -> usize {
    let pieces = candidates(text, words);
    if pieces.len() == 1 {
        return 1;
    }
    let word = |index: usize| &text[pieces[index].clone()];
    let intact = |count: usize| intact_parameters(&joined(text, &pieces[..count]));
    // A link does not end in the middle of a block of full lines.
    let can_end =
        |count: &usize| count + 3 > pieces.len() || pieces[*count].len() != pieces[count - 1].len();
    let mut count = 1;
    let mut best = intact(1);
    for end in (2..=pieces.len()).filter(can_end).take(MAX_ATTEMPTS) {
        let found = intact(end);
        if found > best {
            count = end;
            best = found;
        }
    }
    // No checksum covers the last parameters, or helps with a damaged link, so the rest is judged by its looks.
    let is_rest = |index: &usize| {
        let after = text[pieces[*index].end..].trim_start_matches(' ');
        let is_last_word = !after.starts_with(char::is_alphanumeric) && !after.starts_with('@');
        let is_after_full_line = *index > 1 && word(index - 1).len() >= word(index - 2).len();
        is_last_word && continues_address(word(index - 1), word(*index), is_after_full_line)
    };
    let longer = count + (count..pieces.len()).take_while(is_rest).count();
    if longer > count && intact(longer) >= best {
        longer
    } else {
        count
    }
}

fn continues_address(previous: &str, word: &str, is_after_full_line: bool) -> bool {
    let last = previous.rsplit_once('&').map(|(_, parameter)| parameter);
    let is_unfinished =
        last.is_some_and(|it| it.split_once('=').is_none_or(|(_, value)| value.is_empty()));
    let is_moment = last
        .and_then(|it| it.strip_prefix("at="))
        .is_some_and(|begun| {
            let whole = format!("{begun}{word}");
            let time = whole.split('.').nth(1).unwrap_or_default();
            time.len() <= MAX_TIME_DIGITS && time.parse::<u64>().is_ok()
        });
    let has_parameter = word.contains('&') && word.contains('=');
    let is_inner_capital =
        |pair: &&[u8]| pair[0].is_ascii_alphanumeric() && pair[1].is_ascii_uppercase();
    let is_random = word.as_bytes().windows(2).filter(is_inner_capital).count() > 2
        && word.contains(|sign: char| sign.is_ascii_lowercase() || sign == '%');
    has_parameter
        || word.len() >= 2 * LONG_WORD_CHARS
        || is_random && word.len() >= LONG_WORD_CHARS
        || is_after_full_line && (is_unfinished || is_moment || is_random)
}
