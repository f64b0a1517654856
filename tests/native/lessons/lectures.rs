//! Lecture files: the built-in ones, the format as people type it, and the messages for mistakes.

use glassraft_lessons::lecture::{
    Content, Lecture, LecturePlace, LectureSource, MAX_PARTS, built_in_lectures, is_lecture,
    with_lesson_files,
};
use glassraft_lessons::lesson::{
    Lesson, LessonPlayer, LessonSource, ViewKind, built_in_lessons, exercises,
};
use glassraft_lessons::task::built_in_tasks;

/// The example in the manual.
fn example() -> String {
    let page = include_str!("../../../docs/lectures/README.md");
    let from = page.lines().skip_while(|line| *line != "    ---");
    let lines = from.map_while(|line| line.strip_prefix("    ").or(line.is_empty().then_some("")));
    Vec::from_iter(lines).join("\n")
}

/// The lecture whose fourth line begins this text.
fn titled(parts: &str) -> String {
    format!("---\nlecture: Raft\n---\n{parts}\n")
}

fn contents(text: &str) -> Vec<Content> {
    assert!(is_lecture(text), "{text}");
    let lecture = Lecture::parse(text).unwrap_or_else(|error| panic!("{error} in {text}"));
    lecture
        .parts()
        .iter()
        .map(|it| it.content.clone())
        .collect()
}

#[test]
fn the_example_has_every_kind_of_part_and_fills_its_time() {
    let lecture = Lecture::parse(&example()).unwrap();
    assert_eq!(lecture.title(), "Elections in Raft");
    assert!(matches!(
        contents(&example())[..],
        [
            Content::Slide(_),
            Content::Slide(_),
            Content::Lesson(_),
            Content::Change(_),
            Content::Table(_),
            Content::Vote(_),
            Content::Experiment(_)
        ]
    ));
    let parts = lecture.parts();
    assert!(parts[1].notes[0].to_string().starts_with("Recall"));
    // The lesson has six minutes, and the other parts share fourteen in the ratio 1:3:5:2:3.
    let times = Vec::from_iter(parts.iter().map(|it| it.planned_s.clone()));
    assert_eq!(
        times,
        [
            0..0,
            0..60,
            60..420,
            420..600,
            600..900,
            900..1020,
            1020..1200
        ]
    );
}

/// A timetable that had to squeeze its lessons could not be kept.
#[test]
fn each_built_in_lecture_takes_about_as_long_as_its_title_says() {
    for built_in in built_in_lectures() {
        let minutes = Lecture::parse(built_in.source).unwrap().minutes();
        assert!(built_in.name.contains(&format!("-{minutes}-")));
        let unscaled = built_in
            .source
            .replace(&format!("minutes: {minutes}\n"), "");
        let usual = Lecture::parse(&unscaled).unwrap().minutes();
        assert!(
            usual.abs_diff(minutes) * 10 <= minutes,
            "{}: {usual}",
            built_in.name
        );
    }
}

#[test]
fn the_longest_lecture_has_a_vote_on_each_section_and_all_views() {
    let source = LectureSource::built_in("the-raft-paper-in-90-minutes").unwrap();
    let mut sections = Vec::new();
    let mut pictures = Vec::new();
    for content in contents(source.text()) {
        if let Content::Lesson(lesson) = content {
            let parsed = Lesson::parse(lesson.text()).unwrap();
            assert!(
                parsed.steps_with_question().count() > 0,
                "{}",
                parsed.title()
            );
            sections.extend_from_slice(parsed.paper_sections());
            pictures.extend(parsed.pictures().into_iter().map(Option::unwrap_or_default));
        }
    }
    for section in [
        "5.1", "5.2", "5.3", "5.4.1", "5.4.2", "5.4.3", "6", "7", "8", "9.3",
    ] {
        assert!(sections.iter().any(|it| it == section), "§{section}");
    }
    assert!(ViewKind::ALL.iter().all(|it| pictures.contains(it)));
}

