//! Redis, ZooKeeper and Consul tell their stories to the end, and the nodes confirm each outcome.
//!
//! `transcripts/demo.txt` has the captions of the five-minute demo with their times, to be read aloud.

use std::collections::BTreeMap;

use glassraft_base::NodeId;
use glassraft_console::Console;
use glassraft_lessons::questions::{WhatIf, first_key, write_line};
use glassraft_run::{NodeFrame, Run};
use glassraft_world::{Setup, SystemKind};
use rand::{Rng, SeedableRng};
use rand_pcg::Pcg64;
use regex::Regex;

use crate::session::{Store, View};
use crate::ui::cluster::views::static_html::{self, SCREENS};

use super::endings::{caption, whole_caption};
use super::played::{Findings, check_shown};
use super::transcript::Transcript;
use super::{conclude, sampled_seeds};

pub(super) const SYSTEMS: [SystemKind; 3] =
    [SystemKind::Redis, SystemKind::ZooKeeper, SystemKind::Consul];
const FRAME_MS: u32 = 100;
const STORIES_PER_RUN: usize = 5;

/// Runs that have to come to rest. In ZooKeeper's, a server applies entries after a snapshot. In Consul's, gossip stays wrong, no
/// node runs, a candidate has an old term, a server without a leader holds a call, and a resumed one finds requests for its vote.
fn pinned(system: SystemKind) -> &'static [u64] {
    match system {
        SystemKind::ZooKeeper => &[56],
        SystemKind::Consul => &[238, 72, 77, 154, 0],
        _ => &[],
    }
}

pub(super) fn at_rest(system: SystemKind, nodes: u8, seed: u64) -> Store {
    let store = Store::stepping_through(system, nodes, seed);
    store.skip_still();
    store
}

fn leader(store: &Store) -> NodeId {
    let view = store.view();
    view.frame.leader().unwrap_or(&view.frame.nodes[0]).node
}

/// Plays up to the last outcome, checks each caption, and returns them all with the time that this has taken, in ms.
fn play(store: &Store, at: &str, findings: &mut Findings) -> (String, u32) {
    record(store, at, findings, &mut Transcript::default())
}

/// Plays as [`play`] does, and adds the captions to a transcript.
fn record(
    store: &Store,
    at: &str,
    findings: &mut Findings,
    transcript: &mut Transcript,
) -> (String, u32) {
    let mut told = String::new();
    let mut last = String::new();
    let mut total_ms = 0;
    let mut since_ms = 0;
    store.play_still(0.0);
    loop {
        let text = caption(store);
        let has_ended =
            store.view().outcome().is_some() && !store.view().can_skip() || total_ms > 240_000;
        if (text != last || has_ended) && total_ms > 0 {
            transcript.caption(&last, total_ms - since_ms);
            since_ms = total_ms;
        }
        if text != last {
            check_shown(store, &[], at, findings);
            told += &text;
            last = text;
        }
        if has_ended {
            store.pause_still();
            transcript.outcome(&whole_caption(store));
            return (told + &whole_caption(store), total_ms);
        }
        store.play_still(FRAME_MS.into());
        total_ms += FRAME_MS;
    }
}

fn says_in_order(told: &str, points: &str) -> bool {
    points
        .split(" | ")
        .try_fold(told, |left, point| Some(left.split_once(point)?.1))
        .is_some()
}

fn read_line(system: SystemKind, key: &str) -> String {
    match system {
        SystemKind::Consul => format!("consul kv get {key}"),
        _ => format!("get {key}"),
    }
}

