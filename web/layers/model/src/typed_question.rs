//! Recognises a question that was typed into the console.

use glassraft_console::ConsoleEntry;

/// The words with which a question begins in English, German, Spanish, French and Portuguese.
const OPENERS: &str = "what whats why how when where who which is are can could do does did should will would explain define \
    was warum wieso weshalb wozu wie wann wo wer welche welcher welches ist sind kann können gibt erkläre \
    qué que por cómo como cuándo cuando dónde quién cuál cuántos puede explica \
    qu quoi pourquoi comment quand où qui quel quelle combien est peut explique \
    o porque quando onde quem qual quais quantos pode";

/// Beginnings of requests whose first word is also a command or a keyword.
const REQUESTS: [&str; 5] = ["help me ", "help with ", "show me ", "if a ", "if the "];

/// Without any other sign of a question, fewer words than these are taken for a command that the console lacks.
const MIN_PROSE_WORDS: usize = 4;

/// Whether a line has failed, and reads like a question rather than like a mistyped command.
pub fn reads_like_question(entry: &ConsoleEntry) -> bool {
    let line = entry.line.trim().to_lowercase();
    let has_syntax = line.contains(['$', '|', '\n']) || line.contains(" /");
    if has_syntax || entry.exit.is_none_or(|exit| exit == 0) {
        return false;
    }
    let has_printed = |part| {
        entry
            .output
            .iter()
            .any(|printed| printed.text.contains(part))
    };
    let words = Vec::from_iter(line.split([' ', '\'', '’']).filter(|word| !word.is_empty()));
    let first = words
        .first()
        .map_or("", |word| word.trim_matches(['"', ',']));
    let opens = OPENERS.split(' ').any(|opener| opener == first)
        || REQUESTS.iter().any(|request| line.starts_with(request));
    let has_mark = line.len() > 1 && line.contains(['?', '？', '¿']);
    if !has_printed("command not found") {
        // `why 7` is a command, whereas an apostrophe or a keyword makes a sentence a syntax error.
        return opens && (has_mark || words.len() > 2) || has_mark && has_printed("unexpected");
    }
    let is_ideographic = |letter: char| ('\u{3040}'..='\u{9fff}').contains(&letter);
    let is_prose = words.len() >= MIN_PROSE_WORDS
        && line
            .chars()
            .all(|sign| sign.is_alphabetic() || " ,".contains(sign));
    let is_mistyped = has_printed("`etcdctl");
    opens || has_mark || !is_mistyped && (is_prose || line.contains(is_ideographic))
}
