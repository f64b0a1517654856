//! The file of a task, and links to it.

use glassraft_base::Behaviour;
use glassraft_lessons::lesson::LessonError;
use glassraft_lessons::task::{Task, TaskSource, is_task};
use glassraft_world::SystemKind;

use super::{attempt, source, task, text_with_goal};

fn check(text: &str) -> Result<(), LessonError> {
    Task::parse(text)?.check().map(drop)
}

#[test]
fn an_error_names_its_line() {
    let valid = text_with_goal("leader changes");
    assert_eq!(check(&valid), Ok(()));
    for (old, new, line, complaint) in [
        ("title: A test", "", 1, "a task"),
        ("title: A test", "title:", 1, "the title is missing"),
        ("nodes: 3", "nodes: 99", 3, "a number from 1 to 15"),
        ("nodes: 3", "minutes: 3", 3, "not a task setting"),
        ("nodes: 3", "system: etcd, Redis", 3, "one system"),
        (
            "nodes: 3",
            "forbid: kill crash",
            3,
            "`crash' is not a kind of action",
        ),
        ("Do it.", "<b>Do</b> it.", 7, "a task cannot contain HTML"),
        ("Do it.", "Do {it}.", 7, "{it} is not defined"),
        ("until leader and quiet", "untill leader", 10, "not found"),
        ("Decisive goal", "Goal", 1, "one decisive goal"),
        (": It is *done*", "", 15, "needs a label"),
        ("leader changes", "# nothing", 15, "needs a condition"),
        (
            "leader changes",
            "leader chances",
            18,
            "`chances' is not a node",
        ),
        ("leader changes", "leader", 15, "doing nothing solves"),
        ("## Why it worked", "## Why", 21, "the headings of a task"),
        (
            "It had to.",
            "{winner} had to.",
            23,
            "{winner} is not defined",
        ),
        (
            "kill leader",
            "kill {far}",
            25,
            "missing: It is done (n1 is the leader)",
        ),
        ("kill leader", "", 25, "the solution is missing"),
        ("kill leader", "kill n9", 28, "there is no node n9"),
    ] {
        let faulty = valid.replace(old, new);
        assert!(is_task(&faulty), "{new}");
        let error = check(&faulty).expect_err(new);
        assert!(error.reason.contains(complaint), "{new}: {error}");
        assert_eq!(error.line, line, "{new}: {error}");
    }
}

#[test]
fn the_example_of_the_format_is_a_task() {
    let page = include_str!("../../../docs/tasks/README.md");
    let lines = page.lines().skip_while(|line| !line.starts_with("    "));
    let example =
        lines.map_while(|line| line.strip_prefix("    ").or(line.is_empty().then_some("")));
    assert_eq!(check(&example.collect::<Vec<_>>().join("\n")), Ok(()));
}

#[test]
fn a_file_from_windows_is_the_same_task() {
    let text = text_with_goal("leader changes");
    let saved = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert!(is_task(&saved));
    let [one, other] = [text, saved].map(|file| {
        let prepared = Task::parse(&file).and_then(|read| read.prepare());
        prepared.expect("the task is valid").1
    });
    assert_eq!(one, other);
    assert_eq!(one.goals[0].to_string(), "It is done");
}

#[test]
fn a_heading_can_have_no_break_spaces() {
    let text = text_with_goal("leader changes");
    for space in ["\u{a0}", "\u{202f}", "\u{3000}"] {
        let lines = text
            .lines()
            .map(|line| line.replace(' ', if line.starts_with('#') { space } else { " " }));
        let typed = Vec::from_iter(lines).join("\n");
        assert!(is_task(&typed));
        assert_eq!(check(&typed), Ok(()), "{space:?}");
    }
}

#[test]
fn the_system_can_follow_the_other_settings() {
    let text = text_with_goal("no leader").replace("nodes: 3", "nodes: 4\nsystem: Consul");
    let read = Task::parse(&text).expect("the task is valid");
    let (run, _) = read.prepare().expect("the task is valid");
    assert_eq!((read.system(), run.setup().nodes), (SystemKind::Consul, 4));
}

#[test]
fn a_link_has_the_task_without_its_solution_and_maybe_a_run() {
    let text = text_with_goal("quiet");
    let (public, _) = text.split_once("## Solution").expect("it has a solution");
    for (written, known) in [
        (source("two-crashes"), source("two-crashes")),
        (
            TaskSource::Text(text.clone()),
            TaskSource::Text(public.to_owned()),
        ),
    ] {
        let fragment = written.to_fragment().expect("the task is short");
        assert_eq!(
            TaskSource::from_fragment(&fragment),
            Some(Ok((known.clone(), None)))
        );
        let run = "nodes=3&seed=7&at=5.9";
        let both = TaskSource::with_run(&fragment, run);
        assert_eq!(
            TaskSource::from_fragment(&both),
            Some(Ok((known, Some(run))))
        );
    }
    assert_eq!(TaskSource::from_fragment("scene=an-election"), None);
    for damaged in ["task=", "task=nothing", "task=1.AAAA"] {
        assert!(
            matches!(TaskSource::from_fragment(damaged), Some(Err(_))),
            "{damaged}"
        );
    }
}

#[test]
fn a_run_has_to_begin_as_the_task_does() {
    let known = task("two-crashes");
    let played = attempt(&known, "kill n4");
    let recording = played.run.recording();
    assert_eq!(
        known.prepare_for(recording).as_ref(),
        Ok(&**played.judge.task())
    );

    let mut changed = [(); 5].map(|()| recording.clone());
    changed[0].seed += 1;
    changed[1].setup.nodes = 3;
    changed[2].actions.remove(0);
    changed[3].actions[1].step -= 1;
    changed[4].setup.options.pre_vote = true;
    for (index, other) in changed.iter().enumerate() {
        assert!(known.prepare_for(other).is_err(), "change {index}");
    }
}

#[test]
fn a_run_of_an_earlier_behaviour_keeps_its_task() {
    let known = Task::parse(&text_with_goal("no leader")).expect("the task is valid");
    let mut recording = attempt(&known, "run 1s; kill leader")
        .run
        .recording()
        .clone();
    recording.setup.behaviour = Behaviour::FIRST_EXACT;
    assert!(known.prepare_for(&recording).is_ok());
}
