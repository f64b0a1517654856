//! Steps to the next event of a kind, and chains of causes.

use std::collections::BTreeMap;

use glassraft_base::{NodeId, Role, TimerKind};
use glassraft_explanation::narration::{Caption, describe_message_step};
use glassraft_run::{
    ChainEnd, Frame, NodeFrame, Run, SEARCH_LIMIT_US, Search, SearchProgress, StepKind,
    TraceLimits, text,
};
use glassraft_tests::{n, put};
use glassraft_world::{Action, EventId, EventKind, MessageKind, NodeEvent, Packet, Setup};

use super::{Dice, for_each_frame, lively_run, random_run, with_max_events};

/// The kinds that a single event decides. [`StepKind::Change`] has tests of its own.
const KINDS: [StepKind; 5] = [
    StepKind::Event,
    StepKind::Message,
    StepKind::Role,
    StepKind::Commit,
    StepKind::Request,
];

#[test]
fn steps_find_the_nearest_event_of_a_kind() {
    for seed in 0..2 {
        let run = random_run(seed, 20_000, TraceLimits::default());
        for kind in KINDS {
            let of_kind = events_of(&run, kind);
            assert!(
                of_kind.len() > 10,
                "seed {seed}: the run has events of kind {kind:?}"
            );
            let mut dice = Dice::new(seed);
            for _ in 0..100 {
                let shown = dice.roll(run.trace().len() + 1);
                let what = format!("seed {seed}, {kind:?}, {shown} events shown");
                let next = of_kind.iter().find(|id| id.0 >= shown).copied();
                assert_eq!(run.next_event_of(kind, shown), Ok(next), "{what}");
                let before = of_kind.iter().rev().find(|id| id.0 + 1 < shown).copied();
                assert_eq!(run.previous_event_of(kind, shown), Ok(before), "{what}");
            }
        }
    }
}

/// All events with which a step by message ends. Unlike the core, this groups the events from the
/// first to the last: an event belongs to the group of its cause if both are of one instant.
fn message_steps(run: &Run) -> Vec<EventId> {
    let trace = run.trace();
    let mut groups: BTreeMap<EventId, EventId> = BTreeMap::new();
    for (id, event) in trace.since(EventId(0)) {
        let cause = if matches!(event.kind, EventKind::Delivered { .. }) {
            None
        } else {
            event
                .cause()
                .filter(|cause| trace.get(*cause).is_some_and(|cause| cause.at == event.at))
        };
        groups.insert(id, cause.map_or(id, |cause| groups[&cause]));
    }
    // The message to which the sender of another one has reacted.
    let answered = |sent: EventId| match &trace.get(groups[&sent])?.kind {
        EventKind::Delivered { packet, .. } => Some(*packet),
        _ => None,
    };
    let is_new = |sent: EventId, packet: &Packet| {
        let before = sent.0.checked_sub(1).and_then(|id| trace.get(EventId(id)));
        let is_twice = before.is_some_and(
            |event| matches!(&event.kind, EventKind::Sent { packet: other, .. } if other == packet),
        );
        let repeats = match packet.kind {
            MessageKind::Heartbeat | MessageKind::HeartbeatResponse => true,
            MessageKind::Append => {
                let after_heartbeat = |other: Packet| other.kind == MessageKind::HeartbeatResponse;
                packet.entries == 0 && answered(sent).is_some_and(after_heartbeat)
            }
            MessageKind::AppendResponse => {
                !packet.reject && answered(sent).is_some_and(|other| other.entries == 0)
            }
            _ => false,
        };
        !repeats && !is_twice
    };
    let mut steps = Vec::new();
    let mut has_message = false;
    for (id, event) in trace.since(EventId(0)) {
        has_message |= match &event.kind {
            EventKind::Sent { packet, .. } => !packet.kind.is_response() && is_new(id, packet),
            EventKind::Delivered { sent, packet, .. } | EventKind::Lost { sent, packet, .. } => {
                is_new(*sent, packet)
            }
            _ => false,
        };
        if groups.get(&EventId(id.0 + 1)) != Some(&groups[&id]) {
            if has_message {
                steps.push(id);
            }
            has_message = false;
        }
    }
    steps
}

