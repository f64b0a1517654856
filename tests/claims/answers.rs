//! After a question of the class, steps alone tell its answer. `--nocapture` prints the captions, to be read as a lecturer would.

use glassraft_lessons::questions::WhatIf;
use glassraft_world::SystemKind;

use crate::session::Store;
use crate::words::story_lines::{heading, line};

use super::conclude;
use super::played::{Findings, check_shown};

const MAX_STEPS: usize = 100;

/// The parts of the captions that make the point, in their order.
fn points(question: WhatIf, system: SystemKind) -> &'static [&'static str] {
    match (question, system == SystemKind::Etcd) {
        (WhatIf::CrashMidWrite, _) => &["the leader, has crashed", "becomes the leader", "commits"],
        (WhatIf::CrashAtMajority | WhatIf::CrashAfterOk | WhatIf::SlowLeader, _) => {
            &["the leader", "becomes the leader"]
        }
        (WhatIf::CrashUnsent, _) => &["has crashed", "becomes the leader", "restarts", "deletes"],
        (WhatIf::BothSides, true) => &[
            "partitioned",
            "two of five, but",
            "becomes the leader",
            "healed",
            "deletes",
            "has been lost",
        ],
        (WhatIf::BothSides, false) => &[
            "partitioned",
            "two of five, but",
            "becomes the leader",
            "healed",
            "deletes",
        ],
        (WhatIf::SplitVote | WhatIf::EqualTimeouts, _) => {
            &["starts an election", "split vote", "term 3"]
        }
        (WhatIf::MissedWrites, _) => &["restarts", "appends entries", "applies", "now matches"],
        (WhatIf::Snapshot, _) => &["restarts", "sends", "installs"],
        (WhatIf::MajorityCrashes, true) => &["Only 2 of 5", "two of five, but", "not a quorum"],
        (WhatIf::MajorityCrashes, false) => &["Only 2 of 5", "two of five, but"],
        (WhatIf::AllRestart, _) => &["has crashed", "restarts", "becomes the leader"],
        (WhatIf::Read, true) => &[
            "how much is committed",
            "sends heartbeats",
            "two of five",
            "a majority",
            "learns that the read must include entry",
            "reads emma",
        ],
        (WhatIf::Read, false) => &["Committing the read", "three of five", "reads emma"],
        (WhatIf::StaleRead, _) => &["own copy", "reads emma", "is stale"],
        (WhatIf::FollowerWrite, true) => &["forwards", "commits", "responds"],
        (WhatIf::FollowerWrite, false) => &["redirects", "commits", "responds"],
        (WhatIf::SeveralKeys, _) => &["commits x = 5", "commits y = 7", "del"],
        (WhatIf::CutLeaderLink, true) => &["The link between", "ignores", "starts another one"],
        (WhatIf::CutLeaderLink, false) => &["The link between", "becomes the leader"],
        (WhatIf::CutFollowerLink, _) => &["The link between", "commits"],
        (WhatIf::SlowNetwork, true) => &["All messages now take", "commits"],
        (WhatIf::SlowNetwork, false) => {
            &["All messages now take", "repeated its request", "commits"]
        }
        (WhatIf::ShortTimeouts, _) => &[
            "picks its election timeout",
            "starts an election",
            "starts another one",
        ],
        (WhatIf::AddNode, true) => &[
            "n6 a voter",
            "three of five",
            "to 4 of 6",
            "n6 starts",
            "n6 appends",
        ],
        (WhatIf::AddNode, false) => &["to 3 of 5", "commits"],
        (WhatIf::RemoveLeader, _) => &["to 3 of 4", "becomes the leader"],
        (WhatIf::Restart | WhatIf::Resume | WhatIf::Heal | WhatIf::UsualTiming, _) => {
            panic!("a healthy cluster offers {question:?}")
        }
    }
}

/// Returns whether there was another stop.
pub(super) fn step(store: &Store) -> bool {
    let before = store.view();
    store.step_still(true);
    (store.view().frame.events, store.view().now) > (before.frame.events, before.now)
}

/// A cluster that has finished writing emma.
pub(super) fn settled(system: SystemKind) -> Store {
    let store = Store::stepping_through(system, 5, 7);
    while step(&store) {}
    store
}

#[test]
fn the_steps_after_each_question_are_true_and_make_its_point() {
    let mut findings = Findings::default();
    for system in [SystemKind::Etcd, SystemKind::Raft] {
        for question in settled(system).view().throttled.questions.clone() {
            let store = settled(system);
            let at = format!("{question:?} in {system:?}");
            let mut left = points(question, system);
            let mut told = None;
            store.ask_still(question);
            println!("# {at}");
            for _ in 0..MAX_STEPS {
                let view = store.view();
                let caption = view.caption().expect(&at).text();
                let story = &view.throttled.insight.story;
                let title = story.as_ref().map(|shown| heading(&shown.topic).text());
                if title != told {
                    println!("[{}]", title.as_deref().unwrap_or_default());
                    told = title;
                }
                println!("{caption}");
                check_shown(&store, &[], &at, &mut findings);
                store.show_in(view.voice);
                while left.first().is_some_and(|point| caption.contains(point)) {
                    left = &left[1..];
                }
                if left.is_empty() || !step(&store) {
                    break;
                }
            }
            if let Some(story) = &store.view().throttled.insight.story {
                println!(
                    "{:?}",
                    Vec::from_iter(story.lines.iter().map(|each| {
                        line(crate::texts::Voice::Technical, system, &story.topic, each).text()
                    }))
                );
            }
            if let Some(point) = left.first() {
                findings.add(&at, format!("{at}: no caption says “{point}”"));
            }
        }
    }
    conclude("Answers", findings);
}
