//! The lessons of `docs/scenes/`: what they claim holds, for their own seed and for others.

use std::collections::BTreeSet;
use std::path::Path;
use std::slice;

use glassraft_lessons::lesson::{
    BuiltInLesson, CHECKED_SEEDS, Lesson, LessonError, LessonPlayer, LessonSource, PlayedLesson,
    Text, built_in_lessons,
};
use glassraft_run::Run;
use glassraft_world::{Setup, SystemKind};

pub(crate) fn play(source: &str, seed: Option<u64>) -> Result<PlayedLesson, LessonError> {
    play_on(None, source, seed)
}

/// Lessons that have questions. Beside each other, the systems themselves are the answers.
pub(crate) fn lessons_of_one_system() -> impl Iterator<Item = &'static BuiltInLesson> {
    built_in_lessons().filter(|lesson| {
        let parsed = Lesson::parse(lesson.source).expect("the lesson is valid");
        parsed.systems().len() == 1
    })
}

/// Plays a lesson on one of its systems; `None` for the first.
pub(crate) fn play_on(
    system: Option<SystemKind>,
    source: &str,
    seed: Option<u64>,
) -> Result<PlayedLesson, LessonError> {
    let mut lesson = Lesson::parse_on(source, system)?;
    if let Some(seed) = seed {
        lesson = lesson.with_seed(seed);
    }
    let mut player = LessonPlayer::new(lesson)?;
    while !player.advance(|| true)? {}
    Ok(player.into_played().1)
}

#[test]
fn every_step_of_every_lesson_holds_for_any_seed() {
    let sampled = glassraft_sample::sample(1, CHECKED_SEEDS);
    std::thread::scope(|threads| {
        for lesson in built_in_lessons() {
            threads.spawn(|| {
                let parsed = Lesson::parse(lesson.source).expect("the lesson is valid");
                let seeds = || [None].into_iter().chain(sampled.iter().copied().map(Some));
                let systems = parsed.systems().iter();
                for (system, seed) in systems.flat_map(|system| seeds().map(|seed| (*system, seed)))
                {
                    if let Err(error) = play_on(Some(system), lesson.source, seed) {
                        let seed = seed
                            .map(|seed| format!("--seed {seed} "))
                            .unwrap_or_default();
                        let name = lesson.name;
                        let system = system.name();
                        panic!("glassraft lesson {seed}{name}, on {system}: {error}");
                    }
                }
            });
        }
    });
}

#[test]
fn the_folder_and_the_list_have_the_same_lessons() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/scenes");
    let files: BTreeSet<String> = glassraft_sources::entries(&folder)
        .unwrap()
        .iter()
        .map(|file| file.file_name().unwrap().display().to_string())
        .collect();
    let listed: BTreeSet<String> = built_in_lessons()
        .map(|lesson| format!("{}.md", lesson.name))
        .chain(["README.md".to_owned()])
        .collect();
    assert_eq!(files, listed);
}

#[test]
fn a_lesson_plays_to_its_pauses_and_takes_its_facts_from_the_run() {
    let lesson = play(
        "---\ntitle: T\nnodes: 3\n---\n\nIntroduction.\n\n## Head\n\n*{old}* leads.\n\n\
         ```console\nuntil leader\nlet old rest = {leader} {followers}\nexpect leader {old}\n```\n\n\
         Who?\n\n- [ ] A\n- [x] {rest}\n\nSo.\n\n```console\n{old}$ etcdctl put a b\n```\n",
        Some(7),
    ).unwrap();
    assert_eq!(lesson.steps.len(), 1);
    let step = &lesson.steps[0];
    let old = step.part.text[0].spans[0].text.clone();
    assert!(old.starts_with('n'), "{step:?}");
    let question = step.question.as_ref().unwrap();
    assert_eq!(question.right, 1);
    assert!(
        question.answers[1].to_string().contains(" and "),
        "{question:?}"
    );
    let entry = question.reveal.entries.last().unwrap();
    assert_eq!(
        (entry.node.to_string(), entry.line.as_str()),
        (old, "etcdctl put a b")
    );
    assert_eq!(entry.output[0].text, "OK");
    let [ask, answer] = lesson.pauses()[..] else {
        panic!("{lesson:?}");
    };
    assert!(ask.position < answer.position && !ask.answered && answer.answered);
}

