//! Branches: forks of a run, and switching between them.

use glassraft_base::RequestId;
use glassraft_run::{
    BranchError, BranchId, Branches, ComparisonProgress, MAX_BRANCHES, ReplayTarget, Run,
    TraceHash, TraceLimits, compare_nodes,
};
use glassraft_sample::sample;
use glassraft_tests::{n, put, trace_hash};
use glassraft_world::{Action, ActionError, EventId, EventKind};

use super::{Dice, disturb, lively_run, random_run, replay};

/// A run has the same hash after a replay, a jump, single steps and branch switches. With `--full`, these are the
/// 200 runs of `tests/golden/hashes.rs`.
#[test]
fn every_way_through_a_run_gives_the_same_hash() {
    sample(6, 0..200).into_iter().for_each(check_all_ways);
}

fn check_all_ways(seed: u64) {
    let mut run = lively_run(seed, 5_000, TraceLimits::default());
    // Complete the current instant, so that a time identifies the end of the run.
    run.advance(run.now());
    let expected = trace_hash(&run);
    let head = ReplayTarget::End {
        step: run.steps(),
        at: run.now(),
    };
    let again = replay(run.recording(), head).expect("the recording is valid");
    assert_eq!(trace_hash(&again), expected, "seed {seed}: replayed");
    let mut advanced = Run::replay(run.recording()).expect("the recording is valid");
    advanced.advance(run.now());
    assert_eq!(
        trace_hash(&advanced),
        expected,
        "seed {seed}: advanced at once"
    );
    let mut stepped = Run::replay(run.recording()).expect("the recording is valid");
    while stepped.step_until(run.now()).is_some() {}
    assert_eq!(trace_hash(&stepped), expected, "seed {seed}: stepped");

    let mut branches = Branches::new(run, "main").expect("the name is valid");
    let mut dice = Dice::new(seed);
    // Only a few runs stay in memory. The second fork evicts the first.
    for _ in 0..2 {
        let id = EventId(dice.roll(branches.run().trace().len()));
        branches
            .fork(ReplayTarget::Event(id), None)
            .expect("there is enough space");
        finish_switch(&mut branches);
        branches.switch(BranchId(1)).expect("it exists");
        finish_switch(&mut branches);
        let here = trace_hash(branches.run());
        assert_eq!(
            here, expected,
            "seed {seed}: after a switch to a run in memory"
        );
    }
    branches.switch(BranchId(2)).expect("it exists");
    finish_switch(&mut branches);
    branches.switch(BranchId(1)).expect("it exists");
    finish_switch(&mut branches);
    let here = trace_hash(branches.run());
    assert_eq!(
        here, expected,
        "seed {seed}: after a switch that replays the run"
    );
}

fn finish_switch(branches: &mut Branches) {
    while !branches.advance(|| true).expect("the replay succeeds").done {}
    assert!(!branches.is_busy());
}

/// The parent does not change. The fork has the same events up to the selected step.
#[test]
fn an_action_in_the_past_forks_the_run() {
    for seed in 0..5 {
        let run = random_run(seed, 8_000, TraceLimits::default());
        let parent_hash = trace_hash(&run);
        let parent_recording = run.recording().clone();
        let mut branches = Branches::new(run, "main").expect("the name is valid");
        let id = EventId(2_000 + Dice::new(seed).roll(4_000));
        let frame_at_event = branches
            .run()
            .frame_after(id.0 + 1)
            .expect("the event is kept");
        let up = frame_at_event
            .nodes
            .iter()
            .find(|node| node.role().is_some());
        let node = up
            .unwrap_or_else(|| panic!("seed {seed}: no node is running"))
            .node;
        let action = Action::Crash { node };
        branches
            .fork(ReplayTarget::Event(id), Some(action))
            .expect("there is enough space");
        assert_eq!(
            branches.active(),
            BranchId(1),
            "the fork is not complete yet"
        );
        finish_switch(&mut branches);
        assert_eq!(branches.active(), BranchId(2));
        let fork = branches.get(BranchId(2)).expect("it is active");
        assert_eq!((fork.parent, &*fork.name), (Some(BranchId(1)), "branch 2"));
        assert!(fork.fork_point.events > id.0);
        assert_eq!(
            fork.fork_point.at, frame_at_event.at,
            "the fork has the time of the event"
        );
        branches.run_mut().advance(fork.fork_point.at + 5_000_000);

        let parent = branches.recording(BranchId(1)).expect("the branch exists");
        assert_eq!(parent, parent_recording, "seed {seed}");
        let mut comparison = branches
            .compare(BranchId(1), BranchId(2))
            .expect("both exist");
        let difference = loop {
            match comparison
                .advance(|| true)
                .expect("both recordings are valid")
            {
                ComparisonProgress::Comparing { .. } => {}
                ComparisonProgress::Same { events } => {
                    panic!("seed {seed}: no difference in {events} events")
                }
                ComparisonProgress::Differs(difference) => break difference,
            }
        };
        assert_eq!(difference.event.0, fork.fork_point.events, "seed {seed}");
        let [old, new] = &difference.sides;
        assert!(matches!(&new.event.kind, EventKind::Acted { .. }));
        assert!(
            new.frame
                == branches
                    .run()
                    .frame_after(difference.event.0 + 1)
                    .expect("the event is kept")
        );
        branches.switch(BranchId(1)).expect("it exists");
        finish_switch(&mut branches);
        assert!(
            old.frame
                == branches
                    .run()
                    .frame_after(difference.event.0 + 1)
                    .expect("the event is kept")
        );
        assert_eq!(trace_hash(branches.run()), parent_hash, "seed {seed}");
    }
}

