//! What works in a script for bash, but fails when it is pasted at the prompt of zsh or bash.

/// The first reason why these lines are not safe to paste. A `*` is allowed, because it is meant to match files.
pub(crate) fn hazard(script: &str) -> Option<&'static str> {
    let mut lines = script.lines();
    while let Some(line) = lines.next() {
        if let Some(reason) = hazard_in_line(line) {
            return Some(reason);
        }
        // No shell interprets the text of a quoted here-document.
        if let Some((_, delimiter)) = line.split_once("<<'") {
            lines.find(|text| text.trim() == delimiter.trim_end_matches('\''));
        }
    }
    None
}

fn hazard_in_line(line: &str) -> Option<&'static str> {
    let mut quote = None;
    let mut previous = ' ';
    for (at, sign) in line.char_indices() {
        let begins_word = previous.is_whitespace() || ";&|".contains(previous);
        match (quote, sign) {
            (Some(open), _) if open == sign => quote = None,
            (Some('\''), _) => {}
            _ if previous == '\\' => {}
            (_, '!') => return Some("a prompt expands ! from its history"),
            (None, '\'' | '"') => quote = Some(sign),
            (None, '#') if begins_word => return Some("zsh has no comments at its prompt"),
            (None, '?' | '[') if previous != '$' => {
                return Some("zsh fails if ? or [ matches no file");
            }
            (None, '=') if begins_word => return Some("zsh takes =WORD for the path of a program"),
            (None, '$') if begins_word && !line[at..].starts_with("$(") => {
                return Some("only bash splits a variable into words, so put it in quotes");
            }
            (None, '…') => return Some("an ellipsis stands for something that is missing"),
            _ => {}
        }
        previous = sign;
    }
    None
}
