//! Filling the gradebooks that learning platforms export. All names are made up.

use glassraft_assignments::homework::{Content, Document, Export, Marking, Policy, Results};

use super::platforms::marked;
use super::{address, attempt, source, task};

const CANVAS: &str = "Student,ID,SIS Login ID,Section,Week 2 (880),Week 3 (881),Week 30 (882),Current Score\n\
    ,,,,,Manual Posting,,\n    Points Possible,,,,5.00,2.50,1.00,(read only)\n";

fn export(text: &str) -> Export {
    let opened = Document::new(String::new(), Content::Text(text.to_owned()));
    Export::read(text.into(), &[opened]).unwrap_or_else(|reason| panic!("{reason}: {text}"))
}

/// Fills a gradebook in which `{old>new}` stands for each cell that has to change. Returns the notes.
#[track_caller]
fn fill(results: &Results, text: &str) -> String {
    fill_by(Policy::default(), results, text)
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
        "not scaled.",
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
        refusal.to_string(),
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
fn a_maximum_that_differs_or_is_unknown_gets_a_warning_until_the_marks_are_scaled() {
    let results = two_students();
    let scaled = "out of 100 instead of 2.5.";
    let policy = Policy {
        out_of: Some(10_000),
        zero_missing: false,
    };
    for (heading, before, after) in [
        ("Assignment: Week 3 (Real)", "no maximum", scaled),
        ("Week 3", "no maximum", scaled),
        ("Week 3 (881)", "no maximum", scaled),
        (
            "Assignment: Week 3 (Percentage)",
            "percentages",
            "as points.",
        ),
        ("Aufgabe: Week 3 (Prozentwert)", "percentages", "as points."),
        (
            "Week 3 [Total Pts: 100 Score] |881",
            "is out of 100,",
            scaled,
        ),
        (
            "Week 3 [Puntos totales: 100 Puntuación] |881",
            "is out of 100,",
            scaled,
        ),
        ("Week 3 [Total Pts: 10] |881", "is out of 10,", "earns 100."),
        ("Week 3 [Total Pts: 1,000 Score] |881", "no maximum", scaled),
        (
            "Week 3 [Total Pts: 2.5 Percentage] |881",
            "percentages",
            "as points.",
        ),
        (
            "Week 3 Points Grade <Numeric MaxPoints:20>",
            "is out of 20,",
            "earns 100.",
        ),
    ] {
        let book = |ada, bo| {
            format!(
                "Last Name,First Name,\"{heading}\"\nBrandt,Ada,{{>{ada}}}\nMiller,Bo,{{->{bo}}}\n"
            )
        };
        let plain = fill(&results, &book("2.5", "1.5"));
        assert!(
            plain.contains("are out of 2.5.") && plain.contains(before),
            "{plain}"
        );
        let notes = fill_by(policy, &results, &book("100", "60"));
        assert!(notes.ends_with(after), "{notes}");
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
    assert!(
        notes.contains("replaced: Bo Miller (85,00 %)\n") && notes.contains("percentages"),
        "{notes}"
    );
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
            out_of: None,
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
            "Student,ID,Week 3 (8)\nPoints Possible,,\"{maximum}\"\nAda Brandt,4101,{{>2.5}}\n"
        );
        assert!(fill(&results, &book).contains("The column is out of 1000,"));
    }
}
