//! The second sentence of an answer.

use glassraft_base::{Wording, wording};

use super::arguments::time_left;
use crate::answer::Outlook;

pub(super) fn outlook(outlook: &Outlook) -> Wording {
    match *outlook {
        Outlook::OneRepair => wording!("The repair below would change that."),
        Outlook::AnyRepair => wording!("Any one of these repairs would do."),
        Outlook::AnyTwoRepairs => wording!("Any two of these repairs would do."),
        Outlook::AllRepairs => wording!("Together, these repairs would change that."),
        Outlook::RepairOrSuccessor => {
            wording!("One repair would do; without one, a new election follows.")
        }
        Outlook::RepairOrWait => wording!("Waiting may be enough, but a repair would help."),
        Outlook::Time => wording!("It only takes time."),
        Outlook::Manual => wording!("In manual mode, the nodes wait for you."),
        Outlook::NextTimeout { node, in_us } => {
            wording!(
                "The timer of {node} has the least time left: {time}.",
                node = node,
                time = time_left(in_us)
            )
        }
        Outlook::NextTerm(term) => wording!(
            "The next timeout starts term {term}, with fresh votes.",
            term = term
        ),
        Outlook::Heartbeats => wording!("Its heartbeats keep the others from timing out."),
        Outlook::OldLeader(node) => wording!(
            "{node} has not heard of the new term, so it still thinks it leads.",
            node = node
        ),
        Outlook::OutdatedRival(node) => wording!(
            "{node} also stood, but its log was less up-to-date.",
            node = node
        ),
        Outlook::OutvotedRival(node) => wording!(
            "{node} stood in the same term, but each node has only one vote.",
            node = node
        ),
        Outlook::KeepsStanding => wording!("It will keep trying, each time in a higher term."),
        Outlook::AlsoRefused(node) => wording!(
            "It refused {node}, because a node has only one vote in each term.",
            node = node
        ),
        Outlook::Permanent => wording!("Every future leader will have the entry."),
        Outlook::NextEntryCommits => wording!("Committing a new entry would commit this one, too."),
        Outlook::NextCommitOverrules => {
            wording!("It is lost once that leader commits an entry of its own.")
        }
        Outlook::WillBeDeleted => {
            wording!("A node deletes it when the leader's entries replace it.")
        }
        Outlook::NoPromise => wording!("It was never committed, so no client got OK for it."),
        Outlook::Replaces(index) => {
            wording!("The previous value came from entry {index}.", index = index)
        }
        Outlook::Stale => {
            wording!("That was stale, because another node had already applied a later write.")
        }
        Outlook::ClientGivesUp => wording!("The client will wait until its deadline."),
        Outlook::WriteCommitted => wording!("Its write is committed all the same."),
        Outlook::WriteUndecided => wording!("Its write is not committed, but still may be."),
        Outlook::WriteLost => wording!("Its write will never be committed."),
    }
}
