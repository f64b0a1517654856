//! The downloads of learning platforms, and the joining of a student's rows. All names are made up.

use glassraft_assignments::homework::{Content, Document, Marking, Overrides, Roster, attachment};
use glassraft_assignments::{Assignment, Gradebook, Work};

pub(super) const WEEK: &str =
    "---\nassignment: Week 3\n---\n# Question: commit\npoints: 1.5\n# Question: vote\n";

/// Replaces `«Ada»` by her link with 2.5 points, `«Ada?»` by an older one with 1.5, and `«»` by the teacher's.
pub(super) fn with_links(text: &str) -> String {
    let assignment = Assignment::parse(WEEK).unwrap();
    let link = |written: &str| {
        let (name, answers) = written
            .strip_suffix('?')
            .map_or((written, 2), |name| (name, 1));
        let Some(mut work) = Work::new(&assignment, name, 0) else {
            return assignment.to_fragment();
        };
        for (at_ms, part) in (10..).zip(&assignment.parts[..answers]) {
            let variant = assignment.variant(name, part);
            work.set_answer(
                variant,
                Some(part.question(variant).unwrap().right()),
                at_ms,
            );
        }
        work.to_fragment().unwrap()
    };
    let parts = text.split(['«', '»']).enumerate();
    parts
        .map(|(at, part)| {
            if at % 2 == 0 {
                part.to_owned()
            } else {
                format!("https://example.org/#{}", link(part))
            }
        })
        .collect()
}

/// In a workbook, a line `=NAME` begins a sheet, and bars separate the cells.
pub(super) fn roster(files: &[(&str, &str)]) -> Roster {
    let sheet = |text: &str| {
        let (name, rows) = text.split_once('\n').unwrap();
        (
            name.to_owned(),
            (1..)
                .zip(
                    rows.lines()
                        .map(|row| row.split('|').map(with_links).collect()),
                )
                .collect(),
        )
    };
    let document = |(path, text): &(&str, &str)| {
        let content = match text.strip_prefix('=') {
            Some(sheets) => Content::Sheets(sheets.split("\n=").map(sheet).collect()),
            None if path.ends_with(".pdf") => Content::Unreadable("it is a PDF file".to_owned()),
            None => Content::Text(with_links(text)),
        };
        Document::new((*path).to_owned(), content)
    };
    Roster::from_documents(
        &Vec::from_iter(files.iter().map(document)),
        &Overrides::default(),
    )
    .unwrap()
}

pub(super) fn marked(files: &[(&str, &str)]) -> Gradebook {
    let mut book = Gradebook::new(Assignment::parse(WEEK).unwrap(), roster(files));
    book.advance(|| false);
    book
}

/// Checks each name with its grade, or with its status if it has none, and a part of the notes.
#[track_caller]
fn check(files: &[(&str, &str)], expected: &str, note: &str) {
    let book = marked(files);
    let rows = book.rows().iter().map(|row| {
        format!(
            "{} {}",
            row.name,
            row.grade()
                .map_or(row.status.name().to_owned(), |points| points.to_string())
        )
    });
    let notes = Vec::from_iter(roster(files).notes.iter().map(ToString::to_string)).join("\n");
    assert_eq!(
        Vec::from_iter(rows).join("; "),
        expected,
        "{files:?}\n{notes}"
    );
    assert!(notes.contains(note), "{files:?}\n{notes}");
}

#[test]
fn a_class_list_adds_only_those_who_have_handed_in_nothing() {
    for path in [
        "all/Jörg van Dam_101_assignsubmission_file/a.txt",
        "all/vandamjörg_4101_20001_a.txt",
        "all/van_dam_jorg4101_question_7_20001_a.txt",
        "all/3101-2002 - Jörg van Dam - Jan 5, 2026 900 AM/a.txt",
        "Week/Abgaben/van_Dam_Joerg_j_dam_40101/a.txt",
        "all/Jo\u{308}rg van Dam.txt",
    ] {
        for list in [
            "First name;Last name;Email\nJörg;van Dam;j@example.org\nEli;Stone;e@example.org",
            "Jörg van Dam\nEli Stone",
        ] {
            check(
                &[(path, "«Jörg van Dam»"), ("class.csv", list)],
                "Jörg van Dam 2.5; Eli Stone 0",
                "were joined",
            );
        }
    }
}

