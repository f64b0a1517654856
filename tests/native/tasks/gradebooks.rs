//! Filling the gradebooks that learning platforms export. All names are made up.

use glassraft_assignments::homework::{
    Content, Document, Export, Marking, Overrides, Policy, Results, Roster, ScaleError,
};
use glassraft_assignments::{Assignment, Gradebook, Points, StudentMarks};

use super::platforms::{WEEK, marked, roster, with_links};
use super::{address, attempt, source, task};

const CANVAS: &str = "Student,ID,SIS Login ID,Section,Week 2 (880),Week 3 (881),Week 30 (882),Current Score\n\
    ,,,,,Manual Posting,,\n    Points Possible,,,,5.00,2.50,1.00,(read only)\n";

fn export(text: &str) -> Export {
    let opened = Document::new(String::new(), Content::Text(text.to_owned()));
    Export::read(text.into(), &[opened]).unwrap_or_else(|reason| panic!("{reason}: {text}"))
}

/// Fills a gradebook in which `{old>new}` stands for each cell that has to change, with the assignment's own points. Returns the notes.
#[track_caller]
fn fill(results: &Results, text: &str) -> String {
    let policy = Policy {
        out_of: results.out_of,
        zero_missing: false,
    };
    fill_by(policy, results, text)
}

/// Like [`fill`], under a policy. A warning is the last line of the notes.
#[track_caller]
fn fill_by(policy: Policy, results: &Results, text: &str) -> String {
    let [before, after] = [0, 1].map(|side| {
        let parts = text.split(['{', '}']).enumerate();
        String::from_iter(parts.map(|(at, part)| {
            if at % 2 == 0 {
                part
            } else {
                part.split('>').nth(side).unwrap()
            }
        }))
    });
    let book = export(&before);
    let filled = book
        .fill(
            book.column_for(&results.title).expect(text),
            results,
            policy,
        )
        .unwrap();
    let notes = Vec::from_iter(
        filled
            .notes
            .iter()
            .chain(&filled.warning)
            .map(ToString::to_string),
    )
    .join("\n");
    assert_eq!(String::from_utf8(filled.bytes).unwrap(), after, "{notes}");
    notes
}

#[test]
fn only_the_cells_of_the_marks_change() {
    let results = marked(&[
        ("Ada Brandt_101_assignsubmission_file/a.txt", "«Ada Brandt»"),
        ("Bo Miller_102_assignsubmission_file/a.txt", "«Bo Miller?»"),
    ])
    .results();
    for text in [
        "\u{feff}Identifier,\"Full name\",\"Online text\",Grade,\"Maximum Grade\",\"Last modified (grade)\"\r\n\
         \"Participant 102\",\"Bo Miller\",\"<p>a, \"\"b\"\"\r\nc</p>\",{>1.5},2.50,-\r\n\r\n\"Participant 103\",\"Ada Brandt\",,,2.50,-\r\n\"Participant 101\",\"Ada Brandt\",,{>2.5},2.50,-",
        "ID,Status,Bewertung,Bestwertung,\"Zuletzt geändert (Bewertung)\"\nTeilnehmer/in101,,{>\"2,5\"},\"2,50\",-\nTeilnehmer/in102,,{>\"1,5\"},\"2,50\",-\n",
        "\"First name\",\"Last name\",\"ID number\",\"Assignment: Week 3 (Real)\",\"Assignment: Week 3 (Percentage)\",\"Course total (Real)\"\n\
         Ada,Brandt,007001,{->2.5},-,-\nBo,Miller,007002,{->1.5},-,-\n=Eli,Stone,007003,-,-,-\n",
        &format!(
            "{CANVAS}\"Brandt, Ada\",4101,ab,A,4.00,{{>2.5}},,80.00\n\"Miller, Bo\",4102,bm,A,EX,\"{{>1.5}}\",,\n"
        ),
        "LastName;FirstName;ID;Section;Week 2 (880);Week 3: Raft (881)\nBrandt;Ada;4101;A;4,00;{>2,5}\nMiller;Bo;4102;A;{>;1,5}\n",
        "OrgDefinedId,Last Name,First Name,Week 3 Points Grade <Numeric MaxPoints:2.5 Weight:10>,End-of-Line Indicator\r#007001,Brandt,Ada,{>2.5},#\r#007002,Miller,Bo,{>1.5},#\r",
    ] {
        let notes = fill(&results, text);
        assert!(
            notes.contains(": 2 of ")
                && notes.contains("are out of 2.5.")
                && !notes.contains("is out of")
                && !notes.contains("yourself"),
            "{notes}"
        );
    }
}