#[test]
fn a_lesson_begins_after_its_preparation_and_ends_with_a_sentence() {
    let source = "---\ntitle: T\nnodes: 3\nremember: Now {leader} leads.\n---\n\n{old} leads.\n\n\
                  ```console\nuntil leader\nlet old = {leader}\n{old}$ etcdctl put a b\n```\n\n\
                  ## Head\n\n```console\nkill {old}\nexpect no leader\n```\n\nWho?\n\n\
                  - [ ] {old}\n  > {old} is *down*.\n- [x] Another\n\nSo.\n\n\
                  ```console\nuntil leader\n```\n";
    let lesson = play(source, None).unwrap();
    let old = lesson.intro[0].to_string().replace(" leads.", "");
    assert!(old.starts_with('n'), "{lesson:?}");
    let step = &lesson.steps[0];
    assert!(lesson.start.events > 0 && lesson.start < step.part.end);
    let lines: Vec<_> = step.part.entries.iter().map(|entry| &*entry.line).collect();
    assert_eq!(
        lines,
        [format!("kill {old}")],
        "the preparation shows nothing"
    );
    let question = step.question.as_ref().unwrap();
    let reasons: Vec<_> = question
        .reasons
        .iter()
        .map(|reason| reason.as_ref().map(ToString::to_string))
        .collect();
    assert_eq!(reasons, [Some(format!("{old} is down.")), None]);
    let sentence = lesson.remember.as_ref().unwrap().to_string();
    assert!(
        sentence.starts_with("Now n") && !sentence.contains(&old),
        "{sentence}"
    );

    let plain = play(
        "---\ntitle: T\n---\n\n## Head\n\n```console\nexpect time >= 0s\n```\n",
        None,
    )
    .unwrap();
    assert!(plain.start.at == 0 && plain.remember.is_none());
}

/// The second run has the same faults as the first, but other settings.
#[test]
fn a_step_can_begin_the_run_anew() {
    let source = "---\ntitle: T\nnodes: 3\nsettings: break forget-vote\n---\n\n\
                  ```console\nuntil leader\nlet old = {leader}\n```\n\n\
                  ## One\n\n{old}\n\n```console\nkill {old}\nexpect no leader\n```\n\n\
                  Who?\n\n- [ ] a\n- [x] b\n\n```console\nrun 20s\n```\n\n\
                  ## Two\n\n{old}\n\n```console\nagain nodes 3 keep forget-vote\nexpect leader {old}\n```\n\n\
                  ## Three\n\n```console\n{old}$ etcdctl put a b\nexpect output OK\n```\n";
    let mut player = LessonPlayer::new(Lesson::parse(source).unwrap()).unwrap();
    assert_eq!(player.advance(|| false), Ok(true));
    let (runs, lesson) = player.into_runs();
    let [first, second] = &runs[..] else {
        panic!("{} runs", runs.len());
    };
    let [first, second] = [first, second].map(Run::recording);
    assert_eq!(first.seed, second.seed);
    assert!(first.breaks_rules() && !second.breaks_rules());
    let [one, two, _] = &lesson.steps[..] else {
        panic!("{lesson:?}");
    };
    assert_eq!(one.part.text, two.part.text, "the same node leads");
    assert_eq!(two.again, Some(lesson.start));
    assert_eq!(lesson.start_of(1), lesson.start);
    let pauses = lesson.pauses();
    let numbers: Vec<_> = pauses.iter().map(|pause| pause.run).collect();
    assert_eq!(numbers, [0, 0, 1, 1]);
    assert!(pauses[2].position < pauses[1].position);

    let on_two = source.replace("nodes: 3\n", "nodes: 3\nsystem: etcd, Redis\n");
    let error = Lesson::parse(&on_two).unwrap_err();
    assert!(
        error.reason.contains("lessons with a single system"),
        "{error}"
    );
}

/// So the class sees what the rule changes, without the harm that was done before.
#[test]
fn lessons_that_break_a_rule_end_with_the_same_run_with_the_rule() {
    for lesson in built_in_lessons().filter(|lesson| lesson.breaks_rule()) {
        let parsed = Lesson::parse(lesson.source).expect("the lesson is valid");
        let mut player = LessonPlayer::new(parsed).unwrap();
        assert_eq!(player.advance(|| false), Ok(true), "{}", lesson.name);
        assert!(
            player.observer().first_violation().is_none(),
            "{}",
            lesson.name
        );
        let (runs, _) = player.into_runs();
        let breaks = runs.iter().map(|run| run.recording().breaks_rules());
        assert_eq!(breaks.collect::<Vec<_>>(), [true, false], "{}", lesson.name);
    }
}

