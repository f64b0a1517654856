//! The blocks of commands that readers paste into a real shell. Those marked `console` are for Glassraft's own.

use super::pasting::hazard;
use super::sources::Sources;

const FENCES: [&str; 4] = ["```sh", "```bash", "```zsh", "```shell"];

/// Complaints about the blocks in Markdown files and doc comments.
pub(crate) fn unsafe_to_paste(sources: &Sources) -> Vec<String> {
    let mut complaints = Vec::new();
    for (file, text) in sources.iter() {
        for (number, block) in blocks(text) {
            if let Some(reason) = hazard(&block) {
                complaints.push(format!("{file}:{number}: {reason}"));
            } else if file == "README.md" && !has_only_plain_words(&block) {
                complaints.push(format!(
                    "{file}:{number}: PowerShell or cmd may read this differently"
                ));
            }
        }
    }
    complaints
}

/// Each block for a shell, with the number of its first line.
fn blocks(text: &str) -> Vec<(usize, String)> {
    let mut lines = text.lines().map(without_margin).enumerate();
    let mut found = Vec::new();
    while let Some((index, _)) = lines.find(|(_, line)| FENCES.contains(line)) {
        let inside = lines
            .by_ref()
            .map(|(_, line)| line)
            .take_while(|line| *line != "```");
        found.push((index + 1, Vec::from_iter(inside).join("\n")));
    }
    found
}

fn without_margin(line: &str) -> &str {
    line.trim_start()
        .trim_start_matches("//!")
        .trim_start_matches("///")
        .trim()
}

fn has_only_plain_words(block: &str) -> bool {
    block
        .chars()
        .all(|sign| sign.is_ascii_alphanumeric() || " -\n".contains(sign))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_safe(file: &str, script: &str) -> bool {
        let text = format!("```console\nshow # all\n```\n```sh\n{script}\n```");
        unsafe_to_paste(&Sources::made_up(&[(file, &text)])).is_empty()
    }

    #[test]
    fn what_a_prompt_reads_differently_is_found() {
        for script in [
            "a # b",
            "# a",
            "a b?c",
            "a b[c]",
            "a \"b!c\"",
            "a $FLAGS",
            "a =b",
            "a <<'E'\nb\nE\nc # d",
        ] {
            assert!(!is_safe("a.md", script), "{script}");
        }
    }

    #[test]
    fn only_the_readme_must_do_without_the_syntax_of_unix_shells() {
        for script in [
            "a '# ?!'",
            "a b#c",
            "A=b c \"$D\"",
            "a <<'E'\n# b\nE",
            "a && b",
        ] {
            assert!(is_safe("a.md", script), "{script}");
            assert!(!is_safe("README.md", script), "{script}");
        }
    }
}
