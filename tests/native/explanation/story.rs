//! The stories of writes and elections, and the stops at which the app shows them.

use std::iter::successors;

use glassraft_base::NodeId;

use glassraft_explanation::stop::{
    Count, Highlight, Stop, Verdict, acknowledged, next_stop, previous_stop,
};
use glassraft_explanation::story::{Ahead, Stories, Story, StoryEvent, Topic};
use glassraft_run::soak::{SoakOptions, soak};
use glassraft_run::{Run, StepKind, systems};
use glassraft_sample::sample_size;
use glassraft_tests::{Lab, n, put};
use glassraft_world::{EventId, Setup, SystemKind};

fn settled(nodes: u8) -> (Lab, NodeId) {
    let mut lab = Lab::with_leader(nodes, 7);
    lab.run_for(2_000_000);
    let leader = lab.leader();
    (lab, leader)
}

/// The story after this many events, as told by someone who has seen the whole run.
fn story_at(run: &Run, events: u64) -> Story {
    let mut stories = Stories::new(run);
    stories.read(run, u64::MAX);
    stories.at(events).expect("something has happened")
}

fn doers(story: &Story, story_event: &StoryEvent) -> Vec<NodeId> {
    let lines = story
        .lines
        .iter()
        .filter(|line| line.story_event == *story_event);
    lines.flat_map(|line| line.nodes.clone()).collect()
}

/// The moments at which steps stop after the first `start` events.
fn stops(run: &Run, start: u64) -> Vec<u64> {
    let next =
        |events: &u64| Some(next_stop(run, StepKind::Change.into(), *events).unwrap()?.0 + 1);
    successors(next(&start), next).collect()
}

fn highlights(run: &Run, start: u64) -> impl Iterator<Item = Highlight> {
    stops(run, start)
        .into_iter()
        .flat_map(|events| Stop::around(run, EventId(events - 1)).unwrap().highlights)
}

/// What the leader counts while a console line runs.
fn counts(lab: &mut Lab, line: &str) -> Vec<Count> {
    let leader = lab.leader();
    let start = lab.run.trace().len();
    lab.type_line(leader, line);
    lab.run_for(2_000_000);
    let counted = highlights(&lab.run, start).filter_map(|highlight| match highlight {
        Highlight::Counted(count) => Some(count),
        _ => None,
    });
    counted.collect()
}

/// A finished write keeps its leader and its majority when that leader crashes, and the election has a story of its own.
#[test]
fn a_crash_does_not_rewrite_a_finished_write() {
    let (mut lab, leader) = settled(5);
    lab.succeed(leader, put("k", "dune"));
    lab.run_for(1_000_000);
    let finished = lab.run.trace().len();
    let write = story_at(&lab.run, finished);
    assert!(
        matches!(write.lines[0].story_event, StoryEvent::Appended(_)) && write.ahead.is_empty(),
        "{write:?}"
    );
    assert_eq!(doers(&write, &StoryEvent::AppliedAndResponded), [leader]);
    assert_eq!(
        [
            StoryEvent::Acknowledged,
            StoryEvent::Decided,
            StoryEvent::Learned
        ]
        .map(|story_event| doers(&write, &story_event).len()),
        [3, 1, 4]
    );
    lab.crash(leader);
    lab.run_for(8_000_000);
    assert_eq!(story_at(&lab.run, finished), write);

    let election = story_at(&lab.run, u64::MAX);
    assert_eq!(election.topic, Topic::Election);
    let deciding = highlights(&lab.run, finished).filter_map(|highlight| match highlight {
        Highlight::Vote { from, votes, .. } => (votes?.count == 3).then_some(from),
        _ => None,
    });
    let voters: Vec<NodeId> = deciding.collect();
    assert_eq!(voters.len(), 1);
    assert_eq!(doers(&election, &StoryEvent::Elected(lab.leader())), voters);
}

