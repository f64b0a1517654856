//! `echo`, as bash has it.

use glassraft_base::stdio::CommandOutput;

use super::error::not_simulated;

pub(super) fn echo(words: &[String]) -> CommandOutput {
    let (options, operands) = split(words);
    let has_escapes = options.rfind('e') > options.rfind('E');
    let written = operands.join(" ");
    let mut text = String::new();
    let mut rest = written.chars();
    while let Some(character) = rest.next() {
        if character != '\\' || !has_escapes {
            text.push(character);
            continue;
        }
        text.push(match rest.next() {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('\\') | None => '\\',
            Some(other) => {
                return not_simulated("echo", &format!("\\{other}"), "use \\n, \\t or \\\\");
            }
        });
    }
    // The console prints whole lines, so only a pipe can leave out the end of the last one.
    if !text.is_empty() || !options.contains('n') {
        text.push('\n');
    }
    CommandOutput::success(&text)
}

/// Whether a command is `echo -n`.
pub(super) fn omits_line_end(command: &[String]) -> bool {
    matches!(command, [name, words @ ..] if name == "echo" && split(words).0.contains('n'))
}

fn split(words: &[String]) -> (String, &[String]) {
    let is_option =
        |word: &&String| word.len() > 1 && word.trim_end_matches(['n', 'e', 'E']) == "-";
    let (options, operands) = words.split_at(words.iter().take_while(is_option).count());
    (options.concat(), operands)
}
