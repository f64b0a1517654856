//! The `focus` lines, with which a lesson declares what its views keep in sight.

use glassraft_lessons::lesson::{Lesson, LessonError, LessonPlayer, built_in_lessons};

/// A lesson of three pauses. `first` stands in line 13, and `last` belongs to the answer.
fn lesson(first: &str, last: &str) -> String {
    format!(
        "---\ntitle: Focus\n---\n\n```console\nlet book = dune\n```\n\n\
         ## Entry 9 in the catalog\n\n```console\nexpect no leader\n{first}\nuntil leader and quiet\n```\n\n\
         ## A question\n\nIs *ubik* in entry 8?\n\n- [ ] Yes\n- [x] No\n\n```console\n{last}\nexpect leader\n```\n"
    )
}

fn play(source: &str) -> Result<LessonPlayer, LessonError> {
    let mut player = LessonPlayer::new(Lesson::parse(source)?)?;
    while !player.advance(|| false)? {}
    Ok(player)
}

/// There is no `{term}` yet where the line stands, so the facts must be those of the pause.
#[test]
fn each_pause_has_what_its_own_lines_declare() {
    let lines = "focus topic {book}; values dune emma, dune; keys /a\nfocus entries 7, 3 to 5; terms {term}";
    let player = play(&lesson(
        lines,
        "focus variables votedFor; catalogs; without logs",
    ))
    .unwrap();
    let [first, question, answer] = player.focus().unwrap() else {
        panic!("the lesson has three pauses");
    };
    assert_eq!(first.topic, ["dune"]);
    assert_eq!(first.values, ["dune", "dune emma"]);
    assert_eq!(first.keys, ["/a"]);
    assert_eq!(first.indexes, [7, 3, 4, 5]);
    assert_eq!(first.terms, [player.run().frame().leader().unwrap().term]);
    assert!(question.values.is_empty() && question.indexes.is_empty());
    assert_eq!(answer.variables, ["votedFor"]);
    assert!(answer.hides_logs && !answer.hides_roles && !first.hides_logs);
    assert!(answer.has_catalogs && !first.has_catalogs);
}

#[test]
fn a_declaration_changes_neither_the_run_nor_the_texts() {
    let [plain, declared] = ["", "focus entries 1"].map(|line| play(&lesson(line, "")).unwrap());
    assert!(plain.focus().is_none());
    assert_eq!(plain.into_played().1, declared.into_played().1);
}

#[test]
fn a_mistake_is_reported_with_its_line() {
    for (line, reason) in [
        ("focus", "`focus' takes"),
        ("focus entry 2", "`focus' takes"),
        ("focus values a,,b", "empty item"),
        ("focus terms two", "not a number"),
        ("focus entries 6 to 3", "lower index"),
        ("focus entries 1 to 18446744073709551615", "at most 12"),
        ("focus variables log", "not one of"),
        ("focus without nodes", "not one of"),
        ("focus keys {shelf}", "not defined"),
    ] {
        let error = play(&lesson(line, "")).unwrap_err();
        assert!(
            error.line == 13 && error.to_string().contains(reason),
            "{line}: {error}"
        );
    }
    let early = lesson("", "").replace("let book = dune", "focus catalogs");
    assert_eq!(Lesson::parse(&early).unwrap_err().line, 6);
}

#[test]
fn no_built_in_lesson_leaves_its_pictures_to_its_wording() {
    for known in built_in_lessons() {
        for system in Lesson::parse(known.source).unwrap().systems() {
            let lesson = Lesson::parse_on(known.source, Some(*system)).unwrap();
            let player = LessonPlayer::new(lesson).unwrap();
            assert!(
                player.focus().is_some(),
                "{} needs a `focus' line for {system:?}",
                known.name
            );
        }
    }
}
