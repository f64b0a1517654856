//! Logs with indexes and commands, as people write them and as programs print them.

use glassraft_logs::{Names, Row, Table};

use glassraft_sample::{sample, sample_size};

use super::reading::dice;

/// What opens a log, an entry with its index `I`, term `T` and command `C`, what separates two, and what closes the log.
const NOTATIONS: &[[&str; 4]] = &[
    ["", "<T>.<I>", " ", ""],
    ["", "<I>-<T>", " ", ""],
    ["", "<T>/<I>", ", ", ""],
    ["", "<I>:<T>", " ", ""],
    ["", "<I>@<T>", "\t", ""],
    ["", "<I>,<T>", " ", ""],
    ["", "(<I>,<T>)", " ", ""],
    ["", "(<T>, <I>)", ", ", ""],
    ["", "⟨<I>,<T>⟩", "", ""],
    ["", "(index <I>, term <T>)", " ", ""],
    ["", "<T>:x←<C>", " ", ""],
    ["", "<T>(x=<C>)", " ", ""],
    ["| ", "<T> x←<C>", " | ", " |"],
    ["[", "<T>:add<C>", " ", "]"],
    ["[", "<T>:set x <C>", ", ", "]"],
    ["[", "add<C>@<T>", ", ", "]"],
    // Go
    ["[{0 <nil>} ", "{<T> <C>}", " ", "]"],
    ["[{<nil> 0} ", "{<C> <T>}", " ", "]"],
    ["[", "{<T> <C>}", " ", "]"],
    ["[", "{<I> <T> <C>}", " ", "]"],
    ["[{ 0} ", "{put x <C>s <T>}", " ", "]"],
    ["[", "{<T> {Put k <C>}}", " ", "]"],
    ["[", "{Command:<C> Term:<T> Index:<I>}", " ", "]"],
    ["[", "raft.Entry{Term:<T>, Command:\"] # <C>\"}", ", ", "]"],
    // Python
    ["[", "(<T>, 'set x, <C>')", ", ", "]"],
    ["[", "[<T>, 'x<C>']", ", ", "]"],
    [
        "[None, ",
        "{'term': <T>, 'command': {'term': <C>}}",
        ",\n  ",
        "]",
    ],
    [
        "[",
        "LogEntry(index=<I>, term=<T>, command=b'<C>')",
        ", ",
        "]",
    ],
    // Java
    ["[", "LogEntry{term=<T>, command='x=<C>'}", ", ", "]"],
    ["[", "Entry[command=put x <C>, term=<T>]", ", ", "]"],
    ["[", "Entry [index=<I>, term=<T>]", ", ", "]"],
];

/// A row with the number `N` of its node and its log `L`.
const ROWS: &[&str] = &[
    "S<N>: <L>",
    "Server <N> = <L>",
    "S<N>: <L>   <- as of 9 am",
    "2026/03/02 10:15:01 server <N> log: <L>",
    "10:15:01.204 [main] INFO  RaftNode - node <N> now holds <L> (unsynced)",
    "DEBUG:root:[<N>] log=<L>",
];

/// A random table in one of the notations, and that table.
fn printed(seed: u64) -> (String, Table) {
    let mut below = dice(seed);
    let [open, entry, between, close] = NOTATIONS[below(NOTATIONS.len())];
    let row = ROWS[below(ROWS.len())];
    let first = if entry.contains("<I>") {
        [1, 1, 20][below(3)]
    } else {
        1
    };
    let mut text = String::new();
    let mut rows = Vec::new();
    for node in 0..2 + below(4) {
        // A repeated term tells the terms from the indexes.
        let mut log = vec![1 + below(2) as u64; if node == 0 { 2 } else { below(2) }];
        for _ in 0..below(5) {
            log.push(log.last().unwrap_or(&1) + [0, 0, 1, 4][below(4)]);
        }
        let entries = (first..).zip(&log).map(|(index, term): (u64, _)| {
            let command = 100 + (index * 37 + term * 11) % 800;
            entry
                .replace("<I>", &index.to_string())
                .replace("<T>", &term.to_string())
                .replace("<C>", &command.to_string())
        });
        let list = if log.is_empty() {
            "[]".to_owned()
        } else {
            format!("{open}{}{close}", Vec::from_iter(entries).join(between))
        };
        text += &row.replace("<N>", &node.to_string()).replace("<L>", &list);
        text += ["\n", "\r\n"][below(2)];
        rows.push(Row::new(Some(log)));
    }
    (
        text,
        Table::of_rows(rows, first).expect("the table is small"),
    )
}

/// The table with its remarks, or the message that refuses the text.
fn said(text: &str) -> String {
    match Table::read(text) {
        Ok(reading) => reading
            .remarks()
            .iter()
            .fold(format!("{}.", reading.table()), |all, next| {
                format!("{all} {next}")
            }),
        Err(error) => error.to_string(),
    }
}