/// Else a difference between the systems could come from the network.
#[test]
fn systems_beside_each_other_have_the_same_network_and_disks() {
    let setup = |system: SystemKind, systems: &str| {
        let source = format!(
            "---\ntitle: T\nsystem: {systems}\nnodes: 3\n---\n\n## Head\n\n```console\nexpect time >= 0s\n```\n"
        );
        let lesson = Lesson::parse_on(&source, Some(system)).unwrap();
        let player = LessonPlayer::new(lesson).unwrap();
        player.run().setup().clone()
    };
    let shared = Setup::default();
    for system in [SystemKind::Etcd, SystemKind::Redis] {
        let found = setup(system, "etcd, Redis");
        assert_eq!((found.system, found.nodes), (system, 3));
        assert_eq!(
            (found.network, found.disk),
            (shared.network.clone(), shared.disk.clone())
        );
    }
    let alone = setup(SystemKind::Redis, "Redis");
    assert_eq!(alone.network, Setup::of_system(SystemKind::Redis).network);
}

/// These lengths fit at full size beside the picture of a laptop. `tests/browser/viewports.rs` measures other windows.
#[test]
fn texts_fit_beside_the_picture() {
    let length = |texts: &[Text]| -> usize {
        let lengths = texts.iter().map(|text| text.to_string().chars().count());
        lengths.sum()
    };
    let mut too_long = Vec::new();
    for lesson in lessons_of_one_system() {
        let played = play(lesson.source, None).unwrap();
        for step in &played.steps {
            let mut check = |what: &str, found: usize, most: usize| {
                if found > most {
                    let name = lesson.name;
                    let heading = &step.heading;
                    too_long.push(format!("{name}, {heading}, {what}: {found} of {most}"));
                }
            };
            let room = if step.question.is_some() { 260 } else { 380 };
            check("text", length(&step.part.text), room);
            let Some(question) = &step.question else {
                continue;
            };
            check("question", length(slice::from_ref(&question.text)), 100);
            check("explanation", length(&question.reveal.text), 340);
            for answer in &question.answers {
                check("answer", length(slice::from_ref(answer)), 60);
            }
        }
    }
    assert!(too_long.is_empty(), "{too_long:#?}");
}

#[test]
fn a_part_of_a_lesson_can_belong_to_some_systems() {
    let source = "---\ntitle: T\nsystem: etcd, Redis\nnodes: 3\n---\n\n## Head\n\nBoth.\n\n\
                  ### Redis\n\nOne.\n\n### All\n\n```console\nuntil leader\nexpect leader\n```\n";
    let texts = |system| {
        let lesson = play_on(Some(system), source, None).unwrap();
        let texts = lesson.steps[0].part.text.iter();
        texts.map(ToString::to_string).collect::<Vec<_>>()
    };
    assert_eq!(texts(SystemKind::Etcd), ["Both."]);
    assert_eq!(texts(SystemKind::Redis), ["Both.", "One."]);
    let error = Lesson::parse(&source.replace("### Redis", "### Consul")).unwrap_err();
    assert!(
        error.line == 11 && error.reason.contains("`Consul' is not a known system"),
        "{error}"
    );
}

#[test]
fn a_lesson_can_name_sections_of_the_paper() {
    let with = |sections: &str| {
        Lesson::parse(&format!(
            "---\ntitle: T\npaper: {sections}\n---\n\n## Head\n\n```console\nexpect time >= 0s\n```\n"
        ))
    };
    for sections in ["5.4.2, 8", "§5.4.2 § 8"] {
        assert_eq!(with(sections).unwrap().paper_sections(), ["5.4.2", "8"]);
    }
    let error = with("5..2").unwrap_err();
    assert!(
        error.line == 3 && error.reason.contains("such as 5.2"),
        "{error}"
    );
}

#[test]
fn an_address_can_say_lesson_for_lesson() {
    let election = LessonSource::built_in("an-election").unwrap();
    for key in ["scene", "lesson"] {
        let opened = LessonSource::from_fragment(&format!("{key}=an-election&pause=3"));
        assert_eq!(opened, Some(Ok((election.clone(), Some(2)))), "{key}");
    }
}

