//! Each press of a remote stops where the picture proves the caption. `--nocapture` prints the captions.

use glassraft_base::Role;
use glassraft_explanation::story::{Content, Stage};
use glassraft_lessons::lesson::ViewKind;
use glassraft_lessons::questions::WhatIf;
use glassraft_world::SystemKind;
use scraper::Html;

use crate::session::{Store, View};
use crate::ui::cluster::views::static_html::{self, SCREENS};
use crate::words::systems::{first_key, write_line};

use super::endings::{SYSTEMS, caption};

use super::played::{Findings, Scope, check_picture, check_shown};
use super::standing_out::lacking;
use super::{conclude, sampled_seeds, sequence};

const MAX_PRESSES: usize = 60;
const SIZES: [u8; 3] = [3, 5, 7];

/// A cluster that has finished writing emma.
fn at_rest(system: SystemKind, nodes: u8, seed: u64) -> Store {
    let store = Store::stepping_through(system, nodes, seed);
    store.skip_still();
    store
}

fn type_line(store: &Store, line: &str) {
    let view = store.view();
    let node = view
        .frame
        .leader()
        .map_or(view.frame.nodes[0].node, |leader| leader.node);
    store.type_still(node, line);
}

/// The stages that the panel lists, and how many of them have begun.
fn listed(view: &View) -> Option<(Vec<Stage>, usize)> {
    let course = view.throttled.insight.course.as_ref()?;
    Some((
        course.stages.iter().map(|own| own.stage).collect(),
        course.begun,
    ))
}

fn check_still(store: &Store, scope: Scope, case: &str, findings: &mut Findings) {
    let voice = store.view().voice;
    let said = caption(store);
    let screens = if scope == Scope::Caption {
        &[]
    } else {
        &SCREENS[..1]
    };
    match store.view().picture {
        ViewKind::Sequence => {
            let drawn = sequence::check(store, SCREENS[0], case);
            assert!(
                drawn.contains("phase-band"),
                "{case}: “{said}” has no phases"
            );
        }
        ViewKind::Logs | ViewKind::Roles => check_picture(store, SCREENS[0], case, findings),
        _ => check_shown(store, screens, case, findings),
    }
    store.show_in(voice);
    if scope == Scope::Caption {
        return;
    }
    let html = Html::parse_fragment(&static_html::html(store, SCREENS[0]));
    if let Some((kind, what)) = lacking(store, html.root_element()) {
        findings.add(
            &format!("{kind}: {said}"),
            format!("{case}: “{said}” lacks {what}"),
        );
    }
}

/// Presses on until the outcome that follows the last recorded action, and then back. Returns the captions.
fn press_to_outcome(
    store: &Store,
    scope: Scope,
    case: &str,
    findings: &mut Findings,
) -> Vec<String> {
    println!("# {case}");
    store.look_ahead_still();
    let mut stills = vec![(store.view(), caption(store))];
    while stills.len() <= MAX_PRESSES {
        let (before, said) = stills.last().expect("there is a first").clone();
        println!("{said}");
        check_still(store, scope, case, findings);
        if before.outcome().is_some() && before.throttled.running_question.is_none() {
            break;
        }
        store.press_still(true);
        store.look_ahead_still();
        let after = store.view();
        if after.now <= before.now {
            findings.add("stuck", format!("{case}: no step follows “{said}”"));
            break;
        }
        let has_acted = store.query(|session| {
            let mut actions = session.run().recording().actions.iter();
            actions.any(|it| (before.now..=after.now).contains(&it.at) && it.at > stills[0].0.now)
        });
        if let Some((old, new)) = listed(&before).zip(listed(&after))
            && !has_acted
            && before.outcome().is_none()
            && (old.0 != new.0 || old.1 > new.1)
        {
            findings.add(
                "list",
                format!("{case}: after “{said}”, {old:?} becomes {new:?}"),
            );
        }
        if caption(store) == said {
            findings.add(
                "idle",
                format!("{case}: the press after “{said}” repeats it"),
            );
        }
        stills.push((after, caption(store)));
    }
    for (still, said) in stills[1..].iter().rev() {
        // Once many elections have failed, hindsight merges their steps into one.
        if store
            .view()
            .phase()
            .is_some_and(|phase| phase.content == Content::Retries)
        {
            break;
        }
        if (store.view().now, &caption(store)) != (still.now, said) {
            findings.add(
                "back",
                format!(
                    "{case}: going back shows “{}” in place of “{said}”",
                    caption(store)
                ),
            );
            break;
        }
        store.press_still(false);
    }
    store.show_time(stills[stills.len() - 1].0.now);
    stills.into_iter().map(|(_, said)| said).collect()
}