#[test]
fn the_teacher_learns_of_every_mark_that_is_not_simply_entered() {
    let form = "Name,Link\nAda Brandt,«Ada Brandt»\nAda Brandt,«Ada Brandt?»\nBo Miller,«Bo Miller»\nLi Wei,«Li Wei»\nCy Lind,«Someone Else»\nEli Stone,";
    let rows = "Ada Brandt,4101,,,,{1.00>2.5},,\nBo Miller,4102,,,,EX,,\nLi Wei,4103,,,,,,\nLi Wei,4104,,,,,,\nCy Lind,4105,,,,,,\nEli Stone,4106,,,,2,,\n";
    let notes = fill(
        &marked(&[("", form)]).results(),
        &(CANVAS.replace("2.50", "100") + rows),
    );
    let endings = [
        "1 of 6.",
        "out of 2.5.",
        "yourself: Li Wei (line 5)",
        "Li Wei; Li Wei; Cy Lind",
        "Bo Miller (EX)",
        "replaced: Ada Brandt (1.00)",
        "unchanged: Eli Stone",
        "out of 100, but perfect work earns 2.5.",
    ];
    assert_eq!(notes.lines().count(), endings.len(), "{notes}");
    assert!(
        notes
            .lines()
            .zip(endings)
            .all(|(note, end)| note.ends_with(end)),
        "{notes}"
    );
}

#[test]
fn a_column_is_not_guessed() {
    let book = export(&format!("{CANVAS}Ada Brandt,4101,ab,A,4.00,,,\n"));
    assert_eq!(
        ["Week 4", "Week", "week 30"].map(|title| book.column_for(title)),
        [None, None, Some(6)]
    );
    assert_eq!(
        ["Week 2", "F", "7", "ID"].map(|name| book.column_named(name)),
        [Some(4), Some(5), Some(6), None]
    );
    let refusal = book
        .fill(
            7,
            &marked(&[("", "Ada Brandt «Ada Brandt»")]).results(),
            Policy::default(),
        )
        .unwrap_err();
    assert_eq!(
        refusal.wording().to_string(),
        "The column Current Score does not take points."
    );
}

#[test]
fn a_single_task_earns_its_share_of_the_columns_points() {
    let [failed, solved] = ["heal", "kill n1"].map(|line| {
        address(
            &source("a-new-leader"),
            &attempt(&task("a-new-leader"), line).run,
        )
    });
    // Without dates, nothing says which link is the newer.
    for (later, earlier, cell) in [("2026-01-10", "2026-01-09", "{>4}"), ("", "", "")] {
        let mut marking = Marking::new(
            &format!("Time,Name,Link\n{later},Ada Brandt,{solved}\n{earlier},Ada Brandt,{failed}"),
            None,
        )
        .unwrap();
        marking.advance(|| false);
        let results = marking.results();
        fill(
            &results,
            &format!(
                "Student,ID,Group project (7),{} (8)\nPoints Possible,,5,4\nAda Brandt,4101,,{cell}\n",
                results.title
            ),
        );
    }
}

#[test]
fn no_mark_goes_to_another_student() {
    let book = "Student,ID,SIS Login ID,Week 3 (8)\nAda Brandt,4101,a@example.org,{>2.5}\nLi Na Wei,10234,l@example.org,\nBo Miller,41022,b@example.org,\n";
    for form in [
        "Name,ID,Link\nAda Brandt,4101,«Ada Brandt»\nBo Miller,987,«Bo Miller»",
        "Name,Student number,Link\nAda Brandt,4101,«Ada Brandt»\nBo Miller,41023,«Bo Miller»",
        "Name,ID,Link\nAda Brandt,4101,«Ada Brandt»\nLi Wei,41022,«Li Wei»",
        "ID,Email,Link\n10234,a@example.org,«a@example.org»",
    ] {
        fill(&marked(&[("", form)]).results(), book);
    }
}

/// Ada has earned all of the 2.5 points, and Bo 1.5.
fn two_students() -> Results {
    marked(&[(
        "",
        "Name,Link\nAda Brandt,«Ada Brandt»\nBo Miller,«Bo Miller?»",
    )])
    .results()
}

