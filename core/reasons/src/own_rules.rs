//! Which reasons hold in which system. ZooKeeper and Redis have neither Raft's terms nor its rules for votes and commits.

use glassraft_world::SystemKind;

use crate::analysis::Analysis;
use crate::answer::{Aside, Part};
use crate::reason::{Reason, Unknown};

/// Leaves out of an analysis whatever only Raft's rules would justify, if the system has others.
pub(crate) fn restricted_to(system: SystemKind, mut found: Analysis) -> Analysis {
    if !matches!(system, SystemKind::ZooKeeper | SystemKind::Redis) {
        return found;
    }
    if !is_independent_of_raft(&found.reason) {
        return Analysis::unknown(Unknown::NoConcept);
    }
    found.aside = found.aside.filter(|aside| {
        matches!(
            aside,
            Aside::Replaces(_) | Aside::Stale | Aside::WriteCommitted | Aside::WriteLost
        )
    });
    found.nodes.retain(|own| {
        !matches!(
            own.part,
            Part::LaterTerm(_) | Part::LogAhead | Part::LogBehind
        )
    });
    found
}

fn is_independent_of_raft(reason: &Reason) -> bool {
    use Reason as R;
    match reason {
        R::Uncommitted(_, inner) | R::OldEntry(_, inner) | R::NoLeader(Some(inner)) => {
            is_independent_of_raft(inner)
        }
        _ => matches!(
            reason,
            R::Unknown(_)
                | R::Obstacle(_)
                | R::Redis(_)
                | R::NewestHistory
                | R::NoQuorum(_)
                | R::WithoutQuorum(..)
                | R::SuccessorPending
                | R::Acknowledged(_)
                | R::NoLeader(None)
                | R::AwaitsQuorum(_)
                | R::LeaderLacksEntry(_)
                | R::LaterEpoch(_)
                | R::Truncated(_)
                | R::NotSynced(_)
                | R::Wiped(_)
                | R::LastWrite(_)
                | R::ArrivedLast(_)
                | R::DeletedBy(_)
                | R::NeverWritten
                | R::EntryUnderWay(..)
                | R::CommitUnknown(..)
                | R::NotApplied(..)
                | R::CutOff(..)
                | R::Starting(_)
                | R::ResponseUnderWay
                | R::EntryApplied(_)
                | R::LocalRead(_)
                | R::NotServing(_)
                | R::Error(..)
                | R::CommittedTooLate(_)
                | R::GaveUp
        ),
    }
}