/// Plays lessons with these lines after their settings. Each has an error at the line, for the reason.
fn assert_errors(cases: &[(&str, usize, &str)]) {
    for (text, line, reason) in cases {
        let error = play(&format!("---\ntitle: T\n---\n{text}\n"), None).unwrap_err();
        assert!(
            error.line == *line && error.reason.contains(reason),
            "{text:?}: {error}"
        );
    }
}

#[test]
fn an_error_in_the_text_names_its_line() {
    assert_errors(&[
        ("", 1, "a lesson needs at least one step"),
        ("Text only.", 1, "a lesson needs at least one step"),
        ("# Head", 4, "a step must begin with `## Heading'"),
        ("## Head\n\nText.", 4, "it needs an `expect' line"),
        ("## Head\n\n<b>Text</b>", 6, "cannot contain HTML"),
        (
            "## Head\n\n<script>alert(1)</script>",
            6,
            "cannot contain HTML",
        ),
        (
            "## Head\n\n![picture](https://example.org/a.png)",
            6,
            "cannot contain images",
        ),
        ("## Head\n\n- a\n- b", 6, "cannot contain lists"),
        ("## Head\n\n> quoted", 6, "cannot contain block quotes"),
        ("## Head\n\n| a |\n|---|\n", 6, "cannot contain tables"),
        (
            "```console\nkill n1\n```",
            1,
            "a lesson needs at least one step",
        ),
        (
            "## Head\n\n```console\nexpect time >= 0s\n\n## Next\n\n```console\nexpect leader\n```",
            6,
            "the code block is not closed",
        ),
        (
            "## Head\n\n```console\nexpect time >= 0s",
            6,
            "the code block is not closed",
        ),
    ]);
}

#[test]
fn an_error_in_a_question_names_its_line() {
    let step = "## Head\n\n```console\nexpect time >= 0s\n```\n\n";
    assert_errors(&[
        ("- [ ] a\n- [x] b", 4, "a question must be inside a step"),
        (
            &format!("{step}Who?\n\n- [ ] a\n- [ ] b"),
            12,
            "mark one answer",
        ),
        (
            &format!("{step}Who?\n\n- [x] a\n- [x] b"),
            12,
            "two answers are marked as correct",
        ),
        (
            &format!("{step}Who?\n\n- [x] a\n- [ ] b\n  > One.\n  >\n  > Two."),
            14,
            "the explanation below an answer must be a single paragraph",
        ),
        (
            &format!("{step}Who?\n\n- [x] a"),
            12,
            "needs 2 to 8 answers",
        ),
        (
            &format!("{step}- [x] a\n- [ ] b"),
            10,
            "must be preceded by a question",
        ),
    ]);
}

#[test]
fn an_error_in_a_command_names_its_line() {
    let doubling = format!(
        "## Head\n\n```console\nexpect time >= 0s\n{}let a = {}\n```",
        "# \n".repeat(30),
        "x".repeat(2_000)
    );
    let step = "## Head\n\n```console\nexpect time >= 0s\n```\n\n";
    assert_errors(&[
        (
            "```console\nexpect leader\n```\n\n## Head\n\n```console\nexpect time > 0s\n```",
            5,
            "there is no leader",
        ),
        (
            "## Head\n\n```console\nuntil leader\netcdctl putt a b\nexpect output OK\n```",
            8,
            "unknown command",
        ),
        (
            "## Head\n\n```console\nwait 2s\nexpect time >= 2s\n```",
            7,
            "use `sleep 2'",
        ),
        (
            &format!("{step}{{nothing}}"),
            10,
            "{nothing} is not defined",
        ),
        (
            "## Head\n\n```console\nexpect leader\n```",
            7,
            "there is no leader",
        ),
        (
            "## Head\n\n```console\n\nkill n9\nexpect leader\n```",
            8,
            "there is no node n9",
        ),
        (
            "## Head\n\n```console\nn9$ etcdctl get a\nexpect leader\n```",
            7,
            "there is no node `n9'",
        ),
        (
            "## Head\n\n```console\nlet leader = n1\nexpect leader\n```",
            7,
            "is a built-in name",
        ),
        (
            "## Head\n\n```console\nrun 11m\nexpect leader\n```",
            7,
            "more than 10 minutes",
        ),
        (&doubling, 38, "a definition can be at most 1024 bytes"),
        (
            "## Head\n\n```console\nagain\nexpect time >= 0s\n```",
            7,
            "the first line of a step other than the first",
        ),
        (
            &format!("{step}## Next\n\n```console\nexpect time >= 0s\nagain\n```"),
            14,
            "the first line of a step other than the first",
        ),
        (
            &format!("{step}## Next\n\n```console\nagain nodes 16\nexpect time >= 0s\n```"),
            13,
            "`16' is not a number from 1 to 15",
        ),
        (
            &format!("{step}## Next\n\n```console\nagain keep promises\nexpect time >= 0s\n```"),
            13,
            "promises",
        ),
        (
            &format!(
                "{step}## Next\n\n```console\nagain\nrun 6m\nexpect time >= 0s\n```\n\n\
                 ## Last\n\n```console\nagain\nrun 6m\nexpect time >= 0s\n```"
            ),
            22,
            "more than 10 minutes",
        ),
    ]);
}

