//! Guesses what to keep in sight from English texts. This serves tasks, and lessons without `focus` lines.

use crate::scene::Named;
use crate::scene::{SpanStyle, Text, Translation};

use super::entries::{MAX_NAMED_ENTRIES, add};

/// How a text can name a variable of a node, and its name in the paper.
const VARIABLES: [(&str, &str); 4] = [
    ("votedFor", "votedFor"),
    ("commitIndex", "commitIndex"),
    ("commit index", "commitIndex"),
    ("lastApplied", "lastApplied"),
];

/// Every word in emphasis counts as a value, and those of the first text are the topic.
#[must_use]
pub fn in_texts(texts: &[&Text]) -> Named {
    // An empty translation restores the English words, so that the picture is the same in every language.
    let english = Translation::new([], |words| words.join(" "));
    let mut named = Named::default();
    for (place, shown) in texts.iter().enumerate() {
        let mut text = (*shown).clone();
        english.apply(&mut text);
        let marked = text.spans.iter();
        for span in marked.filter(|span| span.style != SpanStyle::Plain) {
            add(&mut named.values, span.text.clone());
        }
        read_words(&mut named, &text.to_string());
        if place == 0 {
            named.topic.clone_from(&named.values);
        }
    }
    named
}

/// Finds keys, variables, and the numbers in “term 2”, “entry 2”, “index 2”, “entries 3 and 4” or “entries 6 to 9”.
fn read_words(named: &mut Named, text: &str) {
    for (_, variable) in VARIABLES.iter().filter(|(said, _)| text.contains(said)) {
        add(&mut named.variables, variable);
    }
    named.has_catalogs |= text.contains("catalog");
    let (mut follows_noun, mut last_index) = (false, None);
    let mut previous = String::new();
    for written in text.replace('–', " to ").split(' ') {
        let word = written.trim_matches(|letter: char| "(),.:;?!\"“”".contains(letter));
        if word.len() > 1 && word.starts_with('/') {
            add(&mut named.keys, word.to_owned());
        }
        let lower = word.to_lowercase();
        follows_noun = match (lower.as_str(), word.parse::<u64>()) {
            (_, Ok(term)) if previous == "term" => {
                add(&mut named.terms, term);
                false
            }
            (_, Ok(index)) if follows_noun => {
                let start = last_index.replace(index).filter(|_| previous == "to");
                let between = (start.unwrap_or(index)..index).take(MAX_NAMED_ENTRIES);
                for each in between.chain([index]) {
                    add(&mut named.indexes, each);
                }
                true
            }
            ("entry" | "entries" | "index" | "indexes", _) => true,
            ("and" | "to", _) => follows_noun,
            _ => false,
        } && !written.ends_with(['.', '?', ':']);
        previous = lower;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Named {
        let mut named = Named::default();
        read_words(&mut named, text);
        named
    }

    #[test]
    fn a_number_is_an_index_only_after_its_noun() {
        assert_eq!(read("It sends emma (entry 2) to n3.").indexes, [2]);
        assert_eq!(read("Entries 3, 4 and 7 of term 5").indexes, [3, 4, 7]);
        assert_eq!(read("entries 6–9, then index 1").indexes, [6, 7, 8, 9, 1]);
        assert_eq!(read("Entry 3 of term 5").terms, [5]);
        assert!(read("It has 6 entries. 2 are new.").indexes.is_empty());
    }

    #[test]
    fn a_key_is_read_without_its_punctuation() {
        assert_eq!(read("Who has /shelf/4? Yes / no.").keys, ["/shelf/4"]);
    }
}
