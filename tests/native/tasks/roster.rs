//! Reading who has handed in what. All names are made up.

use glassraft_assignments::homework::{Content, Document, Overrides, Roster};
use glassraft_share::link;
use serde_json::json;

use glassraft_sample::sample;

use super::{address, attempt, source, task};

const NAMES: [&str; 20] = [
    "Ada Brandt",
    "Brandt, Ada",
    "Šárka Žitná",
    "Sean O’Neil",
    "王小明",
    "山田　太郎",
    "=1+1",
    "<Kim>",
    "<b>x</b>",
    "Sam Lee Jr.",
    "Eva Link",
    "Lien Nguyen",
    "\"Al\" Ruiz",
    "A &amp; B",
    "Bo  Miller",
    "student 7",
    "Sum Ting",
    "a;b|c",
    "Bo",
    "Jon Vik (no link yet)",
];

const EXCUSES: [&str; 6] = [
    "",
    "-",
    "My link does not work",
    "link",
    "I used task=easy",
    "Name, \"link\"; ID",
];

/// The headings of a time, a name, a number and an answer. The last are in a language that the reader does not know.
const HEADINGS: [[&str; 4]; 9] = [
    [
        "Timestamp",
        "What is your name?",
        "Student ID",
        "Solve https://example.org/#task=two-crashes",
    ],
    [
        "Zeitstempel",
        "Vollständiger Name",
        "Matrikelnummer",
        "Abgabe",
    ],
    [
        "Marca temporal",
        "Nombre y apellidos",
        "Número de ID",
        "Respuesta 1",
    ],
    ["Horodateur", "Nom complet", "Numéro d’étudiant", "Réponse"],
    ["Data", "Nome completo", "Matrícula", "Resposta"],
    ["タイムスタンプ", "氏名", "学籍番号", "リンク"],
    ["提交时间", "1、您的姓名", "学号", "链接"],
    ["submitted_at", "fullName", "user_id", "body"],
    ["Aika", "Nimi", "Tunnus", "Vastaus"],
];

/// A linear congruential generator, which gives the same classes everywhere.
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1);
        usize::try_from(self.0 >> 33).expect("it has 31 bits") % end
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len())]
    }

    /// Names with their links, of which there is at least one.
    fn class(&mut self) -> Vec<(String, Vec<String>)> {
        let size = 2 + self.below(6);
        let diligent = self.below(size);
        let student = |index| {
            let work: String = (0..self.below(150))
                .map(|_| self.below(1_000).to_string())
                .collect();
            let fragment = (index == diligent || self.below(2) == 0).then(|| hand_in(&work));
            (self.pick(&NAMES).to_owned(), Vec::from_iter(fragment))
        };
        (0..size).map(student).collect()
    }
}

fn hand_in(work: &str) -> String {
    format!(
        "hand-in={}",
        link::encode_text(work).expect("the text is short")
    )
}

fn wrapped(text: &str, width: usize, end: &str) -> String {
    let signs: Vec<char> = text.chars().collect();
    signs
        .chunks(width)
        .map(String::from_iter)
        .collect::<Vec<_>>()
        .join(end)
}

fn read(text: &str) -> Vec<(String, Vec<String>)> {
    let roster = Roster::from_text(text).unwrap_or_else(|error| panic!("{error}:\n{text}"));
    assert!(
        roster
            .students
            .is_sorted_by(|one, next| one.line < next.line),
        "{text}"
    );
    assert!(
        roster
            .students
            .iter()
            .all(|it| it.identity.len() == roster.headings.len()),
        "{text}"
    );
    roster
        .students
        .into_iter()
        .map(|it| (it.name, it.links))
        .collect()
}

fn written(rows: &[[String; 4]], dice: &mut Dice) -> String {
    let lines = |cell: &dyn Fn(&String) -> String, between: &str| -> Vec<String> {
        rows.iter()
            .map(|row| row.each_ref().map(cell).join(between))
            .collect()
    };
    match dice.pick(&[",", ";", "\t", "html", "json", "markdown"]) {
        "json" => json!({ "rows": rows }).to_string(),
        "html" => {
            let escaped = |cell: &String| {
                cell.replace('&', "&amp;")
                    .replace('<', "&lt;")
                    .replace("  ", " &nbsp;")
                    .replace('\n', "<br>")
            };
            format!(
                "<table><tr><td>{}</table>",
                lines(&escaped, "</td><td>").join("<tr><td>")
            )
        }
        "markdown" => {
            let all = lines(&|cell| cell.replace('|', "\\|").replace('\n', " "), " | ");
            format!(
                "```md\n| {} |\n|-|-|-|-|\n| {} |\n```",
                all[0],
                all[1..].join(" |\n| ")
            )
        }
        sign => {
            let quoted = |cell: &String| {
                if cell.contains(sign) || cell.contains(['"', '\n']) {
                    format!("\"{}\"", cell.replace('"', "\"\""))
                } else {
                    cell.clone()
                }
            };
            dice.pick(&["", "\u{feff}", "Results\n\n"]).to_owned()
                + &lines(&quoted, sign).join(dice.pick(&["\n", "\r\n", "\r", "\n\n"]))
        }
    }
}

