//! The check of the links that a class hands in.

use glassraft_assignments::homework::{Earned, Marking, Row, Verdict};
use glassraft_lessons::task::{Task, TaskSource};
use glassraft_run::RecordedAction;
use glassraft_share::link;
use glassraft_world::Action;

use super::{address, attempt, source, task};

const TASK: &str = "a-crown-for-n5";

fn handed_in(lines: &str) -> String {
    address(&source(TASK), &attempt(&task(TASK), lines).run)
}

fn mark(text: &str, task: Option<TaskSource>) -> Marking {
    let mut marking = Marking::new(text, task).unwrap_or_else(|error| panic!("{error}: {text}"));
    // In the smallest slices.
    while !marking.advance(|| true) {}
    assert_eq!(marking.rows().len(), marking.total());
    marking
}

fn verdicts(marking: &Marking) -> Vec<Verdict> {
    marking.rows().iter().map(|row| row.verdict).collect()
}

#[test]
fn each_link_gets_its_verdict() {
    let solved = handed_in("transfer n5");
    let other = address(
        &source("a-new-leader"),
        &attempt(&task(TASK), "run 1s; transfer n5").run,
    );
    let (_, bare_run) = other.split_once('&').expect("the link has a run");
    let hand_ins = [
        (
            solved.clone(),
            Verdict::Copy,
            Some(1),
            "solved: transfer leadership to n5",
        ),
        (
            handed_in("kill n1"),
            Verdict::Open,
            Some(1),
            "No node crashes (n1 has crashed)",
        ),
        (
            format!("{solved}&at=900.5000000"),
            Verdict::Copy,
            Some(1),
            "the same run as line 1",
        ),
        (
            handed_in("transfer n5; run 1s; kill n2"),
            Verdict::Copy,
            Some(1),
            "line 1",
        ),
        (
            handed_in("run 1us; transfer n5"),
            Verdict::Solved,
            Some(1),
            "transfer",
        ),
        (
            solved[..solved.len() - 9].to_owned(),
            Verdict::Error,
            None,
            "copy it again",
        ),
        (
            other.clone(),
            Verdict::Error,
            None,
            "a different task: a-new-leader",
        ),
        (bare_run.to_owned(), Verdict::Solved, Some(1), "to n5"),
        (format!("#task={TASK}"), Verdict::Open, None, "no run"),
        (
            format!("task={TASK}&nodes=5&seed=3"),
            Verdict::Error,
            None,
            "does not begin with the task's",
        ),
        ("sorry".to_owned(), Verdict::Open, None, "no link"),
    ];
    let lines = (1..)
        .zip(&hand_ins)
        .map(|(number, (link, ..))| format!("student {number} {link}\n"));
    let marking = mark(&lines.collect::<String>(), None);
    assert_eq!(marking.title(), Some("A crown for n5"));
    assert_eq!(marking.origin(), "a-crown-for-n5, named by 8 of 10 links");
    assert_eq!(marking.total(), hand_ins.len());
    for (row, (_, verdict, actions, note)) in marking.rows().iter().zip(hand_ins) {
        assert_eq!((row.verdict, row.actions), (verdict, actions), "{row:?}");
        assert!(row.note.contains(note), "{row:?}");
        assert!(
            row.name.starts_with(&format!("student {}", row.line)),
            "{row:?}"
        );
    }
}

#[test]
fn a_link_with_an_easier_task_is_not_solved() {
    let easier = TaskSource::Text(source(TASK).text().replace("crashes = 0", "crashes >= 0"));
    let read = Task::parse(easier.text()).expect("the task is valid");
    let [first, second] = ["kill n2; transfer n5", "kill n3; transfer n5"]
        .map(|lines| address(&easier, &attempt(&read, lines).run));
    let class = format!("{first}\n{}\n", handed_in("transfer n5"));
    assert_eq!(
        verdicts(&mark(&class, None)),
        [Verdict::Error, Verdict::Solved]
    );
    let alone = Marking::new(&first, None).expect_err("one text proves nothing");
    assert!(alone.contains("supply its name or file"), "{alone}");

    let stuffed = mark(
        &format!("{first} {second}\n{}\n", handed_in("transfer n5")),
        None,
    );
    assert_eq!(stuffed.origin(), "a-crown-for-n5, named by 1 of 2 links");

    let both = format!("{first}\n{second}\n");
    assert_eq!(
        verdicts(&mark(&both, Some(source(TASK)))),
        [Verdict::Error; 2]
    );
    let saved = TaskSource::Text(easier.text().replace('\n', "\r\n"));
    assert_eq!(verdicts(&mark(&both, Some(saved))), [Verdict::Solved; 2]);
    assert!(
        mark(&both, None)
            .origin()
            .starts_with("the task embedded in 2 of 2 links")
    );
}

