//! Starts a student's program from a copy, so that it finds neither other submissions nor the files of its earlier runs beside it.

use std::fs;
use std::path::Path;

use anyhow::Context as _;
use tempfile::TempDir;

use crate::programs::{ProgramCommand, quoted};

use super::candidates;

/// What is run for one exercise.
pub(super) struct Launch<'a> {
    /// The student's file or folder.
    pub(super) submission: &'a Path,
    /// What the command line names: the submission itself, or something within it.
    pub(super) program: &'a Path,
    /// The teacher's command, in which `{}` stands for the program. Without one, the program's extension decides.
    pub(super) template: Option<ProgramCommand>,
}

impl Launch<'_> {
    /// A text that two launches share if they start the same program in the same way.
    pub(super) fn identity(&self) -> String {
        let line = self.template.as_ref().map_or("", |command| &command.line);
        format!("{line} {}", self.program.display())
    }

    /// Copies the submission. The command works for as long as the folder is kept.
    pub(super) fn prepare(&self) -> anyhow::Result<(ProgramCommand, TempDir)> {
        let folder = tempfile::tempdir().context("cannot create a temporary folder")?;
        let home = std::path::absolute(folder.path())?;
        let copy = home.join(self.submission.file_name().unwrap_or_default());
        if self.submission.is_dir() {
            dircpy::copy_dir(self.submission, &copy)
        } else {
            fs::copy(self.submission, &copy).map(drop)
        }
        .context("cannot copy the submission")?;
        let mut program = copy;
        program.extend(self.program.strip_prefix(self.submission)?);
        let command = match &self.template {
            Some(template) => {
                let path = program.to_str().context("its name is not Unicode")?;
                ProgramCommand {
                    line: template.line.replace("{}", &quoted(path)),
                    ..template.clone()
                }
            }
            None => ProgramCommand {
                line: candidates::command(&program).context("its file cannot be run")?,
                home,
                counts_from_zero: false,
            },
        };
        Ok((command, folder))
    }
}