/// The entry is already on its way when its leader crashes.
#[test]
fn a_later_leader_commits_an_interrupted_write() {
    let (mut lab, leader) = settled(5);
    lab.request(leader, put("k", "dune"));
    lab.run_for(60_000);
    lab.crash(leader);
    assert_eq!(story_at(&lab.run, u64::MAX).ahead, [Ahead::Fate]);
    lab.run_for(8_000_000);
    let story = story_at(&lab.run, u64::MAX);
    let next = lab.run.frame().leader().unwrap();
    assert_eq!(story.lines[0].nodes, [leader]);
    for story_event in [
        StoryEvent::Succeeded { has_entry: true },
        StoryEvent::CommittedWith(next.term),
    ] {
        assert_eq!(doers(&story, &story_event), [next.node], "{story:?}");
    }
}

/// The paper's Raft has no no-op entry, so it is the client's retry that commits the entry.
#[test]
fn a_retry_continues_the_story_of_its_write() {
    let mut lab = Lab::with_setup(Setup::of_system(SystemKind::Raft), 7);
    lab.run_for(4_000_000);
    let leader = lab.leader();
    lab.type_line_without_waiting(leader, "put k dune");
    lab.until("a follower has the entry", |frame| {
        frame
            .nodes
            .iter()
            .filter(|node| node.last_index() == 1)
            .count()
            > 1
    });
    lab.crash(leader);
    lab.run_for(8_000_000);
    let story = story_at(&lab.run, u64::MAX);
    assert_eq!(
        doers(&story, &StoryEvent::Appended(1)),
        [leader],
        "{story:?}"
    );
    assert_eq!(doers(&story, &StoryEvent::Retried(2)), [lab.leader()]);
}

/// The story returns to the lost write when the network heals, although another write has come in between.
#[test]
fn the_write_of_an_isolated_leader_is_overwritten() {
    let (mut lab, leader) = settled(5);
    lab.request(leader, put("k", "emma"));
    lab.type_line(leader, &format!("partition {leader} | rest"));
    lab.run_for(8_000_000);
    let next = lab.leader();
    lab.succeed(next, put("k", "dune"));
    lab.run_for(2_000_000);
    lab.type_line(leader, "heal");
    lab.run_for(8_000_000);
    let story = story_at(&lab.run, u64::MAX);
    assert_eq!(
        doers(&story, &StoryEvent::CutOff(leader)).len(),
        4,
        "{story:?}"
    );
    assert_eq!(doers(&story, &StoryEvent::Superseded), [next]);
    assert_eq!(doers(&story, &StoryEvent::Overwritten), [leader]);
    assert!(
        story.ahead.is_empty()
            && !story
                .lines
                .iter()
                .any(|line| line.story_event.is_decision())
    );
}

/// With PreVote, a follower that was cut off returns without an election, so none is still to come.
#[test]
fn an_election_can_be_called_off() {
    let mut setup = Setup::default();
    setup.options.pre_vote = true;
    let mut lab = Lab::with_setup(setup, 7);
    lab.run_for(4_000_000);
    let follower = lab.follower();
    for _ in 0..2 {
        lab.type_line(follower, &format!("partition {follower} | rest"));
        lab.run_for(4_000_000);
        assert_eq!(story_at(&lab.run, u64::MAX).ahead, [Ahead::Votes]);
        lab.type_line(follower, "heal");
        lab.run_for(2_000_000);
        assert_eq!(story_at(&lab.run, u64::MAX).ahead, []);
    }
}

/// The successor of a paused leader gets the write.
#[test]
fn the_story_of_a_write_tells_of_links_that_are_restored_one_by_one() {
    let (mut lab, paused) = settled(5);
    lab.type_line(paused, &format!("pause {paused}"));
    lab.run_for(5_000_000);
    let leader = lab.run.frame().leader().unwrap().node;
    assert_ne!(leader, paused);
    lab.request(leader, put("k", "dune"));
    lab.type_line(leader, &format!("partition {leader} | rest"));
    lab.type_line(leader, &format!("partition {leader} {paused} | rest"));
    assert_eq!(
        doers(
            &story_at(&lab.run, u64::MAX),
            &StoryEvent::Reconnected(leader)
        ),
        [paused]
    );
}

