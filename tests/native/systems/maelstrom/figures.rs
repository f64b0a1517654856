//! Topologies of 25 nodes, and the figures of a broadcast.

use std::collections::BTreeMap;

use glassraft_console::Console;
use glassraft_lessons::lesson::{Lesson, LessonPlayer, recorded_faults};
use glassraft_maelstrom::figures::{Figure, Rating};
use glassraft_run::Run;
use glassraft_run::check::spread::{Novelty, Spread};
use glassraft_share::{Start, link};
use glassraft_tests::{n, trace_hash};
use glassraft_world::{EventId, Setup, SystemKind};
use serde_json::{Value, json};

use super::cluster::{Cluster, Message};

/// Tells its neighbours each number that is new to it, except the one that has told it.
pub(crate) fn flood(
    memory: &mut BTreeMap<String, Value>,
    message: &Message,
) -> Vec<(String, Value)> {
    let body = &message.body;
    let kind = body["type"].as_str().unwrap_or("tell");
    let mut reply = json!({"type": format!("{kind}_ok")});
    let mut sent = Vec::new();
    match kind {
        "topology" => {
            drop(memory.insert("near".to_owned(), body["topology"][&message.node].clone()));
        }
        "read" => {
            reply["messages"] = memory
                .values()
                .filter(|value| value.is_number())
                .cloned()
                .collect();
        }
        "broadcast" | "tell"
            if memory
                .insert(body["message"].to_string(), body["message"].clone())
                .is_none() =>
        {
            let near = memory["near"]
                .as_array()
                .into_iter()
                .flatten()
                .filter_map(Value::as_str);
            let others = near.filter(|name| *name != message.from);
            // Between nodes, a body needs no type.
            sent.extend(others.map(|name| (name.to_owned(), json!({"message": body["message"]}))));
        }
        _ => {}
    }
    sent.extend((kind != "tell").then(|| message.reply(reply)));
    sent
}

fn broadcast(topology: &str) -> Cluster {
    let mut cluster = Cluster::of(flood, 25);
    cluster.line("link all latency 100ms");
    cluster.test(
        &format!("25 workload broadcast topology {topology} think 1ms..500ms strict"),
        8,
    );
    assert_eq!(cluster.broken(), "");
    cluster
}

/// Maelstrom's guide (doc/03-broadcast/02-performance.md) has a median of 386 ms for tree4, whose longest way takes 500.
#[test]
fn the_figures_are_those_of_maelstrom() {
    for (topology, links, each, median_ms, longest_ms) in [
        ("tree4", 24, 24, 330..430, 500),
        ("grid", 40, 56, 400..520, 800),
    ] {
        let cluster = broadcast(topology);
        let figures = &cluster.checks().figures;
        let count = figures.broadcasts.len() as u64;
        assert_eq!(
            (figures.links.len(), figures.messages),
            (links, each * count),
            "{topology}"
        );
        assert_eq!(
            (figures.news, figures.repetitions),
            (24 * count, (each - 24) * count),
            "{topology}"
        );
        let ms = |figure| figures.get(figure).expect("it was measured") / 1_000;
        assert!(
            (each * 4 / 10..=each * 6 / 10).contains(&ms(Figure::Messages)),
            "{topology}"
        );
        assert!(
            median_ms.contains(&ms(Figure::MedianLatency)),
            "{topology}: {}",
            ms(Figure::MedianLatency)
        );
        assert!(
            (longest_ms - 100..=longest_ms).contains(&ms(Figure::MaxLatency)),
            "{topology}"
        );
        // These programs take no time.
        assert_eq!(
            figures.of_network(Figure::MaxLatency),
            figures.get(Figure::MaxLatency)
        );
        let rating = if topology == "grid" {
            Rating::Above
        } else {
            Rating::Below
        };
        assert_eq!(figures.rate(Figure::MaxLatency, 600_000), Some(rating));
    }
}

