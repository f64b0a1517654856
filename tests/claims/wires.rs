//! The band while messages move, and what the picture keeps when a node crashes. `marks::wires` has the conditions.

use std::collections::BTreeSet;

use glassraft_console::BlockingConsole;
use glassraft_run::Run;
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_world::{EventId, EventKind, Setup, SystemKind};
use scraper::{ElementRef, Html};

use crate::session::Store;
use crate::ui::cluster::views::static_html::{self, SCREENS, Screen};

use super::marks::element::{attribute, inside, texts};
use super::played::{Findings, check_picture};
use super::{conclude, sampled_seeds};

/// The number of moments that are drawn of each random run.
const MOMENTS: usize = 12;

/// The moment after these lines, in a cluster of five that has elected a leader. In etcd, that is n1.
fn after(system: SystemKind, lines: &str) -> Store {
    in_cluster_of(5, system, lines)
}

pub(super) fn in_cluster_of(nodes: u8, system: SystemKind, lines: &str) -> Store {
    let mut setup = Setup::of_system(system);
    setup.nodes = nodes;
    setup.options.check_quorum = false;
    let mut console = BlockingConsole::with_run(Run::new(setup, 7).unwrap());
    for line in ["until leader", "run 2s"]
        .into_iter()
        .chain(lines.split("; "))
    {
        let (printed, status) = console.run_line_with_status(line).unwrap_or_default();
        assert_eq!(status, 0, "{line}: {printed}");
    }
    let mut run = Run::replay(console.run().recording()).unwrap();
    run.advance(console.run().now());
    let events = run.frame().events;
    let store = Store::still(run);
    store.show_still(events);
    store
}

/// The texts of some elements in sorted order, in a picture whose marks are all true.
fn shown(store: &Store, screen: Screen, selector: &str) -> Vec<String> {
    let mut findings = Findings::default();
    check_picture(store, screen, selector, &mut findings);
    conclude("One picture", findings);
    let drawn = Html::parse_fragment(&static_html::html(store, screen));
    let mut found = texts(drawn.root_element(), selector);
    found.sort();
    found
}

#[test]
fn between_two_events_every_message_is_on_its_wire_and_covers_nothing() {
    let mut findings = Findings::default();
    for system in [
        SystemKind::Etcd,
        SystemKind::Raft,
        SystemKind::Redis,
        SystemKind::ZooKeeper,
        SystemKind::Consul,
    ] {
        // In this run, a paused client still waits after newer ones at its node have been answered.
        let rare = (system == SystemKind::Redis).then_some(12);
        for seed in sampled_seeds(3, 0..40).into_iter().chain(rare) {
            let recording = soak(seed, SoakOptions::of_system(system, 2_000)).recording;
            let run = Run::replay(&recording).unwrap();
            let events = (0..run.frame().events).filter_map(|id| run.trace().get(EventId(id)));
            // Each moment is a third of the way through the flight of a message that is no heartbeat.
            let moments = Vec::from_iter(events.filter_map(|event| match &event.kind {
                EventKind::Sent {
                    packet, arrives_at, ..
                } if !system.is_heartbeat(packet) => Some(event.at + (arrives_at - event.at) / 3),
                _ => None,
            }));
            let store = Store::still(run);
            let sampled = moments
                .iter()
                .step_by(moments.len().div_ceil(MOMENTS).max(1));
            for (at, screen) in sampled.zip(SCREENS.into_iter().cycle()) {
                store.show_time(*at);
                check_picture(
                    &store,
                    screen,
                    &format!("{system:?}, seed {seed}, {at} µs"),
                    &mut findings,
                );
            }
        }
    }
    conclude("Moving messages", findings);
}

#[test]
fn the_messages_of_two_writes_say_which_entry_they_carry() {
    let store = after(
        SystemKind::Etcd,
        "etcdctl put x 7 &; etcdctl put y 8 &; run 20ms",
    );
    assert_eq!(
        shown(&store, SCREENS[1], ".message text"),
        [
            "#2", "#2 x←7", "#2 x←7", "#2 x←7", "#3", "#3 y←8", "#3 y←8", "#3 y←8"
        ]
    );
}

