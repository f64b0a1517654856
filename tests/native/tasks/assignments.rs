//! Assignments: their files, their links and their marks.

use glassraft_assignments::homework::Roster;
use glassraft_assignments::{
    Assignment, Gradebook, MAX_STUDENT_CHARS, Points, Status, StudentMarks, Work, is_assignment,
};
use glassraft_base::Behaviour;
use glassraft_practice::{Answer, Value};
use glassraft_share::link;

const EXAMPLE: &str = include_str!("../../../docs/assignments/quorums.md");

const QUESTION: &str =
    "---\nassignment: Week 1\n---\n# Question: commit\npoints: 1,5\nexplain: Why?\n";

/// Its first goal holds from the start.
const THREE_GOALS: &str = "---\nassignment: Week 2\n---\n# Task\npoints: 3\n---\ntitle: Few\nnodes: 5\nforbid: pause\n---\n\n\
    ```console\nuntil leader and quiet\n```\n\n\
    ## Goal: Some run\n\n```console\nrunning >= 1\n```\n\n## Goal: One is down\n\n```console\nrunning <= 4\n```\n\n\
    ## Decisive goal: Two are down\n\n```console\nrunning <= 3\n```\n\n## Why it worked\n\nIt had to.\n";

fn parsed(text: &str) -> Assignment {
    Assignment::parse(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

fn solved(text: &str, student: &str) -> Work {
    let assignment = parsed(text);
    let mut work = Work::new(&assignment, student, 0).unwrap();
    for part in &assignment.parts {
        let variant = assignment.variant(student, part);
        if let Some((_, task)) = part.task() {
            let attempt = task
                .variant(variant)
                .check()
                .unwrap_or_else(|error| panic!("variant {variant}: {error}"));
            assert!(work.add_attempt(variant, &attempt.run, &attempt.judge));
        } else {
            work.set_answer(variant, Some(part.question(variant).unwrap().right()), 0);
        }
        work.set_explanation(variant, "=1+1;\n<b>多数</b>", 0);
    }
    work
}

fn first_variant(work: &Work) -> u64 {
    let assignment = work.assignment().unwrap();
    assignment.variant(work.student(), &assignment.parts[0])
}

fn attempted(attempts: &[&str]) -> Work {
    let assignment = parsed(THREE_GOALS);
    let mut work = Work::new(&assignment, "student 1", 0).unwrap();
    let variant = first_variant(&work);
    for lines in attempts {
        let played = super::attempt(
            &assignment.parts[0].task().unwrap().1.variant(variant),
            lines,
        );
        work.add_attempt(variant, &played.run, &played.judge);
    }
    work
}

fn address(work: &Work) -> String {
    format!("https://example.org/#{}", work.to_fragment().unwrap())
}

fn unpacked(fragment: &str) -> String {
    link::decode_text(fragment.split_once('=').unwrap().1).unwrap()
}

fn altered(work: &Work, from: &str, to: &str) -> Work {
    let json = unpacked(&address(work));
    assert!(json.contains(from), "{json}");
    serde_json::from_str(&json.replace(from, to)).unwrap()
}

fn mark(text: &str, table: &str) -> Gradebook {
    let mut book = Gradebook::new(parsed(text), Roster::from_text(table).unwrap());
    while !book.advance(|| true) {}
    book
}

fn mark_one(text: &str, work: &Work) -> StudentMarks {
    mark(
        text,
        &format!("Name,Link\n{},{}\n", work.student(), address(work)),
    )
    .rows()[0]
        .clone()
}

/// A student can type every name that the teacher's table keeps whole, and no longer one.
#[test]
fn a_typed_name_and_an_imported_one_have_the_same_limit() {
    assert_eq!(MAX_STUDENT_CHARS, 200);
    let handed_in = address(&solved(QUESTION, "student 1"));
    for (length, fits) in [(100, true), (200, true), (201, false)] {
        let name = "ä".repeat(length);
        let roster = Roster::from_text(&format!("Name,Link\n{name},{handed_in}\n")).unwrap();
        assert_eq!(roster.students[0].name == name, fits, "{length}");
        assert_eq!(
            Work::new(&parsed(QUESTION), &name, 0).is_some(),
            fits,
            "{length}"
        );
    }
}

#[test]
fn the_link_has_no_solution_and_gives_the_same_variants_as_the_file() {
    for text in [
        EXAMPLE.to_owned(),
        EXAMPLE.replace("# Questions", "---\n\n# Questions"),
        format!("\u{feff}\r\n{}", EXAMPLE.replace('\n', "\r\n")),
        EXAMPLE.replace("## Solution", "## **SOLUTION**: mine"),
        EXAMPLE.replace("## Solution", "Solution\n--------"),
        EXAMPLE.replace("# ", "#\u{a0}"),
        EXAMPLE.replace("## Hints", "## Solution\n\nType `restart n1`.\n\n## Hints"),
        EXAMPLE.replace("kill n1\n", "# Task: not a heading\nkill n1\n"),
    ] {
        assert!(is_assignment(&text));
        let fragment = parsed(&text).to_fragment();
        let linked = Assignment::from_fragment(&fragment).unwrap().unwrap();
        let work = Work::new(&parsed(&text), "7", 0).unwrap();
        for public in [unpacked(&fragment), unpacked(&address(&work))] {
            assert!(
                !public.contains("restart n1") && public.contains("Wait for a new"),
                "{public}"
            );
        }
        assert_eq!(Work::new(&linked, "7", 0), Some(work));
        assert_eq!((linked.parts.len(), linked.points()), (5, Points(1000)));
    }
}

#[test]
fn corrections_leave_handed_in_work_valid() {
    let work = solved(EXAMPLE, "student 1");
    for (from, to, points) in [
        ("Wait for a new", "Do wait for a new", 1000),
        ("The old leader returns", "A return", 1000),
        ("returns as a follower", "is back", 1000),
        ("kill n1\n", "run 1s\nkill n1\n", 1000),
        ("vote, commit", "commit, win, vote", 1000),
        ("points: 4", "points: 4.25", 1025),
        ("emma >= 1", "emma >= 2", 800),
    ] {
        assert!(EXAMPLE.contains(from));
        let row = mark_one(&EXAMPLE.replace(from, to), &work);
        assert_eq!(
            (row.grade(), row.notes.is_empty()),
            (Some(Points(points)), points > 800),
            "{to}: {row:?}"
        );
    }
    assert_eq!(
        mark_one(QUESTION, &work).notes,
        ["the link belongs to the assignment “Quorums and elections”"]
    );
}

#[test]
fn a_link_that_was_handed_in_keeps_its_marks() {
    let book = mark(EXAMPLE, include_str!("handed-in.txt"));
    assert_eq!(book.rows()[0].grade(), Some(Points(1000)), "{book:?}");
}

#[test]
fn the_best_moment_of_the_best_attempt_earns_partial_credit() {
    for (attempts, points) in [
        (&["heal"][..], 0),
        (&["kill n2"], 150),
        (&["kill n2; run 1s; restart n2"], 150),
        (&["kill n2", "heal"], 150),
        (&["kill n2", "kill n2 n3", "kill n2"], 300),
        (&["pause n4; kill n2 n3"], 0),
    ] {
        let row = mark_one(THREE_GOALS, &attempted(attempts));
        assert_eq!(
            (row.grade(), row.notes.is_empty()),
            (Some(Points(points)), points == 300),
            "{attempts:?}: {row:?}"
        );
    }
}

#[test]
fn altering_a_link_earns_nothing() {
    let boasting = altered(&attempted(&["kill n2"]), "\"held\":2", "\"held\":3");
    let easier = altered(&boasting, "running <= 3", "running <= 4");
    assert_eq!(mark_one(THREE_GOALS, &easier).grade(), Some(Points(150)));

    let friend = attempted(&["kill n2 n3"]);
    let renamed = altered(&friend, "student 1", "student 2");
    assert_eq!(mark_one(THREE_GOALS, &renamed).grade(), Some(Points(0)));
    let renumbered = altered(
        &renamed,
        &first_variant(&friend).to_string(),
        &first_variant(&renamed).to_string(),
    );
    assert_eq!(mark_one(THREE_GOALS, &renumbered).status, Status::Error);

    let (run, _) = friend.attempt(first_variant(&friend)).unwrap();
    let mut recording = link::decode(run, Default::default()).unwrap();
    recording.setup.behaviour = Behaviour(7);
    let older = mark_one(
        THREE_GOALS,
        &altered(&friend, run, &link::encode(&recording).unwrap()),
    );
    assert!(older.notes[0].contains("older behaviour 7"), "{older:?}");
}

/// Each row is a name, an address, and what the student has typed.
#[test]
fn a_link_counts_for_the_student_it_was_made_for() {
    use Status::{Copy, Marked, Unconfirmed};
    for (rows, expected) in [
        (
            "Élève Šestý,,sesty ELEVE|学生 甲,,学生甲|Student 3,c@example.org,C@example.org",
            &[Marked; 3][..],
        ),
        (
            "Student 1,,１|Second Sample Student,,Second Studnet",
            &[Marked; 2],
        ),
        ("Student 2,,Student 1|Student 1,,Student 1", &[Copy, Marked]),
        ("Student 2,,Student 1|Student 1,,Student 2", &[Copy, Copy]),
        (
            "Student 1,a@example.org,Student 1|Student 1,b@example.org,Student 1",
            &[Unconfirmed; 2],
        ),
        (
            "Student 1,,Student 1|student 1,a@example.org,Student 1|学生乙,,乙 学生",
            &[Marked; 3],
        ),
        (
            "Samples Student,,Sample Student|Sample Student,a@example.org,a",
            &[Unconfirmed, Marked],
        ),
        ("Student 1,a@example.org,example", &[Unconfirmed]),
        (
            "Sample,,Sample Student|Sample Student,,Sample Student",
            &[Unconfirmed, Marked],
        ),
        ("Student 1,,Student|Student 2,,Student", &[Unconfirmed; 2]),
        ("Student 1,,Student 9", &[Unconfirmed]),
        (
            "One,,71|Two,,72|Three,,73|Four,,73",
            &[Marked, Marked, Unconfirmed, Unconfirmed],
        ),
    ] {
        let lines = rows.split('|').map(|row| {
            let (known, typed) = row.rsplit_once(',').unwrap();
            format!("{known},{}\n", address(&solved(QUESTION, typed)))
        });
        let book = mark(
            QUESTION,
            &format!("Name,Email,Link\n{}", lines.collect::<String>()),
        );
        let found: Vec<Status> = book.rows().iter().map(|row| row.status).collect();
        assert_eq!(found, expected, "{rows}");
        assert!(
            book.rows()
                .iter()
                .all(|row| row.grade().is_some() == (row.status == Marked))
        );
        assert_eq!(book.confirms_names(), !rows.starts_with("One"));
    }
}

#[test]
fn the_table_keeps_the_columns_and_the_dialect_of_the_platform() {
    let link = solved(QUESTION, "学生 1").to_fragment().unwrap();
    let table = format!(
        "Identifier;Full name;Email address;Online text\nParticipant 7;学生 1;a@example.org;{link}\nParticipant 8;=2,-3;b@example.org;\n"
    );
    let title = parsed(QUESTION).parts[0].title();
    let expected = format!(
        "\u{feff}Identifier;Full name;Email address;Grade;1. {title} (of 1,5);Explanation 1;Status;Notes;Line;Link\n\
         Participant 7;学生 1;a@example.org;1,5;1,5;\"'=1+1; <b>多数</b>\";marked;;2;{link}\n\
         Participant 8;'=2,'-3;b@example.org;0;;;missing;no link was handed in;3;\n"
    );
    assert_eq!(mark(QUESTION, &table).to_spreadsheet(), expected);
}

#[test]
fn the_newer_answer_counts_whichever_copy_is_loaded_last() {
    let older = solved(QUESTION, "student 1");
    let mut newer = older.clone();
    let variant = first_variant(&older);
    newer.set_answer(
        variant,
        Some(&Answer::from(Value::Flag(older.answer(variant) == "no"))),
        5,
    );
    for (mut kept, loaded) in [(older.clone(), &newer), (newer.clone(), &older)] {
        kept.merge(loaded);
        assert_eq!(kept, newer);
    }
    assert_eq!(mark_one(QUESTION, &newer).marks[0].points, Some(Points(0)));
}

#[test]
fn an_older_copy_undoes_neither_an_answer_nor_a_correction() {
    let corrected = parsed(&QUESTION.replace("Why?", "How?"));
    let mut work = Work::new(&corrected, "student 1", 9).unwrap();
    let older = solved(QUESTION, "student 1");
    let variant = first_variant(&work);
    work.set_explanation(variant, "Like this.", 9);
    work.merge(&older);
    assert_eq!(
        (work.answer(variant), work.explanation(variant)),
        (older.answer(variant), "Like this.")
    );
    assert_eq!(work.assignment(), Ok(corrected));
}

#[test]
fn a_mistake_in_the_file_is_reported_with_its_line() {
    for (from, to, complaint) in [
        ("identify: name", "identify: face", "`face' is not"),
        ("Work on the parts", "- Work", "only paragraphs"),
        ("two-crashes", "two-crashs", "did you mean `two-crashes'"),
        ("two-miss-a-write", "two-crashes", "an earlier task"),
        ("points: 4", "points: -4", "not a number"),
        ("points: 4", "points: 0.125", "two decimals"),
        ("hints: 1", "hint: 1", "not a setting"),
        ("nodes: 5", "nodes: many", "`many' is not"),
        ("n1 is down then", "n1 is away then", "away"),
        ("# Questions", "# Quiz", "each part begins"),
        ("vote, commit", "vote, comit", "the kinds are"),
        ("vote, commit", &"vote ".repeat(18), "at most 20"),
    ] {
        let error = Assignment::parse(&EXAMPLE.replace(from, to)).expect_err(to);
        assert!(error.reason.contains(complaint), "{error}");
        assert!(
            EXAMPLE.lines().nth(error.line - 1).unwrap().contains(from),
            "{error}"
        );
    }
}