/// With one or two nodes, no majority is complete without the leader's slow disk.
#[test]
fn the_leaders_own_disk_can_decide() {
    for nodes in [1, 2] {
        let (mut lab, leader) = settled(nodes);
        lab.type_line(leader, &format!("disk {leader} sync 400ms"));
        let last = counts(&mut lab, "etcdctl put k dune").pop().unwrap();
        assert_eq!((last.from, last.verdict), (leader, Verdict::Commits(None)));
        assert_eq!(
            doers(&story_at(&lab.run, u64::MAX), &StoryEvent::DecidedByDisk),
            [leader]
        );
    }
}

/// Two voters become learners, by way of joint consensus.
#[test]
fn joint_consensus_needs_both_majorities_and_learners_do_not_count() {
    let (mut lab, leader) = settled(3);
    let others: Vec<String> = (1..=3)
        .map(n)
        .filter(|node| *node != leader)
        .map(|node| node.to_string())
        .collect();
    let change = counts(
        &mut lab,
        &format!("reconfigure {leader} learners {}", others.join(" ")),
    );
    let joint = change
        .into_iter()
        .filter(|count| count.is_joint && count.verdict != Verdict::Late);
    assert_eq!(
        joint.map(|count| count.verdict).collect::<Vec<_>>(),
        [Verdict::TooFew, Verdict::Commits(None)]
    );
    lab.type_line(leader, &format!("disk {leader} sync 400ms"));
    let write = counts(&mut lab, "etcdctl put k dune")
        .into_iter()
        .map(|count| count.verdict);
    assert_eq!(
        write.collect::<Vec<_>>(),
        [Verdict::Learner, Verdict::Learner, Verdict::Commits(None)]
    );
}

/// Redis commits nothing, whereas the leader of ZooKeeper does.
#[test]
fn other_systems_have_stories_of_their_own() {
    for (system, line, expected) in [
        (SystemKind::Redis, "SET k dune", [2, 0, 0, 0]),
        (SystemKind::ZooKeeper, "create /k dune", [0, 3, 1, 2]),
    ] {
        let mut lab = Lab::with_setup(
            Setup {
                nodes: 3,
                ..Setup::of_system(system)
            },
            7,
        );
        lab.run_for(10_000_000);
        assert_eq!(counts(&mut lab, line), []);
        let story = story_at(&lab.run, u64::MAX);
        let found = [
            StoryEvent::Executed,
            StoryEvent::Stored,
            StoryEvent::Committed,
            StoryEvent::Learned,
        ]
        .map(|story_event| doers(&story, &story_event).len());
        assert_eq!(found, expected, "{story:?}");
        assert_eq!(
            doers(&story, &StoryEvent::ExecutedFirst).len(),
            usize::from(system == SystemKind::Redis)
        );
        // Redis responds before any replica has the command, so none may join the first line.
        assert_eq!(story.lines[0].nodes, [lab.leader()]);
    }
}

/// In runs with every fault, stepping back meets the same stops, and hindsight changes no story.
#[test]
fn the_past_reads_as_it_did_at_the_time() {
    let checked = sample_size(120, 400);
    for system in systems::all() {
        let run = Run::replay(&soak(1, SoakOptions::of_system(system, 2_000)).recording).unwrap();
        let mut then = Stories::new(&run);
        let mut later = Stories::new(&run);
        later.read(&run, u64::MAX);
        for pair in stops(&run, 0).windows(2).take(checked) {
            then.read(&run, pair[1]);
            assert_eq!(then.at(pair[1]), later.at(pair[1]), "{system:?}");
            let back = previous_stop(&run, StepKind::Change.into(), pair[1]).unwrap();
            assert_eq!(back.map(|id| id.0 + 1), Some(pair[0]), "{system:?}");
        }
    }
}

/// The follower's acknowledgement commits the entry that removes it, so the leader forgets it within the same step.
#[test]
fn a_member_counts_towards_its_own_removal() {
    let (mut lab, leader) = settled(2);
    let follower = lab.follower();
    lab.type_line(leader, &format!("reconfigure {leader}"));
    lab.until("the commit", |frame| frame.max_commit() == 2);
    assert_eq!(lab.run.frame().progress(leader, follower), None);
    let mut frames = (1..).map_while(|events| lab.run.frame_after(events).ok());
    let frame = &frames.find(|it| it.max_commit() == 2).unwrap();
    let mut stories = Stories::new(&lab.run);
    stories.read(&lab.run, frame.events);
    let recent = stories.recent(frame.events);
    assert_eq!(acknowledged(&recent, frame, leader, 2), [leader, follower]);
}