#[test]
fn on_a_busy_computer_a_latency_is_uncertain_unless_the_network_explains_it() {
    for (topology, expected) in [("tree4", Rating::Uncertain), ("line", Rating::Above)] {
        let mut cluster = Cluster::of(flood, 25);
        cluster.line("link all latency 100ms");
        cluster.line(&format!(
            "clients 25 workload broadcast topology {topology} think 1ms..500ms"
        ));
        // The programs get the processor every 90 ms.
        for _ in 0..70 {
            cluster.run.advance(cluster.run.now() + 90_000);
            cluster.serve();
        }
        let figures = &cluster.checks().figures;
        assert_eq!(
            figures.rate(Figure::MaxLatency, 600_000),
            Some(expected),
            "{topology}"
        );
    }
}

#[test]
fn conditions_say_what_a_figure_is() {
    let mut cluster = Cluster::of(flood, 3);
    cluster.test("3 workload broadcast topology line", 5);
    let mut console = Console::new();
    let lines = "expect finished and max-latency < 1s\nexpect messages-per-operation < 0.1";
    console.submit_text(&mut cluster.run, n(1), lines);
    let limit = cluster.run.now() + 1_000_000;
    console.advance_until_idle(&mut cluster.run, limit, || false);
    let entries: Vec<_> = console.entries().collect();
    assert_eq!(
        [entries[0].exit, entries[1].exit],
        [Some(0), Some(1)],
        "{entries:?}"
    );
    assert!(entries[1].output[0].text.contains("it is "), "{entries:?}");
}

#[test]
fn a_link_has_all_25_nodes() {
    let mut cluster = Cluster::of(flood, 25);
    cluster.line("partition n25 | rest");
    let client = cluster.start_client(24);
    assert_eq!(cluster.ask(client, "broadcast 5"), "OK");
    let text = link::encode(cluster.run.recording()).expect("it is short");
    let [original, opened] = [
        cluster.run.recording().clone(),
        link::decode(&text, Start::default()).expect("it is a link"),
    ]
    .map(|recording| Run::replay(&recording).expect("it is valid"));
    assert_eq!(trace_hash(&original), trace_hash(&opened));
}

#[test]
fn a_request_is_followed_by_its_number_or_else_by_its_causes() {
    for (number, is_certain) in [(4711, true), (5, false)] {
        let mut cluster = Cluster::of(flood, 25);
        cluster.line("link all latency 100ms");
        cluster.line("clients 0 workload broadcast topology grid");
        let client = cluster.start_client(1);
        let request = EventId(cluster.run.trace().len());
        cluster.ask(client, &format!("broadcast {number}"));
        cluster.ask(client, "broadcast 9999");
        cluster.run_for(2_000_000);
        let spread = Spread::of(cluster.run.trace(), request).expect("it is a request");
        assert_eq!(spread.is_certain, is_certain);
        assert_eq!(
            [Novelty::First, Novelty::Again].map(|told| spread.count(told)),
            [24, 32]
        );
        assert_eq!(spread.parties().len(), 25);
        assert!(spread.tellings.iter().all(|one| !one.line.contains("9999")));
    }
}

#[test]
fn a_saved_test_has_the_latency_and_the_clients_of_its_run() {
    let mut cluster = Cluster::with(
        flood,
        Setup {
            system: SystemKind::Maelstrom,
            ..Setup::default()
        },
    );
    cluster.test(
        "3 workload broadcast topology line availability 99.5% strict",
        1,
    );
    let test = recorded_faults(&cluster.run, "A test".to_owned(), cluster.run.now()).to_string();
    for part in [
        "topology line availability 99.5% strict\n",
        "clients finish\nuntil finished",
    ] {
        assert!(test.contains(part), "{test}");
    }
    let lesson = Lesson::parse_on(&test, Some(SystemKind::Maelstrom)).expect("it is a lesson");
    let player = LessonPlayer::new(lesson).expect("it can start");
    assert_eq!(player.run().setup().network, cluster.run.setup().network);
}