#[test]
fn the_teachers_file_judges_links_without_its_solution_or_with_other_prose() {
    let text = super::text_with_goal("crashes >= 1");
    let own = TaskSource::Text(text.clone());
    let played = Task::parse(&text).unwrap();
    let (linked, _) = TaskSource::from_fragment(&own.to_fragment().unwrap())
        .unwrap()
        .unwrap();
    assert_eq!(linked.text(), text.split("## Solution").next().unwrap());

    let corrected = TaskSource::Text(text.replace("Do it.", "Please\ndo it."));
    let links = [(&own, "kill n2"), (&corrected, "kill n3")]
        .map(|(version, lines)| address(version, &attempt(&played, lines).run));
    let class = format!("{}\n{}\n", links.join("\n"), handed_in("transfer n5"));
    for given in [Some(own), Some(corrected), None] {
        assert_eq!(
            verdicts(&mark(&class, given)),
            [Verdict::Solved, Verdict::Solved, Verdict::Error]
        );
    }
    let scattered = "task=two-crashes\ntask=lights-out\ntask=a-new-leader\n";
    assert!(Marking::new(scattered, None).is_err_and(|error| error.contains("--task")));
}

#[test]
fn runs_that_begin_alike_are_noted_but_nobody_copies_from_themselves() {
    let first = handed_in("run 7ms; heal; run 3ms; transfer n5");
    let extended = handed_in("run 7ms; heal; run 3ms; transfer n5; run 1ms; heal");
    let redone = handed_in("run 7ms; heal; run 4ms; transfer n5");
    for (student, link, verdict, ending) in [
        (
            "student 2,b@example.org",
            &first,
            Verdict::Copy,
            "the same run as line 2, to the microsecond",
        ),
        (
            "student 2,",
            &extended,
            Verdict::Solved,
            "the first 2 actions are those of line 2, to the microsecond",
        ),
        (
            "student 2,",
            &redone,
            Verdict::Solved,
            "the first action is that of line 2, to the microsecond",
        ),
        (
            "STUDENT  1,private@example.org",
            &first,
            Verdict::Solved,
            "whether that is the same student",
        ),
        (
            "students 1,b@example.org",
            &first,
            Verdict::Copy,
            "to the microsecond",
        ),
        (
            "me again,A@example.org",
            &first,
            Verdict::Solved,
            "handed in twice",
        ),
        ("student 1,", &redone, Verdict::Solved, "to n5"),
    ] {
        let marking = mark(
            &format!("Name,Email,Link\nstudent 1,a@example.org,{first}\n{student},{link}\n"),
            None,
        );
        let row = &marking.rows()[1];
        assert!(
            row.verdict == verdict && row.note.ends_with(ending),
            "{row:?}"
        );
        assert!(
            marking
                .to_csv()
                .starts_with("line,name,verdict,actions,note,link,Email\n")
        );
        // The teacher decides on the first student's credit only if another student may have the same run.
        let is_open = *link == first && ending != "handed in twice";
        let cells = format!(",a@example.org,{}\n", if is_open { "" } else { "1" });
        assert!(marking.to_spreadsheet().contains(&cells), "{student}");
    }
}

/// Each has the line of student 1, who hands in `LINK`. Student 2 follows, and hands in nothing.
const EXPORTS: &[(usize, &str)] = &[
    (1, "student 1 LINK\nstudent 2\n"),
    (3, "# Week 3\n\nstudent 1: <LINK>.\nstudent 2:\n"),
    (1, "student 1,LINK\r\nstudent 2,\r\n"),
    (
        2,
        "Name\tLink\nstudent 1\tLINK\nstudent 2\t\n\t\nTotal\t1\n",
    ),
    (
        5,
        "\u{feff}sep=;\r\nHomework of the students\r\n\r\nNachname;Vorname;Abgabe\r\nstudent;1;LINK\r\nstudent;2;\r\n",
    ),
    (
        2,
        "Identifier,\"Full name\",\"Email address\",Status,\"Online text\"\n\
         \"Participant 7\",\"student 1\",s1@example.org,Submitted,\"<p>Here,&nbsp;it is: <a href=\"\"HTML\"\">SHORT...</a></p>\"\n\
         \"Participant 8\",\"student 2\",s2@example.org,\"No submission\",\n",
    ),
    (
        3,
        "Student,ID,Section,Task (12)\n    Points Possible,,,1\nstudent 1,7,A,HTML\nstudent 2,8,A,\n",
    ),
    (
        2,
        "Timestamp,Your name,File name,Your link\n2026/01/05 9:00,student 1,a.txt,\
         https://filter.example.org/?url=ENCODED&data=05\n2026/01/05 9:01,student 2,,\"I could\nnot do it\"\n",
    ),
];

