//! "What happens if …".

use glassraft_lessons::questions::{Obstacle, Preparation, WhatIf};
use glassraft_world::SystemKind;

use crate::texts::{Phrase, duration, phrase, questions};

/// The end of the sentence that the heading begins.
pub fn label(question: WhatIf, system: SystemKind) -> &'static str {
    match question {
        WhatIf::SlowLeader if system == SystemKind::Redis => questions::slow_primary(),
        WhatIf::CrashAfterOk if system == SystemKind::Redis => questions::primary_after_ok(),
        WhatIf::CrashMidWrite if system == SystemKind::Redis => questions::primary_mid_write(),
        WhatIf::Restart => questions::restart(),
        WhatIf::Resume => questions::resume(),
        WhatIf::Heal => questions::heal(),
        WhatIf::UsualTiming => questions::usual_timing(),
        WhatIf::CrashMidWrite => questions::crash_mid_write(),
        WhatIf::BothSides => questions::both_sides(),
        WhatIf::SplitVote => questions::split_vote(),
        WhatIf::MissedWrites => questions::missed_writes(),
        WhatIf::CrashUnsent => questions::crash_unsent(),
        WhatIf::CrashAtMajority => questions::crash_at_majority(),
        WhatIf::CrashAfterOk => questions::crash_after_ok(),
        WhatIf::MajorityCrashes => questions::majority_crashes(),
        WhatIf::AllRestart => questions::all_restart(),
        WhatIf::SlowLeader => questions::slow_leader(),
        WhatIf::Snapshot => questions::snapshot(),
        WhatIf::Read => questions::read(),
        WhatIf::StaleRead => questions::stale_read(),
        WhatIf::FollowerWrite => questions::follower_write(),
        WhatIf::SeveralKeys => questions::several_keys(),
        WhatIf::CutLeaderLink => questions::cut_leader_link(),
        WhatIf::CutFollowerLink => questions::cut_follower_link(),
        WhatIf::SlowNetwork => questions::slow_network(),
        WhatIf::EqualTimeouts => questions::equal_timeouts(),
        WhatIf::ShortTimeouts => questions::short_timeouts(),
        WhatIf::AddNode => questions::add_node(),
        WhatIf::RemoveLeader => questions::remove_leader(),
    }
}

pub(super) fn preparation(done: Preparation) -> Phrase {
    match done {
        Preparation::Waited(span_us) => questions::waited(duration(span_us)),
        Preparation::LinksLost => questions::links_lost().into(),
        Preparation::Restarted => questions::restarted().into(),
        Preparation::RemovedFirst => questions::removed_first().into(),
    }
}

pub(super) fn obstacle(found: &Obstacle) -> Phrase {
    match found {
        Obstacle::Unfit => questions::unfit().into(),
        Obstacle::NoLeader => questions::no_leader().into(),
        Obstacle::TooFewConnected { connected, needed } => {
            phrase!(questions::TooFew, connected, needed)
        }
        Obstacle::LastVoter => questions::last_voter().into(),
        Obstacle::Refused(reason) => questions::refused(reason),
    }
}
