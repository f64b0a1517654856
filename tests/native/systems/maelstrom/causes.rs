//! "Why?" in a run of programs.

use glassraft_run::ChainEnd;
use glassraft_tests::n;
use glassraft_world::{EventId, EventKind, NodeEvent, ProgramEvent};

use super::cluster::{Cluster, echo};

/// The chain leads from a message through the program that has sent it to the request of a client.
#[test]
fn the_cause_of_a_message_is_what_its_sender_had_heard() {
    let mut cluster = Cluster::new(echo);
    let client = cluster.start_client(1);
    cluster.ask(client, "echo hello");
    cluster.run_for(1_000_000);
    let trace = cluster.run.trace();
    let mut events = trace.since(EventId(0));
    let gossip = events.find(|(_, event)| match &event.kind {
        EventKind::Node { node, event } => {
            *node == n(2) && matches!(event, NodeEvent::Heard(line) if line.contains("gossip"))
        }
        _ => false,
    });
    let causes = trace
        .causes(gossip.expect("n2 hears of it").0)
        .expect("it is in the trace");
    assert_eq!(causes.end, ChainEnd::Action);
    let first = causes.events.last().and_then(|first| trace.get(*first));
    let first = &first.expect("it is in the trace").kind;
    assert!(
        matches!(first, EventKind::Program { id, .. } if *id == client),
        "{first:?}"
    );
}

/// Each client numbers its own requests.
#[test]
fn the_cause_of_an_answer_is_the_request_of_its_client() {
    let mut cluster = Cluster::new(echo);
    let clients = [cluster.start_client(1), cluster.start_client(1)];
    for client in clients {
        cluster.ask(client, "echo hello");
    }
    let trace = cluster.run.trace();
    for client in clients {
        let answer = trace.since(EventId(0)).find(|(_, event)| match &event.kind {
            EventKind::Program { id, event, .. } => {
                *id == client
                    && matches!(event, ProgramEvent::Printed(output) if output.outcome.is_some())
            }
            _ => false,
        });
        let causes = trace.causes(answer.expect("the client has an answer").0);
        let events = causes.expect("it is in the trace").events;
        let first = events.last().and_then(|first| trace.get(*first));
        let first = &first.expect("it is in the trace").kind;
        assert!(
            matches!(first, EventKind::Program { id, .. } if *id == client),
            "{first:?}"
        );
    }
}
