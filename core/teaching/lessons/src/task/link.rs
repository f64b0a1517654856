//! Links to tasks: `task=NAME` for a built-in one, and with the whole text in place of the name for any other. The
//! number of a student's variant and the link of a run can follow: `task=NAME&variant=7&run=1.…`.

use glassraft_base::stdio::displayed;
use glassraft_share::link;

use super::built_in::{BuiltInTask, built_in_tasks};
use super::without_solution::without_solution;

const TASK: &str = "task=";
const VARIANT: &str = "variant=";

/// The text of a task, and where it comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TaskSource {
    /// A task that comes with the program.
    BuiltIn(&'static BuiltInTask),
    /// The text of any other task. It is untrusted.
    Text(String),
}

impl TaskSource {
    /// The built-in task of this name.
    #[must_use]
    pub fn built_in(name: &str) -> Option<Self> {
        let mut tasks = built_in_tasks();
        tasks.find(|task| task.name == name).map(Self::BuiltIn)
    }

    /// The Markdown text.
    #[must_use]
    pub fn text(&self) -> &str {
        match self {
            Self::BuiltIn(task) => task.source,
            Self::Text(text) => text,
        }
    }

    /// The fragment of a URL that opens the task, without its solution. `None` if the text is too long for a link.
    #[must_use]
    pub fn to_fragment(&self) -> Option<String> {
        let task = match self {
            Self::BuiltIn(task) => task.name.to_owned(),
            Self::Text(text) => link::encode_text(&without_solution(text)).ok()?,
        };
        Some(format!("{TASK}{task}"))
    }

    /// Adds the number of a variant to the fragment of its task.
    #[must_use]
    pub fn with_variant(task_fragment: &str, variant: u64) -> String {
        format!("{task_fragment}&{VARIANT}{variant}")
    }

    /// The number of the variant that the fragment of a task names.
    #[must_use]
    pub fn variant_in(fragment: &str) -> Option<u64> {
        fragment
            .split('&')
            .nth(1)?
            .strip_prefix(VARIANT)?
            .parse()
            .ok()
    }

    /// Adds the link of a run to the fragment of its task.
    #[must_use]
    pub fn with_run(task_fragment: &str, run_fragment: &str) -> String {
        format!("{task_fragment}&{run_fragment}")
    }

    /// Reads a fragment: the task, and the link of a run if one follows. `None` if the fragment is no link to a task.
    ///
    /// # Errors
    /// There is no such task, or the link is damaged.
    pub fn from_fragment(fragment: &str) -> Option<Result<(Self, Option<&str>), String>> {
        let rest = fragment.strip_prefix(TASK)?;
        let (task, later) = rest.split_once('&').unwrap_or((rest, ""));
        let run = match Self::variant_in(fragment) {
            Some(_) => later.split_once('&').map_or("", |(_, run)| run),
            None => later,
        };
        // A packed text has a dot behind its version, and a name has none.
        let source = if task.contains('.') {
            link::decode_text(task)
                .map(Self::Text)
                .map_err(|error| error.to_string())
        } else {
            Self::built_in(task).ok_or_else(|| format!("there is no task `{}'", displayed(task)))
        };
        Some(source.map(|source| (source, (!run.is_empty()).then_some(run))))
    }
}
