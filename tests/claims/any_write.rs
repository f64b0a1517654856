//! Whatever its key and its value, a write has the same steps, phases and outcome as one of `a = 1`.

use std::mem::discriminant;

use glassraft_base::NodeId;
use glassraft_explanation::outcome::{Finding, RequestFate};
use glassraft_explanation::story::{StoryEvent, Topic};
use glassraft_reasons::Question;
use glassraft_run::Told;
use glassraft_world::SystemKind;
use rand::seq::SliceRandom as _;
use rand::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg64;

use crate::model::ClientWrite;
use crate::session::{Store, WhyCommand};
use crate::words::ask::line_for;

use super::alternatives::at_rest;
use super::sampled_seeds;

/// What keys and values are put together from. Some of it is what the simulated programs print or log themselves.
#[rustfmt::skip]
const PIECES: &[&str] = &[
    "Moby Dick", "my book", " ", "  ", "\t", "O'Brien", "\"blue\"", "'", "\"", "\\", "a=b", "=", "$HOME", "$(x)", "`", "-", "-5", "--rev",
    "a,b", "hello!", "why?", "x+1", "#", "%20", "&", ";", "|", "*", "@", ".", "/", "←", "😀", "👩‍👩‍👧", "שלום", "كتاب", "太郎", "\u{a0}",
    "\u{2005}", "dune", "emma", "1", "3.1", "4.1", "5.1", "noop", "null", "(nil)", "OK", "QUEUED", "members n1", "x PXAT 5",
    "“x”", "it’s", "—x", "…", "$ x", "n2$ ", " &", "ERR ", "<<END",
];

/// No write needs nearly as many steps or frames.
const MAX_STEPS: usize = 60;
const MAX_FRAMES: usize = 5_000;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Recipient {
    Leader,
    Follower,
    CutOffLeader,
}

const RECIPIENTS: [Recipient; 3] = [
    Recipient::Leader,
    Recipient::Follower,
    Recipient::CutOffLeader,
];

/// A key and its value.
type Pair = (String, String);

fn text(random: &mut Pcg64) -> String {
    let count = random.gen_range(1..=2);
    PIECES.choose_multiple(random, count).copied().collect()
}

fn key(system: SystemKind, name: &str) -> String {
    match system {
        SystemKind::ZooKeeper => format!("/{name}"),
        _ => name.to_owned(),
    }
}

fn write_of((key, value): &Pair, node: Option<NodeId>) -> ClientWrite {
    ClientWrite {
        key: key.clone(),
        value: value.clone(),
        node,
    }
}

/// A cluster that has committed an earlier write, and the node that is to get the next one.
fn prepared(system: SystemKind, earlier: &Pair, recipient: Recipient) -> (Store, NodeId) {
    let store = at_rest(system, 3, 7);
    store.write_still(&write_of(earlier, None));
    store.skip_still();
    let view = store.view();
    let leader = view.frame.leader().unwrap().node;
    let follower = view.members().find(|node| *node != leader).unwrap();
    if recipient == Recipient::CutOffLeader {
        store.type_still(leader, &format!("partition {leader} | rest"));
    }
    (
        store,
        if recipient == Recipient::Follower {
            follower
        } else {
            leader
        },
    )
}

/// What the app says at the shown moment, without the words of the key and the value.
fn moment(store: &Store, (key, value): &Pair) -> String {
    let view = store.view();
    let insight = &view.throttled.insight;
    let highlights = insight.stop.iter().flat_map(|stop| &stop.highlights);
    let mut told = format!("{:?}", Vec::from_iter(highlights.map(discriminant)));
    if let Some(story) = &insight.story {
        if let Topic::Write(subject, _) = &story.topic {
            let is_own = subject.written_key() == Some(key.as_bytes())
                && subject.value() == Some(value.as_bytes());
            told += if is_own {
                " own write"
            } else {
                " another write"
            };
        }
        for line in &story.lines {
            told += &format!(" {:?} {:?}", discriminant(&line.story_event), line.nodes);
        }
    }
    for finding in insight.outcome.iter().flat_map(|outcome| &outcome.findings) {
        told += &match finding {
            Finding::Writes {
                subjects,
                fate,
                is_untold,
            } => format!(" {} {fate:?} {is_untold}", subjects.len()),
            other => format!(" {:?}", discriminant(other)),
        };
    }
    let rows = view
        .throttled
        .standing
        .iter()
        .flat_map(|standing| &standing.requests);
    let own = rows.max_by_key(|row| row.exchange.asked_in).unwrap();
    store.why_still(WhyCommand::Ask(Question::Request(own.exchange.asked_in)));
    let answer = store.view().why.answer().unwrap().clone();
    store.why_still(WhyCommand::Close);
    format!(
        "{told} | {:?} {:?} {:?} | {:?} {:?} {:?}",
        own.index,
        own.fate,
        discriminant(&own.exchange.told),
        answer.status,
        discriminant(&answer.claim),
        discriminant(&answer.reason),
    )
}