#[test]
fn marks_are_scaled_to_the_maximum_and_never_entered_without_one() {
    let results = two_students();
    let chosen = Policy {
        out_of: Some(10_000),
        zero_missing: false,
    };
    let scaled = "out of 100 instead of 2.5.";
    for (heading, marks, after_choice) in [
        ("Assignment: Week 3 (Real)", None, scaled),
        ("Week 3", None, scaled),
        ("Week 3 (881)", None, scaled),
        ("Assignment: Week 3 (Percentage)", None, scaled),
        ("Aufgabe: Week 3 (Prozentwert)", None, scaled),
        (
            "Week 3 [Total Pts: 100 Score] |881",
            Some(["100", "60"]),
            scaled,
        ),
        (
            "Week 3 [Puntos totales: 100 Puntuación] |881",
            Some(["100", "60"]),
            scaled,
        ),
        (
            "Week 3 [Total Pts: 10] |881",
            Some(["10", "6"]),
            "earns 100.",
        ),
        ("Week 3 [Total Pts: 1,000 Score] |881", None, scaled),
        (
            "Week 3 [Total Pts: 2.5 Percentage] |881",
            None,
            "earns 100.",
        ),
        (
            "Week 3 Points Grade <Numeric MaxPoints:20>",
            Some(["20", "12"]),
            "earns 100.",
        ),
    ] {
        let book = |[ada, bo]: [&str; 2]| {
            format!("Last Name,First Name,\"{heading}\"\nBrandt,Ada,{ada}\nMiller,Bo,{bo}\n")
        };
        let changed = |[ada, bo]: [&str; 2]| book([&format!("{{>{ada}}}"), &format!("{{->{bo}}}")]);
        if let Some(cells) = marks {
            let notes = fill_by(Policy::default(), &results, &changed(cells));
            assert!(notes.ends_with("instead of 2.5."), "{notes}");
        } else {
            let refusal = export(&book(["", "-"])).fill(2, &results, Policy::default());
            assert_eq!(
                refusal.err(),
                Some(ScaleError::UnknownMaximum(heading.to_owned()))
            );
        }
        let notes = fill_by(chosen, &results, &changed(["100", "60"]));
        assert!(notes.ends_with(after_choice), "{notes}");
    }
}

#[test]
fn scaled_marks_are_rounded_and_replace_placeholders_and_percentages() {
    let policy = Policy {
        out_of: Some(333),
        zero_missing: false,
    };
    let book = "Name;Week 3\nAda Brandt;{Needs Grading>3,33}\nBo Miller;{85,00 %>2}\n";
    let notes = fill_by(policy, &two_students(), book);
    assert!(notes.ends_with("replaced: Bo Miller (85,00 %)"), "{notes}");
}

#[test]
fn only_an_unambiguous_number_of_points_is_accepted() {
    assert_eq!(
        ["100", " 7,5 ", "0.25"].map(|typed| Policy::read_points(typed).ok()),
        [10_000, 750, 25].map(Some)
    );
    for typed in [
        "",
        "0",
        "-5",
        "1,000",
        "1.000",
        "50%",
        "1e2",
        "ten",
        "10001",
        "99999999999",
    ] {
        assert!(Policy::read_points(typed).is_err(), "{typed}");
    }
}

#[test]
fn zeros_go_only_into_the_empty_cells_of_students_without_a_link() {
    let form =
        "Name,Link\nAda Brandt,«Ada Brandt»\nLi Wei,«Li Wei»\nCy Lind,«Someone Else»\nEli Stone,";
    let results = marked(&[("", form)]).results();
    let book = "Student,ID,Week 3 (8)\nAda Brandt,1,{>2.5}\nLi Wei,2,\nLi Wei,3,\nCy Lind,4,\nEli Stone,5,{>0}\n\
        Fay Orr,6,{->0}\nGus Park,7,EX\nHal Quist,8,2\nIda Ross,9,Needs Grading\n";
    let notes = fill_by(
        Policy {
            out_of: Some(250),
            zero_missing: true,
        },
        &results,
        book,
    );
    assert!(
        notes.contains("given 0: Eli Stone; Fay Orr\nCheck these zeros")
            && !notes.contains("empty cell"),
        "{notes}"
    );
    let unasked = fill(&results, &book.replace("{>0}", "").replace("{->0}", "-"));
    assert!(unasked.contains("counting it as 0"), "{unasked}");
}

