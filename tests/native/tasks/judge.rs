//! What the judge says while a run goes on.

use std::rc::Rc;

use glassraft_lessons::task::{Judge, Task};
use glassraft_run::{Replay, ReplayTarget};
use glassraft_world::Action;

use super::{attempt, task, task_with_goal, text_with_goal};

#[test]
fn the_result_does_not_depend_on_how_the_calls_are_cut() {
    for name in [
        "two-miss-a-write",
        "two-crashes",
        "a-lease-that-lasts",
        "redis-loses-a-write",
    ] {
        let played = task(name).check().expect("the solution solves the task");
        let recording = played.run.recording();
        let end = played.run.now();
        let mut at_once = Judge::new(Rc::clone(played.judge.task()));
        let mut in_frames = at_once.clone();
        at_once.observe(&played.run);

        let start = ReplayTarget::Time(0);
        let mut replay =
            Replay::new(Rc::new(recording.clone()), start).expect("the setup is valid");
        for at in (0..end).step_by(16_667).chain([end]) {
            replay.extend_to(at);
            replay.advance(|| false).expect("the run can be repeated");
            in_frames.observe(replay.run());
        }
        assert!(at_once == played.judge, "{name}, seed {}", recording.seed);
        assert!(in_frames == played.judge, "{name}, seed {}", recording.seed);
    }
}

#[test]
fn the_goals_and_actions_of_every_moment_are_known() {
    let lines =
        "kill n4 n5; etcdctl put /shelf/4 emma; partition n1 n2 | n3; etcdctl put /shelf/4 ubik";
    let judge = attempt(&task("two-crashes"), lines).judge;
    let student_actions = judge.student_actions();
    let told = student_actions.iter().map(|student_action| {
        let outcome = student_action.outcome.as_ref();
        (
            &*student_action.text,
            outcome.map(|(is_ok, text)| (*is_ok, &**text)),
        )
    });
    let expected = [
        ("crash n4", None),
        ("crash n5", None),
        ("write emma at n1", Some((true, "OK"))),
        ("partition n1 n2 | n3", None),
        ("write ubik at n1", Some((false, "no response"))),
    ];
    assert_eq!(told.collect::<Vec<_>>(), expected);

    let cut = student_actions[3].moment;
    let before = judge.goals_at(cut.events - 1, cut.at);
    let seen: Vec<_> = before
        .iter()
        .map(|goal| (goal.holds, goal.seen.to_string()))
        .collect();
    let wanted = [
        (true, "n4 and n5 have crashed"),
        (false, "n1, n2 and n3 can reach each other"),
        (false, "the last write of emma succeeded"),
    ];
    assert_eq!(seen, wanted.map(|(holds, text)| (holds, text.to_owned())));

    let solved = judge.solved().expect("the lines solve the task");
    let after = judge.goals_at(solved.moment.events, solved.moment.at);
    assert_eq!(solved.actions, 5);
    assert_eq!(
        after[0].since.map(|moment| moment.at),
        Some(judge.task().start.at)
    );
    assert_eq!(
        (after[1].since, after[2].since),
        (Some(cut), Some(solved.moment))
    );
    assert!(judge.goals_at(0, 0).iter().all(|goal| !goal.holds));
}

#[test]
fn one_command_on_many_links_is_one_deed() {
    let lines = "cut n3; heal n3 n4; cut n2,n4 > n1; link all loss 1%";
    let judge = attempt(&task("three-leaders"), lines).judge;
    let texts: Vec<&str> = judge
        .student_actions()
        .iter()
        .map(|student_action| &*student_action.text)
        .collect();
    let expected = [
        "cut n3 – n1 n2 n4 n5",
        "heal n3 – n4",
        "cut n2 n4 → n1",
        "10 links: loss 1%",
    ];
    assert_eq!(texts, expected);
}