/// The steps of a write, up to its outcome.
fn steps(system: SystemKind, earlier: &Pair, pair: &Pair, recipient: Recipient) -> Vec<String> {
    let (store, node) = prepared(system, earlier, recipient);
    store.write_in_steps_still(&write_of(pair, Some(node)));
    let mut seen = vec![moment(&store, pair)];
    while store.view().outcome().is_none() && seen.len() < MAX_STEPS {
        store.step_still(true);
        seen.push(moment(&store, pair));
    }
    seen
}

/// The phases and the outcome of a write that is played.
fn phases(system: SystemKind, earlier: &Pair, pair: &Pair, recipient: Recipient) -> Vec<String> {
    let (store, node) = prepared(system, earlier, recipient);
    store.write_still(&write_of(pair, Some(node)));
    let mut seen = Vec::new();
    for _ in 0..MAX_FRAMES {
        store.play_still(200.0);
        let view = store.view();
        if view.outcome().is_some() {
            break;
        }
        seen.extend(view.phase().map(|phase| format!("{:?}", phase.stage)));
    }
    seen.dedup();
    seen.push(moment(&store, pair));
    seen
}

fn course(system: SystemKind, earlier: &Pair, pair: &Pair, recipient: Recipient) -> Vec<String> {
    [steps, phases]
        .map(|told| told(system, earlier, pair, recipient))
        .concat()
}

/// An earlier write and a later one that the form accepts. Their values are often equal, or one ends like the other.
fn accepted_writes(system: SystemKind, seed: u64) -> (Pair, Pair) {
    let view = at_rest(system, 3, 7).view();
    let is_accepted =
        |pair: &Pair| line_for(&view.setup, &view.frame, &write_of(pair, None)).is_ok();
    let mut random = Pcg64::seed_from_u64(seed);
    loop {
        let later = (key(system, &text(&mut random)), text(&mut random));
        let value = match random.gen_range(0..3) {
            0 => later.1.clone(),
            1 => later.1.chars().skip(1).collect(),
            _ => text(&mut random),
        };
        let earlier = (key(system, "b"), value);
        // ZooKeeper itself refuses a path that is malformed or lacks its parent, and that is rightly another outcome.
        let is_bad_path =
            system == SystemKind::ZooKeeper && (later.0[1..].contains('/') || later.0 == "/.");
        if is_accepted(&earlier) && is_accepted(&later) && !is_bad_path {
            return (earlier, later);
        }
    }
}

