//! The students in a folder or an archive, and the command lines of their programs.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use glassraft_assignments::homework::is_named_by_platform;

use crate::hand_ins::entries;
use crate::programs::ProgramCommand;

use super::archives::{Archives, is_archive};
use super::attachments;
use super::candidates::{self, Candidates};
use super::launch::Launch;

/// What one student or team has handed in: a file, a folder or an archive.
pub(super) struct Submission {
    pub(super) name: String,
    program: Program,
}

enum Program {
    /// The teacher's command line, and the path for which its `{}` stands.
    Template(ProgramCommand, PathBuf),
    File(PathBuf),
    Folder(Candidates),
    /// The reason why nothing can be run.
    Missing(String),
}

impl Submission {
    /// The submissions by name. Their files exist for as long as `archives` does.
    pub(super) fn all_in(
        folder: &Path,
        template: Option<&str>,
        archives: &mut Archives,
    ) -> anyhow::Result<Vec<Self>> {
        ensure!(
            template.is_none_or(|line| line.contains("{}")),
            "--program needs {{}} as a placeholder for each program's file or folder, as in `python3 {{}}/node.py'"
        );
        let line = template.map(ProgramCommand::typed).transpose()?;
        let mut paths = students(folder, archives).with_context(|| folder.display().to_string())?;
        if template.is_none_or(|given| given.contains("{}/")) {
            paths = attachments::gather(&paths, archives)?;
        }
        let mut all = Vec::new();
        for path in paths {
            let name = name_of(&path);
            let program = match (&line, candidates::command(&path)) {
                (Some(given), _) => with_template(given, &path, archives)
                    .unwrap_or_else(|error| Program::Missing(format!("{error:#}"))),
                (None, Some(_)) => Program::File(path),
                _ if path.is_dir() || is_archive(&path) => {
                    Program::Folder(Candidates::find(&path, archives))
                }
                _ if is_named_by_platform(&name) => {
                    Program::Missing("this kind of file cannot be run".to_owned())
                }
                _ => {
                    eprintln!(
                        "note: {} was skipped, because this kind of file cannot be run",
                        name.replace(char::is_control, " ")
                    );
                    continue;
                }
            };
            all.push(Self { name, program });
        }
        ensure!(
            !all.is_empty(),
            "{} contains no programs; `glassraft grade --help' explains which files are recognised",
            folder.display()
        );
        Ok(all)
    }

    /// What is run for an exercise, or why there is nothing.
    pub(super) fn launch(&self, exercise: &str) -> Result<Launch<'_>, String> {
        let ((program, submission), template) = match &self.program {
            Program::Template(command, path) => {
                let for_exercise = ProgramCommand {
                    line: command.line.replace("{exercise}", exercise),
                    ..command.clone()
                };
                ((&**path, &**path), Some(for_exercise))
            }
            Program::File(path) => ((&**path, &**path), None),
            Program::Folder(files) => (files.file(exercise)?, None),
            Program::Missing(reason) => return Err(reason.clone()),
        };
        Ok(Launch {
            submission,
            program,
            template,
        })
    }
}

fn name_of(path: &Path) -> String {
    path.file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned()
}

/// The file or folder of each student. Packing or unpacking a class often puts one more folder around them.
fn students(class: &Path, archives: &mut Archives) -> anyhow::Result<Vec<PathBuf>> {
    let is_packed = !class.metadata()?.is_dir();
    ensure!(
        !is_packed || is_archive(class),
        "it is neither a folder nor a ZIP archive"
    );
    let root = if is_packed {
        archives.unpack(class)?
    } else {
        std::path::absolute(class)?
    };
    let mut paths = entries(&root)?;
    paths.retain(|path| !name_of(path).starts_with("__"));
    let is_student = |path: &PathBuf| is_named_by_platform(&name_of(path));
    if let [only] = &paths[..]
        && !is_student(only)
        && let Ok(inner) = entries(only)
        && (inner.iter().any(is_student)
            || is_packed && !inner.iter().any(|path| candidates::has_usual_name(path)))
    {
        return Ok(inner);
    }
    Ok(paths)
}

/// Applies the teacher's command line to a submission. An archive is unpacked only if that line treats it as a folder.
fn with_template(
    command: &ProgramCommand,
    path: &Path,
    archives: &mut Archives,
) -> anyhow::Result<Program> {
    let place = if is_archive(path) && command.line.contains("{}/") {
        archives.unpack(path)?
    } else {
        path.to_owned()
    };
    Ok(Program::Template(command.clone(), place))
}