/// What the write, the read, the crash, the restart, the partition and its healing have to say.
fn points_of_demo(system: SystemKind) -> [&'static str; 6] {
    match system {
        SystemKind::Redis => [
            "answers OK at once | still on their way | Each replica | is on 3 of 3 servers",
            "from its own copy | reads ubik",
            "wait 30 s | regards n1 as down | a quorum | elects | picks | is promoted | is now the primary | survived",
            "still acts as a primary | becomes a replica | discards all | up to date",
            "wait 30 s | is promoted | is now the primary. n2 still regards itself",
            "becomes a replica | up to date",
        ],
        SystemKind::ZooKeeper => [
            "proposes ubik | acknowledge | receives OK | applies ubik",
            "from its own copy | reads ubik",
            "needs no timeout | changes its vote | must synchronise | for epoch 2 | now leads | survived",
            "looks for a leader | joins them | up to date",
            "wait 10 s | gives up on | now leads | will not even answer reads",
            "joins them | up to date",
        ],
        _ => [
            "sends copies of ubik | acknowledge | is committed | receives Success! | applies ubik",
            "from its own copy | reads ubik",
            "heartbeats have stopped | Through gossip | becomes the leader | Autopilot removes | now leads | survived | two of two",
            "alive again | without a vote | a voter again | up to date | two of three",
            "steps down | Autopilot removes | now leads | Only the side",
            "without a vote | a voter again | up to date",
        ],
    }
}

#[test]
fn redis_is_only_said_to_give_the_answer_that_it_gives() {
    let store = at_rest(SystemKind::Redis, 3, 7);
    let mut findings = Findings::default();
    let mut tell = |line: &str| {
        store.type_still(leader(&store), line);
        play(&store, line, &mut findings).0
    };
    assert!(tell("SET a 1").contains("answers OK"));
    assert!(!tell("SETNX b 2").contains("answers OK"));
    tell("MULTI");
    assert!(!tell("GET a").contains("reads QUEUED"));
}

#[test]
fn the_demo_is_told_in_the_terms_of_each_system() {
    let mut findings = Findings::default();
    let mut transcript = Transcript::default();
    for system in SYSTEMS {
        transcript.heading(system.id());
        let store = at_rest(system, 3, 7);
        let key = first_key(system);
        let write = write_line(system, key, "ubik", false);
        let read = read_line(system, key);
        let lines = [
            &write,
            &read,
            "kill leader",
            "restart all",
            "partition leader | rest",
            "heal",
        ];
        for (line, points) in lines.into_iter().zip(points_of_demo(system)) {
            let at = format!("{system:?}: {line}");
            transcript.action(line);
            store.type_still(leader(&store), line);
            let (told, total_ms) = record(&store, &at, &mut findings, &mut transcript);
            check_shown(&store, &SCREENS[..1], &at, &mut findings);
            if !says_in_order(&told, points)
                || told.contains("session")
                || told.contains("'s health")
                || line == write && total_ms > 15_000
            {
                findings.add(
                    &at,
                    format!("{at}: in {total_ms} ms, “{told}” misses “{points}”"),
                );
            }
        }
    }
    transcript.check("demo");
    conclude("The demo", findings);
}

#[test]
fn only_redis_loses_an_acknowledged_write_and_its_ok_stays_in_sight() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(2, 0..30) {
        for (system, question) in SYSTEMS
            .into_iter()
            .flat_map(|own| [(own, WhatIf::CrashMidWrite), (own, WhatIf::BothSides)])
        {
            let store = at_rest(system, [3, 5][(seed % 2) as usize], seed);
            let at = format!("{question:?} in {system:?}, seed {seed}");
            println!("# {at}");
            assert!(store.view().throttled.questions.contains(&question), "{at}");
            store.ask_still(question);
            let (told, _) = play(&store, &at, &mut findings);
            let is_answered = match (system, question) {
                (SystemKind::Redis, _) => {
                    caption(&store).contains("is lost, although Redis had told")
                        && static_html::html(&store, SCREENS[0]).contains("✓ OK")
                }
                (_, WhatIf::BothSides) => told.contains("no promise was broken"),
                _ => caption(&store).contains("had it when it was elected"),
            };
            if !is_answered || store.view().throttled.answered_question != Some(question) {
                findings.add(&at, format!("{at} ends with “{}”", whole_caption(&store)));
            }
        }
    }
    conclude("Questions", findings);
}