#[test]
fn a_maximum_may_separate_its_thousands() {
    let results = marked(&[("", "Name,ID,Link\nAda Brandt,4101,«Ada Brandt»")]).results();
    for maximum in ["1,000.00", "1.000,00"] {
        let book = format!(
            "Student,ID,Week 3 (8)\nPoints Possible,,\"{maximum}\"\nAda Brandt,4101,{{>1000}}\n"
        );
        let notes = fill_by(Policy::default(), &results, &book);
        assert!(notes.contains("out of 1000 instead"), "{notes}");
    }
}

/// The name of a file from *Save as file* is the same for everybody, apart from what a browser adds.
#[test]
fn files_that_the_app_has_saved_get_their_grades() {
    let files = [
        ("glassraft-assignment.txt", "«Zoë Müller»"),
        ("glassraft-assignment (1).txt", "«Ben Okafor?»"),
        (
            "class.csv",
            "Name,Email\nBen Okafor,b@example.org\nZoë Müller,z@example.org",
        ),
    ];
    let in_folder = files.map(|(name, text)| (format!("week 3/{name}"), text));
    let in_folder = in_folder
        .each_ref()
        .map(|(name, text)| (name.as_str(), *text));
    for input in [&files[..2], &files, &in_folder[..2], &in_folder] {
        let book = marked(input);
        let mut grades = Vec::from_iter(
            book.rows()
                .iter()
                .map(|row| (row.name.as_str(), row.grade())),
        );
        grades.sort_by_key(|(name, _)| *name);
        assert_eq!(
            grades,
            [
                ("Ben Okafor", Some(Points(150))),
                ("Zoë Müller", Some(Points(250)))
            ],
            "{input:?}"
        );
        assert!(book.to_spreadsheet().contains(",Zoë Müller,"), "{input:?}");
    }
    let alone = marked(&[in_folder[0], files[2]]);
    assert_eq!(
        (alone.rows().len(), alone.rows()[0].grade()),
        (2, Some(Points(250)))
    );
}

#[test]
fn a_name_in_the_wrong_encoding_costs_no_marks() {
    let mut archive = Document::new("all.zip/".to_owned(), Content::Text(String::new()));
    archive.guessed_encoding = Some("cp850".to_owned());
    let file =
        |path: &str, text: &str| Document::new(path.to_owned(), Content::Text(with_links(text)));
    let documents = [
        archive,
        file("all.zip/Øukasz Wr¾bel.txt", "«Łukasz Wróbel»"),
        file("all.zip/═§ðí├¸.txt", "«2026004»"),
        file("all.zip/└¯╗¬.txt", "«李华»"),
        file("all.zip/└¯├¸.txt", "«Zoë Müller»"),
        file("all.zip/Zoe Muller.txt", "«Zoë Müller»"),
        file(
            "class.csv",
            "Name,Email\nŁukasz Wróbel,l@example.org\n王小明,w@example.org",
        ),
    ];
    let roster = Roster::from_documents(&documents, &Overrides::default()).unwrap();
    let mut book = Gradebook::new(Assignment::parse(WEEK).unwrap(), roster);
    book.advance(|| false);
    let grade = |name: &str| {
        book.rows()
            .iter()
            .find(|row| row.name == name)
            .map(StudentMarks::grade)
    };
    assert_eq!(grade("Łukasz Wróbel"), Some(Some(Points(250))));
    assert_eq!(grade("李华"), Some(Some(Points(250))));
    assert_eq!(grade("└¯├¸"), Some(None), "a copy under a garbled name");
    assert_eq!(grade("王小明"), Some(None), "{:?}", book.rows());
    let zeros = Policy {
        out_of: Some(250),
        zero_missing: true,
    };
    fill_by(
        zeros,
        &book.results(),
        "Name,Week 3\nŁukasz Wróbel,{>2.5}\n王小明,\n",
    );
}

#[test]
fn nobody_gets_a_zero_while_a_saved_task_has_no_name() {
    let link = |line| {
        address(
            &source("a-new-leader"),
            &attempt(&task("a-new-leader"), line).run,
        )
    };
    let solved = link("kill n1");
    let failed = link("heal");
    let files = [
        ("glassraft-task.txt", &*solved),
        ("glassraft-task (1).txt", &*failed),
    ];
    let mut marking = Marking::of(roster(&files), None).unwrap();
    marking.advance(|| false);
    let results = marking.results();
    let zeros = Policy {
        out_of: Some(100),
        zero_missing: true,
    };
    fill_by(
        zeros,
        &results,
        &format!("Name,{}\nAda Brandt,\n", results.title),
    );
}
