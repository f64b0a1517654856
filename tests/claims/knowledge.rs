//! If two runs differ only in what n3 has not received, its view is the same in both, at every step and while playing.

use glassraft_base::NodeId;
use glassraft_console::BlockingConsole;
use glassraft_lessons::lesson::{LessonSource, built_in_lessons};
use glassraft_run::Run;
use glassraft_world::{Setup, SystemKind};

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::endings::{SYSTEMS, caption};
use super::{marks, seeds};

/// Four ways to silence everybody else. In the last two, the others go on and elect a leader.
const SILENCES: [&str; 4] = [
    "kill n1 n2 n4 n5",
    "pause n1 n2 n4 n5",
    "partition n3 | rest",
    "link n3 latency 9s..9s",
];

/// The view of n3 at the moment of a fault, which happens while no message is under way.
fn silenced(system: SystemKind, seed: u64, leader: &str, fault: &str) -> Store {
    let mut setup = Setup::of_system(system);
    setup.options.check_quorum = false;
    let mut console = BlockingConsole::with_run(Run::new(setup, seed).unwrap());
    let (stand, put) = if system == SystemKind::Etcd {
        ("campaign", "etcdctl put")
    } else {
        ("stand", "put")
    };
    let lines = format!(
        "link all latency 5ms..10ms; {stand} {leader}; until leader; {leader}$ {put} x 1; run 450ms"
    );
    let run_line = |on: &mut BlockingConsole, line: &str| {
        let (printed, status) = on.run_line_with_status(line).unwrap();
        assert_eq!(status, 0, "{line}: {printed}");
    };
    lines
        .split("; ")
        .for_each(|line| run_line(&mut console, line));
    while console.run().frame().in_flight.iter().next().is_some() {
        run_line(&mut console, "run 5ms");
    }
    run_line(&mut console, fault);
    let mut run = Run::replay(console.run().recording()).unwrap();
    let now = console.run().now();
    run.advance(now + 6_000_000);
    let store = Store::still(run);
    store.see_still(NodeId::new(3).unwrap());
    store.show_time(now + 1);
    store
}

/// The time, caption, picture and timeline, while playing and then stepping.
fn sights(store: &Store) -> Vec<String> {
    let start = store.view().throttled.now;
    let at_each = (0..12).map(|turn| {
        match turn {
            0..4 => store.play_still(50.0),
            4 => store.pause_still(),
            5..9 => store.show_time(start + (turn - 4) * 900_000),
            _ => store.step_still(turn == 11),
        }
        let view = store.view();
        let drawn = static_html::html(store, SCREENS[1]);
        assert_eq!(
            store.query(|session| marks::check(&drawn, &view, session.run())),
            [""; 0]
        );
        // Only tests read the number of the event; it is neither shown nor spoken.
        let picture = drawn.replace(&format!("data-event=\"{}\"", view.frame.events), "");
        format!(
            "{} {} {picture} {:?}",
            view.throttled.now,
            caption(store),
            view.throttled.timeline
        )
    });
    at_each.collect()
}

#[test]
fn a_node_cannot_tell_a_crash_from_a_pause_a_partition_or_a_delay() {
    for (system, seed) in seeds(2).flat_map(|seed| SYSTEMS.map(|system| (system, seed))) {
        for (leader, beliefs) in [
            ("n1", ["no longer hears from n1", "waits for more votes"]),
            ("n3", ["still leads", "has not heard from a quorum"]),
        ] {
            let stores = SILENCES.map(|fault| silenced(system, seed, leader, fault));
            let all = stores.each_ref().map(sights);
            for (fault, seen) in SILENCES.iter().zip(&all) {
                for (one, other) in seen.iter().zip(&all[0]) {
                    assert_eq!(
                        one, other,
                        "{system:?}, seed {seed}, {leader} leads, {fault}"
                    );
                }
            }
            for belief in beliefs {
                assert!(
                    all[0].concat().contains(belief),
                    "{system:?}, seed {seed}: {belief}"
                );
            }
            let successor = stores[2]
                .query(|session| session.run().frame().leader().map(|own| own.node.number()));
            assert!(
                successor.is_some_and(|node| node != 3),
                "{system:?}, seed {seed}"
            );
        }
    }
}

#[test]
fn the_three_silences_of_the_lesson_look_alike() {
    let lesson = built_in_lessons()
        .find(|lesson| lesson.name == "what-a-node-knows")
        .unwrap();
    let store = Store::still_lesson(LessonSource::BuiltIn(lesson));
    let [first, second, third, revealed] = [0, 1, 2, 3].map(|pause| {
        store.show_still_pause(pause);
        let drawn = static_html::html(&store, SCREENS[1]);
        (
            caption(&store),
            drawn[drawn.find("</header>").unwrap_or(0)..].to_owned(),
        )
    });
    assert_eq!(first, second);
    assert_eq!(first, third);
    assert_eq!(first.0, "n3 no longer hears from n1.");
    assert!(revealed.1.contains("paused"));
}