#[test]
fn branches_have_unique_names_limits_and_an_order() {
    let run = random_run(4, 3_000, TraceLimits::default());
    let mut branches = Branches::new(run, "main").expect("the name is valid");
    let target = ReplayTarget::Event(EventId(1_000));
    let no_node = Action::Crash { node: n(9) };
    branches
        .fork(target, Some(no_node))
        .expect("there is enough space");
    let error = loop {
        match branches.advance(|| true) {
            Ok(progress) => assert!(!progress.done, "the action is impossible"),
            Err(error) => break error,
        }
    };
    assert_eq!(error, BranchError::Action(ActionError::NoSuchNode(n(9))));
    assert_eq!((branches.list().count(), branches.is_busy()), (1, false));

    branches.fork(target, None).expect("there is enough space");
    branches.cancel();
    assert!(branches.advance(|| false).expect("nothing to do").done);
    assert_eq!(branches.active(), BranchId(1));

    branches.fork(target, None).expect("there is enough space");
    finish_switch(&mut branches);
    disturb(branches.run_mut(), &mut Dice::new(99), 3_000);
    let second = branches.run().recording().clone();
    branches
        .fork(ReplayTarget::Event(EventId(2_000)), None)
        .expect("there is enough space");
    finish_switch(&mut branches);
    disturb(branches.run_mut(), &mut Dice::new(77), 3_000);
    let third = branches.run().recording().clone();
    let third_hash = trace_hash(branches.run());
    assert_eq!(branches.recording(BranchId(2)), Some(second));
    let at_2 = branches
        .get(BranchId(2))
        .expect("the branch exists")
        .fork_point;
    let at_3 = branches
        .get(BranchId(3))
        .expect("the branch exists")
        .fork_point;
    assert!(at_2 < at_3);

    assert_eq!(branches.rename(BranchId(3), ""), Err(BranchError::BadName));
    assert_eq!(
        branches.rename(BranchId(3), "a\nb"),
        Err(BranchError::BadName)
    );
    assert_eq!(
        branches.rename(BranchId(3), &"x".repeat(41)),
        Err(BranchError::BadName)
    );
    assert_eq!(
        branches.rename(BranchId(3), "main"),
        Err(BranchError::NameTaken)
    );
    branches
        .rename(BranchId(3), "branch 4")
        .expect("the name is valid");
    assert_eq!(branches.delete(BranchId(3)), Err(BranchError::Active));
    assert_eq!(
        branches.delete(BranchId(7)),
        Err(BranchError::Unknown(BranchId(7)))
    );
    branches
        .delete(BranchId(2))
        .expect("the branch is not active");
    let third_now = branches.get(BranchId(3)).expect("the branch exists");
    assert_eq!(
        (third_now.parent, third_now.fork_point),
        (Some(BranchId(1)), at_2)
    );

    branches.switch(BranchId(1)).expect("it exists");
    finish_switch(&mut branches);
    while branches.list().count() < MAX_BRANCHES {
        branches
            .fork(ReplayTarget::Time(0), None)
            .expect("there is enough space");
        finish_switch(&mut branches);
    }
    assert_eq!(branches.fork(target, None), Err(BranchError::TooMany));
    let mut names: Vec<String> = branches.list().map(|branch| branch.name).collect();
    names.sort();
    names.dedup();
    assert_eq!(names.len(), MAX_BRANCHES, "{names:?}");
    assert_eq!(branches.recording(BranchId(3)), Some(third));
    branches.switch(BranchId(3)).expect("it exists");
    finish_switch(&mut branches);
    assert_eq!(trace_hash(branches.run()), third_hash);
    let same = branches
        .compare(BranchId(3), BranchId(3))
        .expect("it exists");
    let events = branches.run().trace().len();
    let mut same = same;
    assert_eq!(
        same.advance(|| false),
        Ok(ComparisonProgress::Same { events })
    );
}

