//! The files in which a class hands in its work: archives, workbooks, folders and legacy encodings.

use std::fs;
use std::io::{Cursor, Seek as _, Write as _};

use glassraft_documents::{Content, Opener};

use crate::archive::zip;
use crate::process::{glassraft, output, text};

const LINK: &[u8] = b"https://example.org/#task=two-crashes";

/// Overwrites the bytes at an offset from each occurrence of a mark.
fn patched(mut bytes: Vec<u8>, mark: &[u8], offset: usize, new: &[u8]) -> Vec<u8> {
    for at in 0..bytes.len() {
        if bytes[at..].starts_with(mark) {
            bytes[at + offset..][..new.len()].copy_from_slice(new);
        }
    }
    bytes
}

/// Everything that checking these bytes prints.
fn check(bytes: &[u8], options: &[&str]) -> String {
    check_in("C", bytes, options)
}

/// Like [`check`], for a user with this locale.
fn check_in(locale: &str, bytes: &[u8], options: &[&str]) -> String {
    let mut input = tempfile::tempfile().expect("there is a place for it");
    input
        .write_all(bytes)
        .and_then(|()| input.rewind())
        .expect("it can be written");
    let mut command = glassraft(&[&["task", "check", "-", "--csv"], options].concat());
    command.env_remove("LANGUAGE").env("LC_ALL", locale);
    let ended = command.stdin(input).output().expect("it starts");
    text(&ended.stdout) + &text(&ended.stderr)
}

/// An archive with a link from each of these students, whose names are not marked as UTF-8.
fn unmarked_archive(names: &[&[u8]], extension: &str) -> Vec<u8> {
    let placeholder = |(letter, name): (char, &&[u8])| letter.to_string().repeat(name.len());
    let blanks = Vec::from_iter(('Q'..).zip(names).map(placeholder));
    let paths = Vec::from_iter(blanks.iter().map(|name| format!("{name}.{extension}")));
    let packed = zip(&Vec::from_iter(
        paths.iter().map(|path| (path.as_str(), LINK)),
    ));
    let put_in =
        |bytes, (blank, name): (&String, &&[u8])| patched(bytes, blank.as_bytes(), 0, name);
    blanks.iter().zip(names).fold(packed, put_in)
}

const WANG: &[u8] = b"\xcd\xf5\xd0\xa1\xc3\xf7";
/// These bytes of GBK are also valid UTF-8.
const XIE: &[u8] = b"\xd0\xbb\xce\xb0";

