//! A simulated Consul cluster with a console.

use glassraft_base::{Behaviour, Contents, Micros, NodeId, RequestId, Role};
use glassraft_consul::ConsulContents;
use glassraft_run::Run;
use glassraft_tests::{Lab, printed};
use glassraft_world::{
    Action, Event, EventId, EventKind, NodeEvent, ProgramAction, Setup, SystemKind,
};

/// A second of virtual time.
pub(crate) const SECOND: Micros = 1_000_000;

/// A cluster whose leader has registered all nodes.
pub(crate) fn cluster(nodes: u8, seed: u64) -> Lab {
    cluster_under(Behaviour::PRESENT, nodes, seed)
}

/// Like [`cluster`], but with the behaviour of a certain release.
pub(crate) fn cluster_under(behaviour: Behaviour, nodes: u8, seed: u64) -> Lab {
    let mut setup = Setup::of_system(SystemKind::Consul);
    setup.nodes = nodes;
    setup.behaviour = behaviour;
    let mut lab = Lab::with_setup(setup, seed);
    lab.until("every node is registered", |frame| {
        frame.nodes.iter().all(|node| {
            let contents = node.contents.as_ref();
            contents.is_some_and(Contents::is_ready)
        })
    });
    lab
}

/// What a console line prints, and its exit status.
pub(crate) fn run_line(lab: &mut Lab, node: NodeId, line: &str) -> (String, i32) {
    let entry = lab.type_line(node, line);
    (printed(&entry), entry.exit.expect("the line has ended"))
}

/// What a console line prints that succeeds.
#[track_caller]
pub(crate) fn succeed(lab: &mut Lab, node: NodeId, line: &str) -> String {
    let (text, exit) = run_line(lab, node, line);
    assert_eq!(exit, 0, "{line}: {text}");
    text
}

/// What a console line prints that fails.
#[track_caller]
pub(crate) fn fail(lab: &mut Lab, node: NodeId, line: &str) -> String {
    let (text, exit) = run_line(lab, node, line);
    assert_ne!(exit, 0, "{line}: {text}");
    text
}

/// What a node holds.
pub(crate) fn contents(run: &Run, node: NodeId) -> &ConsulContents {
    let frame = run.frame().node(node).expect("the node exists");
    let contents = frame.contents.as_ref().expect("the node has started");
    contents.get().expect("it is a node of Consul")
}

/// The nodes that do not lead.
pub(crate) fn followers(lab: &mut Lab) -> Vec<NodeId> {
    let leader = lab.leader();
    let nodes = lab.run.frame().nodes.iter().map(|node| node.node);
    nodes.filter(|node| *node != leader).collect()
}

/// Cuts a node off from all others.
pub(crate) fn isolate(lab: &mut Lab, node: NodeId) {
    let nodes = lab.run.frame().nodes.iter().map(|other| other.node);
    let others = nodes.filter(|other| *other != node).collect();
    lab.act(Action::Partition {
        groups: vec![vec![node], others],
    });
}

/// Waits until another node than `old` leads. Returns it.
pub(crate) fn next_leader(lab: &mut Lab, old: NodeId) -> NodeId {
    let leads =
        |node: &glassraft_run::NodeFrame| node.node != old && node.role() == Some(Role::Leader);
    lab.until("another leader", |frame| {
        frame.nodes.iter().any(|node| leads(node))
    });
    let frame = lab.run.frame();
    let mut leaders = frame.nodes.iter().filter(|node| leads(node));
    leaders.next().expect("there is one").node
}

/// The time of the first event since `since` of a node that meets a condition.
pub(crate) fn first(
    run: &Run,
    since: EventId,
    condition: impl Fn(NodeId, &NodeEvent) -> bool,
) -> Option<Micros> {
    let mut events = run.trace().since(since);
    let found = events.find(|(_, event)| {
        matches!(&event.kind, EventKind::Node { node, event } if condition(*node, event))
    });
    found.map(|(_, Event { at, .. })| *at)
}

/// The number of the next event.
pub(crate) fn next_event(run: &Run) -> EventId {
    EventId(run.trace().len())
}

/// The number of a running program by a word of its command line.
pub(crate) fn program(run: &Run, word: &str) -> RequestId {
    let programs = &run.frame().programs;
    let mut found = programs.iter().filter(|(_, program)| {
        let mut words = program.words.iter();
        words.any(|known| known == word)
    });
    *found.next().expect("the program runs").0
}

/// Does something to a program.
pub(crate) fn send(lab: &mut Lab, program: RequestId, input: ProgramAction) {
    lab.act(Action::Program { program, input });
}

/// Asserts that no promise of Consul was broken.
#[track_caller]
pub(crate) fn assert_promises(lab: &mut Lab) {
    lab.console.poll(&mut lab.run);
    assert_eq!(lab.console.observer().first_violation(), None);
}
