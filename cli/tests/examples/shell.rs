//! Runs command lines as a reader would type them.

use std::process::{Command, Stdio};

use super::inputs;
use crate::process::{output, text};
use crate::stand_in::StandIn;

/// A folder for examples. It contains a lab, for those of `record`.
pub(super) struct Shell(StandIn);

impl Shell {
    pub(super) fn new() -> Self {
        Self(StandIn::copy())
    }

    pub(super) fn write(&self, name: &str, content: &[u8]) {
        self.0.write(name, content);
    }

    /// Runs a command that should have this exit status, and returns all that it has printed.
    pub(super) fn run(&self, command: &str, status: i32) -> Result<String, String> {
        for word in command.split_whitespace() {
            inputs::provide(word, &self.0);
        }
        let script = format!("exec 2>&1\n{}\n{command}", include_str!("glassraft.bash"));
        let ended = Command::new("bash")
            .args(["-c", &script])
            .env("GLASSRAFT", env!("CARGO_BIN_EXE_glassraft"))
            .env("HOME", self.0.path(""))
            .current_dir(self.0.path(""))
            .stdin(Stdio::null())
            .output()
            .expect("bash starts");
        let printed = text(&ended.stdout);
        if ended.status.code() != Some(status) {
            return Err(format!(
                "`{command}' ended with {} instead of {status}\n{printed}",
                ended.status
            ));
        }
        Ok(printed)
    }
}

/// Lets the program read the options of a command, and then print its help instead of acting.
pub(super) fn without_running(command: &str) -> Result<String, String> {
    let words = arguments(command).ok_or("it does not call glassraft")?;
    let options = words
        .iter()
        .map(String::as_str)
        .take_while(|word| *word != "--");
    // An option that lacks its value takes the first of the two.
    let ended = output(&Vec::from_iter(options.chain(["--help", "--help"])), b"");
    if !ended.status.success() {
        return Err(format!("`{command}': {}", text(&ended.stderr)));
    }
    Ok(text(&ended.stdout))
}

/// The commands of a script that call `glassraft`, with their continued lines and here-documents.
pub(super) fn commands(script: &str) -> Vec<String> {
    let joined = script.replace("\\\n", "");
    let mut lines = joined.lines();
    let mut found = Vec::new();
    while let Some(line) = lines.next() {
        let mut parts = vec![line.trim()];
        if let Some((_, quoted)) = line.split_once("<<") {
            let end = quoted.trim_matches([' ', '\'']);
            parts.extend(lines.by_ref().take_while(|next| *next != end));
            parts.push(end);
        }
        found.extend(arguments(line).map(|_| parts.join("\n")));
    }
    found
}

/// The words after `glassraft`, if a line calls it.
fn arguments(line: &str) -> Option<Vec<String>> {
    let mut parts = vec![Vec::new()];
    let mut word = String::new();
    let mut quote = None;
    for sign in line.chars().chain([' ']) {
        let is_operator = "|&;<>()".contains(sign);
        match quote {
            Some(open) if open == sign => quote = None,
            None if "'\"".contains(sign) => quote = Some(sign),
            None if sign == '#' && word.is_empty() => break,
            None if is_operator || sign.is_whitespace() => {
                parts
                    .last_mut()?
                    .extend(Some(std::mem::take(&mut word)).filter(|it| !it.is_empty()));
                parts.extend(is_operator.then(Vec::new));
            }
            _ => word.push(sign),
        }
    }
    let is_prefix = |it: &String| {
        it.contains('=') || ["$", "sudo", "time", "do", "if", "then"].contains(&it.as_str())
    };
    parts.into_iter().find_map(|part| {
        let mut words = part.into_iter().skip_while(is_prefix);
        (words.next()? == "glassraft").then(|| words.collect())
    })
}
