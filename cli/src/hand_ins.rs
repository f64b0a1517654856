//! Reads what a class has handed in from files, folders and archives.

use std::fs;
use std::path::{Component, Path, PathBuf};

use anyhow::{Context as _, Error, anyhow};
use clap::{Arg, ArgMatches};
use glassraft_assignments::homework::{Content, Document, Export, Overrides, Roster};
use glassraft_documents as documents;
use glassraft_documents::{Decoding, MAX_ARCHIVE_BYTES, Opener};

use crate::arguments::{number, option, value};
use crate::input;

/// The options with which a teacher corrects the reader's guesses.
pub(crate) fn arguments() -> Vec<Arg> {
    vec![
        option("heading-row", "LINE")
            .value_parser(number::<usize>)
            .help("Take the table's headings from this line, or use 0 if it has none."),
        option("name-columns", "LIST").help(
            "Take the names from these columns: headings, letters or numbers, separated by commas.",
        ),
        option("link-columns", "LIST").help("Look for links only in these columns."),
        encoding_option(),
    ]
}

/// What follows the note that an encoding was guessed.
pub(crate) const ENCODING_ADVICE: &str =
    "If a name is garbled, choose another encoding, as in --encoding cp852 or --encoding gbk.";

pub(crate) fn encoding_option() -> Arg {
    option("encoding", "NAME").help(
        "Read texts and file names that are not Unicode in this encoding, such as windows-1252, cp850, gbk or shift_jis.",
    )
}

/// The encoding that the user has chosen, or else the region that helps to guess it.
///
/// # Errors
/// The encoding is unknown.
pub(crate) fn decoding(matches: &ArgMatches) -> anyhow::Result<Decoding> {
    let chosen: Option<String> = value(matches, "encoding");
    Decoding::new(chosen.as_deref(), sys_locale::get_locale().as_deref())
        .map_err(|reason| anyhow!("--encoding: {reason}"))
}

/// Reads the students from files and folders, or from standard input for `-`.
///
/// # Errors
/// A path does not exist, an option does not fit the input, or the input contains no links or exceeds a limit.
pub(crate) fn read(paths: &[String], matches: &ArgMatches) -> anyhow::Result<Roster> {
    let mut opener = Opener::new(decoding(matches)?);
    for (path, name) in paths.iter().zip(short_names(paths)?) {
        if path == "-" {
            let (label, bytes) = input::read_bytes(path.as_ref(), MAX_ARCHIVE_BYTES)?;
            opener.add(&label, Ok(&bytes)).map_err(Error::msg)?;
        } else {
            fs::metadata(path).with_context(|| path.clone())?;
            add(Path::new(path), &name, &mut opener)
                .map_err(|reason| anyhow!("{path}: {reason}"))?;
        }
    }
    let overrides = Overrides {
        heading_row: value(matches, "heading-row"),
        name_columns: value(matches, "name-columns").unwrap_or_default(),
        link_columns: value(matches, "link-columns").unwrap_or_default(),
    };
    let opened: Vec<Document> = opener.finish().into_iter().map(for_core).collect();
    let source = match paths {
        [only] if only == "-" => "standard input",
        [only] => only,
        _ => "the input",
    };
    Roster::from_documents(&opened, &overrides).map_err(|reason| anyhow!("{source}: {reason}"))
}

/// Reads a gradebook that a learning platform has exported.
///
/// # Errors
/// The file cannot be read, or is no gradebook.
pub(crate) fn read_export(path: &str, matches: &ArgMatches) -> anyhow::Result<Export> {
    let mut opener = Opener::new(decoding(matches)?);
    let bytes = read_file(Path::new(path)).map_err(Error::msg)?;
    opener.add("", Ok(&bytes)).map_err(Error::msg)?;
    let opened: Vec<Document> = opener.finish().into_iter().map(for_core).collect();
    Export::read(bytes, &opened).map_err(|reason| anyhow!("{reason}"))
}

/// The paths without the folders that all of them share. The rest can name a student, as in `class/*/link.txt`.
fn short_names(paths: &[String]) -> anyhow::Result<Vec<String>> {
    let whole = paths
        .iter()
        .map(std::path::absolute)
        .collect::<Result<Vec<PathBuf>, _>>()?;
    let mut parents = whole
        .iter()
        .take(1)
        .flat_map(|first| first.ancestors().skip(1));
    let shared = parents.find(|folder| {
        whole
            .iter()
            .all(|path| path.starts_with(folder) && path != folder)
    });
    let short = |path: &PathBuf| {
        let own = path
            .components()
            .skip(shared.map_or(0, |folder| folder.components().count()));
        let names = own
            .filter(|part| matches!(part, Component::Normal(_)))
            .map(|part| part.as_os_str().to_string_lossy());
        // The opener skips names that begin with a dot. The user has named these paths explicitly, so their dots are removed.
        names
            .map(|name| name.trim_start_matches('.').to_owned())
            .collect::<Vec<_>>()
            .join("/")
    };
    Ok(whole.iter().map(short).collect())
}

fn add(path: &Path, name: &str, opener: &mut Opener) -> Result<(), String> {
    if !path.is_dir() {
        return opener.add(name, read_file(path).as_deref().map_err(String::as_str));
    }
    let children = match entries(path) {
        Ok(found) => found,
        Err(error) => return opener.add(name, Err(&error.to_string())),
    };
    opener.add(&format!("{name}/"), Ok(&[]))?;
    for child in children {
        let inner = format!(
            "{name}/{}",
            child.file_name().unwrap_or_default().to_string_lossy()
        );
        // A link to a folder can form a cycle, and a pipe may never end.
        if child.is_file() || child.is_dir() && !child.is_symlink() {
            add(&child, &inner, opener)?;
        } else {
            opener.add(&inner, Err("it is not an ordinary file or folder"))?;
        }
    }
    Ok(())
}

/// The bytes of a file that may be an archive.
///
/// # Errors
/// The file cannot be read, or is too large. The reason does not name it.
pub(crate) fn read_file(path: &Path) -> Result<Vec<u8>, String> {
    if fs::metadata(path).is_ok_and(|file| file.len() > MAX_ARCHIVE_BYTES as u64) {
        return Err(format!("it is larger than {} MiB", MAX_ARCHIVE_BYTES >> 20));
    }
    let read = input::read_bytes(path.as_os_str(), MAX_ARCHIVE_BYTES);
    read.map(|(_, bytes)| bytes)
        .map_err(|error| error.root_cause().to_string())
}

/// What a folder contains, by name, without what is hidden or was added by a tool.
///
/// # Errors
/// The folder cannot be read.
pub(crate) fn entries(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut paths = Vec::new();
    for found in fs::read_dir(folder)? {
        let entry = found?;
        if !documents::is_clutter(&entry.file_name().to_string_lossy()) {
            paths.push(entry.path());
        }
    }
    paths.sort();
    Ok(paths)
}

fn for_core(opened: documents::Document) -> Document {
    let content = match opened.content {
        documents::Content::Text(text) => Content::Text(text),
        documents::Content::Sheets(sheets) => Content::Sheets(sheets),
        documents::Content::Unreadable(reason) => Content::Unreadable(reason),
    };
    let mut document = Document::new(opened.path, content);
    document.guessed_encoding = opened.guessed_encoding;
    document
}