/// A write takes a step for each message that matters, and not one for each heartbeat.
#[test]
fn one_replication_takes_a_few_steps() {
    let mut run = Run::new(Setup::default(), 7).expect("the setup is valid");
    run.advance(2_000_000);
    let leader = run.frame().leader().expect("there is a leader").node;
    let shown = run.trace().len();
    let commit = run.frame().max_commit();
    let request = put("/shelf/4", "dune");
    let timeout_us = 5_000_000;
    let action = Action::Request {
        node: leader,
        request,
        timeout_us,
    };
    run.act(action).expect("the leader runs");
    run.advance(3_000_000);
    let mut steps = Vec::new();
    let mut at = shown;
    while run.frame_after(at).expect("the event is kept").max_commit() == commit {
        let next = run.next_event_of(StepKind::Message, at);
        let last = next
            .expect("the event is kept")
            .expect("the write is committed");
        let sentence = describe_message_step(run.trace(), last).expect("the event is kept");
        steps.push(sentence);
        at = last.0 + 1;
    }
    let sent = matches!(
        &steps[0],
        Caption::MessageSent { packet, to }
            if packet.kind == MessageKind::Append && to.len() == 4
    );
    assert!(sent, "{steps:?}");
    let has_arrived =
        |sentence: &Caption| matches!(sentence, Caption::Routine(EventKind::Delivered { .. }));
    assert!(steps[1..].iter().all(has_arrived), "{steps:?}");
    // Four appends, and the acknowledgements that make a majority.
    assert!(steps.len() <= 7, "{steps:?}");
}

/// What a picture shows of the entry at an index: whether a log has it, how many disks do, whether it is committed, how
/// many nodes have applied it, and whether its client still waits.
fn picture(frame: &Frame, index: u64) -> [usize; 5] {
    let count = |is_counted: &dyn Fn(&NodeFrame) -> bool| {
        let nodes = frame.nodes.iter();
        nodes.filter(|node| is_counted(node)).count()
    };
    [
        count(&|node| node.last_index() >= index).min(1),
        count(&|node| node.synced >= index),
        usize::from(frame.max_commit() >= index),
        count(&|node| node.applied >= index),
        frame.requests.len(),
    ]
}

/// A class can follow a write because each step changes one thing.
#[test]
fn each_step_of_a_write_changes_one_thing() {
    for seed in 0..20 {
        let mut run = Run::new(Setup::default(), seed).expect("the setup is valid");
        run.advance(5_000_000);
        let leader = run.frame().leader().expect("there is a leader");
        let node = leader.node;
        let index = leader.last_index() + 1;
        let mut shown = run.trace().len();
        let action = Action::Request {
            node,
            request: put("/shelf/4", "dune"),
            timeout_us: 5_000_000,
        };
        run.act(action).expect("the leader runs");
        run.advance(7_000_000);
        let mut before = picture(&run.frame_after(shown).expect("the event is kept"), index);
        let mut steps = 0;
        while before != [1, 5, 1, 5, 0] {
            let next = run.next_event_of(StepKind::Change, shown);
            let last = next.expect("the event is kept").expect("the write ends");
            shown = last.0 + 1;
            let after = picture(&run.frame_after(shown).expect("the event is kept"), index);
            let changed: usize = before
                .iter()
                .zip(&after)
                .map(|(one, other)| one.abs_diff(*other))
                .sum();
            assert_eq!(
                changed, 1,
                "seed {seed}, event {last:?}: {before:?}, {after:?}"
            );
            before = after;
            steps += 1;
        }
        // Asked, in a log, on five disks, committed, applied five times, answered.
        assert_eq!(steps, 14, "seed {seed}");
    }
}