#[test]
fn without_settings_the_error_says_what_they_are() {
    let step = "## Head\n\n```console\nexpect time >= 0s\n```\n";
    for source in [
        step.to_owned(),
        format!("title: T\n---\n\n{step}"),
        format!("---\ntitle: T\n\n{step}"),
    ] {
        let error = Lesson::parse(&source).unwrap_err();
        assert!(
            error.line == 1
                && error
                    .reason
                    .contains("a lesson begins with the lines `---'"),
            "{source}: {error}"
        );
    }
}

/// Editors on other systems end lines in another way, begin a file with a mark, and type no-break spaces.
#[test]
fn a_lesson_from_another_system_plays() {
    let source = "---\ntitle: T\n---\n\n```console\nuntil leader\n```\n\n## Head\n\n```console\n\
                  etcdctl put a b\nexpect output OK\n```\n\nWho?\n\n- [ ] a\n  > No.\n- [x] b\n";
    let lesson = play(source, None).unwrap();
    let windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    let old_mac = source.replace('\n', "\r");
    let mut spaced = source.replace("---\n", "--- \u{a0}\n");
    for mark in ["title: ", "## ", "- [ ] ", "- [x] ", "  > "] {
        spaced = spaced.replace(mark, &mark.replace(' ', "\u{a0}"));
    }
    for text in [windows, old_mac, spaced] {
        assert_eq!(play(&text, None).unwrap(), lesson, "{text:?}");
    }
}

#[test]
fn the_number_of_the_step_is_right_in_every_part() {
    let part = |line: &str| format!("\n```console\n{line}\n```\n");
    let lesson = |lines: [&str; 3]| {
        let [first, second, third] = lines.map(part);
        format!("---\ntitle: T\n---\n{first}\n## Head\n{second}\nWho?\n\n- [ ] a\n- [x] b\n{third}")
    };
    let good = "expect time >= 0s";
    let wrong = "expect leader";
    for (lines, number) in [
        ([wrong, good, good], 0),
        ([good, wrong, good], 1),
        ([good, good, wrong], 1),
        ([good, good, good], 2),
    ] {
        let mut player = LessonPlayer::new(Lesson::parse(&lesson(lines)).unwrap()).unwrap();
        let result = player.advance(|| false);
        assert_eq!(result.is_ok(), number == 2, "{lines:?}: {result:?}");
        assert_eq!(player.step_number(), number, "{lines:?}");
    }
}

#[test]
fn settings_are_checked() {
    for (settings, line, reason) in [
        ("nodes: 5", 1, "the title is missing"),
        (
            "title: T\nnodes: 16",
            3,
            "`16' is not a number from 1 to 15",
        ),
        (
            "title: T\ncolour: red",
            3,
            "`colour' is not a lesson setting",
        ),
        ("title: T\nsystem: etcd, etcd", 3, "`etcd' occurs twice"),
        (
            "title: T\nsettings: pre-vote maybe",
            3,
            "`maybe' is not on or off",
        ),
    ] {
        let error = Lesson::parse(&format!("---\n{settings}\n---\n\n## Head\n")).unwrap_err();
        assert!(
            error.line == line && error.reason.contains(reason),
            "{settings:?}: {error}"
        );
    }
}
