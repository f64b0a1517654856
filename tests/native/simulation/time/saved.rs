//! Saving and loading of branches.

use glassraft_run::{
    BranchError, BranchId, Branches, Replay, ReplayTarget, RunPosition, SavedBranches, TraceLimits,
};
use glassraft_share::{Position, Session, session};
use glassraft_world::{Action, EventId};

use glassraft_tests::{Lab, n, trace_hash};

use super::{Dice, random_run};

/// A run with several branches, one of them renamed.
fn forked(seed: u64) -> Branches {
    let run = random_run(seed, 4_000, TraceLimits::default());
    let mut branches = Branches::new(run, "main").expect("the name is valid");
    let mut dice = Dice::new(seed);
    for _ in 0..3 {
        let id = EventId(500 + dice.roll(2_000));
        let heal = Some(Action::Heal);
        branches
            .fork(ReplayTarget::Event(id), heal)
            .expect("there is enough space");
        while !branches.advance(|| true).expect("the replay succeeds").done {}
        let until = branches.run().now() + dice.roll(3_000_000);
        branches.run_mut().advance(until);
    }
    branches
        .rename(BranchId(2), "what if")
        .expect("the name is valid");
    branches
}

fn finish_replay(mut replay: Replay) -> glassraft_run::Run {
    while !replay
        .advance(|| true)
        .expect("the recording is valid")
        .done
    {}
    replay.into_run().expect("it exists")
}

fn switch(branches: &mut Branches, id: BranchId) {
    branches.switch(id).expect("it exists");
    while !branches.advance(|| true).expect("the replay succeeds").done {}
}

#[test]
fn saved_branches_can_be_loaded() {
    for seed in 0..4 {
        let mut branches = forked(seed);
        let written = Session {
            shown: Some(Position { events: 77, at: 99 }),
            typed: vec!["kill leader".to_owned()],
            branches: branches.save(),
            ..Session::of(branches.run().recording().clone(), "a lecture".to_owned())
        };
        let mut text = String::new();
        session::write(&mut text, &written).expect("writing to a string cannot fail");
        let read = session::read(&text).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        assert_eq!(read, written, "seed {seed}");

        let run = finish_replay(read.branches.replay().expect("the branches are valid"));
        let mut loaded = Branches::from_saved(&read.branches, run).expect("the branches are valid");
        assert_eq!(loaded.active(), branches.active(), "seed {seed}");
        assert!(loaded.list().eq(branches.list()), "seed {seed}");
        let ids: Vec<BranchId> = branches.list().map(|branch| branch.id).collect();
        for id in ids {
            switch(&mut branches, id);
            switch(&mut loaded, id);
            assert_eq!(
                trace_hash(loaded.run()),
                trace_hash(branches.run()),
                "seed {seed}: {id:?}"
            );
        }
        assert!(loaded.save().branches == branches.save().branches);
    }
}

/// A link can be newer than the saved session. The missing actions are added to the branch.
#[test]
fn a_saved_branch_can_be_extended_by_a_newer_recording() {
    let mut branches = forked(5);
    let mut saved = branches.save();
    let now = branches.run().now();
    branches.run_mut().advance(now + 700_000);
    let action = Action::Heal;
    branches
        .run_mut()
        .act(action)
        .expect("the action is possible");
    let newer = branches.run().recording().clone();
    assert!(saved.extend_active(&newer));
    let run = finish_replay(saved.replay().expect("the branches are valid"));
    assert_eq!(trace_hash(&run), trace_hash(branches.run()));
    assert!(
        saved.extend_active(&newer),
        "the branch has all actions already"
    );
    assert!(saved.contains(&newer));

    let mut other = newer.clone();
    other.seed += 1;
    assert!(
        !saved.extend_active(&other),
        "the recording has a different seed"
    );
    assert!(!saved.contains(&other));
    let mut older = newer;
    older.actions.pop();
    assert!(
        !saved.extend_active(&older),
        "the recording has fewer actions"
    );
    assert!(saved.contains(&older));
}

