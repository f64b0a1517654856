//! One click and then only steps show a whole write.

use std::collections::BTreeSet;

use glassraft_base::NodeId;
use glassraft_console::BlockingConsole;
use glassraft_explanation::stop::next_stop;
use glassraft_explanation::story::{Story, Topic};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Recording, Run, StepKind};
use glassraft_sample::sample_with;
use glassraft_world::{EventId, EventKind, MessageKind, NodeEvent, Setup, SystemKind};

use crate::session::Store;
use crate::ui::cluster::views::meter_of;

use super::alternatives::at_rest;
use super::played::{Findings, check_shown};
use super::{conclude, sampled_seeds};

/// The events in which a leader first learns of each replica of an entry, read from the trace alone.
fn receipts(run: &Run, leader: NodeId, index: u64) -> Vec<(EventId, NodeId)> {
    let mut found: Vec<(EventId, NodeId)> = Vec::new();
    for (id, event) in run.trace().since(EventId(0)) {
        let (from, last) = match event.kind {
            EventKind::Delivered { packet, .. }
                if packet.kind == MessageKind::AppendResponse && !packet.reject =>
            {
                (packet.from, packet.index.into())
            }
            EventKind::Node {
                node,
                event: NodeEvent::Synced { through },
            } => (node, through),
            _ => continue,
        };
        if event.node() == leader && last >= index && found.iter().all(|(_, node)| *node != from) {
            found.push((id, from));
        }
    }
    found
}

fn check_write(system: SystemKind, nodes: u8, seed: u64) {
    let case = format!("{system:?}, {nodes} nodes, seed {seed}");
    let store = Store::stepping_through(system, nodes, seed);
    let mut stops = vec![store.view()];
    let leader = stops[0].frame.leader().expect(&case).clone();
    let index = leader.last_index();
    let heard = || store.query(|session| receipts(session.run(), leader.node, index));
    while heard().len() < nodes.into()
        || store
            .view()
            .frame
            .nodes
            .iter()
            .any(|node| node.applied < index)
    {
        assert!(stops.len() < 40, "{case}");
        store.step_still(true);
        stops.push(store.view());
    }
    let all = heard();
    let deciding = all[usize::from(nodes / 2)].0;
    for (id, from) in &all {
        let stop = stops
            .iter()
            .find(|view| view.frame.events > id.0)
            .expect(&case);
        let trigger = store.query(|session| {
            session
                .run()
                .trace()
                .trigger(EventId(stop.frame.events - 1))
        });
        let caption = stop.caption().expect(&case).text();
        assert!(
            trigger == *id && caption.starts_with(&format!("{from}'s")),
            "{case}: {caption}"
        );
        assert_eq!(
            caption.contains("commits emma"),
            *id == deciding,
            "{case}: {caption}"
        );
    }
    for stop in stops.iter().rev() {
        let events = stop.frame.events;
        let meter = meter_of(stop, leader.node)
            .unwrap_or_else(|| panic!("{case}: no meter at {:?}", stop.caption()));
        let known = all
            .iter()
            .filter(|(id, _)| id.0 < events)
            .map(|(_, node)| *node);
        assert_eq!(
            (meter.index, meter.is_green, meter.nodes),
            (index, events > deciding.0, known.collect()),
            "{case}, {events}"
        );
        let back = store.view();
        assert_eq!(
            (back.frame.events, back.caption()),
            (events, stop.caption()),
            "{case}"
        );
        store.step_still(false);
    }
}

#[test]
fn each_acknowledgement_has_a_stop_and_the_meter_is_green_from_the_deciding_one() {
    for (system, seeds) in [
        (SystemKind::Etcd, 50),
        (SystemKind::Raft, 50),
        (SystemKind::Consul, 3),
    ] {
        for nodes in [3, 5, 7] {
            (0..seeds).for_each(|seed| check_write(system, nodes, seed));
        }
    }
}

