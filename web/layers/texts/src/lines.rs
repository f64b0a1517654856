//! How much room a text takes, and where its lines may end, in any script.

use unicode_segmentation::UnicodeSegmentation as _;
use unicode_width::UnicodeWidthStr as _;

/// The width in Latin letters. A Chinese or Japanese character is as wide as two.
pub fn width(text: &str) -> usize {
    text.width()
}

/// What a reader sees as the characters of a text, each with the place of its first byte. A flag is one, for example, and so is a letter
/// with its accents.
pub fn graphemes(text: &str) -> impl DoubleEndedIterator<Item = (usize, &str)> {
    text.grapheme_indices(true)
}

/// The parts between which a line may end: after a blank, and by the rules of Unicode. Unlike there, a word stays whole
/// at its `/` and `-`, because it may be a key or an option.
pub fn unbreakable(text: &str) -> impl Iterator<Item = &str> {
    text.split_inclusive(' ').flat_map(|word| {
        let is_allowed = |end: &usize| *end == word.len() || !word[..*end].ends_with(['/', '-']);
        let ends = unicode_linebreak::linebreaks(word).map(|(end, _)| end);
        ends.filter(is_allowed).scan(0, |start, end| {
            Some(&word[std::mem::replace(start, end)..end])
        })
    })
}

/// Chinese and Japanese have blanks only beside Latin words, and a message cannot know whether its argument is one.
pub(super) fn without_stray_blanks(text: &str) -> String {
    // Punctuation and kana, Chinese characters, and wide forms.
    let is_wide = |it: char| matches!(it, '\u{3000}'..='\u{30ff}' | '\u{4e00}'..='\u{9fff}' | '\u{ff00}'..='\u{ff60}');
    let is_stray = |place: usize| {
        text[place..]
            .strip_prefix(' ')
            .is_some_and(|after| after.starts_with(is_wide))
            && text[..place].ends_with(is_wide)
    };
    let kept = text.char_indices().filter(|(place, _)| !is_stray(*place));
    kept.map(|(_, letter)| letter).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_ends_by_the_rules_of_its_script() {
        let parts = |text| unbreakable(text).collect::<Vec<_>>().join("|");
        assert_eq!(parts("n2 has /shelf/4, too"), "n2 |has |/shelf/4, |too");
        assert_eq!(parts("Qui\u{a0}? n2"), "Qui\u{a0}? |n2");
        assert_eq!(parts("n2 已提交。“好”"), "n2 |已|提|交。“好”");
        assert_eq!(parts("リーダーです。"), "リー|ダー|で|す。");
    }

    #[test]
    fn a_blank_stands_only_beside_a_latin_word() {
        assert_eq!(without_stray_blanks("n2 已提交 空值 了"), "n2 已提交空值了");
        assert_eq!(without_stray_blanks("已提交 dune 了"), "已提交 dune 了");
    }
}