#[test]
fn tables_are_read_as_platforms_export_them() {
    let link = handed_in("transfer n5");
    let encoded = link
        .replace('#', "%23")
        .replace('=', "%3D")
        .replace('&', "%26");
    for (line, export) in EXPORTS {
        let text = export
            .replace("HTML", &link.replace('&', "&amp;"))
            .replace("SHORT", &link[..45])
            .replace("ENCODED", &encoded)
            .replace("LINK", &link);
        let marking = mark(&text, None);
        let summary = |row: &Row| (row.line, row.name.clone(), row.verdict);
        let found: Vec<_> = marking.rows().iter().map(summary).collect();
        let expected = [
            (*line, "student 1".to_owned(), Verdict::Solved),
            (line + 1, "student 2".to_owned(), Verdict::Open),
        ];
        assert_eq!(found, expected, "{export}");
        assert!(link.ends_with(&marking.rows()[0].link), "{export}");
    }
}

#[test]
fn a_file_that_is_no_list_of_links_is_refused_with_the_reason() {
    for (text, complaint) in [
        (String::new(), "no link"),
        ("#task=nothing".to_owned(), "supply its name"),
        (format!("task={TASK}\n").repeat(2_001), "more than 2000"),
    ] {
        let error = Marking::new(&text, None).expect_err(complaint);
        assert!(error.contains(complaint), "{error}");
    }
}

#[test]
fn no_cell_of_the_result_is_a_formula() {
    let text = format!("name,link\n@SUM(A1),task={TASK}\n\"+1;-2, \"\"3\"\" 4\",\n");
    assert_eq!(
        mark(&text, None).to_csv(),
        "line,name,verdict,actions,note,link\n\
         2,'@SUM(A1),open,,the link contains the task but no run; use `Hand in',task=a-crown-for-n5\n\
         3,\"'+1;'-2, \"\"3\"\" 4\",open,,no link was handed in,\n"
    );
}

#[test]
fn a_huge_or_impossible_run_ends_with_a_verdict() {
    let played = attempt(&task(TASK), "kill all");
    let last = played
        .run
        .recording()
        .actions
        .last()
        .expect("there are actions");
    let heal = RecordedAction {
        action: Action::Heal,
        ..last.clone()
    };
    let lines = [vec![heal; 50_000], vec![last.clone()], Vec::new()].map(|more| {
        let mut recording = played.run.recording().clone();
        recording.actions.extend(more);
        let run = link::encode(&recording).expect("the run fits a link");
        format!("task={TASK}&{run}&at=1.{}\n", u64::MAX)
    });
    let marking = mark(&lines.concat(), None);
    assert_eq!(
        verdicts(&marking),
        [Verdict::Error, Verdict::Error, Verdict::Open]
    );
    assert_eq!(marking.rows()[0].note, "the run is longer than tasks allow");
}

#[test]
fn identical_hand_ins_are_treated_alike_whichever_comes_first() {
    let link = handed_in("run 7ms; transfer n5");
    for (other, verdict) in [
        ("Bo Miller,b@example.org", Verdict::Copy),
        ("Ada Lind,b@example.org", Verdict::Solved),
    ] {
        let rows = [
            format!("Ada Lind,a@example.org,{link}\n"),
            format!("{other},{link}\n"),
        ];
        for [first, second] in [[0, 1], [1, 0]] {
            let marking = mark(
                &format!("Name,Email,Link\n{}{}", rows[first], rows[second]),
                None,
            );
            assert_eq!(verdicts(&marking), [verdict; 2]);
            assert_eq!(marking.results().earned, [Earned::Undecided; 2]);
            for (row, line) in marking.rows().iter().zip([3, 2]) {
                assert!(
                    row.note.contains(&format!("the same run as line {line}")),
                    "{row:?}"
                );
            }
        }
    }
}
