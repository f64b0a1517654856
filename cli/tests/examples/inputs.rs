//! The files that examples name without showing them.

use crate::archive::zip;
use crate::process::text;
use crate::stand_in::StandIn;

const ASSIGNMENT: &str = "week3.md";

const STUDENT: &str = "Ada Brandt";

/// Creates the file that a word of a command names, if it is known and missing.
pub(super) fn provide(word: &str, folder: &StandIn) {
    let name = match word {
        "late/" => "late/Bo Miller.txt",
        "trace-*.jsonl" => "trace-1.jsonl",
        _ => word,
    };
    if folder.path(name).exists() {
        return;
    }
    let link = || solution(folder, &["task", "two-crashes"]);
    let content: Vec<u8> = match name {
        "lecture.json" => folder.run(&["unlink", "nodes=3&seed=7"]).stdout,
        "table.txt" => "n1 1 2 4\nn2 1 2\nn3 1 3\n".into(),
        "my-lesson.md" => include_str!("../../../docs/scenes/an-election.md").into(),
        "my-lecture.md" | "week-6.md" => {
            include_str!("../../../docs/lectures/raft-in-15-minutes.md").into()
        }
        "etcd_000.log" => include_str!("../histories/etcd/old-value-after-new.log").into(),
        "etcd_002.log" => include_str!("../histories/etcd/two-writes-at-once.log").into(),
        "trace.jsonl" | "trace-1.jsonl" => {
            let trace =
                include_str!("../longest-log.jsonl").replace("\"version\":1", "\"version\":2");
            (trace + "{\"ev\":\"end\",\"failed\":true}\n").into()
        }
        ASSIGNMENT => "---\nassignment: Week 3\n---\n\n# Task: two-crashes\n".into(),
        "submissions.zip" => zip(&[
            ("Ada Brandt.txt", work(folder, STUDENT).as_bytes()),
            ("Di Novak.txt", work(folder, "Di Novak").as_bytes()),
        ]),
        "late/Bo Miller.txt" => work(folder, "Bo Miller").into(),
        "by-mail.txt" => format!("Cy Young {}\n", work(folder, "Cy Young")).into(),
        "export.csv" => {
            "Student,ID,Section,Week 3 (7)\nPoints Possible,,,8\n\"Brandt, Ada\",4101,A,\n".into()
        }
        "class.csv" => format!("name,link\n{STUDENT},{}\n", link()).into(),
        "responses.xlsx" => workbook(&[["Name", "Link"], [STUDENT, &link()]]),
        _ => return,
    };
    folder.write(name, content);
}

/// The link to the model solution, with which the output of `task` ends.
fn solution(folder: &StandIn, arguments: &[&str]) -> String {
    let printed = text(
        &folder
            .run(&[arguments, &["--base-url", "http://localhost/"]].concat())
            .stdout,
    );
    printed
        .split_whitespace()
        .last()
        .expect("it has a link")
        .to_owned()
}

fn work(folder: &StandIn, student: &str) -> String {
    provide(ASSIGNMENT, folder);
    solution(folder, &["task", ASSIGNMENT, "--student", student])
}

fn workbook(rows: &[[&str; 2]]) -> Vec<u8> {
    let cell = |value: &str| {
        format!(
            "<c t=\"inlineStr\"><is><t>{}</t></is></c>",
            value.replace('&', "&amp;")
        )
    };
    let lines = rows
        .iter()
        .map(|row| format!("<row>{}</row>", row.map(cell).concat()));
    let sheet = format!(
        "<worksheet><sheetData>{}</sheetData></worksheet>",
        lines.collect::<String>()
    );
    zip(&[
 ("_rels/.rels", br#"<Relationships><Relationship Id="a" Target="xl/workbook.xml"
                Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument"/></Relationships>"#),
        ("xl/workbook.xml", br#"<workbook><sheets><sheet name="Form" r:id="a"/></sheets></workbook>"#),
        ("xl/_rels/workbook.xml.rels", br#"<Relationships><Relationship Id="a" Target="worksheets/sheet1.xml"
                Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/worksheet"/></Relationships>"#),
        ("xl/worksheets/sheet1.xml", sheet.as_bytes()),
    ])
}
