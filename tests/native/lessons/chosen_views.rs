//! How lessons and tasks choose their view.

use glassraft_lessons::lesson::{Lesson, LessonPlayer, ViewKind};
use glassraft_lessons::task::Task;
use glassraft_world::SystemKind;

const STEPS: &str = "
## One
```console
until leader
expect leader
```
## Two
```console
picture sequence
again
until leader
expect leader
```
Who leads?

- [x] One node
- [ ] No node

```console
picture cluster
```
## Three
```console
expect leader
```
";

fn lesson_text(settings: &str, steps: &str) -> String {
    format!("---\ntitle: Views\n{settings}\n---\n{steps}")
}

fn task(settings: &str, preparation: &str) -> String {
    let goal =
        "## Decisive goal: A leader\n```console\nleader\n```\n## Why it worked\nIt was elected.\n";
    lesson_text(settings, &format!("{preparation}\n{goal}"))
}

/// A choice holds from its step or answer on, and is neither played nor shown as a command.
#[test]
fn a_lesson_chooses_its_view_for_each_pause() {
    for (settings, first) in [("picture: logs", Some(ViewKind::Logs)), ("seed: 1", None)] {
        let lesson = Lesson::parse(&lesson_text(settings, STEPS)).expect("it is valid");
        let later = [ViewKind::Sequence, ViewKind::Cluster, ViewKind::Cluster].map(Some);
        let expected: Vec<_> = [first].into_iter().chain(later).collect();
        assert_eq!(
            (lesson.picture(), lesson.pictures()),
            (first, expected.clone())
        );

        let again = Lesson::parse(&lesson_text(settings, STEPS)).expect("it is valid");
        let mut player = LessonPlayer::new(again).expect("the setup is valid");
        assert_eq!(player.advance(|| false), Ok(true));
        let (_, played) = player.into_runs();
        let pauses = played.pauses();
        let at_pauses: Vec<_> = pauses
            .iter()
            .map(|pause| lesson.picture_at(pause))
            .collect();
        assert_eq!(at_pauses, expected);
        assert_eq!(pauses[1].position, pauses[2].position);
        assert!(played.steps[1].part.entries.is_empty());
    }
}

#[test]
fn a_view_has_to_exist_and_to_suit_the_system() {
    let step = |line: &str| format!("## One\n```console\n{line}\nexpect leader\n```\n");
    let cases = [
        (
            "picture: table",
            "",
            3,
            "choose cluster, logs, sequence or roles",
        ),
        (
            "picture: logs\nsystem: etcd, Redis",
            "",
            3,
            "cannot show Redis",
        ),
        (
            "system: ZooKeeper",
            "picture logs",
            7,
            "cannot show ZooKeeper",
        ),
        ("system: Consul", "picture", 7, "is not a view"),
    ];
    for (settings, line, number, reason) in cases {
        let error = Lesson::parse(&lesson_text(settings, &step(line))).expect_err(reason);
        assert!(
            error.line == number && error.reason.contains(reason),
            "{error:?}"
        );
    }
    let for_consul = format!("{}### Consul\n```console\npicture logs\n```\n", step(""));
    let source = lesson_text("system: Redis, Consul", &for_consul);
    for (system, picture) in [
        (SystemKind::Redis, None),
        (SystemKind::Consul, Some(ViewKind::Logs)),
    ] {
        let lesson = Lesson::parse_on(&source, Some(system)).expect("it is valid");
        assert_eq!(lesson.pictures(), [picture]);
    }
}

#[test]
fn a_task_chooses_its_view_in_its_settings() {
    let chosen = Task::parse(&task("picture: logs", "")).expect("it is valid");
    let (_, prepared) = chosen.prepare().expect("it has no preparation");
    assert_eq!(
        [chosen.picture(), prepared.picture()],
        [Some(ViewKind::Logs); 2]
    );
    let cases = [
        ("picture: logs\nsystem: Redis", "", "cannot show Redis"),
        (
            "seed: 1",
            "```console\npicture logs\n```",
            "in its settings",
        ),
    ];
    for (settings, preparation, reason) in cases {
        let error = Task::parse(&task(settings, preparation)).expect_err(reason);
        assert!(error.reason.contains(reason), "{error:?}");
    }
}