fn check(system: SystemKind) {
    let plain = |name, value: &str| (key(system, name), value.to_owned());
    let usual =
        RECIPIENTS.map(|recipient| course(system, &plain("b", "2"), &plain("a", "1"), recipient));
    assert!(
        usual[0].len() > 3 && usual[0][0].contains("own write"),
        "{:#?}",
        usual[0]
    );
    let mut failures = Vec::new();
    for seed in sampled_seeds(24, 0..300) {
        let (earlier, later) = accepted_writes(system, seed);
        let place = usize::try_from(seed).unwrap() % RECIPIENTS.len();
        let seen = course(system, &earlier, &later, RECIPIENTS[place]);
        if seen != usual[place] {
            let difference = seen
                .iter()
                .zip(&usual[place])
                .find(|(one, other)| one != other);
            failures.push(format!(
                "seed {seed}: {later:?} after {earlier:?} at the {:?}: {difference:#?}",
                RECIPIENTS[place]
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn any_write_to_etcd_takes_the_same_course() {
    check(SystemKind::Etcd);
}

#[test]
fn any_write_to_the_papers_raft_takes_the_same_course() {
    check(SystemKind::Raft);
}

#[test]
fn any_write_to_redis_takes_the_same_course() {
    check(SystemKind::Redis);
}

#[test]
fn any_write_to_zookeeper_takes_the_same_course() {
    check(SystemKind::ZooKeeper);
}

#[test]
fn any_write_to_consul_takes_the_same_course() {
    check(SystemKind::Consul);
}

/// The lines of a story, each with its nodes.
type Lines = Vec<(StoryEvent, Vec<NodeId>)>;

/// The events of the story after each step of a write, as long as that story is about the write.
fn stepped_through(system: SystemKind, recipient: Recipient) -> (NodeId, Vec<Lines>) {
    let (store, node) = prepared(system, &(key(system, "b"), "2".to_owned()), recipient);
    store.write_in_steps_still(&write_of(
        &(key(system, "my book"), "Moby Dick".to_owned()),
        Some(node),
    ));
    let mut steps = Vec::new();
    while let Some(story) = &store.view().throttled.insight.story
        && matches!(story.topic, Topic::Write(..))
        && store.view().outcome().is_none()
        && steps.len() < MAX_STEPS
    {
        steps.push(Vec::from_iter(
            story
                .lines
                .iter()
                .map(|line| (line.story_event.clone(), line.nodes.clone())),
        ));
        store.step_still(true);
    }
    (node, steps)
}

const REPLICATING: [SystemKind; 4] = [
    SystemKind::Etcd,
    SystemKind::Raft,
    SystemKind::ZooKeeper,
    SystemKind::Consul,
];

#[test]
fn a_write_in_steps_begins_at_the_chosen_follower() {
    for system in REPLICATING {
        let (follower, steps) = stepped_through(system, Recipient::Follower);
        let is_appended = |lines: &[(StoryEvent, _)]| {
            lines
                .iter()
                .any(|(event, _)| matches!(event, StoryEvent::Appended(_)))
        };
        assert_eq!(
            steps[0][0],
            (StoryEvent::Asked, vec![follower]),
            "{system:?}"
        );
        assert!(
            !is_appended(&steps[0]) && is_appended(steps.last().unwrap()),
            "{system:?}: {steps:?}"
        );
    }
}

#[test]
fn a_write_in_steps_is_stuck_at_a_leader_that_is_cut_off() {
    for system in REPLICATING {
        let (leader, steps) = stepped_through(system, Recipient::CutOffLeader);
        let (first, nodes) = steps[0].last().unwrap();
        assert!(
            matches!(first, StoryEvent::Appended(_)) && *nodes == [leader],
            "{system:?}: {steps:?}"
        );
        assert!(
            steps
                .iter()
                .flatten()
                .all(|(event, _)| !event.is_decision()),
            "{system:?}: {steps:?}"
        );
    }
}

/// Two clients send the very same write to both sides of a partition, so only their identities tell them apart.
#[test]
fn equal_writes_have_fates_of_their_own() {
    for system in [SystemKind::Etcd, SystemKind::Consul] {
        let pair = (key(system, "x"), "same".to_owned());
        let (store, old) = prepared(system, &pair, Recipient::CutOffLeader);
        let other = store.view().members().find(|node| *node != old);
        store.write_still(&write_of(&pair, Some(old)));
        store.write_still(&write_of(&pair, other));
        store.skip_still();
        store.type_still(old, "heal");
        store.skip_still();
        let view = store.view();
        let rows = &view.throttled.standing.as_ref().unwrap().requests;
        let mut latest = Vec::from_iter(rows);
        latest.sort_by_key(|row| row.exchange.asked_in);
        let [.., stranded, forwarded] = latest[..] else {
            panic!("{rows:?}")
        };
        assert_eq!(stranded.exchange.told, Told::NoAnswer, "{system:?}");
        assert_eq!(
            stranded.fate,
            Some(RequestFate::Lost),
            "{system:?}: {rows:?}"
        );
        assert!(
            stranded.index.is_some() && forwarded.fate.is_some(),
            "{system:?}: {rows:?}"
        );
    }
}