#[test]
fn an_identifier_counts_for_more_than_a_name() {
    let list = (
        "class.csv",
        "Student,ID,Login\n\"Wei, Li\",4101,lw1\n\"Wei, Li\",4102,lw2\n\"Roth, Ada\",4103,ab3",
    );
    let files = [
        list,
        ("all/weili_4102_2001_a.txt", "«Li Wei»"),
        ("all/brandtada_4103_2002_a.txt", "«Ada Brandt»"),
    ];
    check(&files, "Wei, Li 0; Wei, Li 2.5; Roth, Ada 2.5", "");
    check(
        &[
            list,
            (
                "form.csv",
                "Name,Username,Link\nAda Brandt,AB3,«Ada Brandt»",
            ),
        ],
        "Wei, Li 0; Wei, Li 0; Roth, Ada 2.5",
        "same identifier",
    );
    // A form numbers its responses, and a list its rows.
    let counted = [
        ("class.csv", "ID,Name\n1,Ada Brandt\n2,Bo Miller"),
        ("form.csv", "ID,Name,Link\n1,Bo Miller,«Bo Miller»"),
    ];
    check(&counted, "Ada Brandt 0; Bo Miller 2.5", "");
}

#[test]
fn doubtful_rows_stay_apart_and_are_listed() {
    for (list, form, expected) in [
        (
            "Li Wei,a@example.org\nLi Wei,b@example.org",
            "Li Wei,",
            "Li Wei unconfirmed; Li Wei unconfirmed; Li Wei 2.5",
        ),
        (
            "Li Wei,a@example.org\nBo Lind,",
            "Li Wei,c@example.org",
            "Li Wei unconfirmed; Bo Lind 0; Li Wei 2.5",
        ),
        (
            "Li Na Wei,\nBo Lind,",
            "Li Wei,",
            "Li Na Wei unconfirmed; Bo Lind 0; Li Wei 2.5",
        ),
        (
            "Li Wei,a@example.org\nBo Lind,bob@example.org",
            "Li Wei,bob@example.org",
            "Li Wei unconfirmed; Bo Lind unconfirmed; Li Wei 2.5",
        ),
    ] {
        let files = [
            ("class.csv", &*format!("Name,Email\n{list}")),
            ("form.csv", &format!("Name,Email,Link\n{form},«Li Wei»")),
        ];
        check(&files, expected, "were kept apart: Li ");
    }
    let groups = [
        ("a.csv", "Name,Link\nLi Wei,«Li Wei»"),
        ("b.csv", "Name,Link\nLi Wei,\nBo Lind,«Bo Lind»"),
    ];
    check(
        &groups,
        "Li Wei 2.5; Li Wei unconfirmed; Bo Lind 2.5",
        "Li Wei (line 2); Li Wei (line 4)",
    );
}

#[test]
fn similar_students_and_folders_of_a_class_are_not_merged() {
    for files in [
        &[(
            "",
            "Name,Project number,Link\nDaniel Kim,B12,«Daniel Kim»\nDaniela Kim,B12,«Daniela Kim?»",
        )][..],
        &[(
            "",
            "Name,Email,Partner email,Link\nDaniel Kim,a@example.org,b@example.org,«Daniel Kim»\nDaniela Kim,b@example.org,a@example.org,«Daniela Kim?»",
        )],
        &[
            ("Distributed_Systems_CS_451/Daniel Kim.txt", "«Daniel Kim»"),
            (
                "Distributed_Systems_CS_451/Daniela Kim.txt",
                "«Daniela Kim?»",
            ),
        ],
    ] {
        check(files, "Daniel Kim 2.5; Daniela Kim 1.5", "");
    }
}

