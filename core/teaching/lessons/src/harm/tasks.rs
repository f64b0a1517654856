//! Which changes have a generated task.

use glassraft_world::orders::RuleChange;

use super::findings::{ChangeVerdict, Fact};
use super::script::Script;

/// Whether the change can violate a property or stop progress, which is all that a judge can see in one run. A task about
/// progress allows neither manual sending nor other settings, because they can stop correct nodes too.
#[must_use]
pub fn has_task(change: RuleChange) -> bool {
    let is_fair = |script: Script| {
        let mut lines = script.steps().iter().flat_map(|step| Script::lines(step));
        !lines.any(|line| {
            line.starts_with("replicate")
                || line.starts_with("set") && !line.starts_with("set manual")
        })
    };
    match ChangeVerdict::of(change) {
        _ if Fact::NoTask.about(change).is_some() => false,
        ChangeVerdict::Safety(_) => true,
        ChangeVerdict::Progress => Script::of(change).is_some_and(is_fair),
        _ => false,
    }
}