#[test]
fn a_fork_at_a_time_has_that_time_and_the_earlier_actions() {
    let run = random_run(6, 4_000, TraceLimits::default());
    let at = run.now() / 2 + 1;
    let events = run.event_count_at(at).expect("the event is kept");
    let actions = run.recording().actions.iter();
    let until = actions.filter(|recorded| recorded.at <= at).count();
    let mut branches = Branches::new(run, "main").expect("the name is valid");
    branches
        .fork(ReplayTarget::Time(at), None)
        .expect("there is enough space");
    finish_switch(&mut branches);
    let fork = branches.run_mut();
    assert_eq!((fork.now(), fork.trace().len()), (at, events));
    assert_eq!(fork.recording().actions.len(), until);
    let request = put("a", "b");
    let timeout_us = 1_000_000;
    let node = n(1);
    let request_action = Action::Request {
        node,
        request,
        timeout_us,
    };
    let id = fork.act(request_action).expect("n1 is a node");
    assert!(id > Some(RequestId(0)));
    let recorded = fork
        .recording()
        .actions
        .last()
        .expect("the recording is valid");
    assert_eq!(recorded.at, at);
}

#[test]
fn a_deleted_branch_can_be_restored_with_its_children() {
    let run = random_run(4, 3_000, TraceLimits::default());
    let mut branches = Branches::new(run, "main").expect("the name is valid");
    for id in [1_000, 2_000] {
        branches
            .fork(ReplayTarget::Event(EventId(id)), None)
            .expect("there is enough space");
        finish_switch(&mut branches);
        disturb(branches.run_mut(), &mut Dice::new(id), 3_000);
    }
    let before: Vec<_> = branches.list().collect();
    let recording = branches.recording(BranchId(2));
    let expected = replayed_hash(&branches, BranchId(2));
    assert_eq!(
        replayed_hash(&branches, BranchId(3)),
        trace_hash(branches.run())
    );

    let deleted = branches
        .delete(BranchId(2))
        .expect("the branch is not active");
    assert_eq!(deleted.branch().name, "branch 2");
    assert_eq!(branches.list().count(), 2);
    branches.restore(deleted).expect("there is enough space");
    assert_eq!(branches.list().collect::<Vec<_>>(), before);
    assert_eq!(branches.recording(BranchId(2)), recording);
    assert_eq!(replayed_hash(&branches, BranchId(2)), expected);

    let second = branches
        .delete(BranchId(2))
        .expect("the branch is not active");
    branches
        .rename(BranchId(3), "branch 2")
        .expect("the name is free");
    assert_eq!(branches.restore(second), Err(BranchError::NameTaken));
    branches.switch(BranchId(1)).expect("it exists");
    finish_switch(&mut branches);
    let third = branches
        .delete(BranchId(3))
        .expect("the branch is not active");
    while branches.list().count() < MAX_BRANCHES {
        branches
            .fork(ReplayTarget::Time(0), None)
            .expect("there is enough space");
        finish_switch(&mut branches);
    }
    assert_eq!(branches.restore(third), Err(BranchError::TooMany));
    assert!(matches!(
        branches.replay(BranchId(3)),
        Err(BranchError::Unknown(BranchId(3)))
    ));
}

/// The hash of a branch, computed by a replay.
fn replayed_hash(branches: &Branches, id: BranchId) -> TraceHash {
    let mut replay = branches.replay(id).expect("it exists").with_hash();
    while !replay
        .advance(|| true)
        .expect("the recording is valid")
        .done
    {}
    replay.hash().expect("the hash was requested")
}

#[test]
fn a_comparison_ends_with_the_last_frame_of_each_branch() {
    let run = random_run(9, 3_000, TraceLimits::default());
    let first = run.frame().clone();
    let mut branches = Branches::new(run, "main").expect("the name is valid");
    branches
        .fork(ReplayTarget::Event(EventId(1_500)), None)
        .expect("there is enough space");
    finish_switch(&mut branches);
    disturb(branches.run_mut(), &mut Dice::new(1), 4_000);
    let mut comparison = branches
        .compare(BranchId(1), BranchId(2))
        .expect("both exist");
    while !matches!(
        comparison
            .advance(|| true)
            .expect("both recordings are valid"),
        ComparisonProgress::Differs(_)
    ) {}
    while !comparison
        .finish(|| true)
        .expect("both recordings are valid")
    {}
    let ends = comparison.runs().map(|branch| branch.frame().clone());
    assert!(ends[0] == first);
    assert!(ends[1] == *branches.run().frame());

    // The comparison of the nodes agrees with both frames.
    let [one, other] = &ends;
    for (node, contrast) in one.nodes.iter().zip(compare_nodes(one, other)) {
        assert_eq!(contrast.node, node.node);
        let part = |name: &str| {
            let part = contrast.fields.iter().find(|(known, _)| *known == name);
            part.unwrap_or_else(|| panic!("no {name}")).1.clone()
        };
        let frame_at_event = other.node(node.node).expect("the node exists");
        assert_eq!(
            part("term"),
            [node.term, frame_at_event.term].map(|term| term.to_string())
        );
        assert_eq!(part("state")[0] == "down", node.role().is_none());
        assert_eq!(part("applied")[1] == "-", frame_at_event.role().is_none());
    }
    let same = compare_nodes(one, one);
    let mut parts = same.iter().flat_map(|node| &node.fields);
    assert!(parts.all(|(_, [left, right])| left == right));
}