#[test]
fn steps_by_change_go_back_the_way_they_came() {
    for seed in 0..2 {
        let run = lively_run(seed, 20_000, TraceLimits::default());
        let mut ends = vec![];
        while let Ok(Some(id)) = run.next_event_of(
            StepKind::Change,
            ends.last().map_or(0, |id: &EventId| id.0 + 1),
        ) {
            ends.push(id);
        }
        assert!(ends.len() > 100, "seed {seed}: {} steps", ends.len());
        for pair in glassraft_sample::sample(200, ends.windows(2)) {
            let before = run.previous_event_of(StepKind::Change, pair[1].0 + 1);
            assert_eq!(before, Ok(Some(pair[0])), "seed {seed}");
        }
    }
}

/// All events of a kind, found by comparing consecutive frames.
fn events_of(run: &Run, kind: StepKind) -> Vec<EventId> {
    if kind == StepKind::Message {
        return message_steps(run);
    }
    let mut found = Vec::new();
    let mut last = Frame::new(run.setup().nodes);
    let roles = |frame: &Frame| {
        frame
            .nodes
            .iter()
            .map(|node| node.role())
            .collect::<Vec<_>>()
    };
    for_each_frame(run, |frame| {
        let Some(id) = frame.events.checked_sub(1).map(EventId) else {
            return;
        };
        let event = run.trace().get(id).expect("the record is complete");
        let is = match kind {
            StepKind::Event | StepKind::Message | StepKind::Change => true,
            StepKind::Role => roles(frame) != roles(&last),
            StepKind::Commit => frame.max_commit() > last.max_commit(),
            StepKind::Request => {
                frame.requests.len() != last.requests.len()
                    || matches!(event.kind, EventKind::Responded { .. })
            }
        };
        if is {
            found.push(id);
        }
        last = frame.clone();
    });
    found
}

/// The search advances the run until it finds an event, up to a limit.
#[test]
fn a_step_beyond_the_record_advances_the_run() {
    let mut run = Run::new(Setup::default(), 3).expect("the setup is valid");
    run.advance(10_000_000);
    for kind in KINDS.into_iter().filter(|kind| *kind != StepKind::Request) {
        let shown = run.trace().len();
        if matches!(kind, StepKind::Message | StepKind::Commit) {
            let request = put("a", "b");
            let timeout_us = 60_000_000;
            let node = n(2);
            let request_action = Action::Request {
                node,
                request,
                timeout_us,
            };
            run.act(request_action).expect("n2 runs");
        }
        if kind == StepKind::Role {
            let leader = run.frame().leader().expect("there is a leader").node;
            run.act(Action::Crash { node: leader })
                .expect("the node is running");
        }
        let mut search = Search::new(&run, kind, shown).expect("the position is the current one");
        let found = loop {
            match search.advance(&mut run, || true) {
                SearchProgress::Searching => {}
                SearchProgress::Found(id) => break id,
                SearchProgress::NotFound => panic!("no event of kind {kind:?}"),
            }
        };
        assert_eq!(run.next_event_of(kind, shown), Ok(Some(found)), "{kind:?}");
    }
    run.advance(run.now() + 100_000_000);
    let start = run.now();
    let shown = run.trace().len();
    let mut search =
        Search::new(&run, StepKind::Request, shown).expect("the position is the current one");
    assert_eq!(search.advance(&mut run, || false), SearchProgress::NotFound);
    assert!(
        run.now() - start < SEARCH_LIMIT_US + 1_000_000,
        "the search has a limit"
    );
}