/// Requires that the captions have these parts, in this order.
fn require(points: &[&str], captions: &[String], case: &str, findings: &mut Findings) {
    let mut left = captions.iter();
    if let Some(point) = points
        .iter()
        .find(|point| !left.any(|said| said.contains(**point)))
    {
        findings.add(
            point,
            format!("{case}: no caption says “{point}” in {captions:#?}"),
        );
    }
}

#[test]
fn a_write_takes_few_presses_and_each_acknowledgement_that_counts_has_one() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(3, 0..100) {
        for (system, nodes) in SYSTEMS
            .into_iter()
            .flat_map(|system| SIZES.map(|nodes| (system, nodes)))
        {
            let case = format!("{system:?}, {nodes} nodes, seed {seed}");
            let captions = press_to_outcome(
                &Store::stepping_through(system, nodes, seed),
                Scope::CaptionAndPicture,
                &case,
                &mut findings,
            );
            require(
                &["commits emma", "has its OK", "identical"],
                &captions,
                &case,
                &mut findings,
            );
            let counted = captions
                .iter()
                .filter(|said| said.contains("acknowledgement arrives"))
                .count();
            assert!(
                counted >= usize::from(nodes / 2)
                    && captions.len() <= 6 + usize::from(nodes / 2) + 1,
                "{case}: {captions:#?}"
            );
        }
    }
    conclude("Writes", findings);
}

#[test]
fn a_failover_and_the_old_leaders_return_are_shown() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(2, 0..100) {
        for (system, nodes) in SYSTEMS
            .into_iter()
            .flat_map(|system| SIZES.map(|nodes| (system, nodes)))
        {
            let case = format!("{system:?}, {nodes} nodes, seed {seed}");
            let store = at_rest(system, nodes, seed);
            type_line(&store, "kill leader");
            let failover = press_to_outcome(&store, Scope::CaptionAndPicture, &case, &mut findings);
            require(
                &[
                    "has crashed",
                    "heartbeats have stopped",
                    "election",
                    "the leader",
                    "survived",
                ],
                &failover,
                &case,
                &mut findings,
            );
            type_line(&store, "restart all");
            let back = press_to_outcome(&store, Scope::CaptionAndPicture, &case, &mut findings);
            require(&["restarts"], &back, &case, &mut findings);
            let roles = Vec::from_iter(store.view().frame.nodes.iter().map(|own| own.role()));
            assert_eq!(
                roles
                    .iter()
                    .filter(|role| **role == Some(Role::Follower))
                    .count(),
                roles.len() - 1,
                "{case}"
            );
        }
    }
    conclude("Failovers", findings);
}

/// The parts of the captions that make a situation's point, in their order.
fn points(question: WhatIf, system: SystemKind) -> &'static [&'static str] {
    match question {
        WhatIf::BothSides => &[
            "partitioned",
            "There are two leaders",
            "healed",
            "The logs conflict",
            "deletes",
        ],
        WhatIf::CrashUnsent => &["has crashed", "restarts", "The logs conflict", "deletes"],
        WhatIf::MajorityCrashes if system == SystemKind::Raft => &["so it has that many entries"],
        WhatIf::SplitVote => &["split", "now leads"],
        WhatIf::Snapshot => &["restarts", "sends a snapshot", "installs"],
        _ => &[],
    }
}

fn check_situations(system: SystemKind) {
    let mut findings = Findings::default();
    for (place, seed) in sampled_seeds(1, 0..100).into_iter().enumerate() {
        // The pictures of all situations take over a minute, so a long range of seeds has only some of them checked.
        let scope = if place % 20 == 0 {
            Scope::CaptionAndPicture
        } else {
            Scope::Caption
        };
        for nodes in SIZES {
            for question in at_rest(system, nodes, seed)
                .view()
                .throttled
                .questions
                .clone()
            {
                let case = format!("{question:?} in {system:?}, {nodes} nodes, seed {seed}");
                let store = at_rest(system, nodes, seed);
                store.ask_still(question);
                let captions = press_to_outcome(&store, scope, &case, &mut findings);
                require(points(question, system), &captions, &case, &mut findings);
                if let Some(said) = captions
                    .iter()
                    .find(|said| said.contains("is delayed by") || said.contains("ticks"))
                {
                    findings.add(
                        "arranging",
                        format!("{case}: “{said}” tells how the situation was arranged"),
                    );
                }
            }
        }
    }
    conclude("Situations", findings);
}