#[test]
fn the_session_of_a_client_is_no_deed() {
    let judge = attempt(
        &task("redis-loses-a-write"),
        "n1$ SET a b; n1$ GET a; n2$ SET a c",
    )
    .judge;
    let told = judge.student_actions().iter().map(|student_action| {
        let heard = student_action.outcome.as_ref().map_or("", |(_, text)| text);
        format!("{}: {heard}", student_action.text)
    });
    let expected = [
        "write b at n1: OK",
        "read a at n1: b",
        "write c at n2: refused",
    ];
    assert_eq!(told.collect::<Vec<_>>(), expected);
}

#[test]
fn a_span_ends_without_an_event() {
    let judge = attempt(&task_with_goal("running = 0 for 3s"), "kill all").judge;
    let solved = judge.solved().expect("time passes");
    assert_eq!(solved.moment.at, judge.task().start.at + 3_000_000);
    let earlier = judge.goals_at(solved.moment.events, solved.moment.at - 1);
    assert_eq!(
        earlier[0].seen.to_string(),
        "no node is running, but not yet for 3 s"
    );
}

#[test]
fn conditions_follow_the_order_of_events() {
    for (goal, lines, is_solved) in [
        (
            "n2 is down then n3 is down",
            "kill n2; restart n2; kill n3",
            true,
        ),
        (
            "n2 is down then n3 is down",
            "kill n3; restart n3; kill n2",
            false,
        ),
        ("n2 is down then crashes = 1", "kill n2", false),
        (
            "ever n2 is down\nn3 is down",
            "kill n2; restart n2; kill n3",
            true,
        ),
        (
            "never n2 is down\nn3 is down",
            "kill n2; restart n2; kill n3",
            false,
        ),
        (
            "n2 is down then leader or n3 is down for 1s",
            "kill n3",
            true,
        ),
        ("n2 is down or n3 is down", "kill n1", false),
        ("always {old} is up\nn3 is down", "kill n3", true),
        (
            "n2 is down for 2s",
            "kill n2; run 1s; restart n2; kill n2; run 1s; restart n2",
            false,
        ),
    ] {
        let judge = attempt(&task_with_goal(goal), lines).judge;
        assert_eq!(judge.solved().is_some(), is_solved, "{goal}: {lines}");
    }
}

#[test]
fn a_task_can_allow_to_break_a_rule() {
    let lines = "etcdctl put k old; until quiet; set {far} break read-locally; kill {far}; restart {far}; \
                 run 1s; cut {far}; {old}$ etcdctl put k new; {far}$ etcdctl get k";
    let strict = text_with_goal("a promise is broken");
    let lenient = strict.replace("seed: 7", "seed: 7\nallow: break");
    let solves = [strict, lenient].map(|text| {
        let read = Task::parse(&text).expect("the task is valid");
        attempt(&read, lines).judge.solved().is_some()
    });
    assert_eq!(solves, [false, true]);
}

#[test]
fn a_goal_about_properties_is_not_met_once_a_check_has_reached_its_limit() {
    for goal in [
        "no promise is broken and n1 is down",
        "never a promise is broken\nn1 is down",
    ] {
        let careful = task_with_goal(goal);
        assert!(attempt(&careful, "kill n1").judge.solved().is_some());
        let played = attempt(
            &careful,
            &("etcdctl lease grant 9000; ".repeat(501) + "kill n1"),
        );
        assert!(played.judge.solved().is_none());
        assert!(
            played
                .judge
                .missing()
                .contains("Lease Lifetime is undecided")
        );
        let mut at_once = Judge::new(Rc::clone(played.judge.task()));
        at_once.observe(&played.run);
        assert!(at_once == played.judge);
    }
}

#[test]
fn the_judge_gives_up_beyond_its_limits() {
    let (mut run, prepared) = task("two-crashes").prepare().expect("the task is valid");
    let mut late = Judge::new(Rc::new(prepared));
    let mut busy = late.clone();
    for _ in 0..=1_000 {
        assert!(!busy.has_given_up(), "seed 7");
        run.act(Action::Heal).expect("healing is always possible");
        busy.observe(&run);
    }
    assert!(busy.has_given_up(), "seed 7");

    while run.trace().dropped() == 0 {
        run.advance(run.now() + 10_000_000);
    }
    late.observe(&run);
    assert!(
        late.has_given_up() && late.student_actions().is_empty(),
        "seed 7"
    );
}