/// This holds for every format, language and order of columns.
#[test]
fn every_student_of_a_table_appears_with_the_name_as_typed() {
    for seed in sample(60, 0..600) {
        let mut dice = Dice(seed);
        let class = dice.class();
        let mut rows = vec![dice.pick(&HEADINGS).map(str::to_owned)];
        for (number, (name, links)) in (20_260..).zip(&class) {
            let answer = match links.first() {
                Some(fragment) => wrapped(
                    &format!("https://example.org/#{fragment}"),
                    40 + dice.below(200),
                    "\n",
                ),
                None => dice.pick(&EXCUSES).to_owned(),
            };
            rows.push([
                "2026/12/7 9:14".to_owned(),
                name.clone(),
                number.to_string(),
                answer,
            ]);
        }
        let turn = dice.below(4);
        for row in &mut rows {
            row.rotate_left(turn);
        }
        let text = written(&rows, &mut dice);
        assert_eq!(read(&text), class, "seed {seed}:\n{text}");
    }
}

#[test]
fn every_student_of_a_list_appears_with_the_name_as_typed() {
    for seed in sample(60, 0..600) {
        let mut dice = Dice(seed);
        let class = dice.class();
        let mut text = String::new();
        for (name, links) in &class {
            text += name;
            for fragment in links {
                text += dice.pick(&[" ", ": ", " - ", "\n", "\n\n", "\nHere is my link:\n"]);
                text += &wrapped(
                    &format!("https://example.org/#{fragment}"),
                    40 + dice.below(200),
                    dice.pick(&["\n", " \n", "\n> "]),
                );
            }
            text += dice.pick(&["\n", "\n\n"]);
        }
        assert_eq!(read(&text), class, "seed {seed}:\n{text}");
    }
}

#[test]
fn a_link_is_joined_wherever_it_was_broken() {
    let run = attempt(&task("a-new-leader"), "kill n1").run;
    let old = address(&source("a-new-leader"), &run) + "&at=493.2850000";
    let long = format!(
        "https://example.org/#{}",
        hand_in(&(0..3_000).map(|it| it.to_string()).collect::<String>())
    );
    for (whole, widths) in [
        (old, 30..110),
        (long.replace("hand-in", "assignment"), 72..73),
        (long, 76..77),
    ] {
        let (_, fragment) = whole.split_once('#').expect("it has a fragment");
        let expected = [
            ("Ada".to_owned(), vec![fragment.to_owned()]),
            ("Bo".to_owned(), Vec::new()),
        ];
        for width in widths {
            for broken in [
                wrapped(&whole, width, "\n"),
                wrapped(&whole.replace('=', "=3D"), width, "=\n"),
            ] {
                assert_eq!(read(&format!("Ada\n{broken}\nBo")), expected, "{broken}");
            }
        }
    }
}

fn from_files(files: &[(&str, &str)], overrides: &Overrides) -> Result<Roster, String> {
    let document = |(path, text): &(&str, &str)| {
        let address = format!("https://example.org/#lang=de&{}&utm=1", hand_in(path));
        Document::new(
            (*path).to_owned(),
            Content::Text(text.replace("LINK", &address)),
        )
    };
    Roster::from_documents(&files.iter().map(document).collect::<Vec<_>>(), overrides)
}

/// Each name with its number of links.
fn summary(files: &[(&str, &str)]) -> String {
    let roster = from_files(files, &Overrides::default()).expect("there are links");
    let all = roster
        .students
        .iter()
        .map(|it| format!("{} {}", it.name, it.links.len()));
    all.collect::<Vec<_>>().join("; ")
}