#[test]
fn a_student_whose_file_has_an_odd_name_does_not_get_0() {
    let list = (
        "class.csv",
        "Name,Login,ID\nAda Brandt,abrandt,20261\nBo Miller,bmiller,20262",
    );
    for (path, expected) in [
        ("abrandt.txt", "Ada Brandt 2.5; Bo Miller 0"),
        ("hw3_20261.txt", "Ada Brandt 2.5; Bo Miller 0"),
        (
            "mine.txt",
            "Ada Brandt unconfirmed; Bo Miller 0; mine unconfirmed",
        ),
    ] {
        check(&[list, (path, "«Ada Brandt»")], expected, "");
    }
    // Brightspace's numbers are not those of the university.
    let files = [
        list,
        ("31011-7 - Ada Brandt - Jan 9/a.txt", "«Ada Brandt»"),
        ("31012-7 - Bo Miller - Jan 9/a.pdf", ""),
    ];
    check(&files, "Ada Brandt 2.5; Bo Miller error", "");
}

#[test]
fn blackboards_receipts_name_the_students() {
    let files = [
        (
            "raft_lab_ada_brandt_attempt_2026-01-05-09-00-00.txt",
            "Name: Ada Brandt (ada_brandt)\n",
        ),
        (
            "raft_lab_ada_brandt_attempt_2026-01-05-09-00-00_a.txt",
            "«Ada Brandt»",
        ),
        (
            "raft_lab_es4417_attempt_2026-01-05-09-00-00.txt",
            "Name: Eli Stone (es4417)\nSubmission Field:\n<p>«Eli Stone»</p>",
        ),
        (
            "Week_3_bo_brandt_attempt_2026-01-05-09-00-00_a.txt",
            "«Bo Brandt»",
        ),
    ];
    check(
        &files,
        "Ada Brandt 2.5; Eli Stone 2.5; bo_brandt 2.5",
        "work: 3.",
    );
    assert_eq!(
        roster(&files).students[0].identity,
        ["ada_brandt", "Ada Brandt"]
    );
    assert_eq!(
        attachment(files[3].0),
        Some(("bo_brandt".to_owned(), "a.txt".to_owned()))
    );
    let german = files[3].0.replace("attempt", "Versuch");
    assert_eq!(attachment(&german), attachment(files[3].0));
}

#[test]
fn the_results_of_a_quiz_have_one_row_for_each_student() {
    for text in [
        r#"[[{"lastname":"Brandt","firstname":"Ada","response1":"«Ada Brandt»"},{"lastname":"Stone","firstname":"Eli","response1":"-"}]]"#,
        r#"[[["Brandt","Ada","a@example.org","«Ada Brandt»"],["Stone","Eli","e@example.org","-"]]]"#,
        "Surname,First name,Question 1,Response 1\nBrandt,Ada,Open «»,«Ada Brandt»\nStone,Eli,Open «»,-",
        "Name,Email,Link\nBrandt Ada,a@example.org,«Ada Brandt»\nStone Eli,,\nAda Brandt,A@example.org,«Ada Brandt?»",
        "From: Brandt Ada\n«Ada Brandt»\n> «Ada Brandt?»\n> «»\nFrom: Stone Eli\nSorry\n> «»",
        "=Results\nName|Login\nBrandt Ada|ab\nStone Eli|es\n=Brandt A\nResults of pass 1 for Brandt Ada\nResult|«Ada Brandt»\n=Stone Eli\nResult|",
    ] {
        check(&[("results", text)], "Brandt Ada 2.5; Stone Eli 0", "");
    }
}