#[test]
fn forwarded_writes_and_their_clients_name_their_values() {
    for (system, put) in [
        (SystemKind::Etcd, "etcdctl put /shelf/4"),
        (SystemKind::Consul, "consul kv put shelf/4"),
    ] {
        let leader = after(system, "run 1ms")
            .view()
            .frame
            .leader()
            .unwrap()
            .node
            .number();
        let one = leader % 5 + 1;
        let other = (leader + 1) % 5 + 1;
        let store = after(
            system,
            &format!("n{one}$ {put} emma &; n{other}$ {put} dune &; run 500us"),
        );
        assert_eq!(
            shown(&store, SCREENS[1], ".of-proposal text"),
            ["write dune", "write emma"],
            "{system:?}"
        );
        assert_eq!(
            shown(&store, SCREENS[1], ".client .asked"),
            ["dune", "emma"],
            "{system:?}"
        );
    }
}

#[test]
fn faults_stand_on_their_wires_with_their_directions() {
    let store = after(
        SystemKind::Etcd,
        "cut n4 > n1; link n1 n2 slow; link n1 > n5 lossy; cut n2 n3",
    );
    assert_eq!(
        shown(&store, SCREENS[1], ".fault-sign text"),
        ["lossy n1 → n5", "slow", "✕ cut", "✕ n1 ← n4"]
    );
}

#[test]
fn messages_that_have_no_room_merge_into_one_arrow() {
    let writes = "etcdctl put x 1 &; ".repeat(6);
    let store = after(SystemKind::Etcd, &format!("{writes}run 20ms"));
    assert_eq!(
        shown(&store, SCREENS[1], "[data-merged] text"),
        ["6 messages"]
    );
}

#[test]
fn the_crash_of_a_candidate_leaves_its_votes_in_the_picture() {
    let voted = "link all latency 50ms..50ms; kill n1; run 200ms; campaign n3; run 90ms";
    let before = after(SystemKind::Etcd, voted);
    let store = after(SystemKind::Etcd, &format!("{voted}; kill n3"));
    let votes = shown(&before, SCREENS[1], ".of-vote.reply text");
    assert!(!votes.is_empty());
    let late = ".routine.reply.of-vote[aria-label*='to n3, will be lost']";
    let drawn = Html::parse_fragment(&static_html::html(&store, SCREENS[1]));
    assert_eq!(inside(drawn.root_element(), late).len(), votes.len());
    assert_eq!(shown(&store, SCREENS[1], ".of-vote.reply text"), [""; 0]);
    assert_eq!(
        shown(&store, SCREENS[1], ".node-status.voted text"),
        [
            "storing vote for n3",
            "voted for itself",
            "voted for n3",
            "voted for n3"
        ]
    );
    let caption = store.view().caption().unwrap().text();
    assert!(
        caption.contains("of the 3 votes that it needed"),
        "{caption}"
    );
}

#[test]
fn a_screen_reader_says_only_the_catalog_that_a_stopped_node_shows() {
    let redis = "redis-cli set x 1; run 1s; redis-cli -p 6380 shutdown nosave";
    for (system, lines, expected) in [
        (
            SystemKind::Etcd,
            "etcdctl put x 1; run 1s; kill n2",
            Some("Catalog: x 1"),
        ),
        (
            SystemKind::Consul,
            "consul kv put x 1; run 1s; kill n2",
            Some("Catalog before the crash: x 1"),
        ),
        (
            SystemKind::Raft,
            "kv put x 1; run 1s; kill n2",
            Some("Catalog: no x"),
        ),
        (SystemKind::Redis, redis, None),
    ] {
        let store = after(system, lines);
        let drawn = Html::parse_fragment(&static_html::html(&store, SCREENS[1]));
        let spoken = attribute(
            inside(drawn.root_element(), ".card-head .node")[1],
            "aria-label",
        );
        let catalog = spoken.split("; ").find(|part| part.starts_with("Catalog"));
        assert_eq!(catalog, expected, "{system:?}: {spoken}");
        if matches!(system, SystemKind::Raft | SystemKind::Consul) {
            assert!(spoken.contains("; log kept on disk; "), "{spoken}");
        }
    }
}

