//! The second sentence of an answer.

use glassraft_base::{Wording, wording};

use crate::answer::Aside;

pub(super) fn aside(aside: &Aside) -> Wording {
    match *aside {
        Aside::Manual => wording!("In manual mode, the nodes wait for you."),
        Aside::Heartbeats => wording!("Its heartbeats keep the others from timing out."),
        Aside::OldLeader(node) => wording!(
            "{node} has not heard of the new term, so it still thinks it leads.",
            node = node
        ),
        Aside::Deposed(leader, node) => wording!(
            "Before that, the higher term of {node} had made {leader} step down.",
            leader = leader,
            node = node
        ),
        Aside::OutdatedRival(node) => wording!(
            "{node} also stood, but its log was less up-to-date.",
            node = node
        ),
        Aside::OutvotedRival(node) => wording!(
            "{node} stood in the same term, but each node has only one vote.",
            node = node
        ),
        Aside::AlsoRefused(node) => wording!(
            "It refused {node}, because a node has only one vote in each term.",
            node = node
        ),
        Aside::Permanent => wording!("Every future leader will have the entry."),
        Aside::WouldHaveRefused(node) => wording!(
            "{node} had the entry, and would not have voted for a candidate without it.",
            node = node
        ),
        Aside::HadItItself(node) => wording!(
            "Here that node is the new leader, {node}, which had stored the entry itself.",
            node = node
        ),
        Aside::StandsAtTimeout(node) => wording!(
            "When it expires, {node} will try to become the leader.",
            node = node
        ),
        Aside::NoPromise => wording!("It was never committed, so no client got OK for it."),
        Aside::Replaces(index) => {
            wording!("The previous value came from entry {index}.", index = index)
        }
        Aside::Stale => {
            wording!("That was stale, because another node had already applied a later write.")
        }
        Aside::WriteCommitted => wording!("Its write is committed all the same."),
        Aside::WriteLost => wording!("Its write will never be committed."),
    }
}
