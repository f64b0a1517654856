//! The command lines of programs.

use std::env;
use std::io;
use std::path::{Path, PathBuf};

/// The command line for a process that starts in another folder: words that name a file or a folder get its whole path.
pub(crate) fn from_anywhere(command: &str) -> io::Result<String> {
    let here = env::current_dir()?;
    let mut before = "";
    let words = command.split(' ').enumerate().map(|(place, word)| {
        // The shell looks for a program without a path elsewhere, and Python for a module.
        let is_program = place == 0 && !word.contains(['/', std::path::MAIN_SEPARATOR]);
        let is_name = is_program || before == "-m";
        before = word;
        match whole_paths(&here, word) {
            Some(paths) if !is_name => quoted(&paths),
            _ => word.to_owned(),
        }
    });
    Ok(words.collect::<Vec<_>>().join(" "))
}

/// The whole paths of a word that names a file, a folder, or several of them, as a class path does.
fn whole_paths(here: &Path, word: &str) -> Option<String> {
    let whole = |path: &Path| Some(here.join(path)).filter(|path| path.exists());
    let is_relative = |path: &Path| path.is_relative() && !path.as_os_str().is_empty();
    // A folder can have the character that separates paths in its name.
    if let Some(path) = whole(Path::new(word))
        && is_relative(Path::new(word))
    {
        return path.into_os_string().into_string().ok();
    }
    let paths: Vec<PathBuf> = env::split_paths(word).collect();
    if !paths
        .iter()
        .any(|path| is_relative(path) && whole(path).is_some())
    {
        return None;
    }
    let absolute = paths.into_iter().map(|path| {
        if is_relative(&path) {
            whole(&path).unwrap_or(path)
        } else {
            path
        }
    });
    env::join_paths(absolute).ok()?.into_string().ok()
}

/// A path as one word of the shell, with quotes if it needs them.
pub(crate) fn word(path: &str) -> String {
    if path.contains(char::is_whitespace) {
        quoted(path)
    } else {
        path.to_owned()
    }
}

/// A path as one word of the shell.
pub(crate) fn quoted(path: &str) -> String {
    if cfg!(unix) {
        format!("'{}'", path.replace('\'', r"'\''"))
    } else {
        format!("\"{path}\"")
    }
}

/// What precedes the reason why a file is not a lesson. Without quotes, a part of the command is taken for the file.
pub(crate) fn no_lesson(command: &str, file: &str) -> String {
    // A built-in lesson is not a file.
    let is_lesson = file.ends_with(".md") || !Path::new(file).exists();
    if command.contains(' ') || is_lesson {
        file.to_owned()
    } else {
        format!(
            "{file} is not a lesson (if it is part of your command, write --program '{command} {file}')"
        )
    }
}
