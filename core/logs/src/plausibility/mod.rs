//! Checks that the votes, configurations and commit indexes of a table can have come about. Each violation found here is certain.
//!
//! Unlike the violations that [`consistency`](crate::consistency) finds, these do no harm to nodes that start from the table.

mod changes;
mod commits;
mod elections;

use crate::state::{Rules, State};
use crate::violation::Violation;

pub(crate) fn check(state: &State<'_>, rules: Rules) -> Result<(), Violation> {
    changes::check(state, &|log| changes::misfit(state, log))?;
    let leaders = elections::check(state, rules)?;
    changes::check(state, &|log| changes::haste(state, rules, &leaders, log))?;
    commits::check(state, rules, &leaders)
}