#[test]
fn headings_and_remarks_are_told_from_students() {
    for (text, expected) in [
        (
            "Eli,\nFay,My link does not work\nAda,LINK",
            "Eli 0; Fay 0; Ada 1",
        ),
        (
            "Name,Link\nFay,\"sorry\nEli,\nAda,LINK",
            "Fay 0; Eli 0; Ada 1",
        ),
        (
            "Apellido(s),Nombre,Respuesta 1\nRuiz,Ana,LINK\nSum,Li,\nPromedio general,,",
            "Ruiz Ana 1; Sum Li 0",
        ),
        ("Matrikelnummer;Abgabe\n123;LINK\n124;", "123 1; 124 0"),
        (
            "ID,Email,Name,Your name,Name the leader,Link\n1,anonymous,,Ada,n1,LINK",
            "Ada 1",
        ),
        (
            "OrgDefinedId,Last Name,Answer\n#1,Stone,\n#2,Brandt,LINK",
            "Stone 0; Brandt 1",
        ),
        (
            "From: Ada <a@example.org>\nHello,\nLINK\nBye\nVon: Bo\nSorry",
            "Ada 1; Bo 0",
        ),
        (
            "Eli\nAda\na@example.org\n5 January, 9:14\nHere is my solution.\nLINK",
            "Eli 0; Ada 1",
        ),
        ("LINK\nAda\nLINK\nBo", "Ada 1; Bo 1"),
        (
            r#"[{"user":{"name":"Ada"},"body":"LINK"},{"user":{"name":"Eli"}}]"#,
            "Ada 1; Eli 0",
        ),
        (r#"{"Ada":"LINK","Eli":null}"#, "Ada 1; Eli 0"),
    ] {
        assert_eq!(summary(&[("", text)]), expected, "{text}");
    }
}

#[test]
fn files_are_assigned_to_their_students() {
    for (paths, expected) in [
        (
            "all/Ada_1_assignsubmission_file/a.txt,all/Ada_1_assignsubmission_onlinetext/b.html,all/Ada_2_assignsubmission_file/a.txt",
            "Ada 2; Ada 1",
        ),
        (
            "ada_1_text.html,bo_LATE_2_2002_a.txt,HW_cy_attempt_2026-01-05.txt,1-2 - Di - Jan 5/a.txt",
            "ada 1; bo 1; cy 1; Di 1",
        ),
        (
            "all/ada/notes.txt,all/bo/first.txt,all/bo/second.txt,all/cy.txt",
            "ada 1; bo 2; cy 1",
        ),
        (
            "ada/first.txt,ada/second.txt,bo/first.txt,bo/second.txt",
            "ada 2; bo 2",
        ),
        (
            "monday/ada.txt,monday/bo.txt,friday/cy.txt,friday/di.txt",
            "ada 1; bo 1; cy 1; di 1",
        ),
        (
            "Group A/Ada Brandt/task1.txt,Group B/Bo Miller.txt",
            "Ada Brandt 1; Bo Miller 1",
        ),
    ] {
        let files: Vec<_> = paths
            .split(',')
            .map(|path| (path, "Dear Professor,\nLINK"))
            .collect();
        assert_eq!(summary(&files), expected, "{paths}");
    }
    assert_eq!(
        summary(&[
            ("a.csv", "Name,Link\nAda,LINK"),
            ("b.csv", "Name;Link\nBo;"),
            ("late.txt", "Cy Lind LINK")
        ]),
        "Ada 1; Bo 0; Cy Lind 1"
    );
}

#[test]
fn guesses_are_reported_and_can_be_overridden() {
    let file = [(
        "",
        "Week 3\nID;Name;Alias;Email;Draft;Final\n007;Ada;Ace;a@example.org;#task=two-crashes;LINK",
    )];
    let mut overrides = Overrides::default();
    let guessed = from_files(&file, &overrides).expect("there are links");
    assert_eq!(
        (guessed.headings.join(" "), guessed.delimiter),
        ("ID Name Email".to_owned(), b';')
    );
    assert_eq!(
        guessed.students[0].identity,
        ["007", "Ada", "a@example.org"]
    );
    assert_eq!(
        guessed
            .notes
            .iter()
            .map(ToString::to_string)
            .collect::<Vec<_>>(),
        [
            "The headings were taken from line 2.",
            "Columns used for names: B (Name)",
            "Columns used for links: E (Draft), F (Final)",
            "Line 1 was skipped because it does not look like a student: Week 3",
        ]
    );

    overrides.name_columns = "alias, B".to_owned();
    overrides.link_columns = "6".to_owned();
    let chosen = from_files(&file, &overrides).expect("the columns exist");
    assert_eq!(chosen.students[0].name, "Ace Ada");
    assert_eq!(chosen.students[0].links, [hand_in("")]);

    overrides.heading_row = Some(0);
    assert!(from_files(&file, &overrides).is_err_and(|error| error.contains("no column `alias'")));
}