#[test]
fn a_restart_of_all_nodes_empties_only_redis() {
    for system in SYSTEMS {
        let store = at_rest(system, 3, 3);
        store.ask_still(WhatIf::AllRestart);
        store.skip_still();
        let point = if system == SystemKind::Redis {
            "is lost"
        } else {
            "survived"
        };
        assert!(
            caption(&store).contains(point),
            "{system:?}: {}",
            caption(&store)
        );
    }
}

/// Five servers of Consul shrink to two, get stuck although the removed ones run again, and grow back. Every stop on the way is true.
#[test]
fn the_quorum_of_consul_follows_its_autopilot() {
    let mut findings = Findings::default();
    for seed in sampled_seeds(1, 0..12) {
        let store = at_rest(SystemKind::Consul, 5, seed);
        for (line, point) in [
            (
                "kill n4 n5",
                "removed n4 and n5, so a quorum is now two of three",
            ),
            (
                "partition n3 | rest",
                "removed n3, so a quorum is now two of two",
            ),
            ("kill n2", "1 of 2 voters"),
            (
                "restart n4 n5",
                "needs one more. Autopilot has removed n3, n4 and n5",
            ),
            (
                "restart n2",
                "n4 and n5 vote again, so a quorum is now three of four",
            ),
            ("heal", "n3 vote again, so a quorum is now three of five"),
        ] {
            let at = format!("seed {seed}: {line}");
            store.type_still(leader(&store), line);
            while store.view().can_skip() {
                println!("{:6} {}", store.view().frame.at / 1_000, caption(&store));
                check_shown(&store, &SCREENS[..1], &at, &mut findings);
                store.step_still(true);
            }
            check_shown(&store, &SCREENS[..1], &at, &mut findings);
            let outcome = whole_caption(&store);
            if !outcome.contains(point) {
                findings.add(line, format!("{at} ends with “{outcome}”"));
            }
        }
    }
    conclude("Autopilot", findings);
}

/// The primary crashes before one of its replicas has connected for the first time.
#[test]
fn a_replica_that_was_never_connected_catches_up_after_the_failover() {
    let store = Store::still(
        Run::new(Setup::of_system(SystemKind::Redis), 11).expect("the setup is valid"),
    );
    let mut findings = Findings::default();
    store.type_still(leader(&store), "SET shelf:4 dune");
    let holders = || {
        store
            .view()
            .frame
            .nodes
            .iter()
            .filter(|own| own.value("shelf:4").is_some())
            .count()
    };
    while holders() < 2 {
        store.play_still(FRAME_MS.into());
    }
    store.type_still(leader(&store), "kill leader");
    let (told, total_ms) = play(&store, "seed 11", &mut findings);
    assert!(
        holders() == 2 && told.contains("dune survived") && total_ms < 60_000,
        "{total_ms}: {told}"
    );
    assert_eq!(
        store.view().frame.nodes[0].held(b"shelf:4"),
        None,
        "its disk is empty"
    );
    conclude("An early crash", findings);
}

/// Each write has a key of its own, so the data of the nodes tells its fate.
pub(super) fn action(view: &View, random: &mut Pcg64) -> (NodeId, String) {
    let system = view.setup.system;
    let nodes = &view.frame.nodes;
    let [node, other] = [(); 2].map(|()| nodes[random.gen_range(0..nodes.len())].node);
    let value = format!("v{}", view.frame.events);
    let key = if system == SystemKind::ZooKeeper {
        format!("/{value}")
    } else {
        value.clone()
    };
    let write = write_line(system, &key, &value, true) + " &";
    let line = match random.gen_range(0..20) {
        0..=2 => "restart all".to_owned(),
        3 | 4 => "kill leader".to_owned(),
        5 => format!("kill {node}"),
        6 => "partition leader | rest".to_owned(),
        7 => format!("partition {node} | rest"),
        8 => format!("cut {node} {other}"),
        9 | 10 => "heal".to_owned(),
        11 => format!("pause {node}"),
        12 => "resume all".to_owned(),
        13 => read_line(system, first_key(system)) + " &",
        14 | 15 => write,
        _ => return (view.frame.leader().map_or(node, |own| own.node), write),
    };
    (node, line)
}

