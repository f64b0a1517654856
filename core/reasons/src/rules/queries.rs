//! Read-only queries that the paper's Raft answers without the log (§8).

use glassraft_raft::RaftContents;
use glassraft_world::Ruling;

use super::reasoning::{Walk, compare, set};
use super::remark::{Remark, remark};
use super::rule::Rule;

/// What has become of a query; `None` if nothing, or if the rest of the step matters more.
pub(super) fn serve(walk: &mut Walk<'_>) -> Option<Remark> {
    let node = walk.node;
    let after = walk.after;
    let queries = after.raft_contents().map_or(&[][..], RaftContents::queries);
    let is_answered = walk.has_ruled(Ruling::QueryAnswered);
    let is_routine = matches!(walk.deciding, None | Some(Rule::Outdated));
    let query = if is_answered || walk.has_ruled(Ruling::QueryReceived) {
        queries.last()
    } else {
        if !is_routine || !walk.has_ruled(Ruling::QueryConfirmed) {
            return None;
        }
        queries.first()
    };
    let term = after.term_at(after.commit).unwrap_or(0);
    let terms = compare(("log[commitIndex].term", term), ("currentTerm", after.term));
    walk.decide(
        Rule::KnowCommit,
        [format!("commitIndex {}", after.commit), terms],
    );
    if is_answered {
        walk.decide(Rule::Confirm, []);
        return Some(remark!(PaperAnswersQuery, node));
    }
    if query?.read_index.is_none() {
        return Some(remark!(PaperAwaitsCommit, node));
    }
    walk.decide(
        Rule::Confirm,
        [format!("confirmed {}", set(&query?.confirmed))],
    );
    Some(remark!(PaperAwaitsMajority, node))
}
