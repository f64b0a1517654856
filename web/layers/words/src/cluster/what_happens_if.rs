//! "What happens if …".

use glassraft_lessons::questions::{Obstacle, Preparation, WhatIf};
use glassraft_world::SystemKind;

use crate::texts::{Phrase, duration, phrase, what_happens_if};

/// The end of the sentence that the heading begins.
pub fn label(question: WhatIf, system: SystemKind) -> &'static str {
    match question {
        WhatIf::SlowLeader if system == SystemKind::Redis => what_happens_if::slow_primary(),
        WhatIf::CrashAfterOk if system == SystemKind::Redis => what_happens_if::primary_after_ok(),
        WhatIf::CrashMidWrite if system == SystemKind::Redis => {
            what_happens_if::primary_mid_write()
        }
        WhatIf::Restart => what_happens_if::restart(),
        WhatIf::Resume => what_happens_if::resume(),
        WhatIf::Heal => what_happens_if::heal(),
        WhatIf::UsualTiming => what_happens_if::usual_timing(),
        WhatIf::CrashMidWrite => what_happens_if::crash_mid_write(),
        WhatIf::BothSides => what_happens_if::both_sides(),
        WhatIf::SplitVote => what_happens_if::split_vote(),
        WhatIf::MissedWrites => what_happens_if::missed_writes(),
        WhatIf::CrashUnsent => what_happens_if::crash_unsent(),
        WhatIf::CrashAtMajority => what_happens_if::crash_at_majority(),
        WhatIf::CrashAfterOk => what_happens_if::crash_after_ok(),
        WhatIf::MajorityCrashes => what_happens_if::majority_crashes(),
        WhatIf::AllRestart => what_happens_if::all_restart(),
        WhatIf::SlowLeader => what_happens_if::slow_leader(),
        WhatIf::Snapshot => what_happens_if::snapshot(),
        WhatIf::Read => what_happens_if::read(),
        WhatIf::StaleRead => what_happens_if::stale_read(),
        WhatIf::FollowerWrite => what_happens_if::follower_write(),
        WhatIf::SeveralKeys => what_happens_if::several_keys(),
        WhatIf::CutLeaderLink => what_happens_if::cut_leader_link(),
        WhatIf::CutFollowerLink => what_happens_if::cut_follower_link(),
        WhatIf::SlowNetwork => what_happens_if::slow_network(),
        WhatIf::EqualTimeouts => what_happens_if::equal_timeouts(),
        WhatIf::ShortTimeouts => what_happens_if::short_timeouts(),
        WhatIf::AddNode => what_happens_if::add_node(),
        WhatIf::RemoveLeader => what_happens_if::remove_leader(),
    }
}

pub(crate) fn preparation(done: Preparation) -> Phrase {
    match done {
        Preparation::Waited(span_us) => what_happens_if::waited(duration(span_us)),
        Preparation::LinksLost => what_happens_if::links_lost().into(),
        Preparation::Restarted => what_happens_if::restarted().into(),
        Preparation::RemovedFirst => what_happens_if::removed_first().into(),
    }
}

pub(crate) fn obstacle(found: &Obstacle) -> Phrase {
    match found {
        Obstacle::Unfit => what_happens_if::unfit().into(),
        Obstacle::NoLeader => what_happens_if::no_leader().into(),
        Obstacle::TooFewConnected { connected, needed } => {
            phrase!(what_happens_if::TooFew, connected, needed)
        }
        Obstacle::LastVoter => what_happens_if::last_voter().into(),
        Obstacle::Refused(reason) => what_happens_if::refused(reason),
    }
}