#[test]
fn a_vote_that_waits_for_its_disk_says_so() {
    for system in [SystemKind::Etcd, SystemKind::Raft] {
        let asked = "link all latency 50ms..50ms; disk n2 sync 300ms..300ms; kill leader; run 200ms; campaign n3; run 90ms";
        let labels = |lines: &str| {
            shown(
                &after(system, lines),
                SCREENS[1],
                "[data-testid='status-2'] title",
            )
        };
        assert_eq!(
            labels(asked),
            ["storing vote for n3 · slow disk"],
            "{system:?}"
        );
    }
}

#[test]
fn rival_candidates_have_a_lane_each_and_no_idle_wires() {
    let stand =
        "link all latency 50ms..50ms; kill n1; run 200ms; campaign n2; campaign n4; campaign n5";
    let store = after(SystemKind::Etcd, &format!("{stand}; run 40ms"));
    let drawn = Html::parse_fragment(&static_html::html(&store, SCREENS[1]));
    let height = |arrow: ElementRef<'_>| {
        let place = attribute(
            arrow.parent().and_then(ElementRef::wrap).unwrap(),
            "transform",
        );
        place.split(' ').nth(1).unwrap().to_owned()
    };
    let lanes = BTreeSet::from_iter(
        inside(drawn.root_element(), ".on-wire")
            .into_iter()
            .map(height),
    );
    assert!((2..=3).contains(&lanes.len()), "{lanes:?}");
    assert!(!shown(&store, SCREENS[1], ".of-vote text").is_empty());
    let unsent = after(SystemKind::Etcd, stand);
    assert_eq!(shown(&unsent, SCREENS[1], ".link-place").len(), 0);
}

#[test]
fn the_wire_of_a_client_follows_it_to_the_new_leader() {
    let old = after(SystemKind::Raft, "run 1ms")
        .view()
        .frame
        .leader()
        .unwrap()
        .node;
    let lines = format!("{old}$ kv put x 1 &; kill {old}; until commit >= 1 within 10s");
    let store = after(SystemKind::Raft, &lines);
    let new = store.view().frame.leader().unwrap().node;
    let drawn = Html::parse_fragment(&static_html::html(&store, SCREENS[1]));
    let first = |selector: &str, name: &str| {
        attribute(inside(drawn.root_element(), selector)[0], name).to_owned()
    };
    let number = |text: &str| text.split(' ').next().unwrap().parse::<f64>().unwrap();
    let column = format!("[data-column='{}']", new.number());
    let left = number(first(&column, "transform").trim_start_matches("translate("));
    let width = number(&first(&format!("{column} .column-body"), "width"));
    let end = number(first(".client-line", "d").rsplit('L').next().unwrap());
    assert!(
        new != old && (left..left + width).contains(&end),
        "{end} is not at {new}"
    );
}

#[test]
fn an_append_entries_that_will_be_rejected_is_drawn() {
    let lines = "cut n1 > n5; etcdctl put x 1 &; run 20ms; heal; until commit >= 2 on n1; run 5ms";
    let store = after(SystemKind::Etcd, lines);
    assert_eq!(
        shown(&store, SCREENS[1], ".message[aria-label$='n1 to n5'] text"),
        ["has #2?"]
    );
}

#[test]
fn the_wires_of_larger_clusters_share_their_lanes() {
    for nodes in [7, 9, 15] {
        for lines in [
            "etcdctl put x 1 &; until logged x = 1; run 5ms",
            "cut n2 > n3; kill leader; campaign n4; campaign n7; run 30ms",
        ] {
            let store = in_cluster_of(nodes, SystemKind::Etcd, lines);
            for screen in SCREENS {
                let labels = shown(&store, screen, ".message.on-wire");
                assert!(
                    labels.len() >= usize::from(nodes) - 2,
                    "{nodes} nodes, {lines}, {}",
                    screen.name
                );
            }
        }
    }
}
