//! Reads the experiment after `chart` in a lesson, or below `## Experiment` in a lecture.

use glassraft_experiments::Experiment;
use glassraft_share::link;

/// What precedes the name in a pasted command line.
const COMMAND: &str = "glassraft experiment ";

/// Reads a name with settings, a command line or an address.
pub(crate) fn read_experiment(typed: &str) -> Result<Experiment, String> {
    let small = typed.to_lowercase();
    let line = small.strip_prefix(COMMAND).unwrap_or(&small);
    let read = Experiment::from_fragment(&link::fragment_of(typed)).unwrap_or_else(|| line.parse());
    // The app puts the reason into a sentence of its own.
    read.map_err(|error| error.to_string().trim_end_matches('.').to_owned())
}

/// Whether a text is probably meant for [`read_experiment`], even if its settings have a mistake.
pub(crate) fn mentions_experiment(typed: &str) -> bool {
    let small = typed.to_lowercase();
    read_experiment(typed.trim()).is_ok()
        || Experiment::names().iter().any(|name| small.contains(name))
}
