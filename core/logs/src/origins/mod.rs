//! Checks that the votes and commit indexes of a table can have come about. Each violation found here is certain.
//!
//! Unlike those that [`consistency`](crate::consistency) finds, it does no harm to nodes that start from the table.

mod commits;
mod elections;

use crate::state::{Rules, State};
use crate::violation::Violation;

pub(crate) fn check(state: &State<'_>, rules: Rules) -> Result<(), Violation> {
    let leaders = elections::check(state, rules)?;
    commits::check(state, rules, &leaders)
}