#[test]
fn every_file_of_a_download_is_accounted_for() {
    let index = "<table><tr><td colspan=2>Brandt, Ada<tr><td>a.txt<td>Hello<tr><td colspan=2>Miller, Bo<tr><td>a.pdf<td>Comments: «Bo Miller»</table>";
    let files = [
        (
            "all/3101-2002 - Ada Brandt - Jan 10, 2026 900 AM/a.txt",
            "«Ada Brandt»",
        ),
        (
            "all/3101-2002 - Ada Brandt - Jan 9, 2026 900 AM/a.txt",
            "«Ada Brandt?»",
        ),
        ("all/3102-2002 - Bo Miller - Jan 9, 2026 900 AM/a.pdf", ""),
        ("all/index.html", index),
        ("all/readme.txt", "Open «»"),
    ];
    for note in [
        "work: 2. Lists and tables: 0. Files of the platform or the teacher: 2. Unreadable files: 1.",
        "a.pdf: it is a PDF",
        "readme.txt was skipped",
    ] {
        check(&files, "Ada Brandt 2.5; Bo Miller 2.5", note);
    }
}

/// The links to a single task carry no time.
#[test]
fn links_are_in_the_order_of_the_platforms_dates() {
    for (newer, older) in [
        ("Jan 10, 2026 900 AM", "Jan 9, 2026 1100 PM"),
        ("Jan 9, 2026 100 PM", "Jan 9, 2026 1230 PM"),
        ("1 February, 2026 0800", "31 January, 2026 2300"),
        ("2026-01-09 2.00 p. m.", "2026-01-09 9.00 a. m."),
        ("2026年1月9日 下午2.00", "2026年1月9日 上午9.00"),
        ("10.01.2027 9:00", "2026-12-30 10:00"),
    ] {
        let paths = [newer, older].map(|date| format!("3101-2002 - Ada Brandt - {date} - a.txt"));
        let table = format!(
            "Time;Email;Link\n{newer};a@example.org;#run=1.newer1\n{older};a@example.org;#run=1.older1"
        );
        for files in [
            &[(&*paths[0], "#run=1.newer1"), (&paths[1], "#run=1.older1")][..],
            &[("form.csv", &table)],
        ] {
            assert_eq!(
                roster(files).students[0].links,
                ["run=1.older1", "run=1.newer1"],
                "{files:?}"
            );
        }
    }
}

#[test]
fn a_name_from_canvas_confirms_a_link_however_many_words_it_has() {
    for (joined, typed) in [
        ("stonemaryann", "Mary Ann Stone"),
        ("stonemaryann", "Mary Stone"),
        ("garcialopezjosemaria", "José María García López"),
        ("oneilsean", "Sean O’Neil"),
    ] {
        check(
            &[(&format!("{joined}_4101_20001_a.txt"), &format!("«{typed}»"))],
            &format!("{joined} 2.5"),
            "",
        );
    }
    check(
        &[("stonemaryann_4101_20001_a.txt", "«Eli Stone»")],
        "stonemaryann unconfirmed",
        "",
    );
}

#[test]
fn a_wide_sign_begins_no_formula() {
    let table = marked(&[(
        "",
        "Name,Link\nAda,«Ada»\n＝1+1,\nx;\u{3000}－2,\n＠Eli,\n＋3,",
    )])
    .to_spreadsheet();
    assert!(
        ["\n'＝1", "x;'\u{3000}－2", "\n'＠", "\n'＋"]
            .iter()
            .all(|cell| table.contains(cell)),
        "{table}"
    );
}

#[test]
fn a_task_that_few_links_name_is_not_taken_for_that_of_the_class() {
    for (links, count) in [
        ("#run=1.aaaaaa\n#run=1.bbbbbb\n#task=lights-out", "1 of 3"),
        ("#task=two-crashes\n#task=lights-out", "1 of 2"),
    ] {
        let question = Marking::new(links, None).unwrap_err();
        assert!(
            question.contains(count) && question.contains("--task"),
            "{question}"
        );
    }
}

#[test]
fn three_rows_that_may_be_one_student_are_reported_once() {
    let files = [
        ("a.csv", "Name,Link\nLi Wei,«Li Wei»"),
        ("b.csv", "Name,Link\nLi Wei,«Li Wei?»"),
        ("c.csv", "Name,Link\nLi Wei,\nBo Lind,«Bo Lind»"),
    ];
    let notes = Vec::from_iter(roster(&files).notes.iter().map(ToString::to_string)).join("\n");
    assert_eq!(notes.matches("kept apart").count(), 1, "{notes}");
}