pub(super) fn has(node: &NodeFrame, value: &str) -> bool {
    [format!("/{value}").as_str(), value]
        .iter()
        .any(|key| node.held(key.as_bytes()).is_some())
}

/// The run some minutes after all of its faults have ended.
pub(super) fn repaired(run: &Run) -> Run {
    let mut copy = Run::replay(run.recording()).expect("it was recorded");
    let mut console = Console::new();
    copy.advance(run.now());
    for line in ["heal", "resume all", "restart all"] {
        console.submit(&mut copy, run.frame().nodes[0].node, line);
    }
    copy.advance(run.now() + 200_000_000);
    copy
}

fn check_random_stories(system: SystemKind) {
    let mut findings = Findings::default();
    let mut counts = BTreeMap::<String, usize>::new();
    let [verdict, value] = [r"([^.]*) (?:is|are) (committed|lost|undecided)", r"v\d+"]
        .map(|it| Regex::new(it).expect("it is valid"));
    for seed in pinned(system)
        .iter()
        .copied()
        .chain(sampled_seeds(3, 0..300))
    {
        let mut random = Pcg64::seed_from_u64(seed);
        let mut said = BTreeMap::new();
        let store = at_rest(system, [3, 3, 5][(seed % 3) as usize], seed);
        let mut at = format!("seed {seed}");
        for _ in 0..STORIES_PER_RUN {
            for _ in 0..random.gen_range(1..4) {
                let (node, line) = action(&store.view(), &mut random);
                store.type_still(node, &line);
                at = format!("{at}; {node}$ {line}");
                for _ in 0..random.gen_range(0..4) {
                    if store.view().can_skip() {
                        check_shown(&store, &[], &at, &mut findings);
                        store.step_still(true);
                    }
                }
            }
            store.skip_still();
            let text = whole_caption(&store);
            at = format!("{at}; skip to “{text}”");
            *counts.entry("outcomes".to_owned()).or_default() += 1;
            if store.view().outcome().is_none() {
                findings.add(&text, format!("{at}: “{text}” is no outcome"));
            } else if text.contains("had not come to rest") {
                let states = Vec::from_iter(store.view().frame.nodes.iter().map(|own| {
                    (
                        own.state,
                        own.leader,
                        own.term,
                        own.commit,
                        own.synced,
                        own.last_index(),
                    )
                }));
                println!("{at}: {text} {states:?}");
                assert!(!pinned(system).contains(&seed));
                *counts.entry("unsettled".to_owned()).or_default() += 1;
            }
            // The claims need every event since the start, which a run no longer has after a very long story.
            if store.query(|session| session.run().trace().dropped()) > 0 {
                *counts.entry("too long to check".to_owned()).or_default() += 1;
                break;
            }
            check_shown(&store, &[], &at, &mut findings);
            for found in verdict.captures_iter(&text) {
                *counts.entry(found[2].to_owned()).or_default() += 1;
                if &found[2] != "undecided" {
                    for written in value.find_iter(&found[1]) {
                        said.entry(written.as_str().to_owned())
                            .or_insert(&found[2] == "committed");
                    }
                }
            }
        }
        let later = store.query(|session| repaired(session.run()));
        for (written, is_committed) in said {
            if later
                .frame()
                .nodes
                .iter()
                .any(|node| has(node, &written) != is_committed)
            {
                findings.add(
                    &at,
                    format!("{at}: the repair overturns the verdict on {written}"),
                );
            }
        }
    }
    println!("{system:?}: {counts:?}");
    conclude("Outcomes", findings);
}

#[test]
fn each_random_story_of_redis_has_an_outcome_that_the_nodes_confirm() {
    check_random_stories(SystemKind::Redis);
}

#[test]
fn each_random_story_of_zookeeper_has_an_outcome_that_the_nodes_confirm() {
    check_random_stories(SystemKind::ZooKeeper);
}

#[test]
fn each_random_story_of_consul_has_an_outcome_that_the_nodes_confirm() {
    check_random_stories(SystemKind::Consul);
}