/// The panel holds a story for its reading time, although a busy cluster has begun the next one.
#[test]
fn a_story_is_continued_after_another_has_begun() {
    let (mut lab, leader) = settled(3);
    lab.succeed(leader, put("k", "dune"));
    let start = story_at(&lab.run, lab.run.trace().len()).start;
    let begun = story_at(&lab.run, start.0 + 3);
    assert!(!begun.ahead.is_empty(), "{begun:?}");
    lab.run_for(1_000_000);
    let finished = story_at(&lab.run, lab.run.trace().len());
    lab.succeed(leader, put("k", "emma"));
    let mut stories = Stories::new(&lab.run);
    let events = lab.run.trace().len();
    stories.read(&lab.run, events);
    assert_ne!(stories.at(events).as_ref(), Some(&finished));
    assert_eq!(stories.continued(&begun, events), Some(finished));
}

fn story_events(story: &Story) -> Vec<StoryEvent> {
    story
        .lines
        .iter()
        .map(|line| line.story_event.clone())
        .collect()
}

/// Replies to earlier heartbeats are under way, but the two that count are those of the only followers that hear of the read.
#[test]
fn only_replies_to_later_heartbeats_confirm_a_read() {
    for (system, read) in [
        (SystemKind::Etcd, "etcdctl get k"),
        (SystemKind::Raft, "get k"),
    ] {
        let mut lab = Lab::with_setup(Setup::of_system(system), 7);
        lab.run_for(4_000_000);
        let leader = lab.leader();
        if system == SystemKind::Raft {
            lab.type_line(leader, "set read-mode read-index");
            lab.type_line(leader, "put k dune");
        }
        let followers = Vec::from_iter((1..=5).map(n).filter(|node| *node != leader));
        for deaf in &followers[2..] {
            lab.type_line(leader, &format!("cut {leader} > {deaf}"));
        }
        lab.type_line(leader, read);
        let story = story_at(&lab.run, u64::MAX);
        let mut confirming = [StoryEvent::Confirmed, StoryEvent::Convinced]
            .map(|story_event| doers(&story, &story_event))
            .concat();
        confirming.sort_unstable();
        assert_eq!(confirming, followers[..2], "{story:?}");
        assert!(
            matches!(story_events(&story).last(), Some(StoryEvent::Found(reading)) if reading.newer.is_none()),
            "{story:?}"
        );
    }
}

/// The restart takes the panel, tells the rejection and the retry, and leaves the write that it has interrupted within reach.
#[test]
fn a_recovery_interrupts_a_write() {
    let (mut lab, leader) = settled(5);
    let node = lab.follower();
    lab.crash(node);
    for _ in 0..5 {
        lab.succeed(leader, put("k", "dune"));
    }
    lab.run_for(2_000_000);
    lab.request(leader, put("k", "emma"));
    let write = story_at(&lab.run, u64::MAX);
    lab.type_line(leader, &format!("restart {node}"));
    let restarted = lab.run.trace().len();
    lab.run_for(2_000_000);
    let mut stories = Stories::new(&lab.run);
    stories.read(&lab.run, u64::MAX);
    let (told, others) = stories.around(restarted);
    assert_eq!(others[0], write);
    let recovery = stories.continued(&told.unwrap(), u64::MAX).unwrap();
    assert_eq!(recovery.topic, Topic::Recovery(node));
    for story_event in [
        StoryEvent::Restarted(1),
        StoryEvent::Rejected(6),
        StoryEvent::BackedUp(2),
        StoryEvent::Received(2..=7),
        StoryEvent::CaughtUp,
    ] {
        assert!(
            story_events(&recovery).contains(&story_event),
            "{story_event:?} in {recovery:?}"
        );
    }
}