#[test]
fn each_situation_of_etcd_shows_its_point() {
    check_situations(SystemKind::Etcd);
}

#[test]
fn each_situation_of_the_papers_raft_shows_its_point() {
    check_situations(SystemKind::Raft);
}

#[test]
fn a_write_a_failover_and_a_repair_are_shown_in_every_view() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(1, 0..100) {
        for picture in [ViewKind::Logs, ViewKind::Sequence, ViewKind::Roles] {
            for system in SYSTEMS {
                let case = format!("{picture:?}, {system:?}, seed {seed}");
                let store = Store::stepping_through(system, 5, seed);
                store.show_as(picture);
                let mut press_on =
                    || press_to_outcome(&store, Scope::CaptionAndPicture, &case, &mut findings);
                press_on();
                // The leader crashes before it has sent a write, which its successor overwrites.
                store.ask_still(WhatIf::CrashUnsent);
                let captions = press_on();
                require(
                    points(WhatIf::CrashUnsent, system),
                    &captions,
                    &case,
                    &mut findings,
                );
            }
        }
    }
    conclude("Every view", findings);
}

#[test]
fn a_candidate_that_gives_up_collects_votes_only_until_then() {
    let store = at_rest(SystemKind::Etcd, 7, 62);
    store.ask_still(WhatIf::CrashMidWrite);
    let mut findings = Findings::default();
    let case = "seed 62";
    let captions = press_to_outcome(&store, Scope::Caption, case, &mut findings);
    require(
        &["n3 collects votes", "n1 wins"],
        &captions,
        case,
        &mut findings,
    );
    conclude("A candidate gives up", findings);
}

#[test]
fn the_other_systems_have_the_same_steps() {
    let mut findings = Findings::default();
    for system in [SystemKind::Redis, SystemKind::ZooKeeper, SystemKind::Consul] {
        for seed in sampled_seeds(1, 0..100) {
            let case = format!("{system:?}, seed {seed}");
            let store = at_rest(system, 3, seed);
            for line in [
                &write_line(system, first_key(system), "ubik", false),
                "kill leader",
                "restart all",
            ] {
                type_line(&store, line);
                let captions =
                    press_to_outcome(&store, Scope::CaptionAndPicture, &case, &mut findings);
                assert!((2..=20).contains(&captions.len()), "{case}: {captions:#?}");
            }
        }
    }
    conclude("Other systems", findings);
}

#[test]
fn going_back_passes_the_lecturers_own_action_and_the_outcome_before_it() {
    for system in SYSTEMS {
        for (fault, repair) in [("kill n3", "restart n3"), ("pause leader", "resume all")] {
            let store = at_rest(system, 5, 23);
            type_line(&store, fault);
            store.skip_still();
            let held = store.view();
            type_line(&store, repair);
            let acted = store.view();
            store.press_still(true);
            let press = |is_forward| {
                store.press_still(is_forward);
                store.view()
            };
            let [action, outcome] = [false; 2].map(press);
            let case = format!("{system:?}, {repair}");
            assert_eq!([outcome.now, action.now], [held.now, acted.now], "{case}");
            assert!(
                outcome.outcome().is_some() && action.frame.events >= acted.frame.events,
                "{case}"
            );
            assert_eq!(press(true).caption(), action.caption(), "{case}");
        }
    }
}

#[test]
fn copies_that_are_all_dropped_are_seen_to_be_sent_again() {
    for system in SYSTEMS {
        let store = Store::stepping_through(system, 3, 9);
        store.press_still(true);
        let flights = store.view().frame.in_flight.clone();
        for copy in flights.iter().filter(|flight| flight.packet.entries > 0) {
            type_line(&store, &format!("message {} drop", copy.sent.0));
        }
        let mut findings = Findings::default();
        let case = format!("{system:?}");
        let captions = press_to_outcome(&store, Scope::CaptionAndPicture, &case, &mut findings);
        require(
            &["dropped", "sends copies", "acknowledge", "commits"],
            &captions,
            &case,
            &mut findings,
        );
        conclude("Dropped copies", findings);
    }
}

#[test]
fn steps_beyond_the_last_outcome_lead_back_the_same_way() {
    let store = at_rest(SystemKind::Etcd, 3, 8);
    type_line(&store, "kill followers");
    store.skip_still();
    let captions = [(); 12].map(|()| {
        store.press_still(true);
        caption(&store)
    });
    for expected in captions[8..11].iter().rev() {
        store.press_still(false);
        assert_eq!(caption(&store), *expected, "{captions:#?}");
    }
}