/// Checks the caption of each stop after this many events.
fn check_stops(recording: &Recording, mut events: u64, case: &str, findings: &mut Findings) {
    let store = Store::still(Run::replay(recording).expect("it was recorded"));
    while let Ok(Some(id)) =
        store.query(|session| next_stop(session.run(), StepKind::Change.into(), events))
    {
        events = id.0 + 1;
        store.show_still(events);
        if store.view().stop().is_some() {
            check_shown(&store, &[], &format!("{case}, event {}", id.0), findings);
        }
    }
}

#[test]
fn the_captions_of_stops_are_true_in_runs_with_faults() {
    let mut findings = Findings::default();
    for system in [SystemKind::Etcd, SystemKind::Raft, SystemKind::Consul] {
        // In this run, a leader halts as it appends a read.
        let rare = (system == SystemKind::Raft).then_some(7);
        for seed in sampled_seeds(2, 0..12).into_iter().chain(rare) {
            let recording = soak(seed, SoakOptions::of_system(system, 3_000)).recording;
            check_stops(&recording, 0, &format!("{system:?} {seed}"), &mut findings);
        }
    }
    assert!(findings.claims.contains("stops/arrives(node)"));
    conclude("Stops", findings);
}

/// A full disk halts a node in the very step in which it has appended an entry, voted or won an election.
#[test]
fn the_captions_of_stops_are_true_when_a_node_halts_midway() {
    let mut findings = Findings::default();
    let delays_ms = sample_with(&[None], 1, (1..400).step_by(30).map(Some));
    for (system, client) in [
        (SystemKind::Etcd, "etcdctl"),
        (SystemKind::Raft, "kv"),
        (SystemKind::Consul, "consul kv"),
    ] {
        let [write, read] = ["put a 2", "get a"].map(|request| format!("{client} {request} &"));
        let cases = [1, 3].into_iter().flat_map(|nodes| {
            [&write, &read, "campaign n1", "campaign n2"].map(|line| (nodes, line))
        });
        for (nodes, line) in cases {
            for delay_ms in &delays_ms {
                let setup = Setup {
                    nodes,
                    ..Setup::of_system(system)
                };
                let mut console = BlockingConsole::new(setup, 7).expect("the setup is valid");
                console.run_line(&format!("{client} put a 1"));
                let first = console.run().trace().len();
                let script = match delay_ms {
                    None => format!("disk all full\n{line}"),
                    Some(ms) => format!("{line}\nrun {ms}ms\ndisk all full"),
                };
                for typed in script.lines().chain(["run 3s"]) {
                    console.run_line(typed);
                }
                let case = format!("{system:?}, {nodes} nodes, {script:?}");
                check_stops(console.run().recording(), first, &case, &mut findings);
            }
        }
    }
    assert!(findings.claims.iter().any(|claim| claim.contains("full")));
    conclude("Halting nodes", findings);
}

#[test]
fn among_overlapping_writes_the_panel_has_the_story_of_the_shown_step() {
    let store = at_rest(SystemKind::Etcd, 5, 7);
    for (node, value) in NodeId::first(5).zip(["a", "b"]) {
        store.type_still(node, &format!("etcdctl put {value} {value} &"));
    }
    let mut told = BTreeSet::new();
    for _ in 0..25 {
        store.step_still(true);
        let view = store.view();
        let insight = &view.throttled.insight;
        let (Some(stop), Some(shown)) = (view.stop(), &insight.story) else {
            continue;
        };
        let has_step = |story: &Story| {
            story
                .lines
                .iter()
                .any(|line| stop.events.contains(&line.event.0))
        };
        assert!(
            has_step(shown) || !insight.others.iter().any(has_step),
            "{:?}",
            stop.events
        );
        let is_write = |story: &&Story| matches!(story.topic, Topic::Write(..));
        if insight
            .others
            .iter()
            .chain([shown])
            .filter(is_write)
            .filter(|story| !story.ahead.is_empty())
            .count()
            == 2
        {
            assert_eq!(insight.course_of_story(), None, "{:?}", stop.events);
        }
        told.insert(shown.start);
    }
    assert!(told.len() >= 2, "{told:?}");
}
