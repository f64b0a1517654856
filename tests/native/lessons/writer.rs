//! Generated lessons are read back as they were written.

use glassraft_lessons::lecture::{Content, Lecture};
use glassraft_lessons::lesson::writer::{LessonWriter, OfferedAnswer, escaped, manual_start};
use glassraft_lessons::lesson::{Lesson, LessonPlayer, PlayedQuestion, Span, SpanStyle, Text};
use glassraft_lessons::task::Task;

/// A question whose wording is also that of both answers, of the reason against the first and of the explanation.
fn question_with(markdown: &str) -> LessonWriter {
    let mut lesson = LessonWriter::new("Title", &manual_start("1 1 -"));
    lesson.step("Heading", markdown, "expect logs = 1 1 -\n");
    lesson.answers([false, true].map(|is_right| OfferedAnswer {
        text: markdown.to_owned(),
        is_right,
        reason: (!is_right).then(|| markdown.to_owned()),
    }));
    lesson.text(markdown);
    lesson
}

fn played_question(source: &str) -> PlayedQuestion {
    let lesson = Lesson::parse(source).unwrap_or_else(|error| panic!("{error} in {source}"));
    let mut player = LessonPlayer::new(lesson).unwrap();
    while !player.advance(|| false).unwrap() {}
    player.steps()[0].question.clone().unwrap()
}

/// Nothing that a user types becomes markup, a block or a fact, wherever it stands in a question.
#[test]
fn an_escaped_text_is_read_back_in_every_style() {
    let samples = [
        "## Heading",
        "---",
        "1. first",
        "- [x] right",
        "> quote",
        "<b>&amp;</b>",
        "![a](b)",
        "*a* _b_ \\",
        "a ` b `` c ``` d",
        "{leader} and {n1}",
        "a\n\n```console\nkill n1\n```",
        "日本語、ü",
    ];
    for sample in samples {
        for style in [SpanStyle::Plain, SpanStyle::Strong, SpanStyle::Code] {
            let mut written = Text::default();
            written.spans.push(Span {
                text: sample.to_owned(),
                style,
            });
            let source = question_with(&escaped(&written)).finish_without_facts();
            let asked = played_question(&source);
            assert_eq!((asked.answers.len(), asked.right), (2, 1), "{source}");
            let reason = asked.reasons[0].as_ref().unwrap();
            for read in [
                &asked.text,
                &asked.answers[1],
                reason,
                &asked.reveal.text[0],
            ] {
                let shown = read.to_string().replace('\u{2060}', "");
                assert_eq!(shown, sample.replace('\n', " "), "{source}");
                assert!(
                    read.spans.iter().all(|span| span.style == style),
                    "{source}"
                );
            }
        }
    }
}

/// A line break in a setting or a heading begins neither another setting nor another step.
#[test]
fn settings_and_headings_stay_on_their_lines() {
    let mut lesson = LessonWriter::new("A\nseed: 8", &[("seed", "7"), ("remember", "B\nseed: 9")]);
    lesson.step("C\n## D", "E", "expect no leader");
    let parsed = Lesson::parse(&lesson.finish()).unwrap();
    let texts = Vec::from_iter(parsed.texts().iter().map(Text::to_string));
    assert_eq!(texts, ["A seed: 8", "C ## D", "E", "B seed: 9"]);
    assert_eq!((parsed.seed(), parsed.step_count()), (7, 1));
}

/// The blocks that make a lesson also make a task.
#[test]
fn a_task_is_read_back() {
    let mut task = LessonWriter::new("A crown", &manual_start("- - -"));
    task.text("Elect n1.");
    task.heading("Decisive goal: n1 leads");
    task.console("leader n1");
    task.heading("Why it worked");
    task.text("A majority voted for n1.");
    task.heading("Solution");
    task.console("campaign n1");
    let read = Task::parse(&task.finish()).unwrap();
    let texts = Vec::from_iter(read.texts().iter().map(Text::to_string));
    for text in ["A crown", "Elect n1.", "n1 leads"] {
        assert!(texts.contains(&text.to_owned()), "{texts:?}");
    }
}

/// A vote has every kind of block, so it pins the released layout.
#[test]
fn the_layout_of_a_vote_stays_the_same() {
    let file = "---\nlecture: Raft\n---\n## Vote: Who?\n- [ ] `n1`\n  > Too *old*\n- [x] n2\n\nIt is ahead.\n";
    let lecture = Lecture::parse(file).unwrap();
    let Content::Vote(vote) = &lecture.parts()[1].content else {
        panic!("the part after the title is not a vote");
    };
    let released = r"---
title: Vote
logs: - - -
settings: manual on
remember: It is ahead.
---

## Vote

```console
expect no property is violated
```

Who\?

- [ ] `` n1 ``
  > Too *old*
- [x] n2

It is ahead\.
";
    assert_eq!(vote.lesson("Vote"), released);
}
