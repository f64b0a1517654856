//! Finds the program for an exercise among one student's files.

use std::collections::VecDeque;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use crate::hand_ins::entries;
use crate::programs::quoted;

use super::archives::{Archives, is_archive};

/// What runs a file with each extension. One without an extension runs by itself.
const RUNNERS: [(&str, &str); 8] = [
    ("", ""),
    ("exe", ""),
    ("py", "python3 "),
    ("js", "node "),
    ("mjs", "node "),
    ("rb", "ruby "),
    ("sh", "sh "),
    ("jar", "java -jar "),
];

/// The names of a file that solves all exercises.
const GENERAL: [&str; 3] = ["run", "main", "node"];

/// The number of nested folders and archives that are searched.
const MAX_DEPTH: usize = 6;

/// The first bytes of a script, and of a compiled program on Linux and macOS.
const EXECUTABLES: [&[u8]; 4] = [b"#!", b"\x7fELF", b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe"];

struct Candidate {
    /// The names of the file's folders and of the file itself, in lower case and without extensions.
    names: Vec<String>,
    file: PathBuf,
    /// The student's folder, or the unpacked archive, in which the file lies.
    root: PathBuf,
    /// Whether the file is a program. A file such as `README`, which merely lacks an extension, is not.
    is_program: bool,
}

/// The files in a student's folder that could be run.
#[derive(Default)]
pub(super) struct Candidates {
    all: Vec<Candidate>,
    /// Why a folder or an archive could not be searched.
    problem: Option<String>,
}

impl Candidates {
    pub(super) fn find(folder: &Path, archives: &mut Archives) -> Self {
        let mut found = Self::default();
        let mut waiting = VecDeque::from([(folder.to_owned(), folder.to_owned(), Vec::new())]);
        while let Some((place, mut root, parents)) = waiting.pop_front() {
            let paths = content(&place, &mut root, archives).unwrap_or_else(|error| {
                found.problem = Some(format!(
                    "{}: {error:#}",
                    place.file_name().unwrap_or_default().display()
                ));
                Vec::new()
            });
            for path in paths {
                let stem = path
                    .file_stem()
                    .unwrap_or_default()
                    .to_string_lossy()
                    .to_lowercase();
                let is_own = !stem.starts_with("__") && !path.join("pyvenv.cfg").exists();
                let names = [&parents[..], &[stem]].concat();
                if command(&path).is_some() {
                    found.all.push(Candidate {
                        names,
                        is_program: is_own && is_program(&path),
                        file: path,
                        root: root.clone(),
                    });
                } else if is_own
                    && names.len() <= MAX_DEPTH
                    && (is_archive(&path) || path.is_dir() && !path.is_symlink())
                {
                    waiting.push_back((path, root.clone(), names));
                }
            }
        }
        found
    }

    /// The file for an exercise and the folder that it needs, or why there is none. For `3d`, it is the outermost file that is named `3d`,
    /// `3`, `run`, `main` or `node`, or else the only program. Whatever is named after another exercise does not count.
    pub(super) fn file(&self, exercise: &str) -> Result<(&Path, &Path), String> {
        let own = exercise.to_lowercase();
        let mut wanted: Vec<&str> = [&own, own.trim_end_matches(char::is_alphabetic)]
            .into_iter()
            .chain(GENERAL)
            .collect();
        wanted.retain(|name| !name.is_empty());
        wanted.dedup();
        let is_foreign = |name: &String| is_exercise(name) && !wanted.contains(&name.as_str());
        let rank = |file: &Candidate| match wanted
            .iter()
            .position(|name| file.names.last().is_some_and(|it| it == name))
        {
            _ if file.names.iter().any(is_foreign) => None,
            Some(place) => Some((file.names.len(), place)),
            None => file.is_program.then_some((usize::MAX, 0)),
        };
        let best = self.all.iter().filter_map(rank).min();
        let files: Vec<&Candidate> = self
            .all
            .iter()
            .filter(|file| best.is_some() && rank(file) == best)
            .collect();
        match files[..] {
            [] => Err(self
                .problem
                .clone()
                .unwrap_or_else(|| "there is no program for it".to_owned())),
            [first, ..] if files.iter().all(|file| file.names == first.names) => {
                Ok((&first.file, &first.root))
            }
            _ => Err(format!(
                "there are {} possible programs; exactly one should be named {}",
                files.len(),
                wanted.join(" or ")
            )),
        }
    }
}

/// What a folder or an archive contains. An archive is unpacked elsewhere, and that place becomes the `root`.
fn content(
    place: &Path,
    root: &mut PathBuf,
    archives: &mut Archives,
) -> anyhow::Result<Vec<PathBuf>> {
    if !is_archive(place) {
        return Ok(entries(place)?);
    }
    *root = archives.unpack(place)?;
    Ok(entries(root)?)
}

/// Whether a name looks like `3`, `3d` or `exercise-6`.
fn is_exercise(name: &str) -> bool {
    name.starts_with("exercise-")
        || matches!(name.as_bytes(), [b'1'..=b'9'] | [b'1'..=b'9', b'a'..=b'e'])
}

/// Whether a file is named as the programs within one student's folder are.
pub(super) fn has_usual_name(file: &Path) -> bool {
    let stem = file
        .file_stem()
        .unwrap_or_default()
        .to_string_lossy()
        .to_lowercase();
    command(file).is_some() && (GENERAL.contains(&stem.as_str()) || is_exercise(&stem))
}

fn is_program(file: &Path) -> bool {
    let mut start = [0; 4];
    file.extension().is_some()
        || File::open(file)
            .and_then(|mut it| it.read_exact(&mut start))
            .is_ok()
            && EXECUTABLES.iter().any(|it| start.starts_with(it))
}

/// The command line that runs a file, if its extension is known.
pub(super) fn command(file: &Path) -> Option<String> {
    let extension = file.extension().unwrap_or_default();
    let (_, runner) = RUNNERS
        .iter()
        .find(|(known, _)| extension.eq_ignore_ascii_case(known))?;
    file.is_file()
        .then(|| Some(format!("{runner}{}", quoted(file.to_str()?))))?
}