#[test]
fn inconsistent_branches_are_refused() {
    let branches = forked(6);
    let good = branches.save();
    let refused = |change: fn(&mut SavedBranches)| {
        let mut saved = good.clone();
        change(&mut saved);
        saved.check().expect_err("the branches are invalid")
    };
    good.check().expect("the branches are valid");
    let unsound = |error| matches!(error, BranchError::Inconsistent(_));
    assert!(unsound(refused(|saved| saved.branches.swap(0, 1))));
    assert!(unsound(refused(|saved| {
        saved.branches[1].branch.parent = Some(BranchId(4));
    })));
    assert!(unsound(refused(|saved| {
        saved.branches[0].branch.head = RunPosition::default();
    })));
    assert_eq!(
        refused(|saved| saved.active = BranchId(9)),
        BranchError::Unknown(BranchId(9))
    );
    assert_eq!(
        refused(|saved| saved.branches.clear()),
        BranchError::Unknown(good.active)
    );
    assert_eq!(
        refused(|saved| saved.branches[1].branch.name = " main ".to_owned()),
        BranchError::BadName
    );
    assert_eq!(
        refused(|saved| saved.branches[1].branch.name = "main".to_owned()),
        BranchError::NameTaken
    );
    assert_eq!(
        refused(|saved| {
            let last = saved.branches[3].clone();
            saved.branches.extend((5..=20).map(|number| {
                let mut more = last.clone();
                more.branch.id = BranchId(number);
                more.branch.name = format!("branch {number}");
                more
            }));
        }),
        BranchError::TooMany
    );

    // The loaded run must belong to the active branch.
    let run = finish_replay(good.replay().expect("the branches are valid"));
    let mut other = good.clone();
    other.active = BranchId(1);
    assert!(Branches::from_saved(&other, run).is_err());
    // The run never reaches the position at which this branch claims to be.
    let mut unreachable = good;
    let head = &mut unreachable.branches[3].branch.head;
    head.step += 1;
    let mut replay = unreachable.replay().expect("the position is plausible");
    let result = std::iter::repeat_with(|| replay.advance(|| true))
        .find(|result| result.as_ref().is_ok_and(|progress| progress.done) || result.is_err());
    assert!(
        result.is_some_and(|result| result.is_err()),
        "the position is unreachable"
    );
}

#[test]
fn invalid_session_files_are_refused_with_the_position_of_the_error() {
    let branches = forked(7);
    let written = Session {
        branches: branches.save(),
        ..Session::of(branches.run().recording().clone(), "a lecture".to_owned())
    };
    let mut text = String::new();
    session::write(&mut text, &written).expect("writing to a string cannot fail");
    for (from, to, message) in [
        ("\"active\": 4", "\"active\": 9", "branch 4"),
        ("\"active\": 4", "\"active\": 3", "branch 4"),
        ("\"number\": 2", "\"number\": 1", "not in numerical order"),
        (
            "\"what if\"",
            "\"main\"",
            "another branch already has this name",
        ),
        ("\"what if\"", "\"\"", "1 to 40 characters"),
        ("\"parent\": 1", "\"parent\": 8", "unknown parent"),
        (
            "\"head\": [",
            "\"head\": [\"even\", ",
            "branches[0].head[0]: invalid type",
        ),
        ("\"typed\": []", "\"typed\": [1]", "typed[0]: invalid type"),
    ] {
        assert!(text.contains(from), "{from}");
        let wrong = text.replacen(from, to, 1);
        let error = session::read(&wrong).expect_err(to).to_string();
        assert!(error.contains(message), "{to}: {error}");
    }
    let seed = format!("\"seed\": \"{}\"", branches.run().recording().seed);
    let seed = if text.contains(&seed) {
        seed
    } else {
        seed.replace('"', "").replace("seed", "\"seed\"")
    };
    let other_seed = text.replacen(&seed, "\"seed\": 123", 1);
    let error = session::read(&other_seed).expect_err("the seed differs");
    assert!(
        error.to_string().contains("setup or seed differs"),
        "{error}"
    );
}

#[test]
fn a_too_long_session_is_refused_before_it_is_written() {
    let saved = |lab: &Lab| Session::of(lab.run.recording().clone(), "long".to_owned());
    let mut lab = Lab::new(3, 5);
    for number in 1..=3 {
        lab.crash(n(number));
    }
    session::check(&saved(&lab)).expect("a short run is valid");
    // A file can describe at most one day.
    lab.run.advance(86_400_000_001);
    lab.act(Action::Heal);
    let error = session::check(&saved(&lab))
        .expect_err("more than a day")
        .to_string();
    assert!(error.contains("at_us must be at most one day"), "{error}");
}

#[test]
fn too_large_ids_and_positions_are_refused() {
    let branches = forked(7);
    let change = |change: &dyn Fn(&mut SavedBranches)| {
        let mut saved = branches.save();
        change(&mut saved);
        saved
            .check()
            .expect_err("the value is too large")
            .to_string()
    };
    let last = branches.save().branches.len() - 1;
    let number = change(&|saved| saved.branches[last].branch.id = BranchId(u32::MAX));
    assert!(number.contains("branch number is too large"), "{number}");
    let late = change(&|saved| saved.branches[last].branch.head.at = u64::MAX);
    assert!(late.contains("too long"), "{late}");
    let steps = change(&|saved| saved.branches[last].branch.head.step = u64::MAX);
    assert!(steps.contains("too long"), "{steps}");
}