#[test]
fn each_of_sections_6_to_8_has_a_lesson_a_changed_rule_and_a_vote() {
    let source = LectureSource::built_in("sections-6-to-8-in-60-minutes").unwrap();
    let all = contents(source.text());
    let between_slides = all.split(|part| matches!(part, Content::Slide(_)));
    let sections = Vec::from_iter(between_slides.filter(|parts| !parts.is_empty()));
    assert_eq!(sections.len(), 3);
    for (parts, section) in sections.into_iter().zip(["6", "7", "8"]) {
        let teaches = |lesson: &LessonSource| {
            Lesson::parse(lesson.text()).unwrap().paper_sections() == [section]
        };
        assert!(
            parts
                .iter()
                .any(|part| matches!(part, Content::Lesson(lesson) if teaches(lesson)))
        );
        assert!(parts.iter().any(|part| matches!(part, Content::Change(_))));
        assert!(parts.iter().any(|part| matches!(part, Content::Vote(_))));
    }
}

#[test]
fn a_lecture_is_read_as_people_type_and_save_it() {
    let plain = example();
    assert_eq!(contents(&format!("\u{feff}\n{plain}")), contents(&plain));
    for (from, to) in [
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\n", " \n"),
        ("## ", "# "),
        ("## ", "##\u{a0}"),
        ("\n\n## ", "\n---\n## "),
        ("## Change", "<!-- optional -->\n\n## change "),
        ("lecture: Elections in Raft", "Title: \"Elections in Raft\""),
        (
            "---\nlecture: Elections in Raft\nminutes: 20\n---",
            "# Elections in Raft",
        ),
        ("an-election", "`An-Election`"),
        (
            "an-election",
            "[this one](https://example.org/#lesson=an-election&pause=2&view=present)",
        ),
        ("(6 min)", "(5,5 Minutes)"),
        ("\n- ", "\n\n* "),
        ("(6 min)", "(90 s) ##"),
        ("[x]", "[X]"),
        ("Vote: ", "Vote\n\n"),
        (
            ": 1113 111 1122",
            "\n\n```\nS1: 1 1 1 3\nS2: 1 1 1\nS3: 1 1 2 2\n```",
        ),
    ] {
        assert!(plain.contains(from), "{from}");
        assert_eq!(
            contents(&plain.replace(from, to)),
            contents(&plain),
            "{to:?}"
        );
    }
}

#[test]
fn a_mistake_is_reported_with_its_line() {
    let crowded = "- a\n".repeat(11);
    let endless = "## A\n".repeat(MAX_PARTS);
    for (parts, line, reason) in [
        ("## Lesson: an-elektion", 4, "no lesson `an-elektion'"),
        ("## Leson: an-election", 4, "`## Lesson: an-election'"),
        ("## 2. Lesson - an-election", 4, "`## Lesson: an-election'"),
        ("## **Lesson:** An election", 4, "`## Lesson: An election'"),
        ("## Lesson mine.md", 4, "`## Lesson: mine.md'"),
        ("## Tabel: 111 11 1", 4, "`## Table: 111 11 1'"),
        ("## Rule: forget-vote", 4, "`## Change: forget-vote'"),
        ("\n##Lesson: an-election", 5, "needs a blank"),
        ("## Lesson: mine.md", 4, "cannot read the file"),
        ("## Change: forget-all", 4, "no change `forget-all'"),
        (
            "## Table\n```\nS1: 1 1\nS2: 1 0 2\n```",
            7,
            "table cannot be read",
        ),
        ("## Table\n```\n11 1\n\n## Next", 5, "not closed"),
        ("## Table", 4, "table cannot be read"),
        ("## Vote: Why?\n- Yes\n- No", 4, "needs answers"),
        ("## Vote: Why?\n- [ ] Yes\n- [ ] No", 5, "mark one answer"),
        ("## Vote: Why?\n- [x] Yes\n- No", 6, "without [ ] or [x]"),
        (
            "## Vote: Why?\n```\n21 1 1\n```\n- [x] Yes\n- [ ] No",
            4,
            "cannot start",
        ),
        ("## Why?\n- [x] Yes\n- [ ] No", 5, "## Vote"),
        (
            "## A\n\n![logs](a.png)",
            6,
            "a lecture cannot contain images",
        ),
        ("## A\n- a\n  - b", 6, "nested"),
        ("## A\n- a\n  > b\n- c", 6, "single paragraph"),
        (&crowded, 2, "has room for"),
        (&endless, MAX_PARTS + 3, "at most"),
    ] {
        let error = Lecture::parse(&titled(parts)).expect_err(parts);
        assert!(
            error.line == line && error.reason.contains(reason),
            "{parts}: {error}"
        );
    }
    let short = Lecture::parse(&example().replace("minutes: 20", "minutes: 5")).unwrap_err();
    assert!(
        short.line == 3 && short.reason.contains("6 minutes"),
        "{short}"
    );
}

