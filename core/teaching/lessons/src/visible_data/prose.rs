//! Guesses what to keep in sight from English texts. This serves tasks, and lessons without `focus` lines.

use crate::lesson::Named;
use crate::lesson::{SpanStyle, Text, Translation};

use super::entries::{MAX_NAMED_ENTRIES, add};

/// How a text can name a variable of a node, and its name in the paper.
const VARIABLES: [(&str, &str); 4] = [
    ("votedFor", "votedFor"),
    ("commitIndex", "commitIndex"),
    ("commit index", "commitIndex"),
    ("lastApplied", "lastApplied"),
];

/// Guesses what some texts name. Every word in emphasis counts as a value, and those of the first text are the topic.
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
    let mut follows_noun = false;
    let mut last_index = None;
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
                let earlier = last_index.replace(index);
                let start = if previous == "to" { earlier } else { None };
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
