//! Links on which messages pile up until they are full.

use glassraft_base::{Behaviour, Micros, NodeId};
use glassraft_console::BlockingConsole;
use glassraft_run::check::RunObserver;
use glassraft_run::{Run, systems};
use glassraft_tests::{Lab, put};
use glassraft_world::{
    Action, ActionError, DurationRange, EventId, EventKind, LossReason, MessageFault, Setup,
    SystemKind, Workload,
};

const SECOND_US: Micros = 1_000_000;

/// How many messages a link holds in a cluster of 15 nodes.
const LIMIT: usize = 1_000;

/// Types lines that must succeed, and returns what the last one prints.
fn type_lines(console: &mut BlockingConsole, lines: &[&str]) -> String {
    let mut printed = String::new();
    for line in lines {
        printed = console.run_line(line).unwrap();
        assert!(printed.ends_with("[exit 0]\n"), "{printed}");
    }
    printed
}

#[test]
fn a_long_partition_of_redis_takes_no_room_from_healthy_links() {
    for (behaviour, value) in [(Behaviour::PRESENT, "\"1\""), (Behaviour(13), "(nil)")] {
        let setup = Setup {
            nodes: 15,
            behaviour,
            ..Setup::of_system(SystemKind::Redis)
        };
        let mut console = BlockingConsole::when_ready(Run::new(setup, 1).unwrap());
        let lines = [
            "partition n1 n2 n3 n4 n5 n6 n7 n8 | rest",
            "run 120s",
            "redis-cli set a 1",
            "sleep 5",
            "redis-cli -p 6380 get a",
        ];
        let printed = type_lines(&mut console, &lines);
        assert!(printed.contains(value), "{printed}");
        if behaviour == Behaviour::PRESENT {
            assert!(console.run().frame().in_flight.iter().count() < 120 * LIMIT);
            let healed = type_lines(
                &mut console,
                &["heal", "run 20s", "redis-cli -p 6390 get a"],
            );
            assert!(healed.contains(value), "{healed}");
        }
    }
}

#[test]
fn only_the_link_to_a_paused_member_of_etcd_fills_up() {
    let mut lab = Lab::with_leader(15, 3);
    let leader = lab.leader();
    let node = lab.follower();
    lab.act(Action::Pause { node });
    lab.run_for(110 * SECOND_US);
    let frame = lab.run.frame();
    let waiting = frame.in_flight.iter().filter(|it| it.packet.to == node);
    assert_eq!(waiting.count(), LIMIT);
    lab.succeed(leader, put("a", "1"));
    lab.act(Action::Resume { node });
    lab.run_for(2 * SECOND_US);
    let applied = |of: NodeId| lab.run.frame().nodes[of.index()].applied;
    assert_eq!(applied(node), applied(leader));
}

#[test]
fn a_duplicate_is_refused_only_on_a_full_link() {
    let mut lab = Lab::with_leader(15, 3);
    let leader = lab.leader();
    lab.until("heartbeats", |frame| {
        let messages = frame.in_flight.iter();
        messages.filter(|it| it.packet.from == leader).count() == 14
    });
    let messages = lab.run.frame().in_flight.by_age();
    let mut heartbeats = messages.iter().filter(|it| it.packet.from == leader);
    let [first, second] = [(); 2].map(|()| Action::Message {
        sent: heartbeats.next().unwrap().sent,
        fault: MessageFault::Duplicate,
    });
    for _ in 1..LIMIT {
        lab.act(first.clone());
    }
    assert_eq!(lab.run.act(first), Err(ActionError::TooManyMessages(LIMIT)));
    lab.act(second);
}

/// Advances a run until `find` returns something for an event.
fn find_event<T>(
    run: &mut Run,
    observer: &mut RunObserver,
    mut find: impl FnMut(&EventKind) -> Option<T>,
) -> T {
    let end = run.now() + 20 * SECOND_US;
    loop {
        let next = EventId(observer.seen());
        observer.catch_up(run.trace()).unwrap();
        for (_, event) in run.trace().since(next) {
            if let Some(found) = find(&event.kind) {
                return found;
            }
        }
        assert!(run.now() < end, "the event does not happen");
        run.step();
    }
}

/// Pauses a node until a workload has filled a link to it. After the pause, the first message in each direction that was sent
/// after the loss must be the one named `closed`, and the node must catch up.
fn check_overflow(system: SystemKind, pauses_leader: bool, workload: Workload, closed: &str) {
    let setup = Setup {
        nodes: 15,
        ..Setup::of_system(system)
    };
    let mut run = Run::new(setup, 1).unwrap();
    let mut observer = RunObserver::new();
    observer.advance(&mut run, 20 * SECOND_US).unwrap();
    let leader = run.frame().leader().unwrap().node;
    let node = NodeId::first(15)
        .find(|node| (*node == leader) == pauses_leader)
        .unwrap();
    run.act(Action::Workload { workload }).unwrap();
    run.act(Action::Pause { node }).unwrap();
    let (dropped, sender) = find_event(&mut run, &mut observer, |event| match event {
        EventKind::Lost {
            sent,
            packet,
            reason: LossReason::NetworkFull,
            ..
        } => {
            assert_eq!(packet.to, node);
            Some((*sent, packet.from))
        }
        _ => None,
    });
    run.act(Action::Workload {
        workload: Workload::default(),
    })
    .unwrap();
    run.act(Action::Resume { node }).unwrap();
    let mut first_after_loss = [None; 2];
    let names = find_event(&mut run, &mut observer, |event| {
        if let EventKind::Delivered { sent, packet, .. } = event
            && *sent > dropped
            && let Some(direction) = [(sender, node), (node, sender)]
                .iter()
                .position(|link| *link == (packet.from, packet.to))
        {
            first_after_loss[direction].get_or_insert(systems::message_name(packet));
        }
        Some([first_after_loss[0]?, first_after_loss[1]?])
    });
    assert_eq!(names, [closed; 2]);
    let end = run.now() + 30 * SECOND_US;
    observer.advance(&mut run, end).unwrap();
    let frame = run.frame();
    assert_eq!(
        frame.nodes[node.index()].applied,
        frame.leader().unwrap().applied
    );
    assert_eq!(observer.first_violation(), None);
}

fn busy_writers() -> Workload {
    Workload {
        clients: 30,
        read_percent: 0,
        keys: 1_000,
        think: DurationRange {
            min_us: 1_000,
            max_us: 2_000,
        },
        ..Workload::default()
    }
}

#[test]
fn redis_closes_a_connection_that_has_dropped_a_message() {
    check_overflow(SystemKind::Redis, false, busy_writers(), "CLOSED");
}

#[test]
fn zookeeper_closes_a_connection_that_has_dropped_a_message() {
    check_overflow(SystemKind::ZooKeeper, false, busy_writers(), "CLOSED");
}

/// A leader sends little to a silent follower, so here the followers pass impatient clients' reads on to a paused leader.
#[test]
fn consul_closes_a_connection_that_has_dropped_a_message() {
    let readers = Workload {
        clients: 100,
        read_percent: 100,
        timeout_us: 5_000,
        ..busy_writers()
    };
    check_overflow(SystemKind::Consul, true, readers, "connection closed");
}