#[test]
fn a_title_that_only_resembles_another_part_is_a_slide() {
    for title in [
        "Slide: figure-8",
        "An election",
        "Lessons learned",
        "Paxos (1990s)",
        "Raft in C#",
    ] {
        let parts = contents(&titled(&format!("## {title}")));
        let expected = title.trim_start_matches("Slide: ");
        assert!(
            matches!(&parts[1], Content::Slide(it) if it.title.to_string() == expected),
            "{parts:?}"
        );
    }
}

#[test]
fn an_own_lesson_is_packed_into_the_lecture_and_played_beforehand() {
    let lesson = "---\ntitle: Mine\n---\n## A\n```console\nexpect no leader\n```\n";
    let packed = |text: &str| {
        with_lesson_files(&titled("## Lesson: my_own.md (2 min)"), |_| {
            Ok(text.to_owned())
        })
        .unwrap()
    };
    assert_eq!(
        contents(&packed(lesson))[1],
        Content::Lesson(LessonSource::Text(lesson.to_owned()))
    );
    let error = Lecture::parse(&packed(&lesson.replace("no leader", "leader"))).unwrap_err();
    assert!(
        error.line == 4 && error.reason.contains("line 6 of this lesson"),
        "{error}"
    );
}

#[test]
fn the_text_of_a_vote_stays_text_in_its_lesson() {
    let parts = contents(&titled(
        "## Vote: 1. Is {n1} a *quorum* of `a*b`?\n- [ ] \\<b> & 2 * 3\n- [x] \\# no",
    ));
    let Content::Vote(vote) = &parts[1] else {
        panic!("{parts:?}");
    };
    let mut player = LessonPlayer::new(Lesson::parse(&vote.lesson("Vote")).unwrap()).unwrap();
    player.advance(|| false).unwrap();
    let asked = player.steps()[0].question.clone().unwrap();
    assert_eq!(
        asked.text.to_string().replace('\u{2060}', ""),
        "1. Is {n1} a quorum of a*b?"
    );
    assert_eq!(asked.answers[0].to_string(), "<b> & 2 * 3");
    assert_eq!(asked.answers[asked.right].to_string(), "# no");
}

#[test]
fn a_link_holds_the_lecture_and_the_place() {
    let place = LecturePlace { part: 2, pause: 3 };
    for source in built_in_lectures()
        .map(LectureSource::BuiltIn)
        .chain([LectureSource::Text(example())])
    {
        let fragment = place.add_to(&source.to_fragment().unwrap());
        assert_eq!(
            LectureSource::from_fragment(&fragment),
            Some(Ok((source, place)))
        );
    }
}

#[test]
fn no_lesson_or_task_is_taken_for_a_lecture() {
    let lessons = built_in_lessons().chain(exercises()).map(|it| it.source);
    for text in lessons.chain(built_in_tasks().map(|it| it.source)) {
        assert!(
            !is_lecture(&format!("{text}\n## Vote: who wins?\n")),
            "{text}"
        );
    }
}

/// Every beginning of a file is what its author once had in the editor.
#[test]
fn an_unfinished_lecture_is_read_or_refused_within_its_lines() {
    let whole = example();
    for end in glassraft_sample::sample(40, 0..whole.len()) {
        if let Err(error) = Lecture::parse(&whole[..end]) {
            assert!(error.line <= whole[..end].lines().count().max(1), "{error}");
        }
    }
}

#[test]
fn a_lesson_is_still_found_by_its_former_title() {
    for (title, name) in [
        ("A split vote", "a-split-vote"),
        ("two majorities", "break-change-at-once"),
    ] {
        let [former, current] =
            [title, name].map(|lesson| contents(&titled(&format!("## Lesson: {lesson}"))));
        assert_eq!(former, current);
    }
}