fn check(cases: &[(&str, &str, &str)]) {
    let wrong = cases.iter().filter_map(|(text, start, part)| {
        let found = said(text);
        (!found.starts_with(start) || !found.contains(part)).then(|| format!("{text:?}: {found}\n"))
    });
    let report: String = wrong.collect();
    assert!(report.is_empty(), "{report}");
}

#[test]
fn random_tables_are_read_back_from_every_notation() {
    let wrong = sample(500, 0..4_000).into_iter().filter_map(|seed| {
        let (text, table) = printed(seed);
        (text.parse().as_ref() != Ok(&table))
            .then(|| format!("seed {seed} is {table}:\n{text}{}\n", said(&text)))
    });
    let report: String = wrong.take(10).collect();
    assert!(report.is_empty(), "{report}");
}

/// Damage anywhere gives a table or a message, and never a panic.
#[test]
fn damaged_entries_give_a_table_or_a_message() {
    let signs: Vec<char> = "0 9 -?[](){}<>:;,|.\t\n#é'\"\\*x".chars().collect();
    for seed in 0..sample_size(600, 4_000) {
        let mut below = dice(seed + 1);
        let mut text = Vec::from_iter(printed(seed).0.chars());
        for _ in 0..=below(4) {
            let from = below(text.len());
            text.splice(
                from..(from + below(4)).min(text.len()),
                [signs[below(signs.len())]],
            );
        }
        let damaged = String::from_iter(text);
        let found = std::panic::catch_unwind(|| said(&damaged));
        assert!(
            found.is_ok_and(|answer| answer.ends_with('.')),
            "seed {seed}: {damaged:?}"
        );
    }
}

/// No character between two terms leaves the reading as it is without the character, unless it separates cells or means "term".
#[test]
fn no_sign_in_a_row_is_dropped_silently() {
    for sign in ('!'..='~')
        .chain("…•§é←×".chars())
        .filter(|sign| !",;|/&←tT".contains(*sign))
    {
        let found = said(&format!("S1: 1 1{sign}2\nS2: 1"));
        assert!(
            sign.is_ascii_digit() || found.contains("olumn") || found.contains("skipped"),
            "{sign}: {found}"
        );
    }
}

#[test]
fn the_reading_of_entries_is_explained() {
    check(&[
        ("1.1 1.2 2.3", "112.", "“2.3” was read as entry 3 of term 2"),
        ("(1,1) (2,1) (3,2)", "112.", "entry 3 of term 2"),
        (
            "(1,1) (2,1) (3,2)\n(1,1) (2,1)\n(1,1)",
            "112 11 1.",
            "entry 3",
        ),
        (
            "1.1 2.2 3.3\n1.1 1.2\n1.1 1.2\n1.1",
            "123 11 11 1.",
            "entry 3",
        ),
        ("A: 1.1 1.2; B: 1.1; A leads", "11 1; n1 leads.", "entry 2"),
        (
            "Question 3.1\nA: 2/5 3/6\nB: 2/5",
            "23 2; first index 5.",
            "entry 6",
        ),
        ("A: 0:1 1:1\nB: 0:1", "11 1.", "counts from 1"),
        ("[{0 <nil>} {1 101} {1 102}]", "11.", "placeholder"),
        ("[{1 100} {1 205}]", "11.", "entry 2 of term 1"),
        ("[{1 101} {2 102}]\n[{1 101}]", "12 1.", "entry 2 of term 2"),
        (
            "S0: [{0 <nil>}]\nS1: [{0 <nil>} {2 7}]",
            "- 2.",
            "placeholder",
        ),
        ("S0: [0 1 1]\nS1: [0]", "11 -.", "placeholder"),
        (
            "[]raft.Entry{raft.Entry{Term:1}, raft.Entry{Term:2}}",
            "12.",
            "entry 2",
        ),
        (
            "{'a': [(1, 'x'), (2, 'y')], 'b': [(1, 'x')]}",
            "12 1.",
            "a = n1",
        ),
        (
            "S1: 1.1; 1.2; 2.3.\nS2 is down: 1.1",
            "112 1; n2 is down.",
            "entry 3",
        ),
        ("1.1 → 1.2\n1.1 down", "11 1; n2 is down.", "entry 2"),
        ("S1: 1|1 1|2 2|3\nS2: 1|1", "111223 11.", "look like pairs"),
        ("S1: [(1, 'set', 5), (2, 'set', 6)]", "12.", "entry 2"),
        ("S1: [{1 1 10} {2 2 20}]", "12.", "entry 2"),
        ("S1: [{1 10} {3 20} {2 30}]", "132.", "entry 3"),
        ("S1: 1:set x, 2:del x\nS2: 1:set x", "12 1.", "entry 2"),
        ("map[0:[{1 a} {2 b}] 1:[{1 a}]]", "12 1.", "0 = n1"),
        (
            r#"[{"id":1,"log":[1,2],"term":3},{"id":2,"log":[1],"term":3}]"#,
            "12 1; term 3.",
            "",
        ),
        ("1 [1 1 2]\n2 [1 1]", "112 11.", ""),
        ("(1,1) (1,2) (1,3)", "11 12 13.", "pair of index and term"),
        ("A: 1.1\nB: 1.1", "11 11.", "pair of index and term"),
        (
            "A: 1.1 1.3 2.4\nB: 1.1",
            "Line 1, column 4",
            "look like pairs",
        ),
        ("A: 1.1 1.2 2\nB: 1.1", "Line 1", "pairs"),
        (
            "A: 1:1 2:1\nB: 2:1 3:1",
            "Line 2, column 4",
            "different indexes",
        ),
        (
            "[{index=1, term=1},\n {index=3, term=1}]",
            "Line 2, column 2",
            "steps of one",
        ),
        (
            "A: [1:add 1:cmp]\nB: [1:add 1:ret]",
            "Line 2, column 11",
            "Log Matching",
        ),
    ]);
}