#[test]
fn the_names_in_an_archive_share_one_encoding() {
    let polish: &[u8] = b"\x9dukasz Wr\xa2bel";
    for (names, options, expected) in [
        (&[WANG, XIE][..], &["--encoding", "gbk"][..], "谢伟"),
        (&[WANG, XIE], &["--encoding", "cp936"], "王小明"),
        (&[XIE, b"Ada Lind"], &["--encoding", "gbk"], "谢伟"),
        (&[b"Jo\xc6o Sim\xe4es", b"Ada Lind"], &[], "João Simões"),
        (
            &[polish, b"Ada Lind"],
            &["--encoding", "cp852"],
            "Łukasz Wróbel",
        ),
        (
            &[polish, b"Ada Lind"],
            &["--encoding", "852"],
            "Łukasz Wróbel",
        ),
        (&[polish, b"Ada Lind"], &[], "choose another encoding"),
        (
            &["Zoë Lind".as_bytes(), b"Ada Lind"],
            &["--encoding", "cp850"],
            "Zoë Lind",
        ),
    ] {
        let printed = check(&unmarked_archive(names, "txt"), options);
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
}

/// Other systems do not take the locale from the environment.
#[cfg(target_os = "linux")]
#[test]
fn the_region_helps_to_guess_an_encoding() {
    let french = [
        b"Name,Link\r\nH\xe9l\xe8ne Roux,",
        LINK,
        b"\r\nLo\xefc Petit,\r\n",
    ]
    .concat();
    for (locale, bytes, expected) in [
        ("fr_FR.UTF-8", french, "Hélène Roux"),
        ("zh_CN.UTF-8", unmarked_archive(&[WANG, XIE], "txt"), "谢伟"),
        (
            "ja_JP.UTF-8",
            unmarked_archive(&[b"\x8eR\x93c\x91\xbe\x98Y", b"Ada Lind"], "txt"),
            "山田太郎",
        ),
    ] {
        let printed = check_in(locale, &bytes, &[]);
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
}

#[test]
fn grade_reads_the_names_in_an_archive_as_the_check_does() {
    let folder = tempfile::tempdir().unwrap();
    let class = folder.path().join("class.zip").display().to_string();
    fs::write(&class, unmarked_archive(&[WANG, XIE], "sh")).unwrap();
    let grade = |options: &[&str]| {
        let ended = output(
            &[&["grade", &class, "--exercises", "1"], options].concat(),
            b"",
        );
        text(&ended.stdout) + &text(&ended.stderr)
    };
    let guessed = grade(&[]);
    assert!(
        guessed.contains("not Unicode") && guessed.contains("--encoding"),
        "{guessed}"
    );
    let chosen = grade(&["--encoding", "gbk"]);
    assert!(
        chosen.contains("王小明") && chosen.contains("谢伟") && !chosen.contains("not Unicode"),
        "{chosen}"
    );
}

fn last_content(bytes: &[u8]) -> Content {
    let mut opener = Opener::default();
    opener.add("file", Ok(bytes)).expect("it is one file");
    opener
        .finish()
        .pop()
        .expect("every file is a document")
        .content
}

#[test]
fn names_keep_their_letters_in_tables_and_archives() {
    let table = |name: &[u8]| [b"Name,Link\r\n", name, b",", LINK].concat();
    let archive = |name: &[u8]| {
        let blank = "X".repeat(name.len());
        patched(
            zip(&[(&format!("{blank}_1_assignsubmission_file/a.txt"), LINK)]),
            blank.as_bytes(),
            0,
            name,
        )
    };
    let chinese = b"\xcd\xf5\xd0\xa1\xc3\xf7";
    let japanese = b"\x8eR\x93c\x91\xbe\x98Y";
    for (bytes, name) in [
        (
            table(b"Ren\xe9e O\x92Neil M\xfcller"),
            "Renée O’Neil Müller",
        ),
        (table(b"Ji\xf8\xed Dvo\xf8\xe1k"), "Jiří Dvořák"),
        (table(chinese), "王小明"),
        (table(japanese), "山田太郎"),
        (archive("João 王".as_bytes()), "João 王"),
        (archive(b"Ren\x82 M\x81ller"), "René Müller"),
    ] {
        let printed = check(&bytes, &[]);
        assert!(printed.contains(name), "{name}: {printed}");
    }
    // An archive does not say which code page its names are in, so the check says which one it has assumed.
    for (bytes, encoding, name) in [
        (chinese.as_slice(), "gbk", "王小明"),
        (japanese, "shift_jis", "山田太郎"),
    ] {
        let assumed = check(&archive(bytes), &[]);
        assert!(
            assumed.contains("not Unicode, so they were read as cp850"),
            "{assumed}"
        );
        assert!(check(&archive(bytes), &["--encoding", encoding]).contains(name));
    }
    // These bytes spell a name in two code pages, so the check says which one it has assumed.
    let mixed = table(b"\x8a\xe1rka C\x9cur");
    assert!(check(&mixed, &[]).contains("not Unicode, so it was read as windows-125"));
    assert!(check(&mixed, &["--encoding", "windows-1252"]).contains("Šárka Cœur"));
    assert!(check(&table(b"M\x9fller"), &["--encoding", "macintosh"]).contains("Müller"));
}

#[test]
fn a_workbook_keeps_its_hyperlinks_and_only_its_filled_rows() {
    let relation = |kind: &str, target: &str| {
        let schema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        format!(r#"<Relationships><Relationship Id="r" Type="{schema}/{kind}" Target="{target}"/></Relationships>"#).into_bytes()
    };
    let sheet = br#"<worksheet><sheetData><row r="2"><c r="A2"><v>20260001</v></c><c r="B2" t="str"><v>here</v></c></row>
        <row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>
        <hyperlinks><hyperlink ref="B2" r:id="r" location="task=a"/></hyperlinks></worksheet>"#;
    let content = last_content(&zip(&[
        (
            "_rels/.rels",
            &relation("officeDocument", "xl/workbook.xml"),
        ),
        (
            "xl/workbook.xml",
            br#"<workbook><sheets><sheet name="A" r:id="r"/></sheets></workbook>"#,
        ),
        (
            "xl/_rels/workbook.xml.rels",
            &relation("worksheet", "worksheets/a.xml"),
        ),
        (
            "xl/worksheets/_rels/a.xml.rels",
            &relation("hyperlink", "https://example.org/"),
        ),
        ("xl/worksheets/a.xml", sheet),
    ]));
    let Content::Sheets(sheets) = content else {
        panic!("{content:?}")
    };
    let (_, rows) = &sheets[0];
    assert_eq!(
        rows.iter().map(|(line, _)| *line).collect::<Vec<_>>(),
        [2, 1_048_576]
    );
    assert_eq!(
        rows[0].1,
        ["20260001", "here <https://example.org/#task=a>"]
    );
}

#[test]
fn every_entry_of_an_archive_is_a_student() {
    let word = zip(&[(
        "word/document.xml",
        b"<w:p><w:t>#task=two-</w:t><w:t>crashes</w:t></w:p>",
    )]);
    let printed = check(
        &zip(&[
            ("class/Ada Brandt.zip", &zip(&[("hw/a.docx", &word)])),
            ("class/Bo Miller.pdf", b"%PDF"),
            ("__MACOSX/class/Nobody", b""),
        ]),
        &[],
    );
    assert!(
        ["Ada Brandt", "task=two-crashes", "Bo Miller"]
            .iter()
            .all(|part| printed.contains(part)),
        "{printed}"
    );
    assert!(
        !printed.contains("Nobody") && !printed.contains("MACOSX"),
        "{printed}"
    );
}

#[test]
fn an_oversized_or_damaged_archive_is_refused_with_the_reason() {
    let small = zip(&[("a.txt", LINK)]);
    let declaring = |size: u32| patched(small.clone(), b"PK\x01\x02", 24, &size.to_le_bytes());
    for (bytes, reason) in [
        (declaring(1 << 30), "unpacks to more than 256 MiB"),
        (declaring(3), "damaged"),
        (small[..40].to_vec(), "damaged or incomplete"),
        (
            (0..4).fold(small.clone(), |inner, _| zip(&[("a.zip", &inner)])),
            "within 4 other archives",
        ),
    ] {
        let printed = check(&bytes, &[]);
        assert!(printed.contains(reason), "{printed}");
    }
}

/// An `.ods` file with one student, and further rows.
fn open_document(rows: &str) -> Vec<u8> {
    let content = format!(
        r#"<office:spreadsheet><table:table table:name="A"><table:table-row><table:table-cell><office:annotation><text:p>late</text:p></office:annotation>
        <text:p>Ada<text:s/>O&apos;Neil</text:p></table:table-cell><table:table-cell><text:p><text:a xlink:href="{}">here</text:a></text:p></table:table-cell>
        </table:table-row>{rows}</table:table></office:spreadsheet>"#,
        text(LINK)
    );
    zip(&[
        (
            "mimetype",
            b"application/vnd.oasis.opendocument.spreadsheet",
        ),
        ("content.xml", content.as_bytes()),
    ])
}

/// An `.xls` file with one student, and a stray cell.
fn old_workbook(row: u16, column: u16) -> Vec<u8> {
    let record = |kind: u16, data: &[u8]| {
        [
            &kind.to_le_bytes()[..],
            &u16::try_from(data.len()).unwrap().to_le_bytes(),
            data,
        ]
        .concat()
    };
    let label = |place: [u16; 2], value: &[u8]| {
        let head = [place[0], place[1], 0, value.len().try_into().unwrap()]
            .map(u16::to_le_bytes)
            .concat();
        record(0x204, &[&head[..], &[0], value].concat())
    };
    let begin = |kind| record(0x809, &[0, 6, kind, 0]);
    let end = record(0xa, &[]);
    // The sheet `A` begins at byte 25.
    let globals = [
        begin(5),
        record(0x85, &[25, 0, 0, 0, 0, 0, 1, 0, b'A']),
        end.clone(),
    ];
    let sheet = [
        begin(16),
        label([0, 0], b"Ada O'Neil"),
        label([0, 1], LINK),
        label([row, column], b"x"),
        end,
    ];
    let mut file = cfb::CompoundFile::create(Cursor::new(Vec::new())).unwrap();
    file.create_stream("Workbook")
        .unwrap()
        .write_all(&[globals.concat(), sheet.concat()].concat())
        .unwrap();
    file.into_inner().into_inner()
}

/// Not every system enforces the limit on memory, but Linux does.
#[test]
fn a_far_cell_is_read_or_refused_within_500_mb() {
    let repeated = |cell: &str| {
        format!(
            r#"<table:table-row table:number-rows-repeated="90000"><table:table-cell table:number-columns-repeated="1000">{cell}</table:table-cell></table:table-row>"#
        )
    };
    let stray = r#"<table:table-row><table:table-cell table:number-columns-repeated="1000"/><table:table-cell office:value="7"/></table:table-row>"#;
    for (bytes, expected) in [
        (open_document(&(repeated("") + stray)), "Ada O'Neil"),
        (
            open_document(&(repeated("") + stray)),
            "Line 90002 was skipped",
        ),
        (
            open_document(&repeated("<text:p>x</text:p>")),
            "too many cells",
        ),
        (old_workbook(65_535, 9), "Ada O'Neil"),
        (old_workbook(65_535, 255), "too far apart"),
    ] {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(&file, bytes).unwrap();
        let limited = [
            "-c",
            r#"ulimit -v 488281; "$0" task check "$1" 2>&1"#,
            env!("CARGO_BIN_EXE_glassraft"),
        ];
        let printed = text(
            &std::process::Command::new("sh")
                .args(limited)
                .arg(file.path())
                .output()
                .unwrap()
                .stdout,
        );
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
}

#[test]
fn a_gradebook_is_filled_in_its_own_encoding_and_never_overwritten() {
    let solution = text(&output(&["task", "a-new-leader"], b"").stdout);
    let links = format!(
        "Léa Roth {}",
        solution
            .split_whitespace()
            .find(|word| word.contains("run="))
            .unwrap()
    );
    let latin = |table: &str| Vec::from_iter(table.chars().map(|sign| u8::try_from(sign).unwrap()));
    let wide = |table: &str| {
        Vec::from_iter(
            format!("\u{feff}{table}")
                .encode_utf16()
                .flat_map(u16::to_le_bytes),
        )
    };
    for encode in [latin, wide] {
        let table = |mark: &str| {
            encode(&format!(
                "Student,ID,Section,Lab (7)\r\n\"Roth, Léa\",4101,A,{mark}\r\n"
            ))
        };
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("export.csv").display().to_string();
        fs::write(&path, table("")).unwrap();
        for (options, expected) in [
            (&[][..], "--gradebook-column: D (Lab (7))"),
            (&["--output", &path], "also an input"),
            (&["--gradebook-column", "Lab"], "use --out-of POINTS"),
            (&["--gradebook-column", "Lab", "--out-of", "1"], "1 of 1"),
            (&["--gradebook-column", "Lab"], "exists already"),
        ] {
            let printed = check(
                links.as_bytes(),
                &[&["--gradebook", &path], options].concat(),
            );
            assert!(printed.contains(expected), "{printed}");
        }
        assert_eq!(
            fs::read(folder.path().join("export-filled.csv")).unwrap(),
            table("1")
        );
    }
}

#[test]
fn scaling_and_zeros_are_offered_and_applied() {
    let solution = text(&output(&["task", "a-new-leader"], b"").stdout);
    let link = solution
        .split_whitespace()
        .find(|word| word.contains("run="))
        .unwrap();
    let folder = tempfile::tempdir().unwrap();
    let [export, filled] =
        ["export.csv", "filled.csv"].map(|name| folder.path().join(name).display().to_string());
    for (maximum, options, marks, expected) in [
        ("", &[][..], None, "use --out-of POINTS"),
        ("0", &[], None, "use --out-of POINTS"),
        ("20", &[], Some(["20", ""]), "add --zero-missing"),
        (
            "20",
            &["--out-of", "5"],
            Some(["5", ""]),
            "out of 20, but perfect work earns 5",
        ),
        (
            "",
            &["--out-of", "100", "--zero-missing"],
            Some(["100", "0"]),
            "are out of 100",
        ),
    ] {
        let table = |[ada, eli]: [&str; 2]| {
            format!(
                "Student,ID,A new leader (7)\nPoints Possible,,{maximum}\nAda Roth,4101,{ada}\nEli Stone,4102,{eli}\n"
            )
        };
        fs::write(&export, table(["", ""])).unwrap();
        let printed = check(
            format!("Ada Roth {link}").as_bytes(),
            &[&["--gradebook", &export, "--output", &filled], options].concat(),
        );
        assert!(printed.contains(expected), "{printed}");
        assert_eq!(fs::read_to_string(&filled).ok(), marks.map(table));
    }
}
