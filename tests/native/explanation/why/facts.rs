//! Checks what the answers state, rather than what they predict, at random moments of every system.

use std::rc::Rc;

use glassraft_base::{NodeId, Role};
use glassraft_reasons::{
    Answer, Claim, Moment, Obstacle, Part, Question, Reason, Status, questions, why,
};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Frame, NodeFrame, NodeState, Replay, ReplayTarget, Run};
use glassraft_sample::sample_size;
use glassraft_world::{EventId, SystemKind};

const SYSTEMS: [SystemKind; 5] = [
    SystemKind::Etcd,
    SystemKind::Raft,
    SystemKind::Consul,
    SystemKind::ZooKeeper,
    SystemKind::Redis,
];

#[test]
fn each_claim_and_each_nodes_part_is_true() {
    for system in SYSTEMS {
        for seed in 0..sample_size(8, 100) {
            let run =
                Run::replay(&soak(seed, SoakOptions::of_system(system, 3_000)).recording).unwrap();
            let steps = (0..run.trace().len())
                .filter(|id| run.trace().get(EventId(*id)).unwrap().is_first_of_step());
            for events in steps.step_by(40) {
                let frame = run.frame_after(events).unwrap();
                for answer in all_answers(at(&run, &frame)) {
                    let place =
                        format!("{system:?}, seed {seed}, after {events} events: {answer:?}");
                    assert!(
                        answer.status == Status::Unknown || is_true(&answer, &frame),
                        "{place}"
                    );
                    let sentences = answer.sentences();
                    assert!((1..=2).contains(&sentences.len()), "{place}");
                    assert!(
                        sentences.iter().all(|it| it.to_string().ends_with('.')),
                        "{place}"
                    );
                    assert!(answer.cause.is_none_or(|cause| cause.0 < events), "{place}");
                }
            }
        }
    }
}

#[test]
fn an_answer_about_the_past_is_the_one_that_was_given_then() {
    for system in SYSTEMS {
        let recording = Rc::new(soak(1, SoakOptions::of_system(system, 3_000)).recording);
        let whole = Run::replay(&recording).unwrap();
        for event in [500, 1_000, 1_500, 2_000] {
            let mut replay =
                Replay::new(Rc::clone(&recording), ReplayTarget::Event(EventId(event))).unwrap();
            replay.advance(|| false).unwrap();
            let then = replay.into_run().unwrap();
            let past = whole.frame_after(then.frame().events).unwrap();
            assert_eq!(
                all_answers(at(&whole, &past)),
                all_answers(at(&then, then.frame())),
                "{system:?}, event {event}"
            );
        }
    }
}

fn at<'a>(run: &'a Run, frame: &'a Frame) -> Moment<'a> {
    Moment {
        frame,
        now: frame.at,
        ..Moment::of(run)
    }
}

/// The listed questions, and those about each node's vote and last entry.
fn all_answers(moment: Moment<'_>) -> Vec<Answer> {
    let asked = moment.frame.nodes.iter().flat_map(|own| {
        let last = own.entry(own.last_index());
        let entry = last.map(|it| Question::Entry {
            index: it.index(),
            term: Some(it.term()),
        });
        entry.into_iter().chain([Question::Vote(own.node)])
    });
    let answers = asked.map(|question| why(moment, &question).unwrap());
    answers.chain(questions(moment)).collect()
}

pub(super) fn is_true(answer: &Answer, frame: &Frame) -> bool {
    let node = |id: NodeId| &*frame.nodes[id.index()];
    let claim = match answer.claim {
        Claim::Leads(id) | Claim::IsPrimary(id) => node(id).state == NodeState::Up(Role::Leader),
        Claim::NoLeader => frame.leader().is_none(),
        Claim::Voted { voter, candidate } => node(voter).vote == Some(candidate),
        Claim::NotElected(id) => node(id).role() != Some(Role::Leader),
        Claim::Committed(index) => {
            frame.committed_term(index).is_some() || frame.max_commit() >= index
        }
        Claim::NotCommitted(index) | Claim::Lost(index) => {
            let mut holders = answer.entries.iter().filter(|(_, own)| *own == index);
            holders.all(|(id, _)| node(*id).commit < index)
        }
        Claim::HasValue { ref key, ref value } => {
            matches!(answer.question, Question::Value { node: id, .. } if node(id).held(key).as_deref() == value.as_deref())
        }
        _ => true,
    };
    let reason = match &answer.reason {
        Reason::Obstacle(obstacle) => exists(*obstacle, frame),
        Reason::TooFewVotes(id, votes) => {
            votes.count <= node(*id).votes.len() && votes.count < votes.majority()
        }
        Reason::SplitVote(term, rivals) => rivals
            .iter()
            .all(|id| (node(*id).term, node(*id).vote) == (*term, Some(*id))),
        Reason::EarlierTerm(id, _)
        | Reason::LeaderLacksEntry(id)
        | Reason::TooFewAcknowledgements(id, _) => node(*id).role() == Some(Role::Leader),
        _ => true,
    };
    claim
        && reason
        && answer.nodes.iter().all(|own| match frame.node(own.node) {
            Some(known) => has_part(known, own.part, frame),
            None => own.part == Part::Obstructed(Obstacle::NeverStarted(own.node)),
        })
}

fn has_part(node: &NodeFrame, part: Part, frame: &Frame) -> bool {
    match part {
        Part::Obstructed(obstacle) => exists(obstacle, frame),
        Part::Running => matches!(node.state, NodeState::Up(_)),
        Part::Leads | Part::OldLeader(_) => node.role() == Some(Role::Leader),
        Part::VotedForItself | Part::StandsItself => node.vote == Some(node.node),
        Part::VotedForRival(other) => node.vote == Some(other),
        Part::TrustsLeader(leader) => node.leader == Some(leader),
        Part::LaterTerm(term) => node.term == term,
        Part::Writing => node.synced < node.last_index(),
        Part::Applied(index) => node.applied_index() >= index,
        _ => true,
    }
}

fn exists(obstacle: Obstacle, frame: &Frame) -> bool {
    let state = |id: NodeId| frame.node(id).map(|own| own.state);
    match obstacle {
        Obstacle::Down(id) => state(id) == Some(NodeState::Down),
        Obstacle::NeverStarted(id) => state(id).is_none(),
        Obstacle::Paused(id) => matches!(state(id), Some(NodeState::Paused(_))),
        Obstacle::Cut {
            from,
            to,
            both_ways,
        } => frame.links.get(from, to).cut && frame.links.get(to, from).cut == both_ways,
        Obstacle::FullDisk(id) => frame.nodes[id.index()].machine.disk_full,
        Obstacle::Held { sent, .. } => frame.in_flight.get(sent).is_some_and(|it| {
            it.arrives_at.is_none() && !frame.links.get(it.packet.from, it.packet.to).cut
        }),
        _ => true,
    }
}

#[test]
fn only_a_title_on_a_numbered_shelf_is_named_as_a_book() {
    for (key, value, said) in [
        ("/shelf/5", "emma", "emma on shelf 5"),
        ("shelf:12", "emma", "emma on shelf 12"),
        ("/shelf-5", "Émile", "Émile on shelf 5"),
        ("/shelf/5", "1984", "/shelf/5 = 1984"),
        ("/shelf/top", "emma", "/shelf/top = emma"),
        ("/shelf/", "emma", "/shelf/ = emma"),
        ("x", "1", "x = 1"),
    ] {
        assert_eq!(
            glassraft_reasons::value_with_key(key, value).to_string(),
            said
        );
    }
}