#[test]
fn other_text_is_skipped_with_a_remark_or_refused() {
    check(&[
        (
            "S1: 1 1 2 <- has the newest entry\nS2: 1 (slow disk)",
            "112 1.",
            "“<- has the newest entry”, “(slow disk)”",
        ),
        (
            "S1: 1 1 2 <- has 3\nS2: 1 (1 entry)",
            "112 1.",
            "“<- has 3”, “(1 entry)”",
        ),
        (
            "S1: 1 2 (leader) -- since noon\nS2: 1 lagging behind",
            "12 1; n1 leads.",
            "“lagging behind”",
        ),
        ("INFO S1: 1 1\nINFO S2: 1", "11 1.", "“INFO”"),
        (
            "004512 LOG1 S0 term=3 log=[1 2] len=2\n004513 LOG1 S1 term=3 log=[1] len=1",
            "12 1; term 3.",
            "“len=2”",
        ),
        ("10:15 S1: 1 1\n10:16 S2: 1", "11 1.", "“10:15”"),
        (
            "2026-03-02 10:15:01,123 [1, 1]\n2026-03-02 10:15:01,124 [1]",
            "11 1.",
            "10:15:01,123",
        ),
        ("S1: 1 1* 2*\nS2: 1 ...", "112 1.", "“*”, “...”"),
        (
            "[12:15] S0: 1 1 commit: 1\n[12:16] S1: 1",
            "11 1; n1 commit 1.",
            "[12:15]",
        ),
        (
            "10:15:01 S1 [1 2] peers=[4 3]\n10:15:01 S2 [1]",
            "12 1.",
            "peers=[4 3]",
        ),
        ("10:15:01 logs: [[1 2] [1]]", "12 1.", "10:15:01"),
        (
            "S1: [1 2] (2)\nS2: [1] 1 entry\nS3: [1] <- lacks [2]",
            "12 1 1.",
            "“(2)”, “1 entry”",
        ),
        ("\u{1b}[31mS1: 1 2\u{1b}[0m\nS2: 1", "12 1.", ""),
        ("112 11- 1__", "112 11 1.", ""),
        ("11_3", "Line 1, column 3", "no gaps"),
        ("11?3", "Line 1, column 3", "whole log"),
        ("S1: 1 1 2\nS2: x\nS3: 1", "Line 2, column 5", "“x” is not"),
        ("A: 1 1 X 2\nB: 1", "Line 1, column 8", "“X” is not"),
        ("A 1 1 X 2\nB 1", "Line 1, column 7", "“X” is not"),
        ("S1: 1 1\nx\nS2: 1", "Line 2, column 1", "“x” is not"),
        ("S1: 1 oops 2\nS2: 1", "Line 1, column 7", "“oops” is not"),
    ]);
}

#[test]
fn sentences_get_the_labels_of_the_rows() {
    for (text, alone, beside) in [
        ("B: 1\nC: 1", "B, C", "B (n1), C (n2)"),
        ("n0: 1\nn1: 1", "n0, n1", "n0 (n1), n1 (n2)"),
        ("S2: 1\nS1: 1", "S1, S2", "S1, S2"),
        ("(a) 1\n(b) 1", "(a), (b)", "a (n1), b (n2)"),
        ("leader: 1\nn1: 1", "n1, n2", "n1, n2"),
        ("follower: 1\nfollower: 1", "n1, n2", "n1, n2"),
    ] {
        let names = Names::of(Table::read(text).unwrap().labels());
        assert_eq!(names.apply("n1, n2"), alone, "{text}");
        assert_eq!(
            names.with_numbers().apply("n1, n2 “n1 leads”"),
            format!("{beside} “n1 leads”"),
            "{text}"
        );
    }
}