/// The chain ends with an action, the start of a timer, or the beginning of the run.
#[test]
fn every_event_has_a_chain_of_earlier_causes() {
    for seed in 0..3 {
        let run = random_run(seed, 20_000, TraceLimits::default());
        let mut roots = [0; 3];
        for (id, event) in run.trace().since(EventId(0)) {
            let line = text::line(id, event);
            let chain = run.trace().causes(id).expect("the event is kept");
            assert_eq!(chain.events[0], id);
            assert!(
                chain.events.is_sorted_by(|later, earlier| later > earlier),
                "{line}"
            );
            let last = *chain.events.last().expect("a chain contains its event");
            let last = run.trace().get(last).expect("the record is complete");
            match chain.end {
                ChainEnd::Action => {
                    roots[0] += 1;
                    let done = matches!(
                        last.kind,
                        EventKind::Acted { .. } | EventKind::Requested { .. }
                    );
                    assert!(done, "seed {seed}: {line}");
                }
                ChainEnd::Timer => {
                    roots[1] += 1;
                    let starts = matches!(
                        last.kind,
                        EventKind::Node {
                            event: NodeEvent::TimerReset { .. } | NodeEvent::Became { .. },
                            ..
                        }
                    );
                    assert!(starts, "seed {seed}: {line}");
                }
                ChainEnd::Beginning => {
                    roots[2] += 1;
                    assert_eq!(last.at, 0, "seed {seed}: {line}");
                }
                ChainEnd::Dropped | ChainEnd::TooLong => panic!("seed {seed}: {line}: {chain:?}"),
            }
        }
        assert!(
            roots.iter().all(|count| *count > 0),
            "seed {seed}: {roots:?}"
        );
    }
}

/// A timer expires because messages did not come. The chain says why: it names the fault.
#[test]
fn a_lost_leader_is_the_cause_of_an_election() {
    let mut first = Run::new(Setup::default(), 7).expect("the setup is valid");
    first.advance(2_000_000);
    let old = first.frame().leader().expect("there is a leader").node;
    let rest: Vec<NodeId> = NodeId::first(5).filter(|node| *node != old).collect();
    for fault in [
        Action::Crash { node: old },
        Action::Pause { node: old },
        Action::Partition {
            groups: vec![vec![old], rest.clone()],
        },
    ] {
        let caused_by_fault = |run: &Run, is_effect: &dyn Fn(&NodeEvent, NodeId) -> bool| {
            let mut events = run.trace().since(EventId(0));
            let effect = events.find(|(_, event)| match &event.kind {
                EventKind::Node {
                    node,
                    event: of_node,
                } => event.at > 2_000_000 && is_effect(of_node, *node),
                _ => false,
            });
            let (id, _) = effect.unwrap_or_else(|| panic!("{fault:?} has this effect"));
            let causes = run.trace().causes(id).expect("the event is kept");
            let last = *causes.events.last().expect("a chain contains its event");
            let last = &run.trace().get(last).expect("the event is kept").kind;
            let is_fault = matches!(last, EventKind::Acted { action, .. } if **action == fault);
            assert!(is_fault, "{fault:?}: {causes:?} ends with {last:?}");
            assert_eq!(causes.end, ChainEnd::Action);
        };
        let mut run = Run::new(Setup::default(), 7).expect("the setup is valid");
        run.advance(2_000_000);
        run.act(fault.clone()).expect("the node runs");
        run.advance(20_000_000);
        caused_by_fault(&run, &|event, node| {
            matches!(
                event,
                NodeEvent::Became {
                    role: Role::Leader,
                    ..
                }
            ) && node != old
        });
        if matches!(fault, Action::Partition { .. }) {
            caused_by_fault(&run, &|event, node| {
                matches!(event, NodeEvent::TimedOut(TimerKind::CheckQuorum)) && node == old
            });
        }
    }
}

#[test]
fn a_chain_that_reaches_dropped_events_says_so() {
    let run = lively_run(1, 60_000, with_max_events(10_000));
    let dropped = run.trace().dropped();
    assert!(dropped > 0);
    assert_eq!(run.trace().causes(EventId(dropped - 1)), None);
    let mut chains = run
        .trace()
        .since(EventId(dropped))
        .filter_map(|(id, _)| run.trace().causes(id));
    let truncated = chains
        .find(|chain| chain.end == ChainEnd::Dropped)
        .expect("some chain reaches the dropped events");
    assert!(
        truncated
            .events
            .last()
            .expect("a chain contains its event")
            .0
            < dropped
    );
}
